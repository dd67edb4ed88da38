using GossipLab.Core.Primitives;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>A value or a tombstone of a key.</summary>
/// <param name="write">The write that created it.</param>
/// <param name="dot">The origin and its counter.</param>
/// <param name="stamp">The writer's clock.</param>
/// <param name="options">The settings of the run.</param>
internal sealed class StoreEntry(ItemWrite write, Dot dot, TimeSpan stamp, StoreOptions options) : ItemVersion(write)
{
    public Dot Dot => dot;

    public TimeSpan Stamp => stamp;

    /// <summary>The writes that it replaces. Empty if the last writer wins.</summary>
    public VersionVector Context { get; init; } = VersionVector.Empty;

    /// <summary>The value; in a counter, the total of the origin.</summary>
    public long Content { get; init; }

    public override long Value => Content;

    public override bool IsPartOfSum => options.Conflicts == ConflictRule.Counter;

    /// <summary>The hash of key and dot, which identify the entry.</summary>
    public ulong Hash { get; } =
        KeyedRandom.Mix(KeyedRandom.Mix(dot.Origin.Hash + (ulong)dot.Counter + 1) ^ (ulong)write.Item);

    /// <summary>The size in a message. The context is not counted.</summary>
    public int Bytes => IsTombstone ? StoreSizes.Entry : StoreSizes.Entry + options.ValueBytes;

    public override bool Supersedes(ItemVersion other)
    {
        var entry = (StoreEntry)other;
        return options.Conflicts == ConflictRule.LastWriterWins
            ? (Stamp, Dot).CompareTo((entry.Stamp, entry.Dot)) > 0
            : Context.Covers(entry.Dot);
    }

    public override string DescribeDefeat(ItemVersion winner)
    {
        var other = (StoreEntry)winner;
        if (options.Conflicts != ConflictRule.LastWriterWins)
        {
            return "the version vector of the winner covers it";
        }

        if (Write.Number == 0)
        {
            return "the initial value is older than every write";
        }

        if (Stamp != other.Stamp)
        {
            return $"its timestamp {Seconds(Stamp)} is earlier than {Seconds(other.Stamp)}";
        }

        var rule = Dot.Origin == other.Dot.Origin ? "the later write" : $"the higher origin, {other.Dot.Origin},";
        return $"both have the timestamp {Seconds(Stamp)}, and then {rule} wins";
    }

    private static string Seconds(TimeSpan stamp) => FormattableString.Invariant($"{stamp.TotalSeconds:0.0#####} s");
}

/// <summary>The sizes of the parts of messages, in bytes.</summary>
internal static class StoreSizes
{
    public const int Header = 17;

    /// <summary>An entry without its value.</summary>
    public const int Entry = 32;

    /// <summary>A line of a digest, or the head of a range in a delta.</summary>
    public const int Line = 16;

    public const int Hash = 8;

    /// <summary>A place in the Merkle tree.</summary>
    public const int Place = 4;
}
