using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Matrix;

namespace GossipLab.Tests.Services.Labs;

/// <summary>
/// The incrementally updated disagreement index equals the one that is computed from the complete state.
/// </summary>
public sealed class DisagreementTests
{
    [Fact]
    public void The_recorded_disagreement_equals_the_computed_one_in_random_scenarios_and_after_jumps()
    {
        var differing = 0;
        for (ulong number = 0; number < 60; number++)
        {
            var scenario = RandomScenarios.Of(number);
            var index = new Disagreement(scenario.Nodes);
            var history = new RunHistory(scenario, [index]);
            foreach (var second in (int[])[1, 4, 9, 16, 25, 36, 12, 30])
            {
                GoTo(history, Instant.FromMilliseconds(second * 1000));
                var counted = scenario.Node.MembershipKind == MembershipKind.Static ? 0
                    : GridBuilder.Build(
                        BeliefSnapshot.Of(history.Cluster), MatrixTopic.Membership, MatrixOrder.Number)
                        .Disagreement;
                Assert.True(Math.Abs(counted - index.Now) < 1e-12,
                    $"{scenario.Name} at {second} s: {counted} counted, {index.Now} kept");
                differing += counted > 0 ? 1 : 0;
            }
        }

        Assert.True(differing > 60, $"{differing} moments with differing views");
    }

    [Fact]
    public void Points_are_bounded_and_keep_the_whole_span()
    {
        var points = new SharePoints();
        for (var place = 0; place < 100_000; place++)
        {
            points.Add(new SharePoint(new Instant(place), place % 2));
        }

        Assert.InRange(points.Count, 1, SharePoints.Max + 1);
        Assert.Equal(Instant.Zero, points.Sample(100)[0].At);
        Assert.True(points.Sample(100)[^1].At > new Instant(90_000));
        Assert.InRange(points.Sample(100).Count, 1, 100);
    }

    [Fact]
    public void A_very_large_cluster_has_no_index()
    {
        var index = new Disagreement(Disagreement.MaxNodes + 1);
        var cluster = new SimulatedCluster(ClusterRig.Swim(2), index);

        cluster.Step();
        index.OnStep(cluster);

        Assert.Empty(index.Points(Instant.Zero, 10));
    }

    private static void GoTo(RunHistory history, Instant moment)
    {
        if (moment < history.Cluster.Now)
        {
            history.JumpTo(history.Branch, Destination.To(moment));
            return;
        }

        while (history.Cluster.NextDue <= moment)
        {
            history.Step();
        }

        history.RunUntil(moment);
    }
}
