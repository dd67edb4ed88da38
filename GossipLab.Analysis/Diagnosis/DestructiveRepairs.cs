namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: no advice leads to a repair that can destroy the last copy of some keys, without
/// saying to save them first.
/// </summary>
internal static class DestructiveRepairs
{
    /// <summary>The words by which a step refers to the notes that say how to save keys.</summary>
    public const string AsRescueSays = $"as the \"{ClusterDiagnosis.RescueLabel}\" note says";

    private const int MinPrimaries = 3; // "redis-cli --cluster create" demands them.
    private const string SaveFirst = $"First save the data, {AsRescueSays}.";

    // The rules that tell which node has the last copy need lines that logs can lack.
    private const string GeneralCaution = "These logs do not tell which node has the latest keys. A node that returns "
        + "can drop its own, or empty its replica. Before you start one or repair the network, copy the data files of "
        + "those that are missing. Where SAVE still works, run it afterward, and keep that file too.";

    // These words only spare a second warning. An advice that lacks them gets it.
    private static readonly string[] RescuesInAdvice =
        ["copy its files", "the data files", "copy the data folder", "first save"];

    /// <summary>Returns a diagnosis in which each repair that is still to be done mentions the rescue.</summary>
    public static ClusterDiagnosis Prevent(LogFacts facts, List<Caution> cautions, ClusterDiagnosis diagnosis)
    {
        var warnings = facts.DataWarnings.FindAll(warning => warning.HasRescue);
        string[] ofFailovers = facts.Log.Program.HasReplicas && PlainFailovers.HasRescue(facts)
            ? [.. PlainFailovers.Describe(facts)] : [];
        string[] rescues =
        [
            .. cautions.Where(caution => caution.HasRescue).Select(caution => caution.Text),
            .. warnings.Select(warning => warning.Text),
            .. ofFailovers,
        ];
        var isTold = rescues.Length > cautions.Count(caution => caution.IsOfOneRepair);
        if (isTold || !facts.Log.Program.HasReplicas || FindCaution(facts, diagnosis) is not { } general)
        {
            var marked = diagnosis with { Cautions = [.. diagnosis.Cautions, .. ofFailovers], Rescues = rescues };
            return rescues.Length == 0 ? diagnosis : WithRescue(marked, isWarned: warnings.Count > 0);
        }

        var cautioned = diagnosis with
        {
            Cautions = [.. diagnosis.Cautions, general],
            Notes = [general, .. diagnosis.Notes],
            Rescues = [general, .. rescues],
        };
        if (general != GeneralCaution)
        {
            cautioned = cautioned with { Causes = [.. cautioned.Causes.Select(WithRescueBeforeRepair)] };
        }

        return WithRescue(cautioned, isWarned: false);
    }

    // The end of a process is not what that caution is about.
    private static LikelyCause WithRescueBeforeRepair(LikelyCause incident)
    {
        const string Step = $"If you repair the network too, first save the data, {AsRescueSays}.";
        return IsOpen(incident) && incident.Kind == FaultKind.StoppedProcess
            ? incident with { Advice = AdviceSteps.Join(incident.Advice, Step) } : incident;
    }

    private static string? FindCaution(LogFacts facts, ClusterDiagnosis diagnosis) =>
        NeedsCaution(facts, diagnosis) ? GeneralCaution : DescribeLonePrimaries(facts, diagnosis);

    // The logs of the smaller side of a cut have no line about a failover on the other side.
    private static string? DescribeLonePrimaries(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        var absent = diagnosis.State?.Absent ?? [];
        var withoutReplica = absent.Where(one => one.Kind == Absence.Unreached).Select(one => (int?)one.Member)
            .Intersect(absent.Select(one => StaleReplicas.FindPrimary(facts, one.Member, facts.End)))
            .OfType<int>().ToList();
        int[] primaries =
        [
            .. (diagnosis.State?.Refusing ?? []).Where(member => ReplicaCauses.IsPrimary(facts, member)
                && facts.By(member).LastOf(MajorityLosses.IsRefusal)?.Kind == LogEventKind.LostMajority)
                .Union(withoutReplica).Order(),
        ];

        // The rescue in the advice on missing nodes is not about a primary that runs behind a cut.
        var isTold = diagnosis.Incidents.Where(IsOpen).Any(HasOwnRescue)
            && !(diagnosis.State is { } state && StalledReplications.HasTimeouts(facts, state));
        if (primaries.Length == 0 || isTold)
        {
            return null;
        }

        var steps = $"Before you repair the network, copy the data files of {facts.NamesOf(primaries)}. Then run SAVE "
            + "there, and keep that file too.";
        if (facts.Log.Members.Any(member => !member.HasLog))
        {
            return $"{steps} A primary that is cut off can have been replaced on the other side, and then drops its "
                + "last writes.";
        }

        // Without a majority on any side, the verdicts come with the repair. Two such repairs cost 3 and 5 keys.
        return (primaries.Length < MinPrimaries - 1 && withoutReplica.Count == 0) || facts.Log.IsFiltered ? null
            : $"{steps} As a cut ends, old suspicions can let a replica take over that lacks the last writes of its "
                + "primary.";
    }

    private static ClusterDiagnosis WithRescue(ClusterDiagnosis diagnosis, bool isWarned)
    {
        return diagnosis with
        {
            Causes = [.. diagnosis.Causes.Select(Amend)],
            Others = [.. diagnosis.Others.Select(Amend)],
        };

        // A warning knows which node has the last keys. The rescue in an advice can be about other nodes.
        LikelyCause Amend(LikelyCause incident)
        {
            var isTold = isWarned
                ? incident.Advice.Contains(AsRescueSays, StringComparison.Ordinal) : HasOwnRescue(incident);
            return !IsOpen(incident) || isTold
                ? incident : incident with { Advice = AdviceSteps.Join(SaveFirst, incident.Advice) };
        }
    }

    private static bool NeedsCaution(LogFacts facts, ClusterDiagnosis diagnosis)
    {
        var isPartial = diagnosis.Coverage is not null || facts.Log.Members.Any(member => !member.HasLog)
            || LacksPrimaries(facts);
        var open = diagnosis.Incidents.Where(IsOpen).ToList();
        var isTold = open.Count > 0 && open.TrueForAll(HasOwnRescue);
        return !isTold && diagnosis.State is { } state && (isPartial || HasEndedPrimary(facts, state))
            && state.Absent.Where(one => open.Count > 0 || one.Kind != Absence.Removed)
                .Any(one => MayHaveLastKeys(facts, state, one));
    }

    // One without a log can have restarted without its keys, of which no other log need tell.
    private static bool LacksPrimaries(LogFacts facts) => facts.Authors.Count < 2 * MinPrimaries
        && facts.Authors.Count(member => ReplicaCauses.IsPrimary(facts, member)) < MinPrimaries;

    private static bool HasEndedPrimary(LogFacts facts, EndState state) => state.MayLackMembers
        && state.Absent.Any(one => one.Kind is Absence.Down or Absence.ListedAsFailed
            && ReplicaCauses.IsPrimary(facts, one.Member));

    /// <summary>Returns whether an incident may still need a repair.</summary>
    public static bool IsOpen(LikelyCause incident) =>
        incident.Period.Status != IncidentStatus.Over && !incident.IsHarmless;

    /// <summary>Returns whether the advice of an incident says to save keys.</summary>
    public static bool HasOwnRescue(LikelyCause incident) =>
        Array.Exists(RescuesInAdvice, words => incident.Advice.Contains(words, StringComparison.OrdinalIgnoreCase));

    // The return of a replica changes nothing while its primary is known to have run on.
    private static bool MayHaveLastKeys(LogFacts facts, EndState state, AbsentMember absent)
    {
        var hasRunningPrimary = StaleReplicas.FindPrimary(facts, absent.Member, facts.End) is { } primary
            && facts.Log.Members[primary].HasLog && state.Absent.All(one => one.Member != primary)
            && facts.Next(primary, LogEventKind.Started, absent.Since.At) is null;
        return absent.Kind is not (Absence.Left or Absence.LeftEarlier or Absence.Replaced)
            && !absent.IsOld(facts.End) && !hasRunningPrimary;
    }
}
