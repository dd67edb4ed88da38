namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the log of a failed node that is known only by its id. Every node that runs reports the failure, except the
/// failed one itself.
/// </summary>
internal static class UnnamedLogs
{
    private const int MinWitnesses = 2;
    private const int MaxIds = 32;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Closing = ReplicationPeers.Closing;

    /// <summary>Returns ids with their logs. An id that several logs could have, or none, is left out.</summary>
    /// <param name="names">The names in the lines.</param>
    /// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
    /// <param name="logs">The logs that do not tell their author.</param>
    /// <param name="clues">What else is known of ids, logs and lines.</param>
    public static List<(string Id, LogSource Log)> Match(
        IReadOnlyList<string> names, List<LogEvent> events, List<LogSource> logs, Clues clues)
    {
        var isOpen = names.Select(name => LogName.IsNodeId(name) && !clues.HasLog(name)).ToList();
        var failed = events.Where(found => found.Subject >= 0 && isOpen[found.Subject]).GroupBy(found => found.Subject)
            .Where(lines => lines.Any(found => found.IsFailure))
            .ToLookup(lines => lines.Where(one => one.IsFailure).DistinctBy(one => one.Author).Count() >= MinWitnesses);
        var ids = NodesOf(failed[true]);
        var rivals = NodesOf(failed[false]);
        if (ids is [{ Candidates.Count: > 1 } only] && rivals.Count == 0)
        {
            ExcludeRemovedReplicas(events, only, clues);
        }

        var matches = new List<(string Id, LogSource Log)>();
        while (ids.Select(id => ids.FindAll(other => other.Candidates.SetEquals(id.Candidates)))
            .FirstOrDefault(alike => alike.Count == alike[0].Candidates.Count) is { } group)
        {
            // Nodes that failed together are told apart by the order in which they returned.
            var from = group.Min(id => id.FailedAt) + Moment;
            var taken = group[0].Candidates.OrderBy(log => FirstLineAfter(events, log, from)).ToList();
            ids.RemoveAll(group.Contains);

            // The report of the failure may have been cut off.
            var failedAt = group.Min(id => id.LastFailedAt);
            var isDemoted = group is [var node] && BeginsDemoted(events, taken[0], node, clues);
            if (!isDemoted
                && taken.Exists(log => LogCoverage.BeginsAfter(log, failedAt) && !BeginsCutOff(events, log, failedAt)))
            {
                continue;
            }

            // A log that ends before an earlier failure can be of that node, although only one other log reports it.
            if (taken.Exists(log => rivals.Exists(rival => rival.Candidates.Contains(log)
                && log.Last < rival.FailedAt && rival.FailedAt < from && rival.ReturnedAt > from)))
            {
                continue;
            }

            // Of those that stay failed, only a primary is replaced, or takes slots with it.
            var isLasting = group.TrueForAll(id => id.ReturnedAt == TimeSpan.MaxValue);
            var primaries = isLasting ? FindPrimaries(events, group) : [];
            if (!isLasting && group.FindAll(id => !id.HasReturnedAsReplica(clues)) is var others
                && others.Count == taken.Count(log => !EndsAsReplica(log)))
            {
                primaries = [.. others.OrderBy(id => id.ReturnedAt)];
            }

            var ordered = primaries.Union(group.OrderBy(id => id.ReturnedAt));
            var owners = taken.OrderBy(log => primaries.Count > 0 && EndsAsReplica(log));
            matches.AddRange(ordered.Select(id => id.Name).Zip(owners));
            ids.ForEach(id => id.Candidates.ExceptWith(taken));
        }

        return matches;

        bool EndsAsReplica(LogSource log) =>
            events.LastOf(found => found.Author == log.Index && found.Line >= 0) is { } last
            && clues.IsOfReplica(last);

        List<FailedNode> NodesOf(IEnumerable<IGrouping<int, LogEvent>> nodes) =>
        [
            .. from node in nodes.Take(MaxIds)
               let lines = node.ToList()
               select Narrow(new FailedNode(names[node.Key], lines, logs), lines, events, clues),
        ];
    }

    /// <summary>Says that an incident may be that of another node, if nothing tells their empty logs apart.</summary>
    public static LikelyCause WithReservation(LogFacts facts, LikelyCause incident)
    {
        int[] empty =
        [
            .. Enumerable.Range(0, facts.MemberCount)
                .Where(member => facts.Log.Members[member] is { IsInferred: true, HasLog: false }),
        ];
        if (!empty.Intersect(incident.Members).Any() || !empty.Except(incident.Members).Any())
        {
            return incident;
        }

        return incident with
        {
            Title = $"{incident.Title} The names of {facts.NamesOf(empty)} can be swapped: go by the id in the quoted "
                + "lines.",
        };
    }

    // The first line of a node that is cut off can be its refusal, which no verdict explains.
    private static bool BeginsCutOff(List<LogEvent> events, LogSource log, TimeSpan failedAt) =>
        log.First - failedAt <= Recoveries.Spreading
        && events.Exists(one => one.Author == log.Index && one.At == log.First && one.Kind == LogEventKind.Unavailable)
        && !events.Exists(one => one.IsFailure && (one.At - log.First).Duration() <= Closing);

    // A primary that was replaced turns into a replica just as the others reach it again.
    private static bool BeginsDemoted(List<LogEvent> events, LogSource log, FailedNode node, Clues clues) =>
        node.ReturnedAt < TimeSpan.MaxValue && node.ReturnedAt > node.LastFailedAt
        && WasReplaced(events, node.FailedAt, Moment)
        && events.FindAll(found => found.Author == log.Index && found.Line >= 0
            && (found.At - node.ReturnedAt).Duration() <= Moment / 2) is [var first, .., var last] own
        && !clues.IsOfReplica(first) && clues.IsOfReplica(last)
        && own.Exists(found => found.Kind == LogEventKind.Mentioned);

    // A node that wins an election is reached by a majority, so it is not the one that stays failed.
    private static FailedNode Narrow(FailedNode node, List<LogEvent> lines, List<LogEvent> events, Clues clues)
    {
        var failedAt = node.LastFailedAt;
        if (!lines.Exists(found => found.Kind == LogEventKind.Joined && found.At > failedAt))
        {
            var elected = events.Where(found => found.Kind == LogEventKind.Promoted && !found.IsForced)
                .Where(found => found.At > failedAt).Select(found => found.Author).ToHashSet();
            node.Candidates.RemoveWhere(log => elected.Contains(log.Index));
        }

        // A primary that returns after a failover writes that it becomes a replica.
        if (node.ReturnedAt < TimeSpan.MaxValue && WasReplaced(events, node.FailedAt, Moment))
        {
            node.Candidates.RemoveWhere(log => !log.HasTimes);
        }

        // No node can answer again after the shutdown with which its log ends.
        var answeredAt = lines.LastOf(found => found.Kind == LogEventKind.Joined)?.At;
        node.Candidates.RemoveWhere(log => answeredAt > log.Last + Moment / 2 && EndsWithShutdown(events, log));
        if ((FindByAddress(events, node, clues) ?? FindSucceeded(events, node.Candidates, failedAt)) is { } owner)
        {
            node.Candidates.IntersectWith([owner]);
        }

        return node;
    }

    // An election follows the verdict within moments. A replica that is behind waits longer.
    private static List<FailedNode> FindPrimaries(List<LogEvent> events, List<FailedNode> nodes)
    {
        Predicate<FailedNode>[] signs =
        [
            node => WasReplaced(events, node.FailedAt, Moment),
            node => WasReplaced(events, node.FailedAt, 2 * Moment),
            node => events.Exists(found => found.Kind == LogEventKind.Unavailable
                && found.At >= node.FailedAt && found.At <= node.FailedAt + Closing),
        ];
        return signs.Select(nodes.FindAll).FirstOrDefault(found => found.Count > 0) ?? [];
    }

    private static bool WasReplaced(List<LogEvent> events, TimeSpan failedAt, TimeSpan within) => events
        .Exists(found => found.Kind == LogEventKind.Promoted && found.At >= failedAt && found.At <= failedAt + within);

    // The replica that takes over after the verdict has lost its primary just as this log ends with a shutdown.
    private static LogSource? FindSucceeded(List<LogEvent> events, HashSet<LogSource> logs, TimeSpan failedAt)
    {
        var elections = events.FindAll(
            found => found.Kind == LogEventKind.Promoted && (found.At - failedAt).Duration() <= Moment);
        if (elections is not [var won])
        {
            return null;
        }

        var lost = events.LastOf(
            found => found.Kind == LogEventKind.PrimaryLost && found.Author == won.Author && found.At < won.At);
        var flagged = events.Where(found => found.IsFailure && (found.At - won.At).Duration() <= Moment);
        return flagged.DistinctBy(found => found.Subject).Count() == 1 ? FindShutDown(events, logs, lost?.At) : null;
    }

    // A replication with the address of the id was lost just as this log ends with a shutdown.
    private static LogSource? FindByAddress(List<LogEvent> events, FailedNode node, Clues clues)
    {
        var failedAt = node.LastFailedAt;
        var named = events.Where(found => found.Kind is LogEventKind.ReplicaLost or LogEventKind.Following)
            .Where(found => found.At < failedAt && clues.HasAddressOf(found, node.Name)).OrderBy(found => found.At);
        var lastBreak = LogFacts.Split(named, Moment).LastOrDefault();
        return FindShutDown(events, node.Candidates, lastBreak?[0].At);
    }

    private static LogSource? FindShutDown(List<LogEvent> events, HashSet<LogSource> logs, TimeSpan? at)
    {
        var ended = logs.Where(log => log.HasTimes && (at - log.Last)?.Duration() <= Closing).ToList();
        return ended is [var only] && EndsWithExit(events, only) ? only : null;
    }

    // A node that was removed does not report the failure either.
    private static void ExcludeRemovedReplicas(List<LogEvent> events, FailedNode node, Clues clues)
    {
        var local = node.Candidates.Where(log => clues.HasHostOf(log, node.Name)).ToList();
        var wasPrimary = WasReplaced(events, node.FailedAt, Moment);
        node.Candidates.RemoveWhere(log => log.Last < node.FailedAt && WasOnlyReplica(events, log)
            && (wasPrimary || (local.Count > 0 && !local.Contains(log))));
    }

    private static bool WasOnlyReplica(List<LogEvent> events, LogSource log)
    {
        var kinds = events.Where(found => found.Author == log.Index).Select(found => found.Kind).ToHashSet();
        return kinds.Contains(LogEventKind.PrimaryLost) && kinds.Contains(LogEventKind.Unavailable)
            && !kinds.Overlaps([LogEventKind.Promoted, LogEventKind.ReplicaConnected, LogEventKind.Following]);
    }

    private static bool EndsWithShutdown(List<LogEvent> events, LogSource log) =>
        events.FindLast(found => found.Author == log.Index).Kind is LogEventKind.Stopped or LogEventKind.Exited;

    private static bool EndsWithExit(List<LogEvent> events, LogSource log) =>
        EndsWithShutdown(events, log) || events.FindLast(found => found.Author == log.Index).IsCrash;

    private static TimeSpan FirstLineAfter(List<LogEvent> events, LogSource log, TimeSpan from) => events
        .Where(found => found.Author == log.Index && found.At > from).Select(found => found.At)
        .FirstOrDefault(TimeSpan.MaxValue);

    /// <summary>What is known beside the events.</summary>
    /// <param name="HasLog">Whether the log of an id is known.</param>
    /// <param name="IsOfReplica">Whether a line is known to be that of a replica.</param>
    /// <param name="IsReturnOfReplica">Whether a line is known to be about the return of a replica.</param>
    /// <param name="HasHostOf">Whether a log is known to be from the host of an id.</param>
    /// <param name="HasAddressOf">Whether a line has the address of an id.</param>
    internal sealed record Clues(
        Func<string, bool> HasLog, Func<LogEvent, bool> IsOfReplica, Func<LogEvent, bool> IsReturnOfReplica,
        Func<LogSource, string, bool> HasHostOf, Func<LogEvent, string, bool> HasAddressOf);

    private sealed class FailedNode(string name, List<LogEvent> lines, List<LogSource> logs)
    {
        public string Name => name;

        public HashSet<LogSource> Candidates { get; } =
            [.. logs.ExceptBy(lines.Select(one => one.Author), log => log.Index)];

        public TimeSpan FailedAt => lines.Where(found => found.IsFailure).Min(found => found.At);

        // The first report of its last failure.
        public TimeSpan LastFailedAt => lines.OrderByDescending(found => found.At).SkipWhile(found => !found.IsFailure)
            .TakeWhile(found => found.Kind != LogEventKind.Joined).Last(found => found.IsFailure).At;

        public TimeSpan ReturnedAt => lines.Where(found => found.Kind == LogEventKind.Joined).Select(found => found.At)
            .Append(TimeSpan.MaxValue).Min();

        public bool HasReturnedAsReplica(Clues clues) =>
            lines.Exists(found => found.Kind == LogEventKind.Joined && clues.IsReturnOfReplica(found));
    }
}
