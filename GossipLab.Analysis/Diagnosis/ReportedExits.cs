using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What systemd reports about the end of a process outranks what the rules infer from its silence.</summary>
internal static class ReportedExits
{
    private const string MemoryAdvice = "Give it more memory, or let it use less: compare its use with the memory of "
        + "the machine and with MemoryMax of its unit.";

    private const string Advice = "Read the journal of its host before that time, also that of the kernel "
        + "(journalctl -k): it can show an error, a lack of memory, or who sent a signal.";

    private const int MaxTold = 3;
    private const int MaxIncidents = 50;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Instant = TimeSpan.FromTicks(1);

    /// <summary>Returns the exits that end no shutdown. Of starts that fail in a row, only the first.</summary>
    public static List<Crash> Find(LogFacts facts)
    {
        var crashes = (
            from member in Enumerable.Range(0, facts.MemberCount)
            from exit in facts.Log.Members[member].Exits
                .Where(exit => !EndsShutdown(facts, member, exit) && !(exit.At < facts.Log.KeptFrom))
                .DistinctBy(exit => FindReturn(facts, member, exit))
            let back = FindReturn(facts, member, exit)
            orderby exit.At
            select new Crash(member, exit, back, IsFinal: back is null && EndsWithExit(facts.Log.Members[member]))
        ).ToList();
        return [.. crashes.Where((crash, index) => crash.IsFinal || crashes.Count - index <= MaxIncidents)];
    }

    /// <summary>Adds each crash to the incident that is about it, or gives it one of its own.</summary>
    public static List<LikelyCause> AddTo(LogFacts facts, List<LikelyCause> causes)
    {
        var byCause = facts.Crashes.ToLookup(crash => causes.FindIndex(cause => IsAbout(facts, cause, crash)));
        var amended = causes.Select((cause, index) => Amend(facts, cause, [.. byCause[index]])).ToList();
        foreach (var crash in byCause[-1].TakeLast(MaxIncidents))
        {
            var cause = Explain(facts, crash);
            amended.Add(cause with { Outages = [.. cause.Outages.Except(causes.SelectMany(one => one.Outages))] });
        }

        return amended;
    }

    /// <summary>Returns the absences, in which each member whose last process has crashed is down.</summary>
    public static List<AbsentMember> WithDown(LogFacts facts, List<AbsentMember> absent)
    {
        var down = facts.Crashes.Where(crash => crash.IsFinal)
            .Select(crash => new AbsentMember(crash.Member, Absence.Down, Since(crash)));
        return [.. down, .. absent.Where(one => !IsDown(facts, one.Member))];

        StatedTime Since(Crash crash) => OwnLines.FindFinalShutdown(facts, crash.Member) is { } stop
            ? Onsets.OfShutdown(facts, stop) : new StatedTime(crash.At, BasisOf(facts, crash));
    }

    /// <summary>Returns whether the last process of a member has crashed.</summary>
    public static bool IsDown(LogFacts facts, int member) =>
        facts.Log.Members[member].Exits.Count > 0 && facts.Crashes.Exists(one => one.IsFinal && one.Member == member);

    /// <summary>Returns the basis of the start of an incident that begins with a crash; otherwise null.</summary>
    public static TimeBasis? FindBasis(LogFacts facts, LikelyCause cause) =>
        facts.Crashes.Find(crash => crash.At == cause.Period.From && IsAbout(facts, cause, crash)) is { } first
            ? BasisOf(facts, first) : null;

    // Without the start of the process, the exit can be one of many starts that fail.
    private static TimeBasis BasisOf(LogFacts facts, Crash crash) =>
        LastTurn(facts, crash.Member, crash.Exit)?.Kind == LogEventKind.Started ? TimeBasis.Exact : TimeBasis.Latest;

    private static LogEvent? LastTurn(LogFacts facts, int member, ServiceExit exit) =>
        facts.By(member, TimeSpan.MinValue, exit.At).LastOf(OwnLines.IsStartOrStop);

    // A server of Consul that is shut down without a leave exits with an error.
    private static bool EndsShutdown(LogFacts facts, int member, ServiceExit exit) =>
        LastTurn(facts, member, exit) is { Kind: LogEventKind.Stopped } stop && exit.Reason is null
        && !(exit.At - exit.Uptime > stop.At - Moment);

    // Only others show the return if the journal was copied before it, or if the member was started by hand.
    private static TimeSpan? FindReturn(LogFacts facts, int member, ServiceExit exit)
    {
        var start = facts.Next(member, LogEventKind.Started, exit.At + Instant);
        var join = start is not null ? null : facts.OutagesOf(member)
            .FirstOrDefault(outage => outage is { IsFailed: true, IsOpen: false, First.IsSecondPool: false }
                && outage.First.Kind != LogEventKind.Unheard && outage.From > exit.At && !outage.IsEndUnreported);
        return start?.At ?? join?.ReturnedAt;
    }

    private static bool EndsWithExit(LogMember member) =>
        member.Exits[^1] is { IsRestarted: false } last && !(member.Last > last.At + Moment);

    private static bool IsAbout(LogFacts facts, LikelyCause cause, Crash crash) =>
        (Consistency.IsEnd(cause) || cause.Kind == FaultKind.CrashLoop) && cause.Members.Contains(crash.Member)
        && !(cause.Period.Until <= crash.At) && cause.Period.From <= (crash.Restart ?? facts.End)
        && !(crash.IsFinal && (cause.Period.Until is not null || cause.Kind == FaultKind.CrashLoop));

    private static LikelyCause Explain(LogFacts facts, Crash crash)
    {
        var sequel = crash.Restart is { } restart ? $" It ran again at {facts.TimeOf(restart)}." : "";
        var cause = new LikelyCause(FaultKind.StoppedProcess, [crash.Member])
        {
            Title = Describe(facts, [crash]) + sequel,
            Advice = AdviceOn([crash]),
            IsStated = true,
            HasNoReplay = true,
            From = crash.At,
            To = crash.At,
            Period = new IncidentPeriod(crash.At, crash.Restart) { LastSeen = crash.IsFinal ? null : crash.At },
            Downtimes = [(crash.Member, crash.At, crash.Restart)],
            For = [Cite([crash])],
        };
        var until = crash.IsFinal ? facts.End : (crash.Restart ?? crash.At) + Moment;
        return facts.Explain(new Explanation(cause, found => found.Subject == crash.Member
            && found.At >= crash.At && found.At <= until && ProcessEnds.CanExplain(found)));
    }

    private static LikelyCause Amend(LogFacts facts, LikelyCause cause, List<Crash> crashes)
    {
        if (crashes.Count == 0)
        {
            return EndFreeze(facts, cause);
        }

        var amended = cause with
        {
            Title = $"{cause.Title} According to systemd, {Describe(facts, crashes)}",
            Advice = cause.Advice == StoppedProcesses.Advice || cause.Kind == FaultKind.Shutdown
                ? AdviceOn(crashes) : cause.Advice,
            For = [Cite(crashes), .. cause.For],
        };
        var isMissedBefore = cause.Period.From < crashes[0].At - Moment;
        if (!isMissedBefore && cause.Kind != FaultKind.Shutdown && cause.Members.Count == crashes.Count)
        {
            amended = amended with { Period = cause.Period with { From = crashes[0].At } };
        }

        var isInferred = cause.Kind is FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.MassRestart
            && !cause.Problems.Any(found => found.IsCrash || found.IsLoadFailure);
        if (!isInferred || crashes.Count(crash => crash.IsFinal) < cause.Members.Count)
        {
            return amended;
        }

        var earlier = isMissedBefore ? " The failure began before that, for example with a hang or a cut." : "";
        return amended with
        {
            Kind = cause.Kind == FaultKind.MassRestart ? cause.Kind : FaultKind.StoppedProcess,
            Title = Describe(facts, crashes) + earlier,
            Advice = AdviceOn(crashes),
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

        var end = facts.Crashes.Find(crash => crash.Member == member && crash.At >= cause.Period.From);
        return end is null ? cause : cause with
        {
            Title = $"The process of {facts.NameOf(member)} was frozen or hung before it ended.",
            Period = cause.Period with { Until = end.At },
        };
    }

    private static string Describe(LogFacts facts, List<Crash> crashes) => string.Join(' ',
        from same in crashes.GroupBy(crash => crash.Exit.Outcome).Take(MaxTold)
        let members = same.Select(crash => crash.Member).Distinct().Order().ToList()
        select $"{facts.NamesOf(members)} {same.Key} {facts.Between(same.First().At, same.Last().At)}.");

    private static string AdviceOn(List<Crash> crashes) =>
        crashes.Exists(crash => crash.Exit.Reason?.Kind == SupervisorEvent.OutOfMemory) ? MemoryAdvice : Advice;

    private static LogEvidence Cite(List<Crash> crashes) =>
        new("systemd reports the end.", [.. crashes.Take(MaxTold).SelectMany(crash => crash.Exit.Lines)]);

    /// <summary>The end of a running process without a shutdown.</summary>
    /// <param name="Member">Its member.</param>
    /// <param name="Exit">What systemd reports.</param>
    /// <param name="Restart">The first sign of a later process; null if there is none.</param>
    /// <param name="IsFinal">Whether no process has run since, apart from starts that failed.</param>
    internal sealed record Crash(int Member, ServiceExit Exit, TimeSpan? Restart, bool IsFinal)
    {
        public TimeSpan At => Exit.At;
    }
}
