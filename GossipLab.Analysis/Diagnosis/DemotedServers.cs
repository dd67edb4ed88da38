using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers that were started again as clients. The gossip lists them as alive, but they no longer vote. Seen with
/// Consul 1.7.3.
/// </summary>
internal static class DemotedServers
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Restart = TimeSpan.FromSeconds(10);
    private static readonly PhraseSearch OfClient = new(ProgramCatalog.Logs.SelectMany(log => log.ClientMarks));

    /// <summary>Adds an incident for the latest such start of each server.</summary>
    /// <remarks>A client is in no second pool, so that incident also explains its failure there.</remarks>
    public static void AddTo(LogFacts facts, List<LikelyCause> causes)
    {
        var demotions = facts.Servers.Select(server => FindOf(facts, server)).OfType<LikelyCause>().ToList();
        foreach (var demotion in demotions)
        {
            var results = causes.FindAll(cause => cause.Kind == FaultKind.SecondPool && IsResult(cause, demotion));
            causes.RemoveAll(results.Contains);
            causes.Add(demotion with
            {
                Share = results.Sum(result => result.Share),
                Problems = [.. results.SelectMany(result => result.Problems)],
                Outages = [.. results.SelectMany(result => result.Outages)],
            });
        }

        bool IsResult(LikelyCause cause, LikelyCause demotion) => cause.Members.SequenceEqual(demotion.Members)
            ? IsDuring(cause.From, demotion)
            : cause.Problems.Any(problem => IsOf(problem, demotion))
                && cause.Problems.All(problem => demotions.Exists(one => IsOf(problem, one)));

        static bool IsOf(LogEvent problem, LikelyCause demotion) =>
            problem.Subject == demotion.Members[0] && IsDuring(problem.At, demotion);

        static bool IsDuring(TimeSpan at, LikelyCause demotion) => !(at > demotion.Period.Until)
            && (at >= demotion.From - Restart || demotion.Period.Basis == TimeBasis.Open);
    }

    /// <summary>Adds to a failure of the second pool that its server, without a log, may run as a client.</summary>
    public static LikelyCause WithRival(LogFacts facts, LikelyCause cause) =>
        cause is { Kind: FaultKind.SecondPool, Period.Until: null } && facts.Log.Updates.LastOf(found =>
            !facts.Log.Members[found.Subject].HasLog && cause.Problems.FirstOf(one => one.Subject == found.Subject)
                is { } miss && miss.At >= found.At && miss.At - found.At <= 3 * Restart) is { } update
            ? cause with
            {
                Title = $"{cause.Title} But the tags of {facts.NameOf(update.Subject)} changed at "
                    + $"{facts.TimeOf(update.At)}, as when a server is restarted as a client, which has no vote.",
                Advice = AdviceSteps.Under($"First check that {facts.NameOf(update.Subject)} is still a server, and "
                    + "add its log. If it is one:", cause.Advice),
            }
            : cause;

    /// <summary>Returns a further sentence if a server whose port refuses connections can run as a client.</summary>
    /// <remarks>Those that have a log would have missed it in the first pool by then, and would try it there.</remarks>
    public static string DescribeDoubt(LogFacts facts, int server, TimeSpan firstRefusal) =>
        !facts.Log.Members[server].HasLog && facts.End - firstRefusal >= Restart
        && facts.About(server).All(found => found.IsSecondPool)
            ? " But no known line of the LAN pool misses it, so it may also run as a client, which has no vote." : "";

    /// <summary>Returns a sentence if some are still clients at the end of the logs; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes)
    {
        var lasting = causes.Where(cause => cause is { Kind: FaultKind.DemotedServer, Period.Until: null });
        int[] members = [.. lasting.SelectMany(cause => cause.Members).Order()];
        var what = members.Length == 1 ? "is no longer a server" : "are no longer servers";
        return members.Length == 0 ? null : $"{facts.NamesOf(members)} {what}.";
    }

    /// <summary>Returns whether a server runs as a client, and only the ports of a server miss it.</summary>
    public static bool IsQuietClient(LogFacts facts, IReadOnlyList<LikelyCause> causes, int member) => causes.Any(
        cause => cause is { Kind: FaultKind.DemotedServer, Period.Until: null } && cause.Members[0] == member
            && !facts.About(member, cause.From + Restart, facts.End)
                .Any(found => !found.IsSecondPool && (found.IsFailure || found.Kind == LogEventKind.Suspicion)));

    /// <summary>Returns whether the text of a line shows that a client wrote it.</summary>
    public static bool IsOfClient(ClusterLog log, LogEvent found) =>
        found.Line >= 0 && OfClient.IsIn(log.Texts[found.Line]);

    private static LikelyCause? FindOf(LogFacts facts, int server)
    {
        // Only a server joins the second pool.
        var asClient = facts.By(server)
            .Where(found => found.Kind == LogEventKind.Joined && found.Subject == server)
            .Where(found => IsOfClient(facts.Log, found)).ToList();
        var hasStart = asClient.Count > 0;
        if (!hasStart && FindLineOfClient(facts, server) is { } line)
        {
            asClient.Add(line);
        }

        if (asClient.Count == 0)
        {
            return null;
        }

        // That can be a client under its name, beside the server.
        if (facts.Log.Members[server].SecondLog is not null && facts.HasAddressConflict(server))
        {
            return null;
        }

        // A start that fails has joined the second pool before.
        var failures = facts.By(server).Where(found => found.Kind == LogEventKind.StartFailed).ToList();
        var asServer = facts.About(server).Where(IsStartOfServer)
            .Where(start => !failures.Exists(failure => (failure.At - start.At).Duration() <= Moment)).ToList();
        var before = asServer.LastOf(found => found.At < asClient[^1].At);
        var start = asClient.First(found => !(found.At < before?.At));
        var back = asServer.FirstOf(found => found.Author == server && found.At > start.At);
        var wasServer = facts.About(server).Concat(facts.Log.Echoes)
            .Any(found => found.IsSecondPool && found.Subject == server && found.At < start.At);
        if (before is null && back is not null && !wasServer)
        {
            return null; // A client that has become a server.
        }

        var name = facts.NameOf(server);
        var period = new IncidentPeriod(start.At, back?.At);
        var order = RaftMembers.FindTimesOutside(facts, server).Any(time => time.To >= facts.End)
            ? " Raft has removed it, so if there is no leader, repair the other servers first." : "";
        return new LikelyCause(FaultKind.DemotedServer, [server])
        {
            Title = $"{name} had been a server, and was started as a client, which has no vote.",
            Advice = back is not null ? "It was started as a server again. Check that it is among the peers of Raft."
                : $"If you did not intend that, set \"server\" in the configuration of {name}, and restart it. Stop "
                    + "no other server before it votes again: writes need a majority of the servers."
                    + order,
            IsStated = true,
            From = start.At,
            To = start.At,
            Period = hasStart ? period : period with { Basis = TimeBasis.Open },
            For = [new("Its lines are those of a client.", facts.LinesOf([start]))],
        };
    }

    // A tail can lack the start.
    private static LogEvent? FindLineOfClient(LogFacts facts, int server) => facts.By(server)
        .Concat(facts.Log.FailedRequests.Concat(facts.Log.Elections).Concat(facts.Log.Rejoins)
            .Concat(facts.Log.ServerSearches).Where(found => found.Author == server))
        .Where(found => IsOfClient(facts.Log, found))
        .OrderBy(found => found.At).FirstOrNull();

    private static bool IsStartOfServer(LogEvent found) => found
        is { Kind: LogEventKind.Started, IsLateStart: false } or { Kind: LogEventKind.Joined, IsSecondPool: true };
}
