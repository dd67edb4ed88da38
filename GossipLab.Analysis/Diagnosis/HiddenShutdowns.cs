namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds shutdowns during a partition. The other side already misses such a member, so all reports count toward the
/// same outage. But the shutdown is a second fault, which can cost the quorum and outlast the cut.
/// </summary>
internal static class HiddenShutdowns
{
    private const int MaxIncidents = 8;

    /// <summary>Returns an incident for each shutdown on the larger side that none of the causes is about.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes)
    {
        var stops = causes.Where(cause => cause.Kind == FaultKind.Partition)
            .SelectMany(cut => cut.Outages.Where(outage => !cut.Members.Contains(outage.Member)))
            .Select(outage => OwnLines.FindLateShutdown(facts, outage)).OfType<LogEvent>().Distinct();
        return [.. stops.Where(stop => !IsTold(stop)).Take(MaxIncidents).Select(stop => Describe(facts, stop))];

        bool IsTold(LogEvent stop) => causes.Exists(cause => cause.Members.Contains(stop.Author)
            && cause.Period.From <= stop.At + StoppedProcesses.Ending && !(cause.Period.Until < stop.At));
    }

    /// <summary>Returns an incident for each member that was shut down in a cut that is over, and stays down.</summary>
    public static List<LikelyCause> FindLasting(LogFacts facts, List<LikelyCause> causes)
    {
        var named = causes.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members);
        var stops = causes
            .Where(cause => cause is { Kind: FaultKind.Partition or FaultKind.SendRefused, Period.Until: not null })
            .SelectMany(cut => cut.Outages.Where(outage => outage.IsOpen && cut.Members.Contains(outage.Member)))
            .Select(outage => outage.Member).Except(named)
            .Select(member => OwnLines.FindFinalShutdown(facts, member)).OfType<LogEvent>();
        return
        [
            .. stops.Take(MaxIncidents).Select(stop => Describe(facts, stop) with
            {
                Title = $"{facts.NameOf(stop.Author)} was shut down while it was cut off, and has not come back.",
                Advice = "No repair of the network brings it back. Start it again, unless it is meant to be gone.",
            }),
        ];
    }

    /// <summary>Returns an incident for each member that is shut down at the end, if all of its own are over.</summary>
    public static List<LikelyCause> FindUnnamed(LogFacts facts, EndState state, List<LikelyCause> incidents)
    {
        var named = incidents.Where(one => one.Period.Status != IncidentStatus.Over).SelectMany(one => one.Members);
        var stops = state.Absent.Where(one => one.Kind == Absence.Down).Select(one => one.Member)
            .Intersect(incidents.SelectMany(one => one.Members)).Except(named)
            .Select(member => OwnLines.FindFinalShutdown(facts, member)).OfType<LogEvent>();
        var advice = TotalOutages.FindFinalShutdowns(facts).Count > 0
            ? "The others are shut down too, so its start alone restores nothing. Start them all."
            : "Start it again, unless it is meant to be gone.";
        return
        [
            .. stops.Take(MaxIncidents).Select(stop => Describe(facts, stop) with
            {
                Title = $"{facts.NameOf(stop.Author)} was shut down, and has not come back.",
                Advice = advice,
            }),
        ];
    }

    private static LikelyCause Describe(LogFacts facts, LogEvent stop)
    {
        var begin = OwnLines.BeginOf(facts, stop);
        var restart = facts.Next(stop.Author, LogEventKind.Started, stop.At)?.At;
        var sequel = restart is null ? "" : " and restarted";
        return new LikelyCause(FaultKind.Shutdown, [stop.Author])
        {
            Title = $"{facts.NameOf(stop.Author)} was shut down{sequel}. The other side of the partition had missed "
                + "it before.",
            Advice = StoppedProcesses.ShutdownAdvice,
            IsStated = true,
            From = begin.At,
            To = restart ?? stop.At,
            Period = new IncidentPeriod(begin.At, restart),
            Downtimes = [(stop.Author, begin.At, restart)],
            For = [facts.Cite("The shutdown was requested.", found => found == begin)],
        };
    }
}
