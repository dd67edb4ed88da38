using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// A node sends all its entries. The receiver merges them, and returns those that the sender lacked (Demers et al.,
/// Epidemic algorithms for replicated database maintenance, 1987, section 1.3).
/// </summary>
internal sealed class FullStateExchange(LocalStore store) : IExchangeMethod
{
    public void Begin(in Turn<DriverEffects> turn, ExchangeId exchange) => turn.Send(
        exchange.Partner, StoreMessages.FullState.Create(new StateBody(exchange, store.Replica, HasCounters: false)));

    public void Receive(in Turn<DriverEffects> turn, NodeId from, ItemMessage message)
    {
        switch (message)
        {
            // Equal hashes only save the simulator the work of a merge that would change nothing.
            case StateBody { State: var state }
                when state.Hashes[TreeShape.Root] != store.Replica.Hashes[TreeShape.Root]:
                store.MergeAll(turn, state.Entries, from);
                Answer(turn, from, message, store.Replica.Entries);
                break;
            case EntriesBody answer:
                store.MergeAll(turn, answer.Entries, from);
                break;
        }
    }

    /// <summary>Sends those of the node's entries that a message did not have, if there are any.</summary>
    public static void Answer(in Turn<DriverEffects> turn, NodeId to, ItemMessage offer, IEnumerable<StoreEntry> own)
    {
        var offered = offer.Versions.Cast<StoreEntry>().Select(entry => entry.Hash).ToHashSet();
        List<StoreEntry> lacked = [.. own.Where(entry => !offered.Contains(entry.Hash))];
        if (lacked.Count > 0)
        {
            turn.Send(to, StoreMessages.Missing.Create(new EntriesBody(offer.Exchange, [], lacked)));
        }
    }
}
