using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs that were copied in the seconds between a fault and the verdict on it.</summary>
public sealed class FirstSecondsTests
{
    [Theory]
    [InlineData("redis-first-seconds-after-a-kill", "a replica without its primary")]
    [InlineData("valkey-three-replicas-just-killed", "lost the connection to a replica")]
    [InlineData("consul-two-servers-just-shut-down", "s2 and s3 may not run")]
    [InlineData("consul-server-just-shut-down", "s1 may not run")]
    public void Logs_that_end_with_the_first_sign_of_a_fault_are_not_healthy(string log, string sign)
    {
        var diagnosis = Of(log);

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains(sign, diagnosis.Summary);
    }

    [Fact]
    public void An_incident_that_is_over_does_not_hide_a_replica_that_has_just_been_lost() =>
        Assert.Contains("node1 lost the connection to a replica at 05:55:18",
            Of("redis-tails-of-a-replica-just-killed").State?.Details);

    [Fact]
    public void A_node_that_starts_for_the_first_time_was_not_started_again() =>
        Assert.Contains("have started, but may not have joined", Of("redis-first-start-of-some-nodes").State?.Headline);

    [Fact]
    public void A_member_that_its_own_side_has_just_missed_is_named_beside_a_partition() =>
        Assert.Contains("c2 may still be suspected", Of("consul-just-killed-beside-a-cut").State?.Headline);

    [Fact]
    public void A_partition_is_not_still_going_on_if_nobody_can_be_cut_off() =>
        Assert.DoesNotContain(Of("consul-excerpt-of-a-healed-cut").Incidents,
            one => one is { Kind: FaultKind.Partition, Period.Status: IncidentStatus.Ongoing });

    [Fact]
    public void A_node_that_is_not_missing_at_the_end_has_no_incident_that_is_still_going_on() =>
        Assert.DoesNotContain(Of("redis-first-seconds-without-a-majority").Incidents,
            one => one.Title.StartsWith("r6") && one.Period.Status == IncidentStatus.Ongoing);

    [Fact]
    public void A_silent_node_whose_address_refuses_connections_is_named_once() =>
        Assert.DoesNotMatch("r2.*r2", Of("redis-two-primaries-silent-and-refusing").State?.Headline);

    [Fact]
    public void A_crash_loop_does_not_begin_with_the_partition_before_it()
    {
        var diagnosis = Of("consul-crash-loop-after-a-partition");

        var loop = diagnosis.Causes.Single(cause => cause.Kind == FaultKind.CrashLoop);
        Assert.StartsWith("noticed at 14:48:12", diagnosis.Describe(loop));
    }
}
