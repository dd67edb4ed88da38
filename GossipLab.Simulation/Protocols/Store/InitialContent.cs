using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// The value 0 for every key, written long ago by the first nodes in turn. Of retired writers only a counter is left.
/// </summary>
internal sealed class InitialContent : IInitialItems
{
    // Earlier than any clock of a run can show.
    private static readonly TimeSpan LongAgo = -2 * CommandValidator.MaxDuration;

    private readonly StoreEntry[] _entries;

    public InitialContent(Scenario scenario)
    {
        var options = StoreSettings.Read(scenario.Node);
        var writers = Math.Min(options.InitialWriters, scenario.Nodes);
        _entries = new StoreEntry[writers == 0 ? 0 : options.Keys];
        for (var key = 0; key < _entries.Length; key++)
        {
            var writer = new NodeId(key % writers);
            var write = new ItemWrite(0, key, writer, Instant.Zero, ItemOperation.Put, 0);
            _entries[key] = new StoreEntry(write, new Dot(new Origin(writer, 0), key / writers + 1), LongAgo, options);
        }

        var replica = new Replica(options.Shape, _entries);
        var retired = Enumerable.Range(0, options.RetiredWriters).Select(index => new Dot(Origin.Retired(index), 1));
        Replica = replica with { Seen = retired.Aggregate(replica.Seen, (seen, dot) => seen.With(dot)) };
    }

    public Replica Replica { get; }

    public ItemVersion? Find(int item) => item < _entries.Length ? _entries[item] : null;
}
