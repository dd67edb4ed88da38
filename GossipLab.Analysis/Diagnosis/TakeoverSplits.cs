namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds partitions in which a forced takeover has given the side without the majority one of its own. That side then
/// flags the other, whose nodes run on and write nothing. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class TakeoverSplits
{
    private const int MaxTakeovers = 20;
    private const int MinOtherSide = 2; // A single primary has no majority, and refuses writes.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // With the default timeout, a new majority flags those that it misses within this time.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    /// <summary>Returns the first such partition.</summary>
    public static Explanation? Find(LogFacts facts) => FindTakeovers(facts, facts.Events)
        .Select(won => FindAround(facts, won)).FirstOrDefault(found => found is not null);

    /// <summary>Returns a sentence for the headline if such a partition has no known end; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes)
    {
        var cut = causes.Find(cause =>
            cause is { Kind: FaultKind.Partition, Majority: PartitionSide.Both, Period.Until: null });
        if (cut is null)
        {
            return DescribeOneSide(facts);
        }

        if (FindTakeovers(facts, facts.Within(cut.From, facts.End)).All(won => HasYielded(facts, won)))
        {
            return null;
        }

        var serving = cut.Outages.Select(outage => outage.Member).Where(member => MayServe(facts, member)).ToList();
        return serving.Exists(cut.Members.Contains) && !serving.TrueForAll(cut.Members.Contains)
            ? "Two sides flag each other after a takeover, so both may take writes (split brain)."
            : "Two sides flag each other after a takeover, so some slots have two primaries.";
    }

    /// <summary>Warns of the writes behind a lasting cut, if no line ties the takeovers to their primaries.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts)
    {
        var takeovers = FindAcrossCut(facts).FindAll(won => ReplacedPrimaries.FindRival(facts, won) is null);
        if (takeovers.Count > 0)
        {
            yield return new DataWarning(takeovers, $"Data may be lost: {DataLosses.ListWithTimes(facts, takeovers)} "
                + "took over without votes. Former primaries that run behind a cut can still take writes, and drop "
                + "them when they rejoin. Before you repair the network, run SAVE on every primary of both sides, "
                + "and copy its files.") { HasRescue = true };
        }

        foreach (var (won, primary) in FindUnnoticed(facts))
        {
            var name = facts.NameOf(primary);
            yield return new DataWarning(won.At, $"Data may be lost: {facts.AuthorOf(won)} took over without votes at "
                + $"{facts.TimeOf(won.At)}, and no known line shows that {name} has learned of it. If {name} runs "
                + "behind a cut, both take writes, and one drops its keys when they meet. Before you repair the "
                + "network, run SAVE on both, and copy their files.") { HasRescue = true };
        }

        foreach (var warning in FindTakeovers(facts, facts.Log.Events).SelectMany(won => DescribeReturn(facts, won)))
        {
            yield return warning;
        }
    }

    // A primary that is started on the larger side has not heard of the takeover. It lost 108 and 69 keys that way.
    // One on the smaller side refuses commands in the end, and ReplacedPrimaries tells of it.
    private static IEnumerable<DataWarning> DescribeReturn(LogFacts facts, LogEvent won) =>
        from primary in StaleReplicas.FindReplaced(facts, won) is { } replaced ? new[] { replaced } : []
        let start = facts.Next(primary, LogEventKind.Started, won.At)?.At ?? TimeSpan.MaxValue
        let served = facts.Next(primary, LogEventKind.Available, start)?.At ?? TimeSpan.MaxValue
        let yielded = facts.Next(primary, LogEventKind.Following, won.At)?.At ?? TimeSpan.Zero
        where served < yielded - Moment
            && !facts.By(primary, served, yielded).Any(found => found.Kind == LogEventKind.LostMajority)
        select new DataWarning(yielded, $"Data may be lost: {facts.NameOf(primary)} served as a primary "
            + $"{facts.Between(served, yielded)}, although {facts.AuthorOf(won)} had taken over at "
            + $"{facts.TimeOf(won.At)}. It drops the writes of that time when it copies its new primary.");

    // Flags stay for a while after the former primary has become a replica.
    private static bool HasYielded(LogFacts facts, LogEvent won) =>
        StaleReplicas.FindReplaced(facts, won) is { } primary
        && facts.Next(primary, LogEventKind.Following, won.At) is not null;

    private static string? DescribeOneSide(LogFacts facts) => FindAcrossCut(facts) is [.., var won]
        ? $"{facts.NameOf(won.Author)} took over without votes: if the flagged nodes run behind a cut, both sides may "
            + "take writes."
        : FindUnnoticed(facts).Select(one => $"{facts.AuthorOf(one.Won)} and {facts.NameOf(one.Primary)} may both be "
            + "primaries of one shard (split brain).").LastOrDefault();

    // Nodes that run on with a majority write nothing, so neither a missing nor an empty log shows that they ended.
    private static List<LogEvent> FindAcrossCut(LogFacts facts) =>
    [
        .. from won in FindTakeovers(facts, facts.Log.Events)
           where facts.AllOutages.Count(outage => outage.IsOpen && outage.Member != won.Author
               && outage.From >= won.At - Moment && outage.From <= won.At + MaxDetection
               && MayServe(facts, outage.Member) && !NewIdentities.IsOfOldId(facts, outage)) >= MinOtherSide
           where !WasRefused(facts, won) && !HasYielded(facts, won)
           select won,
    ];

    // Until the flags come, only the silence of the old primary shows a cut. Otherwise it follows at once.
    private static IEnumerable<(LogEvent Won, int Primary)> FindUnnoticed(LogFacts facts) =>
        from won in FindTakeovers(facts, facts.Log.Events)
        let primary = StaleReplicas.FindReplaced(facts, won)
        where primary is { } old && facts.Log.Members[old].HasLog && !facts.Log.IsFiltered && !WasRefused(facts, won)
            && !facts.OutagesOf(old).Any(outage => outage.IsOpen || outage.Contains(won.At))
            && !facts.By(old, won.At - Moment, facts.End).Any(found => found.Kind == LogEventKind.Following)
            && OwnLines.FindFinalShutdown(facts, old) is null
        where facts.Next(won.Author, LogEventKind.Following, won.At) is null
        where ReplacedPrimaries.FindRival(facts, won) is null && !FindAcrossCut(facts).Contains(won)
        select (won, primary.GetValueOrDefault());

    private static bool WasRefused(LogFacts facts, LogEvent won) =>
        facts.By(won.Author, won.At - MaxDetection, won.At).Any(found => found.Kind == LogEventKind.PrimaryRefused);

    private static bool MayServe(LogFacts facts, int member) => OwnLines.FindFinalShutdown(facts, member) is null
        && !MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue);

    private static IEnumerable<LogEvent> FindTakeovers(LogFacts facts, IEnumerable<LogEvent> events) =>
        facts.Log.Program.ReportsProbes ? []
            : events.Where(found => found is { Kind: LogEventKind.Promoted, IsForced: true }).TakeLast(MaxTakeovers);

    private static Explanation? FindAround(LogFacts facts, LogEvent won)
    {
        var verdicts = facts.Outages.Where(outage => outage.First.Kind != LogEventKind.Unheard).ToList();
        var cutOff = verdicts.FindAll(outage => outage.From < won.At - Moment && outage.Contains(won.At));
        if (cutOff.Find(outage => outage.Member == won.Author) is not { } own)
        {
            return null;
        }

        var accused = verdicts.FindAll(outage => own.Listers.Contains(outage.Member) && own.Contains(outage.From)
            && (outage.From - won.At).Duration() <= MaxDetection && outage.Listers.Contains(won.Author));
        if (2 * accused.Count <= own.Listers.Count)
        {
            return null;
        }

        cutOff.RemoveAll(outage => !accused.Exists(other => other.Listers.Contains(outage.Member)));
        int[] side = [.. cutOff.Select(outage => outage.Member).Distinct().Order()];
        int[] others = [.. accused.Select(outage => outage.Member).Distinct().Order()];

        // If only the side that has taken over serves, the other is the one to look for.
        var isRecovery = own.IsOpen && MayServe(facts, won.Author) && !others.Any(member => MayServe(facts, member));
        var cause = new LikelyCause(FaultKind.Partition, isRecovery ? others : side)
        {
            Title = $"The network was divided: {facts.NamesOf(side)} on one side, {facts.NamesOf(others)} on the "
                + $"other. After the forced takeover at {facts.TimeOf(won.At)}, each side had its own primaries, and "
                + "flagged the other as failed.",
            Advice = Partitions.Advice,
            IsStated = true,
            Majority = PartitionSide.Both,
            For =
            [
                facts.Cite($"{facts.NameOf(won.Author)} took over while the others flagged it.", found => found == won),
                facts.Cite("Its side then flagged those.", found => accused.Exists(outage => outage.First == found)),
            ],
            Against = [new("A node that has ended or hangs on the other side causes the same lines.", [])],
        };
        List<LogOutage> outages = [.. cutOff, .. accused];
        return new Explanation(cause, found => outages.Exists(outage => IsOf(found, outage)));
    }

    // When the sides meet, the primaries that lose become replicas of nodes that they still flag.
    private static bool IsOf(LogEvent found, LogOutage outage) => found.Subject == outage.Member
        && (found.IsFailure ? outage.Contains(found.At)
            : found.Kind is LogEventKind.LostMajority or LogEventKind.TooOldToTakeOver
                && found.At >= outage.From - MaxDetection && (outage.IsOpen || found.At <= outage.End + MaxDetection));
}
