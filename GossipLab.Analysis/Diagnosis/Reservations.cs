namespace GossipLab.Analysis.Diagnosis;

/// <summary>Says where an incident of a program with probes can be shorter than it seems, or be several.</summary>
internal static class Reservations
{
    private static readonly TimeSpan Start = TimeSpan.FromSeconds(5);

    /// <summary>Returns a cause with the reservations that its lines call for.</summary>
    public static LikelyCause Add(LogFacts facts, LikelyCause cause) => !facts.Log.Program.ReportsProbes ? cause
        : cause with { Against = [.. cause.Against, .. Of(facts, cause).Select(text => new LogEvidence(text, []))] };

    /// <summary>Returns the reservations that concern several incidents.</summary>
    public static IEnumerable<string> FindNotes(LogFacts facts, List<LikelyCause> causes)
    {
        var faults = causes.FindAll(cause => !cause.IsHarmless && facts.Log.Program.ReportsProbes);
        if (faults.Exists(cause => cause.Period.Status == IncidentStatus.Ongoing && !IsOfProcess(cause)))
        {
            yield return "A repair leaves no line until a member returns, which can take 30 s or longer. So a fault "
                + "that is \"still going on\" may be repaired by now, or its member may have ended.";
        }

        if (faults.Exists(cause => !IsOfProcess(cause) && faults.Exists(other => Overlap(other, cause))))
        {
            yield return "Incidents overlap in time. One can then be a result of another, or hide a further one: "
                + "check the quoted lines before you act.";
        }
    }

    private static bool IsOfProcess(LikelyCause cause) => cause.Kind is FaultKind.StoppedProcess or FaultKind.Shutdown
        or FaultKind.StoppedOrHung or FaultKind.MassRestart or FaultKind.CrashLoop or FaultKind.FrozenProcess;

    private static bool Overlap(LikelyCause other, LikelyCause cause) => !ReferenceEquals(other, cause)
        && !(other.Period.Until < cause.Period.From) && !(cause.Period.Until < other.Period.From);

    private static IEnumerable<string> Of(LogFacts facts, LikelyCause cause)
    {
        var accused = cause.Outages.Where(outage => outage.IsOpen).Select(outage => outage.Member);
        int[] others = [.. accused.Except(cause.Members).Order()];
        if (others.Length > 0 && facts.Authors.All(cause.Members.Contains))
        {
            yield return $"The failure of {facts.NamesOf(others)} counts as a result of this fault. Only the log of "
                + "another member can show that it is not real.";
        }

        if (cause is { Kind: FaultKind.Rejected or FaultKind.KeyMismatch, Problems: [var first, ..] }
            && (first.IsFailure || first.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing))
        {
            yield return "It was missed before the first such line. That can be the end of an earlier process.";
        }

        if (FindLateRefutation(facts, cause) is { } at)
        {
            yield return $"It still refuted a suspicion at {LogTime.Write(at)}, so it ended later. What came before "
                + "has another cause, such as a freeze.";
        }

        if (cause.Kind == FaultKind.PacketLoss)
        {
            yield return "The rate is a rough estimate. The real one can be half or twice as high.";
        }
    }

    // A process that starts refutes too.
    private static TimeSpan? FindLateRefutation(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.StoppedProcess or FaultKind.StoppedOrHung, Members: [var member] })
        {
            return null;
        }

        var restart = facts.Next(member, LogEventKind.Started, cause.Period.From - Start)?.At - Start;
        return facts.By(member, cause.Period.From, restart ?? cause.Period.Until ?? facts.End)
            .LastOf(found => found.Kind == LogEventKind.Refutation)?.At;
    }
}
