using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Redis 8.8.0 with three nodes on each of three machines, and two replicas per shard. n12 is the second node of the
/// first machine.
/// </summary>
public sealed class SharedMachineTests
{
    // n32 was shut down for maintenance with 401 keys. Then n11 restarted empty, and n22 copied it.
    [Fact]
    public void A_second_replica_that_is_away_is_found_by_the_port_of_its_primary() => Assert.StartsWith(
        "The data from before the restart of n11 may still be on n32.",
        Assert.Single(Of("redis-primary-is-emptied-while-a-second-replica-is-away").Rescues));

    // n22 has 383 keys, and n32 has 477.
    [Fact]
    public void Of_two_replicas_only_the_newest_is_to_take_over()
    {
        var steps = Of("redis-two-replicas-differ").Incidents.SelectMany(one => one.Steps).ToList();

        Assert.Contains(steps, step => step.Contains("n22 and n32 followed n11", StringComparison.Ordinal));
        Assert.Contains(steps, step => step.Contains("only the newest may take over", StringComparison.Ordinal));
    }

    // Six seconds after their start, the nodes of a machine get verdicts on each other from the time of its outage.
    [Fact]
    public void Verdicts_that_have_waited_for_a_machine_are_no_new_incidents() => Assert.DoesNotContain(
        Of("redis-machine-returns-to-old-verdicts").Incidents,
        one => one.Kind is FaultKind.FrozenProcess or FaultKind.Unknown);
}
