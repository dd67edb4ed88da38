using System.Threading.Tasks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>Received and sent messages.</content>
public sealed partial class MemberlistHost
{
    // Members that knew an earlier run of the node meet it within this time, and bring old events.
    private static readonly TimeSpan RestartWindow = TimeSpan.FromMinutes(1);

    private readonly List<MemberUpdate> _updates = [];
    private bool _hasSerfState;

    private string? AddressOf(NodeId id) => _book.TextOf(_swim.AddressOf(id)) ?? _book.AddressOf(id);

    private void Dispatch(NodeId to, in Message message)
    {
        if (message.Kind is MessageKind.SyncReply or MessageKind.StreamAck)
        {
            _answer = ToStream(message);
        }
        else if (AddressOf(to) is not { } address)
        {
            return; // The message is lost.
        }
        else if (!message.IsStream)
        {
            _transport.Send(address, _translator.ToPacket(message));
        }
        else if (message is { Kind: MessageKind.SyncRequest, Flag: true })
        {
            // Also for later joins and reconnects: another program can have the address by then.
            RequestJoinAsync(to, address).Observe(Fail);
        }
        else
        {
            ExchangeAsync(to, address, ToStream(message)).Observe(Fail);
        }
    }

    private MemberlistMessage ToStream(in Message message) => _translator.ToStream(
        message, message.Kind is MessageKind.StreamPing or MessageKind.StreamAck ? default : State());

    private async Task ExchangeAsync(NodeId to, string address, MemberlistMessage request)
    {
        if (await _transport.AskAsync(address, request, _loop.Stopping).ConfigureAwait(false) is { } answer)
        {
            await _loop.PostAsync(() => TakeAnswer(to, request, answer), default).ConfigureAwait(false);
        }
    }

    private void TakeAnswer(NodeId from, MemberlistMessage request, MemberlistMessage answer)
    {
        switch (request, answer)
        {
            case (PingMessage ping, AckMessage ack) when ping.SequenceNumber == ack.SequenceNumber:
                Receive(from, Message.StreamAck(ack.SequenceNumber));
                break;
            case (PushPullMessage sent, PushPullMessage list):
                _contact.NoteAnswer();
                TakeList(from, list, isAnswer: true, sent.IsJoin);
                break;
        }
    }

    private MemberlistMessage? Answer(MemberlistMessage message)
    {
        _answer = null;
        switch (message)
        {
            case PingMessage ping when IsForSelf(ping):
                Receive(_nonMember, Message.StreamPing(AddressBook.Self, ping.SequenceNumber));
                break;
            case PushPullMessage list:
                TakeList(_nonMember, list, isAnswer: false, list.IsJoin);
                break;
            case UserMessage user:
                TakeUser(user);
                break;
        }

        return _answer;
    }

    private void Take(string from, IReadOnlyList<MemberlistMessage> messages)
    {
        var sender = MemberAt(from);
        _updates.Clear();
        foreach (var message in messages)
        {
            switch (message)
            {
                case PingMessage ping when IsForSelf(ping):
                    Receive(RequesterOf(ping, sender), Message.Ping(AddressBook.Self, ping.SequenceNumber));
                    break;
                case IndirectPingMessage indirect:
                    TakeIndirectPing(RequesterOf(indirect.Ping, sender), indirect);
                    break;
                case AckMessage ack when !_contact.TryTake(ack):
                    Receive(sender, Message.Ack(ack.SequenceNumber));
                    break;
                case NackMessage nack:
                    Receive(sender, Message.Nack(nack.SequenceNumber));
                    break;
                case UserMessage user:
                    TakeUser(user);
                    break;
                default:
                    NoteAccusation(message);
                    if (_translator.TryRead(message, out var update))
                    {
                        _updates.Add(update);
                    }

                    break;
            }
        }

        if (_updates.Count > 0)
        {
            Receive(sender, Message.Gossip(MemberUpdates.Of([.. _updates])));
        }
    }

    private void TakeList(NodeId from, PushPullMessage list, bool isAnswer, bool isJoin)
    {
        NoteAccusation(list);
        var meetsCluster = (isAnswer && isJoin && (_swim.IsJoining || _peers.IsOnlyMember))
            || (_loop.Timers.Now < Instant.Zero + RestartWindow
                && list.Members.Any(member => !_swim.Remembers(_book.Find(member.Name))));
        var members = _translator.ReadList(list.Members);
        Receive(from, isAnswer ? Message.SyncReply(members, isJoin) : Message.SyncRequest(members, isJoin));
        if (IsSerf && ReadSerf(list.State) is SerfState state)
        {
            _serf.Member.Merge(state, isFirst: meetsCluster || !_hasSerfState);
            _hasSerfState = true;
        }
    }

    private void TakeUser(UserMessage user)
    {
        switch (IsSerf ? ReadSerf(user.Payload) : null)
        {
            case null when !IsSerf:
                MessageReceived?.Invoke(null, user.Payload.ToArray());
                break;
            case SerfDirectMessage direct:
                MessageReceived?.Invoke(direct.From, direct.Payload.ToArray());
                break;
            case SerfRelay relay:
                _peers.Send(relay.To, [new UserMessage(relay.Message)]);
                break;
            case SerfQueryResponse answer:
                _queries.Take(answer);
                break;
            case SerfUserEvent when !_hasSerfState:
                break; // Only the clock in a member list tells whether an earlier run has received the event.
            case { } message when _serf.Member.Receive(message) && message is SerfQuery query:
                _queries.Take(query);
                break;
        }
    }

    private SerfMessage? ReadSerf(ReadOnlyMemory<byte> bytes)
    {
        if (SerfCodec.TryRead(bytes, out var message) is not MemberlistError.None and var error && !bytes.IsEmpty)
        {
            Drop(DropReason.SerfMessageRefused, $"a message of kind {bytes.Span[0]} cannot be read: {error}");
        }

        return message;
    }

    private byte[] State() => !IsSerf ? [] : SerfCodec.Write(_serf.Member.State(
        [.. ListMembers().Where(member => member.State == MemberState.Left).Select(member => member.Name)]));

    private void Receive(NodeId from, Message message) => RunTurn((in turn) => _swim.Receive(turn, from, message));

    // A ping without a name is for whoever listens at the address.
    private bool IsForSelf(PingMessage ping) => ping.Node.Length == 0 || ping.Node == Name;

    // The ack goes to the address in the ping, which can differ from the one that the packet came from.
    private NodeId RequesterOf(PingMessage ping, NodeId sender) =>
        ping.Source is { } source && MemberlistTranslator.ToText(source.Address, source.Port) is { } address
            ? MemberAt(address) : sender;

    private void TakeIndirectPing(NodeId requester, IndirectPingMessage indirect)
    {
        // The target need not be known: its address is in the message.
        var target = _book.GetOrAdd(indirect.Ping.Node);
        if (requester != _nonMember && target.IsValid && target != AddressBook.Self
            && MemberlistTranslator.ToText(indirect.Address, indirect.Port) is { } address)
        {
            _book.SetAddress(target, _book.GetOrAddAddress(address));
            Receive(requester, Message.PingRequest(target, indirect.Ping.SequenceNumber, indirect.WantsNack));
        }
    }

    // A sender that is no member shares a number with all others, which has the address of the last one.
    private NodeId MemberAt(string address)
    {
        var home = _book.GetOrAddAddress(address);
        for (var place = 0; place < _swim.Roster.PlaceCount; place++)
        {
            if (_swim.TryFind(_swim.Roster[place], out var member) && member.Address == home && !member.IsGone)
            {
                return member.Id;
            }
        }

        _book.SetAddress(_nonMember, home);
        return _nonMember;
    }
}
