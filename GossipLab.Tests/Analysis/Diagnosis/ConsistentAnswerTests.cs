using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The parts of one answer agree with each other. Recorded with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class ConsistentAnswerTests
{
    // n1 and n4 are cut off until 15:51:26. n4 is killed behind the cut, and starts with a wrong key at 15:52:52.
    private const string WrongKey = "consul-client-killed-behind-a-cut-returns-with-a-key";

    [Fact]
    public void Nobody_is_drawn_as_cut_off_after_the_cut_is_over()
    {
        var diagnosis = Of(WrongKey);

        var cut = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.Partition);
        var bars = OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.CutOff);
        Assert.Equal(cut.Period.Until, bars.Max(bar => bar.To));
    }

    [Fact]
    public void The_cause_that_keeps_a_member_out_now_comes_before_its_earlier_failure() =>
        Assert.Equal(FaultKind.KeyMismatch, Of(WrongKey).OngoingFirst[0].Kind);

    // The sides are n1 and n4; n2; n3 and n5.
    [Fact]
    public void Members_that_one_partition_divides_are_not_one_side_of_another() => Assert.Contains(
        "n2 on one side, n1, n3 and n4 beyond the cut, where another one divided them too.",
        Of("consul-three-sides-before-all-verdicts").Summary);

    // n4 is cut off from 15:55:20 on. The leader n3 is killed at 15:56:10.
    [Fact]
    public void A_client_that_is_cut_off_does_not_date_the_loss_of_the_leader() => Assert.Contains(
        Of("consul-leader-killed-beside-a-cut-off-client").Interruptions,
        one => one.Text.Contains("n3 had been missed since 15:56:12"));

    // n2 loses 40 % of its packets from 15:52:20 on.
    [Fact]
    public void Probes_that_only_reach_the_port_count_toward_an_unreliable_member() => Assert.Contains(
        Of("consul-lost-packets-after-two-blocks").Incidents, one => one.Title.StartsWith("Probes between n2 and"));

    [Theory]
    [InlineData("consul-server-starts-cut-off", "n3 and the servers n1 and n2.")]
    [InlineData("consul-blocked-port-then-losses-then-a-cut-link", "n1 and n2, in both directions.")]
    public void Timeouts_with_a_common_end_are_one_incident(string recording, string ends) =>
        Assert.Single(Of(recording).Others, one => one.Title.Contains($"port of Raft timed out between {ends}"));

    [Fact]
    public void A_shutdown_of_all_nodes_is_an_effect_that_lasts()
    {
        var diagnosis = Of("redis-all-shut-down-after-a-wipe");

        Assert.True(diagnosis.Interruptions[0].IsOngoing);
        Assert.StartsWith("All 6 members of these logs are shut down", diagnosis.Interruptions[0].Text);
        Assert.EndsWith("Start them all.", diagnosis.OngoingFirst[0].Advice);
    }

    // n1 is cut off at 15:50:40, takes writes at 15:50:42, and refuses them from 15:50:58 on.
    [Fact]
    public void A_warning_of_lost_writes_says_how_far_back_to_look() => Assert.Contains(
        "the cut can date from 15:50:35.", Of("redis-writes-behind-a-cut-before-the-refusal").DataWarnings[0]);

    // n5 had restarted without keys.
    [Fact]
    public void A_winner_whose_tail_shows_no_copy_may_have_no_keys() => Assert.Contains(
        Of("redis-tails-of-a-takeover-without-a-copy").Notes,
        note => note.Contains("n5 when it took over") && note.Contains("n5 may have had no keys at all"));

    [Fact]
    public void What_remains_to_be_repaired_gets_advice_for_now() => Assert.Collection(
        Of("redis-wrong-password-then-shutdown-of-the-primary").Incidents,
        password => Assert.StartsWith("Before n5 becomes a replica again: Set masterauth", password.Advice),
        shutdown => Assert.Contains("Unless it is meant to be gone, copy its files and start it.", shutdown.Advice));

    // n3 is recovered with peers.json, and its log is missing. n1 and n2 are wiped, and join it.
    [Fact]
    public void Wiped_servers_that_get_a_snapshot_have_lost_nothing() =>
        Assert.Empty(Of("consul-wiped-servers-get-a-snapshot").DataWarnings);

    [Fact]
    public void What_a_cut_off_client_misses_is_not_blamed_on_a_planned_restart()
    {
        var restart = Of("consul-leader-restarts-beside-a-cut-off-client").Incidents[^1];

        Assert.Equal("n1 was shut down and restarted, and missed some pings.", restart.Title);
        Assert.StartsWith("If you planned it, that explains this.", restart.Advice);
    }

    [Fact]
    public void A_blocked_port_of_Raft_names_the_clients_that_need_it() => Assert.Contains(
        "Requests of n4 and n5 timed out at that port too.", Of("consul-two-followers-close-their-port").Summary);

    // No server leads from 16:10:19 on. After a cut, n4 gets the old report of the election of n2, which is dead.
    [Fact]
    public void The_report_of_a_leader_whose_port_refuses_is_old() => Assert.Contains(
        "n1, n3, n4 and n5 find no leader", Of("consul-tails-with-a-report-of-a-dead-leader").State?.Headline);

    [Fact]
    public void A_removal_from_Raft_explains_that_its_server_misses_the_leader() => Assert.StartsWith(
        "n1 found no leader after it was removed from Raft", Of("consul-running-server-is-removed-from-raft").Summary);

    // n1 takes 100 writes behind a cut, and loads them again at its restart.
    [Fact]
    public void A_replaced_primary_that_restarts_behind_the_cut_can_still_be_saved()
    {
        var warning = Assert.Single(Of("redis-replaced-primary-restarts-with-its-keys").DataWarnings);

        Assert.Contains("still has those that it had saved", warning);
        Assert.Contains("It served as a primary again at 16:14:16", warning);
        Assert.Contains("do not repair a cut that lasts", warning);
    }

    [Fact]
    public void The_slots_of_a_primary_that_was_replaced_before_its_shutdown_are_served() => Assert.DoesNotContain(
        "take no requests", Assert.Single(Of("redis-replaced-primary-shuts-down-behind-a-cut").Cautions));

    [Fact]
    public void A_replica_that_was_moved_is_why_no_failover_comes() => Assert.Contains(
        "n5 cannot replace n1: it has followed another primary since 16:13:37.",
        Of("redis-primary-ends-after-its-replica-was-moved").State?.Details);

    // All servers are killed, and n1 and n2 are started again. n4 had listed n3 as failed in a cut, and then died.
    [Fact]
    public void A_server_whose_port_refuses_is_down_whoever_accused_it_before() => Assert.StartsWith(
        "At the end of the logs, 16:28:44, n3 is down (noticed at 16:28:16)",
        Of("consul-tails-of-a-dead-server-with-an-old-accuser").State?.Headline);

    [Fact]
    public void Without_a_quorum_the_missing_voter_comes_before_a_dead_client()
    {
        var diagnosis = Of("consul-server-without-a-vote-returns-first");

        Assert.Contains("which holds for n2: bring back n3 first.", diagnosis.State?.Details);
        Assert.StartsWith("n3 stopped", diagnosis.OngoingFirst[0].Title);
    }

    [Fact]
    public void Clients_that_miss_the_leader_are_in_the_headline_if_no_log_of_a_server_goes_on()
    {
        const string Recording = "consul-only-clients-miss-the-leader";

        Assert.StartsWith("The servers seem to have lost their quorum: writes fail.", Of(Recording).State?.Headline);
        Assert.EndsWith(
            "n4 and n5 find no leader, so writes through them fail.", TailsOf(Recording, 15).State?.Headline);
    }

    // The file of n1 has 100 keys that its successor lacks.
    [Theory]
    [InlineData("redis-primary-shuts-down-and-its-successor-has-no-log")]
    [InlineData("redis-tails-of-a-shutdown-with-a-stale-replica")]
    public void Partial_logs_keep_the_advice_to_copy_the_files_of_a_replaced_primary(string recording) =>
        Assert.Contains("copy its files before it runs again", Assert.Single(Of(recording).Incidents).Advice);

    [Fact]
    public void A_replica_that_was_moved_has_no_keys_of_its_former_shard()
    {
        var notes = Of("redis-replica-moves-to-a-primary-without-a-log").Notes;

        Assert.DoesNotContain(notes, note => note.Contains("may still be on a replica"));
        Assert.DoesNotContain(notes, note => note.StartsWith("n5 lost its primary"));
    }

    [Fact]
    public void A_primary_whose_only_replica_was_moved_is_named() => Assert.Contains(
        Of("redis-only-replica-is-moved").Notes, note => note.Contains("shows a running replica of n1."));
}
