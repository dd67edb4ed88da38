using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>One fault neither hides another nor lends it its lines. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class HiddenFaultTests
{
    [Fact]
    public void Timeouts_of_Raft_stay_in_the_answer_after_the_shutdown_of_their_reporter()
    {
        var incidents = Of("consul-leader-shut-down-beside-a-firewall").Incidents;

        var block = Assert.Single(incidents, one => one.Title.StartsWith("n3 could not reach the Raft peer n1"));
        Assert.Equal(IncidentStatus.Unknown, block.Period.Status);
    }

    [Fact]
    public void A_shutdown_on_the_larger_side_of_a_partition_is_an_incident_of_its_own()
    {
        var causes = Of("consul-shutdown-costs-the-quorum-in-a-partition").Causes;

        var shutdown = Assert.Single(causes, one => one.Kind == FaultKind.Shutdown);
        Assert.StartsWith("n2 was shut down and restarted.", shutdown.Title);
        Assert.StartsWith("Even if you planned the shutdown, the cluster had no leader", shutdown.Advice);
    }

    [Fact]
    public void A_node_that_has_got_a_vote_is_no_longer_possibly_failing() =>
        Assert.DoesNotContain("possibly failing", Of("valkey-election-after-a-cut-and-a-rotation").State!.Headline);

    [Fact]
    public void A_failure_that_is_over_quotes_no_line_of_a_later_one()
    {
        var incidents = Of("valkey-election-after-a-cut-and-a-rotation").Incidents;

        var earlier = Assert.Single(incidents, one => one.Kind == FaultKind.Unknown);
        Assert.All(earlier.For.SelectMany(evidence => evidence.Lines), line => Assert.Contains(" 17:54:", line));
    }
}
