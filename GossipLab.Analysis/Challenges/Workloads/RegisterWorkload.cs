using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Clients read, write and compare-and-set keys, and read all keys at the end. Each key must be linearizable. Most keys
/// are used for a short time, as in Maelstrom. Two last for the whole run; each of their writes has a new value.
/// </summary>
internal sealed class RegisterWorkload : Workload
{
    // The time of the check can double with each request of a key whose outcome is unknown.
    private const int RequestsPerKey = 24;
    private const int Values = 5;
    private const int LastingKeys = 2;

    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BeforeLastReads = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan BetweenLastReads = TimeSpan.FromMilliseconds(20);

    internal override string? FinalRead => null;

    internal override IReadOnlyList<string> MustSucceed => ["write", "read", "cas"];

    // As in Maelstrom: ten times the mean latency.
    internal override TimeSpan TimeoutOf(Challenge challenge)
    {
        var least = challenge.Latency.Base;
        var spread = challenge.Latency.Spread;
        var mean = challenge.Latency.Kind switch
        {
            LatencyKind.Fixed => least,
            LatencyKind.Uniform => least + spread / 2,
            _ => least + spread,
        };
        return 10 * mean > MinTimeout ? 10 * mean : MinTimeout;
    }

    // They are ordinary reads, which may fail.
    internal override IEnumerable<TimedCommand> LastRequests(Challenge challenge, IReadOnlyList<TimedCommand> requests)
    {
        var start = Challenge.Begin + challenge.Duration + BeforeLastReads;
        for (var key = 0; key <= LastingKeys + requests.Count / RequestsPerKey; key++)
        {
            yield return new TimedCommand(start + key * BetweenLastReads, Read(new NodeId(key % challenge.Nodes), key));
        }
    }

    internal override bool IsServed(ClientOperation one) =>
        one.IsOk || (one.Type != "write" && one.ErrorCode is 20 or 22);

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
            100.0 * operations.Count(one => !IsServed(one)) / operations.Count),
    ];

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private static SendRequest Draw(NodeId node, int number, ref Rng rng)
    {
        var isLasting = rng.Below(4) == 0;
        var key = isLasting ? rng.Below(LastingKeys) : LastingKeys + number / RequestsPerKey;
        if (IsRead(number, ref rng))
        {
            return Read(node, key);
        }

        if (isLasting)
        {
            return Request(node, $$"""{"type":"write","key":{{key}},"value":{{number}}}""");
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

    private static SendRequest Read(NodeId node, int key) => Request(node, $$"""{"type":"read","key":{{key}}}""");
}
