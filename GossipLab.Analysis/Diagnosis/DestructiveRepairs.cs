namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: no advice leads to a repair that can destroy the last copy of some keys, without
/// saying to save them first.
/// </summary>
internal static class DestructiveRepairs
{
    private const string AsTheNoteSays = "as the note says";
    private const string SaveFirst = $"First save the data, {AsTheNoteSays}.";

    // The rules that tell which node has the last copy need lines that logs can lack.
    private const string Caution = "These logs do not tell which node has the latest keys. A node that returns can "
        + "drop its own, or empty its replica. Before you start one or repair the network, copy the data files of "
        + "those that are missing, after SAVE where that works.";

    private static readonly string[] Rescues =
        ["copy its files", "copy them", "the data files", "copy the data folder", "run SAVE", "first save"];

    /// <summary>Returns a diagnosis in which each repair that is still to be done mentions the rescue.</summary>
    public static ClusterDiagnosis Prevent(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        var warned = facts.Log.Program.IsOfReplica is not null && NeedsCaution(facts, diagnosis)
            ? diagnosis with { Cautions = [.. diagnosis.Cautions, Caution], Notes = [Caution, .. diagnosis.Notes] }
            : diagnosis;
        return !warned.Notes.Any(HasRescue) ? warned : warned with
        {
            Causes = [.. warned.Causes.Select(WithRescue)],
            Others = [.. warned.Others.Select(WithRescue)],
        };

        // A warning knows which node has the last keys. The rescue in an advice can be about other nodes.
        LikelyCause WithRescue(LikelyCause incident)
        {
            var isTold = diagnosis.DataWarnings.Any(HasRescue)
                ? incident.Advice.Contains(AsTheNoteSays, StringComparison.Ordinal) : HasRescue(incident.Advice);
            return IsOpen(incident) && !isTold ? incident with { Advice = $"{SaveFirst} {incident.Advice}" } : incident;
        }
    }

    private static bool NeedsCaution(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        var isPartial = diagnosis.Coverage is not null || facts.Log.Members.Any(member => !member.HasLog);
        var open = diagnosis.Incidents.Where(IsOpen).ToList();
        var isTold = diagnosis.Notes.Any(HasRescue)
            || (open.Count > 0 && open.TrueForAll(one => HasRescue(one.Advice)));
        return !isTold && diagnosis.State is { } state && (isPartial || HasEndedPrimary(facts, state))
            && state.Absent.Any(one => MayHaveLastKeys(facts, state, one));
    }

    private static bool HasEndedPrimary(LogFacts facts, EndState state) => state.MayLackMembers
        && state.Absent.Any(one => one.Kind is Absence.Down or Absence.ListedAsFailed
            && ReplicaCauses.IsPrimary(facts, one.Member));

    private static bool IsOpen(LikelyCause incident) =>
        incident.Period.Status != IncidentStatus.Over && !incident.IsHarmless;

    /// <summary>Returns whether a text says how to save keys that a node may still have.</summary>
    public static bool HasRescue(string text) =>
        Array.Exists(Rescues, words => text.Contains(words, StringComparison.OrdinalIgnoreCase));

    // The return of a replica changes nothing while its primary is known to run.
    private static bool MayHaveLastKeys(LogFacts facts, EndState state, AbsentMember absent)
    {
        var hasRunningPrimary = StaleReplicas.FindPrimary(facts, absent.Member, facts.End) is { } primary
            && facts.Log.Members[primary].HasLog && state.Absent.All(one => one.Member != primary);
        return absent.Kind is not (Absence.Left or Absence.LeftEarlier or Absence.Replaced)
            && !absent.IsOld(facts.End) && !hasRunningPrimary;
    }
}
