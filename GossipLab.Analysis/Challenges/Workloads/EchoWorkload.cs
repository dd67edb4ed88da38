using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>A node returns the text that it is sent.</summary>
internal sealed class EchoWorkload : Workload
{
    internal override string? FinalRead => null;

    internal override IReadOnlyList<string> MustSucceed => ["echo"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = $$"""{"type":"echo","echo":"{{UserNodeOptions.ValueMark}}"}""" };

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario) => (
        from one in operations
        let sent = one.Request.Field("echo").Canonical()
        where one.IsOk && one.Reply.Field("echo").Canonical() != sent
        select new RunFailure(FailureKind.WrongReply, $"{one} {one.Outcome}. Its echo must be {sent}.", one))
        .FirstOrDefault();

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private static SendRequest Draw(NodeId node, int number, ref Rng rng) =>
        Request(node, $$"""{"type":"echo","echo":"hello {{rng.Below(1_000)}}"}""");

    private protected override string? FieldOf(string type) => "echo";
}
