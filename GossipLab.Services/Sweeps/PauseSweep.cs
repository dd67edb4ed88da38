using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Scheduling;

namespace GossipLab.Services.Sweeps;

/// <summary>
/// The pause curves of all compared failure detectors. Runs that are not stored are measured once for all visitors.
/// </summary>
public sealed class PauseSweep
{
    private static readonly int Count = ComparedDetector.All.Count;

    private readonly Dictionary<(string Key, int Seed), PauseRuns> _stored = StoredPauses.Read();

    /// <summary>Begins the series with the stored runs.</summary>
    public PauseSweep()
    {
        Series = new(PauseCurve.Seeds * Count, (index, _) => FindStored(index) ?? Measure(index), Summarize);
        while (!Series.IsComplete && FindStored(Series.Done) is not null)
        {
            Series.MeasureNext(static () => false);
        }
    }

    /// <summary>
    /// The runs, for each seed one detector after the other. Their summary has a curve for the key of each detector; it
    /// is null until the first seed is complete.
    /// </summary>
    public RunSeries<PauseRuns, IReadOnlyDictionary<string, PauseCurve>?> Series { get; }

    private static PauseRuns Measure(int index) =>
        PauseCurve.Measure(ComparedDetector.All[index % Count], (ulong)(index / Count + 1));

    private static Dictionary<string, PauseCurve>? Summarize(IReadOnlyList<PauseRuns> runs) =>
        runs.Count < Count ? null : ComparedDetector.All.Index().ToDictionary(each => each.Item.Key, each =>
            new PauseCurve([.. runs.Chunk(Count).Take(runs.Count / Count).Select(seed => seed[each.Index])]));

    private PauseRuns? FindStored(int index) =>
        _stored.GetValueOrDefault((ComparedDetector.All[index % Count].Key, index / Count + 1));
}
