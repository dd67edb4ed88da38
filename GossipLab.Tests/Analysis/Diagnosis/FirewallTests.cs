using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A firewall that keeps open connections shows only when new ones are needed. Consul 1.7.3.</summary>
public sealed class FirewallTests
{
    [Fact]
    public void Servers_that_elect_nobody_are_sent_to_the_port_that_times_out() => Assert.Equal(
        "s1 and s2 run, but each has found no leader from 14:24:28 on. Connections to s1 time out at the port of Raft: "
        + "repair that first. Only s2 reports them, so the fault can be on its side.",
        Of("consul-leader-killed-beside-a-firewall").State!.Details);

    [Fact]
    public void A_block_does_not_seem_to_end_when_its_server_is_elected()
    {
        var diagnosis = Of("consul-server-behind-a-firewall-is-elected");

        Assert.EndsWith("But an incident was still seen at 14:27:00, involving s1 and s2.", diagnosis.State!.Headline);
        var effect = Assert.Single(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.EndsWith("s1 is the leader, so writes through s2 and s3 fail.", effect.Text);
    }

    [Fact]
    public void No_incident_denies_the_failed_requests_that_a_block_accounts_for() => Assert.DoesNotContain(
        Of("consul-server-behind-a-firewall-is-elected").Incidents, one => one.Title.StartsWith("Requests of c1"));

    [Fact]
    public void Failed_exchanges_of_lists_do_not_hide_failed_requests()
    {
        var diagnosis = Of("consul-only-the-gossip-port-is-opened");

        var effect = Assert.Single(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.StartsWith("Requests of s1 to s3 failed between 14:53:50 and 14:55:34.", effect.Text);
        var block = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.BlockedTcp);
        Assert.EndsWith("The last of these was at the port of the WAN pool.", block.Title);
        Assert.Contains("8300 and 8302", block.Advice);
    }

    [Fact]
    public void A_restart_does_not_explain_requests_that_began_after_it() => Assert.EndsWith(
        "s2 is the leader, so writes through s1 and s3 fail.",
        Assert.Single(Of("consul-leader-restarts-behind-a-firewall").Interruptions, one => one.IsOngoing).Text);

    [Fact]
    public void The_restart_of_a_follower_does_not_explain_its_later_requests() => Assert.EndsWith(
        "s3 is the leader, so writes through s1 fail.",
        Assert.Single(Of("consul-follower-restarts-beside-a-firewall").Interruptions, one => one.IsOngoing).Text);

    [Fact]
    public void An_old_suspicion_that_no_line_ends_does_not_explain_later_requests() => Assert.Contains(
        Of("consul-port-rejected-long-after-a-restart").Incidents,
        one => one.Title.StartsWith("Requests of c1 and c2 failed, because connections to s1, s2 and s3 were"));

    [Fact]
    public void A_server_that_meets_nobody_after_its_restart_is_not_back() => Assert.Contains(
        "s3 was taken for failed and removed", Of("consul-server-restarts-and-cannot-send").State!.Headline);

    [Fact]
    public void A_server_that_has_refuted_nothing_since_its_removal_is_not_back()
    {
        var diagnosis = Of("consul-leader-loses-its-address");

        Assert.Contains("s1 was taken for failed and removed", diagnosis.State!.Headline);
        Assert.Equal(
            IncidentStatus.Ongoing, diagnosis.Causes.Single(one => one.Kind == FaultKind.SendRefused).Period.Status);
    }

    [Fact]
    public void A_follower_that_gets_only_heartbeats_is_named() => Assert.EndsWith(
        "The leader cannot send entries to s2.", Of("consul-large-packets-time-out-in-the-kernel").State!.Headline);

    [Fact]
    public void A_stalled_follower_and_a_crash_stop_writes_although_the_leader_stays()
    {
        var state = Of("consul-large-packets-lost-beside-a-crash").State!;

        Assert.StartsWith("Too few servers can store new entries: writes fail or hang.", state.Headline);
        Assert.StartsWith("Of 3 servers, s2 gets no entries from the leader, and s3 is missing.", state.Details);
    }

    [Fact]
    public void A_connection_that_the_kernel_gives_up_counts_as_stalled()
    {
        var causes = Of("consul-large-packets-time-out-in-the-kernel").Causes;

        Assert.Contains("from or to s2", Assert.Single(causes, one => one.Kind == FaultKind.LargePackets).Title);
    }

    [Fact]
    public void A_flag_that_is_late_because_its_witnesses_restarted_shows_no_firewall() =>
        Assert.Equal("n3 stopped.", Of("redis-power-failure-and-one-stays-down").OngoingFirst[0].Title);

    [Fact]
    public void Missing_connections_after_a_new_address_point_to_that_address() => Assert.Equal(
        FaultKind.WrongAddress, Assert.Single(Of("valkey-replica-announces-a-wrong-address").Causes).Kind);

    [Fact]
    public void A_request_that_succeeds_ends_the_claim_that_writes_through_its_agent_fail() => Assert.EndsWith(
        "A later request of srv3 succeeded. For web3, it may be still going on.",
        Assert.Single(Of("consul-request-succeeds-after-a-block").Interruptions).Text);

    [Fact]
    public void A_block_of_the_second_pool_that_outlasts_a_partition_is_in_the_headline() => Assert.EndsWith(
        "are listed as failed in the WAN pool.", Of("consul-wan-blocked-during-a-partition").State?.Headline);

    [Fact]
    public void The_fault_of_a_client_hides_none_of_the_servers_with_a_blocked_port()
    {
        var diagnosis = Of("consul-raft-blocked-at-all-beside-a-wrong-key");

        var block = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.BlockedRaft);
        Assert.Contains("between n1, n2 and n3", block.Title);
        Assert.Empty(diagnosis.Others);
    }

    [Fact]
    public void The_first_timeouts_of_a_cut_between_two_servers_are_no_block_that_may_last()
    {
        var incidents = Of("consul-raft-notices-a-cut-before-the-wan-pool").Incidents;

        Assert.All(incidents, one => Assert.Equal(IncidentStatus.Over, one.Period.Status));
        Assert.Contains(incidents, one => $"{one.Period}".StartsWith("noticed at 17:40:42, until 17:41:46"));
    }

    // The requests of c1 are dropped until 03:40:48. From 03:41:08 on, s1 drops new connections.
    [Fact]
    public void A_repaired_block_at_a_client_is_not_joined_with_a_later_one_at_a_server() => Assert.Equal(
        [
            "Requests of c1 failed, because connections to s1, s2 and s3 timed out",
            "Requests of s3 failed, because connections to s1 timed out",
        ],
        Of("consul-two-blocks-of-requests-in-turn").Incidents.Select(one => one.Title.Split('.')[0])
            .Where(title => title.StartsWith("Requests of")));

    // A firewall rejects the port of Raft of s2 from 02:23:57 on. s2 is frozen at 02:24:30, and never ends.
    [Fact]
    public void Refusals_that_began_before_a_freeze_do_not_show_its_end()
    {
        var freeze = Of("consul-frozen-behind-a-rejected-port").Causes
            .Single(one => one.Kind == FaultKind.FrozenProcess);

        Assert.Matches("^The process of s2 is frozen or hangs.* as with a firewall.$", freeze.Title);
        Assert.StartsWith("Let the server continue", freeze.Advice);
    }

    // From 06:36:12, the firewall of s1 rejects TCP and drops the rest. Its log is missing.
    [Fact]
    public void A_server_that_refuses_connections_and_accuses_others_has_not_stopped()
    {
        var cause = Assert.Single(Of("consul-firewall-rejects-a-server-without-its-log").Causes);

        Assert.StartsWith("s1 refuses connections, but it still ran at about 06:36:47.", cause.Title);
    }

    // firewalld answers a closed port with "host prohibited", which Go reports as "no route to host".
    [Fact]
    public void No_route_to_a_server_that_the_gossip_reaches_is_a_blocked_port()
    {
        var cause = Assert.Single(Of("consul-firewall-prohibits-a-follower").Causes);

        Assert.Equal(FaultKind.BlockedRaft, cause.Kind);
        Assert.Contains("failed between n1 and n2. All of them went to n2.", cause.Title);
    }

    [Fact]
    public void Servers_that_never_reach_each_other_get_the_advice_to_open_their_port() => Assert.Contains(
        "no route to host", Assert.Single(Of("consul-firewalls-prohibit-all-servers").Incidents).Title);

    // n2 gives up waiting for an answer of n3 a minute after it has joined the cluster of n3.
    [Fact]
    public void A_bootstrap_that_fails_loses_no_data() =>
        Assert.Empty(Of("consul-firewall-prohibits-the-first-leader").DataWarnings);

    [Fact]
    public void Entries_that_do_not_get_through_lead_to_the_MTU() =>
        Assert.Contains("MTU", Assert.Single(Of("consul-follower-gets-no-large-packets").Incidents).Advice);

    [Fact]
    public void A_prohibited_connection_is_not_called_a_timeout() => Assert.DoesNotContain(
        Of("consul-firewalls-prohibit-the-gossip").Incidents,
        one => one.Title.Contains("time out") || one.Title.Contains("timed out"));

    [Fact]
    public void The_port_of_the_gossip_is_not_cleared_if_it_fails_too() => Assert.Contains(
        "more than the port for requests", Of("consul-server-reboots-into-a-firewall").OngoingFirst[0].Title);
}
