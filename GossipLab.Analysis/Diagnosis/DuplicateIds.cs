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
        if (FindCopy(facts, member) is { } copy)
        {
            return ExplainCopy(facts, copy, changes, addresses);
        }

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
                _ => $"{CheckOfMove}\n{Advice}",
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

    /// <summary>Returns whether a member has had the same id as another running node.</summary>
    public static bool IsShared(LogFacts facts, int member) => facts.Log.Members[member].CopyStart is not null
        || (facts.AlternatingAddresses.Where(found => found.Subject == member).OrderBy(found => found.At).FirstOrNull()
            is { } first && !MayHaveMoved(facts, first));

    /// <summary>Returns the original if the last process of a member has the id of that one; otherwise null.</summary>
    public static int? FindOriginal(LogFacts facts, int member) =>
        facts.Log.Members[member].CopyStart is { } start
        && facts.Next(member, LogEventKind.Identified, start.At) is null ? start.Original : null;

    /// <summary>Returns the sentence for the headline if two known nodes may still have one id; or null.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from cause in causes
        where cause is { Kind: FaultKind.NameConflict, Period.Until: null }
        from copy in cause.Members.Take(1)
        let original = FindOriginal(facts, copy)
        where original is not null
        let opening = state.Absent.Count == 0 ? "But " : ""
        select $"{opening}{facts.NameOf(copy)} had the same id as {facts.NameOf(original.Value)} as of "
            + $"{facts.TimeOf(cause.To)}.").FirstOrDefault();

    /// <summary>Returns whether a process starts while another with its id runs on.</summary>
    public static bool StartsBesideOther(LogFacts facts, LogEvent start) =>
        facts.About(start.Author, start.At, start.At + Starting).Any(facts.AlternatingAddresses.Contains)
        || (facts.Log.Members[start.Author].CopyStart?.At - start.At)?.Duration() <= Starting;

    /// <summary>Says which names stand for two nodes.</summary>
    public static IEnumerable<string> Describe(LogFacts facts) =>
        from first in facts.AlternatingAddresses.OrderBy(found => found.At).DistinctBy(found => found.Subject)
        let member = first.Subject
        where !MayHaveMoved(facts, first) && FindCopy(facts, member) is null
        orderby member
        select $"The logs do not tell the two nodes with the id of {facts.NameOf(member)} apart. What others report "
            + "about it can be about either.";

    private static int? FindCopy(LogFacts facts, int original) => facts.Authors.Select(member => (int?)member)
        .FirstOrDefault(member => facts.Log.Members[member.GetValueOrDefault()].CopyStart?.Original == original);

    // The conflict ends with either process, or when the copy gets an id of its own.
    private static Explanation ExplainCopy(LogFacts facts, int copy, HashSet<LogEvent> changes, string addresses)
    {
        var (original, start) = facts.Log.Members[copy].CopyStart.GetValueOrDefault();
        var name = facts.NameOf(copy);
        var other = facts.NameOf(original);
        var last = changes.Max(found => found.At);
        var renewed = facts.Next(copy, LogEventKind.Identified, last - Starting);
        var stop = OwnLines.FindFinalShutdown(facts, copy) ?? OwnLines.FindFinalShutdown(facts, original);
        var until = renewed is null ? stop?.At : facts.Next(copy, LogEventKind.Stopped, last - Starting)?.At;
        var title = $"{name} started with the id of {other}, which was running, as after a copy of its disk or of its "
            + $"nodes.conf. The others took turns between {addresses}.";
        var cause = new LikelyCause(FaultKind.NameConflict, [copy, original])
        {
            Title = title,
            Advice = (renewed, stop) switch
            {
                (not null, _) => $"{name} has a new id since. Keep the id in the quoted lines: {other} has it. Forget "
                    + "only an id that CLUSTER NODES lists as failed or as noaddr.",
                (_, { } end) => $"Do not start {facts.NameOf(end.Author)} again with that nodes.conf. Move it and its "
                    + "snapshots aside before you add it as a new node.",
                _ => $"If {other} is a primary, clients can have written to both, and its replicas can have copied "
                    + $"either. Copy the data files of all these, then run SAVE, and keep those files too.\nThen "
                    + $"stop {name}, and move its nodes.conf and its snapshots aside before you add it again. Run no "
                    + $"CLUSTER FORGET for the id in the quoted lines: {other} has it.",
            },
            IsStated = true,
            Period = (until ?? renewed?.At) is { } ended
                ? new IncidentPeriod(start, ended) { Basis = TimeBasis.Exact } : default,
            For =
            [
                facts.Cite($"{name} has loaded that id.", facts.By(copy, start, start), _ => true),
                facts.Cite($"{LogFacts.Count(changes.Count, "line")} change its address.", changes.Contains),
            ],
        };
        return new Explanation(cause, found => changes.Contains(found) || IsItsStart(found))
        {
            Recurrence = new(Recovery.Silence, title),
        };

        bool IsItsStart(LogEvent found) =>
            found.Kind == LogEventKind.Started && found.Author == copy && StartsBesideOther(facts, found);
    }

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
