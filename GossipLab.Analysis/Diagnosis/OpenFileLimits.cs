namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members that have no file descriptor left. They go on to answer pings over UDP.</summary>
internal static class OpenFileLimits
{
    private const int MaxIncidents = 8;

    // Each member is sent a list about every 30 s.
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(2);

    /// <summary>Returns an incident for each time in which a member reports that.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => facts.Log.OpenFileErrors
        .GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, MaxPause))
        .OrderBy(errors => errors[^1].At).TakeLast(MaxIncidents).Select(errors => Describe(facts, errors));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> errors)
    {
        var member = errors[0].Author;
        var last = errors[^1].At;
        var restart = facts.Next(member, LogEventKind.Started, last);
        return new LikelyCause(FaultKind.OpenFileLimit, [member])
        {
            Title = $"{facts.NameOf(member)} ran out of file descriptors, and could not accept or open connections.",
            Advice = "Raise its limit of open files (LimitNOFILE, ulimit -n), and look what holds them open "
                + "(ls /proc/PID/fd).",
            IsStated = true,
            From = errors[0].At,
            To = last,
            Period = new IncidentPeriod(errors[0].At, restart?.At) { LastSeen = last, MayEndEarlier = true },
            For = [new("It says so itself.", facts.LinesOf(errors))],
        };
    }
}
