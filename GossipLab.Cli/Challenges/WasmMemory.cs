using System.Buffers.Binary;
using System.Text;
using Wasmtime;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// The memory of a module during one of its calls. Each access through <see cref="Memory"/> would be a native call.
/// An address outside of the memory throws an <see cref="ArgumentOutOfRangeException"/>, which ends the node.
/// </summary>
/// <param name="memory">The memory; it must not grow while this view is used.</param>
internal readonly ref struct WasmMemory(Memory memory)
{
    private const int VectorBytes = 8;

    private readonly Span<byte> _bytes = memory.GetSpan(0, (int)memory.GetLength());

    public Span<byte> Slice(int at, int length) => _bytes.Slice(at, length);

    /// <summary>Returns one buffer of a list of addresses and lengths.</summary>
    public Span<byte> BufferAt(int vectors, int place) =>
        Slice(ReadInt32(vectors + VectorBytes * place), ReadInt32(vectors + VectorBytes * place + 4));

    public string ReadText(int at, int length) => Encoding.UTF8.GetString(Slice(at, length));

    public byte ReadByte(int at) => Slice(at, 1)[0];

    public int ReadInt32(int at) => BinaryPrimitives.ReadInt32LittleEndian(_bytes[at..]);

    public long ReadInt64(int at) => BinaryPrimitives.ReadInt64LittleEndian(_bytes[at..]);

    public void WriteByte(int at, byte value) => Slice(at, 1)[0] = value;

    public void WriteInt32(int at, int value) => BinaryPrimitives.WriteInt32LittleEndian(_bytes[at..], value);

    public void WriteInt64(int at, long value) => BinaryPrimitives.WriteInt64LittleEndian(_bytes[at..], value);
}
