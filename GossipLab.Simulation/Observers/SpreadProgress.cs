using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Observers;

/// <summary>How far the last write has spread, for the one value and for a payload alike.</summary>
/// <param name="Write">
/// Changes with each newer write: the newest generation, or the number of writes of items. 0 before the first.
/// </param>
/// <param name="Informed">Number of running nodes that are up to date for it; 0 before the first write.</param>
/// <param name="Running">Number of running nodes.</param>
/// <param name="IsConverged">Whether all running nodes are up to date for everything.</param>
public readonly record struct SpreadProgress(long Write, int Informed, int Running, bool IsConverged)
{
    /// <summary>Whether anything was written.</summary>
    public bool IsWritten => Write != 0;

    internal static SpreadProgress Of(ValueCensus census) =>
        new(census.Newest.Number, census.Informed, census.Running, census.IsConverged);

    internal static SpreadProgress Of(ItemCensus census) => new(
        census.Writes.Count, census.LastWrite is { } last ? census.CountUpToDate(last.Item) : 0, census.Running,
        census.IsConverged);
}
