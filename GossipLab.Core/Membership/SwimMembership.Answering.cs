using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>
/// Answers to probes of other members, directly and as a helper (memberlist's handlePing and handleIndirectPing).
/// </content>
public sealed partial class SwimMembership
{
    private void HandlePing<TEffects>(in Turn<TEffects> turn, NodeId from, in Message ping)
        where TEffects : struct, IEffects
    {
        if (IsForSelf(ping))
        {
            SendWithUpdates(turn, from, Message.Ack(ping.Sequence));
            if (_options.Rejoin && ping.Subject == _self && _optional?.Contacts is { } contacts)
            {
                AskUnknownSender(turn, contacts, from);
            }
        }
        else
        {
            Refuse(turn, from);
        }
    }

    private void HandleStreamPing<TEffects>(in Turn<TEffects> turn, NodeId from, in Message ping)
        where TEffects : struct, IEffects
    {
        if (IsForSelf(ping))
        {
            turn.Send(from, Message.StreamAck(ping.Sequence));
        }
        else
        {
            Refuse(turn, from);
        }
    }

    // A node that took over the address of another member must not answer for it. A ping without a subject is answered
    // by every node.
    private bool IsForSelf(in Message ping) => ping.Subject == _self || !ping.Subject.IsValid;

    private void HandlePingRequest<TEffects>(in Turn<TEffects> turn, NodeId from, in Message request)
        where TEffects : struct, IEffects
    {
        // A helper can ping members that are not in its own table.
        var relay = new Relay(_sequence + 1, from, request.Sequence, request.Subject, request.Flag);
        if (!_table.IsInRange(request.Subject) || !Optional.Relays.TryAdd(relay))
        {
            Refuse(turn, from);
            return;
        }

        _sequence++;
        SendWithUpdates(turn, request.Subject, Message.Ping(request.Subject, relay.Sequence));
        turn.After(
            relay.WantsNack ? NackDelay : _options.ProbeTimeout,
            new Timer(TimerKind.RelayTimeout, relay.Sequence, request.Subject));
    }

    private TimeSpan NackDelay => new(_options.ProbeTimeout.Ticks
        * _options.NackAtShareOfTimeout.Numerator / _options.NackAtShareOfTimeout.Denominator);

    private void ForwardAck<TEffects>(in Turn<TEffects> turn, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_optional is { } optional && optional.Relays.TryFind(sequence, out var relay))
        {
            optional.Relays.Remove(sequence);
            ReportRelay(turn, Rule.RelayAcked, relay);
            SendWithUpdates(turn, relay.Requester, Message.Ack(relay.Request));
        }
    }

    // After an early nack, the helper still forwards an ack until the full timeout of the ping has passed.
    private void EndRelay<TEffects>(in Turn<TEffects> turn, uint sequence)
        where TEffects : struct, IEffects
    {
        if (TryVerify(turn, NodeId.None, sequence) || _optional is not { } optional
            || !optional.Relays.TryFind(sequence, out var relay))
        {
            return;
        }

        if (!relay.WantsNack)
        {
            optional.Relays.Remove(sequence);
            return;
        }

        optional.Relays.NoteNack(sequence);
        turn.After(_options.ProbeTimeout - NackDelay, new Timer(TimerKind.RelayTimeout, sequence, relay.Subject));
        ReportRelay(turn, Rule.RelayNacked, relay);
        SendWithUpdates(turn, relay.Requester, Message.Nack(relay.Request));
    }

    private static void ReportRelay<TEffects>(in Turn<TEffects> turn, Rule rule, in Relay relay)
        where TEffects : struct, IEffects =>
        turn.Report(NodeEvent.Of(NodeEventKind.Probe, rule, relay.Subject, relay.Request, relay.Requester));
}
