using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the items of a payload spread. It reads the census, and knows no rule of the payload.</summary>
public sealed class ItemNarrator
{
    private const string WriteTopic = "write";

    // After a command, time slows for messages until the nodes have received this many versions.
    private const int MaxNotableChanges = 40;

    // So many of the last writes are told if they are lost.
    private const int MaxWatchedWrites = 8;

    // After this time of the run, an event is no longer told in the present tense.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(3);

    private readonly RunNarration _run;
    private readonly Scenario _scenario;

    // The changes of the present event. They are told when the census has all of them.
    private List<(TraceStamp Stamp, NodeEvent What)> _changes = [];

    // For each key, the index plus 1 of the node from which each node has its last version.
    private ImmutableDictionary<int, byte[]> _senders = ImmutableDictionary<int, byte[]>.Empty;
    private ImmutableList<KeyCommand> _requested = [];
    private ImmutableList<int> _watchedWrites = [];
    private Told _told;
    private (Instant At, string Event)? _since;
    private Instant _loadEnd;
    private int _changeCount;
    private long _revision;
    private bool _isBehind;
    private (long Revision, int? Key, bool IsLoaded, StateSentence State)? _described;

    /// <summary>Creates the narrator of a run that has not started.</summary>
    /// <param name="run">The state of the run.</param>
    /// <param name="scenario">A scenario with a payload.</param>
    internal ItemNarrator(RunNarration run, Scenario scenario)
    {
        _run = run;
        _scenario = scenario;
        Exchanges = new ExchangeLog(run, scenario.Payload?.Interval(scenario.Node) ?? TimeSpan.Zero);
    }

    // The events that are told once after a write.
    [Flags]
    private enum Told
    {
        None = 0,
        Siblings = 1,
        Purge = 2,
        Return = 4,
    }

    /// <summary>The exchanges that the stage may show.</summary>
    public ExchangeLog Exchanges { get; private set; }

    /// <summary>Whether a running node is not up to date, and no deleted key has returned.</summary>
    public bool IsOpen => _isBehind && !_told.HasFlag(Told.Return);

    /// <summary>Whether so much has changed since the last command that time no longer slows for messages.</summary>
    public bool IsRoutine => _changeCount > MaxNotableChanges;

    private ItemCensus Census => _run.Items!; // The run has a payload.

    /// <summary>Returns the index plus 1 of the node that sent a node its last version of a key; 0 for none.</summary>
    public byte SenderOf(NodeId node, int key) => _senders.GetValueOrDefault(key)?.ElementAtOrDefault(node.Index) ?? 0;

    internal ItemNarrator Copy()
    {
        var copy = (ItemNarrator)MemberwiseClone();
        copy._changes = [.. _changes];
        copy.Exchanges = Exchanges.Copy();
        return copy;
    }

    /// <summary>Returns the present state of a key, or of all keys for null.</summary>
    internal StateSentence Describe(int? key)
    {
        var isLoaded = _run.Now < _loadEnd;
        if (_described is var (revision, described, wasLoaded, known)
            && (revision, described, wasLoaded) == (Census.Revision, key, isLoaded))
        {
            return known;
        }

        var state = key switch
        {
            _ when Census.Running == 0 => Plain("No node runs."),
            { } one => ItemSentences.OfKey(Census, one),
            _ when Census.IsConverged && !isLoaded => ItemSentences.OfRest(Census),
            _ => ItemSentences.OfSpread(Census, namesKeys: !isLoaded),
        };
        _described = (Census.Revision, key, isLoaded, state);
        return state;
    }

    /// <summary>Takes any command that is possible, before it takes effect.</summary>
    internal void OnCommand(Instant at, ClusterCommand command)
    {
        _since = command switch
        {
            KeyCommand => (at, "the last write"),
            HealNetwork or RemovePartition when _isBehind => (at, "the network healed"),
            KillNode or RestartNode or AddNode or ResumeNode => null,
            _ => _since,
        };
        if (command is PutKey { IsOfLoad: true })
        {
            return;
        }

        _changeCount = 0;
        Exchanges.OnCommand();
        if (command is KeyCommand or ApplyLoad)
        {
            _told = Told.None;
        }
    }

    /// <summary>Says a write, a load or the setting of a clock.</summary>
    internal void Say(Instant at, ClusterCommand command, RemarkLog log)
    {
        switch (command)
        {
            case KeyCommand write:
                SayWrite(at, write, log);
                break;
            case ApplyLoad load:
                _loadEnd = new[] { _loadEnd, at + load.DelayOf(load.Writes - 1) }.Max();
                var rate = $"{Quantity.Of(load.Writes, "write")} in {CommandText.Span(load.Duration)}";
                var sentence = new StageSentence($"Clients make {rate}.", Tone.Value);
                log.Add(new Remark(at, RemarkRank.Command, sentence, IsRecent(at)), "load");
                break;
            case SetClock clock:
                var lead = $"The clock of {clock.Node} is set {CommandText.OffsetOf(clock.Offset)}.";
                var isKept = RemarkCondition.Until(later => later is SetClock other && other.Node == clock.Node);
                var ofClock = new StageSentence(lead, Tone.Plain) { Node = clock.Node };
                log.Add(new Remark(at, RemarkRank.Command, ofClock, isKept), $"clock {clock.Node}");
                break;
        }
    }

    /// <summary>Takes an event about an item.</summary>
    internal void OnItem(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind != NodeEventKind.ItemChanged)
        {
            return;
        }

        _changes.Add((stamp, what));
        _changeCount = Math.Min(_changeCount + 1, MaxNotableChanges + 1);
        if (_run.NodeCount <= FrameBuilder.MaxLabelled)
        {
            var senders = new byte[_run.NodeCount];
            _senders.GetValueOrDefault(what.Item)?.CopyTo(senders, 0);
            var isTold = what.ItemState != ItemState.Gone && what.From != stamp.Node;
            senders[stamp.Node.Index] = (byte)(isTold ? what.From.Index + 1 : 0);
            _senders = _senders.SetItem(what.Item, senders);
        }
    }

    /// <summary>Says what the last event has led to.</summary>
    internal void Settle(Instant at, RemarkLog log)
    {
        // After the ending, an exchange that was still under way is not told.
        if (Exchanges.TakeCompleted() is { } course && _run.ShowsExchange && _isBehind)
        {
            SayOutcome(at, course, log);
        }

        foreach (var (stamp, what) in _changes)
        {
            SayChange(stamp, what, log);
        }

        _changes.Clear();
        if (_revision != Census.Revision)
        {
            _revision = Census.Revision;
            SayLosses(at, log);
        }

        if (Census.StaleCopies > 0)
        {
            _isBehind = true;
        }
        else if (_isBehind && at >= _loadEnd)
        {
            _isBehind = false;
            _told &= ~Told.Return;
            SayEnding(at, log);
        }
    }

    private static StateSentence Plain(string text) => new(new(text, Tone.Plain), text);

    private static RemarkCondition IsRecent(Instant at) => new(facts => facts.Now - at <= MaxAge);

    // The node runs, and keeps the same versions of the key.
    private static RemarkCondition Keeps(NodeId node, int key, ItemHolding holding) =>
        new(facts => facts.Items is { } census && census.IsRunning(node) && census.Of(node, key) is var present
            && present.Status == holding.Status && present.Versions.SequenceEqual(holding.Versions));

    private static bool IsGone(ItemCensus census, ItemVersion version) => census.IsLost(version)
        && census.CountNodes(version.Item, holding => holding.Versions.Contains(version)) == 0;

    private static ItemVersion? FindWinner(ItemCensus census, ItemVersion lost) =>
        census.NewestOf(lost.Item).FirstOrDefault(version => version.Supersedes(lost));

    private void SayWrite(Instant at, KeyCommand write, RemarkLog log)
    {
        _watchedWrites = [.. _watchedWrites.TakeLast(MaxWatchedWrites - 1), Census.Writes.Count + 1];

        // The sentence of an earlier moment may have been read already.
        var isJoined = log.Last is { Topic: WriteTopic } last && last.At == at;
        _requested = isJoined ? _requested.Add(write) : [write];
        var (sentence, label) = ItemSentences.OfWrites(_requested);
        if (isJoined)
        {
            log.Amend(sentence, IsRecent(at), label);
            return;
        }

        log.Add(new Remark(at, RemarkRank.Command, sentence, IsRecent(at)) { Topic = WriteTopic }, label);
    }

    // Time stands still while it is read, so that the next exchange does not replace the picture.
    private void SayOutcome(Instant at, ExchangeCourse course, RemarkLog log)
    {
        if (_scenario.Payload?.Sketch?.Invoke(_scenario.Node, course).Outcome is var (lead, detail))
        {
            var id = course.Id;
            var isShown = IsRecent(at).And(facts => facts.ShownExchange == id) with { IsFleeting = true };
            log.Add(new Remark(at, RemarkRank.Notable, new StageSentence(lead, Tone.Value, detail), isShown));
        }
    }

    private void SayChange(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        var node = stamp.Node;
        var name = ItemNames.Of(what.Item);
        var holding = Census.Of(node, what.Item);
        var (told, sentence, label) = holding switch
        {
            { Status: ItemStatus.Returned } when !_told.HasFlag(Told.Return) && what.ItemState == ItemState.Held
                && !ItemSentences.Exists(Census, what.Item) => (
                Told.Return, new StageSentence($"The deleted key {name} returns to {node}.", Tone.SecondValue,
                    $"{what.From} held an old value, and {node} had purged its tombstone."), $"{name} returns"),
            { Versions.Count: > 1, Values.Count: > 1 } when !_told.HasFlag(Told.Siblings) => (
                Told.Siblings, new StageSentence($"{node} keeps {name} = {holding.Text}.", Tone.Value,
                    "The writes were concurrent, so they stay as siblings."), "siblings"),
            { Versions.Count: 0 } when !_told.HasFlag(Told.Purge) && IsPurge(what)
                && RemarkLog.RuleOf(stamp, what.Rule) is { } rule => (
                Told.Purge, RemarkLog.SentenceOf(rule, stamp, what, Tone.Plain), $"purge {name}"),
            _ => (Told.None, StageSentence.None, ""),
        };
        if (told != Told.None)
        {
            _told |= told;
            var condition = IsRecent(stamp.At).And(Keeps(node, what.Item, holding).Holds) with { IsFleeting = true };
            var remark = new Remark(stamp.At, RemarkRank.Essential, sentence with { Node = node }, condition);
            log.Add(remark with { Key = what.Item }, label);
        }
    }

    private bool IsPurge(in NodeEvent what) =>
        what.ItemState == ItemState.Gone && Census.FindVersion(what.Item, what.Number) is { IsTombstone: true };

    // Several writes that one event makes lost share the sentence of the last.
    private void SayLosses(Instant at, RemarkLog log)
    {
        var gone = _watchedWrites.FindAll(number => IsGone(Census, Census.Writes[number - 1]));
        if (gone.IsEmpty)
        {
            return;
        }

        _watchedWrites = _watchedWrites.RemoveRange(gone);
        var lost = Census.Writes[gone[^1] - 1];
        var winner = FindWinner(Census, lost);
        var condition = new RemarkCondition(
            facts => facts.Items is { } census && IsGone(census, lost) && FindWinner(census, lost) == winner);
        var remark = new Remark(at, RemarkRank.Essential, ItemSentences.OfLoss(lost, winner), condition);
        var label = FormattableString.Invariant($"{ItemNames.Of(lost.Item)} = {lost.Value} lost");
        log.Add(remark with { Key = lost.Item }, label);
    }

    private void SayEnding(Instant at, RemarkLog log)
    {
        if (Census.Running == 0)
        {
            return;
        }

        var lead = ItemSentences.OfEquality(Census);
        var sentence = _since is var (start, what) && at > start
            ? new StageSentence($"{lead},", Tone.Plain, $"{Quantity.Of(at - start)} after {what}.")
            : new StageSentence($"{lead}.", Tone.Plain);
        var counts = (Census.Running, Census.NodeCount, Census.Writes.Count);
        var condition = new RemarkCondition(facts => facts.Items is { IsConverged: true } census
            && (census.Running, census.NodeCount, census.Writes.Count) == counts)
        {
            IsEndedBy = static later => later is KillNode or RestartNode,
        };
        var remark = new Remark(at, RemarkRank.Essential, sentence, condition) { Topic = ValueNarrator.EndingTopic };
        log.Add(remark, "all up to date");
    }
}
