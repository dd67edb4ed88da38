using System.Runtime.ExceptionServices;
using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>Received and sent messages.</content>
public sealed partial class MemberlistHost
{
    private readonly List<MemberUpdate> _updates = [];

    private string? AddressOf(NodeId id) => _book.TextOf(_swim.AddressOf(id)) ?? _book.AddressOf(id);

    private void Dispatch(NodeId to, in Message message)
    {
        if (message.Kind is MessageKind.SyncReply or MessageKind.StreamAck)
        {
            _answer = _translator.ToStream(message, State());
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
            _ = ObserveAsync(JoinAsync(to, address));
        }
        else
        {
            _ = ObserveAsync(ExchangeAsync(to, address, _translator.ToStream(message, State())));
        }
    }

    private async Task ExchangeAsync(NodeId to, string address, MemberlistMessage request)
    {
        if (await _transport.AskAsync(address, request, _loop.Stopping).ConfigureAwait(false) is { } answer)
        {
            _loop.TryPost(() => TakeAnswer(to, request, answer));
        }
    }

    // An unexpected error of the transport ends the loop, so that the program learns of it.
    private async Task ObserveAsync(Task exchange)
    {
        await exchange.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (exchange.Exception is { InnerException: { } error })
        {
            _loop.TryPost(() => ExceptionDispatchInfo.Throw(error));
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
                var wasJoining = _swim.IsJoining;
                Receive(from, Message.SyncReply(_translator.ReadList(list.Members), sent.IsJoin));
                var hasJoined = wasJoining && !_swim.IsJoining;
                MergeSerf(list.State, hasJoined);
                if (hasJoined)
                {
                    NoteJoined();
                }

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
                Receive(_nonMember, Message.SyncRequest(_translator.ReadList(list.Members), list.IsJoin));
                MergeSerf(list.State, isFirst: false);
                break;
            case UserMessage user:
                TakeSerf(user);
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
                case AckMessage ack:
                    Receive(sender, Message.Ack(ack.SequenceNumber));
                    break;
                case NackMessage nack:
                    Receive(sender, Message.Nack(nack.SequenceNumber));
                    break;
                case UserMessage user:
                    TakeSerf(user);
                    break;
                default:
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
