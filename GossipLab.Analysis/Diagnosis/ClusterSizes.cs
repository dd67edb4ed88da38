namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The number of members over time. Logs of a cluster that scales name many members that had left long before a
/// fault, or came after it. A rule that asks for most members must not count those.
/// </summary>
internal sealed class ClusterSizes
{
    private readonly int _named;
    private readonly List<TimeSpan> _arrivals = [];
    private readonly List<TimeSpan> _departures = [];

    public ClusterSizes(LogFacts facts)
    {
        _named = facts.MemberCount;
        foreach (var member in Enumerable.Range(0, _named).Where(member => !facts.OutagesOf(member).Any()))
        {
            var turns = !facts.HasLeft(member) ? [] : facts.About(member)
                .Where(found => found is { Kind: LogEventKind.Joined or LogEventKind.Left, IsSecondPool: false });
            if (turns.ToList() is [.., { Kind: LogEventKind.Left } leave] all)
            {
                _arrivals.Add(all[0].Kind == LogEventKind.Joined ? all[0].At : TimeSpan.MinValue);
                _departures.Add(leave.At);
            }
            else if (LogCoverage.JoinsAfter(facts, member, TimeSpan.MinValue))
            {
                _arrivals.Add(facts.Log.Members[member].First.GetValueOrDefault());
            }
        }

        _arrivals.Sort();
        _departures.Sort();
    }

    /// <summary>Returns how many members the cluster can have had at a time, failed ones included.</summary>
    public int At(TimeSpan time) =>
        _named - (_arrivals.Count - CountUntil(_arrivals, time)) - CountUntil(_departures, time);

    // One tick more places the search after all equal times.
    private static int CountUntil(List<TimeSpan> times, TimeSpan time) =>
        times.BinarySearch(time + TimeSpan.FromTicks(1)) is var place && place < 0 ? ~place : place;
}
