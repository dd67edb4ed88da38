using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members come, go and move between the faults, on Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class ChangingClusterTests
{
    [Fact]
    public void A_member_that_joins_later_does_not_take_the_cause_from_an_earlier_cut()
    {
        var diagnosis = Of("consul-client-joins-after-a-cut");

        Assert.Contains(diagnosis.Causes, cause => cause.Title == "n1 was cut off from all others.");
        Assert.Empty(diagnosis.Others);
    }

    [Fact]
    public void Members_that_had_left_before_a_fault_do_not_change_its_cause()
    {
        const string Recording = "consul-two-members-are-cut-off-separately";
        const string Prefix = "    2026-12-31T21:40:52.917Z [INFO]  agent.server.serf.lan: serf: EventMember";
        var churn = Enumerable.Range(100, 30)
            .Select(host => $"{Prefix}Join: web{host} 10.61.0.{host}\n{Prefix}Leave: web{host} 10.61.0.{host}\n");
        var text = Read($"sequences/{Recording}");

        var diagnosis = Diagnose(text.Insert(text.IndexOf(Prefix, StringComparison.Ordinal), string.Concat(churn)));

        Assert.Equal(36, diagnosis.Log.MemberCount);
        Assert.Equal(Of(Recording).Summary, diagnosis.Summary);
    }

    [Fact]
    public void The_failure_of_a_new_id_is_not_dated_by_that_of_the_old_one() =>
        Assert.Contains("n6 seems to be down (noticed at 05:39:06).", Of("valkey-new-id-fails-too").State!.Headline);

    [Fact]
    public void Refusals_at_the_old_address_date_the_end_of_a_node_that_has_moved()
    {
        var crash = Assert.Single(Of("valkey-primary-is-killed-and-moved").Incidents);

        Assert.StartsWith("since 05:36:39", $"{crash.Period}");
        Assert.Empty(crash.Against);
    }

    [Fact]
    public void A_spare_node_that_joined_before_a_failure_can_be_the_replacement() => Assert.Equal(
        IncidentStatus.Unknown, Assert.Single(Of("redis-spare-replaces-a-replica").Incidents).Period.Status);

    [Fact]
    public void Two_servers_that_were_replaced_together_need_not_be_started() => Assert.DoesNotContain(
        Of("consul-two-of-five-servers-are-replaced").State!.Absent, one => one.Kind == Absence.Down);

    [Fact]
    public void The_refusal_of_one_reset_replica_calls_for_no_forced_failover() => Assert.DoesNotContain(
        Of("redis-replica-is-reset-beside-two-kills").Incidents, one => one.Advice.Contains("FAILOVER FORCE"));

    [Fact]
    public void A_client_that_was_forced_out_comes_after_the_faults_that_need_work()
    {
        var incidents = Of("consul-server-is-rebuilt-as-a-client").OngoingFirst;

        Assert.Equal(FaultKind.DemotedServer, incidents[0].Kind);
        Assert.Contains("It was removed with force-leave at 06:09:47.", incidents[1].Title);
    }

    [Fact]
    public void The_start_of_a_former_server_as_a_client_shows_that_it_had_crashed() => Assert.Contains(
        Of("consul-server-is-rebuilt-as-a-client").Causes, cause => cause.Title.StartsWith("n5 restarted"));

    [Fact]
    public void A_second_replica_that_waits_after_an_earlier_failover_has_lost_no_vote() => Assert.Contains(
        "it had to wait after its attempt in an earlier failover",
        Of("redis-two-failovers-of-one-shard").Causes.Single(one => one.Kind == FaultKind.FailoverBlocked).Title);

    [Fact]
    public void A_removed_node_does_not_wait_to_rejoin_because_another_one_returns() =>
        Assert.Contains("n1 was reset, and is outside the cluster", Of("redis-removal-before-a-cut").State!.Text);

    [Fact]
    public void A_replica_that_wins_in_its_new_shard_before_its_first_copy_has_none_of_the_keys() => Assert.Contains(
        "n2 took over at 06:48:21 without the keys of that shard",
        Assert.Single(Of("valkey-migrated-replica-wins-without-keys").DataWarnings));

    [Fact]
    public void Servers_that_crash_after_the_cluster_has_grown_were_not_replaced() => Assert.Equal(
        [Absence.Down, Absence.Down], Of("consul-grows-and-two-servers-crash").State!.Absent.Select(one => one.Kind));

    [Fact]
    public void A_loss_of_data_stays_in_the_answer_when_its_primary_is_drained_and_removed() => Assert.Contains(
        "n7 at 06:46:18 restarted without saved keys",
        Assert.Single(Of("valkey-emptied-primary-is-drained").DataWarnings));

    [Fact]
    public void A_takeover_without_keys_after_a_move_on_request_is_found_in_rotated_logs() => Assert.Contains(
        "n3 took over at 07:08:52 without the keys", Assert.Single(Of("valkey-moved-replica-wins").DataWarnings));

    [Fact]
    public void A_kill_does_not_explain_the_earlier_refusal_of_a_removed_node() =>
        Assert.DoesNotContain("can have taken the majority", Of("redis-kill-after-a-shard-is-retired").State!.Text);

    [Fact]
    public void No_takeover_is_advised_once_only_a_removed_node_refuses_commands() => Assert.DoesNotContain(
        Of("redis-takeover-after-a-shard-is-retired").Incidents, one => one.Advice.Contains("TAKEOVER"));

    [Fact]
    public void A_late_election_still_tells_which_of_two_silent_nodes_was_the_primary() => Assert.Contains(
        Of("valkey-moved-replica-wins").Causes.Single(cause => cause.Title.StartsWith("n2 ")).For,
        evidence => evidence.Text.StartsWith("Failover: the replica n3"));

    [Fact]
    public void Redis_shows_a_move_on_request_only_by_the_role_in_one_line() => Assert.Contains(
        "n5 took over at 07:34:29 without the keys", Assert.Single(Of("redis-moved-replica-wins").DataWarnings));

    [Fact]
    public void The_replica_of_a_primary_that_had_restarted_can_have_the_only_copy() => Assert.Contains(
        Of("redis-freeze-beside-a-shutdown-without-its-log").Cautions,
        note => note.StartsWith("n5 and n6 may have the only copy"));

    [Fact]
    public void A_removed_server_that_is_back_in_the_gossip_need_not_be_back_in_Raft() =>
        Assert.Contains("No known line adds srv3 to Raft again", Of("consul-server-killed-then-moved").State!.Text);

    [Fact]
    public void The_slots_of_a_primary_that_is_shut_down_fail_before_it_is_flagged()
    {
        var state = Of("valkey-primary-is-retired-with-slots").State!.Text;

        Assert.Contains("n4 was a primary when it was shut down", state);
        Assert.DoesNotContain("n8 was a primary", state);
    }

    [Fact]
    public void The_simulation_of_a_cause_leaves_out_members_that_had_left_before()
    {
        var diagnosis = Of("consul-shrinks-before-a-cut");
        var cut = diagnosis.Causes.Single(cause => cause.Kind == FaultKind.Partition);

        Assert.Equal(9, diagnosis.Log.MemberCount);
        Assert.Equal(6, LogReplay.Build(diagnosis, cut, TimeSpan.Zero)!.Scenario.Nodes);
    }

    [Fact]
    public void A_request_in_a_rotated_log_of_Valkey_tells_the_address_of_its_node() => Assert.Contains(
        "(n1) refuses connections, but still ran", Of("valkey-new-replica-behind-a-firewall").State!.Text);

    [Theory]
    [InlineData("valkey-primary-dies-behind-a-firewall", "n1 seems to be down (noticed at 09:19:22)")]
    [InlineData("redis-primary-dies-after-a-replica-is-retired", "n1 is down (since 09:16:31 at the latest)")]
    public void A_retired_replica_is_not_the_primary_that_fails_later(string sample, string state) =>
        Assert.Contains(state, Of(sample).State!.Text);
}
