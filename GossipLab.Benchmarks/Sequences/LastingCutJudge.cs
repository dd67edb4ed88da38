using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Judges the answer to complete logs at whose end the only cut of the network still stands.</summary>
/// <param name="diagnosis">The diagnosis.</param>
/// <param name="faults">The faults.</param>
/// <param name="memberOf">Returns the recorded member for an index of the diagnosis.</param>
internal sealed class LastingCutJudge(ClusterDiagnosis diagnosis, List<PlayedFault> faults, Func<int, int> memberOf)
{
    /// <summary>Returns the claims that the cut is over, or that blame the healthy members of the majority.</summary>
    /// <param name="noticed">The time up to which all faults must have been noticed.</param>
    public IEnumerable<string> FindWrong(TimeSpan noticed)
    {
        if (faults.FindAll(fault => fault.Step.IsCut) is not [{ Until: null, Step.Kind: FaultAction.Divide } cut]
            || 2 * cut.Step.Members.Count == SequencePlan.Members || diagnosis.State is not { } state)
        {
            return [];
        }

        var partitions = diagnosis.Causes.Where(cause => cause.Kind == FaultKind.Partition).ToList();
        var returned = partitions.SelectMany(cause => cause.Returned).Select(memberOf);
        var wrong = returned.Select(member => $"not reached again: {SequenceStep.NameOf(member)}").ToList();
        wrong.AddRange(partitions.Where(cause => cause.Period.Until is not null && cause.Members.Any(Runs))
            .Select(cause => $"the cut stands: {cause.Title}"));
        if (partitions.Count == 0)
        {
            return wrong;
        }

        // Without probes, two primaries are the majority, and all others are cut off from it.
        var hasProbes = diagnosis.Log.Program.ReportsProbes;
        var blamed = diagnosis.Incidents.Except(hasProbes ? [] : partitions)
            .Where(incident => incident.Kind != FaultKind.FailoverBlocked) // The replica says so itself.
            .SelectMany(incident => incident.Affected)
            .Concat(state.Absent.Where(_ => hasProbes).Select(one => one.Member)).Select(memberOf).Distinct()
            .Where(member => member >= 0 && !cut.Step.Members.Contains(member) && !WasJustStopped(member));
        wrong.AddRange(blamed.Select(member => $"healthy, but named: {SequenceStep.NameOf(member)}"));
        if (cut.Step.At < noticed && hasProbes)
        {
            var unnamed = cut.Step.Members.Except(state.Absent.Select(one => memberOf(one.Member)));
            wrong.AddRange(unnamed.Select(member => $"cut off, but not named: {SequenceStep.NameOf(member)}"));
        }

        return wrong;

        bool WasJustStopped(int member) => faults.Exists(fault => fault.Stops(member) && !(fault.Until < noticed));
    }

    private bool Runs(int index) => !faults.Exists(fault => fault.Until is null && fault.Stops(memberOf(index)));
}
