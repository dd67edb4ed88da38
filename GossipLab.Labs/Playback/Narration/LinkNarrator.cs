using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the links of partial views form, break and mend. It knows no rule of the membership.</summary>
/// <param name="run">The state of a run whose membership has partial views.</param>
internal sealed class LinkNarrator(RunNarration run) : IFigureNarrator
{
    // Time slows for this many messages of the membership after the start and after a command.
    private const int MaxWatched = 4;
    private const int MaxNamedSizes = 3;

    // Finding the groups after each event would cost more than the run.
    private static readonly TimeSpan CheckOfSmall = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan CheckOfLarge = TimeSpan.FromSeconds(1);

    // Links count as changing for this time. Groups that are apart for the same time after a heal are told.
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    // Groups that were apart for longer than a rest keep their places for this time after a link has united them.
    private static readonly TimeSpan Reunion = TimeSpan.FromSeconds(5);

    // The killed nodes that others may still list.
    private ImmutableList<NodeId> _killed = [];
    private Instant _checkAt;
    private Instant _changedAt;
    private Instant? _healedAt;
    private string _checked = "";
    private int _groups = 1;
    private int _sent;
    private LinkSummary? _split;
    private Instant? _splitSince;
    private Instant? _unitedAt;

    /// <summary>Whether the value was set, and no command has come since it reached all nodes.</summary>
    public bool IsAboutValue { get; private set; }

    /// <summary>The links at the end of a lasting split, until shortly after its groups unite; else null.</summary>
    public LinkSummary? RecentSplit => run.Now - _unitedAt >= Reunion ? null : _split;

    public (TraceStamp Stamp, Rule Rule, Tone Tone)? LastRule { get; private set; }

    public double? Speed => run.Now - _changedAt < Rest ? 1 : null;

    private LinkSummary Links => run.Links!; // The membership has partial views.

    private bool IsSpreading => IsAboutValue && run.Holders.Informed < run.Holders.Running;

    public IFigureNarrator Copy() => (LinkNarrator)MemberwiseClone();

    public StateSentence Describe(StateSentence ofValue)
    {
        if (IsSpreading && Links.IsSplit && ofValue.Sentence.HasWholeLead)
        {
            var apart = $"No link connects the {Quantity.Of(Links.GroupSizes.Count)} groups.";
            return new(ofValue.Sentence with { Detail = apart, Node = null }, apart);
        }

        if (IsSpreading && ofValue.Sentence.HasWholeLead && FindObstacle() is { } obstacle)
        {
            return new(ofValue.Sentence with { Detail = obstacle, Node = null }, obstacle);
        }

        return IsAboutValue && !Links.IsSplit ? ofValue : Describe();
    }

    public void OnCommand(Instant at, ClusterCommand command, RemarkLog log)
    {
        if (command is DropMessage or HoldMessage or DeliverMessage or DuplicateMessage)
        {
            return;
        }

        LastRule = null;
        IsAboutValue = command is SetValue || IsSpreading;
        _sent = command is SetValue ? MaxWatched + 1 : 0;
        _healedAt = command is HealNetwork or RemovePartition ? at : null;
        if (command is KillNode kill && run.CountListing(kill.Node) > 0)
        {
            _killed = _killed.Add(kill.Node);
        }
    }

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.LinkChanged && !IsAboutValue)
        {
            _changedAt = stamp.At;
            LastRule = (stamp, what.Rule, Tone.Plain);
        }
    }

    public void OnSent(in Flight flight, in Message message)
    {
        if (message.Type is not null && _sent <= MaxWatched)
        {
            _sent++;
        }
    }

    // Shuffles never end. They are hidden while they would cover the value, or those of the selected node.
    public Relevance? Judge(in Flight flight, in Message message)
    {
        if (message.Type is not { } type)
        {
            return null;
        }

        var isOfSelected = flight.From == run.Selected || flight.To == run.Selected;
        if (type.IsPeriodic && !isOfSelected && (IsAboutValue || run.Selected is not null))
        {
            return Relevance.None;
        }

        var isWatched = isOfSelected || _sent <= MaxWatched;
        return isWatched && run.NodeCount <= FrameBuilder.MaxLabelled ? Relevance.Decisive : Relevance.Related;
    }

    public void Settle(Instant at, RemarkLog log)
    {
        // The remark of this moment stays.
        if (at < _checkAt || at == log.ChangedAt)
        {
            return;
        }

        _checkAt = at + (run.NodeCount <= FrameBuilder.MaxLabelled ? CheckOfSmall : CheckOfLarge);
        var text = Describe().Sentence.Text;
        if (text != _checked && !IsAboutValue)
        {
            log.NoteChange(at);
        }

        _checked = text;
        FollowSplit(at);
        SayForgotten(at, log);
        SayGroups(at, log);
    }

    private static StateSentence Plain(string claim, string lead, string detail = "") =>
        new(new(lead, Tone.Plain, detail), claim + detail);

    // A split or a partition matters more than a remark about one node.
    private static bool IsWhole(IClusterFacts facts) =>
        facts.Links is { IsSplit: false } && !facts.PartitionSides.Any();

    private static string SizesOf(IReadOnlyList<int> sizes)
    {
        var texts = sizes.Select(size => Quantity.Of(size)).ToList();
        return texts.Count > MaxNamedSizes ? "" : $" of {string.Join(", ", texts[..^1])} and {texts[^1]} nodes";
    }

    private StateSentence Describe()
    {
        var links = Links;
        var running = Quantity.Of(links.Running);
        var apart = run.PartitionSides.Any() ? "No" : "There is no partition, but no";
        var views = Quantity.Of(links.StaleEntries, "node still lists", "nodes still list");
        var unlinked = links.Isolated.Count == 0 ? "" : $", and {Quantity.Of(links.Isolated.Count, "node")} alone";
        var isPartitioned = IsPartitioned();
        var network = isPartitioned ? "The network is partitioned." : "";
        return links switch
        {
            { Running: 0 } => Plain("none", "No node runs."),
            { IsSplit: true, GroupSizes: var sizes } => Plain("split",
                $"There are {Quantity.Of(sizes.Count)} groups{SizesOf(sizes)}{unlinked}.",
                $"{apart} link connects them."),
            { StalePeers: [var peer] } when AwakeNodeListsStopped() =>
                Plain("stale", $"{views} {peer}, which has stopped.", network),
            { StalePeers.Count: > 1 and var count } when AwakeNodeListsStopped() =>
                Plain("stale", $"{Quantity.Of(count)} nodes that have stopped are still listed.", network),
            { Entries: 0 } => Plain("empty", "No node has a link.", network),
            { Isolated: [var alone] } => Plain("isolated", $"{alone} has no link.", network),
            { Isolated.Count: > 1 and var count } =>
                Plain("isolated", $"{Quantity.Of(count)} of {running} nodes have no link.", network),
            _ => Plain("whole", $"Each of the {running} nodes lists at most {Quantity.Of(links.MaxView, "other")}.",
                isPartitioned ? "A partition blocks some of their links." : "Their links connect them all."),
        };
    }

    private string? FindObstacle()
    {
        var newest = run.Holders.Newest;
        var awake = Enumerable.Range(0, run.NodeCount).Select(index => new NodeId(index))
            .Where(node => run.ProcessOf(node) is ProcessState.Running or ProcessState.Left);
        if (run.Holders.Values.Count == 1 && awake.All(node => !(run.ValueOf(node)?.Generation < newest)))
        {
            return "Only paused nodes lack it.";
        }

        return IsPartitioned() ? "The network is partitioned." : null;
    }

    // A paused node keeps its entries for any time, which would hide everything else.
    private bool AwakeNodeListsStopped() => run.ViewLinks is { } census
        && Enumerable.Range(0, run.NodeCount).Select(index => new NodeId(index)).Any(node =>
            run.ProcessOf(node) != ProcessState.Paused && census.Of(node).Any(link => !census.IsRunning(link.Peer)));

    private bool IsPartitioned()
    {
        if (!run.PartitionSides.Any())
        {
            return false;
        }

        var running = Enumerable.Range(0, run.NodeCount).Select(index => new NodeId(index))
            .Where(node => run.ProcessOf(node) is ProcessState.Running or ProcessState.Paused).ToList();
        return running.Exists(node => run.AreSeparated(running[0], node));
    }

    private void FollowSplit(Instant at)
    {
        if (!Links.IsSplit)
        {
            _splitSince = null;
            _unitedAt ??= at;
            return;
        }

        _splitSince ??= at;
        if (at - _splitSince >= Rest)
        {
            _split = Links;
            _unitedAt = null;
        }
    }

    private void SayForgotten(Instant at, RemarkLog log)
    {
        if (_killed.IsEmpty || Links.StalePeers.Count > 0)
        {
            return;
        }

        var stopped = _killed.Distinct().Where(node => run.ProcessOf(node) == ProcessState.Ended).ToList();
        _killed = [];
        if (stopped.Count == 0 || Links.Running == 0)
        {
            return;
        }

        var what = stopped is [var only] ? only.ToString() : "a stopped node";
        var isForgotten = RemarkCondition.Until(static later => later is RestartNode)
            .And(static facts => facts.Links is { StaleEntries: 0 })
            .And(facts => facts.Now - at <= Rest || IsWhole(facts));
        var sentence = new StageSentence($"No node lists {what} any more.", Tone.Plain);
        log.Add(new Remark(at, RemarkRank.Essential, sentence, isForgotten), "not listed");
    }

    private void SayGroups(Instant at, RemarkLog log)
    {
        var groups = Math.Max(1, Links.GroupSizes.Count);
        var staysSplit = (groups > 1 || Links.Isolated.Count > 0) && at - _healedAt >= Rest;
        if (groups == _groups && !staysSplit)
        {
            return;
        }

        var isNew = groups != _groups;
        _groups = groups;
        _healedAt = null;
        if (groups > 1 || (staysSplit && !isNew))
        {
            var sentence = Describe().Sentence;
            var stays = new RemarkCondition(_ => Describe().Sentence.Text == sentence.Text);
            log.Add(new Remark(at, RemarkRank.Essential, sentence, stays), isNew ? $"{groups} groups" : "still split");
        }
        else if (Links.GroupSizes is [var size] && size == Links.Running)
        {
            var sentence = new StageSentence($"Links connect all {Quantity.Of(size)} nodes again.", Tone.Plain);
            var isWhole = new RemarkCondition(facts => facts.Links is { GroupSizes: [var all] } links
                && all == size && links.Running == size);
            log.Add(new Remark(at, RemarkRank.Essential, sentence, isWhole), "one group");
        }
    }
}
