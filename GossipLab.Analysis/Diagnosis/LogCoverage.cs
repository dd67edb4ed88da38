namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides what missing lines can show. The last lines of several logs begin at different times, and a log tells
/// nothing about the time before its first line. Every cause has to pass <see cref="Supports"/>.
/// </summary>
internal static class LogCoverage
{
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether a member has a log that begins after a time. An empty one does not.</summary>
    public static bool BeginsAfter(LogMember member, TimeSpan at) => member.First > at;

    /// <summary>Returns whether a log begins after a time. An empty one does not.</summary>
    public static bool BeginsAfter(LogSource log, TimeSpan at) => log.HasTimes && log.First > at;

    /// <summary>Returns whether the logs cover the times in which a cause rests on missing lines.</summary>
    public static bool Supports(LogFacts facts, LikelyCause cause) => cause.Kind switch
    {
        FaultKind.FrozenProcess => CoversFreezes(facts, cause),
        FaultKind.Partition when facts.Log.Program.ReportsProbes => CoversSides(facts, cause),
        _ => true,
    };

    /// <summary>Returns whether the log of a member begins only after it was first missed.</summary>
    public static bool BeginsLate(LogFacts facts, LogOutage outage) =>
        BeginsAfter(facts.Log.Members[outage.Member], outage.From);

    // A pause that the member reports, or a connection that its machine accepts, needs no silence to show a freeze.
    private static bool CoversFreezes(LogFacts facts, LikelyCause cause) =>
        cause.Problems.Any(found => found.Kind == LogEventKind.Paused)
        || cause.Outages.Where(outage => cause.Members.Contains(outage.Member))
            .All(outage => outage.IsListening || !BeginsLate(facts, outage));

    private static bool CoversSides(LogFacts facts, LikelyCause cause)
    {
        var side = cause.Members.ToHashSet();
        var across = cause.Problems.Where(found => found.Kind == LogEventKind.Suspicion && IsAcross(found)).ToList();
        var inward = across.FindAll(found => side.Contains(found.Subject));
        var outward = across.FindAll(found => side.Contains(found.Author));
        if (inward.Count == 0 || outward.Count == 0)
        {
            return true;
        }

        // Each side has to write while the other misses it. Otherwise its members may have ended one after the other.
        if (!outward.TrueForAll(found => WritesUntil(found.Author, inward[0].At))
            || !inward.Exists(found => WritesUntil(found.Author, outward[0].At)))
        {
            return false;
        }

        // A member that accuses nobody, and is missed long before those that do, may have ended before the cut.
        var accusers = across.Select(found => found.Author).ToHashSet();
        if (across.FirstOf(found => accusers.Contains(found.Subject))?.At - across[0].At > 3 * Detection)
        {
            return false;
        }

        // A log that begins late can lack the suspicions that put its member on another side.
        var placed = across.SelectMany(BothOf).ToHashSet();
        placed.ExceptWith(facts.Within(across[0].At - Detection, across[^1].At)
            .Where(found => found.Kind == LogEventKind.Suspicion && !IsAcross(found)).SelectMany(BothOf));
        return !facts.Authors.Except(placed).Any(member => BeginsAfter(facts.Log.Members[member], across[0].At));

        bool IsAcross(LogEvent found) => side.Contains(found.Author) != side.Contains(found.Subject);

        bool WritesUntil(int member, TimeSpan at) => facts.Log.Members[member].Last >= at - Detection;

        static int[] BothOf(LogEvent found) => [found.Author, found.Subject];
    }
}
