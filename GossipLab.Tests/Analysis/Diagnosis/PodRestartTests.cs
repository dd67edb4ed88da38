using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Members that return as pods do: at a new address or at that of another, with their data or without, and with a log
/// that begins at the start. Recorded from Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class PodRestartTests
{
    // The clients found no server until one of them was told to join 10.61.0.21.
    [Fact]
    public void Clients_that_seek_wiped_servers_at_their_old_addresses_are_told_to_join()
    {
        var diagnosis = Of("consul-wiped-servers-move-away-from-their-clients");

        var incident = Assert.Single(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.Equal(FaultKind.OldAddresses, incident.Kind);
        Assert.Contains("Tell n4 and n5 to join 10.61.0.21.", incident.Advice);
    }

    // Nothing is blocked. The servers elect a leader 19 s after these logs end.
    [Fact]
    public void Timeouts_at_the_old_address_of_a_server_need_no_repair()
    {
        var text = Of("consul-servers-move-in-turn").State?.Text;

        Assert.Contains("Raft still dials the old address of n1 and n2.", text);
        Assert.DoesNotContain("repair", text);
    }

    // n3 and n2 were shut down with SIGTERM.
    [Fact]
    public void A_log_that_begins_at_the_new_address_shows_a_move_but_no_crash()
    {
        var diagnosis = Of("consul-servers-move-in-logs-since-each-start");

        Assert.Contains(diagnosis.Causes, one => one.Title.StartsWith("n3 started at the new address 10.9.0.13"));
        Assert.DoesNotContain(diagnosis.Causes, one => one.Title.Contains("crash or a kill came first"));
        Assert.DoesNotContain("repair that first", diagnosis.State?.Text);
    }

    // n1 is killed, and the client n5 restarts at its address.
    [Fact]
    public void A_client_at_the_address_of_a_dead_server_has_never_been_a_server()
    {
        var diagnosis = Of("consul-client-gets-the-address-of-a-server");

        Assert.Equal("n1 stopped.", Assert.Single(diagnosis.Incidents).Title);
    }

    // Raft still needs the vote of the old n3, so no leader is ever elected.
    [Fact]
    public void A_server_that_moves_without_its_data_needs_a_recovery_if_no_leader_follows()
    {
        var incident = Of("consul-two-servers-are-wiped-and-move").OngoingFirst[0];

        Assert.NotEqual(IncidentStatus.Over, incident.Period.Status);
        Assert.Contains("n3 came back without the state of Raft", incident.Title);
        Assert.Contains("peers.json", incident.Advice);
    }

    // The machines of n2 and n3 are still off.
    [Fact]
    public void The_only_running_server_is_not_blamed_for_its_timeouts() => Assert.StartsWith(
        "The logs of n2 and n3 end before that: look first whether they run.",
        Of("consul-one-server-starts-after-a-power-failure").OngoingFirst[0].Advice);

    [Fact]
    public void An_agent_that_has_lost_the_vote_on_its_name_needs_a_restart() => Assert.Contains(
        Of("consul-moved-client-quits-the-gossip").Causes,
        one => one.Title.Contains("It quit the gossip at 13:15:24") && one.Advice.StartsWith("Restart n5"));

    // n2 is killed at 13:24:42, before the others have accepted its address.
    [Fact]
    public void A_refused_member_whose_log_ends_may_have_ended() => Assert.StartsWith(
        "First look whether the process of n2 runs", Of("consul-moved-server-is-killed-again").OngoingFirst[0].Advice);

    // The log of n3 ends just before the clients miss its old address: a follower has nothing more to write.
    [Fact]
    public void A_quiet_server_whose_old_address_fails_has_not_stopped() => Assert.DoesNotContain(
        CopiedAt("consul-wiped-servers-move-and-one-client-restarts", "13:50:49").State!.Absent,
        one => one.Kind == Absence.Down);

    [Fact]
    public void A_client_that_finds_the_moved_servers_does_not_end_the_outage_of_another() => Assert.Contains(
        "Tell n5 to join 10.7.0.21.", Of("consul-wiped-servers-move-and-one-client-restarts").OngoingFirst[0].Advice);

    // n3 restarts with -advertise=10.9.9.9, and still answers at its real address.
    [Fact]
    public void An_agent_that_gets_no_answers_at_its_announced_address_is_no_second_agent()
    {
        var diagnosis = Of("consul-wrong-address-in-a-log-since-the-start");

        Assert.Equal(5, diagnosis.Log.MemberCount);
        Assert.Contains(diagnosis.Causes, one => one.Kind == FaultKind.WrongAddress);
    }

    [Fact]
    public void A_start_at_the_address_that_the_others_list_ends_a_conflict() => Assert.Contains(
        Of("consul-wrong-address-is-taken-back").Causes,
        one => one is { Kind: FaultKind.NameConflict, Period.Status: IncidentStatus.Over });

    // The link of n1 is down from 13:44:08 on.
    [Fact]
    public void A_removed_server_that_joins_only_itself_is_not_back()
    {
        var diagnosis = Of("consul-removed-server-starts-behind-a-cut");

        Assert.Contains("n1 was started again, but has not rejoined", diagnosis.State?.Headline);
        Assert.StartsWith("n1 reached no other member at its start.", diagnosis.OngoingFirst[0].Title);
    }

    [Fact]
    public void Wiped_servers_need_a_recovery_also_without_the_log_of_the_last_leader() => Assert.Contains(
        "peers.json", Of("consul-two-wiped-servers-in-logs-since-each-start").OngoingFirst[0].Advice);

    // A kill of the leader then cost the quorum.
    [Fact]
    public void A_server_at_the_former_address_of_a_client_can_lack_its_vote() => Assert.Contains(
        "n3 was added to Raft without a vote", Of("consul-server-and-client-swap-addresses").State?.Text);

    [Fact]
    public void A_cut_does_not_last_once_the_others_hear_of_the_new_address() =>
        Assert.Equal(FaultKind.NameConflict, Of("consul-server-moves-away-from-a-cut").OngoingFirst[0].Kind);

    // n2 wakes up at 13:43:03, and hears of the election of n3, which is dead by then.
    [Fact]
    public void A_leader_that_wakes_up_reports_no_new_election() => Assert.Contains(
        Of("consul-old-leader-wakes-after-its-successor-is-killed").Interruptions,
        one => one.Text.Contains("n3, the leader, had ended by 13:42:38, and n1 was elected at 13:43:51"));

    [Fact]
    public void A_corrected_key_has_no_effect_beside_a_keyring_file() => Assert.StartsWith(
        "n2 ignored the configured key", Of("consul-keyring-outlasts-the-corrected-key").Causes[0].Advice);

    // n1 is killed, and n6, a replica of n3, restarts at its address. Nobody flags n1.
    [Fact]
    public void A_primary_whose_address_another_node_has_taken_is_down()
    {
        var diagnosis = CopiedAt("redis-replica-gets-the-address-of-a-primary", "13:21:34");

        Assert.Contains("n1 is down", diagnosis.State?.Headline);
        Assert.Contains("Do not fail over to n4", diagnosis.OngoingFirst[0].Advice);
        Assert.Contains(diagnosis.Interruptions, one => one.IsOngoing && one.Text.Contains("the slots of n1"));
    }

    // After a forced failover to n4 and the start of n1, both have only the keys of n3.
    [Fact]
    public void A_copy_of_another_shard_is_a_loss_although_it_has_keys() => Assert.Contains(
        "n4 dropped its keys at 13:21:19, and copied n6, a node of another shard",
        Assert.Single(Of("redis-replica-gets-the-address-of-a-primary").DataWarnings));

    // n2 restarts at the address of n1.
    [Fact]
    public void A_replica_that_follows_its_primary_to_a_used_address_keeps_that_primary()
    {
        var diagnosis = Of("redis-primary-gets-the-address-of-another");

        var replica = diagnosis.State!.Roles.Single(one => diagnosis.Log.Members[one.Member].Name == "n5");
        Assert.Equal("replica of n2", replica.Role);
    }

    // n4 and then its primary n1 return empty and join. Their old ids are flagged after that.
    [Fact]
    public void A_flag_on_an_old_id_is_none_on_the_node_that_has_joined_under_a_new_one()
    {
        var diagnosis = CopiedAt("valkey-shard-is-wiped-in-turn", "13:21:38");

        Assert.Contains("are back under new ids", diagnosis.State?.Headline);
        Assert.Contains("The old id of n1 is flagged as failed.", diagnosis.State?.Text);
        Assert.StartsWith("No known replica of that primary has keys", diagnosis.OngoingFirst[0].Advice);
    }

    [Fact]
    public void The_warning_about_a_wiped_shard_outlasts_the_new_assignment_of_its_slots() => Assert.Contains(
        "only their old volumes or a backup have the keys",
        Assert.Single(Of("valkey-shard-is-wiped-in-turn").DataWarnings));

    [Fact]
    public void Empty_nodes_beside_flagged_ids_without_a_replica_may_be_a_wiped_shard() => Assert.Contains(
        "Data may have been lost at 13:12:23. That can be all keys of a shard.",
        Of("redis-wiped-shard-in-logs-since-each-start").State?.Headline);

    [Fact]
    public void A_log_with_nothing_but_a_rejected_configuration_is_that_of_a_failed_start()
    {
        var diagnosis = Of("valkey-log-has-only-a-rejected-configuration");

        Assert.Contains("The last start of n4 failed with an error.", diagnosis.State?.Text);
        Assert.Contains("Correct the configuration with which n4 cannot start.", diagnosis.Causes[0].Advice);
    }

    // n1 waits at its shutdown until n5 has woken up and has all writes. That log is missing.
    [Fact]
    public void A_replica_whose_connection_outlasts_its_freeze_has_met_its_primary_again() =>
        Assert.Empty(Of("redis-frozen-replica-catches-up-before-a-shutdown").DataWarnings);

    // n2 was reached at 10.61.0.21 until all nodes moved.
    [Fact]
    public void An_address_that_a_node_has_left_again_was_no_wrong_one() => Assert.Equal(
        FaultKind.OldAddresses, Assert.Single(Of("valkey-one-node-moves-and-then-all").Causes).Kind);

    // n2 restarts at a new address, and announces the old one until 13:44:59.
    [Fact]
    public void A_primary_that_its_replica_does_not_reach_after_a_restart_is_an_incident_without_any_flag()
    {
        var incident = CopiedAt("redis-moved-primary-announces-its-old-address", "13:44:54").OngoingFirst[0];

        Assert.Equal(IncidentStatus.Ongoing, incident.Period.Status);
        Assert.StartsWith("n5 could not connect to its primary n2 at 10.0.0.12:6379", incident.Title);
    }

    // n3 listens only on loopback for 25 s.
    [Fact]
    public void A_primary_that_ran_unreached_between_two_planned_restarts_was_not_healthy() => Assert.Equal(
        FaultKind.ReplicationBroken, Assert.Single(Of("redis-primary-binds-to-loopback-for-a-while").Causes).Kind);

    // n4 is flagged until its first attempt to follow n1.
    [Fact]
    public void A_primary_in_protected_mode_is_named_by_a_replica_that_has_just_returned() => Assert.Contains(
        "it is in protected mode", Of("redis-successor-is-in-protected-mode").OngoingFirst[0].Advice);

    // The three replicas are wiped. Commands are refused only once n1 is killed.
    [Fact]
    public void Empty_nodes_are_no_wiped_shard_if_another_node_has_caused_the_outage() =>
        Assert.Empty(Of("redis-replicas-are-wiped-before-a-kill").DataWarnings);

    // n2 restarts without cluster mode, and its replica copies it before it takes over.
    [Fact]
    public void A_replica_that_has_connected_again_had_lost_its_connection() => Assert.DoesNotContain(
        Of("valkey-replica-copies-a-primary-without-cluster-mode").Causes,
        one => one.Title.Contains("had lost no connection"));

    // As "gzip --keep" leaves them.
    [Fact]
    public void A_packed_copy_beside_a_log_is_no_further_member()
    {
        var reader = new ClusterLogReader();
        var logs = LinesOf("sequences/redis-primary-gets-the-address-of-another").GroupBy(line => line.Author);
        foreach (var (own, ending) in logs.SelectMany(own => new[] { (own, "log"), (own, "log.gz") }))
        {
            reader.BeginFile($"{own.Key}.{ending}");
            reader.Append(string.Join('\n', own.Select(line => line.Text)));
        }

        Assert.Equal(["n1", "n2", "n3", "n4", "n5", "n6"],
            reader.Finish().Members.Where(member => member.HasFile).Select(member => member.Name));
    }
}
