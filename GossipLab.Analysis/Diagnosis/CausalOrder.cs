namespace GossipLab.Analysis.Diagnosis;

/// <summary>A log whose clock differs from the others, as a line would come before its own cause.</summary>
/// <param name="Author">Index of its member.</param>
/// <param name="MinShift">The least that has to be added to its times; negative if its clock is ahead.</param>
internal sealed record ProvedSkew(int Author, TimeSpan MinShift)
{
    /// <summary>Returns whether a shift puts the lines in order.</summary>
    public bool IsRemovedBy(ClockSkew skew) => skew.Author == Author
        && (MinShift > TimeSpan.Zero ? skew.Shift >= MinShift : skew.Shift <= MinShift);

    /// <summary>Returns the log as one to set aside.</summary>
    public UnusableLog ToUnusable(ClusterLog log) => new(log.Members[Author].Name, log.Members[Author].Paths,
        $"Its clock is at least {LogFacts.Duration(MinShift.Duration())} "
        + $"{(MinShift > TimeSpan.Zero ? "behind" : "ahead of")} the others: an effect would come before its cause. "
        + "Correct its times, or diagnose it alone.");
}

/// <summary>
/// Finds lines that report what happens only later in another log. Similar reports at other times can be chance, but
/// this order cannot.
/// </summary>
internal static class CausalOrder
{
    private const int MaxCompared = 50;
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(2);

    // A larger difference is one of time zones, which has rules of its own.
    private static readonly TimeSpan MaxLead = TimeSpan.FromMinutes(10);

    /// <summary>Returns the logs with such a line that no other report ties to the clock of the others.</summary>
    public static List<ProvedSkew> FindSkews(ClusterLog log)
    {
        var pairs = FindEarlyIds(log).Concat(FindEarlyFollowers(log))
            .Where(pair => pair.Cause.At - pair.Effect.At is var lead && lead > Tolerance && lead < MaxLead).ToList();
        if (pairs.Count == 0)
        {
            return [];
        }

        var loose = UnconfirmedLogs.Find(SideEvents.SetApart(log));
        return
        [
            .. from pair in pairs
               where 2 * loose.Count < log.Members.Count(member => member.HasLog)
               where loose.Contains(pair.Cause.Author) != loose.Contains(pair.Effect.Author)
               let lead = pair.Cause.At - pair.Effect.At - Tolerance
               let skew = loose.Contains(pair.Effect.Author)
                   ? new ProvedSkew(pair.Effect.Author, lead) : new ProvedSkew(pair.Cause.Author, -lead)
               group skew by skew.Author into own
               select own.MaxBy(skew => skew.MinShift.Duration()),
        ];
    }

    // Nobody knows an id before the node has drawn it.
    private static IEnumerable<(LogEvent Cause, LogEvent Effect)> FindEarlyIds(ClusterLog log) =>
        from start in log.Events.Where(found => found.Kind == LogEventKind.Identified).DistinctBy(one => one.Author)
        where !log.Program.ReportsProbes && log.Members[start.Author] is { OwnNames.Count: 1 }
        let id = log.Members[start.Author].OwnNames[0]
        from early in log.Events.TakeWhile(found => found.At < start.At)
            .Where(found => found is { IsFailure: true, Line: >= 0 } && found.Subject == start.Author)
            .Where(found => log.Texts[found.Line].Contains(id, StringComparison.Ordinal)).Take(1)
        select (start, early);

    // Nobody turns to a node that began as a replica before its first takeover.
    private static IEnumerable<(LogEvent Cause, LogEvent Effect)> FindEarlyFollowers(ClusterLog log) =>
        from turn in log.Events.Where(found => found is { Kind: LogEventKind.Mentioned, Line: >= 0 })
            .Where(found => log.Program.IsDemotion?.Invoke(log.Texts[found.Line]) == true).TakeLast(MaxCompared)
        let roles = log.Events.Where(found => found.Author == turn.Subject
            && found.Kind is LogEventKind.Identified or LogEventKind.Following or LogEventKind.Promoted).ToList()
        where roles is [{ Kind: LogEventKind.Identified }, { Kind: LogEventKind.Following } first, ..]
            && first.At < turn.At && turn.Author != turn.Subject
        from won in roles.Where(found => found.Kind == LogEventKind.Promoted).Take(1)
        select (won, turn);
}
