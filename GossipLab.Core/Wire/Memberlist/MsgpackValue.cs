using System.Buffers;
using System.Text;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>The msgpack types that memberlist and Serf use.</summary>
public enum MsgpackKind : byte
{
    /// <summary>No value; Go's nil.</summary>
    Nil,

    /// <summary>Either true or false.</summary>
    Boolean,

    /// <summary>A signed or unsigned integer up to 2^63-1.</summary>
    Number,

    /// <summary>A floating-point number of 64 bits.</summary>
    Real,

    /// <summary>Text or bytes: the older format does not distinguish them.</summary>
    Raw,

    /// <summary>Bytes in the newer format, which Serf's RPC uses.</summary>
    Binary,

    /// <summary>A list of values.</summary>
    Array,

    /// <summary>A list of keys, each followed by its value.</summary>
    Map,
}

/// <summary>A value in the msgpack format. It refers to the bytes from which it was read.</summary>
public readonly struct MsgpackValue
{
    private readonly long _number;
    private readonly ReadOnlyMemory<byte> _bytes;
    private readonly MsgpackValue[]? _items;

    private MsgpackValue(MsgpackKind kind, long number)
    {
        Kind = kind;
        _number = number;
    }

    private MsgpackValue(MsgpackKind kind, ReadOnlyMemory<byte> bytes)
    {
        Kind = kind;
        _bytes = bytes;
    }

    private MsgpackValue(MsgpackKind kind, MsgpackValue[] items)
    {
        Kind = kind;
        _items = items;
    }

    /// <summary>The type of the value.</summary>
    public MsgpackKind Kind { get; }

    /// <summary>The integer; 1 for true.</summary>
    public long Number => _number;

    /// <summary>The number, if the value is a floating-point number.</summary>
    public double Real => BitConverter.Int64BitsToDouble(_number);

    /// <summary>The content of text or bytes.</summary>
    public ReadOnlyMemory<byte> Bytes => _bytes;

    /// <summary>The elements of an array, or keys and values of a map in turn.</summary>
    public ReadOnlyMemory<MsgpackValue> Items => _items;

    /// <summary>The content as text; bytes that are not valid UTF-8 are replaced.</summary>
    public string Text => Encoding.UTF8.GetString(_bytes.Span);

    /// <summary>Creates a value from text.</summary>
    public static implicit operator MsgpackValue(string text) => new(MsgpackKind.Raw, Encoding.UTF8.GetBytes(text));

    /// <summary>Creates a value from an integer.</summary>
    public static implicit operator MsgpackValue(long number) => new(MsgpackKind.Number, number);

    /// <summary>Creates a value from true or false.</summary>
    public static implicit operator MsgpackValue(bool flag) => new(MsgpackKind.Boolean, flag ? 1 : 0);

    /// <summary>Creates a value from a floating-point number.</summary>
    public static implicit operator MsgpackValue(double number) =>
        new(MsgpackKind.Real, BitConverter.DoubleToInt64Bits(number));

    /// <summary>Creates a value from bytes in the older format. No bytes are written as nil, as Go does.</summary>
    public static MsgpackValue RawOrNil(ReadOnlyMemory<byte> bytes) => bytes.IsEmpty ? default : Raw(bytes);

    /// <summary>Creates a value from bytes in the older format.</summary>
    public static MsgpackValue Raw(ReadOnlyMemory<byte> bytes) => new(MsgpackKind.Raw, bytes);

    /// <summary>Creates a value from bytes in the newer format.</summary>
    public static MsgpackValue Binary(ReadOnlyMemory<byte> bytes) => new(MsgpackKind.Binary, bytes);

    /// <summary>Creates an array of values.</summary>
    public static MsgpackValue Array(params MsgpackValue[] items) => new(MsgpackKind.Array, items);

    /// <summary>Creates a map from keys and values in turn.</summary>
    public static MsgpackValue MapOfItems(params MsgpackValue[] items) => new(MsgpackKind.Map, items);

    /// <summary>Creates a map from named fields. Go writes them in the order of their names.</summary>
    public static MsgpackValue Map(params ReadOnlySpan<(string Name, MsgpackValue Value)> fields)
    {
        var items = new MsgpackValue[2 * fields.Length];
        for (var index = 0; index < fields.Length; index++)
        {
            (items[2 * index], items[2 * index + 1]) = fields[index];
        }

        return MapOfItems(items);
    }

    /// <summary>Returns the value of a field of a map; nil if it does not exist.</summary>
    /// <param name="name">The name in ASCII; the case matters.</param>
    public MsgpackValue Field(string name)
    {
        for (var index = 0; Kind == MsgpackKind.Map && index + 1 < _items!.Length; index += 2) // A map has items.
        {
            if (Ascii.Equals(_items[index]._bytes.Span, name))
            {
                return _items[index + 1];
            }
        }

        return default;
    }

    /// <summary>Returns the bytes of the value.</summary>
    /// <param name="isNewFormat">Whether to use the format of Serf's RPC, which older members cannot read.</param>
    public byte[] ToBytes(bool isNewFormat = false)
    {
        var bytes = new ArrayBufferWriter<byte>();
        MsgpackWriter.Write(this, bytes, isNewFormat);
        return bytes.WrittenSpan.ToArray();
    }
}
