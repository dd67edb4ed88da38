using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>
/// Keeps the latest events of a run for the diagram. From discarded events it keeps the state that still applies where
/// the diagram begins: the value of each node, its beliefs, and whether its process is running.
/// </summary>
public sealed class SpaceTimeRecorder(int nodes, int capacity = SpaceTimeRecorder.Max) : IMessageObserver
{
    /// <summary>Default maximum number of stored events.</summary>
    public const int Max = 5_000;

    private readonly Queue<DiagramEvent> _kept = [];
    private readonly SortedDictionary<(int Node, int Subject), DiagramEvent> _standing = [];
    private readonly Dictionary<VersionedValue, byte> _colors = [];
    private readonly bool _isLarge = nodes > FrameBuilder.MaxLabelled;

    /// <summary>The stored events, oldest first.</summary>
    public IReadOnlyCollection<DiagramEvent> Events => _kept;

    /// <summary>Number of discarded events.</summary>
    public long DiscardedCount { get; private set; }

    /// <summary>The state before the oldest stored event.</summary>
    public IReadOnlyList<DiagramEvent> InitialState => [.. _standing.Values.OrderBy(one => one.Id)];

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        var (kind, end) = command switch
        {
            KillNode => (DiagramEventKind.Killed, Instant.Zero),
            RestartNode => (DiagramEventKind.Restarted, Instant.Zero),
            PauseNode pause => (DiagramEventKind.Paused,
                pause.Duration is { } span ? stamp.At + span : Instant.Max),
            ResumeNode => (DiagramEventKind.Resumed, Instant.Zero),
            LeaveNode or _ => (DiagramEventKind.Command, Instant.Zero),
        };
        var entry = new TraceEntry { Stamp = stamp, Kind = TraceKind.Command, Command = command };
        Keep(new DiagramEvent(entry, kind, end, 0, 0));
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) =>
        Keep(TraceKind.Sent, stamp, (flight, message), flight.DueAt);

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
        Keep(TraceKind.Arrived, stamp, (flight, message), Instant.Zero);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
        Keep(TraceKind.Lost, stamp, (flight, message), lostAt, reason);

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        // A changed item is a point on the line. It cannot color the line as the one value does.
        if (what.Kind is not (NodeEventKind.ValueChanged or NodeEventKind.BeliefChanged or NodeEventKind.Self
            or NodeEventKind.ItemChanged))
        {
            return;
        }

        var entry = new TraceEntry { Stamp = stamp, Kind = TraceKind.Reported, What = what };
        Keep(what.Kind switch
        {
            NodeEventKind.ValueChanged => new DiagramEvent(entry, DiagramEventKind.Value, Instant.Zero, 0, ColorOf(
                new VersionedValue(what.Value, new Generation(what.Number), what.Subject))),
            NodeEventKind.BeliefChanged =>
                new DiagramEvent(entry, DiagramEventKind.Belief, Instant.Zero, (byte)what.State, 0),
            _ => new DiagramEvent(entry, DiagramEventKind.Self, Instant.Zero, 0, 0),
        });
    }

    // Large clusters send many pings; of their messages only those with a value or with updates are stored.
    private void Keep(
        TraceKind kind, in TraceStamp stamp, (Flight Flight, Message Message) sent, Instant end,
        LossReason reason = default)
    {
        var message = sent.Message;
        if (_isLarge && !message.CarriesValue && message.Updates.Count == 0
            && message.Body is not ItemMessage { Versions.Count: > 0 })
        {
            return;
        }

        var entry = new TraceEntry
        {
            Stamp = stamp, Kind = kind, Flight = sent.Flight, Message = message, Reason = reason,
        };
        var drawn = kind switch
        {
            TraceKind.Sent => DiagramEventKind.Sent,
            TraceKind.Arrived => DiagramEventKind.Arrived,
            _ => DiagramEventKind.Lost,
        };
        var color = message.CarriesValue ? ColorOf(message.Value) : (byte)0;
        Keep(new DiagramEvent(entry, drawn, end, (byte)message.Kind, color));
    }

    private void Keep(DiagramEvent item)
    {
        if (_kept.Count == capacity)
        {
            Discard(_kept.Dequeue());
        }

        _kept.Enqueue(item);
    }

    private void Discard(DiagramEvent old)
    {
        DiscardedCount++;
        var subject = old.Kind switch
        {
            DiagramEventKind.Value => -1,
            DiagramEventKind.Killed or DiagramEventKind.Restarted
                or DiagramEventKind.Paused or DiagramEventKind.Resumed => -2,
            DiagramEventKind.Belief => old.Entry.What.Subject.Index,
            _ => int.MinValue,
        };
        if (subject != int.MinValue)
        {
            _standing[(old.Line.Index, subject)] = old;
        }
    }

    // The initial value has no color. There are three colors, which repeat from the fourth value on.
    private byte ColorOf(in VersionedValue value)
    {
        if (value.Generation == Generation.Zero)
        {
            return 0;
        }

        if (!_colors.TryGetValue(value, out var color))
        {
            color = (byte)(_colors.Count % 3 + 1);
            if (_colors.Count < capacity)
            {
                _colors.Add(value, color);
            }
        }

        return color;
    }
}
