using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>The built-in scenarios with many keys.</summary>
internal static class StoreScenarios
{
    private const int F = 5;
    private const int K = 10;
    private const int O = 14;

    private static readonly TimedCommand[] ThreeWrites =
    [
        At(400, new PutKey(N(0), F, 7)), At(400, new DeleteKey(N(3), K)), At(400, new PutKey(N(2), O, 9)),
    ];

    public static IReadOnlyList<LibraryScenario> Create() =>
        [FullState(), Digest(), Merkle(), FullPacket(), Siblings(), DeletedReturns()];

    private static LibraryScenario FullState() => new()
    {
        Title = "Many keys: full state",
        Description = "Three of 16 keys change, and five nodes send each other all their entries every second.",
        Scenario = Of("keys-full-state", 5, (StoreSettings.Exchange, ExchangeMethod.FullState)),
    };

    private static LibraryScenario Digest() => new()
    {
        Title = "Many keys: digests",
        Description = "Three of 16 keys change; nodes say how much they have of each writer, and get the rest.",
        Scenario = Of("keys-digest", 5),
    };

    private static LibraryScenario Merkle() => new()
    {
        Title = "Many keys: Merkle tree",
        Description = "Three of 16 keys change; nodes compare hashes from the root down, and send only some leaves.",
        Scenario = Of("keys-merkle", 5, (StoreSettings.Exchange, ExchangeMethod.MerkleTree)),
    };

    private static LibraryScenario FullPacket() => new()
    {
        Title = "Many keys: a full packet",
        Description = "n0 writes all 16 keys at once, but a packet of 300 B holds only five entries.",
        Scenario = Of("keys-full-packet", 5, (StoreSettings.PacketBytes, 300)) with
        {
            Commands = [At(400, new ApplyLoad(1_000, TimeSpan.FromMilliseconds(16), Keys: 16, Writers: 1))],
        },
    };

    private static LibraryScenario Siblings() => new()
    {
        Title = "Many keys: concurrent writes",
        Description = "n0 and n3 write the same key at the same time, and version vectors keep both values.",
        Scenario = Of("keys-siblings", 5, (StoreSettings.Conflicts, ConflictRule.VersionVectors)) with
        {
            Commands = [At(400, new PutKey(N(0), F, 7)), At(400, new PutKey(N(3), F, 9))],
        },
    };

    private static LibraryScenario DeletedReturns() => new()
    {
        Title = "Many keys: a deleted key returns",
        Description = "n7 is cut off for 60 s while k is deleted; the tombstones last 30 s, and n7 brings k back.",
        Scenario = Of("keys-deleted-returns", 8,
            (StoreSettings.Exchange, ExchangeMethod.MerkleTree), (StoreSettings.Grace, TimeSpan.FromSeconds(30))) with
        {
            Commands =
            [
                At(1_000, new CreatePartition("cut", [N(7)])),
                At(2_000, new DeleteKey(N(0), K)),
                At(61_000, new HealNetwork()),
            ],
        },
        Speed = 4,
    };

    // The tree is small enough to be drawn: 8 leaves with two neighboring keys each.
    private static Scenario Of(string name, int nodes, params (RunSetting<GossipNodeOptions>, object)[] settings)
    {
        (RunSetting<GossipNodeOptions> Setting, object Value)[] all =
            [(StoreSettings.Children, 2), (StoreSettings.Depth, 3), (StoreSettings.LeavesInOrder, true), .. settings];
        var options = new GossipNodeOptions { Payload = StoreProtocol.Definition };
        return new Scenario
        {
            Name = name,
            Seed = 1,
            Nodes = nodes,
            Node = all.Aggregate(options, (node, one) => one.Setting.With(node, one.Value)),
            Network = new NetworkOptions
            {
                Latency = new() { Base = TimeSpan.FromMilliseconds(10), Spread = TimeSpan.FromMilliseconds(20) },
            },
            Commands = ThreeWrites,
        };
    }

    private static NodeId N(int index) => new(index);

    private static TimedCommand At(double milliseconds, ClusterCommand command) =>
        new(Instant.FromMilliseconds(milliseconds), command);
}
