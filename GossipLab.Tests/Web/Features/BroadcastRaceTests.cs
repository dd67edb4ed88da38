using GossipLab.Labs.Playback;
using GossipLab.Web.Features.Compare;

namespace GossipLab.Tests.Web.Features;

/// <summary>Flood, tree and mesh side by side.</summary>
public sealed class BroadcastRaceTests
{
    [Theory]
    [InlineData("crash", "tree")]
    [InlineData("large", "flood")]
    public void The_slowest_broadcast_depends_on_the_case(string key, string slowest) =>
        Assert.Equal(slowest, Run(key).Entries.MaxBy(entry => entry.Result.Time)?.Name);

    [Fact]
    public void Without_a_fault_the_tree_sends_one_copy_and_the_flood_the_most()
    {
        var entries = Run("calm").Entries.OrderBy(entry => entry.Result.Copies).ToList();

        Assert.Equal(["tree", "mesh", "flood"], entries.Select(entry => entry.Name));
        Assert.Equal(1, entries[0].Result.Copies);
    }

    [Theory]
    [InlineData("crash", true)]
    [InlineData("large", false)]
    public void Only_a_tree_that_was_broken_is_said_to_be_repaired(string key, bool isRepaired)
    {
        var race = Run(key);
        var run = new LabRun(race.Entries.Single(entry => entry.Name == "tree").Scenario);

        run.RunWhile(race.End, static () => true);

        Assert.Equal(isRepaired, run.Narrator.Describe().Sentence.Text.Contains("repaired", StringComparison.Ordinal));
    }

    [Fact]
    public void Every_broadcast_reaches_all_running_nodes_in_every_case() => Assert.All(
        BroadcastRace.Cases.SelectMany(one => BroadcastRace.Run(one, 2).Entries),
        entry => Assert.Equal(1, entry.Result.Delivered));

    [Fact]
    public void The_bars_are_empty_before_the_stages_show_the_result() => Assert.All(
        Run("crash").ChartsAt([null, null, null]).SelectMany(chart => chart.Bars), bar => Assert.Equal(0, bar.Number));

    private static BroadcastRace Run(string key) => BroadcastRace.Run(RaceOfThree.Broadcasts.FindCase(key), 1);
}
