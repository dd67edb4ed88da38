namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Some programs declare a node failed only with a majority. Without one, their logs name nobody: the missing nodes
/// are then those that do not report the loss.
/// </summary>
internal static class MajorityLosses
{
    /// <summary>The sides of a partition time out at about the same time. A usual timeout is 15 s.</summary>
    public static readonly TimeSpan Together = TimeSpan.FromSeconds(20);

    private const int MaxLosses = 200;
    private const int MinMajority = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the log with <see cref="LogEventKind.LostMajority"/> and its missing nodes.</summary>
    public static ClusterLog Infer(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.Unavailable))
        {
            return log;
        }

        var classified = new LoneRefusals(log with { Events = Classify(log) }).Mark();
        LogEvent[] inferred = [.. FindUnheard(classified), .. FindUnreportedReturns(classified)];
        return classified with { Events = LogClocks.InOrder([.. classified.Events, .. inferred]) };
    }

    /// <summary>Returns whether a node refused requests at a time. It then reports no further loss.</summary>
    public static bool WasUnavailable(IEnumerable<LogEvent> written, TimeSpan at) => written
        .Where(found => found.At < at && (found.Kind == LogEventKind.Available || IsRefusal(found)))
        .Select(IsRefusal).LastOrDefault();

    /// <summary>Returns whether the last of some lines of a node leave it with a verdict on another one.</summary>
    public static bool ListsAsFailed(IEnumerable<LogEvent> written, int subject) => written
        .Where(found => found.Kind == LogEventKind.Started || (found.Subject == subject
            && found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed or LogEventKind.Joined))
        .Select(found => found.IsFailure).LastOrDefault();

    /// <summary>Returns whether a node has started under a new id, and has not been added to the cluster.</summary>
    public static bool IsOutside(LogMember member, IEnumerable<LogEvent> written) => member.IsRenamed && written
        .LastOrDefault(found => found.Kind is LogEventKind.Identified or LogEventKind.Available).Kind
        == LogEventKind.Identified;

    /// <summary>Returns whether the author of a line begins to refuse requests.</summary>
    public static bool IsRefusal(LogEvent found) =>
        found.Kind is LogEventKind.Unavailable or LogEventKind.LostMajority;

    // A node that refuses requests without having just learned of a failure has lost the majority.
    private static LogEvent[] Classify(ClusterLog log)
    {
        var lastFailure = new TimeSpan?[log.Members.Count];
        LogEvent[] events = [.. log.Events];
        foreach (ref var found in events.AsSpan())
        {
            if (found.IsFailure)
            {
                lastFailure[found.Author] = found.At;
            }
            else if (found.Kind == LogEventKind.Unavailable && !(found.At - lastFailure[found.Author] < Moment))
            {
                found = found with { Kind = LogEventKind.LostMajority };
            }
        }

        return events;
    }

    // A node that serves again is reached by a majority, also if those that declared it failed write nothing more.
    private static IEnumerable<LogEvent> FindUnreportedReturns(ClusterLog log)
    {
        var written = new EventIndex(log, found => found.Author);
        foreach (var outage in LogOutage.Find(log).Where(one => one.IsOpen && !log.Members[one.Member].IsRenamed))
        {
            var states = written.Of(outage.Member, outage.From - Together, TimeSpan.MaxValue)
                .Where(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority).ToList();
            if (states is [.., { Kind: LogEventKind.LostMajority }, { Kind: LogEventKind.Available } back]
                && back.At > outage.To + Moment && outage.Listers.All(lister => log.Members[lister].Last < back.At))
            {
                yield return back with { Kind = LogEventKind.Joined, Author = outage.First.Author };
            }
        }
    }

    private static IEnumerable<LogEvent> FindUnheard(ClusterLog log)
    {
        var written = new EventIndex(log, found => found.Author);
        var outages = LogOutage.Find(log).ToLookup(outage => outage.Member);
        var failures = new EventIndex(log, _ => 0, found => found.IsFailure);
        var files = log.Members.Count(member => member.HasFile);
        var lastLine = log.Members.Max(member => member.Last);
        var until = TimeSpan.MinValue;
        foreach (var loss in log.Events.Where(found => found.Kind == LogEventKind.LostMajority).TakeLast(MaxLosses))
        {
            if (loss.IsUnconfirmed || loss.At <= until || HasMajorityElsewhere(loss) || IsStillListed(loss)
                || outages[loss.Author].Any(outage => outage.Contains(loss.At) || outage.Contains(loss.At + Together)))
            {
                continue;
            }

            var end = written.Of(loss.Author, loss.At, TimeSpan.MaxValue)
                .FirstOf(found => found.Kind == LogEventKind.Available);
            if (end?.At - loss.At < Moment)
            {
                continue; // The others have had no time to report the same.
            }

            until = end?.At ?? TimeSpan.MaxValue;
            int[] silent = [.. Enumerable.Range(0, log.MemberCount).Where(member => IsSilent(member, loss.At))];

            // If the logs end here, a majority that still runs has had no time to name this node.
            if (silent.Length >= MinMajority && 2 * silent.Length > files && lastLine - loss.At < Together / 2)
            {
                continue;
            }

            foreach (var member in silent)
            {
                yield return loss with { Kind = LogEventKind.Unheard, Subject = member };
                if (end is { } back && FindReturn(member, loss.At, back) is { } join)
                {
                    yield return join with { Kind = LogEventKind.Joined, Subject = member };
                }
            }
        }

        // Nodes that still list this one as failed have not heard from it, and so have no reason to write.
        bool IsStillListed(LogEvent loss) => Enumerable.Range(0, log.MemberCount).Any(member =>
            ListsAsFailed(written.Of(member, TimeSpan.MinValue, loss.At), loss.Author)
            && !outages[member].Any(outage => outage.Contains(loss.At)));

        // A verdict that this node does not learn of was reached on another side.
        bool HasMajorityElsewhere(LogEvent loss)
        {
            var from = loss.At - Together / 2;
            var known = written.Of(loss.Author, from - Moment, loss.At + Together / 2 + Moment)
                .Where(found => found.IsFailure).Select(found => found.Subject).ToHashSet();
            return failures.Of(0, from, loss.At + Together / 2).Any(found => !known.Contains(found.Subject));
        }

        // The majority can be back without this node. Then it is declared failed, or it starts again.
        LogEvent? FindReturn(int member, TimeSpan lostAt, LogEvent back)
        {
            var next = written.Of(member, lostAt, back.At + Together).FirstOrNull();
            var isDeclared = outages[member].Any(outage => outage.From > lostAt && (outage.Contains(back.At)
                || (outage.From > back.At && outage.From - back.At < Together && !(next?.At < outage.From))));
            if (isDeclared)
            {
                return null;
            }

            return next is { Kind: LogEventKind.Started } start && start.At > back.At ? start : back;
        }

        // A failure that a node learns of after the majority is back is no sign that it ran before.
        IEnumerable<LogEvent> Written(int member, TimeSpan from, TimeSpan to) => written.Of(member, from, to)
            .Where(found => found.Kind != LogEventKind.Unavailable || found.At < until);

        bool IsSilent(int member, TimeSpan at) => log.Members[member].HasFile
            && !outages[member].Any(outage => outage.Contains(at))
            && !WasUnavailable(Written(member, TimeSpan.MinValue, at + Together), at + Together)
            && !IsOutside(log.Members[member], written.Of(member, TimeSpan.MinValue, at))
            && !WasUnavailable(Written(member, TimeSpan.MinValue, at), at - Moment)
            && !Written(member, at - Moment, at + Together).Any(IsRefusal)
            && !written.Of(member, at - Moment, at + Moment).Any(found => found.IsFailure)
            && !written.Of(member, at, TimeSpan.MaxValue).Take(2).Any(found => found.Kind == LogEventKind.Identified);
    }
}
