using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Every final read has every acknowledged value, and no read has a value that nobody sent.</summary>
/// <param name="isSet">Whether the requests are those of a grow-only set, whose nodes are told no topology.</param>
internal sealed class BroadcastWorkload(bool isSet = false) : Workload
{
    private readonly string _writeType = isSet ? "add" : "broadcast";
    private readonly string _valueField = isSet ? "element" : "message";
    private readonly string _listField = isSet ? "value" : "messages";

    internal override IReadOnlyList<string> MustSucceed => [_writeType, "read"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup)
    {
        var nodes = Enumerable.Range(0, challenge.Nodes).ToArray();
        var lists = nodes.Select(node => $"\"{new NodeId(node)}\":[" + string.Join(',',
            from other in nodes
            where AreNeighbors(challenge, Math.Min(node, other), Math.Max(node, other))
            select $"\"{new NodeId(other)}\"") + "]");
        return setup with
        {
            AfterInit = isSet ? null : $"{{\"type\":\"topology\",\"topology\":{{{string.Join(',', lists)}}}}}",
            FollowsValues = true,
            Write = $$"""{"type":"{{_writeType}}","{{_valueField}}":{{UserNodeOptions.ValueMark}}}""",
        };
    }

    // The values count from 0, as in Maelstrom.
    internal override List<TimedCommand> DrawRequests(Challenge challenge, ref Rng rng)
    {
        var requests = base.DrawRequests(challenge, ref rng);
        var next = 0;
        return requests.ConvertAll(timed => ValueOf(timed) is null ? timed : WithValue(timed, next++));
    }

    internal override Scenario? MakeTraceable(Scenario scenario)
    {
        if (!scenario.Commands.Any(timed => ValueOf(timed) <= FirstValue))
        {
            return null;
        }

        var next = FirstValue;
        return scenario with
        {
            Commands = [.. scenario.Commands.Select(one => ValueOf(one) is null ? one : WithValue(one, ++next))],
        };
    }

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var writes = operations.Where(one => one.Type == _writeType).ToList();
        var sent = writes.Select(ValueOf).ToHashSet();
        var reads = ReadsOf(operations);
        foreach (var (read, values) in reads)
        {
            if (!values.IsSubsetOf(sent))
            {
                return new RunFailure(FailureKind.WrongReply,
                    $"{read} has {values.Except(sent).Min()}, which no client sent.", read)
                { Maelstrom = "Maelstrom does not look for values that nobody sent." };
            }
        }

        var finals = reads.FindAll(read => read.Operation.IsFinal);
        var acknowledged = writes.FindAll(one => one.IsOk);
        foreach (var write in acknowledged)
        {
            var value = ValueOf(write);
            var lacking = finals.FindAll(read => !read.Values.Contains(value)).ConvertAll(read => read.Operation.Node);
            if (lacking.Count > 0)
            {
                var names = lacking.Count <= 4 ? string.Join(", ", lacking) : $"{lacking.Count} nodes";
                return new RunFailure(FailureKind.LostValue, $"{write.Node} acknowledged {value} at {write.End}. At "
                    + $"the end, after 10 s without faults, it is missing at {names}.", write)
                {
                    Missing = (value, lacking[0]),
                    Maelstrom = !finals.Exists(read => read.Values.IsSupersetOf(acknowledged.Select(ValueOf))) ? null
                        : "Maelstrom could pass this run: it judges only the very last read, which may go to a node "
                            + "that has the value.",
                };
            }
        }

        return null;
    }

    // Maelstrom's stable latency: from the acknowledgment, or an earlier read with the value, to the last read without.
    internal override IEnumerable<RunFigure> Measure(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var reads = ReadsOf(operations);
        var latencies = new List<double>();
        foreach (var write in operations.Where(one => one.Type == _writeType && one.IsOk))
        {
            var value = ValueOf(write);
            var known = reads.Where(read => read.Operation.End < write.End && read.Values.Contains(value))
                .Select(read => read.Operation.End).Append(write.End).Min();
            var lastWithout = reads.FindLast(read => !read.Values.Contains(value)).Operation?.Start ?? known;
            latencies.Add(Math.Max(0, Math.Truncate((lastWithout - known).TotalMilliseconds)));
        }

        latencies.Sort();
        return latencies.Count == 0 ? [] :
            [new(RunFigure.MedianLatency, latencies[latencies.Count / 2]), new(RunFigure.MaxLatency, latencies[^1])];
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private SendRequest Draw(NodeId node, int number, ref Rng rng) =>
        IsRead(number, ref rng) ? new(node, """{"type":"read"}""") : Broadcast(node, number);

    private protected override string? FieldOf(string type) => type == "read" ? _listField : null;

    private protected override string? FindProblem(JsonElement value) =>
        value.AsList()?.All(item => item.AsWhole() is not null) is true ? null
        : $"Its {_listField} must be a list of whole numbers.";

    private SendRequest Broadcast(NodeId node, long value) =>
        Request(node, $$"""{"type":"{{_writeType}}","{{_valueField}}":{{value}}}""");

    private TimedCommand WithValue(TimedCommand timed, long value)
    {
        var request = Broadcast(((SendRequest)timed.Command).Node, value);
        return timed with { Command = value > FirstValue ? request with { Follows = value } : request };
    }

    private long? ValueOf(TimedCommand timed) =>
        timed.Command is SendRequest request ? JsonElement.Parse(request.Body).Field(_valueField).AsWhole() : null;

    private long ValueOf(ClientOperation write) => write.Request.Field(_valueField).AsWhole() ?? 0;

    private List<(ClientOperation Operation, HashSet<long> Values)> ReadsOf(
        IReadOnlyList<ClientOperation> operations) =>
    [
        .. from one in operations
           where one is { Type: "read", IsOk: true }
           select (one, (one.Reply.Field(_listField).AsList() ?? []).Select(item => item.AsWhole() ?? 0).ToHashSet()),
    ];

    private static bool AreNeighbors(Challenge challenge, int low, int high)
    {
        var width = (int)Math.Ceiling(Math.Sqrt(challenge.Nodes));
        return low != high && challenge.Topology switch
        {
            NeighborShape.Grid => high == low + width || (high == low + 1 && high % width != 0),
            NeighborShape.Line => high == low + 1,
            NeighborShape.Total => true,
            var tree => (high - 1) / (2 + tree - NeighborShape.Tree2) == low,
        };
    }
}
