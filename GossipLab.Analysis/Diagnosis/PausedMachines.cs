namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds members whose whole machine stood still, as for a snapshot. Nothing accepts their connections, so the others
/// write the lines of a cut. But a member that is cut off reports a failed probe every second, and this one is silent.
/// </summary>
internal static class PausedMachines
{
    private const int MinAccusers = 2;
    private static readonly TimeSpan MinSilence = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);

    // A member that has woken up is listed again with the next exchange of all state, every 30 s.
    private static readonly TimeSpan MaxReturn = TimeSpan.FromSeconds(70);

    /// <summary>Returns the first such pause.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var accused = facts.Accused();
        return facts.Outages
            .Where(outage => accused.Contains(outage.Member))
            .Select(outage => FindSilence(facts, outage) is { } silence && !WokeUpBehindCut(facts, outage, silence)
                ? Explain(facts, outage, silence) : null)
            .FirstOrDefault(found => found is not null);
    }

    /// <summary>Returns whether one of the causes is the pause behind an outage.</summary>
    public static bool Explains(LogFacts facts, List<LikelyCause> causes, LogOutage outage) =>
        causes.Exists(cause => cause.Kind == FaultKind.FrozenProcess && cause.Outages.Contains(outage))
        && FindSilence(facts, outage) is not null;

    /// <summary>Returns the silence in which the member of an outage stood still; null if it did not.</summary>
    public static LogSilence? FindSilence(LogFacts facts, LogOutage outage)
    {
        if (facts.Log is { IsFiltered: true } or { Program: { ReportsProbes: false } or { SendsOverTcp: true } }
            || outage is not { IsFailed: true, IsListening: false, IsRefusing: false, First.IsSecondPool: false }
            || outage.Accusers.Count < MinAccusers
            || facts.Log.Members[outage.Member].FindSilenceBefore(outage.From) is not { } silence
            || silence.To - outage.From < MinSilence || !(silence.To > outage.FirstFailure?.At + Spreading)
            || (!outage.IsOpen && silence.To > outage.End + Settling))
        {
            return null;
        }

        // A new process, and one that has given up the others long before, are silent too. Both list them again.
        var witnesses = outage.Accusers.Where(accuser => !IsMissedByOthers(facts, accuser, outage, silence))
            .ToHashSet();
        var hasOtherReason = facts.By(outage.Member, silence.From, silence.To + Settling).Any(found =>
            OwnLines.IsStartOrStop(found) || (witnesses.Contains(found.Subject) && ListsAgain(facts, found, silence)));
        var hadLostWitness = facts.By(outage.Member, TimeSpan.MinValue, silence.From).LatestFirst()
            .Where(found => !found.IsSecondPool && witnesses.Contains(found.Subject))
            .DistinctBy(found => found.Subject)
            .Any(found => found.IsFailure || found.IsReconnect || IsLastingSuspicion(facts, found, outage));

        // A log with only warnings would lack the failed probes.
        var isDetailed = facts.By(outage.Member)
            .Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Suspicion);
        var isPaused = witnesses.Count > 0 && isDetailed && !hasOtherReason && !hadLostWitness;
        return isPaused && !WasCutOffBefore(facts, outage, silence) ? silence : null;
    }

    // A timer that has run out during the pause can give up a healthy member, which is then listed again too.
    private static bool ListsAgain(LogFacts facts, LogEvent found, LogSilence silence) => found.At >= silence.To
        && found is { Kind: LogEventKind.Joined or LogEventKind.Reconnecting, IsSecondPool: false }
        && !facts.By(found.Author, silence.To, found.At)
            .Any(verdict => verdict is { IsFailure: true, IsSecondPool: false } && verdict.Subject == found.Subject);

    // It had just missed a member that ran. The cut is then the incident, whatever followed behind it.
    private static bool WasCutOffBefore(LogFacts facts, LogOutage outage, LogSilence silence) => facts
        .By(outage.Member, silence.From - Settling, silence.From)
        .Any(found => !found.IsSecondPool && IsLastingSuspicion(facts, found, outage)
            && facts.By(found.Subject, found.At, found.At + Settling / 2).Any());

    // A suspicion that was over before the outage began is of another fault, such as a restart.
    private static bool IsLastingSuspicion(LogFacts facts, LogEvent found, LogOutage outage) =>
        found.Kind == LogEventKind.Suspicion && !facts.IsOfLeave(found) && !facts.OutagesOf(found.Subject)
            .Any(own => own.Contains(found.At) && own.ReturnedAt is not null && !own.IsOpen && own.End < outage.From);

    // Such an accuser can be the one that is cut off, or has a fault of its own.
    private static bool IsMissedByOthers(LogFacts facts, int accuser, LogOutage outage, LogSilence silence) => facts
        .OutagesOf(accuser).Any(own => !own.First.IsSecondPool && own.Accusers.Any(other => other != outage.Member)
            && own.From <= outage.From + MaxDetection && (own.IsOpen || own.End >= outage.From)
            && !IsUnreported(own, silence) && !IsOfCommonSide(facts, own, outage));

    // The other side of an earlier cut misses both, so they were together until this outage.
    private static bool IsOfCommonSide(LogFacts facts, LogOutage ofAccuser, LogOutage outage) => outage.IsWithinSide
        && !ofAccuser.Accusers.Overlaps(outage.Accusers) && facts.OutagesOf(outage.Member).Any(earlier =>
            earlier.Next == outage && earlier.Listers.Union(earlier.Accusers).Intersect(ofAccuser.Accusers).Any());

    // A member that runs reports the failures on the other side of a cut, whichever side is its own.
    private static bool IsUnreported(LogOutage other, LogSilence silence) => other.From > silence.From
        && other.FirstFailure?.At + Settling is { } spread && spread < silence.To && other.Contains(spread);

    // The probe that was under way fails in any case. Further ones fail only for members that are out of reach.
    private static bool WokeUpBehindCut(LogFacts facts, LogOutage outage, LogSilence silence)
    {
        var until = outage.IsOpen ? facts.End : outage.End;
        return until - silence.To > MaxReturn || facts.By(outage.Member, silence.To + 2 * facts.ProbeInterval, until)
            .Any(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false }
                && !OneWayCuts.IsMissedByOthers(facts, outage.Member, found));
    }

    private static Explanation Explain(LogFacts facts, LogOutage outage, LogSilence silence)
    {
        var member = outage.Member;
        var name = facts.NameOf(member);
        var duration = LogFacts.WholeSeconds(silence.To - outage.From);
        var rest = outage.IsOpen
            ? " It runs again. No line shows yet that the others list it as alive, which can take a minute." : "";
        var cause = new LikelyCause(FaultKind.FrozenProcess, [member])
        {
            Title = $"{name} stood still for at least {duration}: its machine was paused, or its process frozen."
                + rest,
            Advice = FrozenProcesses.Advice,
            IsStated = true,
            HasNoReplay = true,
            Period = new IncidentPeriod(outage.From, outage.IsOpen ? silence.To : outage.End),
            For =
            [
                facts.Cite($"{name} wrote nothing to its log until {facts.TimeOf(silence.To)}, and then continued "
                    + "without a restart. A member that is cut off reports its failed probes.",
                    found => found.Author == member && found.At >= silence.To && found.At <= silence.To + Settling),
                facts.Cite($"{LogFacts.Count(outage.Accusers.Count, "member")} got no answer from {name}.", found =>
                    found.Subject == member && found.Kind == LogEventKind.Suspicion && outage.Contains(found.At)),
            ],
            Against = [new LogEvidence("If its log has lost the lines of that time, it can have been cut off.", [])],
        };
        return new Explanation(cause, found => FrozenProcesses.IsOf(facts, found, outage));
    }
}
