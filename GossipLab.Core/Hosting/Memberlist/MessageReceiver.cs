using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Passes the messages of packets and connections to SWIM, to Serf and to the user.</summary>
internal sealed class MessageReceiver(HostedMember self, SerfQueries queries)
{
    // Members that knew an earlier run of the node meet it within this time, and bring old events.
    private static readonly TimeSpan RestartWindow = TimeSpan.FromMinutes(1);

    private readonly List<MemberUpdate> _updates = [];
    private bool _hasSerfState;

    /// <summary>Called with each update and member list, before SWIM gets it. It may accuse the member.</summary>
    public required Action<MemberlistMessage> MembersMentioned { get; init; }

    /// <summary>Called with the sender, if it is known, and the content of each message of a user.</summary>
    public required Action<string?, ReadOnlyMemory<byte>> MessageReceived { get; init; }

    /// <summary>Handles the messages of a packet.</summary>
    public void TakePacket(string from, IReadOnlyList<MemberlistMessage> messages)
    {
        var sender = self.MemberAt(from);
        _updates.Clear();
        foreach (var message in messages)
        {
            switch (message)
            {
                case PingMessage ping when IsForSelf(ping):
                    self.Receive(RequesterOf(ping, sender), Message.Ping(AddressBook.Self, ping.SequenceNumber));
                    break;
                case IndirectPingMessage indirect:
                    TakeIndirectPing(RequesterOf(indirect.Ping, sender), indirect);
                    break;
                case AckMessage ack when !self.Contact.TryTake(ack):
                    self.Receive(sender, Message.Ack(ack.SequenceNumber));
                    break;
                case NackMessage nack:
                    self.Receive(sender, Message.Nack(nack.SequenceNumber));
                    break;
                case UserMessage user:
                    TakeUser(user);
                    break;
                default:
                    MembersMentioned(message);
                    if (self.Translator.TryRead(message, out var update))
                    {
                        _updates.Add(update);
                    }

                    break;
            }
        }

        if (_updates.Count > 0)
        {
            self.Receive(sender, Message.Gossip(MemberUpdates.Of([.. _updates])));
        }
    }

    /// <summary>Handles the message of a connection that another member has opened.</summary>
    public void TakeRequest(MemberlistMessage message)
    {
        switch (message)
        {
            case PingMessage ping when IsForSelf(ping):
                self.Receive(self.NonMember, Message.StreamPing(AddressBook.Self, ping.SequenceNumber));
                break;
            case PushPullMessage list:
                TakeList(self.NonMember, list, isAnswer: false, list.IsJoin);
                break;
            case UserMessage user:
                TakeUser(user);
                break;
        }
    }

    /// <summary>Handles the answer on a connection that this member has opened.</summary>
    public void TakeAnswer(NodeId from, MemberlistMessage request, MemberlistMessage answer)
    {
        switch (request, answer)
        {
            case (PingMessage ping, AckMessage ack) when ping.SequenceNumber == ack.SequenceNumber:
                self.Receive(from, Message.StreamAck(ack.SequenceNumber));
                break;
            case (PushPullMessage sent, PushPullMessage list):
                self.Contact.NoteAnswer();
                TakeList(from, list, isAnswer: true, sent.IsJoin);
                break;
        }
    }

    private void TakeList(NodeId from, PushPullMessage list, bool isAnswer, bool isJoin)
    {
        MembersMentioned(list);
        var meetsCluster = (isAnswer && isJoin && (self.Swim.IsJoining || self.Peers.IsOnlyMember))
            || (self.Loop.Timers.Now < Instant.Zero + RestartWindow
                && list.Members.Any(member => !self.Swim.Remembers(self.Book.Find(member.Name))));
        var members = self.Translator.ReadList(list.Members);
        self.Receive(from, isAnswer ? Message.SyncReply(members, isJoin) : Message.SyncRequest(members, isJoin));
        if (self.IsSerf && ReadSerf(list.State) is SerfState state)
        {
            self.Serf.Member.Merge(state, isFirst: meetsCluster || !_hasSerfState);
            _hasSerfState = true;
        }
    }

    private void TakeUser(UserMessage user)
    {
        switch (self.IsSerf ? ReadSerf(user.Payload) : null)
        {
            case null when !self.IsSerf:
                MessageReceived(null, user.Payload.ToArray());
                break;
            case SerfDirectMessage direct:
                MessageReceived(direct.From, direct.Payload.ToArray());
                break;
            case SerfRelay relay:
                self.Peers.Send(relay.To, [new UserMessage(relay.Message)]);
                break;
            case SerfQueryResponse answer:
                queries.Take(answer);
                break;
            case SerfUserEvent when !_hasSerfState:
                break; // Only the clock in a member list tells whether an earlier run has received the event.
            case { } message when self.Serf.Member.Receive(message) && message is SerfQuery query:
                queries.Take(query);
                break;
        }
    }

    private SerfMessage? ReadSerf(ReadOnlyMemory<byte> bytes)
    {
        if (SerfCodec.TryRead(bytes, out var message) is not MemberlistError.None and var error && !bytes.IsEmpty)
        {
            self.Drop(DropReason.SerfMessageRefused, $"a message of kind {bytes.Span[0]} cannot be read: {error}");
        }

        return message;
    }

    // A ping without a name is for whoever listens at the address.
    private bool IsForSelf(PingMessage ping) => ping.Node.Length == 0 || ping.Node == self.Name;

    // The ack goes to the address in the ping, which can differ from the one that the packet came from.
    private NodeId RequesterOf(PingMessage ping, NodeId sender) =>
        ping.Source is { } source && MemberlistTranslator.ToText(source.Address, source.Port) is { } address
            ? self.MemberAt(address) : sender;

    private void TakeIndirectPing(NodeId requester, IndirectPingMessage indirect)
    {
        // The target need not be known: its address is in the message.
        var target = self.Book.GetOrAdd(indirect.Ping.Node);
        if (requester != self.NonMember && target.IsValid && target != AddressBook.Self
            && MemberlistTranslator.ToText(indirect.Address, indirect.Port) is { } address)
        {
            self.Book.SetAddress(target, self.Book.GetOrAddAddress(address));
            self.Receive(requester, Message.PingRequest(target, indirect.Ping.SequenceNumber, indirect.WantsNack));
        }
    }
}
