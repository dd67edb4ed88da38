using GossipLab.Simulation.Protocols;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Store;

/// <summary>The store with one of the obvious mistakes, compiled from its source with a few words replaced.</summary>
internal static class WrongStores
{
    private static readonly (string, string) WithoutHash = ("hasMissedPurge || hasOtherValues;", "hasMissedPurge;");

    private static readonly Dictionary<string, (string Right, string Wrong)[]> Changes = new()
    {
        ["newest first"] = InOrder("MaxBy(one => one.Dot.Counter)"),
        ["by key"] = InOrder("MinBy(one => one.Item)"),
        ["range up to the sender's counter"] = [("HasMore ? _entries[^1].Dot.Counter : top", "top")],
        ["same origin"] = [("new Origin(context.Self, context.Life)", "new Origin(context.Self, 0)")],
        ["clock as counter"] = [("Replica.Seen[Disk.Origin] + 1", "context.Clock().Ticks")],
        ["most entries first"] =
        [
            ("fills.OrderBy(_ => rng.Next())", "fills.OrderBy(one => one.ToRange().To - one.ToRange().Top)"),
            ("waiting.Enqueue(fill);", "waiting = new Queue<RangeFill>([fill, .. waiting]);"),
        ],
        ["cut digest"] =
        [
            ("new DigestBody(exchange, store.Replica.Seen,", "new DigestBody(exchange, store.Replica.Seen.Dots"
                + ".Take(85).Aggregate(VersionVector.Empty, (all, dot) => all.With(dot)),"),
        ],
        ["without hash"] = [WithoutHash],

        // Like chitchat: only the origins whose purged tombstones the node has missed are replaced.
        ["reset"] =
        [
            WithoutHash,
            ("&& !theirs.Contains(entry))",
                "&& !theirs.Contains(entry) && seen[entry.Dot.Origin] < theirs.Purged[entry.Dot.Origin])"),
        ],
    };

    /// <summary>Compiles the store with a mistake.</summary>
    public static PayloadDefinition Of(string name)
    {
        var files = Repository.FilesBelow("GossipLab.Simulation/Protocols/Store")
            .Where(path => path.EndsWith(".cs")).Select(path => Repository.Read(path)).ToList();
        foreach (var (right, wrong) in Changes[name])
        {
            Assert.Single(files, file => file.Contains(right));
            files = files.ConvertAll(file => file.Replace(right, wrong));
        }

        return CompiledProtocol.Of<PayloadDefinition>(files);
    }

    private static (string, string)[] InOrder(string choice) =>
    [
        ("own.EntriesAfter(from).FirstOrDefault()", $"own.EntriesAfter(from).{choice}"),
        ("own.EntriesAfter(entry.Dot).FirstOrDefault()", $"own.EntriesAfter(from).Except(_entries).{choice}"),
        ("_entries[^1].Dot.Counter", "_entries.Max(one => one.Dot.Counter)"),
    ];
}
