using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Tails, rotated files and a few of all logs, from Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class ExcerptTests
{
    // s1 to s3 are killed at 10:38:34, and started without their state at 10:38:51. Each log has its last 30 lines.
    private const string Wiped = "consul-tails-of-wiped-servers";

    // srv1 is killed and removed, srv2 is frozen, the logs are rotated, and srv1 is started at 10:13:32.
    private const string Rotated = "consul-rotated-beside-a-frozen-server";

    [Fact]
    public void A_new_cluster_after_an_earlier_leader_is_a_loss_of_data() =>
        Assert.StartsWith("Data is lost, unless another server", Assert.Single(Of(Wiped).DataWarnings));

    [Theory]
    [InlineData("s1")]
    [InlineData("s3")]
    public void One_server_that_remembers_members_and_begins_anew_may_have_lost_data(string server)
    {
        var own = LinesOf($"sequences/{Wiped}").Where(line => line.Author == server);

        Assert.StartsWith("Data may be lost", Assert.Single(Diagnose(TextOf(own)).DataWarnings));
    }

    [Fact]
    public void The_first_start_of_a_cluster_is_no_loss() =>
        Assert.Empty(Of("consul-all-servers-are-killed-and-started").DataWarnings);

    [Fact]
    public void A_majority_without_a_leader_has_lost_the_quorum_although_one_server_is_silent() =>
        Assert.StartsWith("The servers elect no leader", Of(Rotated).State!.Headline);

    [Fact]
    public void A_failure_in_the_WAN_pool_can_be_all_that_is_left_of_one_in_both() =>
        Assert.Contains("srv2 is listed as failed in the WAN pool, and may be down", Of(Rotated).State!.Headline);

    [Fact]
    public void A_log_that_begins_with_a_return_has_an_incident_and_a_bar_before_it()
    {
        var diagnosis = Of(Rotated);

        Assert.Contains("srv1 restarted", diagnosis.Summary);
        Assert.Equal([OutageBarKind.Unknown], BarsOf(diagnosis, "srv1").Select(bar => bar.Kind));
    }

    // s2 is frozen and s3 killed at 10:38:30. Only the logs of the two clients are given.
    [Fact]
    public void Witnesses_that_reach_the_machine_of_a_frozen_member_are_not_taken_for_cut_off() => Assert.Equal(
        [OutageBarKind.Suspected, OutageBarKind.Failed],
        BarsOf(Of("consul-clients-miss-a-killed-and-a-frozen-server"), "s3").Select(bar => bar.Kind));

    // s1 is cut off, the leader is killed, and the cut is repaired. s1 and s2 elect nobody, as s1 was removed.
    [Fact]
    public void Two_members_that_find_no_leader_still_lack_one_when_they_meet() =>
        Assert.True(Assert.Single(Of("consul-two-sides-meet-without-a-leader").Interruptions).IsOngoing);

    [Theory]
    [InlineData("consul-frozen-behind-a-repaired-cut", "c4")]
    [InlineData("consul-seconds-after-all-servers-are-killed", "s3")]
    public void A_member_that_may_be_missing_at_the_end_is_drawn_as_unknown(string recording, string name)
    {
        var diagnosis = Of(recording);

        var last = BarsOf(diagnosis, name)[^1];
        Assert.Equal((OutageBarKind.Unknown, diagnosis.State!.At), (last.Kind, last.To));
    }

    // s3 and db1 are cut off, and db1 is killed before the repair.
    [Fact]
    public void The_verdict_of_an_ended_minority_does_not_leave_a_running_member_in_doubt() =>
        Assert.DoesNotContain("state of web1", Of("consul-tails-with-verdicts-of-a-killed-minority").State!.Headline);

    // db1 drops all that it receives.
    [Fact]
    public void A_member_that_accuses_all_others_comes_before_them()
    {
        var diagnosis = Of("consul-tails-of-a-deaf-client");

        Assert.StartsWith("db1 was listed as failed", diagnosis.OngoingFirst[0].Title);
        Assert.Contains("09:42:38, the logs do not tell the state of db1", diagnosis.State!.Headline);
    }

    // n1 takes 400 keys in the 3 s in which it is cut off from its replica n4, and is then killed.
    [Fact]
    public void A_failover_that_is_over_does_not_rule_out_lost_writes() => Assert.Contains(
        "Writes that had not reached n4 when it took over at 10:35:24 are lost. No known line tells whether there "
        + "were any.", Of("redis-replica-misses-the-last-writes").Notes);

    // The disk of s1 is freed at 12:59:20. The leader's tail lacks the line that shows that.
    [Fact]
    public void A_full_disk_does_not_last_once_its_errors_stop()
    {
        var diagnosis = Of("consul-tails-after-a-disk-is-freed");

        Assert.False(diagnosis.State!.HasLostQuorum);
        Assert.Contains("its disk was full", diagnosis.Summary);
    }

    // n2 restarts empty while its primary is down. Its tail has only refused connections.
    [Fact]
    public void A_replica_whose_keys_no_line_shows_may_be_empty() =>
        Assert.Contains("check INFO keyspace before you promote it", Of("redis-tail-of-an-empty-replica").Cautions[0]);

    [Fact]
    public void Tails_that_lack_all_signs_of_a_wipe_do_not_rule_it_out()
    {
        var diagnosis = Of("consul-shortest-tails-of-wiped-servers");

        Assert.Contains("losses of data before that can be missing", diagnosis.Coverage);
        Assert.EndsWith("started again without their data.", Assert.Single(diagnosis.Incidents).Title);
    }

    // The primary was killed 61 s before the verdict.
    [Fact]
    public void The_first_refusal_in_a_tail_gives_only_a_bound_for_the_end_of_a_primary() => Assert.Contains(
        "seems to have ended at least 2.9 s earlier", Of("redis-tail-begins-among-refusals").Interruptions[^1].Text);

    // n5 connects again at 13:36:52. Its old connection, which the log lacks, ends at 13:37:08.
    [Fact]
    public void The_end_of_an_old_connection_is_no_loss_of_a_replica_that_writes_on() => Assert.DoesNotContain(
        "lost the connection to a replica", Of("redis-rotated-before-a-replica-loses-power").State!.Text);

    // s5 leads the larger side of a partition, and steps down only at the repair.
    [Fact]
    public void A_leader_is_not_counted_among_those_that_missed_one_for_the_whole_time() => Assert.Contains(
        "(s5 only from 14:09:0", Of("consul-tails-of-a-repaired-cut-of-five-servers").Interruptions[^1].Text);

    private static List<OutageBar> BarsOf(ClusterDiagnosis diagnosis, string name) =>
        [.. OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == name)];
}
