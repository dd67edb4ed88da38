namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds two running nodes with the same id, as after a machine was cloned. The others flag neither, and change the
/// address of that id with every ping. Seen with Redis 8.8.0.
/// </summary>
internal static class DuplicateIds
{
    private const string Advice = "Stop the one that was copied from the other, and move its nodes.conf and its "
        + "snapshots aside before you add it again. If both addresses lead to one process, set its "
        + "cluster-announce-ip.";

    private const string CheckOfMove = "Ask both addresses for CLUSTER MYID. If only one answers with this id, keep "
        + "that node and its files as they are. The rest holds only if both do.";

    // A node that moves and moves back gives two changes.
    private const int MinChanges = 6;

    // With the default timeout, each node pings every other one well within this time.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    /// <summary>Returns the changes of address in which an id goes back and forth between two.</summary>
    public static HashSet<LogEvent> FindChanges(ClusterLog log) =>
    [
        .. log.Events.Where(found => found is { Kind: LogEventKind.AddressChanged, Address: >= 0 })
            .GroupBy(found => (found.Author, found.Subject)).SelectMany(same => LogFacts.Split(same, MaxPause))
            .Where(run => CountChanges(run) >= MinChanges && run.DistinctBy(found => found.Address).Count() == 2)
            .SelectMany(run => run),
    ];

    /// <summary>Returns the first id with such changes. The start of the second node is no restart.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var all = facts.Problems.FindAll(facts.AlternatingAddresses.Contains);
        if (all is not [{ Subject: var member } first, ..])
        {
            return null;
        }

        var changes = LogFacts.Split(all.Where(found => found.Subject == member), MaxPause)[0].ToHashSet();
        var addresses = LogFacts.List([.. changes.Select(facts.AddressOf).Distinct().Order(StringComparer.Ordinal)]);
        var order = DescribeOrder(facts, first);
        var renewed = facts.Next(member, LogEventKind.Identified, changes.Max(found => found.At))?.At;
        var ofMove = MayHaveMoved(facts, first)
            ? $"The address of {facts.NameOf(member)} went back and forth between {addresses} after its return. Others "
                + "may only have passed on its old address; two nodes with the same id cause the same lines."
            : null;
        var cause = new LikelyCause(FaultKind.NameConflict, [member])
        {
            Title = ofMove ?? $"The nodes at {addresses} have the same id.{order}",
            Advice = (renewed, ofMove) switch
            {
                (not null, _) => "One of them has started under a new id since. Keep the id in the quoted lines: the "
                    + "other node has it. Forget only an id that CLUSTER NODES lists as failed or as noaddr.",
                (_, null) => Advice,
                _ => $"{CheckOfMove} {Advice}",
            },
            IsStated = true,
            Period = renewed is null ? default : new IncidentPeriod(first.At, renewed) { MayEndEarlier = true },
            For = [facts.Cite($"{LogFacts.Count(changes.Count, "line")} change its address.", changes.Contains)],
        };
        return new Explanation(cause, found => changes.Contains(found) || IsStartOfCopy(found))
        {
            Recurrence = new(Recovery.Silence, ofMove ?? $"The nodes at {addresses} had the same id.{order}"),
        };

        bool IsStartOfCopy(LogEvent found) => found.Kind == LogEventKind.Started && found.Author == member
            && (first.At - found.At).Duration() <= Starting;
    }

    /// <summary>Returns whether two running nodes have had the id of a member.</summary>
    public static bool IsShared(LogFacts facts, int member) =>
        facts.AlternatingAddresses.Where(found => found.Subject == member).OrderBy(found => found.At).FirstOrNull()
            is { } first && !MayHaveMoved(facts, first);

    /// <summary>Returns whether a process starts while another with its id runs on.</summary>
    public static bool StartsBesideOther(LogFacts facts, LogEvent start) =>
        facts.About(start.Author, start.At, start.At + Starting).Any(facts.AlternatingAddresses.Contains);

    /// <summary>Returns the last shutdown of a member if it has ended only one of two such nodes; or null.</summary>
    public static LogEvent? FindShutdownOfOne(LogFacts facts, int member)
    {
        var turns = facts.By(member).Where(OwnLines.IsStartOrStop).TakeLast(2).ToList();
        return turns is [.., { Kind: LogEventKind.Stopped } stop] and not [{ Kind: LogEventKind.Stopped }, _]
            && facts.About(member, stop.At - MaxPause, stop.At).Any(facts.AlternatingAddresses.Contains) ? stop : null;
    }

    /// <summary>Says which names stand for two nodes.</summary>
    public static IEnumerable<string> Describe(LogFacts facts) =>
        from first in facts.AlternatingAddresses.OrderBy(found => found.At).DistinctBy(found => found.Subject)
        where !MayHaveMoved(facts, first)
        let member = first.Subject
        orderby member
        let end = FindShutdownOfOne(facts, member) is { } stop ? $" One was shut down at {facts.TimeOf(stop.At)}." : ""
        select $"The name {facts.NameOf(member)} stands for either of the two nodes with its id.{end}";

    // Seen with Valkey 9.1.0: a primary and its replica return at new addresses, and the others take both addresses of
    // the primary in turns for 20 s. Just before the start, it was missed, or the cluster was down.
    private static bool MayHaveMoved(LogFacts facts, LogEvent first) =>
        facts.By(first.Subject, first.At - MaxPause, first.At).LastOf(found => found.Kind == LogEventKind.Started)
            is { } start
        && (facts.OutagesOf(first.Subject).Any(outage => outage.From < start.At && outage.End >= start.At - Starting)
            || facts.Within(start.At - MaxPause, start.At).Any(MajorityLosses.IsRefusal));

    // The name of the member is that of either log, so only the addresses tell the two apart.
    private static string DescribeOrder(LogFacts facts, LogEvent first) =>
        facts.Log.Members[first.Author].First < first.At - MaxPause
            ? $" The one at {facts.AddressOf(first)} appeared later, at {facts.TimeOf(first.At)}." : "";

    // A node reports the same address again each time that it has dropped it.
    private static int CountChanges(List<LogEvent> run) =>
        run.Zip(run.Skip(1)).Count(pair => pair.First.Address != pair.Second.Address);
}
