using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a line means depends on what happened before it. From Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class EarlierEventTests
{
    // n2, n3 and n6 are cut off. n4 leads n1 and n5 until it is killed 56 s later. Its log is missing.
    private const string EndedLeader = "consul-leader-without-a-log-ends-in-a-cut";

    // n5 replaces n1 at 08:41:59. n1 starts empty behind a cut at 08:42:32, and copies all 39 keys after 08:43:02.
    [Theory]
    [InlineData("08:43:02")]
    [InlineData("08:44:00")]
    public void A_primary_that_was_replaced_before_it_starts_empty_takes_no_keys_with_it(string time)
    {
        var warning = Assert.Single(CopiedAt("redis-replaced-primary-starts-behind-a-cut", time).DataWarnings);

        Assert.Contains("was cut off before it began to refuse commands", warning);
    }

    // n1 moves at 08:42:02, becomes a primary there, and is frozen at 08:42:57.
    [Fact]
    public void A_new_address_that_has_worked_is_not_blamed_for_a_later_failure() => Assert.DoesNotContain(
        Of("redis-tails-of-a-freeze-after-a-move").Notes, note => note.Contains("new address"));

    // n3 is down from 08:42:18 to 08:43:46. n1 wakes up at 08:43:00, and spreads a list that has it as alive.
    [Fact]
    public void A_join_from_an_old_list_is_no_return_if_the_next_probe_fails()
    {
        var diagnosis = Of("consul-tails-with-an-old-list");

        var incident = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n3"));
        Assert.Equal("missed at 08:42:21, until 08:43:46, now over", diagnosis.Describe(incident));
    }

    [Fact]
    public void A_member_that_ends_during_a_cut_still_counts_for_its_side()
    {
        var diagnosis = Of(EndedLeader);

        var cutOff = OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.CutOff);
        Assert.Equal(["n2", "n3", "n6"], cutOff.Select(bar => diagnosis.Log.Members[bar.Member].Name).ToHashSet());
        Assert.Contains("n2, n3 and n6 on one side, n1, n4 and n5 on the other", diagnosis.Summary);
    }

    [Fact]
    public void Until_its_own_side_misses_it_only_the_other_is_said_to_have_missed_it() =>
        Assert.Contains("missed since 08:44:19 by n2, n3 and n6", Of(EndedLeader).State?.Headline);

    // The last 30 lines of each log of that cut.
    [Fact]
    public void Connections_that_fail_together_with_the_pings_of_their_pool_are_no_block_of_TCP() =>
        Assert.DoesNotContain(
            Of("consul-tails-of-a-cut-with-lines-of-the-wan-pool").Causes, one => one.Kind == FaultKind.BlockedTcp);

    // n4 is cut off at 09:33:42, and takes over 3 s later. The others flag it only at 09:33:59.
    [Fact]
    public void A_takeover_behind_a_cut_can_lose_writes_although_nobody_has_missed_the_replica_yet() => Assert.Contains(
        "the shard may have had two primaries", Assert.Single(Of("redis-takeover-seconds-after-a-cut").DataWarnings));

    // Only n4 is cut off. After the repair the others refuse commands until they clear its flag.
    [Theory]
    [InlineData("redis-takeover-seconds-after-a-cut")]
    [InlineData("redis-takeover-of-a-flagged-replica-then-repair")]
    public void A_node_that_learns_of_the_slots_of_a_flagged_one_has_not_stood_still(string recording) =>
        Assert.DoesNotContain(Of(recording).Incidents, one => one.Kind == FaultKind.FrozenProcess);

    // n4 goes from n3 to n1 at 09:33:42. n3 is killed 25 s later, and starts without its files.
    [Fact]
    public void A_replica_that_has_changed_its_shard_is_no_hope_for_the_keys_of_the_old_one() => Assert.StartsWith(
        "Data is lost", Assert.Single(Of("redis-replica-changes-shard-then-old-primary-is-emptied").DataWarnings));

    // r6 copies the empty r2 after each start. r5 has another primary, which it loses in its last lines.
    [Fact]
    public void A_replica_of_another_address_is_no_hope_for_the_keys_of_an_emptied_shard() => Assert.DoesNotContain(
        Diagnose(Read("incidents/redis-crash-loop")).DataWarnings, warning => warning.Contains("may still be on"));

    // n1 is cut off for good, and misses n5 from 09:41:45 on. n5 is killed three times, and runs since 09:42:51.
    [Fact]
    public void A_crash_loop_is_over_although_a_member_behind_a_cut_still_lists_the_process_as_failed()
    {
        var diagnosis = Of("consul-crash-loop-after-two-cuts");

        var loop = Assert.Single(diagnosis.Incidents, one => one.Kind == FaultKind.CrashLoop);
        Assert.EndsWith("until 09:42:51, now over", diagnosis.Describe(loop));
    }

    // n3 waits 10 s for its frozen replica. A second process finds the port in use meanwhile.
    [Fact]
    public void A_start_that_fails_does_not_end_the_shutdown_before_it()
    {
        var diagnosis = Of("redis-start-fails-during-a-slow-shutdown");

        Assert.Contains("n3 (since 09:33:47)", diagnosis.State?.Headline);
        Assert.Contains("Meanwhile n3 failed to start at 09:33:49.", diagnosis.Summary);
    }

    // The leader n1 and n2 are killed together. n2 starts without its Raft log, and n3 is elected.
    [Fact]
    public void Writes_can_be_only_on_the_old_leader_if_the_other_server_that_had_them_was_emptied()
    {
        var warning = Assert.Single(Of("consul-emptied-server-votes-while-the-leader-is-down").DataWarnings);

        Assert.Contains("n3 was elected at 09:33:54 while n1 was away, so with the vote of n2", warning);
        Assert.Contains("Copy the data folder of n1 before it runs again", warning);
    }

    // The leaders are killed 40 s apart, and each new one removes the one before from the voters.
    [Fact]
    public void An_election_among_the_remaining_voters_is_no_sign_of_a_recovery_by_hand() => Assert.DoesNotContain(
        Of("consul-three-leaders-of-five-killed-in-turn").Incidents, one => one.Advice.Contains("peers.json"));

    [Fact]
    public void The_headline_tells_why_two_of_five_servers_can_have_a_quorum() => Assert.Contains(
        "removed n1, n2 and n5 from the voters, so n3 and n4 can still have a quorum",
        Of("consul-three-leaders-of-five-killed-in-turn").State?.Headline);

    [Fact]
    public void A_takeover_ends_a_broken_replication_but_does_not_repair_the_password() => Assert.Contains(
        Of("redis-turned-away-replica-takes-over").Incidents,
        one => one.Title.EndsWith("That ended only because it took over: the cause can remain."));

    // The last 20 lines of each log, 50 s after the kill. Only the names of the loggers show the servers.
    [Fact]
    public void Servers_that_are_all_down_are_to_be_started_with_their_data_and_not_replaced()
    {
        var diagnosis = Of("consul-tails-after-all-servers-are-killed");

        Assert.StartsWith("The servers have lost their quorum", diagnosis.State?.Headline);
        Assert.All(
            diagnosis.Incidents.Where(one => one.Kind == FaultKind.StoppedProcess),
            one => Assert.StartsWith(
                "Copy the data folders first.\nStart each server that is down, with its data", one.Advice));
    }

    // All are killed at 09:33:31. n2 starts at 09:34:06, and first finds no leader 6 s later. n3 starts at 09:34:41.
    [Fact]
    public void A_time_without_a_leader_goes_on_while_the_first_server_that_is_back_is_silent()
    {
        var times = Of("consul-all-servers-killed-and-two-return-in-turn").TimesWithoutLeader
            .OrderBy(time => time.From).ToList();

        Assert.Equal(2, times.Count);
        Assert.Equal(times[1].From, times[0].Until);
    }

    [Fact]
    public void A_lost_quorum_does_not_push_an_earlier_loss_of_data_out_of_the_headline() => Assert.Contains(
        "Data may have been lost at 13:49:31.", Of("consul-server-replaced-then-quorum-lost").State?.Headline);

    [Fact]
    public void Keys_that_are_still_in_a_snapshot_are_not_called_lost() => Assert.DoesNotContain(
        Of("valkey-restarts-with-appendonly-turned-on").DataWarnings, warning => warning.StartsWith("Data is lost"));
}
