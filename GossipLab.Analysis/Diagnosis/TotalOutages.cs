namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the times in which all members were down at once. No process is left then to report that.</summary>
internal static class TotalOutages
{
    private const int MinMembers = 3;
    private const int MaxRestarts = 200;
    private const int MaxListed = 10;

    // A process writes some lines before the one that is known as its start.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(2);

    /// <summary>Returns the starts that end such a time: for each, the first start of every member.</summary>
    public static IEnumerable<List<LogEvent>> FindStarts(LogFacts facts)
    {
        var restarts = facts.Restarts.TakeLast(MaxRestarts).ToList();
        var told = new HashSet<LogEvent>();
        foreach (var first in restarts.Where(start => !told.Contains(start)))
        {
            var starts = restarts.Where(start => start.At >= first.At).DistinctBy(start => start.Author)
                .Where(start => !facts.By(start.Author, first.At - Starting, start.At - Starting).Any()).ToList();
            var others = facts.Authors.Except(starts.Select(start => start.Author));
            if (starts.Count >= MinMembers && others.All(member => facts.Log.Members[member].Last < first.At))
            {
                told.UnionWith(starts);
                yield return starts;
            }
        }
    }

    /// <summary>Returns the latest of these times as effects.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts) =>
        FindStarts(facts).TakeLast(MaxListed).Select(starts => Describe(facts, starts));

    private static Interruption Describe(LogFacts facts, List<LogEvent> starts)
    {
        int[] members = [.. starts.Select(start => start.Author).Order()];
        var names = facts.NamesOf(members);
        var back = starts[0].At;
        var again = $"were started again {facts.Between(back, starts[^1].At)}";
        var stops = starts.Select(start => facts.Starts.ShutdownBefore(start)?.At).ToList();
        if (stops.TrueForAll(stop => stop < back) && stops.Max() is { } from)
        {
            return new Interruption(members, from, back, IsOngoing: false)
            {
                Basis = TimeBasis.Exact,
                Text = $"{names} were all shut down for at least {LogFacts.Seconds(back - from)}, from "
                    + $"{facts.TimeOf(from)} on, and {again}. Unless other members ran, the cluster was unavailable.",
            };
        }

        return new Interruption(members, back, back, IsOngoing: false)
        {
            Basis = TimeBasis.Open,
            Text = $"{names} {again}. No log shows a running member just before the first start, so all may have "
                + "stopped together, and stayed down until their own start. The logs do not tell when they stopped.",
        };
    }
}
