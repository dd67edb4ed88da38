using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Recordings of Redis 8.8.0 and Valkey 9.1.0 whose most obvious reading is wrong. n4 to n6 begin as the replicas of n1
/// to n3. The settings are the defaults, unless a comment says otherwise.
/// </summary>
public sealed class MisleadingShardLogTests
{
    // The new processes of n1 and n5 write to other files.
    [Fact]
    public void A_replication_after_the_end_of_a_log_shows_a_start_by_hand() => Assert.EndsWith(
        "n1 (shut down at 22:11:34) and n5 (shut down at 22:11:45) seem to be back.",
        Of("redis-starts-by-hand").State?.Headline);

    [Fact]
    public void A_node_that_answers_some_before_it_misses_the_majority_is_cut_off_from_the_others()
    {
        var cut = Assert.Single(Of("redis-partial-cut-noticed-late").Incidents);

        Assert.Equal(FaultKind.Partition, cut.Kind);
        Assert.EndsWith("check its links to n2 and n3 first.", cut.Title);
    }

    [Fact]
    public void The_flags_across_cut_links_do_not_expire() => Assert.Contains(
        "n1 is still flagged as failed by n2 and n3", Of("redis-partial-cut-for-minutes").State?.Headline);

    [Fact]
    public void A_cut_is_not_over_while_one_link_can_remain_cut() =>
        Assert.Equal(IncidentStatus.Unknown, Assert.Single(Of("redis-one-link-stays-cut").Causes).Period.Status);

    [Fact]
    public void Nodes_that_are_shut_down_together_are_named_once_after_a_rotation() =>
        Assert.StartsWith("n1 and n5 were shut down", Assert.Single(Of("valkey-rotated-shutdowns").Incidents).Title);

    [Fact]
    public void The_address_of_a_lost_replica_tells_its_log_from_an_empty_one() => Assert.StartsWith(
        "n5 was shut down", Assert.Single(Of("valkey-rotated-shutdown-beside-an-empty-log").Incidents).Title);

    [Fact]
    public void All_nodes_without_a_majority_are_witnesses_of_a_hung_primary() =>
        Assert.Contains("n2 seems to be down", Of("redis-freeze-beside-a-shutdown-without-its-log").State?.Headline);

    // Most of the lines that repeat are left out.
    [Fact]
    public void The_start_and_the_shutdown_of_a_clone_are_not_those_of_its_primary()
    {
        var diagnosis = Of("redis-clone-of-a-primary-is-shut-down");

        Assert.Equal(
            "At the end of the logs, 22:07:26, n7 has left or was shut down (since 22:07:26).", diagnosis.State?.Text);
        Assert.Empty(diagnosis.DataWarnings);
    }

    // The others have a timeout of 3 s.
    [Fact]
    public void A_node_that_nobody_has_reached_since_its_restart_may_have_a_blocked_port() => Assert.Contains(
        "may also have run with a blocked port", Assert.Single(Of("redis-restart-behind-a-firewall").Causes).Title);

    // The timeout is 120 s. n1 and n2 were frozen, and only n1 has continued.
    [Fact]
    public void A_hundred_seconds_without_a_verdict_do_not_show_a_return() => Assert.Contains(
        "n2 has written nothing", Of("redis-majority-returns-with-a-long-timeout").State?.Headline);

    [Fact]
    public void Ten_minutes_without_a_verdict_show_it_with_a_reservation()
    {
        var log = Read("sequences/redis-majority-returns-with-a-long-timeout").Replace(" 22:20:", " 22:30:");

        Assert.Contains(Diagnose(log).Causes, cause => cause.Title.EndsWith("still be away without a flag."));
    }

    // n6 is cut off from n1 and n2 while n4 is down.
    [Fact]
    public void A_verdict_that_arrives_a_second_time_after_a_cut_is_no_new_failure() =>
        Assert.StartsWith("n4 restarted", Assert.Single(Of("redis-verdict-arrives-twice").Incidents).Title);

    [Fact]
    public void Until_it_is_cleared_such_a_verdict_gets_a_reservation() => Assert.Contains(
        CopiedAt("redis-verdict-arrives-twice", "22:07:46").Incidents, one => one.Title.Contains("late news"));

    [Fact]
    public void A_node_that_has_joined_under_a_new_id_was_back_before_its_shutdown() =>
        Assert.EndsWith("n1 is down (since 22:08:00).", Of("redis-shutdown-under-a-new-id").State?.Headline);

    [Fact]
    public void Refusals_that_overlap_are_told_with_the_longest() => Assert.Contains(
        Of("redis-restarts-during-refusals").Interruptions,
        one => one.Text.EndsWith("In the longest, r3 refused commands for 44 s."));

    [Fact]
    public void A_rotated_log_that_begins_with_the_loss_of_the_majority_is_that_of_a_flagged_node() =>
        Assert.Contains("n1, a primary, was cut off", Assert.Single(Of("redis-rotated-before-a-cut").DataWarnings));

    [Fact]
    public void Without_all_logs_it_can_be_that_of_either_flagged_node()
    {
        var lines = LinesOf("sequences/redis-rotated-before-a-cut").Where(line => line.Author != "n5");

        Assert.Contains("If n1 is 7d9881a0 or d32d8dbc, it was cut off", Diagnose(TextOf(lines)).State?.Text);
    }

    [Fact]
    public void A_timeout_with_an_incident_is_not_repeated_in_the_state() => Assert.DoesNotContain(
        "gave up its connection", CopiedAt("redis-blocked-port-beside-a-frozen-replica", "18:00:30").State?.Text);
}
