using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Harm that the list of missing members does not show. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class HiddenEffectTests
{
    private const string CutOffPrimary = "redis-primary-takes-writes-behind-a-cut";

    [Fact]
    public void A_dropped_port_of_the_leader_is_dated_by_the_first_request_that_got_no_answer()
    {
        // The rule was added at 23:27:58.
        var effect = Of("consul-port-of-the-leader-is-dropped-beside-a-kill").Interruptions[0];

        Assert.True(effect.IsOngoing);
        Assert.StartsWith(
            "Requests of s1 and s3 to s2, and of s2 to its own port failed between 23:27:59 and 23:29:37.",
            effect.Text);
        Assert.EndsWith("s2 is the leader, so writes through s1 and s3 fail.", effect.Text);
    }

    [Fact]
    public void A_rejected_port_of_the_leader_is_not_merged_with_an_earlier_block()
    {
        // The rule was added at 01:32:08. Until 01:31:19, the servers had dropped the requests of c1.
        var effect = Of("consul-port-of-the-leader-is-rejected").Interruptions[0];

        Assert.True(effect.IsOngoing);
        Assert.StartsWith(
            "Requests of c2, s2 and s3 to s1, and of s1 to its own port failed between 01:32:11 and 01:32:47.",
            effect.Text);
    }

    [Fact]
    public void A_client_that_two_running_servers_refuse_has_an_effect_that_lasts() => Assert.Contains(
        Of("consul-client-is-rejected-beside-other-faults").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("Requests of c1 to s1 and s2 failed"));

    [Fact]
    public void A_block_of_Raft_that_is_over_does_not_explain_later_requests() => Assert.Contains(
        Of("consul-client-is-rejected-after-a-block-of-raft").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("Requests of c2 to s2 and s3 failed"));

    [Theory]
    [InlineData("consul-is-divided-into-three-zones")]
    [InlineData("consul-servers-cut-from-each-other")]
    public void Servers_that_all_run_and_elect_no_leader_come_first_in_the_answer(string recording) =>
        Assert.StartsWith("The servers elect no leader: writes fail.", Of(recording).State!.Headline);

    [Fact]
    public void Servers_that_most_members_miss_can_still_have_the_quorum() => Assert.EndsWith(
        "But s3 was the leader as of its last line at 01:57:58, so its side had the quorum. The partition separates it "
            + "from c1, c2 and c3.",
        Of("consul-clients-are-cut-off-from-two-servers").State!.Headline);

    [Theory]
    [InlineData("consul-leader-is-killed-after-a-removal")]
    [InlineData("consul-removed-server-returns-without-a-leader")]
    public void A_server_that_was_removed_does_not_count_toward_the_quorum(string recording) =>
        Assert.StartsWith("The servers have lost their quorum: writes fail.", Of(recording).State!.Headline);

    [Fact]
    public void The_report_of_a_leader_that_its_author_lists_as_failed_does_not_end_the_outage() => Assert.Contains(
        Of("consul-client-hears-of-a-leader-that-it-lists-as-failed").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("c1 found no leader"));

    [Fact]
    public void A_node_that_cannot_write_its_state_has_ended_for_that_reason()
    {
        var diagnosis = Of("valkey-data-folder-is-gone");

        Assert.Contains(diagnosis.Causes, one => one.Title == "r3 ended at 23:00:11. It could not write to its disk.");
        Assert.Contains(diagnosis.State!.Absent,
            one => one.Kind == Absence.Down && diagnosis.Log.Members[one.Member].Name == "r3");
    }

    [Theory]
    [InlineData("redis-shard-restarts-without-keys", "Data is lost, unless the shard was empty before: r6 at 23:45:59")]
    [InlineData("redis-forced-failover", "Data may be lost: redis-5 at 22:33:57 took over after a restart")]
    public void A_replica_that_has_restarted_no_longer_protects_the_data_of_its_shard(string recording, string text) =>
        Assert.Contains(Of(recording).Notes, note => note.StartsWith(text));

    [Fact]
    public void A_replica_that_takes_over_after_a_timeout_of_its_replication_lacks_writes()
    {
        // The port was blocked at 02:40:42. When n3 was killed at 02:41:57, it had 314 keys and n4 had 68.
        var warning = Assert.Single(Of("redis-replica-takes-over-after-a-blocked-port").DataWarnings);

        Assert.StartsWith("Data may be lost: n4 took over at 02:42:16, but had got nothing from its primary", warning);
    }

    [Fact]
    public void A_port_that_drops_connections_between_servers_does_not_explain_refused_clients() => Assert.Contains(
        Of("consul-clients-are-rejected-beside-a-block-of-raft").Others,
        incident => incident.Title.StartsWith("Requests of c1, c2 and c3 failed"));

    [Fact]
    public void Tails_without_a_line_of_the_gossip_still_show_that_there_is_no_leader() => Assert.StartsWith(
        "s2 and s3 found no leader between 02:15:12 and 02:15:46",
        Of("consul-tails-with-only-failed-elections").Summary);

    [Theory]
    [InlineData("s2 was shut down", "Correct the configuration with which s2 cannot start.\nEven if you planned")]
    [InlineData("c1 was shut down", "If you planned it, that explains this.")]
    public void Only_the_shutdown_of_a_server_endangers_the_quorum(string title, string advice) => Assert.StartsWith(
        advice, Of("consul-leave-wrong-key-and-wrong-configuration").Causes
            .Single(cause => cause.Title.StartsWith(title)).Advice);

    [Fact]
    public void A_primary_that_is_replaced_while_it_runs_behind_a_cut_may_have_the_only_copy_of_writes()
    {
        // 656 writes were acknowledged, and 544 keys remained.
        Assert.Collection(Of(CutOffPrimary).DataWarnings,
            cut => Assert.StartsWith(
                "Data may be lost: r3, a primary, was cut off before it began to refuse commands at 02:58:11", cut),
            offsets => Assert.Contains("r5 at 02:56:21 and r4 at 02:58:17 had changes", offsets));
    }

    [Fact]
    public void One_replica_that_serves_late_does_not_prolong_the_outage_of_all() => Assert.Contains(
        Of(CutOffPrimary).Interruptions, one => one.Text.Contains("to 02:58:00 (most only until 02:57:39)"));

    [Fact]
    public void A_tail_that_looks_filtered_still_tells_that_there_was_no_leader() => Assert.Contains(
        Diagnose(TextOf(LinesOf("sequences/consul-tail-of-the-last-server")
            .Where(line => Regex.IsMatch(line.Text, "(?i)fail|err|warn")))).Interruptions,
        one => !one.IsOngoing && one.Text.StartsWith("s2 found no leader at times between 02:57:05 and 02:57:24"));

    [Fact]
    public void The_same_tail_with_its_other_lines_tells_that_there_is_still_no_leader() => Assert.Contains(
        Of("consul-tail-of-the-last-server").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("s2 found no leader at times between 02:57:05 and 02:57:24"));

    [Fact]
    public void Nodes_that_were_not_started_after_a_crash_of_all_are_named_before_anybody_misses_them()
    {
        var diagnosis = Of("valkey-all-are-killed-and-four-start");

        Assert.Equal(["r3", "r4"], diagnosis.State!.Absent.Select(one => diagnosis.Log.Members[one.Member].Name));
    }

    [Fact]
    public void A_planned_restart_that_costs_the_quorum_gets_no_all_clear() => Assert.Contains(
        "the cluster had no leader for long",
        Of("consul-leader-restarts-beside-a-freeze").Causes.Single(one => one.Kind == FaultKind.Shutdown).Advice);
}
