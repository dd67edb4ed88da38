using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>
/// Judges whom the state at the end names without a reservation. Such a member must be stopped or cut off at that time,
/// or be held for failed by a witness that runs then.
/// </summary>
/// <param name="diagnosis">The diagnosis.</param>
/// <param name="faults">The faults.</param>
/// <param name="memberOf">Returns the recorded member for an index of the diagnosis.</param>
internal sealed class EndStateJudge(ClusterDiagnosis diagnosis, List<PlayedFault> faults, Func<int, int> memberOf)
{
    private const string Reservation = "the logs do not tell the state of ";
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(10);

    /// <summary>Returns the claims that are false.</summary>
    public IEnumerable<string> FindWrong()
    {
        if (diagnosis.State is not { } state)
        {
            return [];
        }

        return
            from absent in state.Absent
            where absent.Kind is Absence.Down or Absence.Unreached or Absence.ListedAsFailed or Absence.Disputed
                or Absence.FailedEarlier or Absence.StillFlagged
            let name = diagnosis.Log.Members[absent.Member].Name
            where !HasReservation(state, name) && !IsAway(absent.Member, state.At)
                && !WitnessesOf(absent.Member).Any(witness => Runs(witness, state.At))
            select $"is well, and no witness runs: {name} is {absent.Kind}";
    }

    private static bool HasReservation(EndState state, string name) => state.Headline.Split(Reservation).Skip(1)
        .Any(rest => rest.Split(": ")[0].Contains(name, StringComparison.Ordinal));

    private bool IsAway(int member, TimeSpan at) => faults.Exists(fault => fault.Overlaps(at - Lag, at)
        && (fault.Stops(memberOf(member))
            || Enumerable.Range(0, SequencePlan.Members).Any(other => fault.Separates(memberOf(member), other))));

    private bool Runs(int witness, TimeSpan at) => !faults.Exists(fault =>
        fault.Stops(memberOf(witness)) && fault.Step.At < at - Lag && !(fault.Until <= at));

    private IEnumerable<int> WitnessesOf(int member) => diagnosis.Log.Events
        .Where(found => found.Subject == member && found.Author != member && found.Author >= 0)
        .Where(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed or LogEventKind.Reconnecting
            or LogEventKind.Unheard || found is { Kind: LogEventKind.Joined, IsInferred: false })
        .GroupBy(found => found.Author).Where(own => own.Last().Kind != LogEventKind.Joined).Select(own => own.Key);
}
