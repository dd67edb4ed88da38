using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>Chooses the peers that a node contacts, from the node's own member list only.</summary>
public sealed class PeerPicker
{
    // These pickers have no state, so all nodes share one instance of each.
    private static readonly PeerPicker Uniform = new(PeerSelection.Uniform);
    private static readonly PeerPicker Consecutive = new(PeerSelection.Consecutive);
    private static readonly PeerPicker Same = new(PeerSelection.SamePeerTwice);

    private readonly PeerSelection _selection;
    private Permutation _order;
    private int _orderCount;
    private int _place;

    private PeerPicker(PeerSelection selection) => _selection = selection;

    /// <summary>Returns the picker for one node.</summary>
    /// <param name="selection">How peers are chosen.</param>
    public static PeerPicker Of(PeerSelection selection) => selection switch
    {
        PeerSelection.Uniform => Uniform,
        PeerSelection.Consecutive => Consecutive,
        PeerSelection.SamePeerTwice => Same,
        _ => new PeerPicker(selection),
    };

    /// <summary>Picks live members other than the node itself.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="roster">The members the node knows.</param>
    /// <param name="picked">Receives the picked members from its start. Its length is the requested number.</param>
    /// <returns>The number of picked members; lower than requested if fewer members are live.</returns>
    public int Pick<TEffects>(in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked)
        where TEffects : struct, IEffects => _selection switch
        {
            PeerSelection.Uniform => PickUniform(turn, roster, picked),
            PeerSelection.ShuffledRoundRobin => PickRoundRobin(turn, roster, picked),
            PeerSelection.Consecutive => PickConsecutive(turn, roster, picked),
            _ => PickSame(turn, roster, picked),
        };

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    internal void SyncState(StateSerializer state)
    {
        if (_selection == PeerSelection.ShuffledRoundRobin)
        {
            _order = _order.SyncState(state);
            _orderCount = state.Sync(_orderCount);
            _place = state.Sync(_place);
        }
    }

    private static int PickUniform<TEffects>(in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked)
        where TEffects : struct, IEffects
    {
        var rng = turn.Draw(DrawPurpose.PeerChoice);
        var count = 0;
        var places = roster.PlaceCount;
        for (var tries = 3 * places; tries > 0 && count < picked.Length; tries--)
        {
            var peer = roster[rng.Below(places)];
            if (peer != turn.Self && !peer.IsIn(picked[..count]) && roster.IsLive(peer))
            {
                picked[count++] = peer;
            }
        }

        return count == picked.Length ? count : FillByScan(turn, roster, picked, count, rng.Below(places));
    }

    // Random draws can miss the last few eligible peers of a small cluster (memberlist issue 350); a scan cannot.
    private static int FillByScan<TEffects>(
        in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked, int count, int start)
        where TEffects : struct, IEffects
    {
        for (var step = 0; step < roster.PlaceCount && count < picked.Length; step++)
        {
            var peer = roster[(start + step) % roster.PlaceCount];
            if (peer != turn.Self && !peer.IsIn(picked[..count]) && roster.IsLive(peer))
            {
                picked[count++] = peer;
            }
        }

        return count;
    }

    private int PickRoundRobin<TEffects>(in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked)
        where TEffects : struct, IEffects
    {
        var count = 0;
        for (var considered = 0; considered < 2 * roster.PlaceCount && count < picked.Length; considered++)
        {
            if (_place >= _orderCount || _orderCount != roster.PlaceCount)
            {
                _orderCount = roster.PlaceCount;
                _order = new Permutation(turn.Draw(DrawPurpose.PeerChoice, (ulong)considered).Next(), _orderCount);
                _place = 0;
            }

            var peer = roster[_order[_place++]];
            if (peer != turn.Self && roster.IsLive(peer) && !peer.IsIn(picked[..count]))
            {
                picked[count++] = peer;
            }
        }

        return count;
    }

    // The article's repository starts at a random member of a map and takes the next ones. Go iterates over a map in a
    // fixed order from a random start, so the order here is constant for each node.
    private static int PickConsecutive<TEffects>(in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked)
        where TEffects : struct, IEffects
    {
        var order = new Permutation(turn.Constant(DrawPurpose.PeerChoice), roster.PlaceCount);
        var rng = turn.Draw(DrawPurpose.PeerChoice);
        var start = rng.Below(roster.PlaceCount);
        for (var tries = 3 * roster.PlaceCount; tries > 0 && !IsLiveOther(turn, roster, order[start]); tries--)
        {
            start = rng.Below(roster.PlaceCount);
        }

        var count = 0;
        for (var step = 0; step < roster.PlaceCount && count < picked.Length; step++)
        {
            var place = order[(start + step) % roster.PlaceCount];
            if (IsLiveOther(turn, roster, place))
            {
                picked[count++] = roster[place];
            }
        }

        return count;
    }

    private static int PickSame<TEffects>(in Turn<TEffects> turn, IRoster roster, Span<NodeId> picked)
        where TEffects : struct, IEffects
    {
        if (PickUniform(turn, roster, picked[..1]) == 0)
        {
            return 0;
        }

        picked.Fill(picked[0]);
        return picked.Length;
    }

    private static bool IsLiveOther<TEffects>(in Turn<TEffects> turn, IRoster roster, int place)
        where TEffects : struct, IEffects => roster[place] != turn.Self && roster.IsLive(roster[place]);
}
