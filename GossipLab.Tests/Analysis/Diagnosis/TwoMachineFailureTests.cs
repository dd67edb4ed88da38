using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Redis 8.8.0 on three machines, of which two fail. The first has n1 and n4. The second has n2, and n5, the replica of
/// n1.
/// </summary>
public sealed class TwoMachineFailureTests
{
    // In each, a start of n1 cost all keys of its shard. In the second, n5 runs on the third machine.
    [Theory]
    [InlineData("redis-one-machine-is-paused-and-another-dies", "n1 and n2 may have ended. A primary that is started")]
    [InlineData("redis-two-machines-lose-power", "n1 and n2 may have ended. A primary that is started")]
    [InlineData("redis-majority-is-back-without-a-shard", "n1 and n2 may have ended. A primary that is started")]
    [InlineData("redis-machine-dies-long-after-a-cut", "do not start it until n5 has taken over")]
    public void The_replica_of_a_primary_that_may_have_ended_can_have_the_only_copy(string recording, string words) =>
        Assert.Contains(Of(recording).Rescues, text => text.Contains(words, StringComparison.Ordinal));

    [Fact]
    public void One_primary_and_a_replica_do_not_explain_a_lost_majority() => Assert.Contains(
        Of("redis-one-machine-dies-and-another-is-cut-off").Notes,
        text => text.EndsWith("that are known to be missing do not explain that.", StringComparison.Ordinal));

    [Fact]
    public void A_primary_that_serves_across_a_cut_from_its_successor_loses_those_writes() => Assert.Contains(
        Of("redis-primary-restarts-across-a-cut-from-its-successor").DataWarnings,
        text => text.Contains("n1 served as a primary between 14:18:10 and 14:18:53", StringComparison.Ordinal));

    [Fact]
    public void Not_all_nodes_may_run_if_one_has_refused_connections() => Assert.Contains(
        "Silent nodes may also run", Of("redis-machine-dies-before-another-is-paused").State?.Text);

    // On six machines. The repair in a random order cost 57 keys.
    [Fact]
    public void A_primary_whose_replica_has_timed_out_is_saved_although_other_nodes_are_missing() => Assert.StartsWith(
        "Before you repair the network, copy the data files of n2",
        Assert.Single(Of("redis-tails-of-a-cut-beside-two-frozen-nodes").Rescues));

    // A takeover behind that cut cost the 108 keys that the restarted n1 took meanwhile.
    [Fact]
    public void A_takeover_needs_a_replica_that_reaches_the_running_primaries()
    {
        var steps = Assert.Single(Of("redis-one-machine-dies-and-another-is-cut-off").Causes).Steps;

        var untilTakeover = steps.TakeWhile(step => !step.Contains("TAKEOVER", StringComparison.Ordinal));
        Assert.Contains(untilTakeover, step => step.Contains("repair the network first", StringComparison.Ordinal));
    }
}
