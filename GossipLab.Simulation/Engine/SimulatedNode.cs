using System.Runtime.InteropServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// The machine of a simulated node: its condition and its disk.
/// </summary>
/// <param name="id">The node's identifier.</param>
/// <param name="nodes">The array that holds the node's process.</param>
internal sealed class SimulatedNode(NodeId id, NodeArray nodes)
{
    /// <summary>Maximum number of events that wait at a paused or slow node, like the buffer of a socket.</summary>
    public const int MaxBacklog = 4096;

    public NodeId Id { get; } = id;

    /// <summary>The running process; the last one while the node is down.</summary>
    public GossipNode Process => nodes.ProcessOf(Id.Index);

    /// <inheritdoc cref="NodeArray.UndisturbedLifeOf"/>
    public int UndisturbedLife { get; private set; }

    public bool IsUp { get; set => Note(ref field, value); } = true;

    /// <summary>Whether the node left on purpose.</summary>
    public bool HasLeft { get; set => Note(ref field, value); }

    /// <inheritdoc cref="NodeCondition.HasShutDown"/>
    public bool HasShutDown { get; set => Note(ref field, value); }

    /// <summary>Number of restarts. Timers of an earlier life are ignored.</summary>
    public int Life { get; set => Note(ref field, value); }

    public bool IsPaused { get; set => Note(ref field, value); }

    /// <summary>Counts pauses and stops, so that a planned follow-up of an earlier one can be ignored.</summary>
    public int Interruptions { get; set; }

    /// <summary>Events that wait until a paused node is resumed, in order.</summary>
    public List<ScheduledEvent> Backlog => field ??= [];

    /// <summary>Time the node takes to handle a message; zero is normal.</summary>
    public TimeSpan ProcessingDelay { get; set => Note(ref field, value); }

    /// <summary>The machine's clock minus the true time.</summary>
    public TimeSpan ClockOffset { get; set => Note(ref field, value); }

    /// <summary>Time until which a slow node is busy.</summary>
    public Instant BusyUntil { get; set; }

    /// <summary>Number of messages that wait at a slow node.</summary>
    public int Waiting { get; set; }

    /// <summary>The data that a restart with the old disk finds.</summary>
    public NodeDisk Disk { get; set; }

    /// <summary>Number of restarts at a new address.</summary>
    public int Moves { get; private set; }

    /// <summary>Time of the last restart at a new address.</summary>
    public Instant MovedAt { get; private set; }

    /// <summary>Gives the node a new address.</summary>
    public void Move(Instant now)
    {
        Moves++;
        MovedAt = now;
    }

    /// <summary>Reads or writes the condition of the machine with a serializer.</summary>
    public void SyncState(StateSerializer state)
    {
        ProcessingDelay = state.Sync(ProcessingDelay);
        ClockOffset = state.Sync(ClockOffset);
        BusyUntil = state.Sync(BusyUntil);
        Waiting = state.Sync(Waiting);
        Moves = state.Sync(Moves);
        MovedAt = state.Sync(MovedAt);
        Disk = state.SyncValue(Disk, static disk => disk);
        CollectionsMarshal.SetCount(Backlog, state.Sync(Backlog.Count));
        foreach (ref var waiting in CollectionsMarshal.AsSpan(Backlog))
        {
            waiting = waiting.SyncState(state);
        }

        Life = state.Sync(Life);
        Interruptions = state.Sync(Interruptions);
        IsPaused = state.Sync(IsPaused);
        HasLeft = state.Sync(HasLeft);
        HasShutDown = state.Sync(HasShutDown);
        IsUp = state.Sync(IsUp);
    }

    private void Note<T>(ref T field, T value)
    {
        field = value;
        UndisturbedLife = IsUp && !IsPaused && ProcessingDelay == TimeSpan.Zero ? Life : -1;
        nodes.NoteChange(Id.Index);
    }
}
