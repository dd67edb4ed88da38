using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <content>
/// Values whose generation is far ahead: the node asks members what they hold before it accepts such a value.
/// </content>
public sealed partial class GossipNode
{
    /// <summary>
    /// Finds an offered value that is far ahead of the node's own and neither confirmed nor contradicted.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="from">The member that offers the value; <see cref="NodeId.None"/> if it is unknown.</param>
    /// <param name="value">The value.</param>
    /// <returns>Whether there is such a value.</returns>
    public bool TryFindUnconfirmed(Instant now, out NodeId from, out VersionedValue value)
    {
        var open = _optional?.Check?.FindOpen(_store, now);
        (from, value) = open is { } claim ? (claim.From, claim.Held) : (NodeId.None, default);
        return open is not null;
    }

    private void CheckFarAhead<TEffects>(in Turn<TEffects> turn, NodeId from, in VersionedValue offered)
        where TEffects : struct, IEffects
    {
        _optional ??= new OptionalNodeState();
        _optional.Check ??= new GenerationCheck(_options.Value, _options.Dissemination.Interval);
        var check = _optional.Check;
        var asks = check.NoteOffer(from, offered, turn.Now);
        TakeConfirmed(turn, check);
        if (!asks || !_store.IsFarAhead(offered.Generation))
        {
            return;
        }

        // Ask the sender and some random members. A wrong message can name a sender that does not hold the value.
        Span<NodeId> others = stackalloc NodeId[GenerationCheck.MaxAsked - 1];
        var count = PeerPicker.Of(PeerSelection.Uniform).Pick(turn, Peers, others);
        NodeId[] asked = [from, .. others[..count]];
        asked = [.. asked.Where(member => member.IsValid).Distinct()];
        check.NoteQuestion(asked, turn.Now);
        foreach (var member in asked)
        {
            turn.Send(member, Message.Pull());
        }
    }

    private void TakeConfirmed<TEffects>(in Turn<TEffects> turn, GenerationCheck check)
        where TEffects : struct, IEffects
    {
        while (check.TryTake(_store, turn.Now, out var from, out var held))
        {
            if (_store.LearnedFrom == Id && _options.Value.TieBreak != TieBreak.Sum)
            {
                turn.Report(
                    NodeEvent.OfValue(NodeEventKind.ValueIgnored, Rule.ValueSetOvertaken, from, _store.Current));
            }

            if (ValueStore.Changes(_store.Take(held, from, turn.Now)))
            {
                turn.Report(NodeEvent.OfValue(NodeEventKind.ValueChanged, Rule.ValueCaughtUp, from, held));
                _disseminator.StartSpreading(turn);
            }
        }
    }

    private void SyncCheck(StateSerializer state)
    {
        var check = state.Sync(_optional?.Check, static check => check.Copy());
        if (check is not null || _optional is not null)
        {
            _optional ??= new OptionalNodeState();
            _optional.Check = check;
        }
    }
}
