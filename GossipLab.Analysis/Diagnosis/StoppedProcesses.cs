namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds processes that ended: one, several in turn, or several at the same time.</summary>
internal static class StoppedProcesses
{
    public const string Advice = "Find out why the process ended: look at the last lines of its log, at its exit code, "
        + "and for a kill by the operating system when memory ran out.";

    private const int ManyMembers = 3;
    private const int MaxCitedEnds = 8;
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(10);

    // A process writes its last lines while it ends, and the others notice its end and its return some probes later.
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);
    private const int ProbesToNotice = 10;

    /// <summary>Returns the processes that ended and that others missed.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var missed = facts.Accused();
        var all = Ends(facts).OrderBy(end => end.From).ToList();

        // Few survivors do not probe every member before it is back.
        var restarts = all.Where(end => missed.Contains(end.Member)).Select(end => Period(end.Restart)).ToHashSet();
        var ends = all.FindAll(end => missed.Contains(end.Member) || (Period(end.Restart) is { } period
            && (restarts.Contains(period) || restarts.Contains(period - 1) || restarts.Contains(period + 1))));
        var periods = new ProcessEnds(ends, ProbesToNotice * facts.ProbeInterval);
        if (!facts.Problems.Any(periods.Explain))
        {
            return null;
        }

        int[] members = [.. ends.Select(end => end.Member).Distinct().Order()];
        var verb = ends.Count(end => end.Restart is not null) switch
        {
            0 => "stopped",
            var restarted when restarted == ends.Count => "restarted",
            _ => "stopped or restarted",
        };
        var together = AtOnce(ends);
        var order = members.Length > 1 && together.Length == 1 ? " one after the other" : "";
        var cause = together.Length >= ManyMembers && 2 * together.Length > members.Length
            ? new LikelyCause(FaultKind.MassRestart, members)
            {
                Title = $"{members.Length} members {verb} at about the same time: {facts.NamesOf(members)}.",
                Advice = "Restart members one after the other, and wait until each is listed as alive. Do not "
                    + "let Consul or Nomad servers leave for a restart: that removes them from the Raft peers.",
            }
            : new LikelyCause(FaultKind.StoppedProcess, members)
            {
                Title = $"{facts.NamesOf(members)} {verb}{order}, so the others were right to suspect a failure.",
                Advice = Advice,
            };
        var isStated = ends.Exists(end => end.Restart is not null || end.Outage is { IsRefusing: true });
        return new Explanation(cause with
        {
            For = [.. Evidence(facts, ends)],
            IsStated = isStated,
            Downtimes = [.. ends.DistinctBy(end => end.Member).Select(end => (end.Member, end.From, end.Restart?.At))],
            Rivals = isStated ? [] : [FaultKind.Partition],
            Against = isStated ? [] :
            [
                new LogEvidence("No connection was refused. If its log was copied before that time, or if the process "
                    + "hangs, it did not stop.", []),
            ],
        }, periods.Explain);
    }

    private static long? Period(LogEvent? restart) => restart?.At.Ticks / TimeSpan.TicksPerSecond / 2;

    // Returns the most members that were started within seconds, or missed if they were not started again.
    private static int[] AtOnce(List<ProcessEnd> ends)
    {
        var times = ends.Select(end => (end.Member, At: end.Restart?.At ?? end.From)).OrderBy(end => end.At).ToList();
        var best = 0;
        var length = 0;
        for (int first = 0, last = 0; last < times.Count; last++)
        {
            if (times[last].At - times[first].At > Together)
            {
                first++;
            }

            if (last - first >= length)
            {
                best = first;
                length = last - first + 1;
            }
        }

        return [.. times.Skip(best).Take(length).Select(end => end.Member).Distinct()];
    }

    private static IEnumerable<ProcessEnd> Ends(LogFacts facts)
    {
        var restarts = new EventIndex(facts.Log with { Events = facts.Restarts }, found => found.Author);
        var outages = facts.Outages.CountBy(outage => outage.Member).ToDictionary();
        var notice = ProbesToNotice * facts.ProbeInterval;
        foreach (var outage in facts.Outages)
        {
            var until = outage.ReturnedAt is null ? TimeSpan.MaxValue : outage.End;
            var restart = restarts.Of(outage.Member, outage.From - Ending, outage.ReturnedAt is null
                ? until : until + Ending)
                .Cast<LogEvent?>().FirstOrDefault();

            // A member that was cut off writes on until somebody restarts it.
            if (restart is { At: var at } && !facts.By(outage.Member, outage.From + Ending, at - Ending).Any())
            {
                yield return new ProcessEnd(outage.Member, outage.From, at + notice) { Restart = restart,
                    Outage = outage };
            }
            else if (restart is null && HasEnded(facts, outage, outages[outage.Member]))
            {
                yield return new ProcessEnd(outage.Member, outage.From, until) { Outage = outage };
            }
        }

        // A quick restart costs only some pings.
        foreach (var restart in facts.Restarts)
        {
            yield return new ProcessEnd(restart.Author, restart.At, restart.At + Ending) { Restart = restart };
        }
    }

    // A member whose log goes on has not stopped, and one that returns again and again may refuse at a wrong port. A
    // process that hangs accepts connections.
    private static bool HasEnded(LogFacts facts, LogOutage outage, int outageCount)
    {
        var member = facts.Log.Members[outage.Member];
        if (member.Last > outage.From + Ending && member.First < outage.End)
        {
            return false;
        }

        return outage.IsRefusing ? member.HasLog || outageCount == 1 : IsEndOfLog(facts, outage);
    }

    // A log that is older than those of the accusers may be in another time zone.
    private static bool IsEndOfLog(LogFacts facts, LogOutage outage) =>
        outage is { IsFailed: true, ReturnedAt: null, IsListening: false }
        && facts.Log.Members[outage.Member] is var member && member.Last < outage.From + Ending
        && !facts.By(outage.Member, member.Last.GetValueOrDefault() - Together, TimeSpan.MaxValue)
            .Any(found =>
                found.Kind is LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered or LogEventKind.Refutation)
        && facts.About(outage.Member, outage.From, outage.To).Take(1)
            .All(found => !LogClocks.AreApart(member, facts.Log.Members[found.Author]));

    private static IEnumerable<LogEvidence> Evidence(LogFacts facts, List<ProcessEnd> ends)
    {
        var periods = new ProcessEnds(ends, TimeSpan.Zero);
        var refused = facts.Log.Events.Count(IsRefused);
        if (refused > 0)
        {
            yield return facts.Cite(
                $"{LogFacts.Count(refused, "connection")} refused: no process was listening.", IsRefused);
        }

        var restarts = ends.Select(end => end.Restart).OfType<LogEvent>().ToHashSet();
        if (restarts.Count > 0)
        {
            yield return facts.Cite($"{LogFacts.Count(restarts.Count, "restart")} in the logs.", restarts.Contains);
        }

        if (facts.Problems.Any(IsInherited))
        {
            yield return facts.Cite("Its pings now arrive at another member, which has got its address. If that one "
                + "belongs to another cluster, the two merge: give each its own key or label.", IsInherited);
        }

        var ended = ends.FindAll(end => end is { Restart: null, Outage: { } outage } && IsEndOfLog(facts, outage));
        foreach (var member in ended.Take(MaxCitedEnds).Select(end => end.Member))
        {
            var last = facts.Log.Members[member].Last ?? TimeSpan.Zero; // There is a log, because it has an end.
            yield return facts.Cite(
                $"The log of {facts.NameOf(member)} ends at {LogTime.Write(last)}; others continue.",
                found => found.Subject == member && found.IsFailure);
        }

        if (ended.Count > MaxCitedEnds)
        {
            yield return new LogEvidence(
                $"The same holds for {LogFacts.Count(ended.Count - MaxCitedEnds, "more log")}.", []);
        }

        bool IsInherited(LogEvent found) =>
            found.Kind == LogEventKind.UnexpectedPing && found.Subject != found.Author && periods.Explain(found);

        bool IsRefused(LogEvent found) => found.Kind == LogEventKind.ConnectionRefused && periods.Explain(found);
    }

    /// <summary>The time in which a member was missed because its process had ended.</summary>
    private sealed record ProcessEnd(int Member, TimeSpan From, TimeSpan To)
    {
        public LogEvent? Restart { get; init; }

        public LogOutage? Outage { get; init; }
    }

    // Tells whether a problem is in the time of an end, with one search in the ends of its subject.
    private sealed class ProcessEnds(List<ProcessEnd> ends, TimeSpan before)
    {
        private readonly Dictionary<int, (TimeSpan[] From, TimeSpan[] To)> _byMember = ends.GroupBy(end => end.Member)
            .ToDictionary(own => own.Key, own => (own.Select(end => end.From - before).ToArray(), Latest(own)));

        // A member that answers over TCP runs, so a restart does not explain that.
        public bool Explain(LogEvent found)
        {
            if (found.Kind == LogEventKind.OnlyTcpAnswered || !_byMember.TryGetValue(found.Subject, out var times))
            {
                return false;
            }

            var next = Array.BinarySearch(times.From, found.At + TimeSpan.FromTicks(1));
            if (next < 0)
            {
                next = ~next;
            }

            return next > 0 && found.At <= times.To[next - 1];
        }

        private static TimeSpan[] Latest(IEnumerable<ProcessEnd> own)
        {
            var latest = own.Select(end => end.To).ToArray();
            for (var place = 1; place < latest.Length; place++)
            {
                if (latest[place] < latest[place - 1])
                {
                    latest[place] = latest[place - 1];
                }
            }

            return latest;
        }
    }
}
