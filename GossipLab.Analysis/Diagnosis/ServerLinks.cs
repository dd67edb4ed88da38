namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds cuts between servers that all reach the clients. The first pool hides such a cut, because the clients pass on
/// its pings. Only Raft and the second pool, which have no clients, show it.
/// </summary>
internal static class ServerLinks
{
    private const int MaxTimeouts = 200;
    private static readonly TimeSpan Near = TimeSpan.FromSeconds(30);

    /// <summary>Returns the timeouts of Raft between servers that miss each other only in the second pool.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="problems">The problems of the second pool, in the order of time. At least one.</param>
    public static List<LogEvent> FindTimeouts(LogFacts facts, List<LogEvent> problems)
    {
        var servers = ServersOf(problems);
        var later = facts.Log.RaftTimeouts.Where(found => found.At >= problems[0].At - Near)
            .Where(found => servers.Contains(found.Author) && servers.Contains(found.Subject))
            .Where(found => !IsMissed(facts, found.Author, found.At) && !IsMissed(facts, found.Subject, found.At));
        return LogFacts.Split(later, Near) is [var first, ..] && first[0].At <= problems[^1].At + Near
            ? [.. first.TakeLast(MaxTimeouts)] : [];
    }

    /// <summary>Returns whether a server has missed its leader while the second pool failed.</summary>
    public static bool HasLostLeader(LogFacts facts, List<LogEvent> problems) => facts.Log.Elections.Any(found =>
        found.Kind is LogEventKind.LeaderMissing or LogEventKind.LeadershipLost
        && found.At >= problems[0].At - Near / 3 && found.At <= problems[^1].At
        && problems.Exists(problem => problem.Concerns(found.Author)));

    /// <summary>Returns the cause for the problems of the second pool and the timeouts of Raft together.</summary>
    public static Explanation Describe(LogFacts facts, List<LogEvent> problems, List<LogEvent> timeouts)
    {
        var (members, between) = SecondPool.FindEnds(facts, [.. problems, .. timeouts]);
        var servers = ServersOf(problems);
        var explained = problems.ToHashSet();
        var last = timeouts[^1].At;
        var meeting = facts.Within(last, facts.End).FirstOf(found =>
            found is { Kind: LogEventKind.Joined, IsSecondPool: true }
            && timeouts.Exists(timeout => found.Concerns(timeout.Author) && found.Concerns(timeout.Subject)));
        var cause = new LikelyCause(FaultKind.BlockedRaft, members)
        {
            Title = $"Connections between {between} timed out, both of Raft and of the WAN pool. The LAN pool need not "
                + "show such a cut, because other members pass on its pings.",
            Advice = "Check the routes and firewall rules between the servers: more than one port is affected. A "
                + "leader needs a majority of the servers.",
            IsStated = true,
            Period = new IncidentPeriod(problems[0].At, meeting?.At) { LastSeen = last, MayEndEarlier = true },
            For =
            [
                new($"At least {LogFacts.Count(timeouts.Count, "connection")} to the port of Raft timed out.",
                    facts.LinesOf(timeouts)),
                facts.Cite($"{LogFacts.Count(problems.Count, "problem")} in the WAN pool.", explained.Contains),
            ],
        };
        return new Explanation(cause, found => explained.Contains(found) || IsFailedExchange(found));

        bool IsFailedExchange(LogEvent found) => found is { IsSync: true, Kind: LogEventKind.ConnectionTimeout }
            && servers.Contains(found.Author) && servers.Contains(found.Subject) && found.At >= problems[0].At - Near;
    }

    private static HashSet<int> ServersOf(List<LogEvent> problems) =>
        [.. problems.SelectMany(found => new[] { found.Author, found.Subject })];

    private static bool IsMissed(LogFacts facts, int member, TimeSpan at) => facts.OutagesOf(member).Any(outage =>
        outage is { IsFailed: true, First.IsSecondPool: false } && outage.From <= at + Near
        && (outage.IsOpen || at <= outage.End + Near));
}
