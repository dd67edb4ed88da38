using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Random selection of peers (memberlist's kRandomNodes).</content>
public sealed partial class SwimMembership
{
    private enum PeerUse : byte
    {
        Help,
        Gossip,
        Sync,
        Reconnect,
    }

    // In a small cluster, all members are checked in a random order, so that no eligible member is missed. In a large
    // cluster, members are drawn at random.
    private int PickPeers<TEffects>(in Turn<TEffects> turn, PeerUse use, NodeId except, Span<NodeId> picked)
        where TEffects : struct, IEffects
    {
        var rng = turn.Draw(use switch
        {
            PeerUse.Help => DrawPurpose.IndirectPeers,
            PeerUse.Gossip => DrawPurpose.GossipTargets,
            _ => DrawPurpose.SyncPeer,
        });
        if (!Neighbors.IsEmpty)
        {
            return PickNeighbors(turn.Now, use, except, ref rng, picked);
        }

        var many = 3 * picked.Length;
        return _table.Count < many
            ? PickOfAll(turn.Now, use, except, ref rng, picked)
            : PickByDraws(turn.Now, use, except, ref rng, picked);
    }

    private int PickOfAll(Instant now, PeerUse use, NodeId except, ref Rng rng, Span<NodeId> picked)
    {
        Span<NodeId> all = stackalloc NodeId[_table.Count];
        var count = 0;
        for (var place = 0; count < all.Length; place++)
        {
            all[count] = new NodeId(place);
            if (_table.Contains(all[count]))
            {
                count++;
            }
        }

        count = 0;
        for (var place = all.Length - 1; place >= 0 && count < picked.Length; place--)
        {
            var other = rng.Below(place + 1);
            (all[place], all[other]) = (all[other], all[place]);
            if (all[place] != except && IsEligible(all[place], use, now))
            {
                picked[count++] = all[place];
            }
        }

        return count;
    }

    private int PickByDraws(Instant now, PeerUse use, NodeId except, ref Rng rng, Span<NodeId> picked)
    {
        var count = 0;
        for (var tries = 3 * _table.PlaceCount; tries > 0 && count < picked.Length; tries--)
        {
            var id = new NodeId(rng.Below(_table.PlaceCount));
            if (id != except && !id.IsIn(picked[..count]) && IsEligible(id, use, now))
            {
                picked[count++] = id;
            }
        }

        return count;
    }

    private bool IsEligible(NodeId id, PeerUse use, Instant now)
    {
        if (id == _self)
        {
            return false;
        }

        if (use == PeerUse.Reconnect)
        {
            return _optional is { } optional && optional.Failed.Contains(id);
        }

        return use == PeerUse.Gossip ? _table.IsLive(id) || IsRecentlyDead(id, now)
            : _table.StateOf(id) == MemberState.Alive;
    }

    // Dead members receive gossip for a while, so that a member that is not really dead can refute.
    private bool IsRecentlyDead(NodeId id, Instant now) =>
        _table.TryFind(id, out var member) && member.State == MemberState.Dead
        && now - member.Since <= _options.GossipToTheDeadTime;
}
