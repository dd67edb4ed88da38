namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds shutdowns on the larger side of a partition. The smaller side already misses such a member, so the reports of
/// its own side count toward the same outage. But the shutdown is a second fault, which can cost the quorum.
/// </summary>
internal static class HiddenShutdowns
{
    private const int MaxIncidents = 8;

    /// <summary>Returns an incident for each such shutdown that none of the causes is about.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes)
    {
        var stops = causes.Where(cause => cause.Kind == FaultKind.Partition)
            .SelectMany(cut => cut.Outages.Where(outage => !cut.Members.Contains(outage.Member)))
            .Select(outage => OwnLines.FindLateShutdown(facts, outage)).OfType<LogEvent>().Distinct();
        return [.. stops.Where(stop => !IsTold(stop)).Take(MaxIncidents).Select(stop => Describe(facts, stop))];

        bool IsTold(LogEvent stop) => causes.Exists(cause => cause.Members.Contains(stop.Author)
            && cause.Period.From <= stop.At + StoppedProcesses.Ending && !(cause.Period.Until < stop.At));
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
