using System.Buffers;
using System.Runtime.CompilerServices;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Writes and reads the state of a simulation in a compact format, for checkpoints. When writing, each Sync method
/// stores its argument and returns it. When reading, it ignores its argument and returns the stored value, in the same
/// order. One method per type therefore defines both directions.
/// </summary>
internal sealed class StateSerializer
{
    private const int MaxNumber = 10;
    private const int FirstBytes = 1 << 16;
    private const int PayloadBits = 7;
    private const byte More = 1 << PayloadBits;

    private readonly List<object> _objects;
    private byte[] _bytes;
    private int _place;
    private int _object;

    /// <summary>Creates an empty serializer for writing.</summary>
    public StateSerializer() => (_bytes, _objects) = (ArrayPool<byte>.Shared.Rent(FirstBytes), []);

    private StateSerializer(byte[] bytes, List<object> objects) =>
        (_bytes, _objects, IsReading) = (bytes, objects, true);

    /// <summary>Whether the serializer reads stored state.</summary>
    public bool IsReading { get; }

    /// <summary>Size of the numbers that were written, in bytes. Copied objects are not included.</summary>
    public int Bytes => _place;

    /// <summary>
    /// Returns a serializer that reads the stored state from the start. Can be called any number of times.
    /// </summary>
    public StateSerializer CreateReader() => new(_bytes, _objects);

    /// <summary>Releases unused memory. Call after the last write.</summary>
    public void TrimExcess()
    {
        var recorded = _bytes;
        _bytes = recorded.AsSpan(0, _place).ToArray();
        ArrayPool<byte>.Shared.Return(recorded);
    }

    /// <summary>Writes or reads a number. Numbers near zero take fewer bytes, whatever their sign.</summary>
    public long Sync(long number)
    {
        if (IsReading)
        {
            var read = Read();
            return (long)(read >> 1) ^ -(long)(read & 1);
        }

        Write((ulong)(number << 1 ^ number >> 63));
        return number;
    }

    /// <inheritdoc cref="Sync(long)"/>
    public int Sync(int number) => (int)Sync((long)number);

    /// <inheritdoc cref="Sync(long)"/>
    public uint Sync(uint number) => (uint)Sync((long)number);

    /// <summary>Writes or reads a boolean.</summary>
    public bool Sync(bool isSo) => Sync(isSo ? 1L : 0) != 0;

    /// <summary>
    /// Writes or reads a time. <see cref="Instant.Max"/>, which means "never", takes the fewest bytes.
    /// </summary>
    public Instant Sync(Instant moment)
    {
        var passed = Sync(moment == Instant.Max ? -1 : moment.Microseconds);
        return passed < 0 ? Instant.Max : new Instant(passed);
    }

    /// <summary>Writes or reads a duration.</summary>
    public TimeSpan Sync(TimeSpan span) => new(Sync(span.Ticks));

    /// <summary>Writes or reads an object by copying it.</summary>
    /// <param name="thing">The object, or null.</param>
    /// <param name="copy">Returns a copy that shares no mutable state with the original.</param>
    public T? Sync<T>(T? thing, Func<T, T> copy)
        where T : class
    {
        if (!Sync(thing is not null))
        {
            return null;
        }

        if (IsReading)
        {
            return copy((T)_objects[_object++]);
        }

        _objects.Add(copy(thing!)); // not null: checked above
        return thing;
    }

    /// <summary>Writes or reads a struct by copying it.</summary>
    /// <param name="value">The struct.</param>
    /// <param name="copy">Returns a copy that shares no mutable state with the original.</param>
    public T SyncValue<T>(T value, Func<T, T> copy)
        where T : struct
    {
        if (IsReading)
        {
            return copy((T)_objects[_object++]);
        }

        _objects.Add(copy(value));
        return value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Read()
    {
        ulong number = _bytes[_place++];
        if (number < More)
        {
            return number;
        }

        number &= More - 1;
        for (var shift = PayloadBits; ; shift += PayloadBits)
        {
            ulong next = _bytes[_place++];
            number |= (next & (More - 1)) << shift;
            if (next < More)
            {
                return number;
            }
        }
    }

    private void Write(ulong number)
    {
        if (_place + MaxNumber > _bytes.Length)
        {
            var longer = ArrayPool<byte>.Shared.Rent(_bytes.Length * 2);
            _bytes.AsSpan(0, _place).CopyTo(longer);
            ArrayPool<byte>.Shared.Return(_bytes);
            _bytes = longer;
        }

        for (; number >= More; number >>= PayloadBits)
        {
            _bytes[_place++] = (byte)(number | More);
        }

        _bytes[_place++] = (byte)number;
    }
}
