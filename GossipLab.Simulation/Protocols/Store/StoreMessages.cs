using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

internal static class StoreMessages
{
    private const int First = MessageType.FirstOfPayload;

    // The sequence number, which is always 0, is the last byte of the header.
    private const int Header = StoreSizes.Header - 1;

    public static MessageType Digest { get; } = new(First, "digest")
    {
        Mark = MessageMark.Diamond with { IsHollow = true },
        HeaderBytes = Header,
        IsPeriodic = true,
    };

    public static MessageType Delta { get; } = new(First + 1, "delta") { HeaderBytes = Header };

    public static MessageType FullState { get; } = new(First + 2, "full state")
    {
        Mark = MessageMark.Arrow,
        HeaderBytes = Header,
        IsStream = true,
        IsPeriodic = true,
    };

    public static MessageType Hashes { get; } = new(First + 3, "hash list")
    {
        Mark = MessageMark.Diamond with { IsHollow = true, Letter = "#" },
        HeaderBytes = Header,
        IsStream = true,
        IsPeriodic = true,
    };

    public static MessageType Leaves { get; } =
        new(First + 4, "leaf content") { Mark = MessageMark.Arrow, HeaderBytes = Header, IsStream = true };

    public static MessageType Missing { get; } = new(First + 5, "entry list") { HeaderBytes = Header, IsStream = true };

    public static MessageType Comparison { get; } = new(First + 6, "comparison")
    {
        Mark = MessageMark.Arrow with { Letter = "=" },
        HeaderBytes = Header,
        IsStream = true,
    };

    public static TimerType Round { get; } = new(TimerType.FirstOfPayload, "exchange");

    public static IReadOnlyList<MessageType> All { get; } =
        [Digest, Delta, FullState, Hashes, Leaves, Missing, Comparison];

    /// <summary>Returns a number with its noun, for example <c>1 entry</c> or <c>4 entries</c>.</summary>
    public static string Count(int count, string one, string many) =>
        FormattableString.Invariant($"{count:N0} {(count == 1 ? one : many)}");

    /// <summary>Returns the number of some entries and their keys, for example <c>2 entries: e, f</c>.</summary>
    public static string Describe(IReadOnlyCollection<StoreEntry> entries) => entries.Count == 0
        ? "no entries"
        : $"{Count(entries.Count, "entry", "entries")}: {ItemNames.ListOf(entries.Select(entry => entry.Item))}";

    public static ulong HashOf(IEnumerable<ulong> parts) =>
        parts.Aggregate(1UL, (hash, part) => KeyedRandom.Mix(hash ^ part));
}

/// <summary>For each origin the counter up to which the sender lacks nothing, and the hash of its values.</summary>
internal sealed record DigestBody(ExchangeId Exchange, VersionVector Seen, ulong HashOfValues) : ItemMessage(Exchange)
{
    public override int Bytes => StoreSizes.Hash + Seen.Count * StoreSizes.Line;

    public override string Text => StoreMessages.Count(Seen.Count, "counter", "counters");

    public override string Label => "digest";

    public override ulong? Hash => Seen.Hash ^ HashOfValues;
}

/// <summary>What the receiver of a delta lacks of one origin, and how much of it the delta has.</summary>
/// <param name="From">The receiver's counter.</param>
/// <param name="To">The counter up to which the range is complete; that of <paramref name="From"/> if not sent.</param>
/// <param name="Top">The sender's counter. For observers; it is not sent.</param>
/// <param name="Entries">The entries, in rising order. Counters are missing where an entry was superseded.</param>
internal sealed record OriginRange(Dot From, long To, long Top, IReadOnlyList<StoreEntry> Entries)
{
    public bool IsSent => To > From.Counter;

    public int Bytes => IsSent ? StoreSizes.Line + Entries.Sum(entry => entry.Bytes) : 0;
}

/// <summary>The entries that a digest showed to be missing, as far as they fit into a packet.</summary>
/// <param name="Exchange">The exchange.</param>
/// <param name="Ranges">A range for each origin of which the receiver has less.</param>
/// <param name="Sender">What the sender held. For observers; it is not sent.</param>
internal sealed record DeltaBody(ExchangeId Exchange, IReadOnlyList<OriginRange> Ranges, Replica Sender)
    : ItemMessage(Exchange)
{
    public override IReadOnlyCollection<StoreEntry> Versions { get; } = [.. Ranges.SelectMany(range => range.Entries)];

    public override int Bytes => Ranges.Sum(range => range.Bytes);

    public override string Text => StoreMessages.Describe(Versions);

    public override ulong? Hash => StoreMessages.HashOf(
        [.. Ranges.Select(range => range.From.Origin.Hash + (ulong)range.To), .. Versions.Select(entry => entry.Hash)]);

    /// <summary>The entries for which the packet had no room.</summary>
    public IEnumerable<StoreEntry> LeftOut =>
        Ranges.SelectMany(range => Sender.EntriesAfter(range.From with { Counter = range.To }));

    public override bool LeavesOut(ItemVersion version) => version is StoreEntry entry && Sender.Contains(entry)
        && Ranges.Any(range => range.From.Origin == entry.Dot.Origin && entry.Dot.Counter > range.To);
}

/// <summary>All entries of the sender. A comparison also has its counters, and those that it has purged.</summary>
internal sealed record StateBody(ExchangeId Exchange, Replica State, bool HasCounters) : ItemMessage(Exchange)
{
    public override IReadOnlyCollection<StoreEntry> Versions => State.Entries;

    public override int Bytes =>
        State.Bytes + (HasCounters ? (State.Seen.Count + State.Purged.Count) * StoreSizes.Line : 0);

    public override string Text => StoreMessages.Count(State.Entries.Count, "entry", "entries");

    public override string Label => Text;

    public override ulong? Hash => State.Hashes[TreeShape.Root] + (HasCounters ? State.Seen.Hash : 0);

    public override bool Carries(int item) => State.EntriesOf(item).Any();
}

/// <summary>The hashes of some places of one level: the root, or the children of the places that differ.</summary>
/// <param name="Exchange">The exchange.</param>
/// <param name="Parents">The number of places that differ; 0 for the root.</param>
/// <param name="Hashes">The places and their hashes.</param>
internal sealed record HashesBody(ExchangeId Exchange, int Parents, IReadOnlyList<(int Place, ulong Hash)> Hashes)
    : ItemMessage(Exchange)
{
    public override int Bytes => Parents * StoreSizes.Place + Hashes.Count * StoreSizes.Hash;

    public override string Text => Parents == 0 ? "the root hash" : StoreMessages.Count(Hashes.Count, "hash", "hashes");

    public override string Label => Parents == 0 ? "root hash" : Text;

    public override ulong? Hash => StoreMessages.HashOf(Hashes.Select(one => one.Hash + (ulong)one.Place));
}

/// <summary>All entries of some leaves; without leaves, the answer with the entries that the receiver lacks.</summary>
internal sealed record EntriesBody(ExchangeId Exchange, IReadOnlyList<int> Leaves, IReadOnlyList<StoreEntry> Entries)
    : ItemMessage(Exchange)
{
    /// <summary>With leaves, the number of entries that the sender held. For observers; it is not sent.</summary>
    public int Held { get; init; }

    public override IReadOnlyCollection<StoreEntry> Versions => Entries;

    public override int Bytes => Leaves.Count * StoreSizes.Place + Entries.Sum(entry => entry.Bytes);

    public override string Text => StoreMessages.Describe(Entries);

    public override ulong? Hash =>
        StoreMessages.HashOf([.. Leaves.Select(leaf => (ulong)leaf), .. Entries.Select(entry => entry.Hash)]);
}
