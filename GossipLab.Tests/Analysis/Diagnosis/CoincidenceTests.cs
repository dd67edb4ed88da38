using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults that follow each other within seconds, from Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class CoincidenceTests
{
    // s2 and c1 each lose their link at 12:58:11. The leader s1 is frozen at 12:58:36, and restarted at 13:00:11.
    private const string Hang = "consul-leader-hangs-and-is-killed-beside-two-lost-links";

    [Fact]
    public void There_is_no_leader_from_the_time_at_which_most_servers_find_none()
    {
        var vacancy = Assert.Single(Of(Hang).TimesWithoutLeader);

        Assert.Equal(87, (int)(vacancy.Until!.Value - vacancy.From).TotalSeconds);
    }

    [Fact]
    public void Members_that_miss_each_other_behind_a_cut_may_each_have_lost_their_link() => Assert.Contains(
        Of(Hang).Causes, cause => cause.Title.Contains("s2 also missed c1, which still ran", StringComparison.Ordinal));

    // s2 is cut off, and three keys are written. s1 and s3 are killed, and s3 returns empty. The keys are gone.
    [Fact]
    public void A_server_without_a_state_can_elect_one_that_lacks_writes() => Assert.StartsWith(
        "Data may be lost: s2 had been away, and was elected at 13:11:27",
        Assert.Single(Of("consul-stale-server-is-elected-by-a-wiped-one").DataWarnings));

    // A planned failover and restart keep all keys. 10 s later, all nodes are killed, and start empty.
    [Fact]
    public void Planned_work_is_not_blamed_for_the_loss_in_a_later_crash() =>
        Assert.Contains("1 requested failover. That is no fault.", Of("redis-crash-seconds-after-maintenance").Summary);

    // All servers are stopped. s1 and s3 start with folders that are 10 s old, and 39 keys are gone.
    [Fact]
    public void Many_entries_that_restarted_servers_overwrite_may_be_lost_writes() => Assert.StartsWith(
        "Data may be lost: s2 dropped 40 entries of its Raft log at 13:46:27, after a restart of s1 and s3.",
        Assert.Single(Of("consul-two-servers-start-with-old-data").DataWarnings));

    [Theory]
    [InlineData("consul-frozen-leader-wakes-up")]
    [InlineData("consul-all-servers-are-killed-beside-busy-clients")]
    public void The_last_entries_of_an_old_leader_are_no_loss(string recording) =>
        Assert.Empty(Of(recording).DataWarnings);

    [Fact]
    public void A_kill_seconds_after_a_planned_restart_is_an_incident_of_its_own() => Assert.Contains(
        "c1 restarted, with no shutdown in the logs", Of("consul-client-is-killed-just-after-a-restart").Summary);

    // The link of s1 and s2 is cut until 13:39:23, and port 8300 of s1 is blocked from 13:39:43 on. Then UDP of c2 is
    // blocked, and c2 is killed at 13:41:09.
    [Fact]
    public void An_election_divides_failed_requests_and_only_an_answer_shows_that_TCP_is_open()
    {
        var diagnosis = Of("consul-cut-link-then-blocked-ports");

        var times = diagnosis.Incidents.Select(diagnosis.Describe).ToList();

        Assert.Contains("noticed at 13:39:46, last seen at 13:40:41, not known to be over", times);
        Assert.Contains("noticed at 13:40:51, last seen at 13:41:10, not known to be over", times);
    }

    [Fact]
    public void A_flag_that_is_younger_than_the_others_does_not_point_to_the_network() => Assert.Contains(
        "but not n4. A flag on a primary is kept for twice", Of("redis-restarted-replica-flags-late").State!.Text);

    [Fact]
    public void A_full_disk_no_longer_stops_writes_after_a_failover()
    {
        var diagnosis = Of("redis-failover-from-a-full-disk");

        Assert.EndsWith("so writes may fail there after a failover.", diagnosis.State!.Headline);
        Assert.Contains("It was a replica from 13:39:25 on", Assert.Single(diagnosis.Interruptions).Text);
    }

    // One shard loses keys at 14:07:36. Later n2 takes 100 writes that n5 does not get, and is killed.
    [Fact]
    public void A_loss_in_one_shard_does_not_hide_the_risk_in_another()
    {
        var diagnosis = Of("redis-two-shards-lose-writes-in-turn");

        Assert.Contains(diagnosis.Notes, note => note.StartsWith("Writes that had not reached n5"));
        Assert.Contains("copy its files before it runs again", diagnosis.OngoingFirst[0].Advice);
    }

    // n3 is still cut off when n1 and n4 are divided from n2 and n3.
    [Fact]
    public void A_member_that_only_the_smaller_side_misses_and_that_misses_it_has_a_side() => Assert.Contains(
        "n2 on one side, n1 and n4 on the other.", Of("consul-partition-begins-during-a-cut").Summary);

    // n3 and the client n5 are cut off, and n3 is killed. n1 leads all the time.
    [Fact]
    public void A_leader_that_writes_on_is_not_drawn_as_missing_because_a_client_lists_all_servers() =>
        Assert.Empty(Of("consul-cut-off-client-lists-all-servers").TimesWithoutLeader);

    // Two recordings of the same names, half an hour apart.
    [Fact]
    public void One_loss_of_the_servers_does_not_hide_another()
    {
        var first = LinesOf("sequences/consul-stale-server-is-elected-by-a-wiped-one");
        var second = LinesOf("sequences/consul-two-servers-start-with-old-data");

        var warnings = Diagnose(TextOf(first.Concat(second))).DataWarnings;

        Assert.Contains(warnings, warning => warning.Contains("s2 had been away", StringComparison.Ordinal));
        Assert.Contains(warnings, warning => warning.Contains("13:4", StringComparison.Ordinal));
    }

    // The port is closed for c1 at 14:03:49, under load.
    [Fact]
    public void Hundreds_of_failed_requests_are_dated_by_the_first() => Assert.Contains(
        Of("consul-busy-client-is-refused").Interruptions, one => one.Text.Contains("failed between 14:03:50 and"));

    // n2 starts with 83 of 301 keys.
    [Fact]
    public void A_primary_with_a_truncated_append_only_file_may_have_lost_writes() => Assert.StartsWith(
        "Data may be lost: n2 found the end of its append-only file missing",
        Assert.Single(Of("redis-append-only-file-is-truncated").DataWarnings));

    [Fact]
    public void A_replica_that_is_killed_in_an_outage_of_all_does_not_prolong_it()
    {
        var outage = Of("redis-replica-is-killed-in-a-cut-of-all").Incidents.Single(one => one.Members.Count == 6);

        Assert.EndsWith("until 14:09:49 at the latest, now over", outage.Period.ToString());
    }

    [Fact]
    public void A_replica_that_asks_for_votes_after_its_copy_is_said_to_do_so() => Assert.Contains(
        "it waited for votes until 14:07:51 at least", Of("valkey-old-primary-asks-for-votes-after-its-copy").Summary);

    [Fact]
    public void A_restarted_replica_that_cannot_take_over_is_not_said_to_have_old_data() => Assert.Contains(
        "redis-5 did not take over from its primary: it had not replicated since its own start.",
        Of("valkey-taken-over-late").Summary);

    // s1 is frozen three times, killed, started at 17:01:49, and killed again a second later.
    [Theory]
    [InlineData("s1 stopped.")]
    [InlineData("The process of s1 was frozen 3 times")]
    public void A_restart_hides_neither_the_next_crash_nor_earlier_freezes(string title) => Assert.Contains(
        Of("consul-server-ends-a-second-after-its-start").Causes,
        cause => cause.Title.StartsWith(title, StringComparison.Ordinal));

    // n5 wins an election, hands the slots back, and has to wait when its primary fails again.
    [Fact]
    public void A_replica_can_have_to_wait_after_an_election_that_it_has_won() => Assert.EndsWith(
        "it had to wait after its attempt in an earlier failover.",
        Of("redis-primary-fails-after-a-failback").Causes.Single(one => one.Title.StartsWith("n5 did not")).Title);

    // All servers are killed a second before c2 starts.
    [Fact]
    public void A_join_that_fails_as_its_contacts_end_is_no_fault_of_its_own() => Assert.DoesNotContain(
        Of("consul-client-starts-as-all-servers-end").Incidents,
        one => one.Title.Contains("could not join"));
}
