namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the time zones of logs that have no joins, by what several nodes report within a second: a verdict, a return,
/// a change of the cluster's state, an election, and the two ends of a replication.
/// </summary>
internal static class SharedMoments
{
    private const int MaxOfLog = 64;
    private const int MaxCompared = 256;

    // Of two unrelated lines, about one pair in 450 is a multiple of 15 minutes apart.
    private const int MinMatches = 2;
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(1);

    /// <summary>Returns a log in the most common zone, and by member what brings each log to that zone.</summary>
    public static (int Reference, TimeSpan[] Shifts) FindShifts(ClusterLog log, List<int> authors)
    {
        var moments = log.Events.Where(found => SharedReport.Of(found) is not null).GroupBy(found => found.Author)
            .SelectMany(own => own.TakeLast(MaxOfLog)).OrderBy(found => found.At).ToList();
        var zones = new DisjointSets(log.Members.Count);
        foreach (var same in moments.GroupBy(SharedReport.Of))
        {
            foreach (var (one, next) in same.Zip(same.Skip(1)))
            {
                if (next.At - one.At <= Tolerance)
                {
                    zones.Unite(one.Author, next.Author);
                }
            }
        }

        var members = authors.ToLookup(zones.RootOf);
        var reference = members.OrderByDescending(zone => zone.Count()).First().First();
        var byZone = moments.ToLookup(found => zones.RootOf(found.Author));
        var usual = byZone[zones.RootOf(reference)].TakeLast(MaxCompared).ToLookup(SharedReport.Of, found => found.At);
        var shifts = byZone.Where(zone => zone.Key != zones.RootOf(reference))
            .ToDictionary(zone => zone.Key, zone => FindShift(zone, usual, IsApart(zone.Key) ? 1 : MinMatches));
        return (reference, [.. log.Members.Select((_, member) => shifts.GetValueOrDefault(zones.RootOf(member)))]);

        // That such logs have no time in common with any other is a further sign.
        bool IsApart(int zone) => members[zone].All(one =>
            members[zones.RootOf(reference)].All(other => LogClocks.AreApart(log.Members[one], log.Members[other])));
    }

    // A fault that returns every hour fits several shifts equally well.
    private static TimeSpan FindShift(IEnumerable<LogEvent> own, ILookup<SharedReport?, TimeSpan> usual, int minMatches)
    {
        var matches =
            from found in own
            from time in usual[SharedReport.Of(found)]
            let shift = LogClocks.InSteps(time - found.At)
            where (time - found.At - shift).Duration() <= Tolerance && shift.Duration() <= LogClocks.MaxOffset
            select (Shift: shift, Key: SharedReport.Of(found), Minute: (long)found.At.TotalMinutes);
        var counts = matches.Distinct().CountBy(match => match.Shift).OrderByDescending(one => one.Value).ToList();
        return counts is [var best, ..] && best.Value >= minMatches && best.Value > counts.ElementAtOrDefault(1).Value
            ? best.Key : TimeSpan.Zero;
    }
}
