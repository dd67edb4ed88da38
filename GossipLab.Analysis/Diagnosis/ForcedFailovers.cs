namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: no answer advises CLUSTER FAILOVER FORCE alone while it may get too few votes.
/// With two of three primaries gone, it timed out in each run (Redis 8.8.0, Valkey 9.1.0).
/// </summary>
internal static class ForcedFailovers
{
    private const string Force = "FAILOVER FORCE";
    private const string Takeover = "TAKEOVER";

    private const string Limit = "FORCE needs the votes of most primaries, and otherwise times out. If most have ended "
        + $"or have new ids, run CLUSTER FAILOVER {Takeover} in its place, but not while they run behind a cut.";

    /// <summary>Returns a diagnosis that names that limit if several primaries may be missing.</summary>
    public static ClusterDiagnosis WithLimit(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        if (!facts.Log.Program.HasReplicas || diagnosis.State is not { } state
            || state.Absent.Count(one => ShardMembers.FindPrimaryAtEnd(facts, one.Member) is null) < 2)
        {
            return diagnosis;
        }

        var amended = diagnosis with
        {
            Causes = [.. diagnosis.Causes.Select(WithLimit)],
            Others = [.. diagnosis.Others.Select(WithLimit)],
        };
        var told = amended.Incidents.Where(DestructiveRepairs.IsOpen).Select(one => one.Advice).Concat(amended.Notes);
        return !LacksLimit(string.Join(' ', told)) ? amended
            : amended with { Cautions = [.. amended.Cautions, Limit], Notes = [Limit, .. amended.Notes] };
    }

    private static LikelyCause WithLimit(LikelyCause incident)
    {
        var steps = AdviceSteps.Split(incident.Advice)
            .Select(step => step.Contains(Force, StringComparison.Ordinal) ? $"{step} {Limit}" : step);
        return DestructiveRepairs.IsOpen(incident) && LacksLimit(incident.Advice)
            ? incident with { Advice = AdviceSteps.Join(steps) } : incident;
    }

    private static bool LacksLimit(string text) =>
        text.Contains(Force, StringComparison.Ordinal) && !text.Contains(Takeover, StringComparison.Ordinal);
}
