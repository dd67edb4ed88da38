using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What an answer tells its reader to do first. Recorded with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class RepairOrderTests
{
    // n2 is removed behind a cut, and restarts there. The cut ends when the leader n1 is killed.
    [Fact]
    public void A_network_that_is_repaired_is_not_to_be_repaired_first() => Assert.EndsWith(
        "which holds for n2: bring back n1 first. A start without the old data can lose writes.",
        Of("consul-leader-killed-as-a-removed-server-is-reached").State?.Details);

    [Fact]
    public void The_incident_of_a_voter_comes_before_that_of_a_removed_server() =>
        Assert.Equal("n3 stopped.", Of("consul-removed-server-hangs-and-a-voter-ends").OngoingFirst[0].Title);

    // n4 lists n2 as failed behind a cut, and is killed. n2 works until it freezes at 16:39:54.
    [Fact]
    public void The_verdict_of_a_witness_that_has_ended_does_not_last_into_a_later_failure()
    {
        var diagnosis = Of("consul-tails-of-a-freeze-after-an-old-verdict");

        Assert.Contains("last seen at 16:38:42", diagnosis.Describe(diagnosis.Incidents[0]));
        Assert.All(OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.Failed),
            bar => Assert.True(bar.From >= diagnosis.Incidents[^1].Period.From));
    }

    [Fact]
    public void Servers_without_a_leader_are_in_the_headline_although_a_client_is_missed() => Assert.Contains(
        "n1, n2, n3 and n5 find no leader", Of("consul-tails-of-all-servers-without-a-leader").State?.Headline);

    [Fact]
    public void A_member_that_has_left_and_is_rejected_now_is_not_only_said_to_have_left() => Assert.EndsWith(
        "n5 has tried to join, and was rejected.",
        Of("consul-client-without-a-log-returns-in-another-datacenter").State?.Headline);

    [Fact]
    public void Wiped_servers_may_have_their_data_from_a_leader_whose_log_is_missing()
    {
        var lines = LinesOf("sequences/consul-leader-killed-beside-a-cut-off-client");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Author != "n2")));

        Assert.StartsWith("Data may be lost: all servers but n2", Assert.Single(diagnosis.DataWarnings));
    }

    [Fact]
    public void A_copy_that_has_happened_is_not_to_be_prevented() => Assert.StartsWith(
        "A replica has already copied it", Of("redis-restarted-replica-copies-a-wiped-primary").Incidents[0].Advice);

    // With whole logs, each of these answers names the node that has the last copy.
    [Theory]
    [InlineData("redis-replica-returns-without-its-primary")]
    [InlineData("valkey-takeover-behind-a-cut")]
    [InlineData("valkey-shard-hangs-without-full-coverage")]
    public void Tails_that_cannot_tell_who_has_the_keys_say_to_save_all_before_a_repair(string recording) =>
        Assert.Contains(TailsOf(recording, 15).Cautions, caution => caution.Contains("copy the data files"));

    // n1 has restarted without keys. The repair of the password, or of the cut, emptied n5.
    [Theory]
    [InlineData("redis-refused-replica-has-the-only-copy")]
    [InlineData("redis-cut-off-replica-has-the-only-copy")]
    [InlineData("redis-tails-of-a-cut-off-replica-and-a-kill")]
    public void A_repair_that_can_destroy_the_last_copy_comes_after_its_rescue(string recording) =>
        Assert.StartsWith(
            "First save the data, as the \"Data rescue\" note says.", Of(recording).OngoingFirst[0].Advice);

    [Fact]
    public void A_voter_is_to_leave_only_when_the_other_servers_are_back() => Assert.StartsWith(
        "First bring back n3", Of("consul-voter-is-refused-while-a-server-is-down").Incidents[^1].Advice);

    [Fact]
    public void A_failure_without_a_cause_asks_first_whether_a_silent_member_runs() => Assert.Contains(
        "look whether its process runs", Of("consul-client-killed-after-a-block-of-udp").OngoingFirst[0].Advice);

    // All servers are wiped, and the clients bring them the reports of earlier elections. n5 has saved the flag of n1.
    [Theory]
    [InlineData("consul-old-elections-reach-a-new-cluster")]
    [InlineData("redis-restarted-node-has-saved-a-flag")]
    public void A_member_owes_no_line_about_what_it_knew_already(string recording) =>
        Assert.DoesNotContain("may be down", Of(recording).State?.Headline);

    // The port of n2 is blocked from 17:16:54 on, and n2 is elected. The dead n3 is started at 17:17:44.
    [Fact]
    public void A_restart_does_not_explain_that_its_new_connections_time_out()
    {
        var effect = Of("consul-restarted-server-cannot-reach-the-leader").Interruptions[0];

        Assert.True(effect.IsOngoing);
        Assert.EndsWith("n2 is the leader, so writes through n3 fail.", effect.Text);
    }

    [Fact]
    public void A_dead_server_does_not_explain_a_request_that_another_leaves_unanswered() => Assert.Contains(
        Of("consul-request-stalls-beside-a-dead-server").Notes, note => note.StartsWith("A request of n4 to n2"));

    [Fact]
    public void An_old_election_ends_no_outage_if_the_tail_of_its_winner_begins_later() => Assert.Contains(
        "then learned of one by 17:13:55",
        Assert.Single(Of("consul-tails-with-an-old-election-before-a-restart").Interruptions).Text);

    [Fact]
    public void An_outage_of_a_whole_shard_says_to_save_its_files_also_without_a_cause() => Assert.Contains(
        Of("redis-successor-is-killed-after-a-cut").Cautions, caution => caution.Contains("copy the data files"));

    [Fact]
    public void The_slots_of_a_wiped_primary_are_an_effect_that_lasts() => Assert.Contains(
        Of("redis-wiped-primary-has-no-slots").Interruptions,
        one => one.IsOngoing && one.Text.Contains("requests to its slots fail"));
}
