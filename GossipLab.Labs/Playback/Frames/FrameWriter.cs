using System.Buffers.Binary;
using System.Text;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Writes the bytes of a frame, little-endian. docs/reference/PROTOCOL.md describes the format.</summary>
public sealed class FrameWriter
{
    private byte[] _bytes = new byte[1024];
    private int _length;

    /// <summary>Removes all written bytes.</summary>
    public void Clear() => _length = 0;

    /// <summary>Returns a copy of the written bytes.</summary>
    public byte[] ToArray() => _bytes.AsSpan(0, _length).ToArray();

    /// <summary>Writes a byte.</summary>
    public void WriteByte(byte value) => Take(1)[0] = value;

    /// <summary>Writes an unsigned 16-bit integer.</summary>
    public void WriteUInt16(int value) => BinaryPrimitives.WriteUInt16LittleEndian(Take(2), (ushort)value);

    /// <summary>Writes an unsigned 32-bit integer.</summary>
    public void WriteUInt32(long value) => BinaryPrimitives.WriteUInt32LittleEndian(Take(4), (uint)value);

    /// <summary>Writes a signed 64-bit integer.</summary>
    public void WriteInt64(long value) => BinaryPrimitives.WriteInt64LittleEndian(Take(8), value);

    /// <summary>Writes a 64-bit floating-point number.</summary>
    public void WriteDouble(double value) => BinaryPrimitives.WriteDoubleLittleEndian(Take(8), value);

    /// <summary>Writes a 32-bit floating-point number.</summary>
    public void WriteSingle(double value) => BinaryPrimitives.WriteSingleLittleEndian(Take(4), (float)value);

    /// <summary>Writes text as UTF-8, without its length.</summary>
    public void WriteText(string text) => Encoding.UTF8.GetBytes(text, Take(Encoding.UTF8.GetByteCount(text)));

    /// <summary>Writes the length of a text in bytes, and then the text.</summary>
    public void WriteCountedText(string text)
    {
        WriteUInt32(Encoding.UTF8.GetByteCount(text));
        WriteText(text);
    }

    /// <summary>Reserves four bytes for a count that is set later.</summary>
    /// <returns>The position of the count, for <see cref="SetCount"/>.</returns>
    public int ReserveCount()
    {
        WriteUInt32(0);
        return _length - 4;
    }

    /// <summary>Sets a count for which <see cref="ReserveCount"/> reserved the bytes.</summary>
    public void SetCount(int place, int count) =>
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.AsSpan(place, 4), (uint)count);

    private Span<byte> Take(int count)
    {
        if (_length + count > _bytes.Length)
        {
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _length + count));
        }

        var span = _bytes.AsSpan(_length, count);
        _length += count;
        return span;
    }
}
