using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// A node sends its root hash. The two nodes then take turns sending the children of the places that differ, and
/// exchange the full state of the leaves that differ (DeCandia et al., Dynamo, 2007, section 4.7).
/// </summary>
internal sealed class MerkleExchange(LocalStore store) : IExchangeMethod
{
    public void Begin(in Turn<DriverEffects> turn, ExchangeId exchange) => turn.Send(
        exchange.Partner, StoreMessages.Hashes.Create(new HashesBody(exchange, 0, [HashOf(TreeShape.Root)])));

    public void Receive(in Turn<DriverEffects> turn, NodeId from, ItemMessage message)
    {
        switch (message)
        {
            case HashesBody hashes:
                Descend(turn, from, hashes);
                break;
            case EntriesBody entries:
                store.MergeAll(turn, entries.Entries, from);
                FullStateExchange.Answer(turn, from, entries, entries.Leaves.SelectMany(store.Replica.EntriesOfLeaf));
                break;
        }
    }

    private (int Place, ulong Hash) HashOf(int place) => (place, store.Replica.Hashes[place]);

    private void Descend(in Turn<DriverEffects> turn, NodeId from, HashesBody theirs)
    {
        List<int> differing = [.. theirs.Hashes.Where(one => one != HashOf(one.Place)).Select(one => one.Place)];
        if (differing.Count == 0)
        {
            return;
        }

        var replica = store.Replica;
        if (replica.Shape.IsLeaf(differing[0]))
        {
            var entries = differing.SelectMany(replica.EntriesOfLeaf);
            var body = new EntriesBody(theirs.Exchange, differing, [.. entries]) { Held = replica.Entries.Count };
            turn.Send(from, StoreMessages.Leaves.Create(body));
            return;
        }

        var children = differing.SelectMany(replica.Shape.ChildrenOf).Select(HashOf);
        turn.Send(from, StoreMessages.Hashes.Create(new HashesBody(theirs.Exchange, differing.Count, [.. children])));
    }
}
