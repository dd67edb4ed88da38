using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Commands of an administrator leave lines like those of a fault. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class AdministrationTests
{
    [Fact]
    public void A_slot_without_an_owner_is_no_fault_of_the_network()
    {
        var diagnosis = Of("valkey-slot-deleted");

        var cause = Assert.Single(diagnosis.Incidents);
        Assert.Equal(FaultKind.UnassignedSlots, cause.Kind);
        Assert.Equal(IncidentStatus.Ongoing, cause.Period.Status);
        Assert.DoesNotContain("network", diagnosis.State!.Text);
    }

    [Fact]
    public void Logs_with_only_warnings_lack_the_verdicts_and_so_do_not_show_slots_without_an_owner()
    {
        var lines = LinesOf("sequences/valkey-replica-shut-down-as-a-primary-is-cut-off");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Text.Contains(" # "))));

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Kind == FaultKind.UnassignedSlots);
    }

    [Fact]
    public void A_node_that_alone_lacks_a_slot_does_not_make_the_cluster_unavailable()
    {
        var effect = Assert.Single(Of("valkey-slot-deleted-at-its-owner").Interruptions);

        Assert.StartsWith("r1 has been unable to serve commands", effect.Text);
    }

    [Fact]
    public void A_primary_that_Valkey_was_told_to_forget_is_named_and_is_not_down()
    {
        var diagnosis = Of("valkey-running-primary-forgotten");

        Assert.Empty(diagnosis.State!.Absent);
        Assert.EndsWith("CLUSTER FORGET had just been run for r1.", Assert.Single(diagnosis.Incidents).Title);
    }

    [Theory]
    [InlineData("redis-running-primary-forgotten")]
    [InlineData("redis-forgotten-primary-returns-after-a-minute")]
    public void A_majority_that_refuses_and_flags_nobody_has_probably_forgotten_a_primary(string recording)
    {
        var diagnosis = Of(recording);

        var incident = Assert.Single(diagnosis.Incidents);
        Assert.Equal(FaultKind.UnassignedSlots, incident.Kind);
        Assert.Contains("looks the same if the other primaries missed each other too", incident.Title);
        Assert.Empty(diagnosis.State!.Absent);
    }

    [Fact]
    public void With_one_refusing_primary_a_forgotten_one_looks_like_a_lost_majority_and_the_answer_says_so()
    {
        var lines = LinesOf("sequences/redis-running-primary-forgotten").Where(line => line.Author != "r3");

        var diagnosis = Diagnose(TextOf(lines));

        Assert.Contains("were told to forget looks the same", Assert.Single(diagnosis.Incidents).Title);
        Assert.Contains("CLUSTER INFO then shows fewer than 16384 slots assigned", diagnosis.State!.Details);
    }

    [Fact]
    public void A_cluster_that_has_forgotten_a_running_replica_is_not_healthy()
    {
        var diagnosis = Of("valkey-running-replica-forgotten");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.StartsWith("CLUSTER FORGET was run for r5", diagnosis.Summary);
    }

    [Fact]
    public void A_node_that_is_flagged_after_its_reset_was_not_cut_off()
    {
        var diagnosis = Of("valkey-primary-reset");

        var cause = Assert.Single(diagnosis.Incidents);
        Assert.Equal(FaultKind.NodeReset, cause.Kind);
        Assert.Equal(Absence.Reset, Assert.Single(diagnosis.State!.Absent).Kind);
        Assert.DoesNotContain(cause.For, evidence => evidence.Text.Contains("cluster-node-timeout"));
    }

    [Fact]
    public void A_reset_is_over_when_the_node_serves_again_under_its_new_id()
    {
        var diagnosis = Of("valkey-replica-reset-and-added-again");

        Assert.Equal(IncidentStatus.Over, Assert.Single(diagnosis.Incidents).Period.Status);
        Assert.Equal(Absence.Replaced, Assert.Single(diagnosis.State!.Absent).Kind);
    }

    [Fact]
    public void An_empty_primary_has_to_be_stopped_before_the_replica_with_the_last_copy_starts()
    {
        var diagnosis = Of("redis-empty-primary-beside-its-ended-replica");

        Assert.Contains("stop the node with the new id before you start", Assert.Single(diagnosis.Cautions));
        Assert.StartsWith("If it was a primary and no replica has taken over, stop it", diagnosis.Incidents[0].Advice);
    }

    [Fact]
    public void A_planned_restart_whose_start_fails_gets_no_all_clear()
    {
        var incidents = Of("consul-start-during-its-own-shutdown").Incidents;

        var shutdown = Assert.Single(incidents, one => one.Kind == FaultKind.Shutdown);
        Assert.StartsWith("Start c1 again once its old process has ended", shutdown.Advice);
        Assert.DoesNotContain("that explains this", shutdown.Advice);
    }

    [Fact]
    public void The_report_of_an_old_election_does_not_stand_for_one_that_follows_within_seconds()
    {
        var effects = Of("consul-old-election-just-before-a-new-one").Interruptions;

        Assert.Contains(effects, one => one.Text.EndsWith("stepped down at 11:14:23, and s2 was elected at 11:14:33."));
    }

    [Fact]
    public void A_leave_that_one_server_takes_for_a_failure_is_no_earlier_fault() => Assert.Equal(
        "c1 was shut down and restarted. Others saw it leave; s3 took that for a failure.",
        Assert.Single(Of("consul-leave-taken-for-a-failure-then-restart").Incidents).Title);

    [Fact]
    public void A_server_that_is_started_again_as_a_client_has_restarted() => Assert.Collection(
        Of("consul-server-returns-as-a-client").Causes,
        cause => Assert.StartsWith("s2 was shut down and restarted", cause.Title),
        cause => Assert.StartsWith("s2 had been a server", cause.Title));

    [Fact]
    public void A_running_server_that_was_removed_from_Raft_is_named() => Assert.Contains(
        "s2 was removed from Raft on request", Of("consul-running-peer-removed").State!.Details);

    [Fact]
    public void Servers_that_all_return_empty_have_lost_the_data() => Assert.StartsWith(
        "Data is lost if s1, s2 and s3 are all the servers", Assert.Single(Of("consul-all-wiped").DataWarnings));

    [Fact]
    public void A_name_that_two_agents_use_is_not_repaired_by_a_leave() => Assert.StartsWith(
        "Give the agent of the log c3 a name of its own",
        Assert.Single(Of("consul-second-agent-of-one-name").Causes, one => one.Kind == FaultKind.Rejected).Advice);
}
