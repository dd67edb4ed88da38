using System.Buffers;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>
/// LZW compression as in Go's compress/lzw with 8-bit literals, the least significant bit first. Codes grow from 9 to
/// 12 bits.
/// </summary>
internal static class Lzw
{
    private const int Clear = 256;
    private const int End = 257;
    private const int MaxCode = 4095;
    private const int MinWidth = 9;
    private const int MaxWidth = 12;
    private const int None = -1;

    /// <summary>Compresses bytes. The result is identical to that of Go.</summary>
    public static byte[] Compress(ReadOnlySpan<byte> bytes)
    {
        var codes = new Dictionary<int, int>(); // From a code and the byte after it to the code of both.
        var writer = new CodeWriter();
        writer.Write(Clear);
        var last = None;
        foreach (var next in bytes)
        {
            if (last == None)
            {
                last = next;
            }
            else if (codes.TryGetValue(last << 8 | next, out var longer))
            {
                last = longer;
            }
            else
            {
                writer.Write(last);
                if (writer.TryAdd(out var code))
                {
                    codes[last << 8 | next] = code;
                }
                else
                {
                    codes.Clear();
                }

                last = next;
            }
        }

        if (last != None)
        {
            writer.Write(last);
            writer.TryAdd(out _);
        }

        writer.Write(End);
        return writer.Finish();
    }

    /// <summary>Restores the bytes that were compressed.</summary>
    /// <param name="compressed">The compressed bytes.</param>
    /// <param name="maxBytes">Maximum size of the result.</param>
    /// <param name="bytes">The result; empty after an error.</param>
    public static MemberlistError TryDecompress(ReadOnlySpan<byte> compressed, int maxBytes, out byte[] bytes)
    {
        var reader = new CodeReader(compressed);
        var table = new CodeTable(maxBytes);
        while (reader.TryRead(table.Width, out var code))
        {
            if (code == End)
            {
                bytes = table.Output;
                return MemberlistError.None;
            }

            if (table.Add(code) is not MemberlistError.None and var error)
            {
                bytes = [];
                return error;
            }
        }

        bytes = [];
        return MemberlistError.Truncated;
    }

    /// <summary>Restores as many bytes as possible from the start of compressed ones.</summary>
    /// <param name="compressed">The first compressed bytes.</param>
    /// <param name="maxBytes">Maximum size of the result.</param>
    public static byte[] DecompressStart(ReadOnlySpan<byte> compressed, int maxBytes)
    {
        var reader = new CodeReader(compressed);
        var table = new CodeTable(maxBytes);
        while (reader.TryRead(table.Width, out var code) && code != End && table.Add(code) == MemberlistError.None)
        {
            // Each code adds to the output.
        }

        return table.Output;
    }

    private sealed class CodeWriter
    {
        private readonly ArrayBufferWriter<byte> _output = new();
        private uint _bits;
        private int _bitCount;
        private int _width = MinWidth;
        private int _high = End;

        public void Write(int code)
        {
            _bits |= (uint)code << _bitCount;
            for (_bitCount += _width; _bitCount >= 8; _bitCount -= 8)
            {
                _output.Write<byte>([(byte)_bits]);
                _bits >>= 8;
            }
        }

        /// <summary>Assigns the next code. When all are assigned, the table starts again.</summary>
        public bool TryAdd(out int code)
        {
            code = ++_high;
            if (code == 1 << _width)
            {
                _width++;
            }

            if (code != MaxCode)
            {
                return true;
            }

            Write(Clear);
            _width = MinWidth;
            _high = End;
            return false;
        }

        public byte[] Finish()
        {
            if (_bitCount > 0)
            {
                _output.Write<byte>([(byte)_bits]);
            }

            return _output.WrittenSpan.ToArray();
        }
    }

    private ref struct CodeReader(ReadOnlySpan<byte> bytes)
    {
        private readonly ReadOnlySpan<byte> _bytes = bytes;
        private int _at;
        private uint _bits;
        private int _bitCount;

        public bool TryRead(int width, out int code)
        {
            for (; _bitCount < width && _at < _bytes.Length; _bitCount += 8)
            {
                _bits |= (uint)_bytes[_at++] << _bitCount;
            }

            code = (int)(_bits & ((1u << width) - 1));
            _bits = _bits >> width;
            _bitCount -= width;
            return _bitCount >= 0;
        }
    }

    /// <summary>
    /// The texts of the codes. The text of a code is that of an earlier code (its prefix) and one more byte (its
    /// suffix).
    /// </summary>
    private sealed class CodeTable(int maxBytes)
    {
        private readonly ArrayBufferWriter<byte> _output = new();
        private readonly ushort[] _prefixes = new ushort[MaxCode + 1];
        private readonly byte[] _suffixes = new byte[MaxCode + 1];
        private readonly byte[] _text = new byte[MaxCode + 2];
        private int _high = End;
        private int _last = None;

        public int Width { get; private set; } = MinWidth;

        public byte[] Output => _output.WrittenSpan.ToArray();

        /// <summary>Appends the text of a code to the output, and assigns the next code.</summary>
        public MemberlistError Add(int code)
        {
            if (code == Clear)
            {
                Width = MinWidth;
                _high = End;
                _last = None;
                return MemberlistError.None;
            }

            if (code > _high)
            {
                return MemberlistError.Malformed;
            }

            var start = FindText(code, out var first);
            if (_output.WrittenCount + _text.Length - start > maxBytes)
            {
                return MemberlistError.TooLarge;
            }

            _output.Write(_text.AsSpan(start));
            if (_last != None)
            {
                _prefixes[_high] = (ushort)_last;
                _suffixes[_high] = first;
            }

            _last = code;
            _high++;
            if (_high == 1 << Width)
            {
                (Width, _high, _last) = Width == MaxWidth ? (Width, _high - 1, None) : (Width + 1, _high, _last);
            }

            return MemberlistError.None;
        }

        // Writes the text backwards to the end of the buffer. The newest code can be used before it is complete: its
        // text is the last text, followed by the first byte of the last text.
        private int FindText(int code, out byte first)
        {
            var isIncomplete = code == _high && _last != None;
            var start = isIncomplete ? _text.Length - 1 : _text.Length;
            var step = isIncomplete ? _last : code;
            for (; step >= Clear; step = _prefixes[step])
            {
                _text[--start] = _suffixes[step];
            }

            first = (byte)step;
            _text[--start] = first;
            if (isIncomplete)
            {
                _text[^1] = first;
            }

            return start;
        }
    }
}
