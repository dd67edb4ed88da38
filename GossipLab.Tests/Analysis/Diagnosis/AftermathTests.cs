using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// What is over reads as over, and what lasts comes with a way out. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class AftermathTests
{
    private const string AllServersKilled = "consul-all-servers-killed-after-other-faults";
    private const string Survivors = "redis-survivors-of-two-primaries";
    private const string WrongKey = "consul-wrong-key-while-a-server-starts";
    private const string CannotSend = "consul-quorum-lost-while-others-cannot-send";
    private const string BlockedTwice = "valkey-failover-is-blocked-twice";
    private const string Rejecting = "valkey-firewall-rejects-a-primary-without-a-log";

    [Fact]
    public void A_probe_that_fails_as_the_verdict_arrives_is_no_second_failure()
    {
        var diagnosis = Of(AllServersKilled);

        var lasting = Assert.Single(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.EndsWith("at about the same time: s1, s2 and s3. A machine that is down or paused leaves the same "
            + "lines, and so does a hang behind a cut.", lasting.Title);
        Assert.Contains("lost their quorum", diagnosis.State!.Headline);
    }

    [Fact]
    public void A_block_of_the_port_of_Raft_is_over_when_the_leader_replicates_there_again()
    {
        var block = Assert.Single(Of(AllServersKilled).Incidents, one => one.Kind == FaultKind.BlockedRaft);

        Assert.Equal(IncidentStatus.Over, block.Period.Status);
        Assert.EndsWith("Each of these ports was reached again by 07:59:48.", block.Title);
    }

    [Fact]
    public void The_times_in_which_members_found_no_leader_go_beyond_those_that_are_proved()
    {
        var diagnosis = Of(AllServersKilled);

        Assert.All(diagnosis.TimesWithoutLeader, period => Assert.NotNull(period.Until));
        Assert.Contains(diagnosis.Interruptions, one => one is { IsOngoing: true, LastMiss: not null });
    }

    [Fact]
    public void A_leader_is_also_missed_in_a_time_that_is_told_as_its_end() => Assert.NotNull(
        Of(AllServersKilled).Interruptions
            .Single(one => one.Text.Contains("stepped down at 07:59:04", StringComparison.Ordinal)).LastMiss);

    [Fact]
    public void A_warning_that_ends_with_a_restart_is_not_called_unexplained() =>
        Assert.Contains("around the return of a member", Of("consul-rolling-restart-and-leave").Summary);

    [Fact]
    public void An_address_is_not_that_of_a_node_whose_log_has_another() =>
        Assert.DoesNotContain("can belong to r5", Of(Survivors).State!.Text);

    [Fact]
    public void Writes_cannot_be_rescued_from_a_node_that_has_copied_its_successor() => Assert.Contains(
        Of(Survivors).DataWarnings,
        warning => warning.EndsWith("gone by the time r3 had copied r6 at 07:59:49.", StringComparison.Ordinal));

    [Theory]
    [InlineData("redis8-replicas-lasting-partition",
        "copy its files. Until then, do not repair a cut that lasts, nor start a successor that is down.")]
    [InlineData("redis8-replicas-partition", "it dropped them as it rejoined at 10:34:59.")]
    public void The_writes_of_a_primary_behind_a_cut_can_be_rescued_until_it_rejoins(string log, string end) =>
        Assert.EndsWith(end, Assert.Single(Diagnose(Read($"redis/{log}")).DataWarnings));

    [Fact]
    public void Without_a_majority_of_the_primaries_the_advice_tells_how_to_serve_again() => Assert.Matches(
        "^Without a majority of the primaries, no replica takes over.* copy the data files .*\n"
        + ".* compare its snapshot .*\n"
        + "Before any takeover.*\nDo not start .* TAKEOVER there.*\nThen start n1 and n2 again",
        Assert.Single(Of("valkey-two-primaries-killed-with-keys").Causes).Advice);

    [Fact]
    public void An_empty_log_can_be_an_excerpt_that_begins_after_the_report_of_a_cut() =>
        Assert.Contains("otherwise its node can be cut off", Of("valkey-logs-without-ids").Summary);

    [Fact]
    public void A_block_in_both_directions_is_over_when_each_port_was_reached_again()
    {
        var block = Assert.Single(Of(WrongKey).Causes, one => one.Kind == FaultKind.BlockedRaft);

        Assert.EndsWith("until 08:38:56 at the latest, now over", block.Period.ToString());
        Assert.StartsWith("If it recurs: Open the port", block.Advice);
    }

    [Fact]
    public void A_server_that_starts_and_lists_a_member_has_not_accepted_its_key() => Assert.Contains(
        Of(WrongKey).Causes, one => one is { Kind: FaultKind.KeyMismatch, Period.Status: IncidentStatus.Ongoing });

    [Fact]
    public void The_warnings_of_a_refused_name_are_no_further_fault() =>
        Assert.Empty(Of("consul-wiped-client-is-not-registered").Cautions);

    [Fact]
    public void Without_a_quorum_the_advice_is_to_start_the_servers() => Assert.StartsWith(
        "Start each server that is down", Of(AllServersKilled).OngoingFirst[0].Advice);

    [Fact]
    public void Refused_connections_alone_can_come_from_a_firewall()
    {
        var diagnosis = Of(Rejecting);

        Assert.Contains("seems to be down", diagnosis.State!.Headline);
        Assert.EndsWith("A firewall that rejects connections looks the same.", diagnosis.OngoingFirst[0].Title);
    }

    [Fact]
    public void A_request_for_a_failover_that_has_timed_out_is_no_planned_failover() => Assert.Contains(
        Of(Rejecting).Causes, one => one.Kind == FaultKind.PlannedFailover && one.Period.ToString() == "at 08:36:35");

    [Fact]
    public void Freezes_that_are_minutes_apart_are_not_told_as_one() => Assert.Contains(
        Of(Rejecting).Causes, one => one.Title.StartsWith("v1 stood still more than once", StringComparison.Ordinal));

    [Fact]
    public void A_shutdown_with_a_failover_needs_no_other_procedure() => Assert.EndsWith(
        "If you planned it, that explains this.",
        Assert.Single(Of("valkey-shutdown-with-failover").Causes, one => one.Kind == FaultKind.Shutdown).Advice);

    [Fact]
    public void Valkey_tells_that_a_node_was_forgotten() => Assert.Contains(
        "CLUSTER FORGET was run for an id of n3 on n1, n2, n5 and n6", Of("valkey-node-is-forgotten").State!.Text);

    [Fact]
    public void A_late_verdict_on_a_server_that_was_shut_down_is_no_second_incident() => Assert.DoesNotContain(
        Of("consul-shutdown-while-others-cannot-send").Others,
        one => one.Title.StartsWith("s3 was listed as failed", StringComparison.Ordinal));

    [Fact]
    public void A_server_that_was_removed_does_not_replace_one_that_was_shut_down() => Assert.Contains(
        "Start it again", Of(CannotSend).OngoingFirst.First(one => one.Kind == FaultKind.Shutdown).Advice);

    [Fact]
    public void Members_that_cannot_send_are_drawn_as_cut_off()
    {
        var diagnosis = Of(CannotSend);

        var lasting = OutageBar.Of(diagnosis).Where(bar => bar.To == diagnosis.State!.At)
            .ToLookup(bar => bar.Kind, bar => diagnosis.Log.Members[bar.Member].Name);
        Assert.Equal(["c1", "s1"], lasting[OutageBarKind.CutOff].Order());
        Assert.Equal(["s3"], lasting[OutageBarKind.Failed]);
    }

    [Fact]
    public void A_member_that_has_left_does_not_hide_a_fault_from_the_headline() => Assert.EndsWith(
        "But an incident was still seen at 09:04:25, involving c1 and s1.",
        Of("consul-side-that-cannot-send").State!.Headline);

    [Fact]
    public void While_nodes_refuse_commands_the_advice_is_to_start_those_that_are_down() => Assert.Contains(
        Of("redis-both-nodes-of-a-shard-down").Causes,
        one => one.Advice.Contains("Then start what is down", StringComparison.Ordinal));

    [Fact]
    public void A_primary_that_rejoins_by_a_partial_resynchronization_has_lost_no_write() => Assert.DoesNotContain(
        Of("redis-bus-of-a-primary-is-blocked").DataWarnings,
        warning => warning.Contains("was cut off", StringComparison.Ordinal));

    [Fact]
    public void The_end_of_a_leader_is_told_also_if_it_was_missed_before_its_port_refused() => Assert.StartsWith(
        "s2, the leader, was missed by most servers from 09:28:28 on, and had ended by 09:28:37, and no election",
        Of("consul-new-leader-killed-beside-a-firewall").Interruptions[0].Text);

    [Fact]
    public void A_verdict_on_a_dead_server_does_not_prolong_the_firewall_of_its_author() => Assert.EndsWith(
        "until 09:28:49 at the latest, now over",
        Of("consul-firewall-removed-beside-a-dead-server").Causes
            .Single(one => one.Kind == FaultKind.SendRefused).Period.ToString());

    [Fact]
    public void A_replica_that_cannot_take_over_twice_has_two_incidents() => Assert.Equal(
        ["noticed at 09:39:57, until 09:40:08, now over", "noticed at 09:44:17, until 09:44:19, now over"],
        Of(BlockedTwice).Incidents.Where(one => one.Title.Contains("r2 did not take over", StringComparison.Ordinal))
            .Select(one => $"{one.Period}"));

    [Fact]
    public void A_replication_that_timed_out_is_still_told_after_its_repair() => Assert.Contains(
        Of(BlockedTwice).Notes, note => note.Contains("until a timeout at 09:41:38", StringComparison.Ordinal));

    [Fact]
    public void An_old_failure_without_a_cause_does_not_hide_a_replication_that_is_broken_now() => Assert.Contains(
        "The connection of r4 to its primary at 10.58.2.3:6379 has timed out",
        Of("valkey-tails-of-a-replication-timeout").State!.Text);

    [Fact]
    public void A_server_that_returns_after_its_removal_has_no_vote_at_first() => Assert.Contains(
        "srv1 was added to Raft without a vote at 16:22:33", Of("consul-killed-and-wiped").State!.Text);

    [Fact]
    public void A_server_that_was_promoted_after_its_return_has_its_vote() =>
        Assert.DoesNotContain("s3 was added to Raft", Of("consul-shutdown-while-others-cannot-send").State!.Text);
}
