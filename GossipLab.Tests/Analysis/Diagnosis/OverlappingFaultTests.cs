using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What an answer may claim if faults overlap, in shortened recordings of Consul 1.7.3.</summary>
public sealed class OverlappingFaultTests
{
    [Fact]
    public void A_cut_does_not_begin_with_the_earlier_failure_of_another_member()
    {
        var cut = Assert.Single(Of("cut-beside-a-freeze").Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.Equal("noticed at 14:49:13, until 14:49:32 at the latest, now over", $"{cut.Period}");
    }

    [Fact]
    public void A_member_that_has_ended_gets_no_second_incident_without_a_cause() =>
        Assert.Empty(Of("killed-and-missed-twice").Others);

    [Fact]
    public void A_frozen_member_without_a_log_is_not_called_down() => Assert.Equal(
        Absence.Removed, Assert.Single(Of("wakes-without-its-log").State!.Absent).Kind);

    [Fact]
    public void A_member_that_falls_silent_while_it_is_cut_off_is_not_said_to_run() =>
        Assert.Contains(
            "n2 (noticed at 14:48:28) and n6 (noticed at 14:48:32) are not reached",
            Of("frozen-while-cut-off").State?.Text);

    [Fact]
    public void Pings_that_arrive_over_TCP_when_a_cut_ends_do_not_show_blocked_UDP() =>
        Assert.DoesNotContain(Of("begins-with-late-pings").Causes, cause => cause.Kind == FaultKind.BlockedUdp);

    [Theory]
    [InlineData("frozen-before-the-wan-notices")]
    [InlineData("one-log-of-a-one-way-cut")]
    public void The_WAN_pool_is_not_blamed_for_a_server_that_has_trouble_in_both_pools(string log) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == FaultKind.SecondPool);

    [Fact]
    public void A_partition_does_not_end_because_a_member_starts_within_one_side() => Assert.Null(
        Assert.Single(Of("newcomer-within-a-side").Causes, cause => cause.Kind == FaultKind.Partition).Period.Until);

    private static ClusterDiagnosis Of(string log) => Diagnose(Read($"sequences/consul-{log}"));
}
