namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that run, but do not take over from their failed primary.</summary>
internal static class IdleReplicas
{
    private const int MaxIdle = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns a note for each replica that does not take over, and does not say why.</summary>
    public static IEnumerable<string> Describe(LogFacts facts)
    {
        var told = new HashSet<string?>();
        var isDenied = DeniedVotes.DescribeDenial(facts).Any();
        foreach (var member in FindIdle(facts).Where(member => FindDemotion(facts, member) is null))
        {
            if (isDenied && facts.Log.Candidacies.Any(one => one.Author == member))
            {
                yield return $"The replica {facts.NameOf(member)} has asked for votes, but has not taken over.";
                continue;
            }

            var reason = ExplainIdleness(facts, member);
            var advice = LastCopies.HasStartedEmpty(facts, member)
                ? "Bring the primary back with its data, or else let a further replica take over, also one that is "
                    + "stopped. Only if all are lost, run CLUSTER FAILOVER FORCE on this one, which may be empty."
                : AdviceSteps.AsSentences(facts.Log.Program.Advice.GetValueOrDefault(FaultKind.FailoverBlocked, ""));
            yield return $"The replica {facts.NameOf(member)} runs and cannot reach its primary, but has not taken "
                + $"over. {reason} {(told.Add(advice) ? advice : "The same steps apply.")}";
        }
    }

    /// <summary>Returns a warning for each such replica that still has the keys of its time as a primary.</summary>
    public static IEnumerable<string> DescribeFormerPrimaries(LogFacts facts) =>
        from member in facts.Authors.Where(member => IsIdle(facts, member) || IsBlocked(facts, member)).Take(MaxIdle)
        let turn = FindDemotion(facts, member)
        where turn is not null
        select $"{facts.NameOf(member)} was a primary until {facts.TimeOf(turn.GetValueOrDefault().At)}, and cannot "
            + "reach its successor. It still has its own keys, and may not take over by itself. Run SAVE there, and "
            + "copy its files. The return of the successor drops these keys. CLUSTER FAILOVER FORCE keeps them, and "
            + "drops what the successor has taken since.";

    private static IEnumerable<int> FindIdle(LogFacts facts) =>
        facts.Authors.Where(member => IsIdle(facts, member)).Take(MaxIdle);

    private static bool IsBlocked(LogFacts facts, int member) =>
        facts.By(member).LastOf(found => found.Kind is LogEventKind.Available or LogEventKind.Started
            or LogEventKind.Promoted or LogEventKind.TooOldToTakeOver) is { Kind: LogEventKind.TooOldToTakeOver }
        && facts.By(member, facts.End - 2 * Moment, facts.End).Any(found => found.Kind == LogEventKind.PrimaryRefused)
        && OwnLines.FindFinalShutdown(facts, member) is null;

    // The process has served as a primary, and has copied nobody since.
    private static LogEvent? FindDemotion(LogFacts facts, int member)
    {
        var run = facts.By(member).LatestFirst()
            .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Started)).ToList();
        var served = run.FirstOf(found =>
            found.Kind == LogEventKind.ReplicaConnected && StaleReplicas.IsOfPrimary(facts, found));
        return served is { } last && !LastCopies.HasStartedEmpty(facts, member)
            ? facts.Next(member, LogEventKind.Following, last.At) : null;
    }

    // An election follows the verdict on a primary within about a second.
    private static string ExplainIdleness(LogFacts facts, int member)
    {
        if (HasNeverReplicated(facts, member))
        {
            return "It has not replicated since its start, and such a replica by default does not take over by itself.";
        }

        var copy = facts.By(member).LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Started);
        return facts.Log.Candidacies.Any(one => one.Author == member && !(one.At < copy?.At))
            ? $"It has asked for votes. {ReplicaCauses.AdviseOnVotes(facts, member)}"
            : "Check its cluster-replica-no-failover, and that a majority of the primaries runs.";
    }

    private static bool IsIdle(LogFacts facts, int member)
    {
        if (OwnLines.FindFinalShutdown(facts, member) is not null)
        {
            return false;
        }

        var state = facts.By(member).LastOf(found => MajorityLosses.IsRefusal(found)
            || found.Kind is LogEventKind.Available or LogEventKind.Started or LogEventKind.Promoted
                or LogEventKind.TooOldToTakeOver or LogEventKind.ElectionLost);
        var attempt = facts.By(member).LastOf(found => found.Kind is LogEventKind.PrimaryRefused
            or LogEventKind.PrimaryUnreachable or LogEventKind.Synchronized or LogEventKind.ReplicationResumed
            or LogEventKind.ReplicationBegun);

        // A replica that has not replicated since its start holds no election, so there is none to wait for.
        var wait = HasNeverReplicated(facts, member) ? TimeSpan.Zero : 2 * Moment;
        if (state is not { Kind: LogEventKind.Unavailable } refusal)
        {
            return state?.Kind == LogEventKind.Available && attempt is { } last && IsRefusedByFlagged(facts, last);
        }

        return attempt is { Kind: LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable } failed
            ? failed.At - refusal.At > wait && facts.End - failed.At <= 2 * Moment
                && !ReplicationPeers.IsOfUnflagged(facts, failed)
            : WaitsForAnswer(facts, refusal);
    }

    // With cluster-require-full-coverage no, a replica goes on to serve while its primary is flagged.
    private static bool IsRefusedByFlagged(LogFacts facts, LogEvent attempt) =>
        attempt.Kind == LogEventKind.PrimaryRefused && facts.End - attempt.At <= 2 * Moment
        && facts.Next(attempt.Author, LogEventKind.Promoted, attempt.At) is null
        && facts.AllOutages.Any(outage => outage.IsOpen && outage.Listers.Contains(attempt.Author)
            && attempt.At - outage.From > 2 * Moment && ReplicationPeers.Names(facts, attempt, outage.Member));

    // The machine of a frozen primary accepts the connection, so its replica writes no error.
    private static bool WaitsForAnswer(LogFacts facts, LogEvent refusal)
    {
        var member = refusal.Author;
        return HasNeverReplicated(facts, member) && !facts.OutagesOf(member).Any(outage => outage.IsOpen)
            && facts.By(member).LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Started
                or LogEventKind.Promoted or LogEventKind.Stopped) is { Kind: LogEventKind.Following } request
            && refusal.At - request.At > 2 * Moment
            && !facts.Log.PrimaryReplies.Any(found => found.Author == member && found.At >= request.At);
    }

    private static bool HasNeverReplicated(LogFacts facts, int member) => facts.By(member)
        .LastOf(one => one.Kind is LogEventKind.Synchronized or LogEventKind.Started)?.Kind == LogEventKind.Started;
}
