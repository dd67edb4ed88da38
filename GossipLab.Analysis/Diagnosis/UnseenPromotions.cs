namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds failovers that the log of the winner lacks, because it was copied before the others. A primary that votes for
/// a replica, and serves again a moment later, has learned of its victory.
/// </summary>
internal static class UnseenPromotions
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Election = TimeSpan.FromSeconds(1);

    // If the clocks differ, the winner's own line can seem to come before the vote.
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(15);

    /// <summary>Returns the log with these promotions. Their nodes count as running until then.</summary>
    public static ClusterLog Infer(ClusterLog log)
    {
        if (log.Program.EpochOfVote is null)
        {
            return log;
        }

        var votes = log.Events.Where(found => Votes.IsVote(log, found))
            .Where(vote => log.Members[vote.Subject].Last < vote.At).ToList();
        if (votes.Count == 0)
        {
            return log;
        }

        // A voter also serves again if the old primary returns during the election. It then clears that flag first.
        var changes = new EventIndex(log, found => found.Author, found =>
            found.Kind is LogEventKind.Available or LogEventKind.Joined);
        var promotions = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Promoted);
        var winners = votes.Where(vote => changes.Of(vote.Author, vote.At, vote.At + Election).FirstOrNull()
                is { Kind: LogEventKind.Available })
            .Where(vote => !promotions.Of(vote.Subject, vote.At - MaxSkew, vote.At).Any())
            .DistinctBy(vote => vote.Subject).ToDictionary(vote => vote.Subject, vote => vote.At);
        var inferred =
            from winner in winners
            from kind in new[] { LogEventKind.Promoted, LogEventKind.Available }
            select new LogEvent(winner.Value, kind, winner.Key, winner.Key, -1) { IsInferred = true };
        return log with
        {
            Events = LogClocks.InOrder([.. log.Events, .. inferred]),
            Members = [.. log.Members.Select(WithLastSign)],
        };

        LogMember WithLastSign(LogMember member, int index) =>
            winners.TryGetValue(index, out var at) ? member with { Last = at } : member;
    }

    /// <summary>Tells of the last victory of a replica without a log, unless a warning is about it.</summary>
    public static IEnumerable<string> DescribeWithoutLog(LogFacts facts) =>
        from vote in facts.Log.Events.Where(found => Votes.IsForUnseenWinner(facts, found)).TakeLast(1)
        where !DataLosses.IsWarnedOf(facts, vote.At) && !DataLosses.FindCopiesOfUnseen(facts).Any()
        where facts.AllOutages.Any(outage => outage.Contains(vote.At))
        where !facts.Within(vote.At - MaxSkew, vote.At + MaxSkew)
            .Any(found => found is { Kind: LogEventKind.Promoted, IsForced: false }
                && facts.Log.Members[found.Author].IsAnonymous)
        select $"The replica {facts.NameOf(vote.Subject)} took over at {facts.TimeOf(vote.At)}, which only the votes "
            + "of others show. Writes that had not reached it are lost. Add its lines from that time.";

    /// <summary>Says that all refusals came with a vote for a replica, so after a verdict; null if not.</summary>
    public static string? DescribeAt(LogFacts facts, List<LogEvent> refusals)
    {
        var votes = refusals.ConvertAll(refusal => facts.Within(refusal.At - Election, refusal.At + Election)
            .FirstOf(found => Votes.IsForUnseenWinner(facts, found)));
        return votes.Contains(null) || votes is not [.., { } vote] ? null
            : $"The replica {facts.NameOf(vote.Subject)} took over at {facts.TimeOf(vote.At)}, and nodes refused "
                + "commands meanwhile. The logs lack the verdict on its primary. ";
    }

    /// <summary>Returns a note for each of these promotions.</summary>
    public static IEnumerable<string> Describe(LogFacts facts) => facts.Log.Events
        .Where(found => found is { Kind: LogEventKind.Promoted, IsInferred: true }).Take(MaxTold)
        .Select(won => $"The log of {facts.AuthorOf(won)} ends before it took over at {facts.TimeOf(won.At)}, which "
            + "only the votes of others show. Copy it again.");
}
