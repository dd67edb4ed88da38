namespace GossipLab.Analysis.Diagnosis;

/// <summary>Reads the votes that primaries give to a replica. They show an election whose winner has no log.</summary>
internal static class Votes
{
    private static readonly TimeSpan Election = TimeSpan.FromSeconds(1);

    // A primary that had lost the majority waits up to 5 s before it serves again.
    private static readonly TimeSpan MaxRejoin = TimeSpan.FromSeconds(6);

    /// <summary>Returns whether a line is a vote for its subject.</summary>
    public static bool IsVote(ClusterLog log, LogEvent found) => EpochOf(log, found) is not null;

    /// <summary>Returns whether a line is a vote for a replica without a log of that time, which has won.</summary>
    /// <remarks>A primary that wakes up can still vote in an election that was decided long ago.</remarks>
    public static bool IsForUnseenWinner(LogFacts facts, LogEvent vote) =>
        IsVote(facts.Log, vote) && !(facts.Log.Members[vote.Subject].First <= vote.At + MaxRejoin)
        && IsFollowedByService(facts, vote)
        && !OfSameElection(facts, vote, TimeSpan.MinValue, vote.At - MaxRejoin)
            .Any(earlier => IsFollowedByService(facts, earlier));

    private static string? EpochOf(ClusterLog log, LogEvent found) =>
        found is { Kind: LogEventKind.Mentioned, Line: >= 0 }
            ? log.Program.EpochOfVote?.Invoke(log.Texts[found.Line]) : null;

    private static IEnumerable<LogEvent> OfSameElection(LogFacts facts, LogEvent vote, TimeSpan from, TimeSpan to) =>
        facts.About(vote.Subject, from, to).Where(found => EpochOf(facts.Log, found) == EpochOf(facts.Log, vote));

    // Nodes also serve again if the old primary returns during the election. They then clear its flag first.
    private static bool IsFollowedByService(LogFacts facts, LogEvent vote)
    {
        var isAtOnce = facts.Within(vote.At, vote.At + Election).Where(IsChange).DistinctBy(found => found.Author)
            .Any(first => first.Kind == LogEventKind.Available
                && (first.Author == vote.Author || facts.IsOfReplica(first) == true));
        var isShared = OfSameElection(facts, vote, vote.At - Election, vote.At + Election)
            .Any(other => other.Author != vote.Author);
        var next = facts.By(vote.Author, vote.At, vote.At + MaxRejoin).FirstOf(IsChange);
        return isAtOnce || (isShared && next?.Kind == LogEventKind.Available);

        // A replica that wakes up can get its votes before its own flag is cleared.
        bool IsChange(LogEvent found) => found.Kind == LogEventKind.Available
            || (found.Kind == LogEventKind.Joined && found.Subject != vote.Subject);
    }
}
