using System.Text;
using CsCheck;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Tests.Core.Wire;

/// <summary>
/// Decoding returns what was encoded. Invalid input is refused with a reason and never causes an exception.
/// </summary>
public sealed class WireCodecTests
{
    private static readonly NumberedNames Names = new(int.MaxValue);

    private static readonly Gen<NodeId> AnyNode = Gen.Int[0, 100_000].Select(index => new NodeId(index));

    private static readonly Gen<MemberUpdate> AnyUpdate = Gen.Select(
        Gen.Byte[0, 3], AnyNode, Gen.UInt, AnyNode, Gen.Bool, Gen.String[Gen.Char['!', '~'], 0, 40],
        (state, subject, incarnation, from, hasDetails, meta) => new MemberUpdate
        {
            State = (MemberState)state,
            Subject = subject,
            Incarnation = new Incarnation(incarnation),
            From = from,
            Address = hasDetails ? NodeAddress.Of(subject) : default,
            Versions = hasDetails ? ProtocolVersions.Current : default,
            Meta = new MemberMeta(hasDetails && meta.Length > 0 ? meta : null),
        });

    private static readonly Gen<Message> AnyMessage = Gen.Select(
        Gen.Byte[0, 14], AnyNode, Gen.UInt, Gen.Long, Gen.Long, AnyUpdate.Array[0, 20],
        (kind, subject, sequence, value, generation, updates) => Make(
            (MessageKind)kind, subject, sequence,
            (new VersionedValue(value, new Generation(generation), subject), MemberUpdates.Of(updates))));

    [Fact]
    public void Decoding_restores_every_encoded_message() => AnyMessage.Sample(message =>
    {
        var bytes = Write(message);

        Assert.Equal(WireError.None, WireCodec.TryRead(bytes, Names, out var envelope));
        Assert.Equal((new NodeId(3), NodeAddress.Of(new NodeId(3)), new NodeId(9)),
            (envelope.From, envelope.Address, envelope.To));
        var read = envelope.Message;
        Assert.Equal((message.Kind, message.Flag, message.Sequence, message.Subject),
            (read.Kind, read.Flag, read.Sequence, read.Subject));
        Assert.Equal(message.Value, read.Value);
        Assert.Equal(message.Updates.Items.ToArray(), read.Updates.Items.ToArray());
    });

    [Fact]
    public void A_message_that_ends_too_early_is_refused() => AnyMessage.Sample(message =>
    {
        var bytes = Write(message);
        for (var length = 0; length < bytes.Length; length++)
        {
            Assert.NotEqual(WireError.None, WireCodec.TryRead(bytes.AsSpan(0, length), Names, out _));
        }
    }, iter: 100);

    [Fact]
    public void Corrupted_messages_never_throw() => Gen.Select(
        AnyMessage, Gen.Int[0, 10_000], Gen.Byte).Sample((message, place, value) =>
    {
        var bytes = Write(message);
        bytes[place % bytes.Length] = value;
        WireCodec.TryRead(bytes, Names, out _);
    });

    [Fact]
    public void Random_bytes_after_a_valid_first_byte_never_throw() => Gen.Byte.Array[0, 300].Sample(rest =>
    {
        byte[] bytes = [(byte)'G', (byte)'L', WireCodec.Version, .. rest];
        WireCodec.TryRead(bytes, Names, out _);
    }, iter: 5_000);

    [Fact]
    public void Each_kind_of_invalid_input_has_its_error()
    {
        var good = Write(Message.Ping(new NodeId(9), 7));

        Assert.Equal(WireError.NotOurs, Read("GET / HTTP/1.1"u8));
        Assert.Equal(WireError.NotOurs, Read([]));
        Assert.Equal(WireError.Version, Read(Changed(good, 2, 9)));
        Assert.Equal(WireError.Kind, Read(Changed(good, 3, 15)));
        Assert.Equal(WireError.Number, Read(Changed(good, 4, 2)));
        Assert.Equal(WireError.Trailing, Read([.. good, 0]));
        Assert.Equal(WireError.TooLong, Read(new byte[WireCodec.MaxBytes + 1]));
        Assert.Equal(WireError.Name, WireCodec.TryRead(good, new NumberedNames(5), out _));
    }

    [Fact]
    public void A_count_that_exceeds_the_input_allocates_no_memory()
    {
        byte[] many = [.. Write(Message.Gossip(default))[..^1], 0xFF, 0x3F];
        byte[] tooMany = [.. Write(Message.Gossip(default))[..^1], 0xFF, 0xFF, 0x7F];

        Assert.Equal(WireError.Truncated, Read(many));
        Assert.Equal(WireError.TooManyUpdates, Read(tooMany));
    }

    [Fact]
    public void A_number_of_more_than_64_bits_is_refused()
    {
        byte[] bytes = [.. Write(Message.Gossip(default))[..^1], .. Enumerable.Repeat((byte)0xFF, 10), 0];

        Assert.Equal(WireError.Number, Read(bytes));
    }

    [Fact]
    public void The_encoded_bytes_match_the_example_in_the_document()
    {
        var bytes = Write(Message.Push(new VersionedValue(-1, new Generation(2), new NodeId(3))));

        Assert.Equal("474C010000" + Hex("n3") + Hex("3:7946") + Hex("n9") + "01" + "04" + Hex("n3"),
            Convert.ToHexString(bytes));
    }

    private static string Hex(string name) =>
        Convert.ToHexString([(byte)name.Length, .. Encoding.ASCII.GetBytes(name)]);

    private static WireError Read(ReadOnlySpan<byte> bytes) => WireCodec.TryRead(bytes, Names, out _);

    private static byte[] Changed(byte[] bytes, int place, byte value)
    {
        var changed = bytes.ToArray();
        changed[place] = value;
        return changed;
    }

    private static byte[] Write(in Message message)
    {
        var bytes = new byte[WireCodec.MaxBytesOf(message)];
        var envelope = new Envelope(new NodeId(3), NodeAddress.Of(new NodeId(3)), new NodeId(9), message);
        return bytes[..WireCodec.Write(envelope, Names, bytes)];
    }

    private static Message Make(
        MessageKind kind, NodeId subject, uint sequence,
        (VersionedValue Value, MemberUpdates Updates) body) => kind switch
    {
        MessageKind.Push => Message.Push(body.Value),
        MessageKind.PushFeedback => Message.PushFeedback(sequence % 2 == 0),
        MessageKind.Pull => Message.Pull(),
        MessageKind.PullReply => Message.PullReply(body.Value),
        MessageKind.Exchange when sequence % 2 == 0 => Message.VoteRequest(body.Value, sequence),
        MessageKind.ExchangeReply when sequence % 2 == 0 => Message.Vote(body.Value, sequence),
        MessageKind.Exchange => Message.Exchange(body.Value),
        MessageKind.ExchangeReply => Message.ExchangeReply(body.Value),
        MessageKind.Ping => Message.Ping(subject, sequence, body.Updates),
        MessageKind.Ack => Message.Ack(sequence, body.Updates),
        MessageKind.PingRequest => Message.PingRequest(subject, sequence, sequence % 2 == 0, body.Updates),
        MessageKind.Nack => Message.Nack(sequence).WithUpdates(body.Updates),
        MessageKind.Gossip => Message.Gossip(body.Updates),
        MessageKind.SyncRequest => Message.SyncRequest(body.Updates, sequence % 2 == 0),
        MessageKind.SyncReply => Message.SyncReply(body.Updates, sequence % 2 == 0),
        MessageKind.StreamPing => Message.StreamPing(subject, sequence),
        _ => Message.StreamAck(sequence),
    };
}
