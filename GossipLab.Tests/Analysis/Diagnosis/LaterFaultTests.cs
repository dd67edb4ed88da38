using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A second fault does not change what is said of the first. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class LaterFaultTests
{
    // The port of n1 is blocked at 19:21:34, and those of all servers at 19:22:02.
    private const string BlockedPorts = "consul-port-of-requests-is-blocked-at-one-then-all";

    // n4 is cut off at 19:21:34, and killed there. n5 is frozen at 19:23:00.
    [Fact]
    public void A_witness_that_freezes_later_still_dates_an_absence() => Assert.Contains(
        "missed since 19:21:41 by n5", Of("consul-tails-of-a-witness-that-freezes-later").State?.Headline);

    [Fact]
    public void Failed_requests_name_the_servers_of_each_agent() => Assert.StartsWith(
        "Requests of n3 to n1, and of n5 to n3 failed", Of(BlockedPorts).Interruptions[0].Text);

    [Fact]
    public void An_incident_says_so_if_a_request_to_another_server_dates_it() => Assert.Contains(
        TailsOf(BlockedPorts, 15).Incidents, one => one.Title.Contains("had gone to another server, 10.61.0.11:8300."));

    // n1 is killed, and then n2 is shut down.
    [Fact]
    public void Clients_show_a_lost_quorum_if_the_last_server_has_no_log() => Assert.StartsWith(
        "The servers have lost their quorum",
        Of("consul-lost-quorum-without-the-log-of-the-last-server").State?.Headline);

    [Fact]
    public void A_client_that_is_cut_off_shows_no_lost_quorum() =>
        Assert.DoesNotContain("quorum", Of("consul-one-log-of-each-side").State?.Headline);

    // n1 and n5 are cut off until 19:21:31, and n1 again from 19:21:48 on.
    [Fact]
    public void A_second_cut_of_a_primary_that_is_still_flagged_is_told()
    {
        var cut = Assert.Single(CopiedAt("redis-second-cut-while-still-flagged", "19:22:16").Incidents);

        Assert.Contains("n1 had the majority again at 19:21:44, and lost it once more at 19:22:05", cut.Title);
        Assert.DoesNotContain("may be repaired", cut.Title);
    }

    // n6 restarts with a wrong password and without keys. Then its primary n2 does so too.
    [Fact]
    public void An_empty_replica_is_not_offered_as_the_last_copy() => Assert.StartsWith(
        "Data is lost, unless", Assert.Single(Of("redis-empty-primary-with-an-empty-refused-replica").DataWarnings));

    [Fact]
    public void The_headline_tells_a_wiped_shard_from_some_lost_writes()
    {
        const string Wipe = "One or more shards lost all their keys, if they had any.";

        Assert.Contains(Wipe, Of("redis-empty-primary-with-an-empty-refused-replica").State?.Headline);
        Assert.DoesNotContain(Wipe, Of("redis-second-cut-while-still-flagged").State?.Headline);
    }

    // n4 lists n2 as failed behind a cut, and is killed there. n2 is frozen at 19:40:33.
    [Fact]
    public void The_verdict_of_an_ended_witness_does_not_date_a_later_failure() => Assert.Contains(
        "n2 is listed as failed by n1 and n5 (noticed at 19:40:35",
        Of("consul-tails-of-a-freeze-after-a-dead-accuser").State?.Text);

    [Theory]
    [InlineData("consul-freeze-while-another-server-has-no-vote", "n1")]
    [InlineData("consul-left-server-returns-without-a-leader", "n3")]
    public void A_server_that_is_back_without_its_vote_has_a_bar_and_no_check_mark(string recording, string server)
    {
        var diagnosis = Of(recording);

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == server).ToList();
        Assert.Equal((OutageBarKind.WithoutVote, diagnosis.State?.At), (bars[^1].Kind, bars[^1].To));
        Assert.Equal(TimelineEnding.Unknown, TimelineEndings.OfMember(diagnosis, bars[^1].Member, bars));
    }

    [Fact]
    public void A_return_to_the_gossip_gives_no_vote_while_nobody_leads() => Assert.Contains(
        "which holds for n3: bring back n2 first.", Of("consul-left-server-returns-without-a-leader").State?.Text);

    [Fact]
    public void The_bar_of_a_blocked_port_goes_on_as_unknown() => Assert.Equal(
        [OutageBarKind.Impaired, OutageBarKind.Unknown],
        OutageBar.Of(Of("consul-blocked-port-lasts-beside-a-killed-leader")).Where(bar => bar.Member == 0)
            .Select(bar => bar.Kind));

    [Fact]
    public void The_folder_of_a_server_with_the_last_writes_is_saved_before_its_start() => Assert.StartsWith(
        "First save the data", Of("consul-wiped-voter-elects-while-the-leader-is-down").OngoingFirst[0].Advice);

    // Only n3 refuses commands from the first cut until the failover of the second.
    [Fact]
    public void The_long_refusal_of_one_node_is_not_that_of_all() => Assert.Contains(
        "for up to 54.4 s (most for no more than 1.1 s at a time)",
        Of("redis-one-node-refuses-between-two-cuts").Interruptions[0].Text);

    // 20 writes are lost. Their 653 bytes could also be 44 pings and a request for the offset.
    [Fact]
    public void A_lead_that_pings_could_fill_is_told()
    {
        var lines = LinesOf("sequences/redis-one-node-refuses-between-two-cuts").Where(line => line.Author != "n1");

        Assert.Contains(Diagnose(TextOf(lines)).Notes, note => note.Contains("by writes or only by its pings"));
    }

    [Fact]
    public void An_old_primary_that_follows_its_successor_may_have_dropped_its_writes() => Assert.Contains(
        "It became a replica at 19:42:13", Of("redis-copy-after-a-forced-rescue-is-under-way").DataWarnings[0]);

    // n2 receives nothing until 20:10:10. Its connection to the healthy n3 times out a second later.
    [Fact]
    public void A_connection_that_began_before_a_repair_does_not_blame_its_target() =>
        Assert.All(Of("consul-dial-times-out-after-a-one-way-cut").Incidents, one => Assert.NotNull(one.Period.Until));

    // n3 and n2 leave. n1 is killed at 20:26:55. n2 starts at 20:27:20, and is removed at 20:28:27.
    [Fact]
    public void An_old_leave_is_not_the_state_of_a_member_that_has_run_since() => Assert.Contains(
        "n2 was taken for failed and removed", TailsOf("consul-last-voter-is-killed-after-two-leaves", 30).State?.Text);

    [Fact]
    public void The_end_of_the_last_voter_is_a_time_without_a_leader() => Assert.Contains(
        Of("consul-last-voter-is-killed-after-two-leaves").Interruptions,
        one => one.Text.StartsWith("The cluster had no leader") && one.Text.Contains("n1 was elected at 20:28:07"));

    // n4 gets a wrong key at 20:26:06, and n5 a wrong data center at 20:26:37.
    [Fact]
    public void A_rejection_has_its_own_time_and_a_bar()
    {
        var diagnosis = Of("consul-wrong-key-then-wrong-data-center");

        var rejection = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.Rejected);
        Assert.StartsWith("noticed at 20:26:38", diagnosis.Describe(rejection));
        Assert.Contains(
            OutageBar.Of(diagnosis), bar => bar.Member == rejection.Members[0] && bar.To == diagnosis.State?.At);
    }

    // n1 and n5 are cut off until 20:28:16. The logs end 8 s later.
    [Fact]
    public void A_flag_that_outlasts_a_repair_need_not_be_another_fault() => Assert.Contains(
        "Or only its flag is left", Of("redis-flag-of-a-primary-outlasts-its-repaired-cut").Summary);

    // n3 is killed and n1 leaves. Both start after the kill of n2, and n3 learns of that leave 25 s later.
    [Fact]
    public void An_old_leave_is_no_second_departure()
    {
        var text = Of("consul-old-leave-reaches-a-restarted-server").State?.Text;

        Assert.Contains("n1 was started again", text);
        Assert.Contains("which holds for n1 and n3: bring back n2 first.", text);
    }

    // n3 and n4 are cut off, and n4 is killed there. n1 leads until the end, while n3 stays outside.
    [Fact]
    public void The_timeline_has_the_dead_member_and_the_leader_of_the_headline()
    {
        var diagnosis = Of("consul-client-is-killed-behind-a-repaired-cut");

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "n4").ToList();
        Assert.Equal(TimelineEnding.Lasting, TimelineEndings.OfMember(diagnosis, bars[0].Member, bars));
        Assert.Null(TimelineEndings.FindUnprovedVacancy(diagnosis));
    }
}
