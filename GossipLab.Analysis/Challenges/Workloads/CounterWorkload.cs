using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Each final read is the sum of the acknowledged additions and of some whose outcome is unknown.</summary>
/// <param name="subtracts">Whether a delta is from -5 to 4, and not from 0 to 4.</param>
internal sealed class CounterWorkload(bool subtracts = false) : Workload
{
    internal override IReadOnlyList<string> MustSucceed => ["add", "read"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = $$"""{"type":"add","delta":{{UserNodeOptions.ValueMark}}}""" };

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var adds = operations.Where(one => one is { Type: "add", IsRefused: false }).ToList();
        var certain = adds.Where(one => one.IsOk).Sum(DeltaOf);
        HashSet<long> possible = [certain];
        foreach (var unknown in adds.Where(one => !one.IsOk))
        {
            possible.UnionWith([.. possible.Select(sum => sum + DeltaOf(unknown))]);
        }

        var range = FormattableString.Invariant($"a sum from {possible.Min()} to {possible.Max()}");
        var reach = subtracts ? range : $"{possible.Max()}";
        var open = possible.Count > 1 ? $", and with those that got no reply to {reach}" : "";
        return (
            from read in operations
            where read is { IsFinal: true, IsOk: true }
            let value = read.Reply.Field("value").AsWhole() ?? 0
            where !possible.Contains(value)
            select new RunFailure(value < certain ? FailureKind.TooLow : FailureKind.TooHigh,
                FormattableString.Invariant($"{read} is {value}. The acknowledged additions sum to {certain}{open}."),
                read)).FirstOrDefault();
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private SendRequest Draw(NodeId node, int number, ref Rng rng) => IsRead(number, ref rng)
        ? new(node, """{"type":"read"}""") : Request(node, $$"""{"type":"add","delta":{{DrawDelta(ref rng)}}}""");

    private protected override string? FieldOf(string type) => type == "read" ? "value" : null;

    private protected override string? FindProblem(JsonElement value) =>
        value.AsWhole() is null ? "Its value must be a whole number." : null;

    private int DrawDelta(ref Rng rng) => subtracts ? rng.Below(10) - 5 : rng.Below(5);

    private long DeltaOf(ClientOperation add) =>
        Math.Clamp(add.Request.Field("delta").AsWhole() ?? 0, subtracts ? -(1 << 30) : 0, 1 << 30);
}
