using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Repairs that work only in part, fail, or cost data. Recorded from Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class IncompleteRepairTests
{
    // n1 took 1,500 writes without cluster mode, and had none of them after its return.
    [Fact]
    public void Writes_to_a_node_without_cluster_mode_are_said_to_be_dropped()
    {
        const string Recording = "redis-primary-takes-writes-without-cluster-mode";

        Assert.Contains("export what clients have written", CopiedAt(Recording, "16:50:55").Causes[0].Advice);
        Assert.Contains("was dropped when it became a replica", Assert.Single(Of(Recording).Causes).Title);
    }

    // Read as one node, n4 and n5 would seem to copy an empty primary twice.
    [Fact]
    public void The_first_copies_of_two_nodes_with_one_id_are_no_loss() =>
        Assert.Empty(Of("redis-replica-starts-with-the-id-of-another").DataWarnings);

    [Fact]
    public void A_primary_that_the_others_meet_again_after_its_reset_is_not_outside() => Assert.Contains(
        "n1 was reset, and is back without slots", Of("valkey-primary-is-met-again-after-a-soft-reset").State?.Text);

    [Fact]
    public void The_logs_of_the_others_do_not_pass_as_healthy_after_such_a_reset()
    {
        var lines = LinesOf("sequences/valkey-primary-is-met-again-after-a-soft-reset");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Author != "n1")));

        Assert.Contains("has reported other slots than the others have for it", diagnosis.Summary);
    }

    // n5 reaches no server. The firewall of n3, which it had met too, is repaired.
    [Fact]
    public void A_client_that_fails_at_all_servers_keeps_an_incident_of_its_own() => Assert.StartsWith(
        "Look at the firewall of n5:",
        Of("consul-client-stays-blocked-after-a-server-is-repaired").OngoingFirst[0].Advice);

    [Fact]
    public void The_last_failure_at_a_repaired_server_is_dated() => Assert.Contains(
        Of("consul-one-of-two-rejecting-servers-is-repaired").Interruptions,
        one => one.Text.Contains("Those to n2 last failed at", StringComparison.Ordinal));

    [Fact]
    public void An_address_without_a_route_is_over_once_its_member_starts_at_another() => Assert.All(
        Of("consul-unrouted-address-is-corrected").Incidents,
        incident => Assert.Equal(IncidentStatus.Over, incident.Period.Status));

    [Fact]
    public void No_port_is_blamed_if_the_WAN_pool_misses_only_servers_that_run_as_clients() => Assert.DoesNotContain(
        Of("consul-two-servers-restart-as-clients-in-pod-logs").Causes, cause => cause.Kind == FaultKind.SecondPool);

    // n1 committed a write at 16:51:13, while the others found no leader.
    [Fact]
    public void Servers_without_a_vote_do_not_show_that_there_was_no_leader() => Assert.Contains(
        Of("consul-moved-leader-takes-the-other-votes").Interruptions,
        one => one.Text.Contains("15.1 s: n1, the leader, stepped down at 16:51:17", StringComparison.Ordinal));

    [Fact]
    public void A_missing_leader_has_a_next_step_when_all_incidents_are_over() => Assert.Contains(
        Of("consul-leader-steps-down-as-a-moved-server-returns").Notes,
        note => note.StartsWith("No fault that lasts explains the missing leader", StringComparison.Ordinal));

    [Fact]
    public void After_a_failed_recovery_the_advice_does_not_mix_the_two_ways() =>
        Assert.StartsWith("Choose one way", Of("consul-peers-file-has-a-wrong-id").OngoingFirst[0].Advice);

    // With the right id, the same recovery brought writes back.
    [Fact]
    public void A_recovery_without_the_own_id_is_told_as_failed() => Assert.Contains(
        Of("consul-peers-file-has-a-wrong-id").Cautions,
        text => text.StartsWith("The recovery of n1 has failed", StringComparison.Ordinal));

    // n5 has a wrong token, and n2 has lost its own. n1 had the same error for a moment, before the ACLs were set up.
    [Fact]
    public void Agents_that_restart_without_the_right_token_are_named()
    {
        var cause = Assert.Single(Of("consul-client-restarts-with-a-wrong-token").Causes);

        Assert.Equal(FaultKind.AccessDenied, cause.Kind);
        Assert.StartsWith("The ACLs deny internal requests of n2 and n5.", cause.Title);
    }

    // n1 was wiped and bootstrapped while n2 and n3 were down. After their return, stale reads gave other keys there.
    [Fact]
    public void Old_servers_that_join_a_new_cluster_get_a_warning_of_different_keys() => Assert.Contains(
        "can now have different keys", Assert.Single(Of("consul-old-servers-join-a-new-cluster").DataWarnings));

    // These steps brought the old key back on all five agents.
    [Fact]
    public void Before_their_return_the_advice_keeps_their_data() => Assert.Contains(
        "To get the old keys back, stop n1",
        CopiedAt("consul-old-servers-join-a-new-cluster", "17:10:15").OngoingFirst[0].Advice);

    [Fact]
    public void A_rejection_is_over_when_the_agent_is_accepted_under_another_name() => Assert.Equal(
        IncidentStatus.Over,
        Of("consul-clone-takes-the-name-after-the-id").Causes.Single(one => one.Title.Contains("node id of n4"))
            .Period.Status);

    [Fact]
    public void A_server_that_runs_as_a_quiet_client_is_not_missing()
    {
        var diagnosis = Of("consul-server-returns-as-a-quiet-client");

        Assert.Empty(diagnosis.State!.Absent);
        Assert.Empty(diagnosis.Others);
    }

    // The cluster stayed down until CLUSTER MEET.
    [Fact]
    public void A_takeover_that_nobody_notices_leads_to_a_meet() => Assert.Contains(
        Of("redis-forgotten-replica-takes-over").Notes,
        note => note.Contains("look for n4 in CLUSTER NODES", StringComparison.Ordinal));

    [Fact]
    public void A_primary_that_is_learned_again_is_no_longer_flagged() =>
        Assert.Empty(Of("redis-forgotten-primary-is-learned-again").State!.Absent);

    [Fact]
    public void Logs_that_swap_their_ids_are_both_named_when_they_are_set_aside() => Assert.Contains(
        Of("valkey-nodes-swap-their-volumes").Notes,
        note => note.Contains("Its files, n1 and n5, share the ids", StringComparison.Ordinal));

    [Fact]
    public void A_primary_is_not_back_because_another_node_answers_at_its_address() =>
        Assert.Contains("n1 has left or was shut down", Of("redis-node-without-a-log-takes-an-address").State!.Text);

    // TAKEOVER then worked, and kept the keys.
    [Fact]
    public void A_forced_failover_is_not_advised_again_after_the_primary_was_forgotten()
    {
        var diagnosis = Of("redis-forced-failover-after-a-forget");

        Assert.Contains(diagnosis.Cautions, text => text.Contains("it does not know its primary"));
        Assert.Contains("FORCE can be denied too", diagnosis.OngoingFirst[0].Advice);
    }

    [Fact]
    public void A_primary_that_was_reset_is_not_said_to_have_the_lost_writes() => Assert.DoesNotContain(
        Of("valkey-failover-is-forced-after-a-reset").Incidents, one => one.Title.Contains("may still have them"));

    [Fact]
    public void A_damaged_file_of_members_has_a_remedy() =>
        Assert.Contains("add the node as a new replica", Of("redis-corrupted-state").OngoingFirst[0].Advice);

    [Fact]
    public void Two_damaged_servers_of_three_get_the_steps_of_a_recovery_until_it_is_done()
    {
        const string Recording = "consul-survivor-recovers-beside-two-damaged-servers";

        Assert.Contains("Then stop n1, write raft/peers.json", CopiedAt(Recording, "17:43:02").OngoingFirst[0].Advice);
        Assert.DoesNotContain("Too few voters are left", Of(Recording).OngoingFirst[0].Advice);
    }

    [Fact]
    public void Two_servers_with_the_same_wrong_data_center_do_not_differ() => Assert.All(
        Of("consul-two-servers-change-their-data-center").Causes,
        cause => Assert.EndsWith("than n1, n4 and n5.", cause.Title));
}
