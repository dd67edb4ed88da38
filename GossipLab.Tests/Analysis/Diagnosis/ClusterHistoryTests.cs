using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Clusters that have run for weeks: machines were replaced, and logs were rotated. The lines are those of Consul
/// 1.7.3, Redis 8.8.0 and Valkey 9.1.0, and the calm times between their events were lengthened to days.
/// </summary>
public sealed class ClusterHistoryTests
{
    [Fact]
    public void A_start_after_nothing_but_snapshots_is_a_restart()
    {
        var diagnosis = Of("redis-power-failure-after-a-rotation");

        Assert.Equal(6, Assert.Single(diagnosis.Causes).Members.Count);
        Assert.Contains("restarted from a snapshot", Assert.Single(diagnosis.DataWarnings));
    }

    [Fact]
    public void Logs_that_all_begin_with_a_restart_are_not_healthy() => Assert.Contains(
        "every log begins with a restart",
        Diagnose(TextOf(LongLogs.DayOf("redis-power-failure-after-a-rotation", 2))).Summary);

    [Fact]
    public void A_full_disk_shows_in_logs_without_any_line_about_members() => Assert.StartsWith(
        "n2 could not save a snapshot at", Assert.Single(Of("redis-only-snapshots-on-a-full-disk").Interruptions).Text);

    // A process writes the role of a primary until it has read its saved state.
    [Fact]
    public void A_replica_that_fails_to_start_is_no_primary() =>
        Assert.DoesNotContain("was a primary", Of("valkey-replica-cannot-start-again").State?.Text);

    [Fact]
    public void A_node_that_was_retired_has_no_part_in_a_later_loss_of_the_majority()
    {
        var diagnosis = Of("valkey-lost-majority-and-a-retired-node");

        Assert.Matches("^At the end of the logs, [^,]*, n2 and n4 are down.*n1 has left", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Incidents, incident => incident.Title.StartsWith("n1 "));
    }

    [Fact]
    public void Nodes_that_went_weeks_ago_hide_no_fault_of_today()
    {
        var diagnosis = Of("redis-retired-nodes-and-a-wrong-password");

        Assert.Equal(FaultKind.ReplicationBroken, diagnosis.OngoingFirst[0].Kind);
        Assert.Contains(
            "Another incident is still going on, involving n6. n7 and n8 joined as new nodes after n4 had failed.",
            diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("time zone"));
    }

    [Fact]
    public void A_list_of_members_that_lacks_a_failed_node_suggests_its_removal()
    {
        var log = Parse(Read("sequences/redis-retired-nodes-and-a-wrong-password"));
        var rows = log.Members.Where(member => member.Name is not ("n4" or "n5"))
            .Select(member => new MemberListRow(member.OwnNames[^1], "", Trouble: null));

        var diagnosis = ClusterDiagnosis.Of(log with { Listed = [.. rows] });

        Assert.Contains("The list of members lacks n4, which suggests a removal.", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_node_that_rejoined_after_its_old_id_was_flagged_needs_no_repair() =>
        Assert.DoesNotContain(Of("redis-reimaged-weeks-ago").Notes, note => note.Contains("noaddr"));

    [Fact]
    public void A_rotated_file_that_is_read_after_the_current_one_is_no_step_of_the_clock()
    {
        var older = LongLogs.DayOf("consul-four-days", 28).Select(line => ($"{line.Author}.log.1", line.Text));
        var current = LongLogs.DayOf("consul-four-days", 29).Select(line => ($"{line.Author}.log", line.Text));

        Assert.DoesNotContain(Diagnose(TextOf(current), TextOf(older)).Notes, note => note.Contains("time goes back"));
    }

    [Fact]
    public void Servers_that_were_replaced_are_not_missing_and_count_for_no_quorum()
    {
        var diagnosis = Of("consul-replaced-servers-and-a-block");

        Assert.True(diagnosis.State?.HasLostQuorum);
        Assert.Equal([Absence.Retired, Absence.Retired], diagnosis.State!.Absent.Select(one => one.Kind));
        Assert.Equal(FaultKind.BlockedRaft, Assert.Single(diagnosis.Incidents, one => one.Period.Until is null).Kind);
    }

    [Fact]
    public void A_line_about_a_reused_address_is_about_the_member_that_had_it_then() => Assert.Equal(
        [
            "Connections to the port of Raft timed out between srv2 and srv4. All of them went to srv4.",
            "srv3 stopped. Raft then had srv4 in place of srv3.",
        ],
        Of("consul-new-server-at-an-old-address").OngoingFirst.Select(incident => incident.Title));

    [Fact]
    public void Packets_from_the_address_of_a_former_member_can_be_those_of_a_new_one() => Assert.StartsWith(
        "web2, or a new member at its former address, has another encryption key",
        Of("consul-wrong-key-at-an-old-address").OngoingFirst[0].Title);

    [Fact]
    public void A_node_whose_first_id_was_rotated_away_is_known_by_its_address()
    {
        var diagnosis = Of("valkey-replica-replaced-after-a-rotation");

        Assert.Contains("n6 is back under a new id", diagnosis.State?.Headline);
        Assert.All(diagnosis.Incidents, incident => Assert.Equal(IncidentStatus.Over, incident.Period.Status));
    }

    [Fact]
    public void A_log_that_begins_with_refusals_does_not_show_that_nobody_was_flagged() =>
        Assert.Contains("seems to be down", Of("redis-refusals-after-a-rotation").State?.Headline);

    [Fact]
    public void A_log_that_has_long_been_empty_has_no_part_in_a_loss_of_the_majority()
    {
        var diagnosis = Of("valkey-lost-majority-and-an-empty-log");

        Assert.Contains(", n2 and n3 seem to be down", diagnosis.State?.Headline);
        Assert.Equal(IncidentStatus.Ongoing, Assert.Single(diagnosis.Causes).Period.Status);
    }

    [Fact]
    public void An_empty_log_among_logs_with_only_snapshots_is_named() =>
        Assert.Contains("Nothing was written by n5", Of("redis-only-snapshots-and-an-empty-log").Summary);

    [Fact]
    public void The_only_member_that_misses_others_may_be_cut_off() => Assert.EndsWith(
        "only srv1 misses srv3 and web-b: it may itself be cut off.",
        Of("consul-cut-off-before-a-rotation").State?.Headline);

    [Fact]
    public void A_leader_from_before_the_logs_that_steps_down_is_in_the_headline() => Assert.EndsWith(
        "srv1 stepped down as the leader at 10:09:08, and these logs have no election since, so writes may fail.",
        Of("consul-step-down-after-a-rotation").State?.Headline);

    [Fact]
    public void Failed_requests_show_in_logs_without_any_line_about_members() => Assert.StartsWith(
        "Requests of web-d failed", Assert.Single(Of("consul-only-failed-requests").Incidents).Title);

    [Fact]
    public void The_headline_has_failed_requests_and_not_the_check_of_a_service()
    {
        var diagnosis = Of("consul-failed-requests-and-a-failing-service");

        Assert.EndsWith("was still seen at 2026-12-21 09:08:50, involving web-d.", diagnosis.State?.Headline);
        Assert.Single(diagnosis.Incidents, incident => incident.Period.Status != IncidentStatus.Over);
    }

    [Fact]
    public void A_replica_that_fails_to_load_its_snapshot_is_no_primary() =>
        Assert.DoesNotContain("was a primary", Of("valkey-replica-cannot-load-its-snapshot").State?.Text);

    [Fact]
    public void A_rejected_client_is_not_back_when_it_meets_another_client()
    {
        var causes = Of("consul-clone-meets-another-client").Causes;

        var rejection = Assert.Single(causes, cause => cause.Kind == FaultKind.Rejected);
        Assert.Equal(IncidentStatus.Ongoing, rejection.Period.Status);
    }

    [Fact]
    public void The_original_of_a_clone_has_no_new_name() =>
        Assert.DoesNotContain("new name", Of("consul-original-of-a-clone-is-wiped").Summary);

    [Fact]
    public void A_pipeline_of_a_leader_that_has_just_failed_to_write_is_no_repair() => Assert.All(
        Of("consul-all-disks-are-full").Causes, cause => Assert.Equal(IncidentStatus.Ongoing, cause.Period.Status));

    [Fact]
    public void A_replication_that_has_timed_out_is_in_the_headline() =>
        Assert.Contains("check whether clients reach that port, and the network between the two nodes",
            Of("redis-link-to-a-replica-is-cut").State?.Headline);

    [Fact]
    public void An_earlier_quick_restart_does_not_hide_a_server_that_stays_down() =>
        Assert.True(Of("consul-power-failure-after-a-rolling-restart").State?.HasLostQuorum);

    [Theory]
    [InlineData("n2 failed to start at 19:37:58")]
    [InlineData("Requests of n4 failed")]
    public void A_failed_start_and_few_failed_requests_are_reported(string words) => Assert.Contains(
        Of("consul-failed-start-and-a-blocked-client").Incidents, incident => incident.Title.Contains(words));

    [Fact]
    public void A_node_whose_new_process_cannot_read_its_state_does_not_hang() => Assert.Equal(
        "n3 has stopped, and cannot start again.",
        Assert.Single(Of("redis-failed-start-after-a-kill").Causes, one => one.Kind != FaultKind.NodeReset).Title);

    [Fact]
    public void A_reserved_name_is_no_longer_an_incident_after_its_member_has_left()
    {
        var causes = Of("consul-failed-requests-and-a-failing-service").Causes;

        var rejection = Assert.Single(causes, cause => cause.Kind == FaultKind.Rejected);
        Assert.Equal(IncidentStatus.Over, rejection.Period.Status);
    }
}
