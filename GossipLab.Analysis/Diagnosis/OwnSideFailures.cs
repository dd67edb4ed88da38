namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds members that fail seconds after a cut, within one side. Both sides then miss them in one outage, which the
/// partition does not explain alone.
/// </summary>
internal static class OwnSideFailures
{
    private const int MaxIncidents = 8;

    /// <summary>Returns whether members that a cause is not about have missed another one, up to a verdict.</summary>
    /// <remarks>Suspicions come from the accusers' own probes. Verdicts alone can be learned from others.</remarks>
    public static bool IsIn(LogOutage outage, LikelyCause cause) =>
        cause.Members.Count > 0 && !cause.Members.Contains(outage.Member) && !outage.First.IsSecondPool
        && outage.Accusers.Except(cause.Members).Any() && outage.Listers.Except(cause.Members).Any();

    /// <summary>Returns whether a member of the smaller side hangs in the eyes of that side.</summary>
    public static bool HangsOnSmallerSide(LogOutage outage, LikelyCause cut) => cut.Members.Contains(outage.Member)
        && outage is { IsFailed: true, IsListening: true, First.IsSecondPool: false }
        && outage.Accusers.Any(cut.Members.Contains) && (outage.IsOpen || outage.Accusers.All(cut.Members.Contains));

    /// <summary>Returns an incident without a cause for each that accepted connections on its own side.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes) => (
        from cut in causes
        where cut.Kind == FaultKind.Partition
        from outage in cut.Outages
        let until = outage.OwnSideReturn ?? (outage.IsOpen ? null : outage.ReturnedAt)
        where (until is not null && outage.IsListening && IsIn(outage, cut)) || HangsOnSmallerSide(outage, cut)
        where !causes.Exists(other => !ReferenceEquals(other, cut) && other.Members.Contains(outage.Member)
            && outage.Contains(other.From))
        select Describe(facts, cut, outage, until)).Take(MaxIncidents);

    private static LikelyCause Describe(LogFacts facts, LikelyCause cut, LogOutage outage, TimeSpan? until)
    {
        var name = facts.NameOf(outage.Member);
        var suspicions = facts.About(outage.Member, outage.From, outage.To)
            .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => IsOfItsSide(found.Author)).ToList();
        var accusers = facts.NamesOf([.. outage.Accusers.Where(IsOfItsSide).Order()]);
        var what = outage.Listers.Any(IsOfItsSide) ? "listed as failed" : "missed";
        return new LikelyCause(FaultKind.Unknown, [outage.Member])
        {
            Title = $"During the partition, {name} was also {what} on its own side. Its machine accepted "
                + "connections, so the process was frozen or overloaded.",
            Advice = FrozenProcesses.Advice,
            From = suspicions[0].At,
            To = suspicions[^1].At,
            Period = new IncidentPeriod(suspicions[0].At, until),
            For = [facts.Cite($"{accusers} got no answer from it.", suspicions.Contains)],
        };

        bool IsOfItsSide(int member) => cut.Members.Contains(member) == cut.Members.Contains(outage.Member);
    }
}
