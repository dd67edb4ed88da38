namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds second processes that were started beside one that hangs, and that ended because the port was in use. They
/// write to the same log, but their lines are no sign of life of the member. Seen with Consul 1.7.3 and Redis 8.8.0.
/// </summary>
internal static class BlockedStarts
{
    private const int MaxAttempts = 1_000;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the log with those starts apart from its events, and without their times.</summary>
    public static ClusterLog SetApart(ClusterLog log)
    {
        var failures = log.Events.Where(found => FailedStarts.IsInUse(log, found)).TakeLast(MaxAttempts).ToList();
        if (failures.Count == 0)
        {
            return log;
        }

        // An agent leaves some seconds before it reports its shutdown.
        var turns = new EventIndex(log, found => found.Author, found => OwnLines.IsStartOrStop(found)
            || (found.Kind == LogEventKind.Left && found.Subject == found.Author));
        var misses = new EventIndex(log, found => found.Subject, found => found.Kind == LogEventKind.Suspicion
            || found.IsFailure);
        LogMember[] members = [.. log.Members];
        var blocked = new List<LogEvent>();
        var series = failures.GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, 3 * Moment));
        foreach (var attempts in series)
        {
            var member = attempts[0].Author;
            var lines = new LogSilence(attempts[0].At - Moment, attempts[^1].At + Moment);
            var mayRun = turns.Of(member, TimeSpan.MinValue, attempts[0].At).LastOrDefault().Kind
                is not (LogEventKind.Stopped or LogEventKind.Left);
            if (mayRun && members[member].Exits.Count == 0 && Without(members[member], lines) is var (rest, silence)
                && misses.Of(member, silence.From, silence.To).Any())
            {
                members[member] = rest;
                blocked.AddRange(attempts);
            }
        }

        var starts = new EventIndex(log with { Events = blocked }, found => found.Author, _ => true);
        return log with
        {
            Members = members,
            Events = log.Events.Where(one => !starts.Of(one.Author, one.At - Moment, one.At + Moment).Any()).ToArray(),
            BlockedStarts = blocked,
        };
    }

    /// <summary>Says what to do if such a start is the last that is known of a member; otherwise null.</summary>
    public static string? Describe(LogFacts facts, int member) => facts.Log.BlockedStarts
        .LastOf(start => start.Author == member && start.At > facts.Log.Members[member].Last) is { } last
        ? $"A start of {facts.NameOf(member)} failed at {facts.TimeOf(last.At)}, because its port or its files were "
            + "in use. If the old process has them, let it continue or end it first."
        : null;

    // Returns null unless the log is silent before and after these lines.
    private static (LogMember Member, LogSilence Silence)? Without(LogMember member, LogSilence lines)
    {
        var before = member.Silences.Where(one => one.From < lines.From && one.To >= lines.From && one.To <= lines.To);
        if (before.ToList() is not [var first])
        {
            return null;
        }

        var earlier = member.Silences.Where(one => one.From < first.From);
        if (member.Last <= lines.To)
        {
            return (member with { Last = first.From, Silences = [.. earlier] }, first with { To = TimeSpan.MaxValue });
        }

        if (member.Silences.Where(one => one.To > lines.To).ToList() is not [var next, .. var later]
            || next.From > lines.To)
        {
            return null;
        }

        var joined = first with { To = next.To };

        // The process id changes to that of the failed start, and back.
        var processes = member.NewProcesses.Where(at => at < lines.From || at > joined.To);
        return (member with { Silences = [.. earlier, joined, .. later], NewProcesses = [.. processes] }, joined);
    }
}
