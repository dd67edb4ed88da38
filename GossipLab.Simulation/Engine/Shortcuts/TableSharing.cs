using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Nodes that agree share one member table, and all nodes share the storage of the updates that they send each other.
/// </summary>
internal sealed class TableSharing
{
    private readonly SimulatedCluster _cluster;
    private readonly int _maxOldUpdates;

    /// <param name="cluster">The cluster.</param>
    /// <param name="switches">Whether tables are shared, and when updates are dropped.</param>
    /// <param name="finished">The tables of a finished run, whose memory is taken over; or null.</param>
    public TableSharing(SimulatedCluster cluster, EngineOptimizations switches, SharedTables? finished)
    {
        _cluster = cluster;
        _maxOldUpdates = switches.MaxOldUpdates;
        var node = cluster.Options.Node;
        Use(switches.ShareTables && node.MembershipKind == MembershipKind.Swim
            ? new SharedTables(node.Membership, finished) : null);
    }

    /// <summary>The tables; null if every node has its own, or none.</summary>
    public SharedTables? Tables { get; private set; }

    public void Use(SharedTables? tables)
    {
        Tables = tables;

        // Observers may keep messages for any time, so their updates are then stored in the messages themselves.
        tables?.Updates.PacksNumbers = !_cluster.Recorder.HasMessageObservers;
        tables?.UpdateNumbers.Forgetting = SettleRedundant;
    }

    /// <summary>Merges tables that have become equal, and drops updates that are no longer in use.</summary>
    public void Tidy(Instant second)
    {
        Tables?.Tidy(second);
        if (Tables is { } tables && tables.Updates.WrittenSinceCleanup > _maxOldUpdates)
        {
            SettleRedundant();
            var held = new HashSet<int>();
            ForEachUpdateInUse(number => held.Add(number));
            tables.Updates.DropUnused(held);
        }
    }

    private void SettleRedundant() => _cluster.Shortcuts.Redundant.Settle(_cluster.Now);

    private void ForEachUpdateInUse(Action<int> see)
    {
        foreach (var process in _cluster.Nodes.Processes)
        {
            process.Swim?.ForEachUpdateNumber(see);
        }

        foreach (ref readonly var envelope in _cluster.Router.Messages.Places)
        {
            var packet = envelope.Message.Updates.Records as PacketUpdates;
            for (var place = 0; place < packet?.Count; place++)
            {
                see(packet[place]);
            }
        }
    }
}
