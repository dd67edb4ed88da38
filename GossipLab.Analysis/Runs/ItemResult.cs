using GossipLab.Simulation.Engine;

namespace GossipLab.Analysis.Runs;

/// <summary>Results of a run with many keys.</summary>
/// <param name="Writes">Number of puts, additions and deletions that nodes took.</param>
/// <param name="Bytes">Number of bytes of the payload's messages, without those of the membership.</param>
/// <param name="Stale">Number of keys for which a running node is not up to date, summed over these nodes.</param>
/// <param name="Lost">Number of written values that are superseded or gone, and that no later writer had read.</param>
/// <param name="Returned">Number of deleted keys that a running node holds again.</param>
public sealed record ItemResult(int Writes, long Bytes, long Stale, int Lost, int Returned)
{
    /// <summary>Returns the results of a run so far; null with the one value.</summary>
    /// <param name="cluster">The cluster.</param>
    public static ItemResult? Of(SimulatedCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (cluster is not { Items: { } items, Protocols.Payload: { } payload })
        {
            return null;
        }

        var bytes = payload.Messages.Sum(type => cluster.Counters.BytesOf(type.Kind));
        return new(items.Writes.Count, bytes, items.StaleCopies, items.LostWrites, items.ReturnedItems);
    }
}
