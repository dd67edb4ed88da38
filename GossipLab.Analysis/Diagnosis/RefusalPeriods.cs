namespace GossipLab.Analysis.Diagnosis;

/// <summary>Describes the refusals of commands for which the logs give no single duration.</summary>
internal static class RefusalPeriods
{
    private const int MaxListed = 10;
    private const int MinMerged = 3;

    // Members notice the same thing within this time.
    private static readonly TimeSpan SameStart = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns the end of a sentence about the time before a refusal.</summary>
    /// <remarks>Nodes refuse commands from the verdict on, but the slots of a primary are down from its end.</remarks>
    public static string DescribeTimeBefore(LogFacts facts, LogEvent refusal)
    {
        var verdict = facts.By(refusal.Author, refusal.At - Moment, refusal.At).LastOf(found => found.IsFailure);
        if (verdict is { Subject: var primary } && facts.By(primary, TimeSpan.MinValue, refusal.At)
            .LastOf(found => OwnLines.IsStartOrStop(found) || found.IsCrash) is { Kind: not LogEventKind.Started } stop
            && StaleReplicas.IsOfPrimary(facts, stop))
        {
            var end = stop.IsCrash ? "it ended" : "its shutdown began";
            var save = facts.Log.Saves.LastOf(found => found.Author == primary && found.At <= stop.At);
            var earlier = stop.Kind == LogEventKind.WriteFailed || save?.Kind == LogEventKind.SaveFailed
                ? ", and perhaps for longer, as it could not write to its disk" : "";
            return $"; the slots of {facts.NameOf(primary)} had taken no writes for "
                + $"{LogFacts.Duration(refusal.At - stop.At)} before that, since {end}{earlier}";
        }

        if (verdict is { } flag && RefusingPrimaries.FindFirstBefore(facts, flag) is { } first)
        {
            return $"; {facts.NameOf(flag.Subject)} had refused the connections of its replica for at least "
                + $"{LogFacts.Duration(refusal.At - first.At)}, so requests to it may have failed before that";
        }

        if (verdict is { Subject: var node } && FindEnd(facts, node, refusal.At) is { } ended)
        {
            // The first refused connection in a tail need not be the first of all.
            var bound = facts.Authors.Any(author => (ended - facts.Log.Members[author].First)?.Duration() <= 2 * Moment)
                ? "at least " : "";
            return $"; {facts.NameOf(node)} seems to have ended {bound}{LogFacts.Duration(refusal.At - ended)} "
                + "earlier, so requests to it may have failed before that";
        }

        return "; requests to the primary that was missed may have failed before that";
    }

    /// <summary>Returns the same for a refusal without a verdict; empty unless a primary had ended before.</summary>
    public static string DescribeRefusedReplicas(LogFacts facts, TimeSpan from) =>
        facts.Within(from - Moment, from).Any(found => found.Kind == LogEventKind.PrimaryRefused)
            ? "; a primary had refused connections before, so requests to it may have failed earlier" : "";

    /// <summary>Returns the refusals that began before the logs. A node reports only changes of its state.</summary>
    public static IEnumerable<Interruption> FindEarlier(LogFacts facts)
    {
        var ends = facts.Authors
            .Select(member => facts.By(member).FirstOf(found => MajorityLosses.IsRefusal(found) || found.Kind
                is LogEventKind.Available or LogEventKind.Started or LogEventKind.Identified or LogEventKind.Resumed))
            .OfType<LogEvent>()
            .Where(found => found.Kind == LogEventKind.Available && !ClusterCreation.IsAt(facts, found.At))
            .Where(found => !FollowsLoad(facts, found)).OrderBy(found => found.At);
        foreach (var same in LogFacts.Split(ends, SameStart).TakeLast(MaxListed))
        {
            int[] members = [.. same.Select(found => found.Author).Order()];
            var from = members.Min(member => facts.Log.Members[member].First).GetValueOrDefault();
            var first = facts.TimeOf(same[0].At);
            var last = facts.TimeOf(same[^1].At);
            var when = first == last ? last : $"times between {first} and {last}";
            yield return new Interruption(members, from, same[^1].At, IsOngoing: false)
            {
                Basis = TimeBasis.Open,
                Text = $"{facts.NamesOf(members)} refused commands until {when}, in an outage or during a start. That "
                    + "began before these logs, so its length is unknown.",
            };
        }
    }

    // A tail can begin within a start. A primary then serves 2 s after it has loaded its files.
    private static bool FollowsLoad(LogFacts facts, LogEvent served) => facts.Log.DiskLoads
        .Any(load => load.Author == served.Author && load.At <= served.At && served.At - load.At <= 2 * Moment);

    /// <summary>Returns the refusals whose process ended before they did. No line need tell when that was.</summary>
    public static IEnumerable<Interruption> FindBeforeRestarts(LogFacts facts)
    {
        var starts = facts.Authors.SelectMany(member => FindPeriods(facts, member))
            .Where(period => period.End.Kind == LogEventKind.Started).Select(period => period.Start)
            .OrderBy(found => found.At);
        foreach (var same in LogFacts.Split(starts, SameStart).TakeLast(MaxListed))
        {
            int[] members = [.. same.Select(found => found.Author).Distinct().Order()];
            var first = facts.TimeOf(same[0].At);
            var later = first == facts.TimeOf(same[^1].At) ? "" : " or later";
            var was = members.Length == 1 ? "was" : "were";
            yield return new Interruption(members, same[0].At, Until: null, IsOngoing: false)
            {
                Basis = TimeBasis.Exact,
                Text = $"{facts.NamesOf(members)} began to refuse commands at {first}{later}, and {was} restarted "
                    + "before a line ended that.",
            };
        }
    }

    /// <summary>Returns the nodes that have not served since they started. That is no change of their state.</summary>
    public static IEnumerable<Interruption> FindSinceStarts(LogFacts facts, EndState state)
    {
        var gone = state.Absent.Where(one => one.Kind is not (Absence.StillFlagged or Absence.Unreached))
            .Select(one => one.Member);
        var starts = facts.Authors.Except(gone).Where(member => !LastLines.MayBeFailed(facts, member))
            .Select(member => FindUnservedStart(facts, member)).OfType<LogEvent>().ToList();
        if (starts.Count == 0)
        {
            yield break;
        }

        int[] members = [.. starts.Select(found => found.Author)];
        var have = members.Length == 1 ? "has" : "have";
        var from = starts.Min(found => found.At);
        yield return new Interruption(members, from, Until: null, IsOngoing: true)
        {
            Basis = TimeBasis.Latest,
            Text = $"{facts.NamesOf(members)} refused commands {facts.Between(from, starts.Max(found => found.At))}, "
                + $"and {have} not reported an end of that. So it seems to be still going on"
                + $"{LastLines.AsOf(facts, members)}.",
        };
    }

    /// <summary>Returns the refusals whose node may have stood still, and then reports their end late.</summary>
    public static IEnumerable<Interruption> FindAroundSilences(LogFacts facts) => facts.Authors
        .SelectMany(member => FindAroundSilences(facts, member)).TakeLast(MaxListed);

    /// <summary>Returns the last time within a refusal in which its node was flagged and wrote nothing.</summary>
    public static LogOutage? FindSilence(LogFacts facts, LogEvent start, TimeSpan until) => facts
        .OutagesOf(start.Author).LastOrDefault(outage => !outage.IsOpen
            && outage.From > start.At + (start.Kind == LogEventKind.Unavailable ? Moment : SameStart)
            && outage.From < until - Moment && !facts.Moves.Exists(move => move.IsMeeting(outage.From))
            && !facts.By(start.Author, outage.From, Min(outage.End, until) - Moment).Any());

    /// <summary>Replaces three or more refusals that have ended, and that overlap, by one.</summary>
    public static IEnumerable<Interruption> Merge(LogFacts facts, IEnumerable<Interruption> refusals)
    {
        var byEnd = refusals.ToLookup(one => one.Until is not null);
        var chains = new List<List<Interruption>>();
        foreach (var refusal in byEnd[true].OrderBy(one => one.From))
        {
            if (chains.Count == 0 || refusal.From > chains[^1].Max(one => one.Until))
            {
                chains.Add([]);
            }

            chains[^1].Add(refusal);
        }

        return byEnd[false].Concat(chains.SelectMany(chain => chain.Count < MinMerged ? chain : [Join(facts, chain)]));
    }

    private static Interruption Join(LogFacts facts, List<Interruption> chain)
    {
        int[] members = [.. chain.SelectMany(one => one.Members).Distinct().Order()];
        var from = chain[0].From;
        var until = chain.Max(one => one.Until).GetValueOrDefault();

        // All refuse commands for a moment during each failover, which must not hide an outage of nearly all.
        var widest = chain.OrderBy(one => (one.Until - one.From > Moment, one.Members.Count, one.Until - one.From))
            .Last();
        var longest = chain.OrderBy(one => one.Until - one.From).Last();
        var rest = ReferenceEquals(longest, widest) ? "" : $" In the longest, {Describe(longest)}.";
        return new Interruption(members, from, until, IsOngoing: false)
        {
            Basis = TimeBasis.Exact,
            Text = $"{facts.NamesOf(members)} refused commands {facts.Between(from, until)}, in {chain.Count} periods "
                + $"that overlap. In one of them, {Describe(widest)}.{rest}",
        };

        string Describe(Interruption one)
        {
            var length = one.Until.GetValueOrDefault() - one.From;
            var bound = one.IsUneven ? "up to " : "";
            var most = one.UsualLength is { } usual && length - usual > SameStart
                ? $" (most for no more than {LogFacts.Duration(usual)} at a time)" : "";
            return $"{facts.NamesOf(one.Members)} refused commands for {bound}{LogFacts.Duration(length)}{most}";
        }
    }

    // A node under a new id waits until it is added, which other sentences tell.
    private static LogEvent? FindUnservedStart(LogFacts facts, int member)
    {
        var last = facts.By(member).LastOf(found => MajorityLosses.IsRefusal(found) || found.Kind
            is LogEventKind.Available or LogEventKind.Started or LogEventKind.Identified or LogEventKind.Resumed);
        if (MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
        {
            return null;
        }

        return last switch
        {
            null => facts.Log.UnservedSlots.LastOf(found => found.Author == member),
            { Kind: LogEventKind.Resumed } start when facts.End - start.At > SameStart || HasRunOn(start) => start,
            _ => null,
        };

        // A primary that takes a replica has loaded its data, and waits for only 2 s until it serves.
        bool HasRunOn(LogEvent start) => facts.Log.Members[member].Last
            - facts.Next(member, LogEventKind.ReplicaConnected, start.At)?.At > TimeSpan.FromSeconds(4);
    }

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private static IEnumerable<Interruption> FindAroundSilences(LogFacts facts, int member) =>
        from period in FindPeriods(facts, member)
        where period.End.Kind == LogEventKind.Available
        let silence = FindSilence(facts, period.Start, period.End.At)
        where silence is not null
        select new Interruption([member], period.Start.At, period.End.At, IsOngoing: false)
        {
            Basis = TimeBasis.Exact,
            Text = $"{facts.NameOf(member)} began to refuse commands at {facts.TimeOf(period.Start.At)}, and served "
                + $"again at {facts.TimeOf(period.End.At)}. It was missed at {facts.TimeOf(silence.From)}, so it may "
                + "have been cut off, or have stood still, for a part of that time.",
        };

    private static IEnumerable<(LogEvent Start, LogEvent End)> FindPeriods(LogFacts facts, int member)
    {
        LogEvent? first = null;
        foreach (var found in facts.By(member))
        {
            if (MajorityLosses.IsRefusal(found))
            {
                first ??= found;
            }
            else if (found.Kind is LogEventKind.Available or LogEventKind.Started)
            {
                if (first is { } start)
                {
                    yield return (start, found);
                }

                first = null;
            }
        }
    }

    private static TimeSpan? FindEnd(LogFacts facts, int node, TimeSpan verdict)
    {
        var lost = new LostConnections(facts);
        return facts.OutagesOf(node).Where(outage => (outage.From - verdict).Duration() <= Moment)
            .Where(lost.IsIdentified).Select(lost.FindEndOf).FirstOrDefault(end => end < verdict - Moment);
    }
}
