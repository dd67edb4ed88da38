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

    private void DropOldUpdates()
    {
        if (_tables is { } tables && tables.Updates.WrittenSinceCleanup > _maxOldUpdates)
        {
            SettleRedundant();
            tables.Updates.DropUnused(UpdatesHeld());
        }
    }

    private List<int> UpdatesHeld()
    {
        var held = new List<int>();
        foreach (var node in _nodes)
        {
            node.Process.Swim?.ForEachUpdateNumber(held.Add);
            if (node.IsPaused)
            {
                AddAll(held, node.Backlog);
            }
        }

        AddAll(held, _queue.Waiting());
        AddAll(held, _held.Values);
        return held;
    }

    private static void AddAll(List<int> held, IEnumerable<ScheduledEvent> waiting)
    {
        foreach (var due in waiting)
        {
            Add(held, due.Message.Updates);
        }
    }

    private static void Add(List<int> held, in MemberUpdates updates)
    {
        for (var place = 0; updates.Records is PacketUpdates numbered && place < numbered.Count; place++)
        {
            held.Add(numbered[place]);
        }
    }
}
