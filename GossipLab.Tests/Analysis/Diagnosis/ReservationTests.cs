using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Where logs cannot tell, the answer claims less or says what it rests on.</summary>
public sealed class ReservationTests
{
    [Fact]
    public void A_frozen_node_has_not_stopped_because_one_without_a_log_closed_its_connections()
    {
        var diagnosis = Of("valkey-frozen-beside-a-missing-log");

        Assert.Empty(diagnosis.Causes);
        Assert.Contains("n1 has written nothing since 12:30:54, and may be down", diagnosis.State?.Text);
    }

    [Fact]
    public void Two_partitions_with_different_sides_are_not_given_the_sides_of_one() =>
        Assert.Equal(FaultKind.FrozenProcess, Assert.Single(Of("consul-two-partitions-in-turn").Causes).Kind);

    [Fact]
    public void The_last_probes_of_a_partition_do_not_tell_its_sides() =>
        Assert.DoesNotContain("n2 was cut off", Of("consul-begins-as-a-partition-heals").Summary);

    [Fact]
    public void A_server_that_loses_members_in_both_pools_has_no_fault_of_the_WAN_pool_alone() =>
        Assert.DoesNotContain(Of("consul-wakes-cut-off-late-start").Causes, one => one.Kind == FaultKind.SecondPool);

    [Theory]
    [InlineData("redis-killed-and-frozen", "r1 stopped, if these are the logs of all nodes.")]
    [InlineData("redis-three-killed", "when the majority was lost, and may have failed at different times.")]
    public void An_end_that_only_a_lost_majority_shows_has_a_reservation(string log, string reservation) =>
        Assert.Contains(reservation, Of(log).Summary);

    [Fact]
    public void A_partition_may_be_a_cut_in_one_direction_or_several_cuts()
    {
        var doubt = Assert.Single(Of("consul-frozen-before-the-healing").Incidents[0].Against).Text;

        Assert.Contains("only one direction", doubt);
        Assert.Contains("or be several", doubt);
    }

    [Fact]
    public void A_new_id_may_hide_a_later_failure() =>
        Assert.Contains(Of("redis-cut-off-then-replaced").Notes, note => note.Contains("A later failure of it"));

    [Fact]
    public void A_healthy_cluster_of_Redis_may_have_faults_that_leave_no_line() =>
        Assert.Contains("a replica that announces a wrong address", Of("redis-second-process").Summary);

    [Fact]
    public void Only_a_single_log_has_the_note_that_several_members_may_have_written_it()
    {
        var parts = PartsOf("sequences/consul-frozen-before-the-healing");

        Assert.StartsWith("All lines were read as the log of one member.", Diagnose(parts[0]).Notes[^1]);
        Assert.DoesNotContain(Diagnose(parts).Notes, note => note.Contains("log of one member"));
    }

    [Fact]
    public void Replicas_that_stay_silent_while_the_primaries_miss_each_other_are_not_down()
    {
        var diagnosis = Of("redis-primaries-cut-off-from-each-other");

        Assert.Empty(diagnosis.Incidents);
        Assert.DoesNotContain(diagnosis.State!.Absent, one => one.Kind == Absence.Down);
        Assert.Contains("check the network between the primaries", diagnosis.State.Text);
    }

    [Fact]
    public void Nodes_without_known_roles_may_run_if_the_others_only_miss_each_other() => Assert.Contains(
        "are only cut off from each other", Diagnose(Read("redis/redis8-primaries-half-crash")).Summary);

    [Fact]
    public void A_loss_of_the_majority_does_not_last_because_its_first_witness_has_ended()
    {
        var diagnosis = Of("redis-first-witness-killed");

        var freeze = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.FrozenProcess);
        Assert.Equal("noticed at 12:54:27, until 12:55:21 at the latest, now over", $"{freeze.Period}");
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
    }
}
