namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: a claim about the end of the logs needs a witness that is known to run then.
/// Otherwise it is dated to the last line of its witnesses. Every absence and every incident passes here last.
/// </summary>
internal static class Witnesses
{
    private const int MaxComplete = 12; // Of more members that report a failure, not all are kept.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(3);

    /// <summary>Returns the absences with the time for which they hold, and with later signs of life.</summary>
    public static List<AbsentMember> Date(LogFacts facts, List<AbsentMember> absent) =>
        absent.ConvertAll(one => RestsOnOthers(facts, one) ? Date(facts, one, absent) : one);

    /// <summary>Returns an incident as "last seen" if nothing but dated absences keeps it going.</summary>
    public static LikelyCause Date(LikelyCause incident, EndState state)
    {
        var times = incident.Affected.Select(state.AsOf).ToList();
        if (times.Count == 0 || times.Contains(null))
        {
            return incident;
        }

        return incident with { Period = incident.Period with { LastSeen = times.Max(), IsFlagHeld = false } };
    }

    /// <summary>Returns the members whose last word on another is that it fails.</summary>
    public static int[] Of(LogFacts facts, int member) => [.. FindCharges(facts, member).Select(one => one.Author)];

    // A new kind needs a witness unless it is listed here: these state an event, or have a reservation of their own.
    private static bool RestsOnOthers(LogFacts facts, AbsentMember absent) => absent.Kind switch
    {
        Absence.Left or Absence.LeftOrRemoved or Absence.Removed or Absence.LeftEarlier or Absence.GoneFromSecondPool
            or Absence.Replaced or Absence.NotRejoined or Absence.Silent or Absence.Suspected => false,
        Absence.Down => OwnLines.FindFinalShutdown(facts, absent.Member) is null
            && !facts.By(absent.Member).LastOrDefault().IsLoadFailure,
        _ => true,
    };

    private static AbsentMember Date(LogFacts facts, AbsentMember one, List<AbsentMember> absent)
    {
        var charges = FindCharges(facts, one.Member);
        if (charges.Count == 0)
        {
            return one;
        }

        var own = facts.Log.Members[one.Member].Last;
        var dated = one with { RanUntil = own - charges.Max(found => found.At) > Moment ? own : null };

        // A member that is cut off tells of that itself: it misses several others.
        var isOwnWitness = one.Kind == Absence.Unreached && facts.End - own <= MaxAge
            && facts.AllOutages.Where(outage => outage.IsOpen && outage.Listers.Contains(one.Member))
                .DistinctBy(outage => outage.Member).Count() > 1;
        if (isOwnWitness || charges.Count >= MaxComplete || charges.Exists(found => Runs(facts, found.Author, absent)))
        {
            return dated;
        }

        return dated with { AsOf = charges.Max(found => LastOf(facts, found.Author)) };
    }

    private static List<LogEvent> FindCharges(LogFacts facts, int member) =>
    [
        .. facts.About(member).Where(found => found.Author >= 0 && found.Author != member)
            .Where(found => IsCharge(found) || found is { Kind: LogEventKind.Joined, IsInferred: false })
            .Reverse().DistinctBy(found => (found.Author, found.IsSecondPool)).Where(IsCharge)
            .DistinctBy(found => found.Author).OrderBy(found => found.Author),
    ];

    // A suspicion alone can end without a line.
    private static bool IsCharge(LogEvent found) =>
        found.IsFailure || found.IsConnectionError || found.Kind == LogEventKind.Reconnecting;

    private static bool Runs(LogFacts facts, int witness, List<AbsentMember> absent)
    {
        var last = LastOf(facts, witness);
        if (absent.Exists(one => one.Member == witness && one.Kind is Absence.Down or Absence.Left))
        {
            return facts.End - last <= Moment;
        }

        // With probes, a member that writes on would miss a witness that has ended.
        return facts.End - last <= MaxAge || (facts.Log.Program.ReportsProbes
            && absent.TrueForAll(one => one.Member != witness)
            && facts.OutagesOf(witness).All(outage => !outage.IsOpen) && IsWatched(facts, witness, absent));
    }

    private static bool IsWatched(LogFacts facts, int witness, List<AbsentMember> absent) => facts.Authors
        .Where(author => facts.End - LastOf(facts, author) <= MaxAge && absent.TrueForAll(one => one.Member != author))
        .Any(author => facts.Log.Members[author].First <= LastOf(facts, witness)
            && facts.Next(author, LogEventKind.Started, LastOf(facts, witness)) is null);

    private static TimeSpan LastOf(LogFacts facts, int member) => facts.Log.Members[member].Last ?? facts.End;
}
