using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>All that a node has on its disk.</summary>
internal sealed record StoreDisk(Origin Origin, Replica Replica);

/// <summary>The entries of one node, and the rules that change them. It reports every change.</summary>
internal sealed class LocalStore(PayloadContext context, StoreOptions options)
{
    public StoreDisk Disk { get; set; } = context.Stored as StoreDisk ?? new StoreDisk(
        new Origin(context.Self, context.Life),
        (context.Initial as InitialContent)?.Replica ?? new Replica(options.Shape, []));

    public Replica Replica
    {
        get => Disk.Replica;
        private set => Disk = Disk with { Replica = value };
    }

    /// <summary>Returns the entry of a write. It changes nothing.</summary>
    public StoreEntry CreateEntry(ItemWrite write)
    {
        var held = Replica.EntriesOf(write.Item).ToList();
        var dot = new Dot(Disk.Origin, Replica.Seen[Disk.Origin] + 1);
        var replaced = held.Where(entry => Replaces(write, entry));
        return new StoreEntry(write, dot, StampAfter(held), options)
        {
            Content = ContentOf(write, held),
            Context = replaced.Aggregate(VersionVector.Empty, (all, entry) => all.With(entry.Dot).With(entry.Context)),
        };
    }

    /// <summary>Keeps an entry of <see cref="CreateEntry"/>. Its counter is used up even if it loses.</summary>
    public void Write(in Turn<DriverEffects> turn, StoreEntry entry)
    {
        RaiseSeen(entry.Dot);
        Merge(turn, entry, context.Self);
    }

    /// <summary>Keeps an entry unless the node holds it or a better one.</summary>
    public void Merge(in Turn<DriverEffects> turn, StoreEntry entry, NodeId from)
    {
        var held = Replica.EntriesOf(entry.Item).ToList();
        if (held.Exists(own => own.Dot == entry.Dot))
        {
            return;
        }

        if (held.Find(own => own.Supersedes(entry)) is { } winner)
        {
            var rule = from == context.Self ? StoreRules.WriteLost : StoreRules.Superseded;
            turn.Report(rule.Refuse(entry, winner, from));
            return;
        }

        var graceStart = options.GraceStartsAtReceipt ? context.Clock() : entry.Stamp;
        Replica = held.Where(entry.Supersedes).Aggregate(Replica, (all, old) => all.Remove(old)).Add(entry, graceStart);
        var hasSibling = held.Exists(own => !own.IsTombstone && !entry.Supersedes(own));
        turn.Report(RuleOf(entry, from, hasSibling).Hold(entry, from));
    }

    /// <summary>Merges the entries of a message. A tombstone that arrives expired has its effect, and goes.</summary>
    public void MergeAll(in Turn<DriverEffects> turn, IEnumerable<StoreEntry> entries, NodeId from)
    {
        foreach (var entry in entries)
        {
            Merge(turn, entry, from);
        }

        Purge(turn);
    }

    /// <summary>Removes the tombstones whose grace time is over.</summary>
    public void Purge(in Turn<DriverEffects> turn)
    {
        if (options.Grace is not { } grace || Replica.TombstoneCount == 0)
        {
            return;
        }

        foreach (var tombstone in Replica.TombstonesBefore(context.Clock() - grace))
        {
            Replica = Replica.Remove(tombstone);
            RaisePurged(tombstone.Dot);
            turn.Report(StoreRules.Purged.Remove(tombstone));
        }
    }

    /// <summary>Removes a value that another node has seen and no longer holds.</summary>
    public void Drop(in Turn<DriverEffects> turn, StoreEntry entry, NodeId from)
    {
        Replica = Replica.Remove(entry);
        turn.Report(StoreRules.Dropped.Remove(entry, from));
    }

    public void RaiseSeen(Dot dot) => Replica = Replica with { Seen = Replica.Seen.With(dot) };

    public void RaisePurged(Dot dot) => Replica = Replica with { Purged = Replica.Purged.With(dot) };

    private ProtocolRule RuleOf(StoreEntry entry, NodeId from, bool hasSibling)
    {
        if (from == context.Self)
        {
            return entry.IsTombstone ? StoreRules.Deleted : StoreRules.Written;
        }

        if (entry.IsTombstone)
        {
            return StoreRules.TombstoneAccepted;
        }

        return hasSibling ? StoreRules.SiblingKept : StoreRules.Accepted;
    }

    // In a counter, each origin replaces only its own total. A deletion removes the totals that its node has seen.
    private bool Replaces(ItemWrite write, StoreEntry held) => options.Conflicts switch
    {
        ConflictRule.LastWriterWins => false,
        ConflictRule.VersionVectors => true,
        _ => write.Operation == ItemOperation.Delete || held.IsTombstone || held.Dot.Origin == Disk.Origin,
    };

    private TimeSpan StampAfter(List<StoreEntry> held)
    {
        var clock = context.Clock();
        return options.HasHybridClock
            ? held.Select(entry => entry.Stamp + TimeSpan.FromMicroseconds(1)).Append(clock).Max()
            : clock;
    }

    // Without a counter, an addition is a read and a write. Of several siblings, the client reads the highest.
    private long ContentOf(ItemWrite write, List<StoreEntry> held)
    {
        var read = ItemHolding.ValuesOf(held).DefaultIfEmpty().Max();
        var wanted = write.Operation == ItemOperation.Add ? unchecked(read + write.Argument) : write.Argument;
        if (options.Conflicts != ConflictRule.Counter || write.Operation == ItemOperation.Delete)
        {
            return wanted;
        }

        var ownTotal = held.Find(entry => entry.Dot.Origin == Disk.Origin)?.Content ?? 0;
        return unchecked(ownTotal + wanted - read);
    }
}
