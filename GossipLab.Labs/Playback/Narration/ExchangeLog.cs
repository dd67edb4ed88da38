using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>An exchange that the stage may show. Immutable.</summary>
/// <param name="Course">Its messages so far.</param>
/// <param name="IsUseful">Whether its nodes differed at its start, and could reach each other.</param>
public sealed record FollowedExchange(ExchangeCourse Course, bool IsUseful)
{
    /// <summary>Whether time slows for it, and the narrator tells its outcome.</summary>
    public bool IsNotable { get; init; }

    /// <summary>The cells of the initiator and of the partner, before the first of them sent an item.</summary>
    public IReadOnlyList<CellLook[]> Rows { get; init; } = [];

    /// <summary>The revision of the census at which <see cref="Rows"/> were read.</summary>
    internal long Revision { get; init; } = -1;

    /// <summary>When its last message is due.</summary>
    internal Instant EndsAt => Course.Steps.Select(step => step.Flight.DueAt).Append(Course.Id.StartedAt).Max();
}

/// <summary>
/// Chooses the exchange that the stage shows. It follows one from its first message to its last, and prefers those
/// whose nodes differ, and those of the selected node.
/// </summary>
/// <param name="run">The run.</param>
/// <param name="interval">The time between two rounds of a node.</param>
public sealed class ExchangeLog(RunNarration run, TimeSpan interval)
{
    /// <summary>After a command, time slows for this many exchanges. Further ones are routine.</summary>
    public const int MaxNotable = 5;

    // A useful exchange stays for this many rounds if only idle ones follow.
    private const int RoundsKept = 3;

    // Only duplicated messages can lead to more.
    private const int MaxSteps = 32;

    // Up to this number of nodes times keys, the last exchange of every node is kept in case it is selected.
    private const int MaxCopiesForAll = 16_000;

    private const int BytesOfExchange = 600;

    private Dictionary<ExchangeId, FollowedExchange> _kept = [];

    // The last exchange of each node, and that of the cluster under the key None.
    private Dictionary<NodeId, ExchangeId> _latest = [];
    private int _notable;
    private ExchangeId? _touched;
    private (ExchangeId Id, NodeId? Selected, TimeSpan ReadFor)? _held;

    /// <summary>The exchange for the stage; null before the first.</summary>
    public FollowedExchange? Shown =>
        _held is var (id, selected, _) && selected == run.Selected ? _kept[id] : Preferred;

    /// <summary>Approximate memory use in bytes.</summary>
    internal int Bytes => BytesOfExchange * _kept.Count;

    private ItemCensus Census => run.Items!; // The run has a payload.

    private FollowedExchange? Preferred => LatestOf(run.Selected ?? NodeId.None) ?? LatestOf(NodeId.None);

    /// <summary>Returns whether time slows for the messages of an exchange.</summary>
    public bool IsWatched(ExchangeId id) => Preferred is { IsNotable: true } preferred && preferred.Course.Id == id;

    /// <summary>Keeps the shown exchange until it has been read. Call it after each tick in which time ran.</summary>
    /// <param name="wall">The wall-clock time of the tick.</param>
    /// <param name="timeWaits">Whether the pace waits for notable exchanges, so that none must be missed.</param>
    public void Hold(TimeSpan wall, bool timeWaits)
    {
        if (Shown is not { } shown || Preferred is not { } next)
        {
            return;
        }

        var isHeld = _held?.Id == shown.Course.Id && !IsUnderWay(shown);
        var readFor = isHeld ? _held.GetValueOrDefault().ReadFor + wall : TimeSpan.Zero;
        var givesWay = readFor >= CaptionWriter.ReadingTime || (next.IsUseful && !shown.IsUseful)
            || (next.IsNotable && timeWaits);
        _held = givesWay && next.Course.Id != shown.Course.Id
            ? (next.Course.Id, run.Selected, TimeSpan.Zero)
            : (shown.Course.Id, run.Selected, readFor);
    }

    /// <summary>Shows the latest exchange again, because the run steps or jumps.</summary>
    public void Release() => _held = null;

    internal ExchangeLog Copy()
    {
        var copy = (ExchangeLog)MemberwiseClone();
        copy._kept = new(_kept);
        copy._latest = new(_latest);
        copy._held = null;
        return copy;
    }

    /// <summary>Makes the next exchanges notable again.</summary>
    internal void OnCommand() => _notable = 0;

    internal void OnSent(in Flight flight, in Message message)
    {
        if (message.Body is not ItemMessage body)
        {
            return;
        }

        var id = body.Exchange;
        if (_touched != id && flight.From == id.Initiator && flight.SentAt == id.StartedAt)
        {
            Begin(id);
        }

        if (_kept.TryGetValue(id, out var exchange) && exchange.Course.Steps.Count < MaxSteps)
        {
            var step = new ExchangeStep(flight, body, MessageSize.Of(message, flight.From));
            var course = exchange.Course with { Steps = [.. exchange.Course.Steps, step] };
            _kept[id] = WithRows(exchange) with { Course = course };
        }
    }

    internal void OnArrived(in Flight flight, in Message message)
    {
        _touched = (message.Body as ItemMessage)?.Exchange;
        Change(flight.Id, message, static step => step with { HasArrived = true });
    }

    internal void OnLost(in Flight flight, in Message message, Instant lostAt) =>
        Change(flight.Id, message, step => step with { LostAt = lostAt });

    // A node that cannot send its first message still names the partner that it chose.
    internal void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        var rule = what.Rule;
        if (what.Kind != NodeEventKind.Self || stamp.Protocols?.Payload?.Rules.Any(own => own.Id == rule) is not true)
        {
            return;
        }

        if (_touched is null && RemarkCondition.IsAboutOther(stamp, what))
        {
            Begin(new ExchangeId(stamp.Node, what.Subject, stamp.At));
        }

        if (_touched is { } id && _kept.TryGetValue(id, out var exchange) && exchange.Course.Reports.Count < MaxSteps)
        {
            var course = exchange.Course with { Reports = [.. exchange.Course.Reports, (stamp.Node, what)] };
            _kept[id] = WithRows(exchange) with { Course = course };
        }
    }

    /// <summary>Ends an event. Returns the notable exchange that it has completed without a loss, or null.</summary>
    internal ExchangeCourse? TakeCompleted()
    {
        var touched = _touched;
        _touched = null;
        return touched is { } id && _kept.GetValueOrDefault(id) is { IsNotable: true, Course: var course }
            && course.Steps.All(step => step.HasArrived) ? course : null;
    }

    private FollowedExchange? LatestOf(NodeId node) => _latest.TryGetValue(node, out var id) ? _kept[id] : null;

    // A message can wait at a paused node for any time.
    private bool IsUnderWay(FollowedExchange exchange) =>
        !exchange.Course.IsOver && run.Now - exchange.EndsAt < interval;

    private void Begin(ExchangeId id)
    {
        _touched = id;
        if (id.Partner.Index >= run.NodeCount || _kept.ContainsKey(id))
        {
            return;
        }

        var isUseful = run.ProcessOf(id.Partner) == ProcessState.Running && !run.AreSeparated(id.Initiator, id.Partner)
            && Differ(id.Initiator, id.Partner);
        var keepsAll = run.NodeCount <= FrameBuilder.MaxLabelled && run.NodeCount * Census.Count <= MaxCopiesForAll;
        NodeId[] owners = [NodeId.None, id.Initiator, id.Partner];
        foreach (var owner in owners.Where(owner => keepsAll || owner == NodeId.None || owner == run.Selected))
        {
            if (GivesWay(LatestOf(owner), isUseful))
            {
                _kept.TryAdd(id, new FollowedExchange(new ExchangeCourse(id), isUseful));
                _latest[owner] = id;
            }
        }

        if (isUseful && _notable < MaxNotable && Preferred is { } preferred && preferred.Course.Id == id)
        {
            _notable++;
            _kept[id] = preferred with { IsNotable = true };
        }

        if (_kept.Count > 2 * _latest.Count)
        {
            _kept = _kept.Where(one => one.Key == _held?.Id || _latest.ContainsValue(one.Key)).ToDictionary();
        }
    }

    private bool GivesWay(FollowedExchange? old, bool isUseful) => old switch
    {
        null => true,
        { IsUseful: false } => isUseful || !IsUnderWay(old),
        _ => !IsUnderWay(old) && (isUseful || run.Now - old.EndsAt > RoundsKept * interval),
    };

    private bool Differ(NodeId one, NodeId other)
    {
        var census = Census;
        var stale = census.CountStale(one);
        return stale != census.CountStale(other) || (stale > 0 && census.ChangedItems.Any(
            item => !census.Of(one, item).Versions.SequenceEqual(census.Of(other, item).Versions)));
    }

    private FollowedExchange WithRows(FollowedExchange exchange)
    {
        if (exchange.Revision == Census.Revision || exchange.Course.Steps.Any(step => step.Body.Versions.Count > 0))
        {
            return exchange;
        }

        var (initiator, partner, _) = exchange.Course.Id;
        List<int> changed = [.. Census.ChangedItems];
        return exchange with
        {
            Rows = [ItemCells.Of(Census, initiator, changed), ItemCells.Of(Census, partner, changed)],
            Revision = Census.Revision,
        };
    }

    private void Change(long flight, in Message message, Func<ExchangeStep, ExchangeStep> change)
    {
        if (message.Body is ItemMessage { Exchange: var id } && _kept.TryGetValue(id, out var exchange))
        {
            var steps = exchange.Course.Steps.Select(step => step.Flight.Id == flight ? change(step) : step);
            _kept[id] = exchange with { Course = exchange.Course with { Steps = [.. steps] } };
        }
    }
}
