using System.Buffers.Binary;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>
/// Encodes and decodes the messages of HashiCorp's memberlist, with which Serf and Consul form clusters. Invalid input
/// is refused with a reason. Decoding never throws, and its memory is limited. The layers, from the outside:
/// <code>
/// packet: [label] [encryption] [checksum] [compression] message, or several messages (compound)
/// stream: [label, only in requests] [encryption with length] [compression] message
/// </code>
/// </summary>
public static class MemberlistCodec
{
    /// <summary>Maximum size of a message, also after decompression, in bytes.</summary>
    public const int MaxBytes = 4 << 20;

    /// <summary>Maximum number of members in a list.</summary>
    public const int MaxMembers = 1 << 13;

    // A stream names the length of its encrypted content, because a stream has no other end.
    private const int StreamHeaderBytes = 5;

    /// <summary>Reads the messages of a UDP packet.</summary>
    /// <param name="packet">The received bytes; the messages refer to them.</param>
    /// <param name="access">The label and keys of the cluster.</param>
    /// <param name="messages">The messages; after an error those that could be read.</param>
    public static MemberlistError TryReadPacket(
        ReadOnlyMemory<byte> packet, MemberlistAccess access, out IReadOnlyList<MemberlistMessage> messages)
    {
        messages = [];
        var label = access.LabelBytes();
        if (!TryRemoveLabel(ref packet, label) && label.Length > 0)
        {
            return MemberlistError.Label;
        }

        if (access.Keys.Count > 0)
        {
            if (TryDecrypt(packet, access, label) is not { } content)
            {
                return MemberlistError.KeyWrong;
            }

            packet = content;
        }

        if (packet.Length > StreamHeaderBytes && packet.Span[0] == (byte)MemberlistKind.Checksum)
        {
            if (Crc32.Of(packet.Span[5..]) != BinaryPrimitives.ReadUInt32BigEndian(packet.Span[1..]))
            {
                return MemberlistError.Checksum;
            }

            packet = packet[5..];
        }

        return Read(packet, isStream: false, out messages);
    }

    /// <summary>Reads the message of a TCP stream.</summary>
    /// <param name="stream">All bytes that were received; the message refers to them.</param>
    /// <param name="access">The label and keys of the cluster.</param>
    /// <param name="message">The message; null after an error.</param>
    /// <param name="isRequest">Whether the message opened the connection. Answers carry no label.</param>
    public static MemberlistError TryReadStream(ReadOnlyMemory<byte> stream, MemberlistAccess access,
        out MemberlistMessage? message, bool isRequest = false)
    {
        message = null;
        var label = access.LabelBytes();
        if (!TryRemoveLabel(ref stream, label) && stream.Length > 0
            && (stream.Span[0] == (byte)MemberlistKind.Label || (isRequest && label.Length > 0)))
        {
            return MemberlistError.Label;
        }

        var isEncrypted = stream.Length > 0 && stream.Span[0] == (byte)MemberlistKind.Encrypted;
        if (isRequest && access.Keys.Count > 0 && stream.Length > 0 && !isEncrypted)
        {
            return MemberlistError.KeyWrong; // At the first byte: the sender must not make the member keep more.
        }

        if (isEncrypted)
        {
            if (access.Keys.Count == 0)
            {
                return MemberlistError.KeyMissing;
            }

            var length = stream.Length < StreamHeaderBytes ? uint.MaxValue
                : BinaryPrimitives.ReadUInt32BigEndian(stream.Span[1..]);
            if (length > stream.Length - StreamHeaderBytes)
            {
                return length > MaxBytes && stream.Length >= StreamHeaderBytes
                    ? MemberlistError.TooLarge : MemberlistError.Truncated;
            }

            var content = stream.Slice(StreamHeaderBytes, (int)length);
            if (TryDecrypt(content, access, [.. stream.Span[..StreamHeaderBytes], .. label]) is not { } decrypted)
            {
                return MemberlistError.KeyWrong;
            }

            stream = decrypted;
        }

        var error = Read(stream, isStream: true, out var messages);
        message = error == MemberlistError.None && messages.Count == 1 ? messages[0] : null;
        if (access.Keys.Count > 0 && !isEncrypted && message is not (null or ErrorMessage))
        {
            // Only the error of a member that has no key may be read without one.
            message = null;
            return MemberlistError.KeyWrong;
        }

        return error == MemberlistError.None && message is null ? MemberlistError.Malformed : error;
    }

    /// <summary>
    /// Reads the members from the start of an answer without encryption. The state of a program, which follows them,
    /// can have many megabytes; the result has only its start.
    /// </summary>
    /// <param name="start">The first bytes of the answer.</param>
    /// <param name="maxBytes">Maximum number of bytes to decompress.</param>
    /// <returns>The list; null if the bytes do not contain all members of one.</returns>
    public static PushPullMessage? TryReadListStart(ReadOnlyMemory<byte> start, int maxBytes)
    {
        // A map with "Algo" 0, then "Buf" with a length of 1, 2 or 4 bytes.
        ReadOnlySpan<byte> compressed = [(byte)MemberlistKind.Compressed, 0x82, 0xA4, .. "Algo"u8, 0, 0xA3, .. "Buf"u8];
        if (start.Span.StartsWith(compressed) && start.Span[compressed.Length..] is [var tag, _, _, _, _, ..] rest)
        {
            var header = tag switch { 0xC4 or 0xD9 => 2, 0xC5 or 0xDA => 3, 0xC6 or 0xDB => 5, _ => 1 };
            start = Lzw.DecompressStart(rest[header..], maxBytes);
        }

        var reader = new MemberlistReader(isStream: true) { SkipsState = true };
        return start.Span is [(byte)MemberlistKind.PushPull, ..] && reader.Read(start) == MemberlistError.None
            ? reader.Messages[0] as PushPullMessage : null;
    }

    /// <summary>Writes one or more messages as a UDP packet.</summary>
    /// <param name="messages">1 to 255 messages that are no <see cref="PushPullMessage"/>.</param>
    /// <param name="access">The label and keys of the cluster.</param>
    /// <param name="format">How the messages are packed.</param>
    public static byte[] WritePacket(
        IReadOnlyList<MemberlistMessage> messages, MemberlistAccess access, MemberlistFormat format)
    {
        var packet = MemberlistWriter.Write(messages);
        if (format.IsCompressed)
        {
            packet = MemberlistWriter.Compress(packet);
        }

        if (format.HasChecksum)
        {
            var sum = new byte[4];
            BinaryPrimitives.WriteUInt32BigEndian(sum, Crc32.Of(packet));
            packet = [(byte)MemberlistKind.Checksum, .. sum, .. packet];
        }

        var label = access.LabelBytes();
        if (access.Keys is [var key, ..])
        {
            packet = key.Encrypt(format.EncryptionVersion, format.Nonce.Span, packet, label);
        }

        return [.. LabelHeader(label), .. packet];
    }

    /// <summary>Writes a message for a TCP stream.</summary>
    /// <param name="message">The message; the connection carries no other one in this direction.</param>
    /// <param name="access">The label and keys of the cluster.</param>
    /// <param name="format">How the message is packed.</param>
    /// <param name="isAnswer">Whether the message answers another one on this stream.</param>
    public static byte[] WriteStream(
        MemberlistMessage message, MemberlistAccess access, MemberlistFormat format, bool isAnswer = false)
    {
        var stream = MemberlistWriter.WriteForStream(message);
        if (format.IsCompressed)
        {
            stream = MemberlistWriter.Compress(stream);
        }

        var label = access.LabelBytes();
        if (access.Keys is [var key, ..])
        {
            var header = new byte[StreamHeaderBytes];
            header[0] = (byte)MemberlistKind.Encrypted;
            BinaryPrimitives.WriteInt32BigEndian(
                header.AsSpan(1), EncryptionKey.EncryptedBytes(format.EncryptionVersion, stream.Length));
            stream = [.. header, .. key.Encrypt(
                format.EncryptionVersion, format.Nonce.Span, stream, [.. header, .. label])];
        }

        return isAnswer ? stream : [.. LabelHeader(label), .. stream];
    }

    private static MemberlistError Read(
        ReadOnlyMemory<byte> bytes, bool isStream, out IReadOnlyList<MemberlistMessage> messages)
    {
        var reader = new MemberlistReader(isStream);
        messages = reader.Messages;
        return bytes.Length > MaxBytes ? MemberlistError.TooLarge : reader.Read(bytes);
    }

    private static byte[] LabelHeader(byte[] label) =>
        label.Length == 0 ? [] : [(byte)MemberlistKind.Label, (byte)label.Length, .. label];

    private static bool TryRemoveLabel(ref ReadOnlyMemory<byte> bytes, byte[] label)
    {
        var header = LabelHeader(label);
        var hasLabel = header.Length > 0 && bytes.Span.StartsWith(header);
        if (hasLabel)
        {
            bytes = bytes[header.Length..];
        }

        return hasLabel;
    }

    private static byte[]? TryDecrypt(
        ReadOnlyMemory<byte> message, MemberlistAccess access, ReadOnlySpan<byte> authenticated)
    {
        foreach (var key in access.Keys)
        {
            if (key.TryDecrypt(message.Span, authenticated) is { } content)
            {
                return content;
            }
        }

        return null;
    }
}

/// <summary>Reason why received bytes are not a valid memberlist message.</summary>
public enum MemberlistError : byte
{
    /// <summary>No error: the bytes are valid.</summary>
    None,

    /// <summary>The input ends before the message is complete.</summary>
    Truncated,

    /// <summary>The message is larger, deeper or longer than allowed.</summary>
    TooLarge,

    /// <summary>The bytes are no message of memberlist.</summary>
    Malformed,

    /// <summary>The checksum does not match the bytes.</summary>
    Checksum,

    /// <summary>The message has another label than expected, or none.</summary>
    Label,

    /// <summary>The message is encrypted, and no key was given.</summary>
    KeyMissing,

    /// <summary>None of the given keys decrypts the message.</summary>
    KeyWrong,
}

/// <summary>The checksum CRC-32 (IEEE 802.3) that memberlist writes before gossip packets.</summary>
internal static class Crc32
{
    private const uint Polynomial = 0xEDB88320;

    private static readonly uint[] Table = [.. Enumerable.Range(0, 256).Select(value => Shift((uint)value))];

    /// <summary>Returns the checksum of bytes.</summary>
    public static uint Of(ReadOnlySpan<byte> bytes)
    {
        var sum = uint.MaxValue;
        foreach (var next in bytes)
        {
            sum = Table[(byte)(sum ^ next)] ^ sum >> 8;
        }

        return ~sum;
    }

    private static uint Shift(uint value)
    {
        for (var bit = 0; bit < 8; bit++)
        {
            value = (value & 1) != 0 ? Polynomial ^ value >> 1 : value >> 1;
        }

        return value;
    }
}
