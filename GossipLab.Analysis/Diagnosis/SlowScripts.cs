namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that a script blocks. Such a node answers the pings of the others, but sends none: it is not flagged,
/// and misses nobody. With three primaries, no other node can then be flagged either. After repl-timeout, its replica
/// connects every second and gets the answer BUSY. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class SlowScripts
{
    private const string Advice = "If it still answers BUSY, run SCRIPT KILL or FUNCTION KILL. The quoted line names "
        + "the script.\nA script that has written can only be ended with SHUTDOWN NOSAVE. Before you end a primary so, "
        + "run CLUSTER FAILOVER FORCE on its replica, and see it take over. Otherwise the primary can return empty or "
        + "with an old snapshot, and the replica copies that.";

    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan UntilAnswer = 2 * StaleReplicas.ReplicationTimeout;

    /// <summary>Returns the first node that reports slow scripts.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var all = facts.Problems.FindAll(found => found.Kind == LogEventKind.SlowScript);
        if (all is not [{ Author: var member }, ..])
        {
            return null;
        }

        var lines = LogFacts.Split(all.Where(found => found.Author == member), MaxPause)[0];
        var what = lines.Count == 1 ? "a slow script" : $"{lines.Count} slow scripts";
        var end = FindEnd(facts, lines[^1]);
        var answer = FindLastAnswer(facts, lines[^1]);
        var sequel = (end, answer) switch
        {
            ({ Kind: LogEventKind.ScriptKilled } kill, _) =>
                $"It answered its clients with BUSY until a script was killed at {facts.TimeOf(kill.At)}.",
            (_, { } busy) => $"It still answered with BUSY at {facts.TimeOf(busy.At)}, also to its replica.",
            _ => "It answers its clients with BUSY until a script ends, which can be long after this time.",
        };
        LogEvidence[] replies = answer is not { Author: var replica } ? []
            : [facts.Cite("Its replica gets no data.", AnswersAfter(facts, lines[^1]), one => one.Author == replica)];
        var cause = new LikelyCause(FaultKind.SlowScript, [member])
        {
            Title = $"{facts.NameOf(member)} was blocked by {what}. {sequel}",
            Advice = Advice,
            IsStated = true,
            Period = new IncidentPeriod(lines[0].At, end?.At)
            {
                LastSeen = facts.End - answer?.At <= MaxRetry ? null : (answer ?? lines[^1]).At,
                MayEndEarlier = end?.Kind != LogEventKind.ScriptKilled,
            },
            For = [facts.Cite("It says so itself.", lines.ToHashSet().Contains), .. replies],
        };
        return new Explanation(cause, lines.ToHashSet().Contains);
    }

    /// <summary>Returns a warning if a script may still run at the end of the logs; otherwise null.</summary>
    public static string? FindDoubt(LogFacts facts, List<LikelyCause> causes) =>
        FindBlocked(facts, causes, period => period.Status == IncidentStatus.Unknown) is [_, ..] blocked
            ? $"A script may still block {facts.NamesOf(blocked)}: a script that ends by itself leaves no line." : null;

    /// <summary>Returns sentences for the headline if a script runs, or has just begun; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes)
    {
        const string Effect = "Meanwhile, a failure of another node can get no flag and no failover.";
        if (FindBlocked(facts, causes, period => period.Status == IncidentStatus.Ongoing) is [_, ..] blocked)
        {
            return $"A script blocks {facts.NamesOf(blocked)}, so requests there fail. {Effect}";
        }

        return FindBlocked(facts, causes, period => facts.End - period.LastSeen <= UntilAnswer) is [_, ..] recent
            ? $"{facts.NamesOf(recent)} may still be busy with a script. {Effect}" : null;
    }

    /// <summary>Returns whether a replica has got the answer BUSY just after a line.</summary>
    public static bool IsAnswerTo(LogFacts facts, LogEvent line) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.PrimaryBusy), line.At, line.At + MaxRetry)
        .Any(answer => answer.Author == line.Author);

    /// <summary>Returns whether the lines of a node up to a time end with a recent slow script.</summary>
    public static bool MayBlock(IEnumerable<LogEvent> written, TimeSpan at) =>
        written.LastOrNull() is { Kind: LogEventKind.SlowScript } last && at - last.At <= UntilAnswer;

    /// <summary>Returns whether the last script of a node has kept it busy up to the end of the logs.</summary>
    public static bool IsUnfinished(LogFacts facts, int member) =>
        facts.By(member).LastOf(found => found.Kind == LogEventKind.SlowScript) is { } script
        && FindEnd(facts, script) is null && facts.End - FindLastAnswer(facts, script)?.At <= MaxRetry;

    private static int[] FindBlocked(LogFacts facts, List<LikelyCause> causes, Func<IncidentPeriod, bool> which) =>
    [
        .. causes.Where(cause => cause is { Kind: FaultKind.SlowScript, Period.Until: null } && which(cause.Period))
            .Select(cause => cause.Members[0]).Except(LastEvidence.FindRefusing(facts)).Order(),
    ];

    // A node that is blocked accepts no replica.
    private static LogEvent? FindEnd(LogFacts facts, LogEvent script) => facts.By(script.Author, script.At, facts.End)
        .FirstOf(found => OwnLines.IsStartOrStop(found) || found.IsCrash || found.Kind == LogEventKind.ReplicaConnected
            || (found.Kind == LogEventKind.ScriptKilled && IsLatest(facts, script, found.At)));

    private static bool IsLatest(LogFacts facts, LogEvent script, TimeSpan at) =>
        facts.By(script.Author, script.At, at).LastOf(found => found.Kind == LogEventKind.SlowScript) == script;

    private static IEnumerable<LogEvent> AnswersAfter(LogFacts facts, LogEvent script) =>
        EventIndex.Within(facts.Log.Side.Of(LogEventKind.PrimaryBusy), script.At, facts.End);

    private static LogEvent? FindLastAnswer(LogFacts facts, LogEvent script) => AnswersAfter(facts, script)
        .GroupBy(answer => answer.Author).Select(own => LogFacts.Split(own, UntilAnswer)[0])
        .FirstOrDefault(run => ReplicationPeers.Names(facts, run[0], script.Author)
            ? IsLatest(facts, script, run[0].At)
            : run[0].At - script.At <= UntilAnswer && ReplicationPeers.CanBeAbout(facts, run[0], script.Author))?[^1];
}
