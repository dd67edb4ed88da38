namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds times in which the network was divided into two sides.</summary>
internal static class Partitions
{
    public const string Advice =
        "Look at this time for changes of routes, firewall rules and switches between the two sides.";

    /// <summary>What no log tells about a partition.</summary>
    public static readonly LogEvidence Limits = new("A cut in only one direction can cause the same lines. Members "
        + "can meet again a minute after a repair, so a cut can be shorter than it seems, or be several, also with "
        + "other sides. A member that ends or freezes while it is cut off may leave no line.", []);

    private const int MaxIncidents = 20;
    private const int MaxComplete = 12;
    private const int MaxInTurn = 6;
    private const int MaxFailuresOfPair = 2;
    private const int ProbesToMeet = 4;
    private const double Most = 0.8;
    private const int SecondsToRefute = 5;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(60);

    /// <summary>Returns the partition with the most failed members.</summary>
    public static Explanation? Find(LogFacts facts) => Incidents(facts)
        .Select(losses => FindIn(facts, losses, only: null)).FirstOrDefault(found => found is not null);

    // Losses with less than 90 s between them, the largest group first. With the timing of dskit a suspicion can last
    // for minutes, so it counts as a loss.
    private static IEnumerable<List<LogEvent>> Incidents(LogFacts facts)
    {
        var losses = facts.Problems.Where(found => found.IsFailure
            || (found.Kind == LogEventKind.Suspicion && facts.Log.Program.SendsOverTcp));
        return LogFacts.Split(losses.Where(found => !IsMissedLeave(facts, found)), Pause)
            .OrderByDescending(group => group.Count).Take(MaxIncidents)
            .SelectMany(group => SplitWhereHealed(facts, group) is { Count: > 1 and <= MaxInTurn } parts
                ? parts : [group]);
    }

    // Some members take a leave for a failure.
    private static bool IsMissedLeave(LogFacts facts, LogEvent loss) => facts.HasLeft(loss.Subject)
        && facts.About(loss.Subject, loss.At - Moment, loss.At + Moment)
            .Any(found => found is { Kind: LogEventKind.Left, IsForced: false, IsSecondPool: false }
                && !Removals.IsDoubtful(facts, found));

    // One partition can follow another within seconds, with other sides.
    private static List<List<LogEvent>> SplitWhereHealed(LogFacts facts, List<LogEvent> losses)
    {
        var parts = new List<List<LogEvent>>();
        var near = facts.Outages.TakeWhile(outage => outage.From <= losses[^1].At)
            .Where(outage => outage.IsOpen || outage.End >= losses[0].At - Detection).ToList();
        foreach (var part in LogFacts.Split(losses, Detection / 2).Take(MaxIncidents))
        {
            // The false reports that come with a repair are refuted at once, so a lasting one has a new cause.
            var next = near.FirstOrDefault(outage => outage.FirstFailure == part[0]
                && (outage.IsOpen || outage.End - outage.From > Detection / 2));
            var limit = next?.From > part[0].At - Detection / 3 ? next.From : part[0].At - Detection / 3;
            var isHealed = !near.Exists(outage => outage.IsFailed && outage.From <= parts.LastOrDefault()?[^1].At
                && (outage.IsOpen || outage.End >= limit));
            if (isHealed)
            {
                parts.Add([]);
            }

            parts[^1].AddRange(part);
        }

        return parts;
    }

    private static Explanation? FindIn(LogFacts facts, List<LogEvent> losses, int? only)
    {
        var to = losses[^1].At;
        var from = FindIsolation(facts, only, to) ?? Since(facts, losses[0].At);
        var events = facts.Within(from, to).Where(IsWithin).ToList();
        var suspicions = facts.Problems.FindAll(one => one.Kind == LogEventKind.Suspicion && IsWithin(one));

        // The second pool has its own port, and so faults of its own.
        if (suspicions.Exists(found => !found.IsSecondPool))
        {
            suspicions.RemoveAll(found => found.IsSecondPool);
            losses = losses.FindAll(found => !found.IsSecondPool);
        }

        // A member that returns brings false reports about the others, which these refute within seconds.
        var lasting = FindUnrefuted(facts, losses, from, to);
        var reached = events.Where(found => found.Kind == LogEventKind.ConnectionSilent)
            .Select(found => (found.Author, found.Subject)).ToHashSet();
        var side = FindSide();
        if (only is null && FindIsolated(facts, side, suspicions) is { } alone
            && losses.FindAll(found => found.Concerns(alone)) is [_, ..] own && FindIn(facts, own, alone) is { } first)
        {
            return first;
        }

        var gone = new FailuresWithinSides(facts.Log, side, suspicions, lasting);
        if (!gone.IsEmpty)
        {
            events.RemoveAll(gone.Covers);
            suspicions.RemoveAll(gone.Covers);
            lasting.RemoveAll(gone.Covers);
            side = FindSide();
        }

        // Members that meet again and again in between, or that never reached each other, have another problem.
        var connections = events.Where(found => found.Kind != LogEventKind.Suspicion && suspicions.Count > 0
            && found.At >= suspicions[0].At && found.At <= suspicions[^1].At);
        if (!IsDivided([.. connections, .. suspicions], side) || !AreLostOnce(losses, side)
            || (facts.Log.Program.SendsOverTcp && !HaveBothTimeouts(events, side))
            || HaveJustMet(facts, suspicions[0]) || IsDividedWithin(side, suspicions, lasting)
            || AreOfOneProbe(facts, suspicions) || HasLostOwnMember(facts, side, suspicions, lasting)
            || HaveMetMeanwhile(facts, side, suspicions) || PartitionSides.IsMissedFirstWithin(facts, side, events)
            || PartitionSides.IsOfTwoFaults(facts, side, suspicions, losses))
        {
            return null;
        }

        from = FindStart(facts, side, suspicions, from);
        return new Explanation(Describe(facts, side, gone, from, to), found => IsOfItsTime(found) && IsOfItsKind(found)
            && !IsOfOwnSide(found) && !gone.Unplaced.Contains(found.Subject));

        // A connection takes longer to time out than a probe, so one that fails before all probes has another cause.
        bool IsOfItsTime(LogEvent found) => found.At >= from && !(found.IsSync && found.At < suspicions[0].At)
            && (found.At <= to + Aftermath / 3 || (found.At <= to + Aftermath && IsOfEnd(found)));

        bool IsOfItsKind(LogEvent found) => !found.IsJoin && found.Concerns(only ?? found.Author)
            && (!(found.IsSecondPool || found.IsSync) || side.Contains(found.Author) != side.Contains(found.Subject))
            && found.Kind is not (LogEventKind.OnlyTcpAnswered or LogEventKind.Started);

        HashSet<int> FindSide() => only is { } member ? [member]
            : PartitionSides.Find(facts.MemberCount, suspicions.FindAll(MayCross), lasting.FindAll(MayCross));

        // No cut lies between a member and a machine that accepts its connections.
        bool MayCross(LogEvent found) => !reached.Contains((found.Author, found.Subject));

        bool IsWithin(LogEvent found) => found.At >= from && found.At <= to && found.Concerns(only ?? found.Author);

        // A partition does not explain that a member fails for good in the eyes of its own side.
        bool IsOfOwnSide(LogEvent found) => side.Contains(found.Author) == side.Contains(found.Subject)
            && facts.AllOutages.Any(outage => outage.Member == found.Subject && outage.Contains(found.At)
                && outage is { IsOpen: true, First.IsSecondPool: false, Accusers.Count: > 0 }
                && (outage.IsListening ? outage.Listers : outage.Accusers)
                    .All(witness => side.Contains(witness) == side.Contains(outage.Member)));

        // Reports from the other side arrive for a while. A lasting outage that begins later, or within a side, is
        // another incident.
        bool IsOfEnd(LogEvent found) => !facts.AllOutages.Any(outage => outage.Member == found.Subject
            && outage.Contains(found.At) && (outage.IsOpen || outage.End - outage.From > Detection / 2)
            && (outage.From > to || side.Contains(found.Author) == side.Contains(found.Subject)));
    }

    // A join takes back only the verdict of its author. Of a large cluster, not all joins are kept.
    private static List<LogEvent> FindUnrefuted(LogFacts facts, List<LogEvent> losses, TimeSpan from, TimeSpan to)
    {
        var joins = facts.Within(from, to + TimeSpan.FromSeconds(SecondsToRefute))
            .Where(found => found.Kind == LogEventKind.Joined)
            .Select(found => KeyOf(found, later: 0)).ToHashSet();
        return losses.FindAll(found =>
            !Enumerable.Range(0, SecondsToRefute).Any(later => joins.Contains(KeyOf(found, later))));

        (int, int, long) KeyOf(LogEvent found, int later) =>
            (facts.Size > MaxComplete ? -1 : found.Author, found.Subject, (long)found.At.TotalSeconds + later);
    }

    // A member that one side had missed before is cut off from all only since its own side misses it too.
    private static TimeSpan? FindIsolation(LogFacts facts, int? member, TimeSpan to) => member is null ? null : facts
        .Outages.Where(outage => outage.Member == member && !outage.First.IsSecondPool).Select(outage => outage.Next)
        .LastOrDefault(next => next is { IsWithinSide: true } && next.From <= to)?.From - Moment;

    private static TimeSpan FindStart(LogFacts facts, HashSet<int> side, List<LogEvent> suspicions, TimeSpan from)
    {
        var start = FindLastAgreement(facts, side, suspicions, from) ?? FindEarlierEnd(facts, suspicions) ?? from;
        return PartitionSides.FindLaterStart(facts, side, suspicions.FindAll(found => found.At >= start)) ?? start;
    }

    // A verdict that reaches both sides before they miss each other is about an earlier fault of a third member.
    private static TimeSpan? FindLastAgreement(
        LogFacts facts, HashSet<int> side, List<LogEvent> suspicions, TimeSpan from)
    {
        var mutual = suspicions.Where(found => side.Contains(found.Author) != side.Contains(found.Subject))
            .DistinctBy(found => side.Contains(found.Author)).Max(found => found.At);
        var verdicts = facts.Within(from, mutual - Moment).Where(found => found.IsFailure && !found.IsSecondPool);
        return verdicts.GroupBy(found => found.Subject).SelectMany(same => LogFacts.Split(same, Moment))
            .Where(same => same.DistinctBy(found => side.Contains(found.Author)).Count() == 2)
            .Max(same => (TimeSpan?)same[^1].At) + Moment;
    }

    // Members probe every second. If they miss only a silent one until well after its verdict, no cut had begun.
    private static TimeSpan? FindEarlierEnd(LogFacts facts, List<LogEvent> suspicions)
    {
        var member = suspicions[0].Subject;
        var next = suspicions.FirstOf(found => found.Subject != member)?.At - Lead;
        var verdict = facts.About(member, suspicions[0].At, suspicions[^1].At).FirstOf(found => found.IsFailure);
        var isEarlier = verdict?.At < next && !facts.Log.Members[member].HasLog && !facts.Log.Program.SendsOverTcp
            && suspicions.TrueForAll(found => found.Subject != member || found.At < next);
        return isEarlier ? next : null;
    }

    // Each side loses the other, and not again and again.
    private static bool AreLostOnce(List<LogEvent> losses, HashSet<int> side)
    {
        var across = losses.FindAll(found => side.Contains(found.Author) != side.Contains(found.Subject));
        return across.DistinctBy(found => side.Contains(found.Author)).Count() == 2
            && across.Where(found => found.IsFailure).CountBy(found => (found.Kind, found.Author, found.Subject))
                .All(one => one.Value <= MaxFailuresOfPair);
    }

    // The suspicions that lead to a failure, but not those of a fault that had ended before.
    private static TimeSpan Since(LogFacts facts, TimeSpan failure) => facts.Outages
        .TakeWhile(outage => outage.From < failure)
        .Where(outage => outage is { IsFailed: true, IsOpen: false } or { IsOpen: false, ReturnedAt: not null })
        .Where(outage => outage.End < failure - Detection / 3)
        .Select(outage => outage.End).Append(failure - Detection).Max();

    // Members of the smaller side that miss each other too are each cut off. Returns the first of them.
    private static int? FindIsolated(LogFacts facts, HashSet<int> side, List<LogEvent> suspicions)
    {
        if (facts.Size > MaxIncidents)
        {
            return null;
        }

        var pairs = suspicions.Select(found => (found.Author, found.Subject)).ToHashSet();
        var isSplit = pairs.Any(pair => side.Contains(pair.Author) == side.Contains(pair.Subject));
        if (!isSplit)
        {
            return null;
        }

        // One that is cut off never learns of those that join later.
        var size = Math.Min(facts.Size, facts.Sizes.At(suspicions[0].At));
        return suspicions.Select(found => found.Subject).Distinct().Cast<int?>()
            .FirstOrDefault(member => pairs.Count(pair => pair.Author == member) > size / 2
                && pairs.Count(pair => pair.Subject == member) >= size / 2
                && IsMissedAtOnce(member!.Value, suspicions) && IsMissedByAll(facts, member.Value, suspicions)
                && MissesAll(facts, member.Value, suspicions));
    }

    // One that begins to miss a member much later than the others has reached it in between: two partitions overlap.
    private static bool IsMissedAtOnce(int member, List<LogEvent> suspicions)
    {
        var firsts = suspicions.Where(found => found.Subject == member && !found.IsSecondPool)
            .DistinctBy(found => found.Author).ToList();
        return firsts.Count == 0 || firsts[^1].At - firsts[0].At <= 2 * Detection / 3;
    }

    // One that is active in that time and never misses a member is on its side.
    private static bool IsMissedByAll(LogFacts facts, int member, List<LogEvent> suspicions)
    {
        var missing = facts.About(member, suspicions[0].At, suspicions[^1].At + Detection)
            .Where(found => found.IsFailure || found.IsReconnect || found.Kind == LogEventKind.Suspicion)
            .Select(found => found.Author);
        return !suspicions.Select(found => found.Author).Except(missing).Any(other => other != member);
    }

    // One that the others miss, and this member never does, is on its side, unless it misses this member.
    private static bool MissesAll(LogFacts facts, int member, List<LogEvent> suspicions)
    {
        var missed = facts.By(member, TimeSpan.MinValue, suspicions[^1].At + Detection)
            .Where(found => found.IsFailure || found.Kind == LogEventKind.Suspicion).Select(found => found.Subject);
        var listed = facts.Within(suspicions[0].At, suspicions[^1].At).Where(found => found.IsFailure)
            .IntersectBy(suspicions.Select(found => found.Author), found => found.Subject);
        var accusers = suspicions.Where(found => found.Subject == member).Select(found => found.Author);
        return suspicions.Concat(listed).Select(found => found.Subject).Except(missed).Except(accusers)
            .All(other => other == member);
    }

    // Two members that miss each other until one declares the other failed are not on one side.
    private static bool IsDividedWithin(HashSet<int> side, List<LogEvent> suspicions, List<LogEvent> losses)
    {
        var pairs = suspicions.Select(found => (found.Author, found.Subject)).ToHashSet();
        return losses.Exists(found => found.IsFailure && side.Contains(found.Author) == side.Contains(found.Subject)
            && pairs.Contains((found.Author, found.Subject)) && pairs.Contains((found.Subject, found.Author)));
    }

    // A verdict on a member that runs, at the start of a cut, comes from the other side.
    private static bool HasLostOwnMember(
        LogFacts facts, HashSet<int> side, List<LogEvent> suspicions, List<LogEvent> losses) => losses.Exists(loss =>
        loss.IsFailure && side.Contains(loss.Author) && side.Contains(loss.Subject) && loss.Author != loss.Subject
        && loss.At - suspicions[0].At <= Detection / 2
        && !facts.By(loss.Author, loss.At, facts.End)
            .Any(found => found.Kind == LogEventKind.Joined && found.Subject == loss.Subject)
        && suspicions.Exists(found => found.Author == loss.Subject && found.At > loss.At + Lead));

    // If only one side cannot connect, both suspect each other all the same, because each answer is a connection.
    private static bool HaveBothTimeouts(List<LogEvent> events, HashSet<int> side) =>
        events.Where(found => found is { Kind: LogEventKind.ConnectionTimeout, IsJoin: false })
            .DistinctBy(found => side.Contains(found.Author)).Count() == 2;

    private static bool HaveJustMet(LogFacts facts, LogEvent suspicion) =>
        facts.By(suspicion.Author, suspicion.At - ProbesToMeet * facts.ProbeInterval, suspicion.At)
            .Any(found => found.Kind == LogEventKind.Joined && found.Subject == suspicion.Subject);

    // One probe of each member does not tell whom else it would have missed.
    private static bool AreOfOneProbe(LogFacts facts, List<LogEvent> suspicions) =>
        suspicions[^1].At - suspicions[0].At < facts.ProbeInterval;

    // A member that meets one of the other side, and then misses nobody for long, had other sides in between.
    private static bool HaveMetMeanwhile(LogFacts facts, HashSet<int> side, List<LogEvent> suspicions)
    {
        var missed = suspicions.ToLookup(found => found.Author, found => found.At);
        return facts.Within(suspicions[0].At + Moment, suspicions[^1].At)
            .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })
            .Where(join => side.Contains(join.Author) != side.Contains(join.Subject))
            .Any(join => missed[join.Author].FirstOrDefault(at => at > join.At) > join.At + Detection / 2);
    }

    // Both sides suspect each other, nobody misses a member of its own side, and no connection is accepted across.
    // Only suspicions count: they come from a member's own pings, while failures are often learned from others.
    private static bool IsDivided(List<LogEvent> events, HashSet<int> side)
    {
        var inward = 0;
        var outward = 0;
        var within = 0;
        var connected = 0;
        foreach (var found in events)
        {
            var isAcross = side.Contains(found.Author) != side.Contains(found.Subject);
            switch (found.Kind)
            {
                case LogEventKind.ConnectionSilent or LogEventKind.OnlyTcpAnswered when isAcross:
                    connected++;
                    break;
                case LogEventKind.Suspicion when !isAcross:
                    within++;
                    break;
                case LogEventKind.Suspicion when side.Contains(found.Subject):
                    inward++;
                    break;
                case LogEventKind.Suspicion:
                    outward++;
                    break;
            }
        }

        var across = inward + outward;
        return inward > 0 && outward > 0 && across >= Most * (across + within) && connected < (1 - Most) * across;
    }

    // The larger side loses these at the same time as a single member, which does not miss them then.
    private static IEnumerable<int> FindLostTogether(LogFacts facts, int[] smaller, TimeSpan from)
    {
        if (smaller is not [var alone] || facts.OutagesOf(alone).FirstOrDefault(one => one.To >= from) is not { } cut)
        {
            return [];
        }

        var missed = facts.By(alone, TimeSpan.MinValue, cut.From + Detection / 2)
            .Where(found => found.At >= from && (found.IsFailure || found.Kind == LogEventKind.Suspicion))
            .Select(found => found.Subject);
        return facts.AllOutages.Where(outage => outage is { IsFailed: true, First.IsSecondPool: false })
            .Where(outage => outage.First.Author != alone && (outage.From - cut.From).Duration() <= Detection / 3)
            .Select(outage => outage.Member).Except(missed.Append(alone));
    }

    // A verdict seconds before the first suspicion can be about an earlier fault, on either side.
    private static IEnumerable<int> FindLostFirst(LogFacts facts, List<LogEvent> problems)
    {
        var first = problems.FirstOf(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })?.At;
        return problems.Where(found => found is { IsFailure: true, IsSecondPool: false } && found.At < first - Lead)
            .Select(found => found.Subject).Where(member => !facts.Log.Members[member].HasLog);
    }

    // A member that an earlier fault still keeps out has verdicts of that time, which tell nothing about its side.
    private static IEnumerable<int> FindStillFailed(LogFacts facts, List<LogEvent> problems)
    {
        var suspicions = problems.FindAll(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false });
        return suspicions is not [var first, ..] ? [] : facts.AllOutages.Except(facts.Outages)
            .Where(outage => outage is { IsFailed: true, IsOpen: false, First.IsSecondPool: false })
            .Where(outage => outage.From < first.At - Detection / 3 && outage.End > first.At)
            .Where(outage => facts.By(outage.Member, outage.From + Lead, first.At).Any())
            .Select(outage => outage.Member).Except(MembersOf(suspicions));
    }

    // The smaller side cannot have learned of these through the larger one: they join before the two meet again.
    private static int[] FindCompanions(LogFacts facts, int[] smaller, int[] larger, List<LogEvent> problems)
    {
        var side = smaller.ToHashSet();
        var across = problems.FindAll(found => (found.IsFailure || found.Kind == LogEventKind.Suspicion)
            && side.Contains(found.Author) != side.Contains(found.Subject));
        if (across.Count == 0)
        {
            return [];
        }

        var opponents = MembersOf(across).Except(side).ToHashSet();
        var joins = facts.Within(across[0].At, facts.End)
            .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }).ToList();
        var metAt = joins.FirstOf(found => (side.Contains(found.Author) && opponents.Contains(found.Subject))
            || (opponents.Contains(found.Author) && side.Contains(found.Subject)))?.At ?? TimeSpan.MaxValue;
        var early = joins.FindAll(found => found.At < metAt - TimeSpan.FromSeconds(SecondsToRefute));
        var own = early.Where(found => side.Contains(found.Author)).Select(found => found.Subject);

        // One that starts just after the repair joins both sides.
        var shared = early.Where(found => opponents.Contains(found.Author)).Select(found => found.Subject);
        return [.. larger.Intersect(own).Except(shared)];
    }

    // Members that join during the cut can make the other side the smaller one.
    private static (int[] Smaller, int[] Larger) WithCompanions(
        LogFacts facts, int[] smaller, int[] larger, List<LogEvent> problems)
    {
        var companions = facts.Log.Program.ReportsProbes ? FindCompanions(facts, smaller, larger, problems) : [];
        int[] grown = [.. smaller.Concat(companions).Order()];
        int[] rest = [.. larger.Except(companions)];
        return rest.Length > 0 && rest.Length < grown.Length ? (rest, grown) : (smaller, larger);
    }

    // No line tells the side of a member that was down all the time.
    private static IEnumerable<int> FindDown(LogFacts facts, List<LogEvent> problems, TimeSpan from, TimeSpan to) =>
        facts.AllOutages.Except(facts.Outages).Where(outage => outage.IsFailed && outage.Contains(to))
            .Select(outage => outage.Member).Concat(Enumerable.Range(0, facts.MemberCount).Where(facts.HasLeft))
            .Except(MembersOf(problems)).Concat(PartitionSides.FindLostBefore(facts, from, to));

    private static HashSet<int> MembersOf(List<LogEvent> events) =>
        [.. events.SelectMany(found => new[] { found.Author, found.Subject })];

    private static LikelyCause Describe(
        LogFacts facts, HashSet<int> lost, FailuresWithinSides gone, TimeSpan from, TimeSpan to)
    {
        var problems = facts.Problems.FindAll(found => found.At >= from && found.At <= to);
        var stillFailed = FindStillFailed(facts, problems).Except(lost).ToList();
        problems.RemoveAll(found => stillFailed.Exists(found.Concerns));
        int[] side = [.. lost.Order()];
        var down = FindDown(facts, problems, from, to).Concat(gone.Unplaced);
        var repair = facts.Outages.Where(outage => outage.From >= from && outage.From <= to)
            .Select(outage => outage.IsOpen ? facts.End : outage.End).Append(to).Max();
        var others = Enumerable.Range(0, facts.MemberCount).Except(side).Except(down)
            .Where(member => !LogCoverage.JoinsAfter(facts, member, repair)).ToArray();

        // Of equal sides, one that a member joins after its restart is the larger one.
        if (side.Length == others.Length && facts.Log.Program.ReportsProbes)
        {
            int[] away = [.. down.Except(side).Distinct()];
            var joined = FindCompanions(facts, side, away, problems);
            others = [.. others.Union(FindCompanions(facts, others, away, problems).Except(joined)).Order()];
            side = [.. side.Union(joined).Order()];
        }

        (side, others) = gone.WithEnded(facts, side, others);
        int[] idle = side.Length == others.Length ? [.. PartitionSides.FindBystanders(facts, lost, problems)] : [];
        var isSmaller = PartitionSides.IsSmaller(facts, [.. side.Except(idle)], [.. others.Except(idle)]);
        var (smaller, larger) = isSmaller
            ? WithCompanions(facts, side, others, problems) : WithCompanions(facts, others, side, problems);
        var inSmaller = smaller.ToHashSet();
        var first = FindLostFirst(facts, problems).Intersect(larger);
        int[] doubted =
        [
            .. FindLostTogether(facts, smaller, from), .. first, .. gone.LostApart, .. stillFailed,
            .. PartitionSides.FindExcluded(facts, larger, from), .. PartitionSides.FindUnprobed(smaller, problems),
            .. larger.Where(member => PartitionSides.HangsAcross(facts, member, smaller, from, to)),
            .. PartitionSides.FindUnreturned(facts, inSmaller, problems),
            .. PartitionSides.FindUnproved(facts, smaller, larger, problems),
            .. PartitionSides.FindBystanders(facts, inSmaller, problems),
            .. PartitionSides.FindContradicted(facts, inSmaller, from, to),
            .. PartitionSides.FindMet(facts, smaller, from, to).Intersect(gone.Unplaced),
            .. PartialPartitions.FindPossibleBridges(facts, inSmaller, larger, problems),
        ];
        var companions = FindCompanions(facts, smaller, [.. larger.Union(down).Except(smaller)], problems);
        var unlinked = PartitionSides.FindUnlinked(facts, inSmaller, problems, doubted);
        var opposed = PartitionSides.FindOpposed(facts, smaller, larger, problems);
        int[] unknown = [.. doubted.Concat(unlinked).Except(companions).Except(opposed).Order()];
        return new LikelyCause(FaultKind.Partition, smaller)
        {
            Title = PartitionSides.Describe(facts, smaller, larger, companions, unknown),
            IsAlone = PartitionSides.IsAlone(facts, smaller, larger, companions, unknown),
            LargerSide = [.. larger.Except(unknown).Except(companions)],
            Unplaced = unknown,
            Advice = Advice,
            Majority = PartitionSides.FindMajority(facts, smaller, larger, unknown),

            // TCP connections show whether a machine can be reached. Without them, only the figures can.
            Rivals = facts.Log.Program.Options.UseStreamPing || facts.Log.Program.SendsOverTcp
                ? [] : [FaultKind.OverloadedMember, FaultKind.PacketLoss],
            For =
            [
                facts.Cite($"{AccusersIn(larger, toSmaller: true)} got no answer from the other side.",
                    found => IsFrom(found, toSmaller: true)),
                facts.Cite($"{AccusersIn(smaller, toSmaller: false)} got none either, so the processes were running.",
                    found => IsFrom(found, toSmaller: false)),
            ],
            Against = [Limits],
        };

        string AccusersIn(int[] members, bool toSmaller)
        {
            int[] accusers = [.. members.Where(one => facts.By(one, from, to).Any(found => IsFrom(found, toSmaller)))];
            return facts.NamesOf(accusers.Length > 0 ? accusers : members);
        }

        bool IsFrom(LogEvent found, bool toSmaller) => found.Kind == LogEventKind.Suspicion && found.At >= from
            && found.At <= to && inSmaller.Contains(found.Subject) == toSmaller
            && inSmaller.Contains(found.Author) != toSmaller;
    }
}
