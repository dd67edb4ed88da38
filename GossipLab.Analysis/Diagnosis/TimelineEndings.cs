namespace GossipLab.Analysis.Diagnosis;

/// <summary>What the logs show, at their end, of the trouble in one line of a timeline.</summary>
public enum TimelineEnding
{
    /// <summary>There was none, or no line tells.</summary>
    Unknown,

    /// <summary>The trouble is still going on.</summary>
    Lasting,

    /// <summary>A line shows its end.</summary>
    Over,
}

/// <summary>
/// Tells a bar that lasts from one that has just ended. A cluster falls silent when it recovers, so both reach the
/// last line of the logs.
/// </summary>
public static class TimelineEndings
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);

    /// <summary>Returns the ending for a member.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    /// <param name="member">Index of the member.</param>
    /// <param name="bars">Its bars.</param>
    public static TimelineEnding OfMember(ClusterDiagnosis diagnosis, int member, IReadOnlyList<OutageBar> bars)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        ArgumentNullException.ThrowIfNull(bars);
        if (diagnosis.State is not { } state || diagnosis.Log.IsFiltered)
        {
            return TimelineEnding.Unknown;
        }

        // A member can have ended behind a cut of which the end is unknown.
        var isDown = state.Absent.Any(one => one is { Kind: Absence.Down, AsOf: null } && one.Member == member)
            && bars.Any(bar => bar.Kind == OutageBarKind.Failed && bar.To >= state.At);
        if (!isDown && bars.Any(bar => bar.Kind == OutageBarKind.Unknown && bar.To >= state.At))
        {
            return TimelineEnding.Unknown;
        }

        if (state.Absent.FirstOrDefault(one => one.Member == member) is { } absent)
        {
            var isLasting = !absent.IsOneSided && bars.Any(bar => bar.To >= state.At && IsAboutMember(bar));
            return isLasting ? TimelineEnding.Lasting : TimelineEnding.Unknown;
        }

        // Nobody misses a member that was rejected after its leave.
        if (bars.Any(bar => bar.Kind == OutageBarKind.Impaired && bar.To >= state.At) && diagnosis.Incidents
            .Any(one => one.Period.Status == IncidentStatus.Ongoing && one.Affected.Contains(member)))
        {
            return TimelineEnding.Lasting;
        }

        var isOpen = diagnosis.Incidents.Any(one => one.Period.Until is null && one.Members.Contains(member))
            || diagnosis.Outages.LastOrDefault(one => one.Member == member) is { IsOpen: true } or { ReturnedAt: null }
            || diagnosis.Interruptions.Any(one => one.IsOngoing && one.Members.Contains(member))
            || state.NonVoters.Contains(member) || IsSuspectedAtTimes(diagnosis, member, state.At)
            || bars.MaxBy(bar => bar.To) is { Kind: OutageBarKind.Impaired }; // No line need show such a repair.
        return !isOpen && bars.Any(IsAboutMember) ? TimelineEnding.Over : TimelineEnding.Unknown;
    }

    /// <summary>Returns the ending for the times in which the servers had no leader.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    public static TimelineEnding OfVacancies(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        return diagnosis.TimesWithoutLeader switch
        {
            [] => TimelineEnding.Unknown,
            var all when all.Any(period => period.Until is null) => TimelineEnding.Lasting,
            _ => OfMisses(diagnosis) == TimelineEnding.Over ? TimelineEnding.Over : TimelineEnding.Unknown,
        };
    }

    /// <summary>
    /// Returns since when it is unknown whether the servers have a leader, if members still miss one after the times
    /// that the logs prove; otherwise null.
    /// </summary>
    /// <param name="diagnosis">The diagnosis.</param>
    public static TimeSpan? FindUnprovedVacancy(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        if (diagnosis.TimesWithoutLeader.Count == 0 || OfVacancies(diagnosis) == TimelineEnding.Lasting
            || LeadsAtEnd(diagnosis))
        {
            return null;
        }

        return FindMisses(diagnosis).Find(gap => gap.IsOngoing)?.From;
    }

    /// <summary>
    /// Returns the times in which members found no leader or no server, unless all of them were rejected: those find
    /// none in a healthy cluster either.
    /// </summary>
    /// <param name="diagnosis">The diagnosis.</param>
    public static List<Interruption> FindMisses(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        var rejected = diagnosis.Causes.Where(cause => cause.IsRejection).SelectMany(cause => cause.Affected).ToList();
        return
        [
            .. diagnosis.Interruptions
                .Where(gap => gap.LastMiss is not null && !(gap.IsOngoing && gap.Members.All(rejected.Contains))),
        ];
    }

    /// <summary>Returns the ending for the times in which members found no leader.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    public static TimelineEnding OfMisses(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        var gaps = FindMisses(diagnosis);
        if (gaps.Exists(gap => gap.IsOngoing))
        {
            return TimelineEnding.Lasting;
        }

        // A rejected member that still finds none has no bar, but contradicts "over". So does a second leader.
        var isOver = gaps.MaxBy(gap => gap.Until ?? gap.LastMiss) is { Until: not null } last
            && !(LoneLeaders.HasElectedItself(diagnosis.Log, last)
                && diagnosis.Incidents.Any(one => one.Period.Until is null))
            && !diagnosis.Interruptions.Any(gap => gap is { IsOngoing: true, LastMiss: not null })
            && diagnosis.State is { HasLostQuorum: false } && !diagnosis.Log.IsFiltered;
        return isOver ? TimelineEnding.Over : TimelineEnding.Unknown;
    }

    // A refutation ends one suspicion, but not the trouble of a member that is suspected again and again.
    private static bool IsSuspectedAtTimes(ClusterDiagnosis diagnosis, int member, TimeSpan end) =>
        diagnosis.Outages.Where(one => one.Member == member).ToList() is [.., var before, { IsFailed: false } last]
        && last.From - before.End <= MaxPause && end - last.End <= MaxPause
        && !diagnosis.Causes.Any(cause => cause.Outages.Contains(last) && cause.Period.Until is not null);

    // A leader without a majority steps down within seconds, and its log goes on until the end.
    private static bool LeadsAtEnd(ClusterDiagnosis diagnosis) => diagnosis.State is { } state
        && diagnosis.Log.Elections.LastOf(RaftServers.IsOfLeader) is { Kind: LogEventKind.LeadershipAcquired } won
        && state.At - diagnosis.Log.Members[won.Author].Last <= Lease
        && state.Absent.All(one => one.Member != won.Author)
        && !diagnosis.Restarts.Any(start => start.Author == won.Author && start.At > won.At);

    private static bool IsAboutMember(OutageBar bar) =>
        bar.Kind is not (OutageBarKind.MissedByImpaired or OutageBarKind.OneSided);
}
