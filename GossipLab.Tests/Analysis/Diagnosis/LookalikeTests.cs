using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Lines that look like those of a known fault, and have another reason that the logs show too. Recorded from Consul
/// 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class LookalikeTests
{
    // CLUSTER SETSLOT NODE ran on the target first, and 1,000 keys were gone.
    [Fact]
    public void A_primary_that_deletes_the_keys_of_a_slot_is_not_healthy()
    {
        var diagnosis = Of("valkey-slot-is-assigned-before-its-keys-move");

        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
        Assert.Contains("n1 deleted its keys of 1 slot", Assert.Single(diagnosis.DataWarnings));
    }

    // The source writes the same line, and the target has the key.
    [Fact]
    public void Keys_that_are_deleted_after_their_migration_are_not_lost() =>
        Assert.Empty(Of("valkey-slots-are-migrated-atomically").DataWarnings);

    // n4 ended with 1,000 keys. n1 saved 1,500, was killed, and came back with them.
    [Fact]
    public void No_failover_is_offered_to_a_replica_that_is_older_than_the_snapshot()
    {
        var warnings = string.Join(' ', Of("redis-primary-saves-after-its-replica-has-ended").DataWarnings);

        Assert.Contains("n4 had been shut down before n1 saved a snapshot", warnings);
        Assert.DoesNotContain("FORCE", warnings);
    }

    // n2 loses only its nodes.conf. The empty copy is that of n1, whose append-only file was cut.
    [Fact]
    public void The_empty_copy_of_another_shard_is_not_that_of_a_node_with_a_new_id() => Assert.DoesNotContain(
        "A replica has already copied it", Of("redis-power-loss-hits-two-shards").OngoingFirst[0].Advice);

    // n4 is switched from Redis to Valkey. Without its file, it fails on each copy of its primary.
    [Fact]
    public void A_snapshot_of_another_program_is_not_taken_for_a_damaged_one() => Assert.Equal(2,
        Of("valkey-replica-of-redis-cannot-read-its-snapshots").Causes
            .Count(one => one.Advice.Contains("another program or a later version wrote it")));

    // n1 runs a script while n2 is killed, so no majority flags n2 for 27 s.
    [Fact]
    public void A_flag_that_a_script_has_delayed_shows_no_firewall() =>
        Assert.DoesNotContain(Of("redis-script-delays-a-flag").Causes, one => one.Title.Contains("firewall"));

    // All six are killed, and start at the same addresses. n2 has lost its nodes.conf.
    [Fact]
    public void A_new_id_at_the_same_address_is_no_move() =>
        Assert.DoesNotContain(Of("valkey-power-loss-takes-one-id").Causes, one => one.Kind == FaultKind.OldAddresses);

    // n1 was recovered with peers.json. Each log has 10 lines.
    [Fact]
    public void Old_servers_are_not_just_started_beside_a_lone_voter() => Assert.Contains(
        "do not start them with their old data",
        Assert.Single(Of("consul-tails-begin-with-the-election-of-a-lone-voter").Causes).Advice);

    // The space was freed. The leader then replicates to an address that no line names, or removes a server.
    [Theory]
    [InlineData("consul-tails-end-with-the-repair-of-a-disk")]
    [InlineData("consul-tails-with-a-removal-after-a-full-disk")]
    public void A_full_disk_is_only_last_seen_if_Raft_has_gone_on_since(string recording)
    {
        var disk = Assert.Single(Of(recording).Causes, one => one.Kind == FaultKind.DiskWriteFailed);

        Assert.Equal(IncidentStatus.Unknown, disk.Period.Status);
    }

    // Port 8300 is blocked on all servers. The tails do not tie every address to a name.
    [Fact]
    public void Timeouts_to_several_servers_did_not_all_go_to_one() => Assert.DoesNotContain(
        Of("consul-tails-of-three-blocked-ports").Causes, one => one.Title.Contains("All of them went to"));

    // The leave of n5 times out. n3 learns of it after it has listed n5 as failed.
    [Fact]
    public void A_leave_that_one_member_learns_late_was_not_forced() => Assert.DoesNotContain(
        Of("consul-late-leave-is-logged-as-forced").Causes, one => one.Title.Contains("with force-leave"));

    // n2 announces 172.17.0.2 until the end. The logs end 0 and 2 s after the others have accepted that address.
    [Theory]
    [InlineData("consul-logs-end-as-a-wrong-address-is-accepted")]
    [InlineData("consul-logs-end-after-a-wrong-address-is-accepted")]
    public void A_join_at_a_wrong_address_is_no_repair(string recording)
    {
        var incident = Assert.Single(Of(recording).Causes, one => one.Kind == FaultKind.WrongAddress);

        Assert.Equal(IncidentStatus.Unknown, incident.Period.Status);
    }

    // n1 is wiped, elects itself in bootstrap mode, and is joined again.
    [Fact]
    public void Entries_that_a_lone_voter_has_replaced_can_be_all_data() => Assert.Contains(
        "can have replaced all that the cluster had",
        Assert.Single(Of("consul-wiped-bootstrap-server-overwrites-the-others").DataWarnings));

    // n2 and then n3 are started as clients. Only n3 is still a voter.
    [Fact]
    public void A_former_server_that_Raft_has_removed_is_repaired_last()
    {
        var causes = Of("consul-two-servers-return-as-clients").Causes;

        Assert.StartsWith("n2 had been", Assert.Single(causes, one => one.Advice.Contains("servers first")).Title);
    }

    // With cluster-replica-validity-factor 0. A start of n1 then dropped the only copy of 500 keys.
    [Fact]
    public void The_primary_of_an_empty_successor_is_not_just_started()
    {
        var diagnosis = Of("redis-empty-replica-replaces-a-stopped-primary");

        Assert.Contains(diagnosis.DataWarnings, warning => warning.Contains("only the old primary, or a further"));
        Assert.DoesNotContain("start it", diagnosis.OngoingFirst[0].Advice);
    }

    // n2 was importing a slot from n1, and refuses commands until n1 is back.
    [Fact]
    public void A_node_that_refuses_alone_after_a_failover_is_looked_at_first() =>
        Assert.Contains("a slot that it was importing", Of("redis-primary-is-killed-during-a-migration").State?.Text);

    // n5 follows n2, which now has the address of n1.
    [Fact]
    public void A_replica_follows_its_primary_to_the_former_address_of_another()
    {
        var roles = Of("redis-replicas-follow-primaries-that-swap").State!.Roles;

        Assert.Single(roles, member => member.Role == "replica of n2");
    }

    // Half of all packets to n1 are dropped.
    [Fact]
    public void An_accuser_that_others_accuse_too_is_looked_at_first() =>
        Assert.Contains("others accused n1 too", Of("consul-leader-loses-half-of-its-packets").Summary);

    // n3 and n6 give up their slots, are removed and shut down. n2 refuses commands for 6 ms meanwhile.
    [Fact]
    public void A_refusal_of_milliseconds_is_no_divided_network()
    {
        var diagnosis = Of("redis-shard-is-removed");
        var summary = string.Join(' ', diagnosis.Notes.Prepend(diagnosis.Summary));

        Assert.Contains("a slot seems to have had no owner", summary);
        Assert.DoesNotContain("divided", summary);
    }

    [Fact]
    public void A_tail_that_begins_within_a_start_shows_no_outage() =>
        Assert.Empty(Of("valkey-tails-of-a-rolling-restart").Interruptions);

    [Fact]
    public void Servers_that_run_as_clients_are_found_without_their_starts() => Assert.Equal(
        [FaultKind.DemotedServer, FaultKind.DemotedServer],
        Of("consul-tails-of-two-servers-that-run-as-clients").Causes.Select(cause => cause.Kind));

    [Fact]
    public void A_log_with_only_a_rejected_configuration_is_not_called_empty()
    {
        var incidents = Of("consul-tail-has-only-a-rejected-configuration").Incidents;

        Assert.Contains(incidents, incident => incident.Title == "n2 has stopped, and cannot start again.");
        Assert.DoesNotContain(incidents.SelectMany(incident => incident.For),
            evidence => evidence.Text.Contains("is empty", StringComparison.Ordinal));
    }

    [Fact]
    public void A_list_of_names_and_addresses_says_that_they_can_be_the_same() =>
        Assert.Contains("can be the same member", Assert.Single(Of("consul-tails-of-a-rollout-of-tls").Causes).Title);
}
