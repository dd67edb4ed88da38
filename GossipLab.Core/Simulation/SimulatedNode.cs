using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;
using GossipLab.Core.Simulation.Engine.Tables;

namespace GossipLab.Core.Simulation;

/// <summary>
/// A node in the simulator: its process, the condition of its machine, and its disk. The data that every event reads is
/// in <see cref="NodeArray"/>, the rest is here.
/// </summary>
/// <param name="id">The node's identifier.</param>
/// <param name="hot">The array that holds the node's most frequently read state.</param>
internal sealed class SimulatedNode(NodeId id, NodeArray hot)
{
    private readonly NodeArray _hot = hot;

    // Null for most nodes: they were never slow, paused or down.
    private Trouble? _faultState;

    /// <summary>Maximum number of events that wait at a paused or slow node, like the buffer of a socket.</summary>
    public const int MaxBacklog = 4096;

    public NodeId Id { get; } = id;

    /// <summary>The running process; the last one while the node is down.</summary>
    public GossipNode Process
    {
        get => _hot[Id.Index];
        set
        {
            _hot[Id.Index] = value;
            if (Moves > 0)
            {
                value.Swim?.Address = NodeAddress.Of(Id, Moves);
            }
        }
    }

    /// <summary>The table of what the process believes, if tables are shared between nodes.</summary>
    public SharedTable? Table { get; set; }

    public bool IsUp { get; set => Note(ref field, value); } = true;

    /// <summary>Whether the node left on purpose.</summary>
    public bool HasLeft { get; set; }

    /// <summary>Number of restarts. Timers of an earlier life are ignored.</summary>
    public int Life { get; set => Note(ref field, value); }

    public bool IsPaused { get; set => Note(ref field, value); }

    /// <summary>Counts pauses and stops, so that a planned follow-up of an earlier one can be ignored.</summary>
    public int Condition { get; set; }

    /// <summary>Events that wait until a paused node is resumed, in order.</summary>
    public List<ScheduledEvent> Backlog => Own.Backlog ??= [];

    /// <summary>Time the node takes to handle a message; zero is normal.</summary>
    public TimeSpan ProcessingDelay
    {
        get => _faultState?.ProcessingDelay ?? TimeSpan.Zero;
        set => Note(ref Own.ProcessingDelay, value);
    }

    /// <summary>Time until which a slow node is busy.</summary>
    public Instant BusyUntil
    {
        get => _faultState?.BusyUntil ?? Instant.Zero;
        set => Own.BusyUntil = value;
    }

    /// <summary>Number of messages that wait at a slow node.</summary>
    public int Waiting
    {
        get => _faultState?.Waiting ?? 0;
        set => Own.Waiting = value;
    }

    /// <summary>The data that a restart with the old disk finds.</summary>
    public NodeDisk Disk
    {
        get => _faultState?.Disk ?? default;
        set => Own.Disk = value;
    }

    /// <summary>Number of restarts at a new address.</summary>
    public int Moves => _faultState?.Moves ?? 0;

    /// <summary>Time of the last restart at a new address.</summary>
    public Instant MovedAt => _faultState?.MovedAt ?? Instant.Zero;

    private Trouble Own => _faultState ??= new Trouble();

    /// <summary>Gives the node a new address.</summary>
    public void Move(Instant now) => (Own.Moves, Own.MovedAt) = (Moves + 1, now);

    /// <summary>Reads or writes the condition of the machine with a serializer.</summary>
    public void SyncState(StateSerializer state)
    {
        _faultState = state.Sync(_faultState, static trouble => trouble.Copy());
        (Life, Condition) = (state.Sync(Life), state.Sync(Condition));
        (IsPaused, HasLeft, IsUp) = (state.Sync(IsPaused), state.Sync(HasLeft), state.Sync(IsUp));
    }

    private void Note<T>(ref T field, T value)
    {
        field = value;
        _hot.SetUndisturbedLife(Id.Index, IsUp && !IsPaused && ProcessingDelay == TimeSpan.Zero ? Life : -1);
    }

    private sealed class Trouble
    {
        public List<ScheduledEvent>? Backlog;
        public TimeSpan ProcessingDelay;
        public Instant BusyUntil;
        public int Waiting;
        public NodeDisk Disk;
        public int Moves;
        public Instant MovedAt;

        public Trouble Copy()
        {
            var copy = (Trouble)MemberwiseClone();
            copy.Backlog = Backlog?.ConvertAll(static waiting => waiting.Copy());
            return copy;
        }
    }
}
