namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a primary that takes over or returns, while the nodes that refuse commands do not react. They ignore a node
/// that they have forgotten, and Redis 8.8.0 writes no line for CLUSTER FORGET.
/// </summary>
internal static class UnnoticedPrimaries
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Says what to check if the last such primary came after the last lines of all those nodes.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, EndState state)
    {
        var back = facts.Log.Program.ReportsProbes ? null : facts.Log.Events.LastOf(one =>
            one.Kind is LogEventKind.Promoted or LogEventKind.Resumed && ReplicaCauses.IsPrimary(facts, one.Author));
        if (back is not { } line || state.Refusing.Contains(line.Author) || state.Refusing.Count < 2
            || state.Absent.Any(one => one.Member == line.Author && one.Kind is Absence.Down or Absence.Left)
            || state.Refusing.Any(other => facts.Log.Members[other].Last > line.At - Moment))
        {
            yield break;
        }

        var name = facts.AuthorOf(line);
        var what = line.Kind == LogEventKind.Promoted ? "took over" : "started as a primary";
        yield return $"{name} {what} at {facts.TimeOf(line.At)}, but no line shows that the nodes which refuse "
            + $"commands noticed it. If they still refuse, look for {name} in CLUSTER NODES there. If it is missing, "
            + "as after CLUSTER FORGET, run CLUSTER MEET there with its address. Otherwise check the cluster bus.";
    }
}
