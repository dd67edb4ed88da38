using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a line means depends on what happened before it. From Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class EarlierEventTests
{
    // n2, n3 and n6 are cut off. n4 leads n1 and n5 until it is killed 56 s later. Its log is missing.
    private const string EndedLeader = "consul-leader-without-a-log-ends-in-a-cut";

    // n5 replaces n1 at 08:41:59. n1 starts empty behind a cut at 08:42:32, and copies all 39 keys after 08:43:02.
    [Theory]
    [InlineData("08:43:02")]
    [InlineData("08:44:00")]
    public void A_primary_that_was_replaced_before_it_starts_empty_takes_no_keys_with_it(string time)
    {
        var warning = Assert.Single(CopiedAt("redis-replaced-primary-starts-behind-a-cut", time).DataWarnings);

        Assert.Contains("was cut off before it began to refuse commands", warning);
    }

    // n1 moves at 08:42:02, becomes a primary there, and is frozen at 08:42:57.
    [Fact]
    public void A_new_address_that_has_worked_is_not_blamed_for_a_later_failure() => Assert.DoesNotContain(
        Of("redis-tails-of-a-freeze-after-a-move").Notes, note => note.Contains("new address"));

    // n3 is down from 08:42:18 to 08:43:46. n1 wakes up at 08:43:00, and spreads a list that has it as alive.
    [Fact]
    public void A_join_from_an_old_list_is_no_return_if_the_next_probe_fails()
    {
        var diagnosis = Of("consul-tails-with-an-old-list");

        var incident = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n3"));
        Assert.Equal("missed at 08:42:21, until 08:43:46, now over", diagnosis.Describe(incident));
    }

    [Fact]
    public void A_member_that_ends_during_a_cut_still_counts_for_its_side()
    {
        var diagnosis = Of(EndedLeader);

        var cutOff = OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.CutOff);
        Assert.Equal(["n2", "n3", "n6"], cutOff.Select(bar => diagnosis.Log.Members[bar.Member].Name).ToHashSet());
        Assert.Contains("n2, n3 and n6 on one side, n1, n4 and n5 on the other", diagnosis.Summary);
    }

    [Fact]
    public void Until_its_own_side_misses_it_only_the_other_is_said_to_have_missed_it() =>
        Assert.Contains("missed since 08:44:19 by n2, n3 and n6", Of(EndedLeader).State?.Headline);

    // The last 30 lines of each log of that cut.
    [Fact]
    public void Connections_that_fail_together_with_the_pings_of_their_pool_are_no_block_of_TCP() =>
        Assert.DoesNotContain(
            Of("consul-tails-of-a-cut-with-lines-of-the-wan-pool").Causes, one => one.Kind == FaultKind.BlockedTcp);
}
