namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that took over without the latest writes, because their primary had run on.</summary>
internal static class StaleReplicas
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // With the default timeout, a primary is flagged within this time of its end.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    // A replica gives up a silent connection only after this time, by default.
    private static readonly TimeSpan ReplicationTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Returns a warning for each of the last such takeovers.</summary>
    public static IEnumerable<string> Describe(LogFacts facts) => facts.Log.Program.ReportsProbes ? []
        : facts.Log.Events.Where(found => found.Kind == LogEventKind.Promoted).Select(won => Describe(facts, won))
            .OfType<string>().TakeLast(MaxTold);

    /// <summary>Returns a warning for the last primaries that were replaced while they ran behind a cut.</summary>
    public static IEnumerable<string> DescribeCutOff(LogFacts facts) => (
        from loss in facts.Log.Events
        where loss is { Kind: LogEventKind.LostMajority, Line: >= 0 } && IsOfPrimary(facts, loss)
        let near = facts.Within(loss.At - MaxDetection / 2, loss.At + MaxDetection / 2)
        where near.Any(found => found.Kind == LogEventKind.DeclaredFailed && found.Subject == loss.Author)
            && near.Any(found => found.Kind == LogEventKind.Promoted && found.Author != loss.Author)
        select $"Data may be lost: {facts.NameOf(loss.Author)}, a primary, was cut off before it began to refuse "
            + $"commands at {facts.TimeOf(loss.At)}, and a replica took over. If clients wrote to it meanwhile, "
            + "only it has those writes, and it drops them when it rejoins.").TakeLast(MaxTold);

    // A primary that turns its replica away runs, and can take writes.
    private static bool HasAnsweredSince(LogFacts facts, LogEvent loss, LogEvent won) => facts
        .By(won.Author, loss.At + Moment, won.At).Any(found => found.Kind == LogEventKind.ReplicationRefused);

    private static bool IsOfPrimary(LogFacts facts, LogEvent line) =>
        facts.Log.Program.IsOfReplica?.Invoke(facts.Log.Texts[line.Line]) == false;

    private static string? Describe(LogFacts facts, LogEvent won)
    {
        var apart = facts.By(won.Author, TimeSpan.MinValue, won.At).LatestFirst()
            .SkipWhile(found => found != won).Skip(1)
            .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Started
                or LogEventKind.Promoted or LogEventKind.Reset)).ToList();
        if (apart.LastOf(found => found.Kind == LogEventKind.PrimaryLost) is not { } loss)
        {
            return null;
        }

        var isDropped = ReplicationPeers.IsDropped(facts.Log, loss);
        var since = isDropped ? loss.At - ReplicationTimeout : loss.At;

        // While a node refuses commands, the primary may have been down without a verdict.
        var until = facts.By(won.Author, since, won.At)
            .FirstOf(found => found.IsFailure || MajorityLosses.IsRefusal(found))?.At ?? won.At;
        var isLong = until - since > MaxDetection && !MajorityLosses.WasUnavailable(facts.By(won.Author), since);
        if (!isLong && !HasAnsweredSince(facts, loss, won))
        {
            return null;
        }

        var when = isDropped ? $"long before its timeout at {facts.TimeOf(loss.At)}" : facts.TimeOf(loss.At);
        return $"Data may be lost: {facts.NameOf(won.Author)} took over at {facts.TimeOf(won.At)}, but had got nothing "
            + $"from its primary since {when}. If that one still took writes, only it has them. Copy its files before "
            + "you start it again: it then drops its data.";
    }
}
