using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A second fault does not change what the logs tell about the first. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class SecondFaultTests
{
    private const string ServersCrash = "consul-servers-crash-after-refused-packets";
    private const string CutAndKill = "consul-server-cut-off-and-another-killed";
    private const string TwoPrimaries = "redis-two-primaries-crash-and-return";

    [Fact]
    public void A_later_crash_does_not_hide_the_cut_in_the_last_lines_of_the_logs() => Assert.Equal(
        "At the end of the logs, 02:54:12, n2 runs, but is not reached (since 02:51:52 or earlier); n4 is listed as "
            + "failed (noticed at 02:52:13).",
        Of("consul-tails-of-a-cut-and-a-later-crash").State!.Headline);

    [Fact]
    public void An_earlier_fault_of_one_member_does_not_date_the_partition_of_two()
    {
        var diagnosis = Of("consul-tails-of-a-cut-after-a-fault-of-one-member");

        var partition = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.StartsWith("noticed at 22:55:43", diagnosis.Describe(partition));
    }

    [Fact]
    public void Refusals_that_turn_into_timeouts_show_a_fault_beside_the_end_of_the_process() => Assert.Contains(
        "Connections of n2 to n1 were refused until 22:57:07, and then timed out.",
        Of("consul-killed-and-then-cut-off").State!.Details);

    [Fact]
    public void Refused_packets_do_not_explain_a_crash_after_the_repair()
    {
        var diagnosis = Of(ServersCrash);

        var refused = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.SendRefused);

        Assert.Contains("until 04:52:33 at the latest", diagnosis.Describe(refused));
        Assert.Contains(diagnosis.Causes, cause => cause.Title.StartsWith("s1 and s2 restarted, with no shutdown"));
    }

    [Fact]
    public void Members_that_crash_together_are_named_together_although_only_some_return() => Assert.Contains(
        Of(ServersCrash).Notes, note => note.StartsWith("The incidents of s1, s2 and s3 begin together"));

    [Fact]
    public void A_server_that_is_cut_off_stays_named_when_another_one_ends() => Assert.StartsWith(
        "Connections between s2 and the other servers timed out",
        Assert.Single(Of(CutAndKill).Causes, cause => cause.Kind == FaultKind.BlockedRaft).Title);

    [Fact]
    public void A_time_without_a_leader_that_lasts_is_in_the_headline_and_in_the_timeline()
    {
        var diagnosis = Of(CutAndKill);

        var last = diagnosis.TimesWithoutLeader[^1];

        Assert.EndsWith("No server has led since 04:48:45, as of 04:49:03, so writes fail.", diagnosis.State!.Headline);
        Assert.Equal("04:48:45", diagnosis.Log.Times.Write(last.From));
        Assert.Null(last.Until);
    }

    [Fact]
    public void What_holds_for_the_cluster_comes_before_the_view_of_one_member() =>
        Assert.StartsWith("s3, the leader, stepped down", Of(CutAndKill).Interruptions[0].Text);

    [Fact]
    public void Nodes_that_no_line_names_only_seem_to_be_down()
    {
        var state = Of("redis-tails-of-two-killed-primaries").State!;

        Assert.Contains("r1 and r2 seem to be down", state.Headline);
        Assert.Contains("they may still run", state.Details);
    }

    [Fact]
    public void A_verdict_that_has_waited_for_a_frozen_node_is_no_new_failure() =>
        Assert.Empty(Of("valkey-wakes-and-reads-an-old-verdict").Others);

    [Fact]
    public void A_crash_keeps_the_time_of_its_first_refusal_after_the_return()
    {
        var diagnosis = Of(TwoPrimaries);

        var crash = Assert.Single(diagnosis.Causes, cause => cause.Title.StartsWith("r3 and r4 restarted"));

        Assert.Equal("04:50:55", diagnosis.Log.Times.Write(crash.Period.From));
        Assert.DoesNotContain("different times", crash.Title);
    }

    [Fact]
    public void A_failover_that_no_incident_quotes_is_named() =>
        Assert.Contains(
            "Took over as a primary: r4 at 04:50:07, r5 at 04:50:40, r6 at 04:51:11 and r1 at 04:51:12.",
            Of(TwoPrimaries).Notes);

    [Fact]
    public void A_replica_that_its_primary_had_rejected_takes_over_without_the_last_writes() => Assert.StartsWith(
        "Data may be lost: r2 took over at 04:51:57, but had got nothing from its primary since 04:51:38.",
        Assert.Single(Of("redis-turned-away-replica-takes-over").DataWarnings));

    [Fact]
    public void A_refusal_that_no_flag_confirms_does_not_put_a_primary_down_in_the_headline() => Assert.Contains(
        "refuses connections, but is not flagged so far: it is down, or a firewall rejects them",
        Of("valkey-replica-rejected").State!.Headline);

    [Fact]
    public void A_snapshot_that_fails_is_in_the_headline() => Assert.EndsWith(
        "n1 cannot save a snapshot, so writes may fail.", Of("valkey-snapshots-fail-in-turn").State!.Headline);

    [Fact]
    public void A_break_of_a_replication_stays_in_the_answer_after_its_repair() => Assert.Contains(
        Of("redis-frozen-beside-a-refusing-primary").Incidents,
        one => one.Title.StartsWith("n4 could not connect to its primary") && $"{one.Period}".Contains("02:29:59"));

    [Fact]
    public void The_verdicts_of_a_side_that_was_cut_off_do_not_count_after_its_shutdown() => Assert.DoesNotContain(
        "n1", Of("consul-cut-off-servers-are-shut-down").State!.Headline);

    [Fact]
    public void A_primary_whose_address_refuses_a_new_replica_is_not_merely_frozen() => Assert.Contains(
        Of("valkey-new-replica-is-refused-by-a-dead-primary").Causes, cause => cause.Title.StartsWith("n2 stopped."));

    [Fact]
    public void A_flag_that_takes_much_longer_than_the_others_points_to_a_firewall_before_the_end() => Assert.Contains(
        Of("redis-port-is-rejected-before-a-kill").Causes,
        cause => cause.Title.Contains("flagged only 18.6 s after the first refusal, and others within 7.8 s"));

    [Fact]
    public void A_replica_that_missed_its_primary_long_before_the_others_lacks_the_last_writes() => Assert.Collection(
        Of("valkey-link-is-cut-before-a-kill").DataWarnings,
        text => Assert.StartsWith("Data may be lost: n6 took over at 05:10:12, but had itself been missed", text),
        text => Assert.StartsWith("Data may be lost: n5 took over at 05:10:58, but had missed n2 at 05:10:43, 15.3 s "
            + "before the majority did.", text));

    [Fact]
    public void Requests_are_not_said_to_fail_now_after_the_election_of_a_server_that_had_reached_nobody()
    {
        var diagnosis = Of("consul-tails-after-a-repaired-port");

        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.All(diagnosis.Incidents, one => Assert.EndsWith("at 05:04:39, so this may be repaired.", one.Title));
    }

    [Fact]
    public void A_headline_that_names_nobody_does_not_hide_an_incident_that_lasts() => Assert.EndsWith(
        "But an incident is still going on, involving server2.", Of("consul-failed-only-in-wan").State!.Headline);

    [Fact]
    public void Servers_with_loopback_addresses_of_their_own_are_known_at_each_of_their_ports()
    {
        var diagnosis = Of("consul-on-loopback-addresses");

        Assert.Empty(diagnosis.Others);
        Assert.DoesNotContain(diagnosis.Log.Members, member => member.Name == "127.0.0.12:8300");
    }

    [Fact]
    public void The_wrong_key_of_a_bare_address_is_not_said_to_last_after_a_member_has_joined() =>
        Assert.DoesNotContain(
            Of("consul-key-is-corrected-behind-another-address").Incidents,
            one => one.Period.Status == IncidentStatus.Ongoing);

    [Fact]
    public void A_server_that_freezes_on_the_side_with_the_quorum_is_not_drawn_as_healthy()
    {
        var diagnosis = Of("consul-frozen-on-the-side-with-the-quorum");

        var bars = OutageBar.Of(diagnosis).Where(one => diagnosis.Log.Members[one.Member].Name == "n3");

        Assert.Equal([OutageBarKind.Suspected, OutageBarKind.Failed], bars.Select(bar => bar.Kind));
        Assert.StartsWith("During the partition, n3 was also missed", Assert.Single(diagnosis.Others).Title);
    }

    [Fact]
    public void A_member_that_wakes_up_cut_off_does_not_show_the_end_of_a_quiet_one() => Assert.DoesNotContain(
        Of("consul-pair-with-a-member-that-wakes-cut-off").State!.Absent, one => one.Kind == Absence.Down);

    [Theory]
    [InlineData("valkey-tails-of-a-cut-and-a-kill", FaultKind.StoppedProcess, "05:50:27")]
    [InlineData("consul-tails-of-a-freeze-before-a-cut", FaultKind.Partition, "05:48:14")]
    [InlineData("consul-udp-is-blocked-soon-after-a-cut", FaultKind.BlockedUdp, "06:15:52")]
    public void A_line_of_an_earlier_fault_does_not_date_an_incident(string recording, FaultKind kind, string at)
    {
        var diagnosis = Of(recording);

        var incident = Assert.Single(diagnosis.Causes, cause => cause.Kind == kind);

        Assert.Equal(at, diagnosis.Log.Times.Write(incident.Period.From));
    }

    [Fact]
    public void A_server_that_is_missed_again_and_again_since_its_last_line_is_named()
    {
        var suspicions = Enumerable.Range(1, 4).Select(probe => $"2026-12-30T10:01:{3 * probe - 2:00}.000Z [INFO]  "
            + "agent.server.memberlist.lan: memberlist: Suspect s2 has failed, no acks received");

        var diagnosis = Diagnose($"""
            ==> s2 <==
            2026-12-30T10:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: s2 10.0.0.2
            2026-12-30T10:01:00.000Z [INFO]  agent: Synced node info
            ==> s1 <==
            2026-12-30T10:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: s1 10.0.0.1
            2026-12-30T10:00:01.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: s2 10.0.0.2
            {string.Join('\n', suspicions)}
            """);

        Assert.Equal(Absence.Suspected, Assert.Single(diagnosis.State!.Absent).Kind);
    }

    // s1 is frozen three times for 4 s, until 01:32:25. From 01:32:32 on, c1 is cut off from the servers.
    [Fact]
    public void Timeouts_of_a_later_cut_do_not_prolong_an_overload()
    {
        var diagnosis = Of("consul-short-freezes-then-a-cut-client");

        var overload = diagnosis.Causes.Single(one => one.Kind == FaultKind.OverloadedMember);
        Assert.StartsWith("s1 was overloaded, or frozen at times", overload.Title);
        Assert.EndsWith("until 01:32:24, now over", diagnosis.Describe(overload));
    }

    // s3 is killed on the larger side, 2 s after a cut has begun.
    [Fact]
    public void Refusals_tell_of_a_server_that_ends_as_a_cut_begins() => Assert.Contains(
        Of("consul-server-is-killed-as-a-cut-begins").Incidents,
        one => one.Title.Contains("It refused connections from 01:28:02 on"));
}
