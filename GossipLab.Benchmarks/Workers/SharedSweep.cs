using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Services.Sweeps;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Workers;

/// <summary>A sweep that several processes on this machine share, in a temporary folder.</summary>
internal sealed class SharedSweep : IDisposable
{
    private const int Nodes = 1_000;

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-").FullName;

    /// <param name="plan">The plan of the sweep.</param>
    /// <param name="address">The server that lists the processes; null to use this machine without one.</param>
    public SharedSweep(SweepPlan plan, string? address)
    {
        Address = address ?? string.Create(CultureInfo.InvariantCulture, $"localhost:{new FreePorts().Reserve(1)[0]}");
        Plan = plan;
        File.WriteAllText(PathOf("plan.gossipsweep.json"), SweepJson.Write(plan));
    }

    public SweepPlan Plan { get; }

    /// <summary>The server that lists the processes.</summary>
    public string Address { get; }

    /// <summary>One write spreads by push among 1,000 nodes.</summary>
    public static SweepPlan Push(int seeds) => new()
    {
        Scenario = WorkloadScenarios.Push(Nodes),
        X = new SweepAxis("FanOut", [1, 2, 3, 4]),
        Seeds = seeds,
    };

    /// <summary>1,000 nodes with SWIM notice a crash.</summary>
    public static SweepPlan Swim(int seeds) => new()
    {
        Scenario = new Scenario
        {
            Nodes = Nodes,
            Node = Core.Nodes.GossipNodeOptions.Swim,
            Commands = [new TimedCommand(new Instant(1_000_000), new KillNode(new NodeId(7)))],
        },
        X = new SweepAxis("SuspicionMultiplier", [3, 5]),
        Seeds = seeds,
        Metric = RunMetric.SecondsToAllDetections,
    };

    /// <summary>Starts or continues the sweep.</summary>
    /// <param name="kept">Name of the file that stores completed runs.</param>
    /// <param name="isAlone">Whether no other process helps.</param>
    public SweepProcess Start(string kept, bool isAlone = false) => SweepProcess.Start(
    [
        "sweep", PathOf("plan.gossipsweep.json"), "--workers", "1", "--kept", PathOf(kept),
        "--json", PathOf($"{kept}.json"), .. isAlone ? Array.Empty<string>() : ["--farm", Address],
    ]);

    /// <summary>Starts a process that helps.</summary>
    public SweepProcess Help() => SweepProcess.Start("work", "--workers", "1", "--farm", Address);

    /// <summary>Returns the complete results that a sweep has written.</summary>
    public string ResultsOf(string kept) => File.ReadAllText(PathOf($"{kept}.json"));

    /// <summary>Returns the number of stored runs.</summary>
    public int RunsIn(string kept)
    {
        using var archive = new SweepArchive(PathOf(kept), TimeProvider.System);
        return archive.List().Sum(sweep => sweep.Runs);
    }

    /// <summary>Waits for a task for at most some milliseconds, and returns whether it has ended.</summary>
    public static async Task<bool> EndsWithinAsync(Task end, int milliseconds)
    {
        var limited = end.WaitAsync(TimeSpan.FromMilliseconds(milliseconds));
        await limited.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return end.IsCompleted;
    }

    /// <summary>Waits until a share of the runs is stored or the sweep has ended, and returns their number.</summary>
    public async Task<int> UntilStoredAsync(string kept, double share, Task end)
    {
        var runs = 0;
        while (runs < share * Plan.Points * Plan.Seeds && !await EndsWithinAsync(end, 100))
        {
            runs = File.Exists(PathOf($"{kept}-wal")) ? RunsIn(kept) : 0;
        }

        return runs;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private string PathOf(string name) => Path.Combine(_folder, name);
}
