using System.Globalization;
using GossipLab.Benchmarks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The memory limits of labs, before they open and while they run.</summary>
public sealed class LabMemoryTests
{
    private static readonly Scenario Flood = LabRig.Rumour(nodes: 20_000) with
    {
        Network = new() { Latency = new() { Base = TimeSpan.FromMilliseconds(100) } },
        Node = new()
        {
            Dissemination = new() { FanOut = 16, Interval = TimeSpan.FromMilliseconds(10) },
        },
    };

    [Fact]
    public async Task A_run_that_needs_too_much_memory_is_rejected_with_a_size_that_fits()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxMegabytes = 400 });

        var refused = Assert.Throws<LabLimitException>(() => labs.Open(Flood, LabRig.Manual));

        Assert.Matches("needs about [0-9,]+ MB of memory, but only 150 MB are available", refused.Message);
        var fits = refused.Message.Split("at most ")[1].Split(' ')[0];
        var most = int.Parse(fits, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);
        Assert.NotNull(labs.Open(Flood with { Nodes = most }, LabRig.Manual));
    }

    [Fact]
    public void A_run_that_exceeds_its_memory_is_paused_with_an_explanation()
    {
        var memory = new LabMemory(new LabLimits { MaxMegabytes = 400 });
        using var allocation = memory.Register();

        Assert.Null(allocation.Use(100_000_000));

        Assert.Contains("start again with fewer nodes", allocation.Use(200_000_000), StringComparison.Ordinal);
    }

    [Fact]
    public void One_run_never_uses_all_memory_and_releases_it_at_the_end()
    {
        var memory = new LabMemory(new LabLimits { MaxMegabytes = 400 });
        var first = memory.Register();
        first.Use(149_000_000);
        using var second = memory.Register();

        Assert.NotNull(second.Use(100_000_000));
        first.Dispose();

        Assert.Null(second.Use(100_000_000));
    }

    [Fact]
    public void With_more_labs_each_has_less_history()
    {
        var memory = new LabMemory(new LabLimits { MaxMegabytes = 400 });
        using var first = memory.Register();
        Assert.Equal(64L << 20, first.HistoryBytes);

        var others = Enumerable.Range(0, 19).Select(_ => memory.Register()).ToList();

        Assert.Equal(5_000_000, first.HistoryBytes);
        others.ForEach(allocation => allocation.Dispose());
    }

    [Theory]
    [InlineData(1_000, false)]
    [InlineData(1_000, true)]
    [InlineData(16, false)]
    public void The_size_of_a_run_is_estimated_within_a_factor_of_three(int nodes, bool isSplit)
    {
        var library = ScenarioLibrary.Find("swim-1000")!.Scenario; // The library contains it.
        var partition = new CreatePartition(
            "wall", [.. Enumerable.Range(0, nodes / 2).Select(index => new NodeId(index))]);
        var run = new LabRun(library with
        {
            Nodes = nodes,
            Commands = isSplit ? [new TimedCommand(new Instant(1_000_000), partition)] : [],
        });
        run.History.MaxCheckpointBytes = 0; // The newest checkpoint is always kept.

        run.RunWhile(new Instant(8_000_000), static () => true);

        var used = MemoryCensus.BytesByType(run).Values.Sum() - run.History.CheckpointBytes;
        Assert.InRange(RunSize.Of(run), used / 3, 1_000_000 + 3 * used);
    }
}
