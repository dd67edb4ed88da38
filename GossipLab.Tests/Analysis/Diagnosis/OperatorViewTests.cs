using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Tails, filtered lines and the logs of few members get no claim that their missing lines decide.</summary>
public sealed class OperatorViewTests
{
    [Fact]
    public void The_only_witness_of_two_failures_is_not_the_one_to_check_first()
    {
        var diagnosis = Of("consul-tails-with-one-witness");

        Assert.Contains("nothing tells whether it was right, or was cut off itself", diagnosis.Summary);
        Assert.All(diagnosis.Incidents, incident => Assert.DoesNotContain("Check it first", incident.Advice));
    }

    [Theory]
    [InlineData("valkey-killed-at-a-repair", "n4 is down (noticed at 02:29:15)")]
    [InlineData("valkey-killed-beside-a-frozen-replica", "n1 is down (noticed at 02:33:41)")]
    [InlineData("consul-suspected-then-rejecting", "n4 is listed as failed (noticed at 02:34:20)")]
    [InlineData("consul-all-servers-dead", "n1, n2 and n3 missed pings and wrote nothing after 02:35:26, and may be")]
    [InlineData("consul-warnings-of-a-partition", "these logs may be filtered")]
    public void The_state_says_what_its_lines_prove(string log, string text) =>
        Assert.Contains(text, Of(log).State?.Text);

    [Theory]
    [InlineData("consul-one-link-blocked", "Check the way between the two in both directions")]
    [InlineData("consul-tail-of-a-restart", "After a restart, a member lists only those that it reaches")]
    [InlineData("consul-returns-in-both-pools", "n3 was declared failed")]
    public void The_summary_leaves_open_what_the_lines_do(string log, string text) =>
        Assert.Contains(text, Of(log).Summary);

    [Theory]
    [InlineData("consul-warnings-of-a-partition", FaultKind.BlockedTcp)]
    [InlineData("redis-restart-filtered-by-word", FaultKind.FrozenProcess)]
    [InlineData("redis-restart-without-its-lines", FaultKind.FrozenProcess)]
    [InlineData("consul-restart-without-its-lines", FaultKind.FrozenProcess)]
    [InlineData("consul-first-seconds-of-a-freeze", FaultKind.OverloadedMember)]
    [InlineData("consul-first-lines-of-the-wan-pool", FaultKind.SecondPool)]
    [InlineData("consul-two-seconds-of-hearsay", FaultKind.StoppedOrHung)]
    public void A_cause_does_not_rest_on_lines_that_were_left_out(string log, FaultKind wrong) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == wrong);

    [Fact]
    public void A_member_that_was_killed_before_a_cut_is_on_no_side()
    {
        var diagnosis = Of("consul-killed-before-a-cut");

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
        Assert.Equal("n4", diagnosis.Log.Members[Assert.Single(cut.Members)].Name);
        Assert.EndsWith("No known line tells the side of n5.", cut.Title);
    }

    [Fact]
    public void Filtered_logs_do_not_show_that_commands_are_still_refused()
    {
        var diagnosis = Of("redis-restart-filtered-by-word");

        Assert.DoesNotMatch("refuse[sd]? commands", diagnosis.State?.Text);
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
    }

    [Fact]
    public void A_restart_that_is_no_incident_gets_a_note() => Assert.Contains(
        "Started again after a shutdown or a leave, apart from the incidents: n3 at 02:35:21.",
        Of("consul-all-servers-dead").Notes);

    [Fact]
    public void A_failed_check_for_updates_is_no_problem_of_the_cluster()
    {
        const string Log = """
            2026-12-30T12:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n1 10.0.0.1
            2026-12-30T12:00:20.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 10.0.0.2
            2026-12-30T12:00:30.000Z [ERROR] agent: Failed to check for updates: error="no connection"
            2026-12-31T12:00:30.000Z [ERROR] agent: Failed to check for updates: error="no connection"

            """;

        Assert.Equal(DiagnosisVerdict.Healthy, Diagnose(Log).Verdict);
    }

    [Fact]
    public void A_partition_ends_although_the_only_witness_of_one_side_has_ended() => Assert.Equal(
        IncidentStatus.Over,
        Of("consul-witness-of-a-cut-ends").Causes.Single(cause => cause.Kind == FaultKind.Partition).Period.Status);

    [Theory]
    [InlineData("consul-tails-of-three-freezes", "The process of n4 is frozen")]
    [InlineData("consul-failed-then-shut-down", "n2 was listed as failed")]
    public void An_incident_is_not_over_while_its_member_stays_away(string log, string title) => Assert.Equal(
        IncidentStatus.Ongoing,
        Of(log).Incidents.Single(one => one.Title.StartsWith(title, StringComparison.Ordinal)).Period.Status);

    [Theory]
    [InlineData("valkey-two-ids-for-one-log", "n2 is down")]
    [InlineData("redis-replica-sees-two-failures", "f12ac284 is down")]
    public void A_refused_connection_is_not_tied_to_another_failure(string log, string wrong) =>
        Assert.DoesNotContain(wrong, Of(log).State?.Text);

    [Fact]
    public void A_member_that_is_cut_off_does_not_make_a_quiet_one_seem_down() =>
        Assert.DoesNotContain("may be down", Of("consul-cut-off-client-writes-last").State?.Text);
}
