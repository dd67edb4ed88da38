using System.Buffers.Binary;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>
/// Reads msgpack values in all formats that versions of memberlist and Serf write. The first error is kept, and values
/// read after it are meaningless. Depth and number of values are limited, because the sender is not trusted.
/// </summary>
/// <param name="bytes">The bytes; the values refer to them.</param>
internal ref struct MsgpackReader(ReadOnlyMemory<byte> bytes)
{
    /// <summary>Maximum number of arrays and maps within each other.</summary>
    public const int MaxDepth = 16;

    /// <summary>Maximum number of values. A list of 8,192 members has 123,000.</summary>
    public const int MaxValues = 1 << 18;

    private readonly ReadOnlyMemory<byte> _bytes = bytes;
    private int _values;

    /// <summary>Number of bytes that have been read.</summary>
    public int Position { get; private set; }

    public MemberlistError Error { get; private set; }

    public readonly bool IsAtEnd => Position == _bytes.Length;

    public MsgpackValue Read() => Read(0);

    /// <summary>Returns the next bytes without interpreting them.</summary>
    public ReadOnlyMemory<byte> Take(long length)
    {
        if (length < 0 || length > _bytes.Length - Position)
        {
            Fail(MemberlistError.Truncated);
            return default;
        }

        Position += (int)length;
        return _bytes.Slice(Position - (int)length, (int)length);
    }

    private void Fail(MemberlistError error)
    {
        if (Error == MemberlistError.None)
        {
            Error = error;
        }
    }

    private MsgpackValue Read(int depth)
    {
        if (depth > MaxDepth)
        {
            Fail(MemberlistError.TooLarge);
        }

        var tag = (int)Unsigned(1);
        return Error != MemberlistError.None ? default : tag switch
        {
            < 0x80 => tag,
            < 0x90 => Map(tag & 0x0F, depth),
            < 0xA0 => Array(tag & 0x0F, depth),
            < 0xC0 => MsgpackValue.Raw(Take(tag & 0x1F)),
            0xC0 => default,
            0xC2 or 0xC3 => tag == 0xC3,
            >= 0xC4 and <= 0xC6 => MsgpackValue.Binary(Take((long)Unsigned(1 << (tag - 0xC4)))),
            0xCA => BitConverter.UInt32BitsToSingle((uint)Unsigned(4)),
            0xCB => BitConverter.UInt64BitsToDouble(Unsigned(8)),
            >= 0xCC and <= 0xCF => NotNegative(Unsigned(1 << (tag - 0xCC))),
            >= 0xD0 and <= 0xD3 => Signed(1 << (tag - 0xD0)),
            >= 0xD9 and <= 0xDB => MsgpackValue.Raw(Take((long)Unsigned(1 << (tag - 0xD9)))),
            0xDC or 0xDD => Array((long)Unsigned(2 << (tag - 0xDC)), depth),
            0xDE or 0xDF => Map((long)Unsigned(2 << (tag - 0xDE)), depth),
            >= 0xE0 => (sbyte)tag,
            _ => Unknown(),
        };
    }

    private ulong Unsigned(int size)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        Take(size).Span.CopyTo(bytes[^size..]);
        return BinaryPrimitives.ReadUInt64BigEndian(bytes);
    }

    private long Signed(int size)
    {
        var unused = 8 * (sizeof(ulong) - size);
        return (long)(Unsigned(size) << unused) >> unused;
    }

    private long NotNegative(ulong number)
    {
        if (number > long.MaxValue)
        {
            Fail(MemberlistError.Malformed);
        }

        return (long)number;
    }

    // Extension types and the unused tag.
    private MsgpackValue Unknown()
    {
        Fail(MemberlistError.Malformed);
        return default;
    }

    private MsgpackValue Array(long count, int depth) => MsgpackValue.Array(Items(count, depth));

    private MsgpackValue Map(long count, int depth) => MsgpackValue.MapOfItems(Items(2 * count, depth));

    private MsgpackValue[] Items(long count, int depth)
    {
        if (count > _bytes.Length - Position) // Each value has at least one byte.
        {
            Fail(MemberlistError.Truncated);
        }
        else if (count > MaxValues - _values)
        {
            Fail(MemberlistError.TooLarge);
        }

        var items = Error == MemberlistError.None ? new MsgpackValue[count] : [];
        _values += items.Length; // Before they are read, so that nested arrays cannot reserve more.
        for (var index = 0; index < items.Length && Error == MemberlistError.None; index++)
        {
            items[index] = Read(depth + 1);
        }

        return items;
    }
}
