using System.Runtime.CompilerServices;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Writes and reads the state of a simulation in a compact format, for checkpoints. When writing, each Sync method
/// stores its argument and returns it. When reading, it ignores its argument and returns the stored value, in the same
/// order. One method per type therefore defines both directions.
/// </summary>
public sealed class StateSerializer
{
    private const int MaxNumberBytes = 10;
    private const int PayloadBits = 7;
    private const byte More = 1 << PayloadBits;

    // Small pages need no temporary buffer, which would count as memory of the checkpoint.
    private const int PageBytes = 2_048;

    private readonly List<byte[]> _pages;
    private readonly List<object> _objects;
    private byte[] _page = [];
    private int _nextPage;
    private int _place = PageBytes;
    private int _object;

    /// <summary>Creates an empty serializer for writing.</summary>
    public StateSerializer()
    {
        _pages = [];
        _objects = [];
    }

    private StateSerializer(List<byte[]> pages, List<object> objects)
    {
        _pages = pages;
        _objects = objects;
        IsReading = true;
    }

    /// <summary>Whether the serializer reads stored state.</summary>
    public bool IsReading { get; }

    /// <summary>Memory of the numbers that were written, in bytes. Copied objects are not included.</summary>
    public long Bytes => (long)_pages.Count * PageBytes;

    /// <summary>
    /// Returns a serializer that reads the stored state from the start. Can be called any number of times.
    /// </summary>
    public StateSerializer CreateReader() => new(_pages, _objects);

    /// <summary>Writes or reads a number. Numbers near zero take fewer bytes, whatever their sign.</summary>
    public long Sync(long number)
    {
        if (_place > PageBytes - MaxNumberBytes)
        {
            TurnPage();
        }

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

    /// <summary>Writes or reads an array by copying it.</summary>
    /// <param name="items">The array; its elements must not refer to mutable objects.</param>
    public T[] SyncArray<T>(T[] items) => Sync(items, static all => [.. all]) ?? [];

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

    private void TurnPage()
    {
        if (!IsReading)
        {
            _pages.Add(new byte[PageBytes]);
        }

        _page = _pages[_nextPage++];
        _place = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Read()
    {
        ulong number = _page[_place++];
        if (number < More)
        {
            return number;
        }

        number &= More - 1;
        for (var shift = PayloadBits; ; shift += PayloadBits)
        {
            ulong next = _page[_place++];
            number |= (next & (More - 1)) << shift;
            if (next < More)
            {
                return number;
            }
        }
    }

    private void Write(ulong number)
    {
        for (; number >= More; number >>= PayloadBits)
        {
            _page[_place++] = (byte)(number | More);
        }

        _page[_place++] = (byte)number;
    }
}
