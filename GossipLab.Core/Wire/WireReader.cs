using System.Text;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Wire;

/// <summary>
/// Reads the fields of a message in order. The first error is kept, and values read after it are meaningless.
/// </summary>
internal ref struct WireReader(ReadOnlySpan<byte> bytes, IMemberNames names)
{
    private const int BitsOfLong = 64;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private int _at;

    public WireError Error { get; private set; }

    /// <summary>Number of bytes that have not been read.</summary>
    public readonly int Left => _bytes.Length - _at;

    public readonly bool IsAtEnd => _at == _bytes.Length;

    public void Fail(WireError error)
    {
        if (Error == WireError.None)
        {
            Error = error;
        }
    }

    public byte Byte() => Take(1) is [var value] ? value : (byte)0;

    public ulong Number()
    {
        ulong value = 0;
        for (var shift = 0; shift < BitsOfLong; shift += 7)
        {
            var next = Byte();
            var bits = (ulong)(next & 0x7F);
            if (shift == BitsOfLong - 1 && bits > 1)
            {
                break;
            }

            value |= bits << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        Fail(WireError.Number);
        return 0;
    }

    public uint Small()
    {
        var value = Number();
        if (value > uint.MaxValue)
        {
            Fail(WireError.Number);
        }

        return (uint)value;
    }

    public long Signed()
    {
        var value = Number();
        return (long)(value >> 1) ^ -(long)(value & 1);
    }

    /// <summary>Reads the name of a member; an empty name is <see cref="NodeId.None"/>, if that is allowed.</summary>
    public NodeId Name(bool isSomebody)
    {
        var name = Take(Byte());
        if (name.IsEmpty && !isSomebody)
        {
            return NodeId.None;
        }

        var id = NodeId.None;
        if (Error == WireError.None
            && (name.IsEmpty || name.Length > WireCodec.MaxNameBytes || !names.TryReadName(name, out id)))
        {
            Fail(WireError.Name);
        }

        return id;
    }

    /// <summary>Reads an address; an empty one is the default value.</summary>
    public NodeAddress Address()
    {
        var name = Take(Byte());
        var address = default(NodeAddress);
        if (!name.IsEmpty && (name.Length > WireCodec.MaxNameBytes || !names.TryReadAddress(name, out address)))
        {
            Fail(WireError.Name);
        }

        return address;
    }

    public string? Text(int most)
    {
        var length = Number();
        if (length > (ulong)most)
        {
            Fail(WireError.Number);
            return null;
        }

        return length == 0 ? null : Encoding.Latin1.GetString(Take((int)length));
    }

    private ReadOnlySpan<byte> Take(int count)
    {
        if (Error != WireError.None || _bytes.Length - _at < count)
        {
            Fail(WireError.Truncated);
            return [];
        }

        _at += count;
        return _bytes.Slice(_at - count, count);
    }
}

/// <summary>Reason why received bytes are not a valid message.</summary>
public enum WireError : byte
{
    /// <summary>No error: the bytes are a valid message.</summary>
    None,

    /// <summary>The input is longer than <see cref="WireCodec.MaxBytes"/>.</summary>
    TooLong,

    /// <summary>The input does not start with the two bytes that identify a message.</summary>
    NotOurs,

    /// <summary>The format version is not supported.</summary>
    Version,

    /// <summary>The input ends before the message is complete.</summary>
    Truncated,

    /// <summary>There are extra bytes after the message.</summary>
    Trailing,

    /// <summary>The kind of the message or the state of an update does not exist.</summary>
    Kind,

    /// <summary>A number is out of range.</summary>
    Number,

    /// <summary>A name is invalid or too long, or the maximum number of names is reached.</summary>
    Name,

    /// <summary>The message contains more updates than allowed.</summary>
    TooManyUpdates,

    /// <summary>The message is for another node, or its sender is the receiver itself.</summary>
    Misdirected,

    /// <summary>The decoder failed with an unexpected exception.</summary>
    Unreadable,
}
