using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a member has not seen, or a missing log would show, is not taken for granted.</summary>
public sealed class MissingViewTests
{
    [Fact]
    public void A_kill_that_a_frozen_server_notices_only_when_it_wakes_up_is_one_incident() =>
        Assert.Single(Of("consul-waking-server-finds-a-dead-one").Incidents, one => one.Title.StartsWith("s3"));

    [Fact]
    public void A_member_that_only_the_smaller_side_knows_is_not_reached_and_its_verdicts_blame_nobody()
    {
        var headline = Of("consul-client-first-joins-the-smaller-side").State?.Headline;

        Assert.Matches("s1 .* and c1 .* are not reached", headline);
        Assert.DoesNotMatch("s2|s3|c2", headline);
    }

    [Fact]
    public void A_shutdown_is_not_dated_by_an_earlier_removal_that_the_member_outlived() => Assert.Matches(
        @"n3 \([^)]*14:59:29\)", Of("consul-removed-server-is-shut-down-later").State?.Headline);

    [Fact]
    public void The_last_complaint_of_a_failed_and_silent_member_is_not_still_going_on() =>
        Assert.DoesNotContain(Of("consul-client-without-leader-ends").Interruptions, one => one.IsOngoing);

    [Fact]
    public void A_time_without_a_leader_is_certain_only_with_the_logs_of_all_servers() =>
        Assert.Contains(Of("consul-one-server-misses-a-term").Interruptions,
            one => one.Text.Contains("35.2 s, unless a server whose lines are missing led in between"));

    [Fact]
    public void A_silent_member_that_newcomers_do_not_list_may_be_down()
    {
        var diagnosis = Of("consul-newcomers-do-not-list-a-server");

        Assert.Contains("s2 has written nothing since 05:28:54, and may be down", diagnosis.State?.Headline);
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Fact]
    public void A_silent_server_that_only_the_WAN_pool_of_a_failed_member_reports_may_be_down() =>
        Assert.Contains("s3 has written nothing", Of("consul-tails-with-a-verdict-of-the-wan-pool").State?.Headline);

    [Fact]
    public void A_server_that_has_listed_its_accuser_as_failed_has_no_reason_to_write_more() =>
        Assert.DoesNotContain("n3", Of("consul-cut-off-server-accuses-late-in-the-wan-pool").State?.Headline);

    [Theory]
    [InlineData("consul-only-log-ends-with-a-shutdown", "up to the shutdown of s1")]
    [InlineData("consul-only-log-ends-with-its-join", "ends within seconds of its first meeting")]
    public void Members_without_a_log_are_not_healthy_unless_a_running_member_has_watched_them(string log, string why)
    {
        var diagnosis = Of(log);

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains(why, diagnosis.Summary);
    }

    [Fact]
    public void Without_its_log_a_member_that_seems_overloaded_can_have_been_frozen_several_times() =>
        Assert.Contains("and so can one or more freezes", Of("consul-frozen-twice-without-its-log").Summary);

    // The freeze lasted 15 s. Then the process was killed, and it was started 90 s later.
    [Fact]
    public void Without_its_log_a_member_was_frozen_only_while_its_machine_accepted_connections()
    {
        var diagnosis = Of("consul-frozen-then-killed-without-its-log");

        var freeze = diagnosis.Causes.Single(cause => cause.Title.StartsWith("The process of s2"));
        Assert.Matches(@"for at least (\d|1[0-5]) seconds", freeze.Title);
        Assert.Contains("until 14:14:50 at the latest", diagnosis.Describe(freeze));
    }

    [Fact]
    public void A_server_that_has_crashed_twice_is_still_a_witness_of_refusing_voters() => Assert.Contains(
        "s2 and s3 seem to be down", Of("consul-only-server-back-after-its-second-crash").State?.Headline);

    [Fact]
    public void A_silent_server_that_clients_remove_may_be_down_also_if_their_verdict_is_cut_off() =>
        Assert.Contains("s3 has written nothing", Of("consul-tails-that-begin-after-a-verdict").State?.Headline);

    [Fact]
    public void The_verdict_of_a_member_that_has_ended_has_no_duration()
    {
        var incident = Of("consul-tails-with-the-verdicts-of-a-dead-client").Incidents
            .Single(one => one.Title.StartsWith("c3 was listed as failed by c1."));

        Assert.True(incident.Period.MayEndEarlier);
    }

    [Fact]
    public void A_verdict_does_not_last_through_the_restart_of_its_only_witness() =>
        Assert.DoesNotContain(Of("consul-only-witness-restarts").Incidents, one => one.Title.Contains("91.4 s"));

    [Fact]
    public void The_last_lines_of_a_shutdown_show_it_without_its_first() =>
        Assert.Contains("s2 was shut down", Of("consul-tails-of-a-shutdown").Summary);

    // The freeze lasted 25 s. The log begins with the start of the next process.
    [Fact]
    public void A_log_that_begins_with_the_return_does_not_show_how_long_a_freeze_lasted() =>
        Assert.Matches(@"s3 was frozen for at least (1?\d|2[0-5]) seconds", Of("consul-tails-after-a-hang").Summary);

    [Fact]
    public void A_leave_from_which_a_member_has_returned_does_not_explain_its_next_end() =>
        Assert.DoesNotContain("c3 was shut down", Of("consul-tails-of-a-kill-after-a-leave").Summary);

    [Fact]
    public void A_simulation_withdraws_no_cause_for_accusations_that_late_logs_cannot_have() =>
        Assert.Contains(Of("consul-tails-long-after-blocked-udp").WithSimulation().Causes,
            cause => cause.Kind == FaultKind.BlockedUdp);

    [Fact]
    public void The_verdict_of_a_node_that_has_ended_does_not_keep_a_restart_going() =>
        Assert.DoesNotContain(Of("redis-crash-loop-with-an-ended-witness").Causes,
            cause => cause.Title.StartsWith("r1") && cause.Period.Status == IncidentStatus.Ongoing);
}
