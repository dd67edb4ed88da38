using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A fault that leads to no verdict, beside one that does: recordings of Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0
/// with default settings. In Redis, n4 to n6 begin as the replicas of n1 to n3. In Consul, n1 to n3 are the servers.
/// </summary>
public sealed class QuietSecondFaultTests
{
    // n2 gives up at 18:00:18, and n5 at 18:00:22.
    [Theory]
    [InlineData("18:00:20")]
    [InlineData("18:00:30")]
    public void A_blocked_client_port_is_an_incident_beside_a_frozen_replica(string time)
    {
        var diagnosis = CopiedAt("redis-blocked-port-beside-a-frozen-replica", time);

        Assert.Equal("StoppedOrHung n6, Unknown n2+n5", IncidentsOf(diagnosis));
        Assert.Contains("check whether clients reach", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_replication_that_times_out_is_told_if_rotated_logs_have_nothing_else()
    {
        var diagnosis = RotatedAt("redis-blocked-port-beside-a-frozen-replica", "18:00:00");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.StartsWith("The connection of n5 to its primary at 10.44.0.2:6379 has timed out", diagnosis.Summary);
    }

    [Fact]
    public void The_refusals_of_a_replica_that_goes_on_to_serve_do_not_show_the_end_of_a_flagged_node() =>
        Assert.Contains(
            "StoppedOrHung n6", IncidentsOf(RotatedAt("redis-rejecting-port-beside-a-frozen-replica", "18:08:15")));

    [Fact]
    public void The_replica_of_a_primary_that_only_announces_a_wrong_address_is_not_told_to_take_over()
    {
        var diagnosis = RotatedAt("valkey-wrong-address-beside-a-kill", "18:12:43");

        Assert.DoesNotContain(diagnosis.Notes, note => note.StartsWith("The replica n5 runs"));
        Assert.DoesNotContain("BlockedTcp", IncidentsOf(diagnosis));
    }

    // n1 is killed 16 s after the start of the script, and is not flagged in the 80 s that follow.
    [Fact]
    public void A_script_lasts_while_the_replica_gets_BUSY_and_the_network_is_not_blamed()
    {
        var diagnosis = Of("redis-endless-script-beside-a-kill");
        var script = Assert.Single(diagnosis.Causes);

        Assert.Equal((FaultKind.SlowScript, IncidentStatus.Ongoing), (script.Kind, script.Period.Status));
        Assert.Contains("A script blocks n2, so requests there fail.", diagnosis.State?.Headline);
        Assert.Contains("no flag and no failover", diagnosis.State?.Headline);
        Assert.DoesNotContain("network", diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("18:11:25")]
    [InlineData("18:12:11")]
    public void A_majority_that_a_script_keeps_from_a_verdict_is_not_missing(string time) =>
        Assert.Equal("SlowScript n2", IncidentsOf(CopiedAt("redis-endless-script-beside-a-cut", time)));

    // n5 loses half of the packets that it gets.
    [Theory]
    [InlineData("consul-lost-packets-beside-a-full-disk")]
    [InlineData("consul-lost-packets-beside-a-freeze")]
    [InlineData("consul-lost-packets-after-a-restart")]
    public void A_member_that_loses_packets_is_named_and_is_called_neither_overloaded_nor_frozen(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Contains(diagnosis.Others, one => one.Advice.StartsWith("Look for lost packets on the network of n5"));
        Assert.DoesNotMatch("Overloaded|FrozenProcess n5", IncidentsOf(diagnosis));
    }

    [Theory]
    [InlineData("consul-joins-through-a-blocked-wan-port")]
    [InlineData("consul-blocked-wan-port-beside-cut-off-clients")]
    public void A_blocked_port_of_the_WAN_pool_is_neither_hidden_nor_over(string recording) => Assert.Null(
        Assert.Single(Of(recording).Causes, one => one.Kind == FaultKind.SecondPool).Period.Until);

    [Fact]
    public void A_short_failure_of_a_member_without_UDP_is_no_freeze() =>
        Assert.DoesNotContain("FrozenProcess n5", IncidentsOf(Of("consul-verdict-during-blocked-udp")));

    [Fact]
    public void An_agent_whose_name_the_leader_refuses_has_reached_the_leader() => Assert.DoesNotContain(
        Of("consul-names-refused-after-a-blocked-port").Interruptions, one => one.Text.Contains("through n1 fail"));

    [Fact]
    public void A_replica_that_was_reset_during_a_cut_holds_no_flags_afterward() =>
        Assert.Empty(Of("redis-replica-reset-during-a-cut").State!.Absent);

    [Fact]
    public void The_restart_of_the_last_primary_does_not_end_the_absence_of_the_others() => Assert.Equal(
        "StoppedProcess n1+n3, StoppedProcess n2", IncidentsOf(Of("redis-last-primary-restarts-alone")));

    [Fact]
    public void A_blocked_bus_port_that_outlasts_a_cut_is_an_incident() =>
        Assert.Contains("BlockedTcp n5", IncidentsOf(Of("valkey-blocked-bus-outlasts-a-cut")));

    [Fact]
    public void A_replica_that_was_reset_while_it_refused_commands_is_not_sent_to_the_primaries() => Assert.Contains(
        Of("redis-replica-reset-during-an-outage").Notes, note => note.Contains("n5 seems to have been reset"));

    // n1 has refused writes for 20 s when it ends.
    [Fact]
    public void The_time_without_writes_of_a_primary_with_a_full_disk_can_begin_before_its_end() => Assert.Contains(
        Of("redis-failed-save-before-its-end").Interruptions, one => one.Text.Contains("perhaps for longer"));

    // n5 gets two votes, but clears the flag of its primary in the same millisecond.
    [Fact]
    public void A_replica_whose_primary_returns_during_the_election_has_not_taken_over() => Assert.DoesNotContain(
        Of("redis-primary-returns-during-the-votes").Notes, note => note.Contains("ends before it took over"));

    [Fact]
    public void Primaries_that_restart_with_appendonly_turned_on_may_still_have_their_snapshots() => Assert.StartsWith(
        "Copy dump.rdb of n1 and n2 now", Of("valkey-restarts-with-appendonly-turned-on").Cautions[0]);

    private static string IncidentsOf(ClusterDiagnosis diagnosis) => string.Join(", ",
        from one in diagnosis.Incidents
        select $"{one.Kind} {string.Join('+', one.Members.Select(member => diagnosis.Log.Members[member].Name))}");

    // A log without a later line is empty.
    private static ClusterDiagnosis RotatedAt(string recording, string time) => Diagnose(
        from log in LinesOf($"sequences/{recording}").GroupBy(line => line.Author, line => line.Text)
        let rest = log.SkipWhile(line => string.CompareOrdinal(Regex.Match(line, @"\d\d:\d\d:\d\d").Value, time) < 0)
        select $"==> {log.Key} <==\n{string.Join('\n', rest)}\n");
}
