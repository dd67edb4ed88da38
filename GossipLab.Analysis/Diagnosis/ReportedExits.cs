using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What systemd reports about the end of a process outranks what the rules infer from its silence.</summary>
internal static class ReportedExits
{
    private const int MaxTold = 3;
    private const int MaxIncidents = 50;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(3); // A start times out after 90 s by default.
    private static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    /// <summary>Returns the exits that no own line explains. Of failed starts in a row, only the first.</summary>
    public static List<ReportedEnd> Find(LogFacts facts)
    {
        var ends = (
            from member in Enumerable.Range(0, facts.MemberCount)
            from exit in facts.Log.Members[member].Exits
                .Where(exit => !EndsShutdown(facts, member, exit) && !(exit.At < facts.Log.KeptFrom))
                .DistinctBy(exit => FindReturn(facts, member, exit))
            let back = FindReturn(facts, member, exit)
            orderby exit.At
            select new ReportedEnd(member, exit, back, IsFinal: back is null && EndsWithExit(facts, member))
        ).ToList();
        return [.. ends.Where((end, index) => end.IsFinal || ends.Count - index <= MaxIncidents)];
    }

    /// <summary>Adds each end to the incident that is about it, or gives it one of its own.</summary>
    public static List<LikelyCause> AddTo(LogFacts facts, List<LikelyCause> causes)
    {
        var byCause = facts.ReportedEnds.ToLookup(end => causes.FindIndex(cause => IsAbout(facts, cause, end)));
        var amended = causes.Select((cause, index) => Amend(facts, cause, [.. byCause[index]])).ToList();
        foreach (var run in InRuns(byCause[-1]).TakeLast(MaxIncidents))
        {
            var cause = Explain(facts, run);
            amended.Add(cause with { Outages = [.. cause.Outages.Except(causes.SelectMany(one => one.Outages))] });
        }

        return amended;
    }

    /// <summary>Returns the absences, in which each member whose last process has ended is down.</summary>
    public static List<AbsentMember> WithDown(LogFacts facts, List<AbsentMember> absent)
    {
        var down = facts.ReportedEnds.Where(end => end.IsFinal)
            .Select(end => new AbsentMember(end.Member, Absence.Down, Since(end)));
        return [.. down, .. absent.Where(one => !IsDown(facts, one.Member))];

        StatedTime Since(ReportedEnd end) => OwnLines.FindFinalShutdown(facts, end.Member) is { } stop
            ? Onsets.OfShutdown(facts, stop) : new StatedTime(end.At, BasisOf(facts, end));
    }

    /// <summary>Returns whether the last process of a member has ended.</summary>
    public static bool IsDown(LogFacts facts, int member) =>
        facts.ReportedEnds.Exists(one => one.IsFinal && one.Member == member);

    /// <summary>Returns the basis of the start of an incident that begins with such an end; otherwise null.</summary>
    public static TimeBasis? FindBasis(LogFacts facts, LikelyCause cause) =>
        facts.ReportedEnds.Find(end => end.At == cause.Period.From && IsAbout(facts, cause, end)) is { } first
            ? BasisOf(facts, first) : null;

    // Without the start of the process, the exit can be one of many starts that fail.
    private static TimeBasis BasisOf(LogFacts facts, ReportedEnd end) =>
        LastTurn(facts, end.Member, end.Exit)?.Kind == LogEventKind.Started ? TimeBasis.Exact : TimeBasis.Latest;

    private static LogEvent? LastTurn(LogFacts facts, int member, ServiceExit exit) =>
        facts.By(member, TimeSpan.MinValue, exit.At).LastOf(OwnLines.IsStartOrStop);

    // A server of Consul that is shut down without a leave exits with an error.
    private static bool EndsShutdown(LogFacts facts, int member, ServiceExit exit) =>
        LastTurn(facts, member, exit) is { Kind: LogEventKind.Stopped } stop
        && (exit.IsRequested || (exit.Reason is null && !(exit.At - exit.Uptime > stop.At - Moment)));

    // Only others show the return if the journal was copied before it, or if the member was started by hand.
    private static TimeSpan? FindReturn(LogFacts facts, int member, ServiceExit exit)
    {
        var start = facts.Next(member, LogEventKind.Started, exit.At + Instant);
        var join = start is not null ? null : facts.OutagesOf(member)
            .FirstOrDefault(outage => outage is { IsFailed: true, IsOpen: false, First.IsSecondPool: false }
                && outage.First.Kind != LogEventKind.Unheard && outage.From > exit.At && !outage.IsEndUnreported);
        return start?.At ?? FindUnreportedStart(facts.Log.Members[member], exit) ?? join?.ReturnedAt;
    }

    // At the level of warnings, a process does not report its start. One that ends at once has not run.
    private static TimeSpan? FindUnreportedStart(LogMember member, ServiceExit exit)
    {
        var later = member.Exits.SkipWhile(one => !ReferenceEquals(one, exit)).Skip(1);
        var last = later.TakeWhile(one => !(one.Uptime > StoppedProcesses.Ending)).LastOrDefault(exit);
        return last.At + last.Downtime;
    }

    private static bool EndsWithExit(LogFacts facts, int member) => FailedStarts.FindBlocked(facts, member) is null
        && !(ReplicationPeers.FindAfterLog(facts, member)?.At > facts.Log.Members[member].Exits[^1].At)
        && facts.Log.Members[member] is var own && !(own.Last > own.Exits[^1].At + Moment);

    private static bool IsAbout(LogFacts facts, LikelyCause cause, ReportedEnd end) =>
        (Consistency.IsEnd(cause) || cause.Kind == FaultKind.CrashLoop) && cause.Members.Contains(end.Member)
        && !(cause.Period.Until <= end.At) && cause.Period.From <= (end.Restart ?? facts.End)
        && !(end.IsFinal && (cause.Period.Until is not null || cause.Kind == FaultKind.CrashLoop));

    // The exits of one member that follow each other closely are one incident.
    private static List<List<ReportedEnd>> InRuns(IEnumerable<ReportedEnd> ends)
    {
        var runs = new List<List<ReportedEnd>>();
        foreach (var end in ends)
        {
            var run = runs.FindLast(one => one[0].Member == end.Member);
            if (run is null || end.At - run[^1].At > MaxPause || end.Exit.IsRequested || run[0].Exit.IsRequested)
            {
                run = [];
                runs.Add(run);
            }

            run.Add(end);
        }

        return runs;
    }

    private static LikelyCause Explain(LogFacts facts, List<ReportedEnd> run)
    {
        var first = run[0];
        var last = run[^1];
        var isLoop = run.Count > 1 && !last.IsFinal;
        var mayGoOn = isLoop && facts.End - last.At <= 2 * (last.At - run[^2].At);
        var sequel = last.Restart is { } restart ? $" It ran again at {facts.TimeOf(restart)}." : "";
        var kind = last.Exit.IsRequested ? FaultKind.Shutdown : FaultKind.StoppedProcess;
        var cause = new LikelyCause(isLoop ? FaultKind.CrashLoop : kind, [last.Member])
        {
            Title = Describe(facts, run) + sequel,
            Advice = AdviceOn(run),
            IsStated = true,
            HasNoReplay = true,
            From = first.At,
            To = last.At,
            Period = new(first.At, mayGoOn ? null : last.Restart) { LastSeen = last.IsFinal ? null : last.At },
            Downtimes = run.ConvertAll(end => (end.Member, end.At, end.Restart)),
            For = [Cite(run)],
        };
        var until = last.IsFinal ? facts.End : (last.Restart ?? last.At) + Moment;
        return facts.Explain(new Explanation(cause, found => found.Subject == last.Member
            && found.At >= first.At && found.At <= until && ProcessEnds.CanExplain(found)));
    }

    private static LikelyCause Amend(LogFacts facts, LikelyCause cause, List<ReportedEnd> ends)
    {
        if (ends.Count == 0)
        {
            return EndFreeze(facts, cause);
        }

        var isAfterShutdown = cause.Kind == FaultKind.Shutdown && ends[0].Exit.Reason is null;
        var source = isAfterShutdown ? "After a new start" : "According to systemd";
        var amended = cause with
        {
            Title = $"{cause.Title} {source}, {Describe(facts, ends)}",
            Advice = cause.Advice == StoppedProcesses.Advice || cause.Kind == FaultKind.Shutdown
                ? AdviceOn(ends) : cause.Advice,
            For = [Cite(ends), .. cause.For],
        };
        var isMissedBefore = cause.Period.From < ends[0].At - Moment;
        if (!isMissedBefore && cause.Kind != FaultKind.Shutdown && cause.Members.Count == ends.Count)
        {
            amended = amended with { Period = cause.Period with { From = ends[0].At } };
        }

        var isInferred = cause.Kind is FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.MassRestart
            && !cause.Problems.Any(found => found.IsCrash || found.IsLoadFailure);
        if (!isInferred || ends.Count(end => end.IsFinal) < cause.Members.Count)
        {
            return amended;
        }

        var earlier = isMissedBefore ? " The failure began before that, for example with a hang or a cut." : "";
        return amended with
        {
            Kind = cause.Kind switch
            {
                FaultKind.MassRestart => cause.Kind,
                _ when ends.TrueForAll(end => end.Exit.IsRequested) => FaultKind.Shutdown,
                _ => FaultKind.StoppedProcess,
            },
            Title = Describe(facts, ends) + earlier,
            Advice = AdviceOn(ends),
            Period = amended.Period with { LastSeen = null },
            Against = [],
            Rivals = [],
            IsStated = true,
        };
    }

    private static LikelyCause EndFreeze(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.FrozenProcess, Members: [var member], Period.Until: null })
        {
            return cause;
        }

        var end = facts.ReportedEnds.Find(one => one.Member == member && one.At >= cause.Period.From);
        return end is null ? cause : cause with
        {
            Title = $"The process of {facts.NameOf(member)} was frozen or hung before it ended.",
            Period = cause.Period with { Until = end.At },
        };
    }

    private static string Describe(LogFacts facts, List<ReportedEnd> ends) => string.Join(' ',
        from same in ends.GroupBy(end => end.Exit.Outcome).Take(MaxTold)
        let members = same.Select(end => end.Member).Distinct().Order().ToList()
        let extent = same.Count() > members.Count ? " repeatedly" : ""
        select $"{facts.NamesOf(members)} {same.Key}{extent} {facts.Between(same.First().At, same.Last().At)}.");

    private static string AdviceOn(List<ReportedEnd> ends) =>
        (ends.FindLast(end => !end.Exit.IsRequested) ?? ends[0]).Exit.Reason?.Kind switch
        {
            SupervisorEvent.OutOfMemory => "Give it more memory, or let it use less: compare its use with the memory "
                + "of the machine and with MemoryMax of its unit.",
            SupervisorEvent.StartTimedOut => "Check Type and TimeoutStartSec of its unit: with \"notify\" the program "
                + "has to report that it is ready, and with \"forking\" it has to fork.",
            SupervisorEvent.NotExecuted => "Correct its unit or its installation: the quoted line has the error.",
            SupervisorEvent.Stopping => "If nobody planned that, look in the journal of its host for who asked for it.",
            _ => "Read the journal of its host at that time, also that of the kernel (journalctl -k): it can show an "
                + "error, a lack of memory, or who sent a signal.",
        };

    private static LogEvidence Cite(List<ReportedEnd> ends) =>
        new("systemd reports the end.", [.. ends.Take(MaxTold).SelectMany(end => end.Exit.Lines)]);

    /// <summary>The end of a process whose log has no shutdown.</summary>
    /// <param name="Member">Its member.</param>
    /// <param name="Exit">What systemd reports.</param>
    /// <param name="Restart">The first sign of a later process; null if there is none.</param>
    /// <param name="IsFinal">Whether no process has run since, apart from starts that failed.</param>
    internal sealed record ReportedEnd(int Member, ServiceExit Exit, TimeSpan? Restart, bool IsFinal)
    {
        public TimeSpan At => Exit.At;
    }
}
