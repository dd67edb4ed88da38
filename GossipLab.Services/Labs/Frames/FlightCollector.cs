using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Labs.Frames;

/// <summary>What happens to a message, as the stage draws it.</summary>
public enum FlightFate : byte
{
    /// <summary>The message arrives.</summary>
    Arrives,

    /// <summary>The message is lost by the network.</summary>
    Lost,

    /// <summary>The message stops at a partition or a cut link.</summary>
    Stopped,

    /// <summary>The message was removed by a command.</summary>
    Dropped,

    /// <summary>The receiver is not running.</summary>
    ReceiverDown,

    /// <summary>The message is held back by a command.</summary>
    Held,
}

/// <summary>A message as the stage draws it.</summary>
public readonly record struct FlightMark(
    long Id, NodeId From, NodeId To, Instant SentAt, Instant DueAt, MessageKind Kind, byte Color, byte Pips,
    FlightFate Fate, byte FateAt);

/// <summary>
/// Collects the messages that were sent since the last frame, and the messages in flight that do not end with the
/// arrival they were drawn with.
/// </summary>
public sealed class FlightCollector : IRewindable, IMessageObserver
{
    private readonly List<FlightMark> _marks = [];
    private readonly Dictionary<long, int> _places = [];
    private readonly Func<VersionedValue, byte> _colorOf;

    /// <summary>Creates a collector.</summary>
    /// <param name="colorOf">Returns the color of a value that a message carries.</param>
    public FlightCollector(Func<VersionedValue, byte> colorOf) => _colorOf = colorOf;

    /// <summary>The messages collected since the last <see cref="Clear"/>.</summary>
    public IReadOnlyList<FlightMark> Marks => _marks;

    /// <summary>Whether messages are collected. False for clusters that are drawn without messages.</summary>
    public bool IsEnabled { get; set; } = true;

    /// <summary>Number of messages sent since the last <see cref="Clear"/>, collected or not.</summary>
    public int Total { get; private set; }

    /// <summary>
    /// Number of messages sent since the last <see cref="Clear"/> for which a watchable pace slows down.
    /// </summary>
    public int Watched { get; private set; }

    /// <summary>Removes all collected messages.</summary>
    public void Clear()
    {
        _marks.Clear();
        _places.Clear();
        Total = 0;
        Watched = 0;
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        Total++;
        Watched += Pacing.IsWatched(message.Kind) ? 1 : 0;
        if (IsEnabled)
        {
            Keep(Mark(flight, message, FlightFate.Arrives, byte.MaxValue));
        }
    }

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        if (!IsEnabled)
        {
            return;
        }

        var fate = reason switch
        {
            LossReason.Partition or LossReason.Cut => FlightFate.Stopped,
            LossReason.Dropped => FlightFate.Dropped,
            LossReason.ReceiverDown => FlightFate.ReceiverDown,
            _ => FlightFate.Lost,
        };
        var whole = Math.Max(1, (flight.DueAt - flight.SentAt).Ticks);
        var share = Math.Clamp((double)(lostAt - flight.SentAt).Ticks / whole, 0, 1);
        Keep(Mark(flight, message, fate, (byte)Math.Round(share * byte.MaxValue)));
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
    }

    /// <inheritdoc/>
    public ObserverState Save() => new Nothing();

    /// <inheritdoc/>
    public void Restore(ObserverState state) => Clear();

    /// <summary>Returns a message as the stage draws it.</summary>
    public FlightMark Mark(in Flight flight, in Message message, FlightFate fate, byte fateAt) => new(
        flight.Id, flight.From, flight.To, flight.SentAt, flight.DueAt, message.Kind, ColorOf(message),
        (byte)Math.Min(message.Updates.Count, byte.MaxValue), fate, fateAt);

    private void Keep(in FlightMark mark)
    {
        if (_places.TryGetValue(mark.Id, out var place))
        {
            _marks[place] = mark;
            return;
        }

        _places[mark.Id] = _marks.Count;
        _marks.Add(mark);
    }

    private byte ColorOf(in Message message)
    {
        if (message.CarriesValue)
        {
            return _colorOf(message.Value);
        }

        return message.Updates.Count == 0 || message.Kind is MessageKind.SyncRequest or MessageKind.SyncReply
            ? (byte)0
            : message.Updates.Items[0].State switch
            {
                MemberState.Suspect => (byte)5,
                MemberState.Dead or MemberState.Left => (byte)6,
                _ => (byte)7,
            };
    }

    private sealed record Nothing() : ObserverState(Bytes: 24);
}
