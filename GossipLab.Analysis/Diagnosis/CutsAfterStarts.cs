namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that were started behind a cut, and reached after its repair. Their one flag spans both faults, so the
/// restart would hide the cut.
/// </summary>
internal static class CutsAfterStarts
{
    private const int MaxStarts = 200;
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns an incident for each, unless one is about its loss of the majority.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> incidents) =>
    [
        .. (from start in facts.Restarts.TakeLast(MaxStarts)
            where facts.Log.Program.HasReplicas && !facts.Log.IsFiltered
            from outage in facts.OutagesOf(start.Author)
            where outage is { IsOpen: false, IsFailed: true } && outage.From < start.At && outage.Contains(start.At)
            from refusal in FindRefusals(facts, start, outage).Take(1)
            where !incidents.Exists(one => Covers(one, refusal))
            select Describe(facts, start, refusal, outage)).TakeLast(MaxTold),
    ];

    // Only this process refuses commands, and the others clear their flag only afterward.
    private static IEnumerable<LogEvent> FindRefusals(LogFacts facts, LogEvent start, LogOutage outage) => facts
        .By(start.Author, start.At, outage.End)
        .TakeWhile(found => found.At - start.At <= Moment || !OwnLines.IsStartOrStop(found))
        .Where(found => MajorityLosses.IsRefusal(found) && found.At - start.At > Moment)
        .Where(found => !facts.By(start.Author, start.At, found.At).Any(one => one.Kind == LogEventKind.Following))
        .Where(found => outage.Listers.Count > 1 && !outage.Listers
            .Any(lister => MajorityLosses.WasUnavailable(facts.By(lister), found.At + Moment)));

    private static bool Covers(LikelyCause incident, LogEvent refusal) => incident.Members.Contains(refusal.Author)
        && incident.Period.From <= refusal.At + Moment && !(incident.Period.Until < refusal.At);

    private static LikelyCause Describe(LogFacts facts, LogEvent start, LogEvent refusal, LogOutage outage) =>
        new(FaultKind.Partition, [start.Author])
        {
            Title = $"{facts.AuthorOf(start)} did not reach the majority after its start at {facts.TimeOf(start.At)}, "
                + "while the others served. A cut of the network does that, and can be older than the start.",
            Advice = facts.Log.Program.Advice.GetValueOrDefault(FaultKind.Partition, Partitions.Advice),
            From = refusal.At,
            To = outage.End,
            Period = new IncidentPeriod(refusal.At, outage.End) { MayEndEarlier = true },
            For = [new("It refused commands, and was still flagged.", facts.LinesOf([refusal]))],
        };
}
