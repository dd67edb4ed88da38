using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What one member reports need not hold for the cluster. From Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class SingleViewTests
{
    // s2 is cut off. s1 works with s3 until it is killed at 16:17:51.
    private const string BeyondCut = "consul-server-works-beyond-a-cut-until-killed";

    // n4 is frozen while its primary n1 is killed, restarted and cleared by all others.
    private const string OldVerdict = "redis-replica-wakes-to-an-old-verdict";

    private const string LateLeave = "consul-survivors-of-a-leave-that-times-out";

    // s1 reports the first election 25 s after the others. Then its port of Raft is blocked. All members run.
    [Fact]
    public void One_late_report_of_an_election_does_not_make_quiet_members_missing() =>
        Assert.Empty(Of("consul-first-election-is-reported-late").State!.Absent);

    [Fact]
    public void A_server_that_only_repeats_verdicts_is_no_end_of_a_cut_link() => Assert.Matches(
        @"^Connections between s2 and s3 timed out.* pings\.$",
        Of("consul-one-link-between-servers-is-cut").Causes.Single(one => one.Kind == FaultKind.BlockedRaft).Title);

    [Fact]
    public void Timeouts_between_only_two_members_can_be_a_cut_of_all_their_traffic() => Assert.Contains(
        "or all traffic between them is cut",
        Of("consul-cut-link-then-blocked-ports").Causes.Single(one => one.Kind == FaultKind.BlockedTcp).Advice);

    [Fact]
    public void A_member_that_only_one_missed_before_its_end_was_not_away_since_then() =>
        Assert.Contains("(noticed at 16:17:51; missed since 16:17:21 by s2)", Of(BeyondCut).State?.Headline);

    [Fact]
    public void The_timeline_draws_such_a_member_as_failed_only_from_its_end()
    {
        var diagnosis = Of(BeyondCut);

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "s1");

        Assert.Equal([OutageBarKind.OneSided, OutageBarKind.Failed], bars.Select(bar => bar.Kind));
    }

    [Fact]
    public void The_headline_says_that_members_which_miss_each_other_can_be_healthy() => Assert.EndsWith(
        "a member that is listed as failed can be healthy.", Of("consul-leave-and-kill-beside-a-cut").State?.Headline);

    // s2 is dead from 16:17:13 to 16:19:21. The frozen s1 wakes up at 16:18:14, and still lists it as alive.
    [Fact]
    public void A_join_of_a_member_whose_port_is_closed_is_no_return() => Assert.Single(
        Of("consul-tails-with-a-stale-join").Incidents, one => one.Title.StartsWith("s2", StringComparison.Ordinal));

    // n1 gets no packets for 10 s, and is frozen from the second of these on.
    [Fact]
    public void A_port_that_accepts_connections_after_a_cut_can_be_that_of_a_frozen_process() =>
        Assert.Equal(FaultKind.StoppedOrHung, Assert.Single(Of("consul-hang-outlasts-a-cut").Causes).Kind);

    [Fact]
    public void A_replica_that_wakes_to_an_old_verdict_does_not_make_the_cluster_unavailable() =>
        Assert.StartsWith("n4 has been unable", Of(OldVerdict).Interruptions.Single(one => one.IsOngoing).Text);

    [Fact]
    public void An_old_verdict_is_kept_for_a_while_without_a_fault_of_the_network() =>
        Assert.Contains("If it lasts longer, check the network", Of(OldVerdict).State?.Details);

    // The node is back from 16:18:15 to 16:18:21. The only witness of its first failure freezes before that.
    [Fact]
    public void A_new_verdict_after_a_gap_in_the_logs_does_not_continue_an_old_one() => Assert.Contains(
        "cc498c9a (since 16:18:26 or earlier)", Of("redis-tails-hide-a-return-between-two-kills").State?.Headline);

    // s2 runs "consul leave", which times out.
    [Fact]
    public void A_verdict_of_memberlist_on_a_member_that_is_leaving_is_no_failure() => Assert.DoesNotContain(
        Of(LateLeave).Incidents, one => one.Title.StartsWith("s2 was listed as failed", StringComparison.Ordinal));

    [Fact]
    public void The_log_of_a_newcomer_continues_those_that_saw_a_leave() =>
        Assert.Contains("c2 has left or was shut down", Of(LateLeave).State?.Headline);

    // n1 is cut off, and lists n3 as failed at 01:20:51. n3 is first killed at 01:20:56, and starts 3 s later.
    [Fact]
    public void A_crash_loop_does_not_begin_with_the_verdict_of_a_member_that_is_cut_off()
    {
        var diagnosis = Of("consul-two-crash-loops-beside-a-cut");

        var loop = diagnosis.Incidents.Last(one => one.Kind == FaultKind.CrashLoop);
        Assert.Matches(@"^noticed at 01:20:5[6-9]", diagnosis.Describe(loop));
    }

    // n3 and n4 are cut off, and list n1 and n2 as failed. These two lead and follow without a line.
    [Fact]
    public void Quiet_servers_that_only_the_smaller_side_misses_are_not_drawn_without_a_leader() =>
        Assert.Empty(Of("consul-quiet-servers-are-missed-behind-a-cut").TimesWithoutLeader);

    // n1 is killed. n6 hears of its removal before the verdict, and so writes a plain leave in the same millisecond.
    [Fact]
    public void One_plain_leave_beside_a_forced_one_is_no_shutdown() => Assert.Contains(
        "n1 was taken for failed and removed", Of("consul-removal-is-heard-before-the-verdict").State?.Headline);

    // All three servers are frozen for 20 s, and c2 is frozen already. Only c1 misses them.
    [Theory]
    [InlineData("s2")]
    [InlineData("s3")]
    public void One_witness_is_enough_for_members_that_wake_up_together(string name) => Assert.Contains(
        Of("consul-all-servers-freeze-with-one-witness").Causes,
        one => one.Title.StartsWith($"The process of {name} was frozen"));

    // After a repair, c2 hears of the election of s3 at 02:22:57. There has been no leader since 02:23:28.
    [Fact]
    public void A_report_is_late_if_the_log_of_its_winner_begins_without_a_leader() => Assert.DoesNotContain(
        Of("consul-tails-with-a-late-report-of-an-election").Interruptions,
        one => one.Text.Contains("learned of one by 02:24:22"));

    // s3 leads from 02:42:27 on. A request through s1 still fails 5 s later, and is its last sign.
    [Fact]
    public void One_miss_just_after_an_election_is_not_still_going_on() => Assert.DoesNotContain(
        Of("consul-tails-with-a-miss-just-after-an-election").Interruptions, one => one.IsOngoing);

    // s1 is frozen while s2 returns. The logs of the other witnesses are missing.
    [Fact]
    public void A_late_return_names_its_only_witness() => Assert.Contains(
        "stayed listed as failed by s1 until 02:45:33",
        string.Join(' ', Of("consul-frozen-witness-hears-of-a-return-late").Causes.Select(one => one.Title)));

    // s2 and c2 are each cut off. c2 is restarted, and then writes only every 10 s.
    [Fact]
    public void A_process_that_starts_behind_a_cut_is_not_down_for_its_silence() => Assert.DoesNotContain(
        Of("consul-client-restarts-behind-a-cut").State!.Absent, one => one.Kind == Absence.Down);

    // s1 wakes up at 05:21:23 and follows its leader within 65 ms. That one ends at 05:21:43.
    [Fact]
    public void A_leader_that_a_server_names_divides_its_times_without_one() => Assert.StartsWith(
        "s1 found no leader at times between 05:21:52 and 05:22:15",
        Assert.Single(Of("consul-one-log-misses-the-leader-twice").Interruptions, one => one.IsOngoing).Text);

    // n1 and n5 are cut off, and n1 is killed. The other four refuse commands for 27 s.
    [Fact]
    public void A_node_that_was_cut_off_does_not_time_the_outage_of_the_cluster()
    {
        var last = Of("valkey-only-logs-of-the-side-that-was-cut-off").Interruptions[^1].Text;

        Assert.StartsWith("n5 could not serve commands for less than 0.1 s", last);
        Assert.EndsWith("for much longer: only their logs tell.", last);
    }

    // n1 restarts empty. Later n3 takes 18 writes behind a cut, and its replica, whose log is missing, replaces it.
    [Fact]
    public void The_votes_show_that_a_primary_behind_a_cut_was_replaced()
    {
        var diagnosis = Of("redis-only-votes-show-a-failover-behind-a-cut");

        Assert.EndsWith(
            "Data may have been lost at about 05:43:00 and 05:44:29. "
                + "One or more shards lost all their keys, if they had any. "
                + "Some may not be gone yet: save it before any repair, as the \"Data rescue\" note says.",
            diagnosis.State?.Headline);
        Assert.Contains(diagnosis.DataWarnings, text => text.Contains("n3, a primary, was cut off"));
    }

    // n1 is frozen, and n2 is cut off for a part of that time.
    [Fact]
    public void A_majority_that_returns_without_the_missing_primary_shows_a_second_fault() => Assert.Contains(
        Of("valkey-cut-beside-a-frozen-primary-has-no-verdict").Notes,
        note => note.StartsWith("The majority that was lost at 05:50:22 was back without n1. So another primary"));

    // Redis 8.8.0. CLUSTER FAILOVER is run on n4, whose last 12 lines begin just after the request.
    [Fact]
    public void A_tail_that_begins_within_a_failover_does_not_tell_whether_it_was_requested()
    {
        const string Recording = "redis-one-requested-failover";

        Assert.DoesNotContain(Of(Recording).Notes, note => note.Contains("Writes that had not reached"));
        var withoutOldPrimary = LinesOf($"sequences/{Recording}").Where(line => line.Author != "n3")
            .GroupBy(line => line.Author).SelectMany(own => own.TakeLast(12));
        var notes = Diagnose(TextOf(withoutOldPrimary)).Notes;
        Assert.Contains(notes, note => note.Contains("unless somebody asked for that failover"));
    }
}
