namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds nodes that do not start, because they cannot load their saved data.</summary>
internal static class LoadFailures
{
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);

    // One start writes all its errors within this time.
    private static readonly TimeSpan SameStart = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Returns the log without the starts that end so, however long the loading took. A replica writes the same errors
    /// about a copy from its primary; those are removed.
    /// </summary>
    public static ClusterLog WithoutTheirStarts(ClusterLog log)
    {
        if (!log.Events.Any(found => found.IsLoadFailure))
        {
            return log;
        }

        var removed = new HashSet<int>();
        foreach (var own in log.Events.Index().GroupBy(one => one.Item.Author))
        {
            var start = new List<int>();
            var isStarting = true;
            foreach (var (index, found) in own)
            {
                switch (found.Kind)
                {
                    case LogEventKind.Started:
                        start = [index];
                        isStarting = true;
                        break;
                    case LogEventKind.Resumed or LogEventKind.Identified or LogEventKind.LoadedNothing
                        or LogEventKind.LoadedKeys:
                        start.Add(index);
                        break;
                    case LogEventKind.Following or LogEventKind.PrimaryLost:
                        isStarting = false;
                        break;
                    case var _ when found.IsLoadFailure:
                        removed.UnionWith(isStarting ? start : [index]);
                        start.Clear();
                        break;
                }
            }
        }

        return log with { Events = log.Events.Where((_, index) => !removed.Contains(index)).ToArray() };
    }

    /// <summary>Joins such failures with the end before them, which the others may notice later, or never.</summary>
    public static List<LikelyCause> JoinWithEnds(LogFacts facts, List<LikelyCause> causes)
    {
        var joined = causes.ToList();
        foreach (var failed in causes.Where(cause => cause.Problems is [{ IsLoadFailure: true }, ..]))
        {
            var place = joined.FindIndex(end => Consistency.IsEnd(end) && end.Members.SequenceEqual(failed.Members)
                && end.Period.Until - failed.Period.Until is { } lead && lead.Duration() <= Ending
                && end.Outages.Count > 0 && end.Period.From > failed.Period.From);
            if (place >= 0)
            {
                joined[place] = Join(joined[place], failed);
                joined.Remove(failed);
            }
            else if (joined.IndexOf(failed) is >= 0 and var own)
            {
                joined[own] = WithEarlierCrash(facts, failed, failed.Problems[0].At);
            }
        }

        return joined;
    }

    /// <summary>Returns the first node with such a failure, until it starts after all.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        if (facts.Problems.FirstOf(found => found.IsLoadFailure) is not { Author: var member } first)
        {
            return null;
        }

        var restart = facts.Next(member, LogEventKind.Started, first.At);
        var lines = facts.By(member, first.At, restart?.At ?? facts.End).Where(one => one.IsLoadFailure).ToHashSet();

        // The others miss it from the end of its last process on.
        var outage = facts.Outages.LastOrDefault(one => restart is null && one.Member == member && one.IsOpen
            && facts.By(member, one.From + Ending, facts.End).All(found => found.IsLoadFailure));
        var from = outage?.From < first.At ? outage.From : first.At;
        var (file, tool) = first.Kind == LogEventKind.SnapshotUnreadable
            ? ("RDB file", "redis-check-rdb") : ("append-only file", "redis-check-aof");
        var last = lines.Max(line => line.At);
        var when = last - first.At > SameStart ? $"again and again {facts.Between(first.At, last)}"
            : $"at {facts.TimeOf(first.At)}";
        var cause = new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = $"{facts.NameOf(member)} failed to start {when}, because it could not load its {file}."
                + (from < first.At ? " It had been missed before that." : ""),
            Advice = $"The quoted line has the reason. Keep a copy of the file, and check it with {tool}. If the node "
                + "is a replica of a running primary, or a replica has taken over, it can start without the file and "
                + "copy the data. Otherwise a replica that has the keys should take over. Restore a backup only "
                + "without one: a primary that starts empty or with an older file makes its replicas drop their data.",
            IsStated = true,
            Period = new IncidentPeriod(from, restart?.At),
            For = [facts.Cite("It says so itself.", lines.Contains)],
        };
        cause = WithUnknownFormat(facts, cause, first.At);
        return new Explanation(cause, found => lines.Contains(found)
            || (found.Subject == member && found.IsFailure && found.At >= outage?.From));
    }

    /// <summary>Replaces the advice if the member of an incident has just met a format that it cannot read.</summary>
    /// <remarks>Valkey 9.1.0 cannot read a snapshot of Redis 8.8.0, neither from a file nor from its primary.</remarks>
    public static LikelyCause WithUnknownFormat(LogFacts facts, LikelyCause cause, TimeSpan at) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.SnapshotFormatUnknown), at - Ending, at + Ending)
        .FirstOf(found => found.Author == cause.Members[0]) is not { } line ? cause : cause with
        {
            Advice = "The snapshot has an unknown format: another program or a later version wrote it. Go back to "
                + "that one. A start without the file does not help while the primary sends the same format.",
            For = [new("It does not know the format.", facts.LinesOf([line])), .. cause.For],
        };

    private static LikelyCause WithEarlierCrash(LogFacts facts, LikelyCause cause, TimeSpan at)
    {
        var turn = facts.By(cause.Members[0], TimeSpan.MinValue, at)
            .LastOf(found => OwnLines.IsStartOrStop(found) || found.Kind == LogEventKind.StartFailed);
        return turn?.Kind != LogEventKind.Started || facts.Log.IsFiltered ? cause : cause with
        {
            Title = $"{cause.Title} The process before has no shutdown in the log: a crash or a kill.",
            Advice = AdviceSteps.Join(cause.Advice, StoppedProcesses.Advice),
        };
    }

    private static LikelyCause Join(LikelyCause end, LikelyCause failed) => end with
    {
        Title = $"{end.Title} {failed.Title}",
        Advice = AdviceSteps.Join(end.Advice, AdviceSteps.Under("If a start fails again:", failed.Advice)),
        From = failed.From,
        Share = end.Share + failed.Share,
        Period = end.Period with { From = failed.Period.From },
        For = [.. failed.For, .. end.For],
    };
}
