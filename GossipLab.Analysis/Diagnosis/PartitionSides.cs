namespace GossipLab.Analysis.Diagnosis;

/// <summary>Divides members into two sides so that most accusations cross between them, in linear time.</summary>
internal static class PartitionSides
{
    private const string OnOtherSide = "on the other.";

    // A suspicion that nobody confirms ends with a verdict within this time.
    private const int ProbesToVerdict = 40;

    // A member that is cut off probes less often, and reports a miss at least this often.
    private const int ProbesToNextMiss = 10;

    // A suspicion comes from a member's own ping. A failure is often learned from others, and can be false.
    private const int SuspicionWeight = 1_000;
    private const int Rounds = 5;

    // From the first suspicion of a member that has ended until the verdict of most others.
    private static readonly TimeSpan Agreement = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether the losses are too far apart for one cut, or of no member that ran.</summary>
    public static bool IsOfTwoFaults(
        LogFacts facts, HashSet<int> side, List<LogEvent> suspicions, List<LogEvent> losses) =>
        IsLostLongAfterItsLogs(facts, side, losses) || MissesOthersLongAfter(facts, side, suspicions)
        || !suspicions.Concat(losses).Any(found => IsOfRunningMember(facts, found) || IsMutual(facts, found));

    /// <summary>Returns when a running member is first missed, if a cut begins long before that; or null.</summary>
    /// <remarks>Those that were missed earlier may have ended.</remarks>
    public static TimeSpan? FindProvedStart(LogFacts facts, LikelyCause cut, TimeSpan from)
    {
        if (cut.Kind != FaultKind.Partition || facts.Log.Program is not { ReportsProbes: true, SendsOverTcp: false })
        {
            return null;
        }

        var proved = cut.Problems.FirstOf(found => IsOfRunningMember(facts, found))?.At;

        // In a large cluster, it takes long until a probe hits one of the few members with a log.
        var bySide = cut.Problems.Where(found => found.Kind == LogEventKind.Suspicion && found.At < proved)
            .ToLookup(found => cut.Members.Contains(found.Author));
        var isWide = MassFailures.AreMany(bySide[true]) && MassFailures.AreMany(bySide[false]);
        return proved > from + 2 * Agreement && !isWide ? proved : null;
    }

    /// <summary>Returns whether a member hangs: it is silent, and its machine is reached from the other side.</summary>
    public static bool HangsAcross(LogFacts facts, int member, IReadOnlyList<int> other, TimeSpan from, TimeSpan to) =>
        !other.Contains(member) && !facts.By(member, from, to).Any()
        && facts.About(member, from - facts.ProbeInterval, to).Any(found =>
            found is { Kind: LogEventKind.ConnectionSilent, IsSync: false } && other.Contains(found.Author));

    /// <summary>Returns the members of a side that only report a verdict, which can be of an earlier cut.</summary>
    public static IEnumerable<int> FindUnprobed(int[] side, List<LogEvent> problems) => side
        .Intersect(problems.Select(found => found.Author))
        .Except(problems.Where(found => !found.IsFailure).Select(found => found.Author))
        .Except(problems.Select(found => found.Subject));

    /// <summary>Returns the members without a log whose side does not follow from who misses them.</summary>
    public static IEnumerable<int> FindUnproved(LogFacts facts, int[] smaller, int[] larger, List<LogEvent> problems)
    {
        var side = smaller.ToHashSet();
        var reports = problems.ToLookup(found => found.Subject);
        var probing = problems.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Select(found => side.Contains(found.Author)).ToHashSet();
        return smaller.Concat(larger).Where(member => !facts.Log.Members[member].HasLog && !IsProved(member));

        bool IsProved(int member)
        {
            var across = reports[member].Where(found => !IsWithin(found)).ToList();
            if (across is not [var first, ..])
            {
                return false;
            }

            // A repair carries each verdict to both sides. One without any failed probe can be of another fault.
            if (across.TrueForAll(found => found.IsFailure)
                && (reports[member].Any(IsWithin) || !probing.Contains(side.Contains(first.Author))))
            {
                return false;
            }

            return IsCoveredByItsSide(first) && (IsKeptByItsSide(first) || IsKeptByItsSide(across[^1]));
        }

        // Logs that begin later can lack the verdict of the smaller side.
        bool IsCoveredByItsSide(LogEvent report) => !side.Contains(report.Subject)
            || !(smaller.Min(member => facts.Log.Members[member].First) > report.At + Agreement);

        // A member that both sides have lost can be on either.
        bool IsKeptByItsSide(LogEvent report) => facts.About(report.Subject, TimeSpan.MinValue, report.At + Agreement)
            .LastOf(found => found is { IsAnnouncement: true, IsSecondPool: false } && IsWithin(found))
            is null or { Kind: LogEventKind.Joined };

        bool IsWithin(LogEvent found) => side.Contains(found.Author) == side.Contains(found.Subject);
    }

    /// <summary>Returns the members that nobody misses, and that miss only those which both sides miss.</summary>
    public static IEnumerable<int> FindBystanders(LogFacts facts, HashSet<int> side, List<LogEvent> problems)
    {
        var near = problems is [var first, ..] ? facts.Within(first.At, problems[^1].At + Agreement) : [];
        var shared = near.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => side.Contains(found.Author) == side.Contains(found.Subject))
            .Select(found => found.Subject).ToHashSet();
        return problems.GroupBy(found => found.Author).Where(own => own.All(found => shared.Contains(found.Subject)))
            .Where(own => !own.Any(found => found.IsFailure))
            .Select(own => own.Key).Except(problems.Select(found => found.Subject));
    }

    /// <summary>Returns the members of a side that miss only its own members, while these miss the other.</summary>
    /// <remarks>Such a member can have ended on the other side, soon after the cut began.</remarks>
    public static IEnumerable<int> FindContradicted(LogFacts facts, HashSet<int> side, TimeSpan from, TimeSpan to)
    {
        return side.Where(member => !ProbesAcross(member, from, to) && MissesOf(member, from, to).Any(miss =>
            ProbesAcross(miss.Subject, from, miss.At) && ProbesAcross(miss.Subject, miss.At, to)));

        bool ProbesAcross(int member, TimeSpan start, TimeSpan end) =>
            MissesOf(member, start, end).Any(miss => !side.Contains(miss.Subject));

        IEnumerable<LogEvent> MissesOf(int member, TimeSpan start, TimeSpan end) => facts.By(member, start, end)
            .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false });
    }

    /// <summary>Returns the members that no chain of accusations across a cut links to most of the others.</summary>
    /// <remarks>Such a pair can lie either way across it.</remarks>
    public static IEnumerable<int> FindUnlinked(
        LogFacts facts, HashSet<int> side, IEnumerable<LogEvent> problems, int[] unplaced)
    {
        var across = problems.Where(found => found.IsFailure || found.Kind == LogEventKind.Suspicion)
            .Where(found => side.Contains(found.Author) != side.Contains(found.Subject))
            .Where(found => !unplaced.Contains(found.Subject)).ToList();
        var groups = DisjointSets.Of(facts.Log, across);
        return across.SelectMany(found => new[] { found.Author, found.Subject }).Distinct().GroupBy(groups.RootOf)
            .OrderByDescending(group => group.Count()).Skip(1).SelectMany(group => group);
    }

    /// <summary>Returns the members that a side has met within a time, after it first missed one.</summary>
    public static IEnumerable<int> FindMet(LogFacts facts, int[] side, TimeSpan from, TimeSpan to) => side
        .SelectMany(member => facts.By(member, from, to).SkipWhile(found => found.Kind != LogEventKind.Suspicion))
        .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }).Select(found => found.Subject);

    /// <summary>Returns the members of a side that it had lost for good before a cut, and so did not probe.</summary>
    public static IEnumerable<int> FindExcluded(LogFacts facts, int[] side, TimeSpan from) => side.Where(member =>
        facts.OutagesOf(member).Any(outage => outage is { IsOpen: true, First.IsSecondPool: false }
            && outage.FirstFailure?.At < from && outage.Listers.Overlaps(side))
        && !facts.About(member, from, facts.End).Any(found => found.Kind == LogEventKind.Suspicion));

    /// <summary>Returns the members of a side that the other had lost long before it first missed the rest.</summary>
    /// <remarks>They have yet to return from an earlier fault, and miss the others wherever they are.</remarks>
    public static int[] FindUnreturned(LogFacts facts, HashSet<int> side, IEnumerable<LogEvent> problems)
    {
        var probes = problems.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => side.Contains(found.Subject) && !side.Contains(found.Author)).ToList();
        if (probes is not [var first, ..])
        {
            return [];
        }

        var limit = first.At - ProbesToVerdict * facts.ProbeInterval;
        return [.. side.Except(probes.Select(found => found.Subject)).Where(IsLostEarlier).Order()];

        bool IsLostEarlier(int member) => facts.OutagesOf(member).Any(outage => !outage.First.IsSecondPool
                && outage.FirstFailure?.At < limit && outage.Contains(first.At) && !outage.Listers.IsSubsetOf(side))
            && !facts.By(member, limit, facts.End).Any(found =>
                found.Kind == LogEventKind.Joined && found.Subject != member && side.Contains(found.Subject));
    }

    /// <summary>Returns when a cut begins if the first suspicions are those of such members; otherwise null.</summary>
    public static TimeSpan? FindLaterStart(LogFacts facts, HashSet<int> side, List<LogEvent> suspicions)
    {
        var unreturned = FindUnreturned(facts, side, suspicions);
        return unreturned.Length == 0 || !unreturned.Contains(suspicions[0].Author)
            ? null : suspicions.FirstOf(found => !unreturned.Contains(found.Author))?.At;
    }

    /// <summary>Returns a partition with only the members that its title puts on the smaller side.</summary>
    public static LikelyCause WithoutUnplaced(LikelyCause cut)
    {
        int[] placed = [.. cut.Members.Except(cut.Unplaced)];
        if (placed.Length == 0 || placed.Length == cut.Members.Count)
        {
            return cut;
        }

        var narrowed = cut with { Members = placed, Returned = [.. cut.Returned.Intersect(placed)] };
        return cut.Affected.Count > 0 && narrowed.Affected.Count == 0
            ? narrowed with { Period = cut.Period with { LastSeen = cut.To } } : narrowed;
    }

    /// <summary>Returns the members that had failed for good before a cut, and miss nobody in it.</summary>
    public static IEnumerable<int> FindLostBefore(LogFacts facts, TimeSpan from, TimeSpan to) => facts.AllOutages
        .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false } && outage.FirstFailure?.At < from
            && !facts.By(outage.Member, from, to).Any(found => found.Kind == LogEventKind.Suspicion))
        .Select(outage => outage.Member);

    /// <summary>Returns the side that can go on: that with most servers, or else that with more members.</summary>
    public static PartitionSide FindMajority(LogFacts facts, int[] smaller, int[] larger, int[] unplaced)
    {
        int[] placed = [.. larger.Except(unplaced)];
        var lead = placed.Length - smaller.Union(unplaced).Count();

        // A member without a log that one side misses can also have ended.
        var isClose = (unplaced.Length > 0 && lead < 0)
            || (lead <= 1 && placed.Except(facts.Authors).Any() && facts.Log.Program.ReportsProbes);
        if (isClose && !RaftServers.HaveMajority(facts, placed)
            && !RaftServers.HaveMajority(facts, smaller.Except(unplaced)))
        {
            return PartitionSide.Unknown;
        }

        if (RaftServers.HaveMajority(facts, smaller))
        {
            return PartitionSide.Named;
        }

        return larger.Length > smaller.Length || RaftServers.HaveMajority(facts, larger)
            ? PartitionSide.Other : PartitionSide.Neither;
    }

    /// <summary>Returns whether a side counts as cut off. Of equal ones, it is that without most servers.</summary>
    public static bool IsSmaller(LogFacts facts, int[] side, int[] others)
    {
        if (side.Length != others.Length)
        {
            return side.Length < others.Length;
        }

        return RaftServers.HaveMajority(facts, others) || (!RaftServers.HaveMajority(facts, side) && side is [0, ..]);
    }

    /// <summary>Returns whether a side has lost one of its members without a log before the others miss it.</summary>
    public static bool IsMissedFirstWithin(LogFacts facts, HashSet<int> side, List<LogEvent> events) => events
        .Where(found => !found.IsSecondPool && (found.IsFailure || found.Kind == LogEventKind.Suspicion))
        .DistinctBy(found => found.Subject).Where(first => first.IsFailure && side.Contains(first.Author))
        .Any(first => side.Contains(first.Subject) && !facts.Log.Members[first.Subject].HasLog);

    /// <summary>Returns those of the larger side that miss all of the smaller, and only these miss them.</summary>
    public static IEnumerable<int> FindOpposed(LogFacts facts, int[] smaller, int[] larger, List<LogEvent> problems)
    {
        var pairs = problems.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Select(found => (found.Author, found.Subject)).ToHashSet();
        return larger.Where(member => smaller.Length > 0 && facts.Log.Members[member].HasLog
            && smaller.All(other => pairs.Contains((member, other)) && pairs.Contains((other, member)))
            && !larger.Any(own => pairs.Contains((own, member))));
    }

    /// <summary>Returns whether the smaller side is one member, and no other can be with it.</summary>
    public static bool IsAlone(LogFacts facts, int[] smaller, int[] larger, int[] companions, int[] unknown)
    {
        // A failed member without a log can run on either side.
        var unseen = facts.AllOutages.Where(outage => outage.IsOpen && !facts.Log.Members[outage.Member].HasFile)
            .Select(outage => outage.Member).Except(smaller).Except(larger);
        return smaller.Length == 1 && unknown.Length == 0 && companions.Length == 0 && !unseen.Any();
    }

    /// <summary>Returns the sentences that name the sides.</summary>
    public static string Describe(LogFacts facts, int[] smaller, int[] larger, int[] companions, int[] unknown)
    {
        if (IsAlone(facts, smaller, larger, companions, unknown))
        {
            return DescribeAlone(facts, smaller[0]);
        }

        var one = NamesOf([.. smaller.Except(unknown)]);
        var other = NamesOf([.. larger.Except(unknown).Except(companions)]);
        var rest = unknown.Length == 0 ? "" : $" No known line tells the side of {facts.NamesOf(unknown)}.";
        var joined = companions.Length == 0 ? "" : $" {facts.NamesOf(companions)} joined the side of {one} meanwhile.";
        return $"The network was divided: {one} on one side, {other} {OnOtherSide}{joined}{rest}"
            + DescribeUnseen(facts, smaller.Except(unknown).Except(companions));

        string NamesOf(int[] members) => members.Length == 0 ? "some members" : facts.NamesOf(members);
    }

    /// <summary>Adds to a partition that its smaller side may be several, if one there has missed another.</summary>
    public static LikelyCause WithInnerCut(LogFacts facts, LikelyCause cut)
    {
        if (cut is not { Kind: FaultKind.Partition, Members.Count: > 1 } || cut.Majority == PartitionSide.Named)
        {
            return cut;
        }

        var larger = facts.Authors.Except(cut.Members).ToHashSet();
        var inner = facts.Within(cut.From, cut.To).FirstOf(found =>
            found is { Kind: LogEventKind.Suspicion, IsSecondPool: false } && cut.Members.Contains(found.Author)
            && Probes(found.Subject, found.At - facts.ProbeInterval, found.At)
            && Probes(found.Subject, found.At, found.At + ProbesToNextMiss * facts.ProbeInterval));
        return inner is not { } miss ? cut : cut with
        {
            Title = $"{cut.Title} {facts.NameOf(miss.Author)} also missed {facts.NameOf(miss.Subject)}, which still "
                + "ran, so each may have lost its own link.",
        };

        // It was neither frozen nor down while it was probed, and it was cut off from the larger side too.
        bool Probes(int member, TimeSpan from, TimeSpan to) => facts.By(member, from, to).Any(found =>
            found.Kind == LogEventKind.Suspicion && !larger.Contains(member) && larger.Contains(found.Subject));
    }

    /// <summary>Takes back that a member was alone if another was cut off too, and neither missed the other.</summary>
    public static LikelyCause WithSharedSide(LogFacts facts, List<LikelyCause> causes, LikelyCause cut)
    {
        if (cut is not { IsAlone: true, Members: [var member] } || !facts.Log.Program.ReportsProbes
            || causes.Find(other => other.IsAlone && other.Members[0] != member && AreClose(other)) is not { } twin)
        {
            return cut;
        }

        var shared = $"{facts.NameOf(member)} was cut off, perhaps together with {facts.NamesOf(twin.Members)}.";
        var title = cut.Title.Replace(DescribeAlone(facts, member), shared, StringComparison.Ordinal);
        return cut with { Title = title, IsAlone = false };

        bool AreClose(LikelyCause other)
        {
            var from = new[] { cut.From, other.From }.Max() + Agreement;
            var to = new[] { cut.To, other.To }.Min();
            return to - from > ProbesToNextMiss * facts.ProbeInterval
                && !Misses(member, other.Members[0], from, to) && !Misses(other.Members[0], member, from, to);
        }

        // Nobody probes a member that it has already listed as failed.
        bool Misses(int author, int subject, TimeSpan from, TimeSpan to) => facts.By(author, TimeSpan.MinValue, to)
            .LastOf(found => found.Subject == subject && !found.IsSecondPool
                && (found.IsAnnouncement || (found.Kind == LogEventKind.Suspicion && found.At >= from)))
            is { Kind: not LogEventKind.Joined };
    }

    /// <summary>Takes back that the larger side was one, if another partition divides it at the same time.</summary>
    public static LikelyCause WithDividedSide(List<LikelyCause> causes, LikelyCause cut)
    {
        var isDivided = causes.Exists(other => other.From + Agreement < cut.To && cut.From + Agreement < other.To
            && other.Members.Except(other.Unplaced).Intersect(cut.LargerSide).Any()
            && other.LargerSide.Intersect(cut.LargerSide).Any());
        const string Divided = "beyond the cut, where another one divided them too.";
        return isDivided ? cut with { Title = cut.Title.Replace(OnOtherSide, Divided, StringComparison.Ordinal) } : cut;
    }

    /// <summary>Returns the reservation for members of the smaller side that no log shows running; or "".</summary>
    public static string DescribeUnseen(LogFacts facts, IEnumerable<int> side)
    {
        int[] unseen =
        [
            .. side.Where(member => !facts.Log.Members[member].HasLog)
                .Where(member => facts.OutagesOf(member).Any(outage => outage.IsOpen)),
        ];
        return unseen.Length == 0 ? "" : " A member without a log can also have ended at about that time, on either "
            + $"side: {facts.NamesOf(unseen)}.";
    }

    /// <summary>Returns the smaller side. Members that no accusation concerns belong to the other.</summary>
    public static HashSet<int> Find(int memberCount, List<LogEvent> suspicions, List<LogEvent> failures)
    {
        var opponents = suspicions.Concat(failures).Where(found => found.Author != found.Subject)
            .SelectMany(found => new[] { found, found with { Author = found.Subject, Subject = found.Author } })
            .ToLookup(found => found.Author,
                found => (Other: found.Subject, Weight: found.IsFailure ? 1 : SuspicionWeight));
        var sides = new int[memberCount]; // 1, -1, or 0 if unknown.
        var order = new List<int>();

        // The member with the strongest evidence is placed next.
        var waiting = new PriorityQueue<int, (long, int)>();
        var votes = new long[memberCount];
        waiting.EnqueueRange(opponents.OrderByDescending(own => own.Sum(one => (long)one.Weight)).ThenBy(own => own.Key)
            .Take(1).Select(own => (own.Key, (0L, own.Key))));
        while (waiting.TryDequeue(out var member, out _))
        {
            if (sides[member] == 0)
            {
                sides[member] = votes[member] >= 0 ? 1 : -1;
                order.Add(member);
                foreach (var (other, weight) in opponents[member].Where(one => sides[one.Other] == 0))
                {
                    votes[other] -= sides[member] * weight;
                    waiting.Enqueue(other, (-Math.Abs(votes[other]), other));
                }
            }
        }

        foreach (var member in Enumerable.Repeat(order, Rounds).SelectMany(round => round))
        {
            var vote = opponents[member].Sum(one => (long)-sides[one.Other] * one.Weight);
            if (vote != 0)
            {
                sides[member] = Math.Sign(vote);
            }
        }

        var smaller = sides.Sum() > 0 ? -1 : 1;
        return [.. order.Where(member => sides[member] == smaller)];
    }

    private static string DescribeAlone(LogFacts facts, int member) =>
        $"{facts.NameOf(member)} was cut off from all others.";

    private static bool IsMutual(LogFacts facts, LogEvent accusation) =>
        facts.OutagesOf(accusation.Author).Any(outage => outage.Listers.Contains(accusation.Subject));

    private static bool IsOfRunningMember(LogFacts facts, LogEvent accusation) =>
        facts.Log.Members[accusation.Subject].Last >= accusation.At - Agreement;

    /// <summary>Returns whether one side is declared failed only long after the last line of its members.</summary>
    /// <remarks>A cut hits both sides at once. So what that side has missed was another fault.</remarks>
    private static bool IsLostLongAfterItsLogs(LogFacts facts, HashSet<int> side, List<LogEvent> losses)
    {
        var across = losses.Where(found => side.Contains(found.Author) != side.Contains(found.Subject))
            .ToLookup(found => side.Contains(found.Author));
        return across.Any(own => across[!own.Key].FirstOrNull()?.At
            > own.Max(found => facts.Log.Members[found.Author].Last) + ProbesToVerdict * facts.ProbeInterval);
    }

    /// <summary>Returns whether a side misses only third members, and only long after it was last missed.</summary>
    private static bool MissesOthersLongAfter(LogFacts facts, HashSet<int> side, List<LogEvent> suspicions)
    {
        var authors = suspicions.Select(found => found.Author).ToHashSet();
        var last = suspicions.LastOf(found => authors.Contains(found.Subject))?.At;
        return suspicions.DistinctBy(found => side.Contains(found.Author))
            .Any(first => first.At > last + ProbesToVerdict * facts.ProbeInterval);
    }
}
