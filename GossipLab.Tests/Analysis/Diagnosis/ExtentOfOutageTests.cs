using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Whom a fault hits, and until when. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class ExtentOfOutageTests
{
    [Fact]
    public void One_node_that_requires_full_coverage_does_not_make_the_cluster_unavailable() => Assert.Collection(
        Of("redis-restart-undoes-partial-coverage").Interruptions,
        shard => Assert.StartsWith("n4 has not replaced its primary", shard.Text),
        node => Assert.StartsWith("n4 has been unable", node.Text));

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

    [Fact]
    public void Servers_that_a_leader_removes_in_turn_do_not_cost_the_quorum() =>
        Assert.DoesNotContain("quorum", Of("consul-three-of-five-servers-are-removed-in-turn").State?.Headline);

    [Fact]
    public void A_server_that_was_cut_off_is_down_once_it_is_silent_and_refuses_connections()
    {
        var diagnosis = Of("consul-server-is-killed-as-its-cut-ends");

        Assert.Contains("s1 is down", diagnosis.State?.Headline);
        Assert.Contains("the network may be repaired", diagnosis.Summary);
    }

    [Fact]
    public void An_old_election_that_arrives_at_the_end_of_a_cut_is_no_new_leader() => Assert.DoesNotContain(
        Of("consul-clients-hear-of-an-old-election").Interruptions, one => one.Text.Contains("learned of one"));

    [Fact]
    public void A_shutdown_is_not_dated_by_an_earlier_removal_from_the_WAN_pool() => Assert.DoesNotContain(
        "n1 (noticed at 09:16:59)", Of("consul-shutdown-long-after-a-leave-of-the-wan-pool").State?.Headline);

    [Fact]
    public void A_replica_that_has_got_its_copy_is_not_sent_to_look_for_a_block() =>
        Assert.DoesNotContain("got no connection", Of("valkey-rotated-before-a-shard-restarts-empty").Summary);

    [Fact]
    public void Two_nodes_that_flag_four_do_not_speak_for_the_cluster() => Assert.StartsWith(
        "The cluster is unavailable, unless the flagged nodes serve behind a cut",
        Assert.Single(Of("redis-takeover-seen-from-the-former-primaries").Interruptions).Text);

    [Fact]
    public void The_failover_that_ends_an_outage_does_not_stand_for_its_length() => Assert.Contains(
        "25 s", Assert.Single(Of("valkey-primaries-of-an-outage-that-a-start-ends").Interruptions).Text);

    [Fact]
    public void An_overload_does_not_go_on_when_the_machine_no_longer_accepts_connections()
    {
        var diagnosis = Of("consul-freezes-and-a-kill-without-that-log");

        var overload = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.OverloadedMember);
        Assert.StartsWith("db1 was overloaded, or frozen at times", overload.Title);
        Assert.Contains(diagnosis.Others, one => one.Title.StartsWith("db1") && one.Period.Until is null);
    }

    [Fact]
    public void Freezes_keep_their_cause_when_a_lasting_fault_follows() =>
        Assert.Contains("s1 was frozen 3 times", Of("consul-server-is-killed-as-its-cut-ends").Summary);

    [Fact]
    public void A_cut_is_not_still_going_on_once_its_sides_meet_in_the_WAN_pool()
    {
        var causes = Of("consul-repaired-cut-shows-only-in-the-wan-pool").Causes;

        Assert.Equal(IncidentStatus.Unknown, causes.Single(one => one.Kind == FaultKind.Partition).Period.Status);
    }

    [Fact]
    public void Nodes_that_suspect_each_other_show_a_cut_that_has_led_to_no_verdict() => Assert.Contains(
        Of("valkey-cut-without-a-verdict-beside-a-kill").Notes, text => text.StartsWith("n5 and n4 both ran"));

    [Fact]
    public void There_is_no_leader_while_all_servers_are_failed_and_silent() => Assert.Contains(
        Of("consul-all-servers-are-killed-and-started").TimesWithoutLeader,
        period => $"{period.From}".Contains("10:10:0") && $"{period.Until}".Contains("10:10:39"));

    [Fact]
    public void Requests_that_failed_at_several_servers_are_not_dated_for_one() => Assert.Contains(
        Of("consul-failed-start-and-a-blocked-client").Interruptions,
        one => one.Text.StartsWith("Requests of n4 failed between 19:37:17 and 19:37:55, last to n1."));

    [Fact]
    public void A_server_that_is_back_in_both_pools_is_not_told_to_join() =>
        Assert.DoesNotContain("has not joined the LAN pool", Of("consul-two-logs-after-a-repaired-cut").Summary);
}
