namespace GossipLab.Analysis.Diagnosis;

/// <summary>The refused attempts of a replica to connect to one address.</summary>
/// <param name="Address">That address.</param>
/// <param name="First">The first refusal.</param>
/// <param name="Last">Time of the last one.</param>
internal sealed record RefusedConnection(string Address, LogEvent First, TimeSpan Last)
{
    /// <summary>The only member with that address; null if no line tells.</summary>
    public int? Owner { get; init; }
}

/// <summary>Finds the addresses of primaries that refuse their replicas at the end of the logs.</summary>
internal static class RefusedConnections
{
    /// <summary>A replica that is refused tries again every second.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);

    /// <summary>One and a half times the default timeout.</summary>
    public static readonly TimeSpan UsualDetection = TimeSpan.FromSeconds(22.5);

    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns the refusals that reach the end. Every restart refuses a connection or two.</summary>
    public static IEnumerable<RefusedConnection> FindLastingRefusals(
        LogFacts facts, IReadOnlyList<AbsentMember> absent) => FindRefusals(facts, absent)
        .Where(refusal => refusal.Last - refusal.First.At >= Moment && Lasts(facts, refusal));

    /// <summary>Returns the latest refusals, except at the addresses of members that are known as down.</summary>
    public static IEnumerable<RefusedConnection> FindRefusals(LogFacts facts, IReadOnlyList<AbsentMember> absent) =>
        facts.Authors.Select(replica => FindRefusal(facts, replica)).OfType<RefusedConnection>()
        .Where(refusal => !absent.Any(one => one.Member == refusal.Owner && one.Kind is Absence.Down or Absence.Left))
        .OrderByDescending(refusal => refusal.Last).DistinctBy(refusal => refusal.Address).Take(MaxTold);

    /// <summary>Returns the refusal with which the attempts of a replica end; null if it may be over.</summary>
    public static RefusedConnection? FindRefusal(LogFacts facts, int replica)
    {
        RefusedConnection? refusal = null;
        string? dialed = null;
        var isReplaced = false;
        foreach (var found in facts.By(replica))
        {
            if (found.Kind == LogEventKind.Following)
            {
                dialed = facts.AddressOf(found);
            }
            else if (found.Kind == LogEventKind.PrimaryRefused && dialed is not null)
            {
                var goesOn = refusal?.Address == dialed && found.At - refusal.Last <= MaxPause;
                refusal = new RefusedConnection(dialed, goesOn ? refusal!.First : found, found.At);
            }
            else if (found.Kind == LogEventKind.Promoted && refusal is not null && LacksVerdict(facts, refusal, found))
            {
                isReplaced = true;
            }
            else if (found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Reset)
            {
                refusal = null;
            }
        }

        if (refusal is null || refusal.Address != dialed
            || (facts.Log.Members[replica].Last - refusal.Last > Moment && !isReplaced)
            || facts.Log.PrimaryReplies.Any(found => found.Author == replica && found.At > refusal.Last))
        {
            return null;
        }

        // A process that starts or writes later can be the one at that address.
        var owner = FindOwner(facts, refusal.Address);
        var mayBeBack = owner is { } member
            ? facts.Log.Members[member].Last > refusal.Last
            : facts.Within(refusal.Last - Moment / 2, facts.End)
                .Any(found => found.Kind == LogEventKind.Started && !RanDuring(facts, found.Author, refusal))
                || BeginsLater(facts, refusal);
        return mayBeBack ? null : refusal with { Owner = owner };
    }

    /// <summary>Returns the logs that can be of such an address, and end long before others serve again.</summary>
    public static IEnumerable<int> FindLeftBehind(LogFacts facts) =>
        from refusal in FindRefusals(facts, [])
        where refusal.Owner is not { } owner || !facts.Log.Members[owner].HasFile
        from author in facts.Authors
        let last = facts.Log.Members[author].Last ?? facts.End
        where AddressOf(facts, author) is null && last < refusal.First.At
        where facts.Within(last + UsualDetection, facts.End).Any(found => found.Kind == LogEventKind.Available)
        select author;

    /// <summary>Returns whether a refusal reaches the end of the logs.</summary>
    public static bool Lasts(LogFacts facts, RefusedConnection refusal) => facts.End - refusal.Last <= MaxPause;

    /// <summary>Returns whether the log begins before the refusals. Otherwise it can lack an earlier flag.</summary>
    public static bool HasFirstRefusal(LogFacts facts, RefusedConnection refusal) =>
        facts.Log.Members[refusal.First.Author].First < refusal.First.At - Moment;

    /// <summary>Returns the address of a node, or null. One without a log can have it in its name.</summary>
    public static string? AddressOf(LogFacts facts, int member) => facts.NameOf(member).Split('(', ')') switch
    {
        [_, var address, ""] => address,
        _ => facts.Addresses.Of(member),
    };

    // A tail can lack the start, and still have the line with which the new process begins to serve.
    private static bool BeginsLater(LogFacts facts, RefusedConnection refusal) => facts.Authors.Any(member =>
        facts.Log.Members[member].First > refusal.Last + MaxPause && facts.By(member)
            .TakeWhile(found => !MajorityLosses.IsRefusal(found) && !found.IsFailure)
            .Any(found => found.Kind is LogEventKind.Resumed or LogEventKind.Available));

    // Its next line is of a process that was started before.
    private static bool RanDuring(LogFacts facts, int member, RefusedConnection refusal) =>
        facts.Log.Members[member].First <= refusal.Last + Moment
        && facts.By(member, refusal.Last, facts.End).FirstOrNull()?.Kind
            is LogEventKind.Available or LogEventKind.Stopped
        && !facts.By(member, refusal.First.At, refusal.Last).Any(OwnLines.IsStartOrStop);

    // A takeover ends the attempts. If the logs have neither the verdict nor a return, only these tell of the primary.
    private static bool LacksVerdict(LogFacts facts, RefusedConnection refusal, LogEvent takeover) =>
        takeover.At - refusal.Last <= Moment && !HasFirstRefusal(facts, refusal)
        && !facts.AllOutages.Any(outage => outage.From <= takeover.At + UsualDetection
            && !RanDuring(facts, outage.Member, refusal))
        && facts.Next(takeover.Author, LogEventKind.Joined, takeover.At) is null;

    private static int? FindOwner(LogFacts facts, string address)
    {
        var owners = Enumerable.Range(0, facts.MemberCount).Where(member => AddressOf(facts, member) == address);
        return owners.ToList() is [var only] ? only : null;
    }
}
