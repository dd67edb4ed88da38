using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>How two nodes find the entries that one of them lacks.</summary>
internal enum ExchangeMethod
{
    Digest,
    FullState,
    MerkleTree,
}

/// <summary>What becomes of two writes to one key.</summary>
internal enum ConflictRule
{
    LastWriterWins,
    VersionVectors,
    Counter,
}

/// <summary>The settings of a run, as the nodes read them; see <see cref="StoreSettings"/>.</summary>
internal sealed record StoreOptions
{
    public required int Keys { get; init; }

    public required int InitialWriters { get; init; }

    public required int RetiredWriters { get; init; }

    public required ExchangeMethod Exchange { get; init; }

    public required TimeSpan Interval { get; init; }

    public required int ValueBytes { get; init; }

    public required int PacketBytes { get; init; }

    public required bool ComparesStates { get; init; }

    public required TreeShape Shape { get; init; }

    public required ConflictRule Conflicts { get; init; }

    public required bool HasHybridClock { get; init; }

    /// <summary>The grace time; null for never.</summary>
    public required TimeSpan? Grace { get; init; }

    public required bool GraceStartsAtReceipt { get; init; }
}

internal static class StoreSettings
{
    private const int MaxPacketBytes = 1_000_000;
    private const decimal MaxGraceMs = 24 * 24 * 3_600_000m;

    public static readonly RunSetting<GossipNodeOptions> Keys = PayloadSetting.Of(
        "keys", ProtocolSetting.Count("StoreKeys", usual: 16, min: 1, max: ItemNames.MaxCount)) with
    {
        Label = "Keys",
        Help = "Number of keys that can be written. Nodes times keys is at most 1,000,000.",
        CommonValues = [4, 16, 64, 1_000],
    };

    public static readonly RunSetting<GossipNodeOptions> Exchange = PayloadSetting.Of(
        "exchange", ProtocolSetting.Choice("StoreExchange", (ExchangeMethod.Digest, "digest (Scuttlebutt)"),
            (ExchangeMethod.FullState, "full state"), (ExchangeMethod.MerkleTree, "Merkle tree"))) with
    {
        Label = "Exchange",
        Help = "How two nodes find the entries that one of them lacks.",
        Group = SettingGroup.Protocol,
    };

    public static readonly RunSetting<GossipNodeOptions> Conflicts = PayloadSetting.Of(
        "conflicts", ProtocolSetting.Choice("StoreConflicts", (ConflictRule.LastWriterWins, "last writer wins"),
            (ConflictRule.VersionVectors, "version vectors"), (ConflictRule.Counter, "counter"))) with
    {
        Label = "Conflicts",
        Help = "What becomes of concurrent writes to one key: the higher timestamp wins, all stay as siblings, or each "
            + "writer keeps a total and a read adds them.",
        Group = SettingGroup.Protocol,
    };

    public static readonly RunSetting<GossipNodeOptions> Interval = PayloadSetting.Of(
        "intervalMs", ProtocolSetting.Time("StoreInterval", usualMs: 1_000, minMs: 10, maxMs: 3_600_000)) with
    {
        Label = "Exchange interval",
        Help = "Time between two exchanges that a node starts, each with one random member.",
    };

    public static readonly RunSetting<GossipNodeOptions> Grace = PayloadSetting.Of(
        "graceMs", ProtocolSetting.Time("StoreGrace", usualMs: 0, minMs: 1, maxMs: MaxGraceMs)) with
    {
        Label = "Grace time",
        Help = "Age at which a node purges a tombstone; 0 for never.",
        IsZeroNever = true,
    };

    public static readonly RunSetting<GossipNodeOptions> PacketBytes = PayloadSetting.Of(
        "packetBytes", ProtocolSetting.Count("StorePacketBytes", usual: 1_400, min: 100, max: MaxPacketBytes),
        UsesDigests) with
    {
        Label = "Packet limit (B)",
        Help = "Maximum size of a digest or a delta. A larger digest is not sent; a delta leaves entries out.",
    };

    public static readonly RunSetting<GossipNodeOptions> InitialWriters = PayloadSetting.Of(
        "initialWriters", ProtocolSetting.Count("StoreInitialWriters", usual: 16, min: 0, max: 1_000)) with
    {
        Label = "Initial writers",
        Help = "All nodes start with the value 0 for every key, written by up to this number of nodes in turn. With 0 "
            + "they start empty.",
        Group = SettingGroup.Advanced,
    };

    private static readonly RunSetting<GossipNodeOptions> RetiredWriters = PayloadSetting.Of(
        "retiredWriters", ProtocolSetting.Count("StoreRetiredWriters", usual: 0, min: 0, max: 1_000), UsesDigests) with
    {
        Label = "Retired writers",
        Help = "Number of writers whose disks were replaced before the run. Each keeps its line in every digest.",
        Group = SettingGroup.Advanced,
    };

    public static readonly RunSetting<GossipNodeOptions> ValueBytes = PayloadSetting.Of(
        "valueBytes", ProtocolSetting.Count("StoreValueBytes", usual: 16, min: 0, max: 10_000)) with
    {
        Label = "Value size (B)",
        Help = "Size of a value in messages. An entry has 32 B more.",
        Group = SettingGroup.Advanced,
    };

    public static readonly RunSetting<GossipNodeOptions> Comparison = PayloadSetting.Of(
        "comparison", ProtocolSetting.Switch("StoreComparison", usual: true), UsesDigests) with
    {
        Label = "Comparison of states",
        Help = "Whether a node sends its whole state to a member that has missed a purged tombstone, or that has the "
            + "same digest but other values. The member then drops what was deleted.",
        Group = SettingGroup.Advanced,
    };

    public static readonly RunSetting<GossipNodeOptions> Children = PayloadSetting.Of(
        "treeChildren", ProtocolSetting.Count("StoreTreeChildren", usual: 4, min: 2, max: 16), UsesTrees) with
    {
        Label = "Children in the tree",
        Help = "Number of children of each hash in the Merkle tree.",
        Group = SettingGroup.Advanced,
    };

    public static readonly RunSetting<GossipNodeOptions> Depth = PayloadSetting.Of(
        "treeDepth", ProtocolSetting.Count("StoreTreeDepth", usual: 4, min: 1, max: 16), UsesTrees) with
    {
        Label = "Depth of the tree",
        Help = "Number of levels below the root of the Merkle tree. It has at most 65,536 leaves.",
        Group = SettingGroup.Advanced,
        MaxIn = node => MaxDepthOf((int)Children.Get(node)),
    };

    public static readonly RunSetting<GossipNodeOptions> LeavesInOrder = PayloadSetting.Of(
        "leavesInKeyOrder", ProtocolSetting.Switch("StoreLeavesInKeyOrder", usual: false), UsesTrees) with
    {
        Label = "Leaves in key order",
        Help = "Whether neighboring keys share a leaf of the Merkle tree. If off, the hash of a key decides.",
        Group = SettingGroup.Advanced,
    };

    public static readonly RunSetting<GossipNodeOptions> HybridClock = PayloadSetting.Of(
        "hybridClock", ProtocolSetting.Switch("StoreHybridClock", usual: false),
        node => Conflicts.Get(node) is ConflictRule.LastWriterWins) with
    {
        Label = "Hybrid clock",
        Help = "Whether a write gets a timestamp above that of the entry that its node holds, whatever the clock.",
    };

    public static readonly RunSetting<GossipNodeOptions> GraceFromReceipt = PayloadSetting.Of(
        "graceFromReceipt", ProtocolSetting.Switch("StoreGraceFromReceipt", usual: false),
        node => GraceMsOf(node) > 0) with
    {
        Label = "Grace time from receipt",
        Help = "Whether the grace time begins when a node receives a tombstone. If off, its timestamp counts.",
        Group = SettingGroup.Advanced,
    };

    public static IReadOnlyList<RunSetting<GossipNodeOptions>> All { get; } =
    [
        Exchange, Conflicts, Keys, Interval, PacketBytes, HybridClock, Grace, GraceFromReceipt, InitialWriters,
        RetiredWriters, ValueBytes, Comparison, Children, Depth, LeavesInOrder,
    ];

    public static int KeysOf(GossipNodeOptions node) => (int)Keys.Get(node);

    public static TimeSpan IntervalOf(GossipNodeOptions node) => (TimeSpan)Interval.Get(node);

    public static StoreOptions Read(GossipNodeOptions node) => new()
    {
        Keys = KeysOf(node),
        InitialWriters = (int)InitialWriters.Get(node),
        RetiredWriters = (int)RetiredWriters.Get(node),
        Exchange = (ExchangeMethod)Exchange.Get(node),
        Interval = IntervalOf(node),
        ValueBytes = (int)ValueBytes.Get(node),
        PacketBytes = (int)PacketBytes.Get(node),
        ComparesStates = (bool)Comparison.Get(node),
        Shape = new TreeShape(
            (int)Children.Get(node), UsesTrees(node) ? (int)Depth.Get(node) : 0,
            (bool)LeavesInOrder.Get(node) ? KeysOf(node) : 0),
        Conflicts = (ConflictRule)Conflicts.Get(node),
        HasHybridClock = (bool)HybridClock.Get(node) && Conflicts.Get(node) is ConflictRule.LastWriterWins,
        Grace = GraceMsOf(node) > 0 ? (TimeSpan)Grace.Get(node) : null,
        GraceStartsAtReceipt = (bool)GraceFromReceipt.Get(node),
    };

    private static bool UsesDigests(GossipNodeOptions node) => Exchange.Get(node) is ExchangeMethod.Digest;

    private static bool UsesTrees(GossipNodeOptions node) => Exchange.Get(node) is ExchangeMethod.MerkleTree;

    private static decimal GraceMsOf(GossipNodeOptions node) => (decimal)((TimeSpan)Grace.Get(node)).TotalMilliseconds;

    // An invalid number of children is an error of its own, and does not limit the depth.
    private static int MaxDepthOf(int children)
    {
        var factor = children < 2 || children > Children.Max ? 2 : children;
        var depth = 0;
        for (var leaves = factor; leaves <= TreeShape.MaxLeaves; leaves *= factor)
        {
            depth++;
        }

        return depth;
    }
}
