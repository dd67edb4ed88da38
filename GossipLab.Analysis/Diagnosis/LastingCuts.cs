namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: the incident of a member that is cut off is not over while its own log still
/// reports the loss of the majority. A member that takes back its verdict may never have been cut from it.
/// </summary>
internal static class LastingCuts
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns an incident with an end that the logs of its members do not contradict.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident)
    {
        if (incident is not { Kind: FaultKind.Partition or FaultKind.Unknown, Period.Until: { } until })
        {
            return incident;
        }

        var period = incident.Period;
        var end = incident.To > until ? incident.To : until;
        var losses = incident.Members
            .Select(member => facts.By(member, period.From - MajorityLosses.Together, end + Moment)
                .LastOf(found => found.Kind == LogEventKind.LostMajority))
            .OfType<LogEvent>().ToList();

        // An outage of the whole cluster ends when most serve again. A node that stays away has an incident of its own.
        var isOver = incident.Kind == FaultKind.Unknown && incident.Members.Count == facts.MemberCount
            && 2 * losses.Count(loss => FindRecovery(facts, loss) is not null) > facts.MemberCount;
        if (!isOver && losses.Where(loss => Lasts(facts, loss)).Max(loss => (TimeSpan?)loss.At) is { } last)
        {
            return incident with { Period = period with { Until = null, LastSeen = last, IsFlagHeld = false } };
        }

        var regained = losses.Max(loss => FindRecovery(facts, loss));
        return regained > until
            ? incident with { Period = period with { Until = regained, MayEndEarlier = true } } : incident;
    }

    // A node that hears of verdicts again can go on refusing commands for another reason.
    private static bool Lasts(LogFacts facts, LogEvent loss) => !facts.By(loss.Author, loss.At, facts.End)
        .Where(found => !found.IsInferred && found.Kind != LogEventKind.Unheard)
        .Any(found => found.IsFailure || OwnLines.IsStartOrStop(found)
            || found.Kind is LogEventKind.Available or LogEventKind.Joined);

    private static TimeSpan? FindRecovery(LogFacts facts, LogEvent loss) => facts.By(loss.Author, loss.At, facts.End)
        .TakeWhile(found => !OwnLines.IsStartOrStop(found)).FirstOf(found => found.Kind == LogEventKind.Available)?.At;
}
