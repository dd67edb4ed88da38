using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Simulation.Causes.CausePhrases;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Collects the findings about a message of a broadcast, and says them in a few sentences: first what happened to the
/// node, then why. Findings with the same cause share a sentence.
/// </summary>
/// <param name="node">The node in question.</param>
internal sealed class BroadcastSummary(NodeId node)
{
    /// <summary>Maximum number of sentences.</summary>
    public const int MaxSentences = 4;

    private readonly List<string> _states = [];
    private readonly List<string> _causes = [];
    private readonly List<string> _remarks = [];
    private readonly List<TraceEntry> _requests = [];
    private readonly List<NodeId> _cutOff = [];
    private readonly List<(MessageHistory Way, Obstacle Obstacle)> _stopped = [];
    private readonly List<MessageHistory> _delayed = [];
    private readonly List<(TraceEntry End, TraceEntry Fault)> _closed = [];
    private readonly List<(TraceEntry Partition, bool IsComplete)> _separations = [];

    /// <summary>Adds a sentence about what the node has or does.</summary>
    public void AddState(string sentence) => _states.Add(sentence);

    /// <summary>Adds a sentence about a cause.</summary>
    public void AddCause(string sentence) => _causes.Add(sentence);

    /// <summary>Adds a sentence that is said only if there is room.</summary>
    public void AddRemark(string sentence) => _remarks.Add(sentence);

    /// <summary>Adds a request on the way of the message. The one nearest to the node comes first.</summary>
    public void AddRequest(TraceEntry sent) => _requests.Add(sent);

    /// <summary>Adds a node to which no link for whole messages led.</summary>
    public void AddCutOff(NodeId member) => _cutOff.Add(member);

    /// <summary>Adds a copy that was lost or held up.</summary>
    public void AddStopped(MessageHistory way, Obstacle obstacle) => _stopped.Add((way, obstacle));

    /// <summary>Adds a copy that has to wait for repeated packets.</summary>
    public void AddDelayed(MessageHistory way) => _delayed.Add(way);

    /// <summary>Adds a link that a fault has closed.</summary>
    public void AddClosed(TraceEntry end, TraceEntry fault) => _closed.Add((end, fault));

    /// <summary>Adds a partition that lay on a way of the message, or even on all ways.</summary>
    public void AddSeparation(TraceEntry partition, bool isComplete) => _separations.Add((partition, isComplete));

    /// <summary>Returns the sentences without their periods.</summary>
    public List<string> ToList()
    {
        List<string> effects = [.. _states.Distinct(), .. DescribeWay()];
        List<string> causes = [.. DescribePartitions().Concat(DescribeClosed()).Concat(DescribeStopped())
            .Concat(DescribeDelayed()).Concat(_causes).Distinct()];
        var room = Math.Max(1, MaxSentences - effects.Count);
        if (causes.Count > room)
        {
            causes = causes.GetRange(0, room);
            causes[^1] += "; the list below has further causes";
        }

        return [.. effects.Concat(causes).Concat(_remarks.Distinct()).Take(MaxSentences)];
    }

    private static bool IsByPartition(MessageHistory way) => way.Lost?.Reason == LossReason.Partition;

    private IEnumerable<string> DescribeWay()
    {
        if (_requests.Count == 0)
        {
            return _cutOff.Take(1).Select(member => $"{member} was cut off");
        }

        var askers = _requests.ConvertAll(request => request.Flight.From);
        var isCutOff = askers.TrueForAll(_cutOff.Contains);
        var kind = _requests[0].Message.Type?.NameWithArticle;
        if (askers is [var only])
        {
            var state = isCutOff ? "was cut off, and " : "";
            return [$"{only} {state}had to ask {_requests[0].Flight.To} for it with {kind}"];
        }

        var names = ItemPhrases.List([.. Enumerable.Reverse(askers).Select(asker => asker.ToString())]);
        return [$"{names} {(isCutOff ? "were cut off, and " : "")}had to ask for it in turn, each with {kind}"];
    }

    private IEnumerable<string> DescribePartitions()
    {
        var stopped = _stopped.Where(copy => IsByPartition(copy.Way)).DistinctBy(copy => copy.Way).ToList();
        var partitions = stopped.Select(copy => copy.Obstacle.Command).Concat(_closed.Select(link => link.Fault))
            .OfType<TraceEntry>().Where(fault => fault.Command is CreatePartition).Distinct().ToList();
        foreach (var partition in partitions)
        {
            var copies = stopped.Count(copy => copy.Obstacle.Command == partition);
            var count = copies == 1 ? "a copy" : $"{Number(copies)} copies";
            var links = _closed.Exists(link => link.Fault == partition);
            var effect = (copies > 0, links) switch
            {
                (true, true) => $"blocked {count} and closed links",
                (true, false) => $"blocked {count}",
                _ => "closed links",
            };
            yield return $"the partition at {Time(partition.Stamp.At)} had {effect} on ways that lead to {node}";
        }

        var others = _separations.DistinctBy(one => one.Partition).Where(one => !partitions.Contains(one.Partition));
        foreach (var (partition, isComplete) in others)
        {
            var effect = isComplete
                ? "blocked every way of the message" : $"blocked some of the paths to {node}";
            yield return $"the partition at {Time(partition.Stamp.At)} {effect}";
        }
    }

    private IEnumerable<string> DescribeClosed()
    {
        var kinds = _closed.Where(link => link.Fault.Command is not CreatePartition).Distinct()
            .GroupBy(link => link.Fault.Command is KillNode);
        foreach (var links in kinds)
        {
            var (end, fault) = links.First();
            var subject = links.Count() == 1
                ? $"the link between {end.Stamp.Node} and {end.What.Subject}" : $"links on the way to {node}";
            var others = links.DistinctBy(link => link.Fault).Count() - 1;
            var noun = links.Key ? "other kill" : "other fault";
            var more = others == 0 ? "" : $" and {ItemPhrases.Count(others, noun)}";

            // The command of a command entry is never null.
            yield return $"{subject} had ended after \"{CommandText.Of(fault.Command!)}\" at {Time(fault.Stamp.At)}"
                + more;
        }
    }

    private IEnumerable<string> DescribeDelayed()
    {
        var flights = _delayed.Distinct().Select(way => way.Sent.Flight).ToList();
        if (flights.Count == 0)
        {
            yield break;
        }

        var slowest = flights.MaxBy(flight => flight.DueAt - flight.SentAt);
        var more = flights.Count == 1 ? "" : $", and {Number(flights.Count - 1)} more";
        yield return $"lost packets had to be repeated, which delayed the copy from {slowest.From} to {slowest.To}"
            + more;
    }

    private IEnumerable<string> DescribeStopped()
    {
        var kinds = _stopped.Where(copy => !IsByPartition(copy.Way)).DistinctBy(copy => copy.Way)
            .GroupBy(copy => (copy.Way.Lost?.Reason, copy.Obstacle.Command?.Command?.GetType()));
        foreach (var copies in kinds)
        {
            var (way, obstacle) = copies.First();
            var more = copies.Count() == 1 ? "" : $", and {Number(copies.Count() - 1)} more for a similar reason";
            yield return $"the copy from {way.Sent.Flight.From} to {way.Sent.Flight.To} was {obstacle.Text}{more}";
        }
    }
}
