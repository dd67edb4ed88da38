namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds times in which the network fell into three or more sides, of which none has most members.</summary>
internal static class ManySides
{
    private const int MinSides = 3;
    private const int MaxMembers = 12; // Of more members that report a failure, not all are kept.
    private const int MaxIncidents = 20;
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(20);

    /// <summary>Returns the first such partition.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Size > MaxMembers)
        {
            return null;
        }

        var failures = facts.Problems.Where(found => found is { Kind: LogEventKind.Failed, IsSecondPool: false });
        return LogFacts.Split(failures, Detection).Take(MaxIncidents).Select(group => FindIn(facts, group))
            .FirstOrDefault(found => found is not null);
    }

    private static Explanation? FindIn(LogFacts facts, List<LogEvent> group)
    {
        // Members that meet again bring false reports about those of their own side.
        var metAt = facts.Within(group[0].At, facts.End)
            .FirstOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })?.At;
        var failures = group.FindAll(found => !(found.At >= metAt));
        int[] members = [.. failures.Select(found => found.Author).Distinct().Order()];
        var lost = failures.Select(found => (found.Author, found.Subject)).ToHashSet();
        var sides = members.ToDictionary(
            member => member, member => Array.FindAll(members, other => !lost.Contains((member, other))));
        var isAgreed = members.All(member => sides[member].All(other => sides[other].SequenceEqual(sides[member])));
        var distinct = sides.Values.DistinctBy(side => side[0]).ToList();
        if (!isAgreed || distinct.Count < MinSides || distinct.TrueForAll(side => side.Length == 1)
            || distinct.Exists(side => 2 * side.Length > facts.Size))
        {
            return null;
        }

        var from = failures[0].At - Detection;
        if (!HaveBegunTogether(facts.Within(from, failures[^1].At), sides))
        {
            return null;
        }

        var to = (metAt ?? failures[^1].At) + Aftermath;
        var names = string.Join("; ", distinct.Select(side => facts.NamesOf(side)));
        var cause = new LikelyCause(FaultKind.Partition, members)
        {
            Title = $"The network was divided into {distinct.Count} sides: {names}.",
            Advice = "Look at this time for changes of routes, firewall rules and switches between the sides.",
            IsStated = true,
            HasManySides = true,
            HasNoReplay = true,
            For = [facts.Cite("Each listed those of the other sides as failed, and no other.", failures.Contains)],
            Against = [Partitions.Limits],
        };
        return new Explanation(cause, IsOfCut);

        bool IsOfCut(LogEvent found) => found.At >= from && found.At <= to && !found.IsJoin
            && found.Kind is not (LogEventKind.Started or LogEventKind.OnlyTcpAnswered)
            && sides.TryGetValue(found.Author, out var own) && sides.ContainsKey(found.Subject)
            && (!own.Contains(found.Subject) || (found.At >= metAt && found.IsFailure));
    }

    // Otherwise a second partition has divided a side of the first.
    private static bool HaveBegunTogether(IEnumerable<LogEvent> events, Dictionary<int, int[]> sides)
    {
        var firsts = events.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => sides.ContainsKey(found.Author) && sides.ContainsKey(found.Subject))
            .Where(found => !sides[found.Author].Contains(found.Subject)).DistinctBy(PairOf).ToList();
        var count = sides.Values.DistinctBy(side => side[0]).Count();
        return firsts.Count == count * (count - 1) / 2 && firsts[^1].At - firsts[0].At <= Together;

        (int, int) PairOf(LogEvent found)
        {
            var one = sides[found.Author][0];
            var other = sides[found.Subject][0];
            return (Math.Min(one, other), Math.Max(one, other));
        }
    }
}
