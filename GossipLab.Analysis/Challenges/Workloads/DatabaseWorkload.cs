using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// The article's database of one value. At the end all nodes agree on a value that was written, and that no node
/// overwrote after it had that value.
/// </summary>
internal sealed class DatabaseWorkload : Workload
{
    internal override IReadOnlyList<string> MustSucceed => ["write", "read"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) => setup with
    {
        FollowsValues = true,
        Write = $$"""{"type":"write","value":{{UserNodeOptions.ValueMark}}}""",
    };

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var writes = operations.Where(one => one.Type == "write").ToList();
        var written = writes.Select(ValueOf).Append("null").ToHashSet();
        if (operations.FirstOrDefault(one => one is { Type: "read", IsOk: true } && !written.Contains(ValueOf(one)))
            is { } invented)
        {
            return new RunFailure(
                FailureKind.WrongReply, $"{invented} is {ValueOf(invented)}, which no client wrote.", invented);
        }

        if (operations.Where(one => one.IsFinal).ToList() is not [var first, ..] finals)
        {
            return null;
        }

        var winner = ValueOf(first);
        if (finals.Find(one => ValueOf(one) != winner) is { } other)
        {
            return new RunFailure(FailureKind.Disagreement,
                $"After 10 s without faults, {first.Node} has {winner} and {other.Node} has {ValueOf(other)}.",
                [.. writes.Where(one => ValueOf(one) == winner || ValueOf(one) == ValueOf(other)), first, other]);
        }

        return (
            from later in writes
            where ValueOf(later) != winner
            let earlier = operations.FirstOrDefault(
                one => one.Node == later.Node && one.End < later.Start && ValueOf(one) == winner)
            where earlier is not null || winner == "null"
            select new RunFailure(FailureKind.LostValue,
                $"All nodes end with {winner}. But {later.Node} had that value when it acknowledged {ValueOf(later)} "
                + $"at {later.End}, so an older value has won.",
                [later, earlier ?? later, .. writes.Where(one => ValueOf(one) == winner)])).FirstOrDefault();
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private static SendRequest Draw(NodeId node, int number, ref Rng rng) =>
        IsRead(number, ref rng) ? new(node, """{"type":"read"}""")
        : Request(node, $$"""{"type":"write","value":{{FirstValue + number}}}""")
            with { Follows = FirstValue + number };

    private protected override string? FieldOf(string type) => type == "read" ? "value" : null;

    private static string ValueOf(ClientOperation one) =>
        NodeLine.Shorten((one.Type == "read" ? one.Reply : one.Request).Field("value").Canonical());
}
