namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Recognizes the creation of a cluster with replicas in logs that lack their start. Its nodes refuse commands and copy
/// empty primaries, as after a fault. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class ClusterCreation
{
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(10); // A primary waits 5 s before a copy.

    /// <summary>Returns whether several new nodes became replicas at about a time, and before any fault.</summary>
    public static bool IsAt(LogFacts facts, TimeSpan at)
    {
        var assignments = facts.Log.Side.Of(LogEventKind.ReplicaAssigned);
        return EventIndex.Within(assignments, at - MaxDuration, at + MaxDuration).GroupBy(line => line.Author)
                .Any(own => own.Zip(own.Skip(1)).Any(pair => pair.Second.At - pair.First.At <= Together))
            && !FollowsFault(facts, at);
    }

    /// <summary>Returns whether a node had failed, restarted or lost its primary by some time.</summary>
    public static bool FollowsFault(LogFacts facts, TimeSpan at) => facts.Within(TimeSpan.MinValue, at)
        .Any(found => found.IsFailure
            || found.Kind is LogEventKind.Resumed or LogEventKind.PrimaryLost or LogEventKind.PrimaryRefused);
}
