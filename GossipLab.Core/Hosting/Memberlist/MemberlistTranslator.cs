using System.Net;
using System.Text;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Converts messages of <see cref="SwimMembership"/>, which name members by number, to those of memberlist, which name
/// them by text, and back.
/// </summary>
/// <param name="book">The names, addresses and numbers of the members.</param>
/// <param name="addressOf">Returns the address of a member; null if it is unknown.</param>
internal sealed class MemberlistTranslator(AddressBook book, Func<NodeId, string?> addressOf)
{
    // The versions of the program's protocol, which the membership rules do not use, by member.
    private readonly List<ProtocolVersions> _programs = [];

    /// <summary>The versions of the program's protocol that the node announces: lowest, highest, spoken.</summary>
    public ProtocolVersions Program { get; set; }

    /// <summary>Called with each member that is left out.</summary>
    public required Action<DropReason, string> Dropped { get; init; }

    /// <summary>Returns the messages of a packet: the message itself, then the updates that it carries.</summary>
    public List<MemberlistMessage> ToPacket(in Message message)
    {
        var packet = new List<MemberlistMessage>();
        switch (message.Kind)
        {
            case MessageKind.Ping: packet.Add(PingOf(message)); break;
            case MessageKind.Ack: packet.Add(new AckMessage(message.Sequence, default)); break;
            case MessageKind.Nack: packet.Add(new NackMessage(message.Sequence)); break;
            case MessageKind.PingRequest:
                var (address, port) = ToBytes(addressOf(message.Subject));
                packet.Add(new IndirectPingMessage(PingOf(message), address, port, message.Flag));
                break;
        }

        foreach (ref readonly var update in message.Updates.Items)
        {
            packet.Add(ToMessage(update));
        }

        return packet;
    }

    /// <summary>Returns a message for a stream.</summary>
    /// <param name="message">The message.</param>
    /// <param name="state">The state of the program, for a member list.</param>
    public MemberlistMessage ToStream(in Message message, ReadOnlyMemory<byte> state) => message.Kind switch
    {
        MessageKind.StreamPing => PingOf(message),
        MessageKind.StreamAck => new AckMessage(message.Sequence, default),
        _ => new PushPullMessage(message.Flag, ToList(message.Updates), state),
    };

    /// <summary>Returns a member as it is sent to others.</summary>
    public ListedMember ToListed(in MemberUpdate update)
    {
        var (address, port) = ToBytes(book.TextOf(update.Address));
        var program = update.Subject.Index < _programs.Count && update.Subject != AddressBook.Self
            ? _programs[update.Subject.Index] : Program;
        return new ListedMember(
            book.NameOf(update.Subject) ?? "", address, port, update.Incarnation.Number, update.State)
        {
            Meta = Encoding.Latin1.GetBytes(update.Meta.Text ?? ""),
            Versions = (byte[])[
                update.Versions.Min, update.Versions.Max, update.Versions.Spoken,
                program.Min, program.Max, program.Spoken],
        };
    }

    /// <summary>Reads a member list. Members with an invalid name or address are left out.</summary>
    public MemberUpdates ReadList(IReadOnlyList<ListedMember> members)
    {
        var updates = new List<MemberUpdate>(members.Count);
        foreach (var member in members)
        {
            if (TryRead(member, out var update))
            {
                updates.Add(update);
            }
        }

        return MemberUpdates.Of([.. updates]);
    }

    /// <summary>Reads an update; false if the message is none, or if its names are invalid.</summary>
    public bool TryRead(MemberlistMessage message, out MemberUpdate update)
    {
        update = default;
        switch (message)
        {
            case AliveMessage alive:
                return TryRead(alive.Member, out update);
            case SuspectMessage suspect:
                update = MemberUpdate.Suspect(
                    book.Find(suspect.Node), new Incarnation(suspect.Incarnation), book.GetOrAdd(suspect.From));
                break;
            case DeadMessage dead:
                update = MemberUpdate.Dead(
                    book.Find(dead.Node), new Incarnation(dead.Incarnation), book.GetOrAdd(dead.From));
                break;
        }

        return update.Subject.IsValid && update.From.IsValid && message is SuspectMessage or DeadMessage;
    }

    /// <summary>Returns an address as text, IPv4 addresses always in their short form.</summary>
    public static string? ToText(ReadOnlyMemory<byte> address, ushort port)
    {
        if (address.Length is not (4 or 16) || port == 0)
        {
            return null;
        }

        var ip = new IPAddress(address.Span);
        return new IPEndPoint(ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4() : ip, port).ToString();
    }

    /// <summary>Returns the bytes of an address; none if it is no IP address.</summary>
    public static (byte[] Address, ushort Port) ToBytes(string? text) =>
        text is not null && IPEndPoint.TryParse(text, out var endpoint)
            ? (endpoint.Address.GetAddressBytes(), (ushort)endpoint.Port) : ([], (ushort)0);

    private PingMessage PingOf(in Message message)
    {
        var (address, port) = ToBytes(book.AddressOf(AddressBook.Self));
        return new PingMessage(book.NameOf(message.Subject) ?? "", message.Sequence,
            new MemberSource(book.NameOf(AddressBook.Self)!, address, port)); // The node itself has a name.
    }

    private MemberlistMessage ToMessage(in MemberUpdate update)
    {
        if (update.State == MemberState.Alive)
        {
            return new AliveMessage(ToListed(update));
        }

        var node = book.NameOf(update.Subject) ?? "";
        var from = book.NameOf(update.From) ?? "";
        return update.State == MemberState.Suspect
            ? new SuspectMessage(node, update.Incarnation.Number, from)
            : new DeadMessage(node, update.Incarnation.Number, from);
    }

    private List<ListedMember> ToList(in MemberUpdates updates)
    {
        var members = new List<ListedMember>(updates.Count);
        foreach (ref readonly var update in updates.Items)
        {
            members.Add(ToListed(update));
        }

        return members;
    }

    private bool TryRead(ListedMember member, out MemberUpdate update)
    {
        update = default;
        if (ToText(member.Address, member.Port) is not { } text
            || book.GetOrAddAddress(text) is var address && address == default
            || book.GetOrAdd(member.Name) is not { IsValid: true } id)
        {
            Dropped(DropReason.MemberRefused, $"\"{member.Name}\" has no address, its name is empty or has control "
                + $"characters, or the member knows {MemberlistHost.MaxNames} names");
            return false;
        }

        var versions = member.Versions.Span;
        update = new MemberUpdate
        {
            State = member.State,
            Subject = id,
            Incarnation = new Incarnation(member.Incarnation),
            From = id,
            Address = address,
            Meta = new MemberMeta(member.Meta.IsEmpty ? null : Encoding.Latin1.GetString(member.Meta.Span)),
            Versions = versions.Length < 3 ? default : new ProtocolVersions(versions[0], versions[1], versions[2]),
        };
        if (versions.Length == 6)
        {
            NoteProgram(id, new ProtocolVersions(versions[3], versions[4], versions[5]));
        }

        return true;
    }

    private void NoteProgram(NodeId id, ProtocolVersions program)
    {
        while (_programs.Count <= id.Index)
        {
            _programs.Add(default);
        }

        _programs[id.Index] = program;
    }
}
