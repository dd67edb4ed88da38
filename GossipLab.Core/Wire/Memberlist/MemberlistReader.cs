using System.Buffers.Binary;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>Reads decrypted messages, which may be compressed and may contain further messages.</summary>
/// <param name="isStream">Whether the bytes come from a TCP stream, where some messages have a length.</param>
internal sealed class MemberlistReader(bool isStream)
{
    private const int MaxDepth = 4;
    private const int MaxMessages = 1 << 12;

    // For all compressed parts together: otherwise a small packet could contain many of them.
    private int _bytesLeft = MemberlistCodec.MaxBytes;

    /// <summary>The messages that were read.</summary>
    public List<MemberlistMessage> Messages { get; } = [];

    /// <summary>Whether the state of a member list may be incomplete. It is then cut off.</summary>
    public bool SkipsState { get; init; }

    /// <summary>Reads a message and the messages in it.</summary>
    /// <param name="bytes">The bytes of the message.</param>
    /// <param name="depth">The number of messages that contain this one.</param>
    public MemberlistError Read(ReadOnlyMemory<byte> bytes, int depth = 0)
    {
        if (bytes.IsEmpty || depth > MaxDepth)
        {
            return bytes.IsEmpty ? MemberlistError.Truncated : MemberlistError.TooLarge;
        }

        var kind = (MemberlistKind)bytes.Span[0];
        var content = bytes[1..];
        return kind switch
        {
            MemberlistKind.Compressed => ReadCompressed(content, depth),
            MemberlistKind.Compound => ReadCompound(content, depth),
            MemberlistKind.PushPull => ReadPushPull(content),
            MemberlistKind.User => ReadUser(content),
            > MemberlistKind.Error => MemberlistError.Malformed,
            _ => ReadFields(kind, content),
        };
    }

    private MemberlistError ReadCompressed(ReadOnlyMemory<byte> content, int depth)
    {
        var reader = new MsgpackReader(content);
        var fields = new MsgpackFields(reader.Read());
        var algorithm = fields.Byte("Algo");
        var compressed = fields.Bytes("Buf");
        if (reader.Error != MemberlistError.None || !fields.IsValid || algorithm != 0)
        {
            return reader.Error == MemberlistError.None ? MemberlistError.Malformed : reader.Error;
        }

        var error = Lzw.TryDecompress(compressed.Span, _bytesLeft, out var bytes);
        _bytesLeft -= bytes.Length;
        return error == MemberlistError.None ? Read(bytes, depth + 1) : error;
    }

    // The number of parts, two bytes for the length of each, then the parts.
    private MemberlistError ReadCompound(ReadOnlyMemory<byte> content, int depth)
    {
        var parts = content.IsEmpty ? 0 : content.Span[0];
        var at = 1 + 2 * parts;
        if (parts == 0 || at > content.Length)
        {
            return MemberlistError.Truncated;
        }

        var first = MemberlistError.None;
        for (var part = 0; part < parts; part++)
        {
            var length = BinaryPrimitives.ReadUInt16BigEndian(content.Span[(1 + 2 * part)..]);
            if (length > content.Length - at)
            {
                return MemberlistError.Truncated;
            }

            // As in memberlist, a part that cannot be read does not affect the others.
            var error = Read(content.Slice(at, length), depth + 1);
            if (error == MemberlistError.TooLarge)
            {
                return error;
            }

            if (first == MemberlistError.None)
            {
                first = error;
            }

            at += length;
        }

        return first;
    }

    private MemberlistError ReadPushPull(ReadOnlyMemory<byte> content)
    {
        var reader = new MsgpackReader(content);
        var header = new MsgpackFields(reader.Read());
        var isJoin = header.Flag("Join");
        var count = header.Long("Nodes");
        var stateBytes = header.Long("UserStateLen", SkipsState ? long.MaxValue : MemberlistCodec.MaxBytes);
        if (count > MemberlistCodec.MaxMembers)
        {
            return MemberlistError.TooLarge;
        }

        var members = new List<ListedMember>();
        for (; count > 0 && header.IsValid && reader.Error == MemberlistError.None; count--)
        {
            var member = MemberlistFields.ReadMember(reader.Read());
            header.Check(member is not null || reader.Error != MemberlistError.None);
            members.Add(member!); // The list is used only if all members are valid.
        }

        var state = reader.Take(SkipsState ? Math.Min(stateBytes, content.Length - reader.Position) : stateBytes);
        return Add(reader.Error, header.IsValid ? new PushPullMessage(isJoin, members, state) : null);
    }

    private MemberlistError ReadUser(ReadOnlyMemory<byte> content)
    {
        if (!isStream)
        {
            return Add(MemberlistError.None, new UserMessage(content));
        }

        var reader = new MsgpackReader(content);
        var header = new MsgpackFields(reader.Read());
        var payload = reader.Take(header.Long("UserMsgLen"));
        return Add(reader.Error, header.IsValid ? new UserMessage(payload) : null);
    }

    private MemberlistError ReadFields(MemberlistKind kind, ReadOnlyMemory<byte> content)
    {
        var reader = new MsgpackReader(content);
        var fields = reader.Read();
        return Add(reader.Error, reader.Error == MemberlistError.None ? MemberlistFields.Read(kind, fields) : null);
    }

    private MemberlistError Add(MemberlistError error, MemberlistMessage? message)
    {
        if (error != MemberlistError.None || message is null)
        {
            return error == MemberlistError.None ? MemberlistError.Malformed : error;
        }

        Messages.Add(message);
        return Messages.Count <= MaxMessages ? MemberlistError.None : MemberlistError.TooLarge;
    }
}
