namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds times in which every node that ran had lost the majority. No side can then reach a verdict, so no member is
/// failed or missing, and without this the outage would seem to be the result of another incident.
/// </summary>
internal static class CommonLosses
{
    private const int MinNodes = 3;
    private const int MaxIncidents = 8;

    /// <summary>Returns an incident without a cause for each such time that no other incident accounts for.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> incidents)
    {
        if (incidents.Count == 0 || facts.Log.IsFiltered)
        {
            return []; // The summary is about the loss then.
        }

        var losses = facts.Problems.Where(found => found is { Kind: LogEventKind.LostMajority, IsUnconfirmed: false });
        return
        [
            .. LogFacts.Split(losses, MajorityLosses.Together).TakeLast(MaxIncidents)
                .Where(same => IsOfAll(facts, same) && !incidents.Exists(one => Tells(facts, one, same)))
                .Select(same => Describe(facts, same)),
        ];
    }

    // All others had been flagged while the cluster went on to serve.
    private static bool IsOfAll(LogFacts facts, List<LogEvent> losses)
    {
        var authors = losses.Select(loss => loss.Author).ToHashSet();
        return authors.Count >= MinNodes && Enumerable.Range(0, facts.MemberCount).Except(authors).All(member =>
            facts.OutagesOf(member).Any(outage => outage.First.Kind != LogEventKind.Unheard
                && outage.From < losses[0].At && outage.Contains(losses[^1].At)));
    }

    private static bool Tells(LogFacts facts, LikelyCause incident, List<LogEvent> losses) =>
        (incident.Period.From >= losses[0].At - MajorityLosses.Together && incident.Period.From <= losses[^1].At)
        || (incident is { Kind: FaultKind.Unknown, Outages: [var only] }
            && Recoveries.FindLossBefore(facts, only) is { } loss && losses.Contains(loss));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> losses)
    {
        int[] members = [.. losses.Select(loss => loss.Author).Distinct().Order()];
        var regained = losses.Min(loss => facts.Next(loss.Author, LogEventKind.Available, losses[^1].At)?.At);
        return new LikelyCause(FaultKind.Unknown, members)
        {
            Title = $"{facts.NamesOf(members)} ran, and all began to refuse commands without a new verdict. A cut that "
                + "leaves no side a majority of the primaries does that, and so do slots without an owner, or failed "
                + "primaries whose logs are missing.",
            Advice = "Look whether all primaries run. Then check the network between them, also for the port of the "
                + "cluster bus, and whether CLUSTER INFO has all slots assigned.",
            From = losses[0].At,
            To = losses[^1].At,
            Period = new IncidentPeriod(losses[0].At, regained) { LastSeen = losses[^1].At },
            For = [facts.Cite("Each of them reports that itself.", losses, _ => true)],
        };
    }
}
