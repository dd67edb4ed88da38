using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>A period in which a node lacked a version that others held.</summary>
/// <param name="Node">The node.</param>
/// <param name="Version">The version.</param>
/// <param name="From">The beginning: the write, or the moment at which the node lost the version or joined.</param>
/// <param name="Until">The end; null if the period lasts up to the question.</param>
internal sealed record Lack(NodeId Node, ItemVersion Version, Instant From, Instant? Until);

/// <summary>Finds what kept a version from a node. It tells only what commands and recorded messages show.</summary>
/// <param name="inquiry">The question and its run.</param>
/// <param name="graph">The graph that gets the causes.</param>
/// <param name="history">The steps of the item.</param>
/// <param name="trials">Gets the runs that verify the causes.</param>
internal sealed class ItemObstacles(Inquiry inquiry, CauseGraphBuilder graph, ItemHistory history, ItemTrials trials)
{
    private const int MaxOutages = 32;
    private const int MaxGuesses = 6;

    private static readonly TimeSpan Moment = TimeSpan.FromMicroseconds(1);

    /// <summary>Adds the obstacles as causes of an absence, and returns a sentence for each.</summary>
    public List<string> Add(CauseNode absence, Lack lack)
    {
        var reasons = new List<Obstacle>();
        var outages = FindOutages(lack);
        foreach (var outage in outages)
        {
            trials.AddFault(RunChange.Without(outage.Command));
            if (!outages.Exists(other => Hides(other, outage, lack)))
            {
                reasons.Add(new(Describe(outage, lack), CauseForm.ActualState) { Command = outage.Command });
            }
        }

        var series = inquiry.Record.Misses?.Of(lack.Node, lack.Version) ?? [];
        series.RemoveAll(one => one.Last.Sent.Stamp.At < lack.From || one.First.Sent.Stamp.At > EndOf(lack));
        reasons.InsertRange(0, ExplainTimeBefore(outages, lack, series));
        foreach (var one in series)
        {
            reasons.AddRange(Explain(one, lack, outages));
        }

        if (lack.Until is null && !outages.Exists(outage => outage.Covers(inquiry.At)))
        {
            reasons.AddRange(ExplainPresent(lack, series, isKnown: reasons.Count > 0));
        }
        else if (reasons.Count == 0)
        {
            reasons.AddRange(ExplainSilence(lack, series));
        }

        foreach (var reason in reasons)
        {
            graph.AddLeaf(absence, reason.Form, reason.Text);
            if (reason.Command is { } command)
            {
                graph.AddCommand(absence, command);
            }
        }

        return reasons.ConvertAll(reason => reason.Text);
    }

    private Instant EndOf(Lack lack) => lack.Until ?? inquiry.At;

    // The node's own outages, and those that together kept all holders away at some moment.
    private List<Outage> FindOutages(Lack lack)
    {
        var end = EndOf(lack);
        var all = Outages.Of(inquiry.Record.Commands, graph.MachineFaultHistory)
            .Where(outage => outage.From <= end && outage.Until > lack.From && outage.From < outage.Until).ToList();
        var found = all.Where(outage => outage.Machine?.Node == lack.Node).ToHashSet();
        var others = all.Except(found).TakeLast(MaxOutages).ToList();
        foreach (var at in others.Select(outage => outage.Until > end ? end : outage.Until - Moment).Distinct())
        {
            var holders = HoldersOf(lack, at);
            var active = others.FindAll(outage => outage.Covers(at));
            var isCutOff = holders.TrueForAll(holder => active.Exists(one => one.Separates(lack.Node, holder)));
            if (isCutOff && history.IsComplete)
            {
                found.UnionWith(active.Where(one => holders.Exists(holder => one.Separates(lack.Node, holder))));
            }
        }

        return all.FindAll(found.Contains);
    }

    private List<NodeId> HoldersOf(Lack lack, Instant at) =>
        history.HoldersUntil(lack.Version, at).FindAll(holder => holder != lack.Node);

    // An outage of the past explains nothing if a longer one kept the node from all holders meanwhile.
    private bool Hides(Outage longer, Outage outage, Lack lack)
    {
        var end = EndOf(lack);
        var from = outage.From > lack.From ? outage.From : lack.From;
        return outage.Until <= end && longer.From <= from && longer.Until > outage.Until
            && HoldersOf(lack, outage.Until).TrueForAll(holder => longer.Separates(lack.Node, holder));
    }

    private string Describe(Outage outage, Lack lack)
    {
        var lasts = outage.Until > inquiry.At;
        var from = CausePhrases.Time(outage.From);
        var span = lasts ? $"since {from}" : $"from {from}{CausePhrases.Until(outage.Until)}";
        var was = lasts ? "has been" : "was";
        if (outage.Machine is { } machine)
        {
            var who = machine.Node == lack.Node ? $"{lack.Node}" : $"{machine.Node}, which had it,";
            return $"{who} {was} {(machine.Kind == MachineFaultKind.Down ? "stopped" : "paused")} {span}";
        }

        var holders = HoldersOf(lack, outage.Until);
        var apart = holders.FindAll(holder => outage.Separates(lack.Node, holder));
        var whom = apart.Count == holders.Count
            ? "all nodes that had it" : ItemPhrases.List(apart.ConvertAll(holder => $"{holder}"));
        return $"{span}, a partition {(lasts ? "has separated" : "separated")} {lack.Node} from {whom}";
    }

    // An outage does not explain the part of the lack that came before it.
    private List<Obstacle> ExplainTimeBefore(List<Outage> outages, Lack lack, List<MissSeries> series)
    {
        if (outages.Count == 0 || outages.Exists(outage => outage.From <= lack.From))
        {
            return [];
        }

        var start = outages.Min(outage => outage.From);
        if (CausePhrases.Time(start) == CausePhrases.Time(lack.From))
        {
            return [];
        }

        var span = $"from {CausePhrases.Time(lack.From)}{CausePhrases.Until(start)}";
        var isSilent = !series.Exists(one => one.First.Sent.Stamp.At <= start)
            && inquiry.Record.Misses?.IsComplete(lack.Node, lack.Version) == true;
        var text = isSilent
            ? $"no exchange between {lack.Node} and a node that had it began {span}"
            : $"it had not reached {lack.Node} by {CausePhrases.Time(start)}";
        return [new Obstacle(text, CauseForm.ActualState)];
    }

    private IEnumerable<Obstacle> Explain(MissSeries series, Lack lack, List<Outage> outages)
    {
        var last = series.Last.Sent;
        switch (series.Kind)
        {
            case MissKind.Lost:
                return ExplainLoss(series, lack, outages);
            case MissKind.LeftOut:
                var by = series.Count == 1 ? "by" : "last by";
                var text = $"it was left out of {ItemPhrases.Count(series.Count, "full packet")} for {lack.Node}, "
                    + $"{by} {last.Flight.From} at {CausePhrases.Time(last.Stamp.At)}";
                return WithNote(text, ItemProblem.FullPacket);
            case MissKind.Unsent:
                return WithNote(EventSentence.Of(last), ItemProblem.UnsentMessage);
            default:
                return [];
        }
    }

    private IEnumerable<Obstacle> ExplainLoss(MissSeries series, Lack lack, List<Outage> outages)
    {
        var way = series.Last.Sent.Stamp.At > EndOf(lack) ? series.First : series.Last;
        if (graph.FindObstacle(way, long.MaxValue, inquiry.At) is not { } obstacle
            || outages.Exists(outage => outage.Command == obstacle.Command))
        {
            return [];
        }

        if (obstacle.Command is { } command)
        {
            trials.AddFault(RunChange.Without(command));
        }
        else if (way.Lost?.Reason == LossReason.Network)
        {
            var from = series.First.Sent.Stamp.At;
            trials.AddFault(new RunChange($"without the network's loss from {CausePhrases.Time(from)} on")
            {
                Added = [new TimedCommand(from, new SetNetwork(Ratio.Zero, null))],
            });
        }

        if (obstacle.Removal is { } removal)
        {
            trials.AddMessage(removal);
        }

        var text = $"{Name(way)} was {obstacle.Text}";
        var others = ItemPhrases.Count(series.Count - 1, "other message");
        var more = $"; {others} between {lack.Node} and nodes that had it failed in the same way";
        return [obstacle with { Text = series.Count > 1 ? text + more : text }];
    }

    // Nothing keeps the node away now.
    private List<Obstacle> ExplainPresent(Lack lack, List<MissSeries> series, bool isKnown)
    {
        var census = inquiry.Cluster.Items!; // The run has items.
        var holders = Enumerable.Range(0, census.NodeCount).Select(index => new NodeId(index))
            .Where(node => census.Of(node, lack.Version.Item).Versions.Contains(lack.Version)).ToList();
        if (FindOpen(lack, holders) is { } open)
        {
            return [open];
        }

        if (inquiry.Scenario.Node.MembershipKind.DetectsFailures && holders.Count > 0
            && holders.TrueForAll(holder => !ListsAsLive(holder, lack.Node) && !ListsAsLive(lack.Node, holder)))
        {
            AddGuesses(lack);
            var text = $"{lack.Node} and the nodes that hold it do not list each other as alive";
            return [new Obstacle(text, CauseForm.ActualState)];
        }

        if (!isKnown)
        {
            return ExplainSilence(lack, series);
        }

        var exchanges = series.Find(one => one.Kind == MissKind.Exchange)?.Count ?? 0;
        var failures = series.Where(one => one.Kind != MissKind.Exchange).Sum(one => one.Count);
        return exchanges > failures ? [Unknown("further exchanges")] : [];
    }

    // No outage and no lost message explains the lack.
    private List<Obstacle> ExplainSilence(Lack lack, List<MissSeries> series)
    {
        if (series.Find(one => one.Kind == MissKind.FullPacket) is { } full)
        {
            return WithNote(EventSentence.Of(full.Last.Sent), ItemProblem.FullPacket);
        }

        // The period may have ended in the middle of an exchange.
        if (lack.Until is { } until && series is [{ Kind: MissKind.Exchange, First.Sent.Stamp.At: var began } only]
            && began >= lack.From && (only.Count == 1 || only.Last.Sent.Stamp.At > until))
        {
            var text = $"the first exchange between {lack.Node} and a node that had it began at "
                + $"{CausePhrases.Time(began)}, and had not brought it by {CausePhrases.Time(until)}";
            return [new Obstacle(text, CauseForm.ActualState)];
        }

        AddGuesses(lack);
        if (series.Count > 0 || inquiry.Record.Misses?.IsComplete(lack.Node, lack.Version) != true)
        {
            return [Unknown("the exchanges")];
        }

        var from = CausePhrases.Time(lack.From);
        var span = lack.Until is { } end ? $"began from {from}{CausePhrases.Until(end)}" : $"has begun since {from}";
        return WithNote($"no exchange between {lack.Node} and a node that had it {span}", ItemProblem.NoExchange);
    }

    private Obstacle? FindOpen(Lack lack, List<NodeId> holders)
    {
        var open = inquiry.Record.Pending.Where(sent => sent.Message.Body is ItemMessage
            && ((sent.Flight.To == lack.Node && holders.Contains(sent.Flight.From))
                || (sent.Flight.From == lack.Node && holders.Contains(sent.Flight.To)))).ToList();
        var carrier = open.Find(sent => sent.Message.Body is ItemMessage body && body.Versions.Contains(lack.Version));
        if ((carrier ?? open.FirstOrDefault()) is not { } found)
        {
            return null;
        }

        var way = new MessageHistory(found);
        var text = carrier is null
            ? $"an exchange with a node that holds it is under way: {Name(way)}" : $"it is in {Name(way)}, which";
        if (graph.FindObstacle(way, long.MaxValue, inquiry.At) is { Command: { } command } obstacle)
        {
            trials.AddFault(RunChange.Without(command));
            return obstacle with { Text = $"{text} is {obstacle.Text}" };
        }

        return new Obstacle($"{text} has not arrived yet", CauseForm.ActualState);
    }

    private bool ListsAsLive(NodeId node, NodeId member) =>
        inquiry.Cluster.Node(node).Detector?.StateOf(member) is MemberState.Alive or MemberState.Suspect;

    // Earlier faults can have split the membership. They are not named unless a run without them shows it.
    private void AddGuesses(Lack lack)
    {
        var faults = inquiry.Record.Commands.Where(entry => entry.Stamp.At <= EndOf(lack)
            && entry.Command is CreatePartition or CutLink or PauseNode or SetLink or SetNodeLoss or SetNetwork);
        foreach (var fault in inquiry.Scenario.Node.MembershipKind.DetectsFailures ? faults.TakeLast(MaxGuesses) : [])
        {
            trials.AddFault(RunChange.Without(fault));
        }
    }

    private List<Obstacle> WithNote(string text, ItemProblem problem)
    {
        var note = trials.AddSettings(problem).Text;
        var fact = new Obstacle(text, CauseForm.ActualState);
        return note.Length == 0 ? [fact] : [fact, new Obstacle(note, CauseForm.Setting)];
    }

    private static Obstacle Unknown(string what) =>
        new($"the record does not show why {what} with nodes that had it did not bring it", CauseForm.ActualState);

    private static string Name(MessageHistory way) => $"{CausePhrases.Message(way.Sent.Message)} "
        + $"{way.Sent.Flight.From} → {way.Sent.Flight.To} sent at {CausePhrases.Time(way.Sent.Flight.SentAt)}";
}
