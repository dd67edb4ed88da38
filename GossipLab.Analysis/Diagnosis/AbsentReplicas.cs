namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A replica that has ended keeps the keys of that time in its files, whatever its shard loses afterward. With Valkey
/// 9.1.0, the start of two such replicas overwrote the last 209 keys of a shard.
/// </summary>
internal static class AbsentReplicas
{
    /// <summary>Adds the step to copy these files to an incident, unless the primary has run on unchanged.</summary>
    public static LikelyCause WithRescue(LogFacts facts, LikelyCause incident, EndState state)
    {
        int[] replicas =
        [
            .. state.Absent.Where(one => one.Kind == Absence.Down && incident.Affected.Contains(one.Member))
                .Select(one => one.Member).Where(member => HasLostPrimary(facts, state, member)).Order(),
        ];
        if (replicas.Length == 0 || incident.Kind == FaultKind.FailoverBlocked || !DestructiveRepairs.IsOpen(incident)
            || DestructiveRepairs.HasOwnRescue(incident))
        {
            return incident;
        }

        var folders = replicas.Length == 1 ? "its data folder" : "their data folders";
        var step = $"Before you start {facts.NamesOf(replicas)}, copy {folders}. The primary is missing, has restarted "
            + "or was replaced, so that can be the last copy of some keys, which a replica drops as it connects.";
        return incident with { Advice = AdviceSteps.Join(step, incident.Advice) };
    }

    private static bool HasLostPrimary(LogFacts facts, EndState state, int replica) =>
        StaleReplicas.FindPrimary(facts, replica, facts.End) is { } primary
        && facts.Log.Members[replica].Last is { } last
        && (state.Absent.Any(one => one.Member == primary) || facts.By(primary, last, facts.End)
            .Any(found => found.Kind is LogEventKind.Started or LogEventKind.Following));
}
