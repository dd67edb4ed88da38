namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a member that was cut off before the logs begin. Its own verdicts take longer than that of the others on it,
/// so only they are left, together with its return.
/// </summary>
internal static class LoneAccusers
{
    private const int MinOthers = 2;
    private static readonly TimeSpan Meeting = TimeSpan.FromSeconds(5);

    /// <summary>Returns one incident of such a member in place of those of the members that it has accused.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LogOutage> unexplained) =>
    [
        .. from outage in unexplained
           where facts.Log.Program.ReportsProbes && outage is { IsOpen: false, First.IsSecondPool: false }
           where outage.Listers.Count == 1 && outage.Accusers.IsSubsetOf(outage.Listers)
           where !LoneVerdicts.IsConfirmed(facts, outage)
           group outage by outage.Listers.Single() into own
           let joins = FindFirstJoins(facts, own.Key)
           where joins.Count >= MinOthers
           let ended = own.Where(outage => (outage.End - joins[0].At).Duration() <= Meeting).ToList()
           where ended.Count >= MinOthers && !(facts.Next(own.Key, LogEventKind.Started, default)?.At <= joins[^1].At)
           select Describe(facts, own.Key, ended, joins),
    ];

    /// <summary>Returns whether an incident without a cause is that of such a member.</summary>
    public static bool IsOfOne(LikelyCause incident) => incident is { Members: [var member], Outages: [_, ..] }
        && incident.Outages.All(outage => outage.Member != member && outage.Listers.SetEquals([member]));

    // The lines with which others take back a verdict that the logs lack.
    private static List<LogEvent> FindFirstJoins(LogFacts facts, int member) =>
    [
        .. facts.About(member).Where(found => !found.IsSecondPool && found.Author != member)
            .TakeWhile(found => !found.IsFailure).Where(found => found.Kind == LogEventKind.Joined)
            .Where(found => !facts.By(found.Author, found.At - Meeting, found.At)
                .Any(own => own.Kind == LogEventKind.Started)) // A process that starts lists all members.
            .DistinctBy(found => found.Author),
    ];

    private static LikelyCause Describe(LogFacts facts, int member, List<LogOutage> outages, List<LogEvent> joins)
    {
        var name = facts.NameOf(member);
        var accused = facts.NamesOf([.. outages.Select(outage => outage.Member).Distinct().Order()]);

        // Members that start without their data forget it too, and then greet it with the same line.
        var rival = outages.TrueForAll(outage => LogCoverage.BeginsLate(facts, outage))
            ? " They can also have ended, and started again without their data." : "";
        return new LikelyCause(FaultKind.Unknown, [member])
        {
            Title = $"{name} alone listed {accused} as failed, until others saw it return. So it seems to have been "
                + $"cut off itself, since before their logs begin.{rival}",
            Advice = $"Look at the network of {name} at this time, and add the older logs.",
            From = outages[0].From,
            To = outages.Max(outage => outage.To),
            Period = new IncidentPeriod(outages[0].From, outages.Max(outage => outage.End)) { MayEndEarlier = true },
            Outages = outages,
            For = [new("Others list it as alive again.", facts.LinesOf(joins))],
        };
    }
}
