namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Separates the first fault of a kind from a later one, whose lines would keep it going on. Each function takes lines
/// in the order of time, and returns those of the first fault.
/// </summary>
internal static class FirstOccurrence
{
    private const int MinDense = 10;
    private const int MinToName = 2;
    private const int MaxRuns = 200; // Each is compared with all lines.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongPause = TimeSpan.FromMinutes(1);

    // A member exchanges its list every 30 s, and a connection takes 10 s to time out.
    private static readonly TimeSpan MaxPauseOfSync = TimeSpan.FromSeconds(45);

    // Its members are probed every 5 s, so a fault that lasts leaves a line well within this time.
    private static readonly TimeSpan PauseOfSecondPool = TimeSpan.FromSeconds(30);

    /// <summary>For a member that others refuse: up to a pause in which they accept it.</summary>
    public static List<LogEvent> UntilAccepted(LogFacts facts, List<LogEvent> lines)
    {
        var first = new List<LogEvent>();
        var common = new HashSet<int>();
        foreach (var run in LogFacts.Split(lines, Pause))
        {
            if (first.Count == 0)
            {
                common = [run[0].Author, run[0].Subject];
            }
            else if (common.Any(member => IsAcceptedBy(run[0].At - Pause, facts, member, first)))
            {
                break;
            }

            first.AddRange(run);
            common.RemoveWhere(member => !run.TrueForAll(found => found.Concerns(member)));
        }

        return first;
    }

    /// <summary>For frequent lines: up to a long pause, or to one after which others write them.</summary>
    /// <remarks>Single lines with pauses between them are one fault, such as a table that is full at times.</remarks>
    public static List<LogEvent> UntilPause(List<LogEvent> lines)
    {
        var runs = LogFacts.Split(lines, Pause);
        var first = runs.FirstOrDefault([]).ToList();
        var authors = first.Select(found => found.Author).ToHashSet();
        foreach (var (before, run) in runs.Zip(runs.Skip(1)))
        {
            var isNew = run[0].At - before[^1].At > LongPause || !run.Exists(found => authors.Contains(found.Author));
            if (isNew && first.Count >= MinDense && run.Count >= MinDense)
            {
                break;
            }

            first.AddRange(run);
            authors.UnionWith(run.Select(found => found.Author));
        }

        return first;
    }

    /// <summary>For failed exchanges: up to a pause after which all lines are about another member.</summary>
    public static List<LogEvent> UntilOtherMember(List<LogEvent> lines)
    {
        var count = 0;
        foreach (var run in LogFacts.Split(lines, MaxPauseOfSync).Take(MaxRuns))
        {
            if (count >= MinToName && lines.Count - count >= MinToName && CommonOf(lines[..count]) is [_, ..] earlier
                && CommonOf(lines[count..]) is [_, ..] later && !earlier.Intersect(later).Any())
            {
                return lines[..count];
            }

            count += run.Count;
        }

        return lines;
    }

    /// <summary>For the second pool: up to a pause that begins when all members that it had lost are back.</summary>
    public static List<LogEvent> UntilAllReturned(LogFacts facts, List<LogEvent> lines)
    {
        var failures = facts.Outages.Where(outage => outage is { IsFailed: true, First.IsSecondPool: true }).ToList();
        var count = 0;
        foreach (var run in LogFacts.Split(lines, PauseOfSecondPool).Take(MaxRuns))
        {
            var earlier = failures.FindAll(outage => outage.From < run[0].At);
            if (count > 0 && earlier.Count > 0
                && earlier.TrueForAll(outage => !outage.IsOpen && outage.End < run[0].At - PauseOfSecondPool))
            {
                return lines[..count];
            }

            count += run.Count;
        }

        return lines;
    }

    // In one attempt to join, some members can accept what others refuse.
    private static bool IsAcceptedBy(TimeSpan time, LogFacts facts, int member, List<LogEvent> lines)
    {
        var last = lines[^1].At;
        if (!facts.Within(last, time).Any(found => found.Kind == LogEventKind.Joined && found.Concerns(member)))
        {
            return false; // Most pauses have no join, and the search for one reads all later lines.
        }

        // Only a start changes an id. A server that restarts lists a copy as it lists any other member.
        if (lines[^1].Kind == LogEventKind.SameId && facts.Log.Members[member].Last > time
            && !(facts.Next(member, LogEventKind.Started, last)?.At <= time + Pause))
        {
            return false;
        }

        var accepted = Exclusion.Of(facts, member, lines).AcceptedAt;
        return accepted < time
            && (accepted - last > Moment || facts.Next(member, LogEventKind.Started, last)?.At <= accepted);
    }

    private static int[] CommonOf(List<LogEvent> lines) => Array.FindAll(
        [lines[0].Author, lines[0].Subject], member => lines.TrueForAll(found => found.Concerns(member)));
}
