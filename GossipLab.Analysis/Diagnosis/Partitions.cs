namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds times in which the network was divided into two sides.</summary>
internal static class Partitions
{
    private const int MaxIncidents = 20;
    private const int MaxSides = 20;
    private const double Most = 0.8;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(60);

    /// <summary>Returns the partition with the most failed members.</summary>
    public static Explanation? Find(LogFacts facts) => Incidents(facts)
        .Select(losses => FindIn(facts, losses)).FirstOrDefault(found => found is not null);

    // Losses with less than 90 s between them, the largest group first.
    private static IEnumerable<List<LogEvent>> Incidents(LogFacts facts)
    {
        var incidents = new List<List<LogEvent>>();
        foreach (var found in facts.Problems.Where(found => found.Kind == LogEventKind.Failed))
        {
            if (incidents.Count == 0 || found.At - incidents[^1][^1].At > Pause)
            {
                incidents.Add([]);
            }

            incidents[^1].Add(found);
        }

        return incidents.OrderByDescending(losses => losses.Count).Take(MaxIncidents);
    }

    // What one member lost is the other side. Members on one side lose the same others. If a single member was cut off,
    // it may return with false reports about the others; then only the suspicions show the side.
    private static Explanation? FindIn(LogFacts facts, List<LogEvent> losses)
    {
        var (from, to) = (losses[0].At - Detection, losses[^1].At);
        var events = facts.Log.Events.Where(found => found.At >= from && found.At <= to).ToList();
        return losses.GroupBy(found => found.Author)
            .Concat(events.Where(found => found.Kind == LogEventKind.Suspicion).GroupBy(found => found.Author))
            .Select(one => one.Select(found => found.Subject).ToHashSet())
            .DistinctBy(side => string.Join(',', side.Order())).OrderBy(side => side.Count).Take(MaxSides)
            .Select(side => (Side: side, Surplus: SurplusAcross(events, side)))
            .Where(divided => divided.Surplus > 0).OrderByDescending(divided => divided.Surplus)
            .Select(divided => new Explanation(
                Describe(facts, divided.Side, from, to), found => found.At >= from && found.At <= to + Aftermath))
            .FirstOrDefault();
    }

    // Both sides suspect each other, nobody misses a member of its own side, and no connection is accepted across.
    // Only suspicions count: they come from a member's own pings, while failures are often learned from others.
    // Returns the number of suspicions across less those within a side; 0 if the network was not divided so.
    private static int SurplusAcross(List<LogEvent> events, HashSet<int> side)
    {
        var (inward, outward, within, connected) = (0, 0, 0, 0);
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
        return inward > 0 && outward > 0 && across >= Most * (across + within) && connected < (1 - Most) * across
            ? across - within : 0;
    }

    private static LikelyCause Describe(LogFacts facts, HashSet<int> lost, TimeSpan from, TimeSpan to)
    {
        int[] side = [.. lost.Order()];
        var others = Enumerable.Range(0, facts.MemberCount).Except(side).ToArray();
        var isSmaller = side.Length < others.Length || (side.Length == others.Length && side[0] == 0);
        var (smaller, larger) = isSmaller ? (side, others) : (others, side);
        return new LikelyCause(FaultKind.Partition, smaller)
        {
            Title = smaller.Length == 1 ? $"{facts.NameOf(smaller[0])} was cut off from all others."
                : $"The network was divided: {facts.NamesOf(smaller)} on one side, {facts.NamesOf(larger)} on the "
                    + "other.",
            Advice = "Look at this time for changes of routes, firewall rules and switches between the two sides.",
            For =
            [
                facts.Cite($"{facts.NamesOf(larger)} got no answer from the other side.",
                    found => IsFrom(found, others: smaller)),
                facts.Cite($"{facts.NamesOf(smaller)} got none either, so the processes were running.",
                    found => IsFrom(found, others: larger)),
            ],
        };

        bool IsFrom(LogEvent found, int[] others) => found.Kind == LogEventKind.Suspicion && found.At >= from
            && found.At <= to && others.Contains(found.Subject) && !others.Contains(found.Author);
    }
}
