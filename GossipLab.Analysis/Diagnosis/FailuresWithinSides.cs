namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The members that both sides of a partition miss, and that have fallen silent. They have a fault of their own, so
/// that what is reported of them tells nothing about the sides.
/// </summary>
internal sealed class FailuresWithinSides
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private readonly Dictionary<int, TimeSpan> _lastAccusations = [];
    private readonly HashSet<int> _members = [];

    /// <summary>Finds such members among those that are accused.</summary>
    /// <param name="log">The log.</param>
    /// <param name="side">A first guess at the smaller side.</param>
    /// <param name="suspicions">The suspicions in the time of the partition, in the order of time.</param>
    /// <param name="failures">The failures in that time that were not refuted at once.</param>
    public FailuresWithinSides(ClusterLog log, HashSet<int> side, List<LogEvent> suspicions, List<LogEvent> failures)
    {
        suspicions.ForEach(found => _lastAccusations[found.Author] = found.At);
        foreach (var about in suspicions.Concat(failures).GroupBy(found => found.Subject))
        {
            var isMissedByBoth = about.DistinctBy(found => side.Contains(found.Author)).Count() == 2;
            var within = about.Where(found => side.Contains(found.Author) == side.Contains(about.Key));

            // A running member of the smaller side misses one of the many others within seconds.
            var missesNobody = side.Contains(about.Key) && log.Members[about.Key].HasFile
                && !_lastAccusations.ContainsKey(about.Key);
            var isGone = missesNobody || (isMissedByBoth && within.All(IsAfterLastAccusation));
            if (isGone && about.Any(found => found.IsFailure))
            {
                _members.Add(about.Key);
            }
        }
    }

    /// <summary>Whether there is no such member.</summary>
    public bool IsEmpty => _members.Count == 0;

    /// <summary>Those of them that accused nobody, so that no line tells their side.</summary>
    public HashSet<int> Unplaced => field ??= [.. _members.Except(_lastAccusations.Keys)];

    /// <summary>Returns whether a line is about such a member after its last sign of life.</summary>
    public bool Covers(LogEvent found) => _members.Contains(found.Subject) && IsAfterLastAccusation(found);

    private bool IsAfterLastAccusation(LogEvent found) =>
        !_lastAccusations.TryGetValue(found.Subject, out var last) || found.At > last - Moment;
}
