using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;
using GossipLab.Tests.Analysis.Tuning;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A configuration is read, tuned and written back.</summary>
public sealed class WriteBackTests
{
    [Theory]
    [InlineData("# ours\nmemberlist:\n  gossip_interval: 10s\n  gossip_nodes: 2\n  retransmit_factor: 2\n", 42)]
    [InlineData("metrics_generator: {}\nmemberlist:\n  gossip_interval: 10s\n  join_members: [a]\n", 42)]
    [InlineData("alertmanager \\\n  --cluster.probe-interval=2s \\\n  --log.level=warn\n", 10)]
    [InlineData("serf agent \\\n  -profile=wan \\\n  -node=a\n", 10)]
    public void The_result_of_a_search_is_written_for_every_program(string text, double seconds) =>
        AssertWritten(text, Search(text, seconds));

    [Fact]
    public void The_result_of_a_search_is_written_into_every_wrapper()
    {
        var best = Search("gossip_lan {}", seconds: 5); // All wrappers contain these settings.

        Assert.All<TheoryDataRow<string, string, string>>(
            WrapperTests.Texts, row => AssertWritten(row.Data.Item2, best));
    }

    private static MembershipOptions Search(string text, double seconds)
    {
        var read = GossipConfiguration.Read(text);
        return TuningRig.Finish(TuningRig.Plan(seconds) with
        {
            Options = read.Options,
            Changeable = read.Changeable,
            Profiles = read.Profiles,
        }).Ranked()[0].Candidate.Options;
    }

    private static void AssertWritten(string text, MembershipOptions best)
    {
        var read = GossipConfiguration.Read(text);
        var (written, changes) = (read.Write(best), read.ChangesTo(best));

        Assert.NotEmpty(changes);
        Assert.NotNull(written);
        Assert.Equal(best, GossipConfiguration.Read(written).Options);

        // Apart from the old values, the whole text is still there, in its order.
        var kept = changes.Aggregate(text, (rest, change) => rest.Replace(change.Before, "", StringComparison.Ordinal));
        var found = written.Aggregate(0, (count, next) => count + (count < kept.Length && kept[count] == next ? 1 : 0));
        Assert.Equal(kept, kept[..found]);
    }
}
