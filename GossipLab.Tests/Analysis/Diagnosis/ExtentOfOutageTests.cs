using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Whom a fault hits, and until when. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class ExtentOfOutageTests
{
    [Fact]
    public void One_node_that_requires_full_coverage_does_not_make_the_cluster_unavailable() => Assert.StartsWith(
        "n4 has been unable", Assert.Single(Of("redis-restart-undoes-partial-coverage").Interruptions).Text);

    [Fact]
    public void A_line_in_the_second_of_a_warning_shows_that_the_logs_are_not_filtered() =>
        Assert.Contains(Of("consul-seconds-without-a-quorum").Interruptions, one => one.IsOngoing);

    [Fact]
    public void A_shutdown_does_not_excuse_that_the_next_process_finds_no_leader() => Assert.Contains(
        CopiedAt("consul-rollout-of-tls-without-the-clients", "06:20:44").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("n2 found no leader"));

    [Fact]
    public void A_rollout_of_TLS_tells_who_is_locked_out_at_its_end() =>
        Assert.Contains("none between servers failed", Of("consul-rollout-of-tls-without-the-clients").Summary);

    [Fact]
    public void A_witness_is_not_doubted_if_the_accused_refuses_connections() =>
        Assert.DoesNotContain("cut off", Of("consul-rotated-with-a-kill-and-a-blocked-port").State?.Headline);

    [Fact]
    public void Freezes_in_quick_succession_are_told_if_each_is_proved() =>
        Assert.Contains("n1 was frozen 3 times", Of("consul-three-freezes-in-a-minute").Summary);

    [Fact]
    public void A_node_that_serves_again_is_no_longer_missing()
    {
        var incident = Assert.Single(Of("valkey-restart-after-two-freezes").Others, one => one.Title.StartsWith("n3"));

        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
    }
}
