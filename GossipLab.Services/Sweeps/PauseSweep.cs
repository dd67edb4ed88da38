using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Scheduling;

namespace GossipLab.Services.Sweeps;

/// <summary>The pause curves of all compared failure detectors. They are measured once for all visitors.</summary>
public sealed class PauseSweep
{
    private static readonly int Count = ComparedDetector.All.Count;

    /// <summary>
    /// The runs, for each seed one detector after the other. Their summary has a curve for the key of each detector; it
    /// is null until the first seed is complete.
    /// </summary>
    public RunSeries<PauseRuns, IReadOnlyDictionary<string, PauseCurve>?> Series { get; } = new(
        PauseCurve.Seeds * Count,
        (index, _) => PauseCurve.Measure(ComparedDetector.All[index % Count], (ulong)(index / Count + 1)),
        runs => runs.Count < Count ? null : ComparedDetector.All.Index().ToDictionary(each => each.Item.Key, each =>
            new PauseCurve([.. runs.Chunk(Count).Take(runs.Count / Count).Select(seed => seed[each.Index])])));
}
