using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Several members that restart at about the same time, of which some do not get back. Recorded from Consul 1.7.3,
/// Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class CommonRestartTests
{
    // All six move, and n4 gets the address of its primary n1. CLUSTER MEET repaired it.
    [Fact]
    public void A_node_that_nobody_finds_after_a_common_move_does_not_make_the_others_missing()
    {
        var diagnosis = Of("redis-replica-gets-the-address-of-its-primary");

        Assert.Empty(diagnosis.Others);
        var incident = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.OldAddresses);
        Assert.StartsWith("n1 restarted with the others.", incident.Title);
        Assert.Contains("CLUSTER MEET", incident.Advice);
    }

    [Fact]
    public void A_replica_at_the_address_of_its_primary_dials_itself() => Assert.Contains(
        "n4 started at 10.0.0.11:6379, the saved address of its primary, and dialed itself.",
        Of("redis-replica-gets-the-address-of-its-primary").Causes.Select(one => one.Title));

    // All six move. After CLUSTER MEET only n6 has master_link_status:down.
    [Fact]
    public void A_replica_that_dials_on_after_a_repair_is_the_incident_that_lasts()
    {
        var incidents = Of("redis-replica-dials-on-after-a-meet").Incidents;

        var incident = Assert.Single(incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.StartsWith("n6 still dials 10.0.0.13:6379", incident.Title);
    }

    // n5 won 3 s after these logs end, and n2 then dropped the last copy of its keys.
    [Fact]
    public void A_replica_with_the_keys_of_another_shard_is_stopped_before_it_wins()
    {
        var diagnosis = Of("valkey-replica-of-another-shard-seeks-votes");

        var incident = Assert.Single(diagnosis.Incidents);
        Assert.Contains("Stop n5 now", incident.Advice);
        Assert.DoesNotContain("no replica takes over", incident.Title);
        Assert.Empty(diagnosis.State!.Absent);
    }

    // That advice was followed here, and n2 kept its keys.
    [Fact]
    public void A_taken_address_is_over_when_the_others_find_the_primary_while_its_replica_is_stopped()
    {
        var causes = Of("valkey-misled-replica-is-stopped-before-a-meet").Causes;

        var incident = Assert.Single(causes, one => one.Kind == FaultKind.TakenAddress);
        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
    }

    // With cluster-require-full-coverage no. At the end, 5,461 slots belong to the old id of n1.
    [Fact]
    public void The_slots_of_a_wiped_shard_stay_unserved_although_no_node_refuses_commands()
    {
        var diagnosis = Of("redis-wiped-shard-joins-without-full-coverage");

        Assert.True(Assert.Single(diagnosis.Interruptions).IsOngoing);
        Assert.Equal(IncidentStatus.Ongoing, diagnosis.OngoingFirst[0].Period.Status);
    }

    // The new n4 follows the new n1, which has no slots.
    [Fact]
    public void No_failover_is_advised_to_a_replica_that_was_wiped_with_its_primary() => Assert.Contains(
        "no failover helps", Of("redis-wiped-replica-follows-its-wiped-primary").OngoingFirst[0].Advice);

    // Two members drop all packets to the other three, until the end. One of the two restarts.
    [Theory]
    [InlineData("consul-server-restarts-behind-a-local-firewall")]
    [InlineData("consul-client-restarts-behind-a-local-firewall")]
    public void A_member_that_still_cannot_send_after_its_restart_was_not_reached_again(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Equal(2, diagnosis.State!.Absent.Count);
        Assert.DoesNotContain("reached again", Assert.Single(diagnosis.Causes).Title);
    }

    // n2 runs as n2b for 40 s. Its log begins with its last start.
    [Fact]
    public void An_agent_that_gets_its_former_name_back_shares_no_address()
    {
        var diagnosis = Of("consul-server-gets-its-former-name-back");

        Assert.DoesNotContain(diagnosis.Causes, one => one.Kind == FaultKind.WrongAddress);
        Assert.Contains("n2 has had the address of n2b", diagnosis.State?.Text);
    }

    [Fact]
    public void A_conflict_is_over_when_all_that_knew_the_old_address_have_restarted() => Assert.All(
        Of("consul-servers-move-and-restart-again").Causes.Where(one => one.Kind == FaultKind.NameConflict)
            .Select(one => one.Period.Status).DefaultIfEmpty(IncidentStatus.Unknown),
        status => Assert.Equal(IncidentStatus.Over, status));

    [Fact]
    public void A_moved_server_is_not_back_because_a_server_that_has_restarted_too_lists_it() => Assert.Contains(
        "n2 (noticed at 14:05:58) are listed as failed", Of("consul-servers-move-before-each-is-accepted").State?.Text);

    [Fact]
    public void Votes_that_a_leader_keeps_refusing_point_to_a_removal_from_Raft() => Assert.Contains(
        "The leader keeps refusing to vote for n2", Of("consul-removal-is-in-a-log-that-is-gone").State?.Text);
}
