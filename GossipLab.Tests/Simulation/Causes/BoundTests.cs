using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>Answers stay within their size limits for any run.</summary>
public sealed class BoundTests
{
    [Fact]
    public void A_record_keeps_the_latest_events_and_counts_the_dropped_ones()
    {
        var record = new RunRecord(Topic.All(), capacity: 1_000);
        var cluster = new SimulatedCluster(ScenarioLibrary.Find("hello")!.Scenario, record); // The library contains it.

        cluster.RunUntil(Instant.FromMilliseconds(60_000));

        Assert.InRange(record.Entries.Count, 750, 1_000);
        Assert.Equal(cluster.EventCount, record.DroppedCount + record.Entries.Count);
        Assert.Equal(cluster.EventCount, record.Entries[^1].Stamp.Id);
        Assert.InRange(record.Messages.Count, 1, 1_000);
    }

    [Fact]
    public void A_graph_is_limited_and_reports_that_it_was_cut()
    {
        var lossy = ClusterRig.Swim(64, seed: 3) with
        {
            Network = ClusterRig.Fixed(20) with { Loss = Ratio.Percent(45) },
            Commands = [new(Instant.FromMilliseconds(2_000), new KillNode(new NodeId(3)))],
        };
        var widest = 0;
        for (var observer = 4; observer < 64; observer++)
        {
            var inquiry = new Inquiry(lossy, CauseQuestion.OfBelief(new NodeId(observer), new NodeId(3)),
                Instant.FromMilliseconds(25_000));
            inquiry.Play(() => true);
            var graph = inquiry.Explain()!; // All nodes know n3.
            widest = Math.Max(widest, graph.Nodes.Count);
            Assert.InRange(graph.Nodes.Count, 1, CauseGraph.MaxNodes);
            Assert.All(graph.Nodes, node => Assert.InRange(node.Depth, 0, CauseGraph.MaxDepth));
            Assert.Equal(graph.IsTruncated, graph.Nodes.Any(node => node.Form == CauseForm.More));
        }

        Assert.True(widest >= 40, $"the widest answer has {widest} nodes");
    }

    [Fact]
    public void The_number_of_candidates_is_limited()
    {
        var removals = Enumerable.Range(1, 500).Select(number => new RunChange($"if {number}")
        {
            Added = [new(new Instant(number), new ProtectMessage(new NodeId(0), new NodeId(1)))],
        });

        var candidates = ChangeCandidates.Of(ClusterRig.Swim(4), removals, [], CounterfactualSearch.MaxCandidates);

        Assert.Equal(CounterfactualSearch.MaxCandidates, candidates.Count);
        Assert.Equal("if 500", candidates[0].Text);
    }
}
