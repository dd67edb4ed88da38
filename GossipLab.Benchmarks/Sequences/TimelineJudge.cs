using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Judges what the bars of the timeline say without the text of the answer.</summary>
/// <param name="diagnosis">The diagnosis.</param>
/// <param name="faults">The faults.</param>
/// <param name="memberOf">Returns the recorded member for an index of the diagnosis.</param>
/// <param name="notice">The time by which an answer may lag behind.</param>
internal sealed class TimelineJudge(
    ClusterDiagnosis diagnosis, List<PlayedFault> faults, Func<int, int> memberOf, TimeSpan notice)
{
    /// <summary>Returns the long bars that blame a healthy member, or that excuse one that does not run.</summary>
    /// <param name="isComplete">Whether the logs are complete. An excerpt need not show that a member stops.</param>
    public IEnumerable<string> FindWrong(bool isComplete)
    {
        var bars = OutageBar.Of(diagnosis);
        foreach (var bar in bars.Where(one => one.To - one.From > notice))
        {
            var name = diagnosis.Log.Members[bar.Member].Name;
            var period = $"{diagnosis.Log.Times.Write(bar.From)} to {diagnosis.Log.Times.Write(bar.To)}";
            if (IsBlame(bar) && (isComplete || memberOf(bar.Member) >= 0) && !HasFault(bar))
            {
                yield return $"healthy, but drawn as {bar.Kind}: {name}, {period}";
            }

            if (isComplete && bar.Kind is OutageBarKind.MissedByImpaired or OutageBarKind.OneSided
                && faults.Exists(fault => IsHidden(fault, bar, bars)))
            {
                yield return $"stopped, but drawn as {bar.Kind}: {name}, {period}";
            }
        }

        foreach (var own in bars.GroupBy(bar => bar.Member).Where(own => isComplete && IsLongStopped(own.Key)))
        {
            if (TimelineEndings.OfMember(diagnosis, own.Key, [.. own]) == TimelineEnding.Over)
            {
                yield return $"stopped, but marked as over: {diagnosis.Log.Members[own.Key].Name}";
            }
        }
    }

    private static bool IsBlame(OutageBar bar) =>
        bar.Kind is OutageBarKind.Failed or OutageBarKind.CutOff or OutageBarKind.Away;

    private bool IsLongStopped(int member) => faults.Exists(fault =>
        fault.Until is null && fault.Stops(memberOf(member)) && diagnosis.State?.At - fault.Step.At > notice);

    private bool HasFault(OutageBar bar) => faults.Exists(fault => fault.Overlaps(bar.From - notice, bar.To)
        && (fault.Step.Members.Contains(memberOf(bar.Member)) || CanCutOffOthers(fault.Step)));

    // Both halves are cut off. Two servers or primaries are the majority, and all others are cut off from it.
    private static bool CanCutOffOthers(SequenceStep step) => step.IsCut
        && (2 * step.Members.Count == SequencePlan.Members || step.Members.Count(IsServer) > 1);

    private static bool IsServer(int member) => member < RecordedProgram.Servers;

    private bool IsHidden(PlayedFault fault, OutageBar bar, IReadOnlyList<OutageBar> bars)
    {
        var from = fault.Step.At > bar.From ? fault.Step.At : bar.From;
        var to = fault.Until < bar.To ? fault.Until.Value : bar.To;
        return fault.Stops(memberOf(bar.Member)) && to - from > notice
            && !bars.Any(other => other.Member == bar.Member && IsBlame(other) && other.From < to && other.To > from);
    }
}
