using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace GossipLab.Core.Protocol;

/// <summary>
/// The membership updates that a message carries, in the order in which they were added. Immutable after the message is
/// sent.
/// </summary>
public readonly struct MemberUpdates
{
    // Shortest array that the pool lends. Arrays of other lengths were not rented.
    private const int MinRented = 16;

    // An array or a MemberRecords. A protocol's own message has no updates and keeps its MessageContent here, so that
    // the messages of SWIM need no further field.
    private readonly object? _source;
    private readonly int _count;

    /// <summary>Wraps an array that does not change any more.</summary>
    /// <param name="items">The array.</param>
    /// <param name="count">Number of updates in the array, counted from its start.</param>
    public MemberUpdates(MemberUpdate[] items, int count)
    {
        ArgumentNullException.ThrowIfNull(items);
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)count, (uint)items.Length);
        _source = items;
        _count = count;
    }

    /// <summary>Wraps updates that a driver stores in its own format.</summary>
    /// <param name="records">The updates; they must not change any more.</param>
    public MemberUpdates(MemberRecords records)
    {
        ArgumentNullException.ThrowIfNull(records);
        _source = records;
        _count = records.Count;
    }

    internal MemberUpdates(MessageContent content) => _source = content;

    /// <summary>Number of updates in the message.</summary>
    public int Count => _count;

    /// <summary>Whether no source was ever set, so that there is no memory to release.</summary>
    internal bool IsDefault => _source is null;

    /// <summary>All updates in order.</summary>
    public ReadOnlySpan<MemberUpdate> Items => _source switch
    {
        null => [],
        MemberUpdate[] items => items.AsSpan(0, _count),
        MemberRecords records => records.Items,
        _ => [],
    };

    /// <summary>The object that holds the updates, or null if there are none.</summary>
    internal object? Source => _source;

    /// <summary>The updates in the driver's own format, or null if they are an array.</summary>
    internal MemberRecords? Records => _source as MemberRecords;

    /// <summary>The content of a protocol's own message, or null.</summary>
    internal MessageContent? Content => _source as MessageContent;

    /// <summary>Creates updates from a copy of a list.</summary>
    /// <param name="items">The list.</param>
    public static MemberUpdates Of(params ReadOnlySpan<MemberUpdate> items) =>
        items.IsEmpty ? default : new MemberUpdates(items.ToArray(), items.Length);

    /// <summary>
    /// Rents an array for the updates of one packet. <see cref="Recycle"/> returns it. If a driver never recycles, the
    /// garbage collector frees the array.
    /// </summary>
    /// <param name="count">Maximum number of updates.</param>
    internal static MemberUpdate[] Rent(int count) => ArrayPool<MemberUpdate>.Shared.Rent(count);

    /// <summary>Returns a copy that stays valid after the memory of this instance is recycled.</summary>
    internal MemberUpdates Copy() => _source switch
    {
        null => default,
        MemberUpdate[] items => new MemberUpdates(items.AsSpan(0, _count).ToArray(), _count),
        MemberRecords records => records.Copy(),
        _ => this,
    };

    /// <summary>
    /// Returns the memory to the pool for another packet. Call at most once, when nobody reads the updates any more.
    /// </summary>
    internal void Recycle()
    {
        if (_source is not MemberUpdate[] items)
        {
            (_source as MemberRecords)?.Recycle();
        }
        else if (items.Length >= MinRented && BitOperations.IsPow2(items.Length))
        {
            ArrayPool<MemberUpdate>.Shared.Return(items);
        }
    }
}
