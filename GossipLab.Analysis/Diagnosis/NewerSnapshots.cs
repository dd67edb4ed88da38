namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that have ended with a snapshot from a time in which their replica got nothing. With Redis 8.8.0, a
/// forced failover then left 1,012 of the 13,009 keys in that file.
/// </summary>
internal static class NewerSnapshots
{
    private const int MaxTold = 3;

    /// <summary>Returns a warning for each of the first few replicas that run and wait for such a primary.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, EndState state) => (
        from replica in facts.Authors.Except(state.Absent.Select(one => one.Member))
        let followed = ShardMembers.FindPrimaryAtEnd(facts, replica)
        from primary in state.Absent
        where primary.Member == followed
        where primary.Kind is Absence.Down or Absence.Left && !StaleReplicas.HasSuccessor(facts, primary)
        where !LastCopies.HasStartedEmpty(facts, replica) // It has a warning of its own.
        let save = facts.Log.Side.Of(LogEventKind.Saved).LastOf(line => line.Author == primary.Member)
        let contact = FindLastContact(facts, replica, primary.Member)
        where contact + ReplicationPeers.Closing < save?.At

        // After a crash, or without its volume, the primary can lack what the replica has.
        where !facts.Restarts.Any(start => start.Author == primary.Member && start.At > contact && start.At < save?.At
            && (facts.Starts.IsAfterCrash(start) || RestartedPrimaries.HasLoadedNoKeys(facts, start)))
        where facts.Next(primary.Member, LogEventKind.Promoted, save.GetValueOrDefault().At) is null
        select Describe(facts, replica, save.GetValueOrDefault())).Take(MaxTold);

    private static string Describe(LogFacts facts, int replica, LogEvent save)
    {
        var primary = facts.AuthorOf(save);
        var name = facts.NameOf(replica);
        return $"{primary} saved a snapshot at {facts.TimeOf(save.At)}, when {name} did not replicate from it. So that "
            + $"file can have writes that a failover to {name} would drop, even if it has fewer keys. Copy the data "
            + $"files of both. Bring {primary} back in place of a failover, unless it had itself lost keys before.";
    }

    // Returns the latest time at which the replica can have got anything; null if that is not known.
    private static TimeSpan? FindLastContact(LogFacts facts, int replica, int primary)
    {
        var own = facts.By(replica).LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.PrimaryLost
            or LogEventKind.Started or LogEventKind.ReplicaConnected or LogEventKind.ReplicaLost);
        var other = facts.By(primary).LastOf(found =>
            found.Kind is LogEventKind.ReplicaConnected or LogEventKind.ReplicaLost or LogEventKind.Promoted);
        return own switch
        {
            { Kind: LogEventKind.PrimaryLost } loss => loss.At,
            { Kind: LogEventKind.Started } when other is { Kind: not LogEventKind.ReplicaConnected } alone => alone.At,
            { Kind: LogEventKind.Started } start => facts.Starts.ShutdownBefore(start)?.At ?? start.At,
            _ => null,
        };
    }
}
