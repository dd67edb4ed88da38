using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <content>Recognizes updates that the node has already received: nine of ten.</content>
internal sealed partial class SharedTable
{
    internal override SharedUpdateStore Updates => _shared.Updates;

    internal override bool TryNextUnprocessed(in MemberUpdates packet, ref int cursor, out MemberUpdate update)
    {
        if (packet.Source is PacketUpdates numbered)
        {
            return TryNextUnheard(numbered, ref cursor, out update);
        }

        for (var items = packet.Items; cursor < items.Length;)
        {
            ref readonly var next = ref items[cursor++];
            if (!HasHeard(_shared.UpdateNumbers.NumberOf(next), next))
            {
                update = next;
                return true;
            }
        }

        update = default;
        return false;
    }

    // While a member keeps its address, its incarnation never falls, and no rule uses updates about a lower one.
    // Updates about the recorded incarnation have been processed. Updates about a higher one may matter later and are
    // not recorded as received.
    internal override void MarkProcessed(in MemberUpdate update)
    {
        var belief = BeliefOf(update.Subject.Index);
        if (belief.Mark != 0 && belief.Incarnation >= update.Incarnation && belief.Details == 0
            && _shared.Updates.FactOf(update) is >= 0 and var fact)
        {
            _shared.UpdateNumbers.Received.Add(Node, fact);
        }
    }

    private bool HasHeard(int fact, in MemberUpdate update)
    {
        if (fact != UpdateNumbers.Alive)
        {
            return _shared.UpdateNumbers.Received.Contains(Node, fact);
        }

        var belief = BeliefOf(update.Subject.Index);
        return belief.Mark != 0 && belief.Incarnation >= update.Incarnation && belief.Details == 0;
    }

    private bool TryNextUnheard(PacketUpdates packet, ref int cursor, out MemberUpdate update)
    {
        while (cursor < packet.Count)
        {
            // Most updates are recognized by the number of their fact, without reading them.
            var number = packet[cursor++];
            var fact = _shared.Updates.FactOf(number);
            if (_shared.UpdateNumbers.Received.Contains(Node, fact))
            {
                continue;
            }

            ref readonly var next = ref _shared.Updates[number];
            if (fact != UpdateNumbers.Alive || !HasHeard(fact, next))
            {
                _shared.Updates.Current = number;
                update = next;
                return true;
            }
        }

        update = default;
        return false;
    }
}
