namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides what missing lines can show. The last lines of several logs begin at different times, and a log tells
/// nothing about the time before its first line. Every cause has to pass <see cref="Supports"/>.
/// </summary>
internal static class LogCoverage
{
    private const string Incomplete =
        "Faults and losses of data before that can be missing. Give whole logs, from well before the problem.";

    private static readonly TimeSpan MaxRecovery = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Short = TimeSpan.FromMinutes(2);

    /// <summary>Says which logs begin late or were copied early; null if none is known to.</summary>
    public static string? Describe(LogFacts facts)
    {
        string[] sentences = [.. new[] { EarlyCopies.Describe(facts), DescribeStart(facts) }.OfType<string>()];
        return sentences.Length == 0 ? null : string.Join(' ', sentences);
    }

    // Says which time all logs cover, if one lacks its start and begins late.
    private static string? DescribeStart(LogFacts facts)
    {
        if (facts.Log.KeptFrom is { } kept)
        {
            return $"These logs are too long: only their lines from {facts.TimeOf(kept)} on were used. A fault that "
                + "began before that can be missing. Give the earlier lines separately.";
        }

        var cut = facts.Authors.Where(member => !HasStart(facts, member)).ToList();
        if (cut.Count == 0)
        {
            return null;
        }

        var latest = cut.MaxBy(member => facts.Log.Members[member].First);
        var from = facts.Log.Members[latest].First.GetValueOrDefault();
        if (facts.End - from > Short && !(facts.AllOutages is [var first, ..] && first.From < from + Detection))
        {
            return null;
        }

        if (cut is [var only] && facts.OnlyAuthor < 0
            && facts.Restarts.Any(restart => restart.Author == only && facts.Starts.BeginsLog(restart)))
        {
            return $"The log of {facts.NameOf(only)} begins with a restart at {facts.TimeOf(from)}. Faults and losses "
                + "of data before that can be missing. Add its earlier log, if there is one.";
        }

        var period = $"the time from {facts.TimeOf(from)} on";
        return facts.OnlyAuthor >= 0
            ? $"This log seems to be an excerpt: it has only {period}. {Incomplete}"
            : $"These logs seem to be excerpts: only {period}, when that of {facts.NameOf(latest)} begins, is "
                + $"covered by all. {Incomplete}";
    }

    /// <summary>Returns a sentence and a space if two logs are apart, and no third spans the gap; or null.</summary>
    public static string? DescribeGap(LogFacts facts)
    {
        var logs = facts.Authors.Select(member => facts.Log.Members[member]).ToList();
        if (logs.MinBy(log => log.Last) is not { } early || logs.MaxBy(log => log.First) is not { } late
            || !LogClocks.AreApart(early, late)
            || logs.Exists(log => log.First <= early.Last && log.Last >= late.First))
        {
            return null;
        }

        // Without probes, the others write no line when a node is added.
        var mayBeNew = !facts.Log.Program.ReportsProbes
            && JoinsAfter(facts, facts.Authors[logs.IndexOf(late)], TimeSpan.MinValue);
        var start = mayBeNew ? $"If {late.Name} was not added later, it is odd that the" : "The";
        return $"{start} logs of {early.Name} and {late.Name} do not overlap in time: give longer ones, or check "
            + "their time zones. ";
    }

    /// <summary>Warns of a log that begins long after all others have ended; null if there is none.</summary>
    /// <remarks>It decides where the logs end, so all other members would seem to have fallen silent.</remarks>
    public static string? DescribeLoneLog(LogFacts facts)
    {
        var logs = facts.Authors.Select(member => facts.Log.Members[member]).OrderBy(log => log.Last).ToList();
        return logs is [.., var before, var last] && LogClocks.AreApart(before, last)
            && last.First - before.Last <= LogClocks.MaxOffset && !facts.Log.Program.ReportsProbes
            ? $"That does not hold if {last.Name} is in another time zone: its log begins after all others end." : null;
    }

    /// <summary>Returns whether a member has a log that begins after a time. An empty one does not.</summary>
    public static bool BeginsAfter(LogMember member, TimeSpan at) => member.First > at;

    /// <summary>Returns whether a log begins after a time. An empty one does not.</summary>
    public static bool BeginsAfter(LogSource log, TimeSpan at) => log.HasTimes && log.First > at;

    /// <summary>Returns whether a member first starts after a time, so that it has no part in what went on.</summary>
    public static bool JoinsAfter(LogFacts facts, int member, TimeSpan at) =>
        facts.Log.Members[member].First is { } first && first > at && HasStart(facts, member)
        && !facts.About(member, TimeSpan.MinValue, first - Detection).Any();

    /// <summary>Returns whether the logs cover the times in which a cause rests on missing lines.</summary>
    public static bool Supports(LogFacts facts, LikelyCause cause) => cause.Kind switch
    {
        FaultKind.FrozenProcess => CoversFreezes(facts, cause),
        FaultKind.OverloadedMember => cause.Members.All(member =>
            !BeginsAfter(facts.Log.Members[member], cause.From + (cause.To - cause.From) / 2)),
        FaultKind.Partition when facts.Log.Program.ReportsProbes => CoversSides(facts, cause),
        _ => true,
    };

    /// <summary>Returns whether the log of a member begins only after it was first missed.</summary>
    public static bool BeginsLate(LogFacts facts, LogOutage outage) =>
        BeginsAfter(facts.Log.Members[outage.Member], outage.From);

    /// <summary>Returns whether a log has a suspicion with the lines about its connection, which precede it.</summary>
    public static bool CoversProbe(LogFacts facts, LogOutage outage) => facts
        .About(outage.Member, outage.From, outage.To).Any(found => found.Kind == LogEventKind.Suspicion
            && facts.Log.Members[found.Author].First < found.At - facts.ProbeInterval / 2);

    /// <summary>
    /// Returns the end of an outage, or its last sign before a time that no log covers. After such a time, accusations
    /// and a return can belong to another fault.
    /// </summary>
    public static TimeSpan FindWatchedEnd(LogFacts facts, LogOutage outage)
    {
        // Without probes, a member that returns need not write a line.
        var watchers = facts.Authors.Where(member => member != outage.Member || facts.Log.Program.ReportsProbes);
        var until = outage.From;
        foreach (var watcher in watchers.OrderBy(member => facts.Log.Members[member].First))
        {
            var last = FindEndOfWatch(facts, watcher, outage);
            if (facts.Log.Members[watcher].First <= until + MaxGap && last > until)
            {
                until = last;
            }
        }

        return until >= outage.End - MaxGap ? outage.End : facts.About(outage.Member, outage.From, until)
            .LastOf(found => found.Kind == LogEventKind.Suspicion || found.IsFailure)?.At ?? outage.From;
    }

    /// <summary>Returns an incident with its end as a bound if that end can be the one of a later fault.</summary>
    public static LikelyCause WithBound(LogFacts facts, LikelyCause incident)
    {
        var hasGap = incident.Outages.Any(outage => outage.End == incident.Period.Until
            && FindWatchedEnd(facts, outage) < outage.End);

        // Only the log of a member shows that it stood still until its return.
        var isUnseen = incident is { Kind: FaultKind.FrozenProcess, Members: [var member], Period.Until: not null }
            && incident.Outages.Any(outage => outage.Member == member && outage.IsFailed
                && (!facts.Log.Members[member].HasLog || BeginsLate(facts, outage)));
        var bounded = incident.Period with { MayEndEarlier = true };
        return hasGap || isUnseen ? incident with { Period = bounded } : incident;
    }

    // Without probes, a witness saves its flags, and clears them after a restart, however long the member has run.
    private static TimeSpan FindEndOfWatch(LogFacts facts, int watcher, LogOutage outage)
    {
        var log = facts.Log.Members[watcher];
        var restart = facts.Restarts.FirstOf(start => start.Author == watcher && !facts.Log.Program.ReportsProbes
            && start.At > outage.From && start.At <= outage.End);
        return restart is { } start
            ? facts.By(watcher, TimeSpan.MinValue, start.At - Detection).LastOrDefault().At : log.Last ?? outage.From;
    }

    // A log that begins with a restart lacks the run before it.
    private static bool HasStart(LogFacts facts, int member)
    {
        var start = facts.By(member).FirstOf(found =>
            found.Kind == LogEventKind.Started || (found.Kind == LogEventKind.Joined && found.Subject == member));
        return facts.Starts.BeginsLog(start)
            && !facts.Restarts.Any(restart => restart.Author == member && facts.Starts.BeginsLog(restart));
    }

    // A pause that the member reports, or a connection that its machine accepts, needs no silence to show a freeze.
    private static bool CoversFreezes(LogFacts facts, LikelyCause cause) =>
        cause.Problems.Any(found => found.Kind == LogEventKind.Paused)
        || cause.Outages.Where(outage => cause.Members.Contains(outage.Member))
            .All(outage => outage.IsListening || !BeginsLate(facts, outage) || NeedsNoRecovery(facts, outage));

    // A primary learns late that it was replaced. After a cut or a start, it would then report that it serves again.
    private static bool NeedsNoRecovery(LogFacts facts, LogOutage outage)
    {
        if (outage.IsOpen || facts.Log.IsFiltered || facts.End - outage.End < MaxRecovery)
        {
            return false;
        }

        var own = facts.By(outage.Member, outage.From, outage.End + MaxRecovery).ToList();
        return own.FirstOf(found => found.Kind == LogEventKind.Mentioned) is { } turn
            && StaleReplicas.IsOfPrimary(facts, turn) && (turn.At - outage.End).Duration() <= Moment
            && facts.Within(outage.From, turn.At - 2 * Moment).Any(found => found.Kind == LogEventKind.Promoted)
            && !own.Exists(found => found.Kind is LogEventKind.Available or LogEventKind.Started);
    }

    private static bool CoversSides(LogFacts facts, LikelyCause cause)
    {
        var side = cause.Members.ToHashSet();
        var across = cause.Problems.Where(found => found.Kind == LogEventKind.Suspicion && IsAcross(found)).ToList();
        var inward = across.FindAll(found => side.Contains(found.Subject));
        var outward = across.FindAll(found => side.Contains(found.Author));

        // Members that accuse nobody, and had fallen silent before they were missed, may have ended.
        if (outward.Count == 0 && inward.Count > 0
            && side.All(member => facts.Log.Members[member].Last < inward[0].At - Detection))
        {
            return false;
        }

        if (inward.Count == 0 || outward.Count == 0)
        {
            return across.Count == 0 || PlacesLateLogs(facts, side, across);
        }

        // Each side has to write while the other misses it. Otherwise its members may have ended one after the other.
        if (!outward.TrueForAll(found => WritesUntil(found.Author, inward[0].At))
            || !inward.Exists(found => WritesUntil(found.Author, outward[0].At)))
        {
            return false;
        }

        // If only members that had long fallen silent are missed, they may have ended on either side.
        if (inward.TrueForAll(found => facts.Log.Members[found.Subject].Last < across[0].At - 3 * Detection))
        {
            return false;
        }

        // A member that accuses nobody, and is missed long before those that do, may have ended before the cut.
        var accusers = across.Select(found => found.Author).ToHashSet();
        if (across.FirstOf(found => accusers.Contains(found.Subject))?.At - across[0].At > 3 * Detection
            && !(MassFailures.AreMany(inward) && MassFailures.AreMany(outward)))
        {
            return false;
        }

        return PlacesLateLogs(facts, side, across);

        bool IsAcross(LogEvent found) => side.Contains(found.Author) != side.Contains(found.Subject);

        bool WritesUntil(int member, TimeSpan at) => facts.Log.Members[member].Last >= at - Detection;
    }

    // A log that begins late can lack the suspicions that put its member on another side.
    private static bool PlacesLateLogs(LogFacts facts, HashSet<int> side, List<LogEvent> across)
    {
        var placed = across.Where(found => !WasAccepted(found)).SelectMany(BothOf).ToHashSet();
        placed.ExceptWith(facts.Within(across[0].At - Detection, across[^1].At)
            .Where(found => found.Kind == LogEventKind.Suspicion && IsWithin(found) && !IsOfLaterFault(found))
            .SelectMany(BothOf));
        return !facts.Authors.Except(placed).Any(member =>
            BeginsAfter(facts.Log.Members[member], across[0].At) && !JoinsAfter(facts, member, across[0].At));

        bool IsWithin(LogEvent found) => side.Contains(found.Author) == side.Contains(found.Subject);

        // A member that has shown its side, and then falls silent, has a fault of its own.
        bool IsOfLaterFault(LogEvent suspicion) => facts.Log.Members[suspicion.Subject].Last < suspicion.At
            && across.Exists(found => found.Author == suspicion.Subject && found.At < suspicion.At - Detection);

        bool WasAccepted(LogEvent suspicion) => facts.By(suspicion.Author, suspicion.At - Moment, suspicion.At)
            .Any(found => found.Kind == LogEventKind.ConnectionSilent && found.Subject == suspicion.Subject);

        static int[] BothOf(LogEvent found) => [found.Author, found.Subject];
    }
}
