using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// Scuttlebutt: each node sends a counter for each origin, and gets the entries above these counters (van Renesse et
/// al., Efficient reconciliation and flow control for anti-entropy protocols, 2008, section 3.2).
/// </summary>
internal sealed class DigestExchange(LocalStore store, StoreOptions options) : IExchangeMethod
{
    public void Begin(in Turn<DriverEffects> turn, ExchangeId exchange) => SendDigest(turn, exchange.Partner, exchange);

    public void Receive(in Turn<DriverEffects> turn, NodeId from, ItemMessage message)
    {
        switch (message)
        {
            case DigestBody digest:
                Answer(turn, from, digest);
                if (from == digest.Exchange.Initiator)
                {
                    SendDigest(turn, from, digest.Exchange);
                }

                break;
            case DeltaBody delta:
                Apply(turn, from, delta);
                break;
            case StateBody comparison:
                Compare(turn, from, comparison.State);
                break;
        }
    }

    // A digest must not be cut: a missing line asks for all entries of that origin.
    private void SendDigest(in Turn<DriverEffects> turn, NodeId to, ExchangeId exchange)
    {
        var digest = new DigestBody(exchange, store.Replica.Seen, store.Replica.HashOfValues);
        if (StoreSizes.Header + digest.Bytes > options.PacketBytes)
        {
            turn.Report(StoreRules.DigestTooLarge.Create(to, digest.Seen.Count));
            return;
        }

        turn.Send(to, StoreMessages.Digest.Create(digest));
    }

    private void Answer(in Turn<DriverEffects> turn, NodeId to, DigestBody digest)
    {
        var replica = store.Replica;
        if (options.ComparesStates && NeedsComparison(replica, digest))
        {
            turn.Report(StoreRules.StateSent.Create(to));
            turn.Send(to, StoreMessages.Comparison.Create(new StateBody(digest.Exchange, replica, HasCounters: true)));
            return;
        }

        if (digest.Seen.Covers(replica.Seen))
        {
            return;
        }

        var ranges = DeltaPacker.Pack(
            replica, digest.Seen, options.PacketBytes - StoreSizes.Header, turn.Draw(DrawPurpose.Protocol));
        if (ranges.Exists(range => range.To < range.Top))
        {
            turn.Report(StoreRules.PacketFull.Create(to));
        }

        if (ranges.Exists(range => range.IsSent))
        {
            turn.Send(to, StoreMessages.Delta.Create(new DeltaBody(digest.Exchange, ranges, replica)));
        }
    }

    // No delta can show a purged tombstone, or a value that only one of two nodes with equal counters has dropped.
    private static bool NeedsComparison(Replica own, DigestBody theirs)
    {
        var hasMissedPurge = !theirs.Seen.Covers(own.Purged);
        var hasOtherValues =
            theirs.HashOfValues != own.HashOfValues && theirs.Seen.Covers(own.Seen) && own.Seen.Covers(theirs.Seen);
        return hasMissedPurge || hasOtherValues;
    }

    private void Apply(in Turn<DriverEffects> turn, NodeId from, DeltaBody delta)
    {
        foreach (var range in delta.Ranges)
        {
            // A range above the own counter answers the digest of a disk that is lost, and would leave a gap.
            var seen = store.Replica.Seen;
            if (range.IsSent && seen.Covers(range.From))
            {
                store.MergeAll(turn, range.Entries.Where(entry => !seen.Covers(entry.Dot)), from);
                store.RaiseSeen(range.From with { Counter = range.To });
            }
        }
    }

    private void Compare(in Turn<DriverEffects> turn, NodeId from, Replica theirs)
    {
        var seen = store.Replica.Seen;
        store.MergeAll(turn, theirs.Entries.Where(entry => !seen.Covers(entry.Dot)), from);
        foreach (var entry in store.Replica.Entries)
        {
            if (!entry.IsTombstone && theirs.Seen.Covers(entry.Dot) && !theirs.Contains(entry))
            {
                store.Drop(turn, entry, from);
            }
        }

        foreach (var dot in theirs.Seen.Dots)
        {
            store.RaiseSeen(dot);
        }

        foreach (var dot in theirs.Purged.Dots.Where(dot => !seen.Covers(dot)))
        {
            store.RaisePurged(dot);
        }
    }
}
