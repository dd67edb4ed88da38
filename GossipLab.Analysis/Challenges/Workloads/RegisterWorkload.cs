using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Clients read, write and compare-and-set keys. Each key must be linearizable.</summary>
internal sealed class RegisterWorkload : Workload
{
    // The time of the check can double with each request of a key whose outcome is unknown.
    private const int RequestsPerKey = 24;
    private const int Values = 5;

    internal override TimeSpan Timeout => TimeSpan.FromSeconds(1);

    internal override string? FinalRead => null;

    internal override IReadOnlyList<string> MustSucceed => ["write", "read", "cas"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = $$"""{"type":"write","key":0,"value":{{UserNodeOptions.ValueMark}}}""" };

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario) => operations
        .GroupBy(one => one.Request.Field("key").Canonical())
        .Select(key => Linearizability.Check(key.Key, key))
        .OfType<RunFailure>()
        .MinBy(failure => failure.Operations is [var unexplained, ..] ? unexplained.End : Instant.Max);

    internal override IEnumerable<RunFigure> Measure(IReadOnlyList<ClientOperation> operations, Scenario scenario) =>
    [
        new(RunFigure.Unserved,
            100.0 * operations.Count(one => !one.IsOk && one.ErrorCode is not (20 or 22)) / operations.Count),
    ];

    private protected override SendRequest Draw(NodeId node, int number, ref Rng rng)
    {
        var key = number / RequestsPerKey;
        if (IsRead(number, ref rng))
        {
            return Request(node, $$"""{"type":"read","key":{{key}}}""");
        }

        if (rng.Below(2) == 0 || number == 1)
        {
            return Request(node, $$"""{"type":"write","key":{{key}},"value":{{rng.Below(Values)}}}""");
        }

        var from = rng.Below(Values);
        var to = rng.Below(Values);
        return Request(node, $$"""{"type":"cas","key":{{key}},"from":{{from}},"to":{{to}}}""");
    }

    private protected override string? FieldOf(string type) => type == "read" ? "value" : null;
}
