using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What follows a fault or its repair. The recordings are of Redis 8.8.0 and Valkey 9.1.0, 3 + 3.</summary>
public sealed class RecoveryTests
{
    private const string Cut = "redis-late-verdict-after-cut";
    private const string TwoFrozen = "valkey-two-primaries-wake-up";
    private const string Refused = @"refused commands as of (its last line|their last lines) [^.]+\.";

    [Theory]
    [InlineData("valkey-flag-outlasts-cut", "18:22:02")]
    [InlineData(Cut, "18:27:29")]
    public void A_flag_lasts_until_a_line_clears_it(string log, string copiedAt)
    {
        var diagnosis = Between(log, until: copiedAt);

        Assert.Equal(Absence.StillFlagged, Assert.Single(diagnosis.State!.Absent).Kind); // The log has events.
        Assert.Contains("n1 runs, but is still flagged as failed", diagnosis.State.Text);
        Assert.Matches($"n2, n3, n4 and n6 {Refused} The flag of a primary", diagnosis.State.Text);
        Assert.DoesNotContain("may be down", diagnosis.State.Text);
        Assert.Empty(diagnosis.Notes);
    }

    [Fact]
    public void A_flag_that_no_line_clears_has_no_duration() => Assert.Contains(
        "n1 was flagged as failed at 18:21:43, and no known line clears that. It served again at 18:21:57.",
        EvidenceOf("valkey-flag-outlasts-cut"));

    [Fact]
    public void Nodes_that_clear_a_flag_some_seconds_after_the_first_are_not_suspected() => Assert.Matches(
        @"^At the end of the logs, 18:27:44, n1 runs, but is still flagged as failed \(noticed at 18:27:13\)\. n2 and "
            + $"n4 {Refused} The flag",
        Between(Cut, until: "18:27:45").State?.Text);

    [Fact]
    public void A_verdict_that_arrives_after_the_repair_is_no_incident() =>
        Assert.Equal(FaultKind.Partition, Assert.Single(Between(Cut).Incidents).Kind);

    [Fact]
    public void A_primary_that_restarts_keeps_its_flag() => Assert.Contains(
        "n1 runs, but is still flagged as failed (noticed at 18:35:06). Data may have been lost at 18:35:12. "
            + "One or more shards lost all their keys, if they had any. n2, n3, n4 and n6 refuse commands. The flag",
        Between("redis-flag-outlasts-restart").State?.Text);

    [Fact]
    public void Nodes_that_are_flagged_when_a_cut_ends_are_said_to_run()
    {
        var diagnosis = Between("redis-healthy-nodes-flagged-after-cut");

        Assert.Contains("n3 and n6 run, but are still flagged as failed", diagnosis.State?.Text);
        Assert.Matches($"{Refused} The flag of a primary", diagnosis.State?.Text);
        Assert.All(diagnosis.Incidents, incident => Assert.Contains("although it ran", incident.Title));
    }

    [Fact]
    public void The_restart_of_two_primaries_explains_the_lost_majority_and_leaves_only_a_note_on_their_data() =>
        Assert.StartsWith("Data is lost", Assert.Single(Between("redis-two-primaries-restart").Notes));

    [Fact]
    public void A_majority_that_is_back_shows_that_a_silent_primary_runs()
    {
        var diagnosis = Between(TwoFrozen);

        Assert.Contains("the majority is back, so at least one of n1 and n2 runs again", diagnosis.State?.Text);
        Assert.DoesNotContain("flagged", diagnosis.Summary);
    }

    [Fact]
    public void A_primary_that_waits_to_serve_again_is_no_sign_of_a_network_fault() => Assert.Matches(
        $"n3 {Refused} A primary that has just regained the majority waits",
        Between(TwoFrozen, until: "18:20:00").State?.Text);

    [Fact]
    public void Nodes_that_are_possibly_failing_are_named() => Assert.Contains(
        "6ea85439 (10.82.0.1:6379) and be62cc38 (10.82.0.2:6379) \"possibly failing\"",
        Diagnose(PartsOf($"sequences/{TwoFrozen}")[2..]).Summary);

    [Fact]
    public void A_script_that_was_killed_blocks_no_longer()
    {
        var diagnosis = Between("redis-script-killed");

        Assert.Equal("noticed at 18:22:40, until 18:23:00, now over", $"{Assert.Single(diagnosis.Causes).Period}");
        Assert.Empty(diagnosis.Notes);
    }

    [Theory]
    [InlineData("redis-restarted-replica-stays-replica", "n5", "It has not replicated since its start")]
    [InlineData("valkey-replica-may-not-take-over", "n6", "Check its cluster-replica-no-failover")]
    public void A_replica_that_does_not_take_over_is_all_that_the_notes_tell(string log, string replica, string reason)
    {
        var diagnosis = Between(log);

        var note = Assert.Single(diagnosis.Notes.Except(diagnosis.Cautions));

        Assert.StartsWith($"{replica} may have the only copy", Assert.Single(diagnosis.Cautions));
        Assert.StartsWith($"The replica {replica} runs and cannot reach its primary, but has not taken over.", note);
        Assert.Contains(reason, note);
        Assert.Contains("CLUSTER FAILOVER FORCE", note);
    }

    [Fact]
    public void A_refusal_after_a_restart_is_not_said_to_come_at_once() =>
        Assert.DoesNotContain(EvidenceOf("redis-restarted-replica-stays-replica"), text => text.Contains("at once"));

    [Fact]
    public void A_restart_that_nobody_flagged_has_its_outage_and_its_address()
    {
        var evidence = EvidenceOf("valkey-unflagged-restart-at-new-address");

        Assert.Contains(evidence, text => text.StartsWith("Its replica n5 had lost n1 at 18:24:49, 22.1 s before"));
        Assert.Contains("n1 returned at a new address, 10.82.0.21:6379.", evidence);
    }

    [Fact]
    public void An_empty_copy_at_the_start_of_a_log_may_be_a_loss() => Assert.Contains(
        Between("valkey-unflagged-restart-at-new-address", from: "18:25:12").Notes,
        note => note.StartsWith("n5 copied a primary that had no keys at 18:25:17. That is harmless only"));

    [Fact]
    public void A_failover_counts_from_the_verdict_on_its_primary() => Assert.Contains(
        EvidenceOf("redis-primary-and-other-replica-cut-off"), text => text.Contains("took over at 18:24:37, 1 s"));

    [Fact]
    public void A_primary_that_was_not_replaced_may_have_woken_up()
    {
        var diagnosis = Between("redis-primary-without-replica-wakes-up");

        Assert.Contains("n1 seems to be down", diagnosis.State?.Text);
        Assert.Contains("n1 may be back already", diagnosis.State?.Text);
        Assert.Contains("a hang may be over already", Assert.Single(diagnosis.Causes).Title);
    }

    [Theory]
    [InlineData(Cut, "18:27:45")]
    [InlineData("redis-flag-outlasts-restart", "24")]
    public void An_incident_is_not_over_while_nodes_hold_the_flag(string log, string copiedAt)
    {
        var period = Between(log, until: copiedAt).Incidents[0].Period;

        Assert.Equal(IncidentStatus.Ongoing, period.Status);
        Assert.EndsWith("but still flagged as failed", $"{period}");
    }

    [Fact]
    public void The_evidence_has_the_last_node_that_cleared_a_flag() =>
        Assert.Contains(EvidenceOf(Cut), text => text.StartsWith("Each node clears a flag by itself."));

    [Fact]
    public void An_incident_that_is_dated_by_a_flag_began_earlier() =>
        Assert.Contains(EvidenceOf(Cut), text => text.EndsWith("the fault began before this incident."));

    [Fact]
    public void A_majority_that_is_back_ends_no_incident_of_a_silent_primary() =>
        Assert.All(Between(TwoFrozen).Incidents, one => Assert.Equal(IncidentStatus.Unknown, one.Period.Status));

    [Fact]
    public void A_replica_need_not_take_over_from_a_primary_that_is_flagged_when_a_cut_ends()
    {
        var diagnosis = Between("valkey-two-primaries-cut-off-timeout-5");

        Assert.EndsWith("its primary may be healthy and need no failover.", Assert.Single(diagnosis.Causes).Title);
        Assert.Contains(diagnosis.Others, one => one.Title.StartsWith("n6 was flagged as failed for at least 0.2 s"));
    }

    [Theory]
    [InlineData("valkey-unflagged-restart-at-new-address", "since 18:24:49 at the latest, until 18:25:11, now over")]
    [InlineData("redis-restarted-replica-stays-replica", "noticed at 18:21:41, still going on")]
    public void A_crash_is_dated_by_the_connection_that_its_replica_lost(string log, string period) =>
        Assert.Equal(period, $"{Between(log).Incidents[0].Period}");

    private static List<string> EvidenceOf(string log) =>
        [.. Between(log).Causes.SelectMany(cause => cause.For).Select(evidence => evidence.Text)];

    private static ClusterDiagnosis Between(string log, string from = "00", string until = "24")
    {
        var lines = Read($"sequences/{log}").Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => line.StartsWith("==>") || IsWithin(line.Split(' ')[4]));
        return Diagnose(string.Join('\n', lines) + "\n");

        bool IsWithin(string time) => string.CompareOrdinal(time, from) >= 0 && string.CompareOrdinal(time, until) < 0;
    }
}
