using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The logs of some members, or logs without their start, get only the claims that they can prove.</summary>
public sealed class PartialEvidenceTests
{
    private const string Joins = """
        ==> n1 <==
        2026-12-30T12:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n1 10.0.0.1
        2026-12-30T12:00:20.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 10.0.0.2

        """;

    private const string Later = "2026-12-30T12:10:00.000Z [INFO]  agent: Synced node info\n";

    private const string Refusal = "[ERROR] agent.server.raft: failed to appendEntries to: peer=\"{Voter 1 "
        + "10.0.0.2:8300}\" error=\"dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection refused\"";

    [Fact]
    public void A_voter_that_has_not_come_back_is_an_incident()
    {
        var diagnosis = Of("consul-voter-not-back").WithSimulation();

        var cause = Assert.Single(diagnosis.Causes);
        Assert.Contains("server3 at 10.173.0.3:8300 had stopped", cause.Title);
        Assert.Equal(IncidentStatus.Ongoing, cause.Period.Status);
        Assert.Contains("10.173.0.3 seems to be down", diagnosis.State?.Text);
    }

    [Fact]
    public void A_listed_voter_that_refuses_is_an_incident_but_is_not_down()
    {
        var diagnosis = Diagnose(Joins, Repeat(Refusal));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("could not reach the Raft peer n2 at 10.0.0.2:8300", Assert.Single(diagnosis.Others).Title);
        Assert.Empty(diagnosis.State!.Absent);
    }

    [Fact]
    public void A_saved_member_that_does_not_join_rules_out_health()
    {
        var diagnosis = Of("consul-voter-not-back", "server2", "client5");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("from its last run, and no join follows", diagnosis.Summary);
    }

    [Theory]
    [InlineData("[ERROR] agent.client: RPC failed to server: method=Coordinate.Update server=10.0.0.2:8300",
        DiagnosisVerdict.Unclear)]
    [InlineData("[WARN]  agent.server.raft: failed to contact: server-id=4273d4d2 time=2.5s", DiagnosisVerdict.Healthy)]
    public void A_warning_rules_out_health_while_it_goes_on_and_an_error_for_good(
        string warning, DiagnosisVerdict later)
    {
        Assert.Contains(warning, Diagnose(Joins, Repeat(warning)).Summary);
        Assert.Equal(later, Diagnose(Joins, Repeat(warning), Later).Verdict);
    }

    [Fact]
    public void A_repeated_warning_is_found_among_very_many_others()
    {
        var others = Enumerable.Range(1, 200).Select(length =>
            $"2026-12-30T12:00:30.000Z [WARN]  {new string('x', length % 20)}y{new string('z', length / 20)}\n");

        Assert.Contains("again", Diagnose([Joins, .. others, Repeat("[WARN]  agent: again")]).Summary);
    }

    [Fact]
    public void A_server_that_cannot_register_is_not_healthy() =>
        Assert.Contains("The servers refused to register server2", Of("consul-name-reserved").Summary);

    [Fact]
    public void A_routine_warning_of_Redis_counts_when_it_is_repeated()
    {
        var lines = Enumerable.Range(1, 3).Select(minute =>
            $"7:S 30 Dec 2026 12:0{minute}:00.000 # Master did not respond to command during SYNC handshake\n");

        var diagnosis = Diagnose(["7:S 30 Dec 2026 12:00:00.000 * Cluster state changed: ok\n", .. lines]);

        Assert.Contains("a warning 3 times", diagnosis.Summary);
    }

    [Fact]
    public void The_verdict_of_a_node_that_has_ended_does_not_hide_a_later_outage()
    {
        var diagnosis = Of("redis-accuser-killed");

        Assert.Equal("redis-5", diagnosis.Log.Members[Assert.Single(diagnosis.State!.Absent).Member].Name);
        var outage = Assert.Single(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.Contains("redis-1 has been unable to serve commands", outage.Text);
    }

    [Fact]
    public void A_symptom_with_all_peers_points_at_the_observer() =>
        Assert.Contains("points at client4 itself", Of("consul-inbound-blocked", "client4").Summary);

    [Fact]
    public void An_inbound_block_is_found_with_all_logs() => Assert.Contains(
        "client4 is cut off in one direction", Of("consul-inbound-blocked").WithSimulation().Summary);

    [Fact]
    public void The_error_of_a_start_is_the_thing_to_correct()
    {
        const string Quoted = "is damaged: .*corrupted cluster config file";

        Assert.Matches(Quoted, Assert.Single(Of("redis-corrupted-state").Causes).Advice);
        Assert.Matches(Quoted, string.Concat(Of("redis-corrupted-state", "redis-1").Notes));
    }

    [Fact]
    public void Logs_with_their_start_are_not_too_short() =>
        Assert.DoesNotContain("longer part", Assert.Single(Of("redis-accuser-killed").Others).Advice);

    [Fact]
    public void A_member_that_is_lost_at_the_same_time_has_no_known_side() => Assert.EndsWith(
        "No known line tells the side of client4.", Assert.Single(Of("consul-cut-off-with-a-client").Causes).Title);

    [Fact]
    public void Nodes_need_not_repeat_what_a_restarted_one_finds_out() =>
        Assert.DoesNotContain(Of("redis-tail-with-restart").State!.Absent, one => one.Kind == Absence.Silent);

    [Fact]
    public void The_refusal_of_a_silent_node_lasts_only_while_it_runs() => Assert.EndsWith(
        "still going on unless its process has ended.", Of("redis-cut-off-then-killed").Interruptions[0].Text);

    [Fact]
    public void A_wrong_key_is_not_noticed_before_its_first_line()
    {
        var cause = Assert.Single(Of("consul-killed-then-wrong-key").Causes, one => one.Kind == FaultKind.KeyMismatch);

        Assert.StartsWith("noticed at 00:34:35", $"{cause.Period}");
    }

    [Fact]
    public void The_slots_of_a_primary_are_down_from_its_shutdown_on() => Assert.Contains(
        "slots of redis-1 had taken no writes for 7.9 s", Of("valkey-shutdowns-in-turn").Interruptions[0].Text);

    [Fact]
    public void A_blocked_port_of_Raft_is_part_of_the_state() =>
        Assert.Contains("Raft with server1 still failed", Of("consul-raft-blocked-client-killed").State?.Text);

    [Fact]
    public void A_node_that_starts_cut_off_does_not_blame_a_quiet_one()
    {
        const string Logs = """
            ==> redis-1 <==
            26892:M 30 Dec 2026 00:37:30.018 * Cluster state changed: ok
            26892:M 30 Dec 2026 00:37:34.934 # Cluster state changed: fail
            ==> redis-2 <==

            """;

        Assert.Empty(Diagnose(Logs).Causes);
    }

    [Theory]
    [InlineData("client4")]
    [InlineData("client4 client5 client6")]
    public void One_burst_of_errors_rules_out_health(string members)
    {
        var diagnosis = Of("consul-requests-fail-once", members.Split(' '));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("rpc error making call: EOF", diagnosis.Summary);
    }

    [Theory]
    [InlineData("[WARN]  agent: something new", DiagnosisVerdict.Unclear)]
    [InlineData(Refusal, DiagnosisVerdict.Unclear)]
    [InlineData("[WARN]  agent.server.raft: failed to get previous log: previous-index=1", DiagnosisVerdict.Healthy)]
    public void A_single_line_at_the_end_rules_out_health_unless_it_is_routine(string line, DiagnosisVerdict verdict) =>
        Assert.Equal(verdict, Diagnose(Joins, $"2026-12-30T12:05:00.000Z {line}\n").Verdict);

    [Fact]
    public void The_last_of_very_many_errors_is_quoted()
    {
        var errors = Enumerable.Range(1, 200)
            .Select(number => $"2026-12-30T12:00:30.{number:000}Z [ERROR] agent: {number}\n");

        Assert.Contains("[ERROR] agent: 200", Diagnose([Joins, .. errors, Later]).Summary);
    }

    [Theory]
    [InlineData("redis-1 redis-2 redis-3 redis-4 redis-5 redis-6")]
    [InlineData("redis-1 redis-6")]
    public void A_log_without_its_start_does_not_owe_a_verdict(string members) => Assert.DoesNotContain(
        Of("redis-tail-with-late-verdict", members.Split(' ')).State!.Absent, one => one.Kind == Absence.Silent);

    [Fact]
    public void A_log_without_its_start_owes_a_verdict_that_is_new_to_most_nodes()
    {
        // The refusal of n2 would tie both logs to their ids.
        var lines = LinesOf("sequences/redis-tail-with-new-verdict")
            .Where(line => !line.Text.Contains("19:40:04.310"));

        Assert.Contains("n1 has written nothing since 19:40:03", Diagnose(TextOf(lines)).State?.Text);
        Assert.Contains("n1 is down (noticed at 19:40:31)", Of("redis-tail-with-new-verdict").State?.Text);
    }

    [Theory]
    [InlineData("MM")]
    [InlineData("SSS")]
    public void A_verdict_casts_no_doubt_on_its_quorum_or_on_most_nodes(string roles)
    {
        var logs = roles.Select((role, index) => $"""
            ==> n{index} <==
            {index + 1}:C 30 Dec 2026 02:00:00.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            {index + 1}:{role} 30 Dec 2026 02:00:02.000 * Cluster state changed: ok

            """).ToList();
        logs[^1] += $"{logs.Count}:{roles[^1]} 30 Dec 2026 02:03:31.576 * Marking node "
            + "f7657c2198e310b00fd09f217910f7b5b056cbeb () as failing (quorum reached).\n";

        Assert.DoesNotContain(Diagnose(logs).State!.Absent, one => one.Kind == Absence.Silent);
    }

    [Fact]
    public void A_shutdown_that_leaves_no_leader_gets_no_all_clear() => Assert.StartsWith(
        "Even if you planned the shutdown", Assert.Single(Of("consul-two-servers-shut-down").Causes).Advice);

    [Fact]
    public void The_state_names_a_failure_in_the_WAN_pool() => Assert.Contains(
        "in the LAN pool, but the WAN pool has reported server2", Of("consul-failed-only-in-wan").State?.Text);

    [Fact]
    public void The_slots_of_a_lost_shard_are_not_served_although_nobody_refuses_commands() => Assert.Contains(
        "redis-1 was a primary that had lost a replica, and no known line shows a failover: its slots",
        Assert.Single(Of("redis-shard-lost-without-full-coverage").Interruptions).Text);

    [Fact]
    public void Two_crashes_are_not_called_again_and_again() =>
        Assert.Contains("it crashed or was killed twice.", Of("valkey-killed-twice").Summary);

    [Fact]
    public void A_member_that_writes_on_is_still_listed_as_failed_after_the_fault_of_another() => Assert.Contains(
        "n4 is listed as failed", Of("consul-rejects-all-after-udp-block").State?.Text);

    [Fact]
    public void An_incident_that_is_over_does_not_hide_a_broken_replication() => Assert.EndsWith(
        "n4 lost the connection to its primary at 02:28:22, and no known line shows that it replicates again. It had "
            + "got nothing for repl-timeout before: with the default, since about 02:27:22.",
        Of("redis-replication-blocked-after-freeze").State?.Text);

    [Fact]
    public void A_refused_replica_is_named_and_no_node_is_said_to_have_stopped() =>
        Assert.StartsWith("n4 cannot replicate", Of("valkey-replica-rejected").Summary);

    private static string Repeat(string message) =>
        string.Concat(Enumerable.Range(0, 4).Select(step => $"2026-12-30T12:01:{step}0.000Z {message}\n"));

    private static ClusterDiagnosis Of(string recording, params string[] members) => Diagnose(
        Regex.Split(Read($"sequences/{recording}"), "(?m)^(?===> )")
            .Where(part => members.Length == 0
                || members.Any(member => part.StartsWith($"==> {member} ", StringComparison.Ordinal))));
}
