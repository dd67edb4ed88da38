using System.Globalization;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>A replica of many keys. Once per interval it starts an exchange with one random live member.</summary>
internal sealed class StoreNode : IPayloadNode
{
    // The membership draws its phase in the same turn.
    private const ulong PhaseSalt = ProtocolRule.FirstOfPayload;

    private readonly IRoster _peers;
    private readonly StoreOptions _options;
    private readonly LocalStore _store;
    private readonly IExchangeMethod _exchange;

    public StoreNode(PayloadContext context)
    {
        _peers = context.Peers;
        _options = StoreSettings.Read(context.Options);
        _store = new LocalStore(context, _options);
        _exchange = _options.Exchange switch
        {
            ExchangeMethod.FullState => new FullStateExchange(_store),
            ExchangeMethod.MerkleTree => new MerkleExchange(_store),
            _ => new DigestExchange(_store, _options),
        };
    }

    public object Stored => _store.Disk;

    public void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        var phase = turn.Draw(DrawPurpose.Protocol, PhaseSalt).Below((long)_options.Interval.TotalMicroseconds);
        turn.After(TimeSpan.FromMicroseconds(phase), StoreMessages.Round.Create());
    }

    public void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        turn.After(_options.Interval, timer);
        _store.Purge(turn);
        Span<NodeId> partner = [NodeId.None];
        if (PeerPicker.Of(PeerSelection.Uniform).Pick(turn, _peers, partner) == 1)
        {
            _exchange.Begin(turn, new ExchangeId(turn.Self, partner[0], turn.Now));
        }
    }

    public void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Body is ItemMessage body)
        {
            _exchange.Receive(turn, from, body);
        }
    }

    public ItemVersion CreateVersion(ItemWrite write) => _store.CreateEntry(write);

    public void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is WriteRequest { Version: StoreEntry entry })
        {
            _store.Write(turn, entry);
        }
    }

    public void SyncState(StateSerializer state) =>
        _store.Disk = state.Sync(_store.Disk, static disk => disk) ?? _store.Disk;

    public IReadOnlyList<NodeFact> Inspect()
    {
        var replica = _store.Replica;
        NodeFact[] facts =
        [
            new("Origin", $"{_store.Disk.Origin}"),
            new("Values", Text(replica.Entries.Count - replica.TombstoneCount)),
            new("Tombstones", Text(replica.TombstoneCount)),
        ];
        return _options.Exchange switch
        {
            ExchangeMethod.Digest => [.. facts, new("Origins in the digest", Text(replica.Seen.Count))],
            ExchangeMethod.MerkleTree => [.. facts, new("Root hash", Text(replica.Hashes[TreeShape.Root]))],
            _ => facts,
        };
    }

    private static string Text(int count) => count.ToString("N0", CultureInfo.InvariantCulture);

    private static string Text(ulong hash) => hash.ToString("x16", CultureInfo.InvariantCulture);
}
