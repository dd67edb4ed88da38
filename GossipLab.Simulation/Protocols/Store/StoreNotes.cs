using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>The rules of the store as "Why?" tells them, and the settings that it tries.</summary>
internal static class StoreNotes
{
    private const int Factor = 10;

    private static readonly TimeSpan UsualGrace = TimeSpan.FromSeconds(30);

    public static ProblemNote Of(ItemProblem problem, GossipNodeOptions node)
    {
        var options = StoreSettings.Read(node);
        return problem switch
        {
            ItemProblem.Conflict => OfConflict(options),
            ItemProblem.Purge => OfExpiry(options) with
            {
                Trials = [Time(StoreSettings.Grace, options.Grace * Factor), (StoreSettings.Grace, TimeSpan.Zero)],
            },
            ItemProblem.KeptTombstone => OfExpiry(options) with
            {
                Trials = [(StoreSettings.GraceFromReceipt, false), Time(StoreSettings.Grace, options.Grace / Factor)],
            },
            ItemProblem.MissedDeletion => new(DescribeMissedDeletion(options))
            {
                Trials = [(StoreSettings.Comparison, true)],
            },
            ItemProblem.FullPacket => OfPacket(options, "the entries of each writer go oldest first"),
            ItemProblem.UnsentMessage => OfPacket(options, "a digest has a line for each writer and cannot be cut"),
            _ => new($"each node begins an exchange with one random member every {CommandText.Span(options.Interval)}")
            {
                Trials = [Time(StoreSettings.Interval, options.Interval / Factor)],
            },
        };
    }

    private static ProblemNote OfConflict(StoreOptions options) => options.Conflicts switch
    {
        ConflictRule.LastWriterWins => new("the last writer wins: a node keeps the version with the later timestamp")
        {
            Trials = [(StoreSettings.HybridClock, true), (StoreSettings.Conflicts, ConflictRule.VersionVectors)],
            ComparesClocks = true,
        },
        ConflictRule.VersionVectors => new("with version vectors, a write replaces only what its node has seen"),
        _ => new("in a counter, each writer keeps a total of its own, and a read adds them"),
    };

    private static ProblemNote OfExpiry(StoreOptions options)
    {
        if (options.Grace is not { } grace)
        {
            return new("no grace time is set, so tombstones are never purged");
        }

        var start = options.GraceStartsAtReceipt ? "when a node gets it, also a second time" : "at its timestamp";
        return new($"the grace time of a tombstone is {CommandText.Span(grace)}, and begins {start}")
        {
            ComparesClocks = !options.GraceStartsAtReceipt,
            Lifetime = grace,
        };
    }

    private static string DescribeMissedDeletion(StoreOptions options) => options switch
    {
        { Exchange: not ExchangeMethod.Digest } =>
            "without its tombstone, a deleted value looks like one that the other node has not received yet",
        { ComparesStates: false } => "a digest cannot show a purged tombstone, and the comparison of states is off",
        _ => "a node sends its whole state to a member that has missed a purged tombstone, or that has the same "
            + "digest but other values; the member then drops what was deleted",
    };

    private static ProblemNote OfPacket(StoreOptions options, string rule) =>
        new(FormattableString.Invariant($"a packet holds {options.PacketBytes:N0} B, and {rule}"))
        {
            Trials =
            [
                (StoreSettings.PacketBytes, Math.Min(options.PacketBytes * Factor, (int)StoreSettings.PacketBytes.Max)),
            ],
        };

    // Without a time, which only the grace time can be, the usual one is tried.
    private static (RunSetting<GossipNodeOptions>, object) Time(RunSetting<GossipNodeOptions> setting, TimeSpan? time)
    {
        var milliseconds = Math.Clamp((decimal)(time ?? UsualGrace).TotalMilliseconds, setting.Min, setting.Max);
        return (setting, TimeSpan.FromMilliseconds((long)milliseconds));
    }
}
