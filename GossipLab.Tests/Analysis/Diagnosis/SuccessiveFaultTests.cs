using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults and repairs that follow each other closely. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class SuccessiveFaultTests
{
    // The link between n2 and n3 is repaired at 11:33:31. From 11:33:51 on, n4 loses half of its inbound packets.
    [Fact]
    public void A_blocked_port_of_Raft_does_not_explain_later_probes() => Assert.StartsWith(
        "Probes between n4 and other members", Of("consul-packet-loss-after-a-repaired-link").OngoingFirst[0].Title);

    // Only the link between n3 and the leader is cut. A write through the client n4 succeeded after the copy.
    [Fact]
    public void Writes_are_not_said_to_fail_while_a_server_without_a_log_may_lead() => Assert.EndsWith(
        "so writes through them may fail.", Of("consul-follower-without-its-leader-and-two-clients").State?.Headline);

    // The firewall of n4 is repaired at 11:30:18, and that of n3 begins to reject in the same second.
    [Fact]
    public void An_agent_that_no_longer_fails_is_no_part_of_the_next_blocked_port()
    {
        var lasting = Of("consul-two-firewalls-in-turn").Interruptions.Where(one => one.IsOngoing);

        Assert.DoesNotContain(lasting, one => one.Text.Contains("n4"));
    }

    [Fact]
    public void A_recovery_of_all_servers_leaves_none_outside() => Assert.Contains(
        Of("consul-all-servers-recover-from-one-file").Notes,
        note => note.StartsWith("n1, n2 and n3 took the peers of Raft") && !note.Contains("another leader"));

    // n3 is frozen three times for 4 s, and is suspected four more times during its restart at 11:36:38.
    [Fact]
    public void Suspicions_during_a_planned_restart_are_no_evidence_of_overload() => Assert.Contains(
        Of("consul-short-freezes-then-a-planned-restart").Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text == "As accused: n3 was suspected 7 times.");

    // The others forget the killed n2, and give its slots to n1. Redis writes no line for either.
    [Fact]
    public void A_primary_without_which_the_others_serve_may_be_forgotten() => Assert.Contains(
        "n2 was back, but is forgotten or still flagged", Of("redis-forgotten-primary-starts-again").State?.Headline);

    // Its replica may not take over, and has the keys only in memory. The start of n2 emptied it.
    [Fact]
    public void The_advice_to_start_a_primary_saves_its_replica_also_without_that_log() => Assert.Contains(
        "Then run SAVE on its replicas that run, and keep that file too",
        Of("valkey-killed-primary-without-the-log-of-its-replica").OngoingFirst[0].Advice);

    // n2 leaves, returns, and is made a voter at 12:04:27. The leader stays. Then n1 is cut off, and misses it.
    [Fact]
    public void A_server_that_has_got_its_vote_back_is_not_said_to_lack_one() => Assert.DoesNotContain(
        Of("consul-servers-get-their-votes-back-then-one-is-blocked").Notes,
        note => note.Contains("not among the voters"));

    // n2 and n3 are killed, and n6 is recovered as the only voter. Its last 25 lines name neither.
    [Fact]
    public void Tails_warn_of_a_start_beside_the_only_voter() => Assert.Contains(
        "n6 leads without it", Of("consul-tails-after-a-recovery-with-one-voter").OngoingFirst[0].Advice);

    // n6 follows n3, is given to the dead n2 at 12:07:40.292, and wins at 12:07:41.043.
    [Fact]
    public void A_replica_replaces_the_primary_that_it_followed_last_however_briefly() => Assert.Equal(
        "primary, replaced by n6 at 12:07:41",
        Of("redis-replica-wins-just-after-it-was-moved").State?.Roles.Single(row => row.State == "down").Role);

    // The restart of n6 has undone cluster-require-full-coverage no. All others flag n2 too, and go on to serve.
    [Fact]
    public void One_node_that_refuses_after_a_verdict_of_all_is_not_the_cluster() => Assert.DoesNotContain(
        Of("valkey-excerpts-with-one-node-that-needs-full-coverage").Interruptions,
        one => one.Text.Contains("The cluster is unavailable"));

    // n3 is killed at 12:04:38, fails to start eight times, is flagged at 12:05:01, and runs again at 12:05:12.
    [Fact]
    public void A_kill_and_the_failed_starts_after_it_are_one_incident() => Assert.Matches(
        "a crash or a kill. n3 failed to start again and again between 12:04:38 and 12:05:06",
        Assert.Single(Of("valkey-kill-then-starts-with-a-damaged-file").Incidents).Title);

    // raft remove-peer takes the vote of n2. n1 leads on, and the client n6 happens to ask n2.
    [Fact]
    public void One_client_without_a_leader_does_not_show_a_lost_majority() => Assert.DoesNotContain(
        Of("consul-follower-is-removed-on-request").Notes, note => note.Contains("restore the majority"));

    // n6 takes over behind a cut. After the repair, the others refuse commands until each has cleared its flag. n1 has
    // done that in time, and serves on.
    [Theory]
    [InlineData("")]
    [InlineData("n6")]
    public void A_node_that_does_not_share_a_refusal_for_an_old_flag_has_not_stood_still(string missing)
    {
        var lines = LinesOf("sequences/redis-nodes-learn-of-a-takeover-in-turn").Where(line => line.Author != missing);

        var diagnosis = Diagnose(TextOf(lines));

        Assert.DoesNotContain(diagnosis.Incidents, incident => incident.Title.StartsWith("n1"));
    }

    // The other logs end at 12:25:29. The start of n2 at 12:25:52 fails within milliseconds.
    [Fact]
    public void A_start_that_fails_shows_that_a_node_is_down_without_a_further_witness() => Assert.StartsWith(
        "At the end of the logs, 12:25:52, n2 is down",
        Of("redis-starts-fail-after-the-other-logs-end").State?.Headline);

    // n1 is killed at 12:27:41. The last 25 lines of each other log begin after the verdict on it.
    [Fact]
    public void A_node_whose_log_ends_before_all_others_begin_has_no_known_state() =>
        Assert.Equal("unknown", Of("valkey-tails-after-the-verdict-on-a-primary").State?.Roles[0].State);

    // n2 restarts just before its last 20 lines begin, and n3 restarts 20 s later.
    [Fact]
    public void A_rolling_restart_in_tails_is_no_loss_of_probes() => Assert.DoesNotContain(
        Of("consul-tails-after-a-rolling-restart").Incidents, one => one.Title.StartsWith("Probes between"));

    // A firewall of n3 is repaired at 13:12:26, and n2 is killed at 13:13:47.
    [Fact]
    public void Refusals_long_after_the_last_timeout_are_another_fault() => Assert.Contains(
        Of("consul-tails-with-a-firewall-and-later-kills").Incidents,
        one => one.Title.StartsWith("n1 could not reach the Raft peer n2"));

    // n2 misses n4 from 13:13:16 on, across a cut. n1 is on its side, and misses it only after its kill.
    [Fact]
    public void The_headline_names_no_witness_with_the_time_of_another() => Assert.Contains(
        "n4 is listed as failed (noticed at 13:13:16)", Of("consul-tails-with-a-kill-behind-a-cut").State?.Headline);

    // n2 is frozen, and n6 takes over. n2 wakes at 13:17:58, and ends with an error. n6 is killed at 13:18:20.
    [Fact]
    public void The_connection_that_a_woken_primary_loses_does_not_date_the_end_of_its_successor()
    {
        var diagnosis = Of("redis-woken-primary-ends-and-its-successor-is-killed");

        var end = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n6"));
        Assert.StartsWith("noticed at 13:18:38", diagnosis.Describe(end));
    }

    [Fact]
    public void A_flagged_node_whose_log_ends_with_a_fatal_error_is_down() => Assert.Contains(
        "n2 is down", CopiedAt("redis-woken-primary-ends-and-its-successor-is-killed", "13:18:13").State?.Headline);
}
