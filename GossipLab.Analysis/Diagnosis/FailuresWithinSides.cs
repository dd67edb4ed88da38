namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The members that both sides of a partition miss, and that have fallen silent, and those that were lost at another
/// time. They can have a fault of their own, so that what is reported of them tells nothing about the sides.
/// </summary>
internal sealed class FailuresWithinSides
{
    /// <summary>Some member of a side probes each other one within this time.</summary>
    public static readonly TimeSpan LongAfter = TimeSpan.FromSeconds(25);

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // The larger side of a cut lists all members of the other as failed within this time.
    private static readonly TimeSpan SameCut = TimeSpan.FromSeconds(8);

    private readonly Dictionary<int, int> _neighbors = []; // For some of them, a member of their side.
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

        foreach (var member in _members.Where(member => !log.Members[member].HasFile))
        {
            if (FindNeighbor(side, suspicions, member) is { } neighbor)
            {
                _neighbors[member] = neighbor;
            }
        }

        LostApart = FindLostApart(log, side, suspicions, failures);
        _members.UnionWith(LostApart);
    }

    /// <summary>Those without a log that were lost at another time than the running members of their side.</summary>
    public int[] LostApart { get; }

    /// <summary>Whether there is no such member.</summary>
    public bool IsEmpty => _members.Count == 0;

    /// <summary>Those of them that accused nobody, so that no line tells their side.</summary>
    public HashSet<int> Unplaced => field ??= [.. _members.Except(_lastAccusations.Keys)];

    /// <summary>Returns whether a line is about such a member after its last sign of life.</summary>
    public bool Covers(LogEvent found) => _members.Contains(found.Subject) && IsAfterLastAccusation(found);

    /// <summary>Returns two sides. The larger also gets those without a log that it had reached for long.</summary>
    /// <remarks>Without them it can seem to be the smaller one. On the smaller, they keep their own incident.</remarks>
    public (int[] Side, int[] Others) WithEnded(LogFacts facts, int[] side, int[] others)
    {
        var wholeSide = WithEnded(side);
        var wholeOthers = WithEnded(others);
        return PartitionSides.IsSmaller(facts, wholeSide, wholeOthers) ? (side, wholeOthers) : (wholeSide, others);

        int[] WithEnded(int[] own) =>
            [.. own.Union(_neighbors.Where(one => own.Contains(one.Value)).Select(one => one.Key)).Order()];
    }

    // One side misses it from the start of the cut on. The other would have missed it much sooner if it had been gone.
    private static int? FindNeighbor(HashSet<int> side, List<LogEvent> suspicions, int member)
    {
        var firsts = suspicions.Where(found => found.Subject == member)
            .DistinctBy(found => side.Contains(found.Author)).ToList();
        if (firsts is not [var across, var within] || within.At - across.At <= LongAfter)
        {
            return null;
        }

        var cut = suspicions.First(found => side.Contains(found.Author) == side.Contains(within.Author)).At;
        return (across.At - cut).Duration() <= SameCut ? within.Author : null;
    }

    private int[] FindLostApart(ClusterLog log, HashSet<int> side, List<LogEvent> suspicions, List<LogEvent> failures)
    {
        var named = suspicions.Concat(failures).SelectMany(found => new[] { found.Author, found.Subject })
            .Except(_members).ToList();
        var lead = named.Count(side.Contains) - named.Count(member => !side.Contains(member));
        var verdicts = failures.Where(found => found.IsFailure && IsByLargerSide(found))
            .DistinctBy(found => found.Subject).ToList();
        var ofRunning = verdicts.FindAll(found => _lastAccusations.ContainsKey(found.Subject));
        var last = verdicts.UnionBy(suspicions.Where(IsByLargerSide).Reverse(), found => found.Subject);

        // The verdicts on many members take longer, but follow each other without a pause.
        var together = LogFacts.Split(verdicts, SameCut / 2)
            .Where(run => MassFailures.AreMany(run) && run.Exists(ofRunning.Contains))
            .SelectMany(run => run);
        return [.. last.Except(together).Where(IsApart).Select(found => found.Subject).Except(_members)];

        bool IsByLargerSide(LogEvent found) => side.Contains(found.Author) != side.Contains(found.Subject)
            && (side.Contains(found.Subject) ? lead <= 0 : lead >= 0);

        bool IsApart(LogEvent sign)
        {
            if (log.Members[sign.Subject].HasLog)
            {
                return false;
            }

            var others = ofRunning.FindAll(found => side.Contains(found.Subject) == side.Contains(sign.Subject));

            // A suspicion can come long before the verdicts of the same cut.
            return others.Count > 0 && others.TrueForAll(found =>
                sign.At - found.At > SameCut || (sign.IsFailure && found.At - sign.At > SameCut));
        }
    }

    private bool IsAfterLastAccusation(LogEvent found) =>
        !_lastAccusations.TryGetValue(found.Subject, out var last) || found.At > last - Moment;
}
