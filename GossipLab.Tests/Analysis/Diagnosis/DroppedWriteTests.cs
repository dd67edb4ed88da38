using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a failover or a recovery costs: recordings of Redis 8.8.0, Valkey 9.1.0 and Consul 1.7.3.</summary>
public sealed class DroppedWriteTests
{
    // n2 and n3 were frozen and replaced. Only n3 acknowledged a SET when it woke up, and its successor lacks that.
    private const string Frozen = "redis-frozen-primary-takes-a-write";

    [Fact]
    public void A_former_primary_that_is_ahead_of_its_successor_has_lost_writes() =>
        Assert.Contains("connected to n6 at 02:39:36 had changes", Assert.Single(Of(Frozen).DataWarnings));

    [Theory]
    [InlineData(14, 0)]
    [InlineData(6 * 14, 0)]
    [InlineData(14 + 37, 0)]
    [InlineData(29, 1)]
    [InlineData(1000 * 14, 1)]
    public void A_lead_that_pings_and_a_shutdown_account_for_is_no_loss(int bytes, int warnings)
    {
        var text = Read($"sequences/{Frozen}").Replace("ID was 852,", $"ID was {809 + bytes},");

        Assert.Equal(warnings, Diagnose(text).DataWarnings.Count);
    }

    [Fact]
    public void The_effect_of_a_failover_tells_how_long_the_primary_had_been_gone() =>
        Assert.Contains(Of(Frozen).Interruptions,
            one => one.Text.Contains("n1 had refused the connections of its replica for at least 5.8 s"));

    [Fact]
    public void A_late_failover_also_calls_for_saving_the_primary_behind_the_cut() => Assert.Contains(
        Of("redis-replica-returns-without-its-primary").DataWarnings, text => text.Contains("n2, a primary, was cut"));

    [Fact]
    public void A_replica_that_has_restarted_too_does_not_show_that_a_snapshot_was_complete() => Assert.Contains(
        Of("redis-rotated-before-a-shard-restarts").Notes, note => note.StartsWith("n4 restarted from a snapshot"));

    [Fact]
    public void A_crash_report_ties_a_log_to_the_primary_that_is_then_replaced() =>
        Assert.StartsWith("n2 crashed", Assert.Single(Of("redis-crash-beside-an-empty-log").Incidents).Title);

    [Fact]
    public void A_replica_that_has_taken_over_has_only_a_former_primary() =>
        Assert.Contains("the former primary of n5", Of("redis-tails-of-a-takeover").State?.Headline);

    [Fact]
    public void Suspicions_from_behind_a_cut_leave_the_headline_when_their_author_hears_the_majority() =>
        Assert.DoesNotContain("possibly failing", Of("valkey-rotated-before-a-cut-and-a-kill").State?.Headline);

    [Fact]
    public void A_shutdown_is_not_fine_if_the_next_start_cannot_load_the_data() => Assert.Contains(
        Diagnose(Read("journals/redis-replica-with-a-damaged-file")).Causes,
        one => one.Advice.StartsWith("The start after it has failed"));

    [Fact]
    public void A_former_primary_that_needs_a_copy_may_have_lost_writes_to_a_successor_without_a_log() =>
        Assert.Contains(Of("valkey-successor-without-a-log").Notes, note => note.StartsWith("n1 was replaced as"));

    [Theory]
    [InlineData("redis-replica-is-shut-down-before-a-kill", "The files of n4 may have the only copy")]
    [InlineData("redis-wiped-primary-of-an-ended-replica", "stop the node with the new id before you start")]
    public void A_replica_that_is_down_can_have_the_last_copy(string recording, string caution) =>
        Assert.Contains(Of(recording).Cautions, text => text.Contains(caution));

    [Fact]
    public void The_restart_of_another_node_does_not_hide_a_primary_that_refused_until_a_takeover() =>
        Assert.Contains("10.44.0.2:6379 may be down", Of("redis-takeover-before-a-failed-start").State?.Headline);

    [Theory]
    [InlineData("consul-election-on-full-disks", FaultKind.DiskWriteFailed)]
    [InlineData("consul-owner-of-a-copied-id-is-killed", FaultKind.Rejected)]
    public void A_fault_that_stops_writes_is_not_over_without_a_sign_of_its_repair(string recording, FaultKind kind) =>
        Assert.Equal(IncidentStatus.Unknown, Of(recording).Causes.Single(one => one.Kind == kind).Period.Status);

    [Fact]
    public void A_wiped_node_gets_neither_a_third_id_nor_the_replica_of_another_shard()
    {
        var diagnosis = Of("valkey-wiped-node-beside-two-missing-logs");

        Assert.DoesNotContain("the same as n1", diagnosis.State?.Text);
        Assert.DoesNotContain(diagnosis.Cautions, text => text.Contains("If n6 was a replica of n1"));
    }

    [Fact]
    public void A_crash_behind_a_cut_does_not_begin_a_rolling_restart() =>
        Assert.Equal(3, Of("redis-three-crashes-after-a-cut").Causes.Count(one => one.Title.Contains("a crash or")));

    [Theory]
    [InlineData("consul-wiped-servers-with-new-logs", "Data is lost if n1, n2 and n3 are all")]
    [InlineData("consul-wiped-servers-without-one-log", "Data is lost unless it is still on n3")]
    [InlineData("consul-old-voters-outvote-a-recovery", "Data may be lost: n2 came back with its old data")]
    public void Servers_that_begin_another_history_get_a_warning(string recording, string start) =>
        Assert.StartsWith(start, Assert.Single(Of(recording).DataWarnings));

    [Fact]
    public void A_change_of_the_voters_is_void_once_the_old_ones_have_elected_a_leader() =>
        Assert.DoesNotContain("without a vote", Of("consul-old-voters-outvote-a-recovery").State?.Text);

    [Fact]
    public void An_election_seconds_after_the_loss_of_most_servers_shows_a_recovery()
    {
        var diagnosis = Of("consul-quick-recovery-without-its-log");

        Assert.DoesNotContain("writes fail", diagnosis.State?.Text);
        Assert.Contains("do not start them with their old data", diagnosis.Causes[0].Advice);
    }

    [Fact]
    public void A_frozen_server_that_has_ended_cannot_be_continued() => Assert.Contains(
        Of("consul-frozen-then-killed").Causes, one => one.Advice.StartsWith("Start the server again"));

    [Theory]
    [InlineData(FaultKind.Shutdown)]
    [InlineData(FaultKind.StoppedProcess)]
    public void Servers_that_ended_in_different_ways_are_not_to_be_started_beside_a_new_leader(FaultKind kind)
    {
        var causes = Of("consul-recovery-without-the-log-of-the-leader").Causes;

        Assert.Contains("do not start them with their old data", Assert.Single(causes, one => one.Kind == kind).Advice);
    }

    // n2 closes the connection of its frozen replica n6, takes 100 keys, and saves them at its shutdown.
    [Fact]
    public void A_primary_that_ran_without_its_replica_can_have_the_only_copy() => Assert.Matches(
        "n6 took over at 01:31:06, but n2 had run without it from 01:30:45 on.* Copy its files before it runs again",
        Assert.Single(Of("redis-primary-shuts-down-without-its-replica").DataWarnings));

    // Only the failover loses a write.
    [Fact]
    public void The_headline_does_not_call_a_loss_the_last_if_a_failover_follows() => Assert.EndsWith(
        "at 01:22:04. One or more shards lost all their keys, if they had any. No known line tells whether the "
            + "failover at 01:23:03 lost any.",
        Of("redis-failover-after-an-empty-start").State?.Headline);

    // n1 restarts from an old snapshot, and stays primary. The tail lacks that start.
    [Fact]
    public void A_replica_that_is_ahead_shows_no_failover() => Assert.Contains(
        Of("redis-tails-of-a-restart-from-a-snapshot").DataWarnings,
        warning => warning.Contains("after a failover or a restart from a snapshot"));

    // n1 is cut off with 100 keys that no other node has. The log of n3, which declares it failed, is missing.
    [Fact]
    public void A_primary_behind_a_cut_gets_its_warning_from_a_verdict_that_others_repeat() => Assert.Contains(
        Of("redis-cut-primary-without-the-log-of-the-verdict").DataWarnings,
        warning => warning.Contains("n1, a primary, was cut off"));

    // n1 takes 100 keys behind a cut link, and its replica is forced to take over. The link works again 11 s later.
    [Fact]
    public void A_primary_that_drops_its_keys_for_an_unseen_successor_is_not_healthy()
    {
        var diagnosis = Of("valkey-primaries-after-a-forced-failover");

        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("n1 was replaced as primary, and dropped its keys"));
    }
}
