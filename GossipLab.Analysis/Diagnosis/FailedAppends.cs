namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the times in which nodes could not write their append-only file. A primary of Redis 8.8.0 refuses all writes
/// meanwhile. It serves reads, and no other node notices it.
/// </summary>
internal static class FailedAppends
{
    private const int MaxListed = 6;

    /// <summary>Returns an effect for the latest such time of each node, unless that node has ended in it.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts, EndState state) => facts.Log.Side
        .Of(LogEventKind.AppendFailed).GroupBy(found => found.Author).TakeLast(MaxListed)
        .Select(own => Describe(facts, [.. own]))
        .Where(one => !one.IsOngoing || !FailedSaves.FindEnded(facts, state).Contains(one.Members[0]));

    private static Interruption Describe(LogFacts facts, List<LogEvent> errors)
    {
        var last = errors[^1];
        var ends = facts.Log.Side.Of(LogEventKind.AppendRecovered).Where(found => found.Author == last.Author)
            .Concat(facts.By(last.Author).Where(found => OwnLines.IsStartOrStop(found) || found.IsCrash))
            .OrderBy(found => found.At).ToList();
        var before = ends.LastOf(found => found.At < last.At)?.At;
        var from = errors.First(found => !(found.At <= before)).At;
        var until = ends.FirstOf(found => found.At >= last.At)?.At;
        var when = until is { } end
            ? facts.Between(from, end) : $"at {facts.TimeOf(from)}, and no known line ends that";
        return new Interruption([last.Author], from, until, IsOngoing: until is null)
        {
            Basis = TimeBasis.Exact,
            Text = $"{facts.AuthorOf(last)} could not write its append-only file {when}. A primary refuses all writes "
                + $"meanwhile (MISCONF).{FailedSaves.DescribeRole(facts, last.Author, from, until)} Check the free "
                + "space of its disk.",
        };
    }
}
