using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What the lines of a primary and of its replica tell about each other. Redis 8.8.0, Valkey 9.1.0.</summary>
public sealed class ShardStateTests
{
    [Fact]
    public void Nodes_that_all_crashed_are_one_incident_although_they_start_seconds_apart() => Assert.StartsWith(
        "6 members were probably down at the same time",
        Assert.Single(Of("redis-all-killed-and-started-in-turn").Incidents).Title);

    [Fact]
    public void Nodes_that_are_killed_one_by_one_were_not_down_together() => Assert.Contains(
        "restarted one after the other", Assert.Single(Of("redis-each-killed-and-started-in-turn").Incidents).Title);

    [Fact]
    public void A_primary_is_to_be_started_before_a_replica_that_lacks_its_last_writes_returns()
    {
        var caution = Assert.Single(Of("redis-primary-shut-down-while-its-replica-is-cut-off").Cautions);

        Assert.StartsWith("r5, a replica of r1, may lack its last writes.", caution);

        // With Redis 8.8.0, the stale replica won in 2 of 2 runs in which only the restarted primary had reported that.
        Assert.Contains("bring r5 back only when all other primaries report cluster_state:ok.", caution);
    }

    [Fact]
    public void A_full_copy_after_a_short_break_is_told_although_it_has_keys() => Assert.Contains(
        Of("redis-primary-without-a-log-restarts-empty").Notes,
        note => note.StartsWith("n4 lost its primary at 14:24:53, and replaced all its keys"));

    [Theory]
    [InlineData("valkey-primaries-at-their-limit-of-clients", "n5 does not complete its synchronization.")]
    [InlineData("redis-replica-cannot-store-its-copy", "n5 does not complete its synchronization.")]
    public void A_replica_that_reaches_its_primary_but_gets_no_data_is_not_healthy(string recording, string title)
    {
        var diagnosis = Of(recording);

        Assert.Equal(DiagnosisVerdict.Explained, diagnosis.Verdict);
        Assert.StartsWith(title, diagnosis.Incidents[0].Title);
        Assert.Equal(FaultKind.ReplicationBroken, diagnosis.Incidents[0].Kind);
        Assert.NotEqual(IncidentStatus.Over, diagnosis.Incidents[0].Period.Status);
    }

    [Fact]
    public void A_verdict_that_begins_the_log_of_a_node_that_woke_up_is_no_new_failure() => Assert.DoesNotContain(
        Of("redis-log-begins-with-old-verdicts").Incidents, one => one.Title.StartsWith("n2 stood still"));

    [Fact]
    public void Logs_at_the_level_warning_do_not_show_a_lost_majority() =>
        Assert.Contains("r1 was missing while others refused commands", Of("redis-at-the-level-warning").Summary);

    [Theory]
    [InlineData("redis-primary-is-still-loading", "r1 was flagged as failed after a start, and seems to be still")]
    [InlineData("valkey-primary-loaded-for-long", "r1 was flagged as failed while it loaded its data after a start")]
    public void A_primary_that_loads_for_longer_than_the_timeout_neither_hangs_nor_fails_its_replica(
        string recording, string title)
    {
        var incident = Assert.Single(Of(recording).Incidents);

        Assert.Equal(FaultKind.SlowLoad, incident.Kind);
        Assert.StartsWith(title, incident.Title);
    }

    [Fact]
    public void Rotated_logs_that_have_only_the_lines_of_an_outage_tell_of_it() => Assert.EndsWith(
        "n1, n3, n4 and n5 still refuse commands.", Of("valkey-shard-lost-after-a-rotation").State!.Headline);

    [Fact]
    public void An_empty_log_is_not_that_of_a_primary_that_came_back_as_a_replica() =>
        Assert.DoesNotContain("n4", Assert.Single(Of("redis-empty-log-beside-a-missing-one").Incidents).Title);

    [Fact]
    public void A_node_that_only_an_empty_log_points_to_has_that_reservation() => Assert.StartsWith(
        "Only an empty log points to n2 and n6:", Of("valkey-shard-lost-after-a-rotation").State!.Details);

    [Fact]
    public void A_failed_id_that_most_nodes_have_forgotten_counts_as_removed() => Assert.Equal(
        Absence.Removed, Assert.Single(Of("valkey-host-replaced-and-forgotten").State!.Absent).Kind);

    [Fact]
    public void A_wrong_password_is_not_the_first_thing_to_repair_once_the_primary_has_ended() =>
        Assert.Equal("n1 stopped.", Of("redis-primary-ends-after-refusing-a-password").OngoingFirst[0].Title);

    [Fact]
    public void A_node_of_Valkey_that_gets_no_connection_of_the_cluster_bus_is_not_healthy()
    {
        var incident = Assert.Single(Of("valkey-incoming-bus-is-blocked").Incidents);

        Assert.Equal(FaultKind.BlockedTcp, incident.Kind);
        Assert.StartsWith("n2 reached other nodes that did not connect to it", incident.Title);
    }

    [Fact]
    public void A_replica_that_lost_its_elections_until_it_was_too_old_lacked_votes()
    {
        var incident = Of("valkey-failover-lacks-a-vote").Causes.Single(one => one.Kind == FaultKind.FailoverBlocked);

        Assert.Contains("it got too few votes, until", incident.Title);
        Assert.Contains("the replica reaches their port of the cluster bus", incident.Advice);
    }

    [Fact]
    public void Of_two_logs_without_ids_that_of_a_replica_is_not_the_primary_that_was_replaced() => Assert.EndsWith(
        "n4 seems to be down (noticed at 16:01:07); n6 is not reached (noticed at 16:01:05).",
        Of("redis-primary-and-replica-fail-after-a-rotation").State!.Headline);

    [Fact]
    public void The_cluster_is_not_unavailable_if_only_one_node_requires_all_slots() => Assert.Contains(
        Of("valkey-one-node-requires-full-coverage").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("n4 has been unable to serve commands"));

    [Fact]
    public void A_new_node_may_have_replaced_a_failed_one_whose_log_is_gone() => Assert.Contains(
        "n1 joined as a new node after 73b094f3 had failed.",
        Of("redis-host-replaced-without-its-old-log").State!.Headline);

    [Fact]
    public void Primaries_that_refuse_connections_are_no_partition()
    {
        var summary = Of("redis-two-primaries-without-logs-refuse").Summary;

        Assert.Contains("Those that refuse connections can be the reason", summary);
        Assert.DoesNotContain("the network was divided", summary);
    }

    [Fact]
    public void A_replica_that_does_not_take_over_is_named_although_the_cluster_serves() => Assert.Contains(
        Of("redis-replica-may-not-fail-over").Notes, note => note.StartsWith("The replica n5 runs and cannot reach")
            && note.Contains("cluster-replica-no-failover"));

    [Fact]
    public void A_replica_that_refuses_commands_has_stopped_if_its_primary_loses_it() =>
        Assert.Contains(Of("redis-replica-killed-during-an-outage").Causes, one => one.Title == "n6 stopped.");

    [Fact]
    public void A_spare_replica_that_moves_in_does_not_hide_the_end_of_the_others() => Assert.Equal(
        "r5 and r6 stopped.", Assert.Single(Of("redis-spare-replica-moves-to-a-primary").Incidents).Title);

    [Fact]
    public void Neither_headline_nor_title_is_certain_of_a_node_that_only_an_empty_log_points_to()
    {
        var diagnosis = Of("redis-empty-log-and-a-missing-primary");

        Assert.Contains("n4 seems to be down", diagnosis.State?.Headline);
        Assert.Contains("only if these are the logs of all nodes", Assert.Single(diagnosis.Incidents).Title);
    }

    [Fact]
    public void An_empty_log_that_no_failure_is_tied_to_is_named() => Assert.Contains(
        "Nothing shows that n4 runs: its log is empty.", Of("redis-empty-log-beside-a-missing-one").State?.Details);
}
