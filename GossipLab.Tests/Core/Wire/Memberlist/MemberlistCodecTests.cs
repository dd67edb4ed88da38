using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Tests.Core.Wire.Memberlist;

/// <summary>Messages that are damaged, too large or for another cluster are refused with a reason.</summary>
public sealed class MemberlistCodecTests
{
    private static readonly MemberlistAccess Open = new();

    [Fact]
    public void An_unknown_part_of_a_packet_does_not_affect_the_later_parts()
    {
        byte[] packet = [7, 2, 0, 2, 0, 2, 99, 0, 8, 42];

        Assert.Equal(MemberlistError.Malformed, MemberlistCodec.TryReadPacket(packet, Open, out var messages));
        Assert.Equal([42], Assert.IsType<UserMessage>(Assert.Single(messages)).Payload.ToArray());
    }

    [Fact]
    public void The_request_for_a_member_list_has_29_bytes() => Assert.Equal(
        "0683a44a6f696ec2a54e6f64657300ac5573657253746174654c656e00",
        Convert.ToHexStringLower(MemberlistCodec.WriteStream(new PushPullMessage(false, [], default), Open, new())));

    [Fact]
    public void Nested_arrays_cannot_reserve_more_values_than_the_limit()
    {
        var bytes = new byte[MsgpackReader.MaxValues + 100];
        for (var level = 0; level < 2; level++)
        {
            // An array of 200,000 values, of which only the first one matters.
            byte[] head = [0xDD, 0x00, 0x03, 0x0D, 0x40];
            head.CopyTo(bytes, level * head.Length);
        }

        var reader = new MsgpackReader(bytes);
        reader.Read();

        Assert.Equal(MemberlistError.TooLarge, reader.Error);
    }

    [Fact]
    public void A_packet_with_another_label_or_none_is_refused()
    {
        var packet = MemberlistCodec.WritePacket([new NackMessage(1)], new() { Label = "lab" }, new());

        Assert.Equal(MemberlistError.Label, MemberlistCodec.TryReadPacket(packet, new() { Label = "lob" }, out _));
        Assert.Equal(MemberlistError.Label,
            MemberlistCodec.TryReadPacket(packet.AsMemory(5), new() { Label = "lab" }, out _));
    }

    [Fact]
    public void A_changed_byte_behind_a_checksum_is_found()
    {
        var packet = MemberlistCodec.WritePacket([new NackMessage(1)], Open, new() { HasChecksum = true });
        packet[^1]++;

        Assert.Equal(MemberlistError.Checksum, MemberlistCodec.TryReadPacket(packet, Open, out _));
    }

    [Fact]
    public void A_message_is_decrypted_with_any_key_and_only_with_the_right_label()
    {
        var (first, second) = (KeyOf("first key of all."), KeyOf("second key of all"));
        var stream = MemberlistCodec.WriteStream(new NackMessage(7), new() { Keys = [second], Label = "lab" },
            new() { Nonce = new byte[12] }, isAnswer: true);

        Assert.Equal(MemberlistError.None, MemberlistCodec.TryReadStream(
            stream, new() { Keys = [first, second], Label = "lab" }, out var message));
        Assert.Equal(new NackMessage(7), message);
        Assert.Equal(MemberlistError.KeyWrong, MemberlistCodec.TryReadStream(stream, new() { Keys = [second] }, out _));
        Assert.Equal(MemberlistError.KeyMissing, MemberlistCodec.TryReadStream(stream, Open, out _));
    }

    [Fact]
    public void With_a_key_only_errors_are_read_without_encryption()
    {
        var keyed = new MemberlistAccess { Keys = [KeyOf("first key of all.")] };
        var list = MemberlistCodec.WriteStream(new PushPullMessage(true, [], default), Open, new());
        var refusal = MemberlistCodec.WriteStream(new ErrorMessage("not encrypted"), Open, new());

        Assert.Equal(MemberlistError.KeyWrong, MemberlistCodec.TryReadStream(list, keyed, out var message, true));
        Assert.Null(message);
        Assert.Equal(MemberlistError.None, MemberlistCodec.TryReadStream(refusal, keyed, out _));
    }

    [Fact]
    public void An_encryption_key_is_never_printed()
    {
        const string Text = "AAECAwQFBgcICQoLDA0ODw==";
        Assert.True(EncryptionKey.TryParse(Text, out var key));

        Assert.DoesNotContain(Text, $"{key} {new MemberlistAccess { Keys = [key!] }}"); // Parsed.
        Assert.False(EncryptionKey.TryParse("AAECAw==", out _));
        Assert.False(EncryptionKey.TryParse("no key", out _));
    }

    [Fact]
    public void Numbers_are_read_in_the_format_of_newer_members()
    {
        // memberlist 0.5 writes 200 as a signed number of two bytes.
        byte[] stream = [6, 0x83, .. Text("Join"), 0xC3, .. Text("Nodes"), 0, .. Text("UserStateLen"), 0xD1, 0, 200,
            .. new byte[200]];

        Assert.Equal(MemberlistError.None, MemberlistCodec.TryReadStream(stream, Open, out var message));
        Assert.Equal(200, Assert.IsType<PushPullMessage>(message).State.Length);
    }

    [Fact]
    public void A_state_that_does_not_exist_makes_the_list_invalid()
    {
        var member = new ListedMember("n1", new byte[4], 1, 1, (MemberState)4);
        var stream = MemberlistCodec.WriteStream(new PushPullMessage(false, [member], default), Open, new());

        Assert.Equal(MemberlistError.Malformed, MemberlistCodec.TryReadStream(stream, Open, out _));
    }

    [Fact]
    public void Lists_depth_and_size_are_limited()
    {
        var member = new ListedMember("n1", new byte[4], 1, 1, MemberState.Alive);
        var members = Enumerable.Repeat(member, MemberlistCodec.MaxMembers + 1).ToList();
        var deep = new UserMessage(new byte[100]) as MemberlistMessage;
        byte[] nested = MemberlistCodec.WritePacket([deep], Open, new());
        for (var depth = 0; depth < 5; depth++)
        {
            nested = [7, 1, (byte)(nested.Length >> 8), (byte)nested.Length, .. nested];
        }

        Assert.Equal(MemberlistError.TooLarge, ErrorOf(new PushPullMessage(false, members, default)));
        Assert.Equal(MemberlistError.TooLarge, ErrorOf(new UserMessage(new byte[MemberlistCodec.MaxBytes])));
        Assert.Equal(MemberlistError.TooLarge, MemberlistCodec.TryReadPacket(nested, Open, out _));
        Assert.Equal(MemberlistError.TooLarge,
            MemberlistCodec.TryReadStream((byte[])[5, .. Enumerable.Repeat((byte)0x91, 100)], Open, out _));
    }

    [Fact]
    public void A_truncated_compound_keeps_its_complete_parts()
    {
        var packet = MemberlistCodec.WritePacket([new NackMessage(1), new NackMessage(2)], Open, new());

        var error = MemberlistCodec.TryReadPacket(packet.AsMemory(..^1), Open, out var messages);

        Assert.Equal(MemberlistError.Truncated, error);
        Assert.Equal(new NackMessage(1), Assert.Single(messages));
    }

    private static MemberlistError ErrorOf(MemberlistMessage message) => MemberlistCodec.TryReadStream(
        MemberlistCodec.WriteStream(message, Open, new() { IsCompressed = true }), Open, out _);

    private static byte[] Text(string text) => [(byte)(0xA0 | text.Length), .. text.Select(letter => (byte)letter)];

    private static EncryptionKey KeyOf(string text) => EncryptionKey.TryParse(
        Convert.ToBase64String([.. text.Take(16).Select(letter => (byte)letter)]), out var key)
        ? key! : throw new ArgumentException(text); // Parsed.
}
