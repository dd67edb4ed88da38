using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines of separate faults, or of old ones, must not make a larger fault. From Consul and Valkey.</summary>
public sealed class OverstatedFaultTests
{
    // For a minute each: port 8300 is blocked for n4, n5 loses half of its packets, the link from n1 to n2 is cut.
    [Fact]
    public void Three_faults_in_turn_are_no_partition()
    {
        var diagnosis = Of("consul-blocked-port-then-losses-then-a-cut-link");

        Assert.Empty(diagnosis.Causes);
        Assert.EndsWith("involving n1 and n2.", diagnosis.State?.Headline);
        Assert.Contains(diagnosis.Incidents, one => one.Title.Contains("Probes between n5"));
    }

    // n2 starts, lists n1, and then hears an old verdict on it for half a second.
    [Fact]
    public void A_first_join_and_one_return_are_no_flapping() =>
        Assert.DoesNotContain("again and again", Of("consul-tails-of-one-stale-verdict").Summary);

    // All are shut down at 13:41:03, n3 just before its replica n4. All but n4 start again 13 s later.
    [Theory]
    [InlineData(10)]
    [InlineData(20)]
    public void A_primary_can_be_back_in_a_tail_that_lacks_its_start(int lines) => Assert.EndsWith(
        "n4 is down (since 13:41:03).", TailsOf("valkey-all-but-one-return-after-a-shutdown", lines).State?.Headline);

    // n1 is frozen and removed. It wakes at 13:58:22, is a voter from 13:58:38 on, and is killed with the others.
    [Theory]
    [InlineData("")]
    [InlineData("n3")]
    public void A_server_that_has_its_vote_again_is_not_said_to_lack_it(string missingLog)
    {
        var lines = LinesOf("sequences/consul-all-servers-end-after-one-has-regained-its-vote");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Author != missingLog)));

        Assert.DoesNotContain("has no vote", diagnosis.State?.Text);
    }

    [Fact]
    public void Losses_that_are_over_do_not_stand_for_a_later_failure() => Assert.EndsWith(
        "n3 was declared failed. Add the log of n3 from the same time.",
        Of("consul-losses-then-a-server-without-a-log-is-cut-off").Summary);

    // n1 and n4 are cut off, and n4 is killed. n5 meets n1 again at 13:57:29.
    [Fact]
    public void A_witness_that_has_met_the_other_side_again_is_not_cut_off() => Assert.DoesNotContain(
        "may itself be cut off", Of("consul-tails-of-a-client-that-ends-behind-a-repaired-cut").State?.Headline);

    // n2 reports "1 of 1 replicas are in sync when shutting down", and n6 takes over at 14:22:20.
    [Fact]
    public void A_replica_that_was_in_sync_at_the_shutdown_has_lost_nothing()
    {
        var diagnosis = Of("valkey-failover-after-a-shutdown-in-sync");

        Assert.DoesNotContain("the failover", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("Writes that had not reached n6"));
    }
}
