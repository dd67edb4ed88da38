using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>Bugs for logs, transactions, sets and counters. The benchmark also plays the long seeds.</summary>
public sealed class PlantedBugTests
{
    public static TheoryData<string> Bugs => [.. PlantedBugs.All.Select(node => node.Bug)];

    [Theory]
    [MemberData(nameof(Bugs))]
    public void A_planted_bug_is_found_and_shrunk_to_4_requests(string bug)
    {
        var node = PlantedBugs.All.Single(one => one.Bug == bug);
        var challenge = ChallengeCatalog.Find(node.Challenge)!;

        var report = ChallengeBenchmark.Check(challenge, node.Script, ShortSeedsOf(challenge));

        Assert.Equal(node.Kind, report.Failure?.Kind);
        Assert.InRange(RunExtent.Of(report.Run!.Scenario).Requests, 1, 4);
    }

    [Fact]
    public void The_Gossip_Glomers_come_first_and_in_their_order() => Assert.Equal(
        ["1", "2", "3a", "3b", "3c", "3d", "3e", "4", "5a", "5b", "5c", "6a", "6b", "6c"],
        ChallengeCatalog.All.Take(14).Select(challenge => challenge.Number));

    /// <summary>Leaves out the seeds of challenges 5 and 6 that have 20,000 requests.</summary>
    internal static CheckOptions ShortSeedsOf(Challenge challenge) => challenge.Number is ['5' or '6', _]
        ? new CheckOptions { SeedOf = place => (ulong)place + 2 } : new CheckOptions();
}
