using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: while a node is missing, an answer to partial logs says to save the
/// data before a repair. The rules that tell which node has the last copy need lines that such logs lack.
/// </summary>
internal static partial class BlindRepairs
{
    private const string Caution = "These logs are incomplete, so they do not tell which node has the latest keys. A "
        + "node that returns can drop its own, or empty its replica. Before you start one or repair the network, copy "
        + "the data files of those that are missing, after SAVE where that works.";

    [GeneratedRegex("copy (its|the|their|and check the) (data )?files|run SAVE", RegexOptions.IgnoreCase)]
    private static partial Regex Rescue { get; }

    /// <summary>Returns a diagnosis with that caution, unless it needs none or has such advice.</summary>
    public static ClusterDiagnosis Prevent(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        var isPartial = diagnosis.Coverage is not null || facts.Log.Members.Any(member => !member.HasLog);
        if (facts.Log.Program.IsOfReplica is null || !isPartial || diagnosis.State is not { } state
            || !state.Absent.Any(one => MayHaveLastKeys(facts, state, one)))
        {
            return diagnosis;
        }

        var texts = diagnosis.Incidents.Select(incident => incident.Advice).Concat(diagnosis.Notes);
        return texts.Any(Rescue.IsMatch) ? diagnosis
            : diagnosis with { Cautions = [.. diagnosis.Cautions, Caution], Notes = [Caution, .. diagnosis.Notes] };
    }

    // The return of a replica changes nothing while its primary is known to run.
    private static bool MayHaveLastKeys(LogFacts facts, EndState state, AbsentMember absent)
    {
        var hasRunningPrimary = StaleReplicas.FindPrimary(facts, absent.Member, facts.End) is { } primary
            && facts.Log.Members[primary].HasLog && state.Absent.All(one => one.Member != primary);
        return absent.Kind is not (Absence.Left or Absence.LeftEarlier or Absence.Replaced)
            && !absent.IsOld(facts.End) && !hasRunningPrimary;
    }
}
