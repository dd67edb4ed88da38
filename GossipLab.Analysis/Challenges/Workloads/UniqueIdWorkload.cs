using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Nodes generate ids, and none may occur twice.</summary>
internal sealed class UniqueIdWorkload : Workload
{
    internal override string? FinalRead => null;

    internal override IReadOnlyList<string> MustSucceed => ["generate"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = """{"type":"generate"}""" };

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var seen = new Dictionary<string, ClientOperation>();
        foreach (var one in operations.Where(one => one.IsOk))
        {
            var id = one.Reply.Field("id").Canonical();
            if (!seen.TryAdd(id, one))
            {
                return new RunFailure(FailureKind.WrongReply, $"{one.Node} gives out the id {NodeLine.Shorten(id)} at "
                    + $"{one.End}. {seen[id].Node} gave out the same id at {seen[id].End}.", one, seen[id]);
            }
        }

        return null;
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private static SendRequest Draw(NodeId node, int number, ref Rng rng) =>
        new(node, """{"type":"generate"}""");

    private protected override string? FieldOf(string type) => "id";
}
