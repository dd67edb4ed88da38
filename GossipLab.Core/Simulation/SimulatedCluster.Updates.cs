using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;
using GossipLab.Core.Simulation.Engine.Tables;

namespace GossipLab.Core.Simulation;

/// <content>
/// Storage of the membership updates that nodes send each other, and removal of those no longer in use.
/// </content>
public sealed partial class SimulatedCluster
{
    private readonly int _maxOldUpdates;

    // Observers may keep messages for any time, so their updates are then stored in the messages themselves.
    private void UseTables()
    {
        if (_tables is { } tables)
        {
            tables.Updates.PacksNumbers = _messageObservers.Length == 0;
            tables.UpdateNumbers.Forgetting = SettleRedundant;
        }
    }

    // Ends the run: its messages return their packets.
    private void RecycleMessages()
    {
        SettleRedundant();
        foreach (ref readonly var envelope in _messages.Places)
        {
            Recycle(envelope.Message.Updates);
        }
    }

    private void DropOldUpdates()
    {
        if (_tables is { } tables && tables.Updates.WrittenSinceCleanup > _maxOldUpdates)
        {
            SettleRedundant();
            var held = new HashSet<int>();
            ForEachUpdateInUse(number => held.Add(number));
            tables.Updates.DropUnused(held);
        }
    }

    private void ForEachUpdateInUse(Action<int> see)
    {
        foreach (var process in _nodes.Processes)
        {
            process.Swim?.ForEachUpdateNumber(see);
        }

        foreach (ref readonly var envelope in _messages.Places)
        {
            var packet = envelope.Message.Updates.Records as PacketUpdates;
            for (var place = 0; place < packet?.Count; place++)
            {
                see(packet[place]);
            }
        }
    }
}
