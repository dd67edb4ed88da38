using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>Refutations and versions of a watched cluster.</summary>
public sealed class ClusterHealthTests
{
    private readonly ClusterHealth _health = new();

    [Fact]
    public void Refutations_count_for_a_minute()
    {
        Report(0, 1, second: 0);
        Report(0, 3, second: 10);
        Report(1, 5, second: 10); // The first report of a member.

        Assert.Equal((1, new NodeId(0)), (At(60).Refutations, At(60).MostRefuting));
        Assert.Equal(0, At(71).Refutations);
    }

    [Fact]
    public void Members_that_no_longer_answer_are_not_counted_by_version()
    {
        Report(0, 1, second: 0, "1.17.2");
        Report(1, 1, second: 0, "1.16.0");

        Assert.Equal([("1.17.2", 1)], _health.Summarize(Instant.Zero, id => id.Index == 0).Versions);
    }

    private HealthSummary At(int second) => _health.Summarize(new Instant(second * 1_000_000L), _ => true);

    private void Report(int node, uint incarnation, int second, string? version = null) => _health.OnReported(
        new NodeId(node), new NodeReport(null, incarnation, null, []) { Version = version },
        new Instant(second * 1_000_000L));
}
