namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a member that alone misses several others up to the end of the logs. These refute through third members, so no
/// verdict follows, and without this the suspicions would point only at them.
/// </summary>
internal static class LoneSuspicions
{
    private const int MinMissed = 2;
    private const int MinLines = 3;
    private const int MinAuthors = 3;
    private const int MaxIncidents = 3;
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(30);

    /// <summary>Returns an incident without a cause for each such member that no lasting incident is about.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> incidents)
    {
        if (facts.Authors.Count < MinAuthors || facts.Log.IsFiltered)
        {
            return [];
        }

        var named = incidents.Where(one => one.Period.Until is null).SelectMany(one => one.Members).ToHashSet();
        var suspicions = facts.Within(facts.End - 2 * Recent, facts.End)
            .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .GroupBy(found => found.Subject).Where(same => same.DistinctBy(found => found.Author).Count() == 1)
            .SelectMany(same => same).Where(found => !named.Contains(found.Author) && !IsAccountedFor(found))
            .OrderBy(found => found.At);
        return
        [
            .. suspicions.GroupBy(found => found.Author).Select(own => own.ToList())
                .Where(own => own.Count >= MinLines && own.DistinctBy(found => found.Subject).Count() >= MinMissed)
                .Where(own => facts.End - own[^1].At <= Recent && DidAllRun(facts, own))
                .Take(MaxIncidents).Select(own => Describe(facts, own)),
        ];

        // Other witnesses can have missed it before that time, and its own fault can be over.
        bool IsAccountedFor(LogEvent suspicion) => named.Contains(suspicion.Subject)
            || OneWayCuts.IsMissedByOthers(facts, suspicion.Author, suspicion)
            || facts.By(suspicion.Subject, suspicion.At - Recent, facts.End).Any(facts.Restarts.Contains)
            || incidents.Exists(one => one.Members.Contains(suspicion.Subject) && one.Period.Until >= suspicion.At);
    }

    // The only member that runs is alone with its suspicions too. One that has failed has an incident for that.
    private static bool DidAllRun(LogFacts facts, List<LogEvent> own) =>
        own.TrueForAll(found => facts.Log.Members[found.Subject].Last > own[0].At)
        && !facts.OutagesOf(own[0].Author).Any(outage => outage.IsFailed && (outage.IsOpen || outage.End > own[0].At));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> own)
    {
        var name = facts.NameOf(own[0].Author);
        var missed = facts.NamesOf([.. own.Select(found => found.Subject).Distinct().Order()]);
        return new LikelyCause(FaultKind.Unknown, [own[0].Author])
        {
            Title = $"{name} got no answer from {missed}, which no other log misses. No cause was found.",
            Advice = $"Look at the network between {name} and those members, and at the load of {name}.",
            IsStated = true,
            From = own[0].At,
            To = own[^1].At,
            Period = new IncidentPeriod(own[0].At, Until: null) { LastSeen = own[^1].At },
            For = [facts.Cite($"That is in the log of {name}.", own.Contains)],
        };
    }
}
