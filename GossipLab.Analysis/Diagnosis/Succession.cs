namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A primary and the replica that had replaced it, which are both missing. With Redis 8.8.0 and Valkey 9.1.0, the start
/// of the old primary alone did not end the outage.
/// </summary>
/// <param name="Old">Index of the old primary.</param>
/// <param name="Won">The line with which its successor took over.</param>
internal sealed record Succession(int Old, LogEvent Won)
{
    private const int MaxTold = 3;
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(3);

    /// <summary>Returns the first few such pairs.</summary>
    public static IEnumerable<Succession> Find(LogFacts facts, EndState state) => (
        from successor in state.Absent
        where successor.Kind is Absence.Down or Absence.Left
        from won in facts.By(successor.Member).Where(found => found.Kind == LogEventKind.Promoted).TakeLast(1)
        where ReplicaCauses.IsPrimary(facts, successor.Member) && !StaleReplicas.HasSuccessor(facts, successor)
        where state.MayLackMembers || LostService.HasNoSequel(facts, successor)
        let followed = StaleReplicas.FindReplaced(facts, won) ?? FindFlaggedBefore(facts, won)
        from old in state.Absent
        where old.Member == followed && old.Kind is Absence.Down or Absence.Left && old.Since.At <= won.At
        select new Succession(old.Member, won)).Take(MaxTold);

    /// <summary>Returns a note that says which of the two has the later writes.</summary>
    public string Describe(LogFacts facts, EndState state)
    {
        var name = facts.AuthorOf(Won);
        var old = facts.NameOf(Old);

        // With Valkey 9.1.0, the start of the successor from its snapshot cost the 558 keys that its replica had.
        if (StaleReplicas.FindRunningReplicas(facts, state, Won.Author) is [_, ..] replicas)
        {
            return $"{name} had replaced {old} at {facts.TimeOf(Won.At)}, so {old} lacks the later writes, and returns "
                + $"only as a replica. These writes can be only in the memory of {facts.NamesOf(replicas)}: run SAVE "
                + $"there, and copy the data files of the whole shard, before you start {name} or {old}.";
        }

        var snapshot = FindNewerSnapshot(facts) is not { } save ? ""
            : $"{old} saved a snapshot at {facts.TimeOf(save.At)}, and no known line shows a later one of {name}. "
                + $"{AdviseOnSnapshot(facts)} ";
        return $"{snapshot}{name} had replaced {old} at {facts.TimeOf(Won.At)}, so bring {name} back first: {old} "
            + "lacks the later writes, and returns only as its replica. It then drops its own keys, even if its "
            + "primary has none. So copy the data files of both before, and if one only hangs, wake it and run SAVE "
            + "there before you start the other.";
    }

    /// <summary>Returns the step that has to come before the start of the successor; null if there is none.</summary>
    public string? AdviseOnSnapshot(LogFacts facts) => FindNewerSnapshot(facts) is null ? null
        : $"If {facts.AuthorOf(Won)} has ended and has no append-only file, it returns with older keys or none: move "
            + $"its snapshot aside, and put a copy of the snapshot of {facts.NameOf(Old)} in place of its own before "
            + "you start it.";

    // A shutdown saves the keys, and a kill leaves the last snapshot, which by default can be an hour old.
    private LogEvent? FindNewerSnapshot(LogFacts facts)
    {
        var successor = Won.Author;
        var saves = facts.Log.Saves.Where(line => line.Kind == LogEventKind.Saved).ToList();
        if (saves.LastOf(line => line.Author == Old) is not { } save
            || saves.Exists(line => line.Author == successor && line.At >= save.At)
            || facts.Next(successor, LogEventKind.LoadedKeys, save.At) is not null
            || IgnoredFiles.AppendFileSigns.SelectMany(facts.Log.Side.Of).Any(line => line.Author == successor))
        {
            return null;
        }

        // A primary that has restarted empty writes an empty snapshot.
        var mayBeEmpty = facts.Restarts.Any(start => start.Author == Old
            && facts.Next(successor, LogEventKind.Synchronized, start.At) is null);
        return mayBeEmpty ? null : save;
    }

    // In a tail, no line ties the address of the old primary to a log. But its flag has started the election.
    private static int? FindFlaggedBefore(LogFacts facts, LogEvent won) => facts
        .By(won.Author, won.At - MaxElection, won.At).Where(found => found.IsFailure)
        .Select(found => found.Subject).Distinct().ToList() is [var only] ? only : null;
}
