namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules with probes: a fault of the network is over only if one of its members is back.
/// Neither their shutdown nor the end of the accusations shows a repair.
/// </summary>
internal static class UnprovedEnds
{
    // An agent tries to join every 30 s.
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(35);

    /// <summary>Returns such an incident as "last seen" if all of its members have stayed failed.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident, EndState state)
    {
        // A rejected member can join another one that has the same wrong setting.
        if (incident is { IsRejection: true, Members: [var rejected], Period.Until: not null }
            && state.Absent.Any(one => one.Member == rejected && one.Kind == Absence.NotRejoined
                && one.Since.At <= incident.Period.From + StoppedProcesses.Ending))
        {
            return incident with { Period = incident.Period with { Until = null, LastSeen = incident.To } };
        }

        // A rejected member that runs tries again and again, and both ends report that.
        if (incident is { Kind: FaultKind.Rejected, Members: [var silent], Period: { Until: null, LastSeen: null } }
            && facts.Log.Members[silent].Last is { } last && facts.End - last > MaxRetry
            && incident.Problems.LastOf(found => found.Kind is LogEventKind.SameId or LogEventKind.OtherDatacenter)
                is { } rejection && facts.End - rejection.At > MaxRetry)
        {
            return incident with
            {
                Title = $"{incident.Title} Its log ends at {facts.TimeOf(last)}, so it may have ended since.",
                Period = incident.Period with { LastSeen = rejection.At },
            };
        }

        // A member that joins over its own connections still gets no answer to its pings.
        if (incident is { Kind: FaultKind.WrongAddress, Members: [var member], Period.Until: { } joined }
            && facts.By(member, joined, facts.End).TakeWhile(found => !OwnLines.IsStartOrStop(found))
                .LastOf(found => found.Kind == LogEventKind.OnlyTcpAnswered) is { } answer
            && facts.End - answer.At <= StoppedProcesses.Ending)
        {
            return incident with { Period = incident.Period with { Until = null, LastSeen = answer.At } };
        }

        if (incident is not { Kind: FaultKind.Partition or FaultKind.SendRefused, Period.Until: { } until }
            || !facts.Log.Program.ReportsProbes || !incident.Members.All(one => StaysOut(one) || StillMisses(one)))
        {
            return incident;
        }

        return incident with
        {
            Period = incident.Period with { Until = null, LastSeen = incident.To < until ? incident.To : until },
            Against = [.. incident.Against.Where(doubt => doubt != OwnLines.OverByEnd)],
        };

        // The logs of the other side can have ended before they missed it.
        bool StillMisses(int member) => incident.Kind == FaultKind.Partition
            && incident.Outages.Any(outage => outage.IsOpen && outage.Listers.Contains(member))
            && !facts.Within(incident.Period.From, facts.End)
                .Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Refutation && found.Concerns(member));

        bool StaysOut(int member) => state.Absent.Any(one => one.Member == member && one.Kind != Absence.Retired)
            && facts.OutagesOf(member)
                .Any(outage => outage is { IsOpen: true, First.IsSecondPool: false } && outage.From < until);
    }
}
