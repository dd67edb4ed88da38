using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the members whose log ends with a start that failed. Its error has to be corrected.</summary>
internal static class FailedStarts
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);
    private static readonly PhraseSearch InUse = new(ProgramCatalog.Logs.SelectMany(log => log.InUseMarks));
    private static readonly PhraseSearch DamagedStore =
        new(ProgramCatalog.Logs.SelectMany(log => log.DamagedStoreMarks));

    private static readonly PhraseSearch DamagedMembers =
        new(ProgramCatalog.Logs.SelectMany(log => log.DamagedMembersMarks));

    /// <summary>Returns an incident for each such member that is missed or unlisted without a cause.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes)
    {
        var lasting = causes.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members);
        var outages = facts.AllOutages.Except(causes.SelectMany(cause => cause.Outages))
            .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false })
            .ExceptBy(lasting, outage => outage.Member).ToList();
        var stopped = new List<LikelyCause>();
        foreach (var outage in outages.Where(outage => FindError(facts, outage.Member) is not null))
        {
            var member = outage.Member;
            if (facts.By(member, outage.From + Ending, facts.End).Any(found => found.Kind != LogEventKind.StartFailed))
            {
                continue;
            }

            var cause = new LikelyCause(FaultKind.StoppedProcess, [member])
            {
                Title = TitleOf(facts, member),
                Advice = StoppedProcesses.Advice,
                IsStated = true,
                Period = new IncidentPeriod(outage.From, Until: null),
            };
            cause = facts.Explain(new Explanation(cause, found =>
                found.Subject == member && found.At >= outage.From && ProcessEnds.CanExplain(found)));
            stopped.Add(cause with { Outages = [outage] });
        }

        var others = facts.Authors.Except(lasting).Except(stopped.SelectMany(cause => cause.Members));
        stopped.AddRange([.. others.Select(member => FindUnlisted(facts, member)).OfType<LikelyCause>()]);
        return stopped;
    }

    /// <summary>Rules out a hang if a new process has failed, and not for a port or a file that is in use.</summary>
    public static LikelyCause RuleOutHang(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Members: [var member], Period.Until: null } || !MayOnlyHang(facts, cause, member)
            || (FindError(facts, member) ?? facts.Log.Members[member].Rejection) is null)
        {
            return cause;
        }

        return cause with
        {
            Kind = FaultKind.StoppedProcess,
            Title = TitleOf(facts, member),
            Advice = StoppedProcesses.Advice,
            Against = [],
            IsStated = true,
        };
    }

    // Without a line that has a time, nothing else tells an end from a hang.
    private static bool MayOnlyHang(LogFacts facts, LikelyCause cause, int member) =>
        cause.Kind == FaultKind.StoppedOrHung
        || (cause.Kind == FaultKind.StoppedProcess && facts.Log.Members[member].Rejection is not null
            && !facts.Log.Members[member].HasLog);

    /// <summary>Puts the error before the advice of an incident that lasts.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause.Period.Until is not null || cause.Kind == FaultKind.OverloadedMember || IsOvertaken(facts, cause))
        {
            return cause;
        }

        var steps = cause.Members.Select(member => Describe(facts, member)).OfType<string>().Take(MaxTold).ToList();
        var rejected = FindRejected(facts.Log).Select(found => found.Author).Intersect(cause.Members).ToList();
        if (steps.Count == 0 && rejected.Count > 0)
        {
            steps.Add($"Correct the configuration with which {facts.NamesOf(rejected)} cannot start.");
        }

        if (steps.Count == 0 && cause.Kind == FaultKind.Shutdown
            && cause.Members.Any(member => facts.By(member).LastOrDefault().IsLoadFailure))
        {
            steps.Add("The start after it has failed: see that incident.");
        }

        // The usual advice would be to start it with that data.
        if (cause.Members is [var only] && FindError(facts, only) is { } error && DamagedStore.IsIn(error))
        {
            return cause with { Advice = $"{steps[0]} Stop no other server meanwhile." };
        }

        if (cause.Members is [var first, _, ..] && RaftServers.HaveMajority(facts, cause.Members)
            && !facts.Log.Elections.Any(found => found.IsElection && found.At > cause.Period.From + Ending)
            && cause.Members.All(member => FindError(facts, member) is { } own && DamagedStore.IsIn(own)))
        {
            return cause with { Advice = AdviseOnRecovery(facts, cause.Members, FindError(facts, first)) };
        }

        // A shutdown is no longer planned work if the start after it fails.
        if (steps.Count == 0 || cause.Advice is not (StoppedProcesses.ShutdownAdvice or ReplicaCauses.ShutdownAdvice))
        {
            steps.Add(cause.Advice);
        }

        return cause with { Advice = AdviceSteps.Join(steps) };
    }

    // Its members have been missed since it was last seen, and that incident has their errors.
    private static bool IsOvertaken(LogFacts facts, LikelyCause cause) =>
        cause.Period.LastSeen is { } seen && !Consistency.IsEnd(cause) && cause.Kind != FaultKind.CrashLoop
        && cause.Members.All(member => facts.OutagesOf(member).Any(outage => outage.IsOpen && outage.From > seen));

    /// <summary>Returns the errors of the members that are in no incident that lasts.</summary>
    public static IEnumerable<string> FindNotes(LogFacts facts, IEnumerable<LikelyCause> incidents) => facts.Authors
        .Except(incidents.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members))
        .Select(member => Describe(facts, member)).OfType<string>().Take(MaxTold);

    /// <summary>Tells of the starts that found their port in use, unless their member has an incident.</summary>
    public static IEnumerable<string> DescribeSecondProcesses(LogFacts facts, List<LikelyCause> incidents) => (
        from member in facts.Authors.Except(incidents.SelectMany(incident => incident.Members))
        where Describe(facts, member) is null
        from start in facts.By(member).Where(found => IsInUse(facts.Log, found)).TakeLast(1)
        select $"A start of {facts.NameOf(member)} failed at {facts.TimeOf(start.At)}, because another process had its "
            + "port or its files. That can be an earlier process of the same member.").Take(MaxTold);

    /// <summary>Returns the members whose logs end with an error in their configuration, and that line.</summary>
    /// <remarks>Only a collector gives such a line a time, so a later time shows that a process ran.</remarks>
    public static IEnumerable<(int Author, string Line)> FindRejected(ClusterLog log)
    {
        var afterLines = log.RejectedConfigurations.GroupBy(found => found.Author)
            .Where(own => log.Members[own.Key].Last <= own.Last().At + Moment)
            .Select(own => own.LastOf(found => found.Line >= 0)).OfType<LogEvent>()
            .Select(found => (found.Author, log.Texts[found.Line]));
        var alone = log.Members.Index().Where(one => one.Item is { HasLog: false, Rejection: not null })
            .Select(one => (one.Index, one.Item.Rejection ?? ""));
        return afterLines.Concat(alone);
    }

    /// <summary>Returns the last start of a service if its port was in use, and nobody misses its member.</summary>
    /// <remarks>systemd starts no second process, so somebody may have started the member by hand.</remarks>
    public static LogEvent? FindBlocked(LogFacts facts, int member)
    {
        var last = facts.By(member).LastOf(found => found.Line >= 0);
        var isBlocked = last is { } start && IsInUse(facts.Log, start)
            && facts.Log.Members[member].Exits.Count > 0 && !facts.OutagesOf(member).Any(outage => outage.IsOpen);
        return isBlocked ? last : null;
    }

    /// <summary>Returns whether a line says that a start has failed because a port or a file is in use.</summary>
    public static bool IsInUse(ClusterLog log, LogEvent line) =>
        line is { Kind: LogEventKind.StartFailed, Line: >= 0 } && InUse.IsIn(ReasonOf(log, line));

    /// <summary>Names the members that a further start will not bring back; null if there are none.</summary>
    public static string? DescribeLasting(LogFacts facts)
    {
        var failing = facts.Authors.Where(member => FindError(facts, member) is not null);
        int[] members = [.. failing.Union(FindRejected(facts.Log).Select(found => found.Author)).Order()];
        return members.Length == 0 ? null : $"The last start of {facts.NamesOf(members)} failed with an error.";
    }

    // After a restart of all members, nobody misses one that stays down. An old process that ran on would be listed.
    private static LikelyCause? FindUnlisted(LogFacts facts, int member)
    {
        if (FindError(facts, member) is null || !facts.Log.Program.ReportsProbes || facts.Log.IsFiltered
            || facts.OutagesOf(member).Any(outage => outage.IsOpen) || facts.HasLeft(member))
        {
            return null;
        }

        var failures = facts.By(member).LatestFirst().TakeWhile(one => one.Kind == LogEventKind.StartFailed).ToList();
        var listedAt = facts.About(member).LastOf(found => found.Kind == LogEventKind.Joined)?.At;
        var ranAt = facts.By(member).LastOf(found => found.Kind != LogEventKind.StartFailed)?.At;
        var isUnlisted = facts.Restarts.Any(start => !(start.At - Ending <= listedAt) && !(start.At <= ranAt)
            && facts.Next(start.Author, LogEventKind.JoinSucceeded, start.At - Ending) is not null);
        var refused = RaftPort.RefusalsOf(facts, member).FirstOf(found => found.At > ranAt && !(found.At < listedAt));
        var since = refused?.At < failures[^1].At ? refused.Value.At : failures[^1].At;
        var isRefusing = listedAt is null && RaftPort.RefusalsOf(facts, member).Any(found => found.At > failures[0].At);
        return !(isUnlisted || isRefusing) ? null : new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = TitleOf(facts, member),
            Advice = StoppedProcesses.Advice,
            IsStated = true,
            From = since,
            To = failures[0].At,
            Period = new IncidentPeriod(since, Until: null),
            For = [facts.Cite("Its log ends with this error.", failures, _ => true)],
        };
    }

    // With Consul 1.7.3 these steps kept the keys.
    private static string AdviseOnRecovery(LogFacts facts, IReadOnlyList<int> damaged, string? error)
    {
        var rest = facts.Servers.Except(damaged).Order().ToList();
        var steps = rest switch
        {
            [] => "Restore a snapshot to a new cluster, unless another server has its data.",
            [var only] => $"Copy all data folders.\nThen stop {facts.NameOf(only)}, {RaftServers.PeersSteps}"
                + "\nOnce it leads, start the others with empty data folders. Writes that it had not got are lost.",
            _ => $"Copy all data folders.\n{RaftServers.Recovery}",
        };
        return $"The data of {facts.NamesOf(damaged)} is damaged: \"{error}\". Too few voters are left for a leader. "
            + steps;
    }

    private static string TitleOf(LogFacts facts, int member) =>
        $"{facts.NameOf(member)} has stopped, and cannot start again.";

    private static string? Describe(LogFacts facts, int member) => FindError(facts, member) switch
    {
        null => BlockedStarts.Describe(facts, member) ?? DescribeEarlyStart(facts, member),
        var error when DamagedStore.IsIn(error) => $"The data of {facts.NameOf(member)} is damaged: \"{error}\". Only "
            + "while the other servers have a leader, move its data folder aside and start it empty; it then copies "
            + "their state. Without a leader, bring back the others first. If too few voters have their data for "
            + "a majority, recover with peers.json.",
        var error when DamagedMembers.IsIn(error) => $"The nodes.conf of {facts.NameOf(member)} is damaged: "
            + $"\"{error}\". Restore that file. Or, once another node serves its slots with their keys, move its "
            + "folder aside, add the node as a new replica, and remove its old id (CLUSTER FORGET).",
        var error => $"Correct the error with which {facts.NameOf(member)} fails to start: \"{error}\".",
    };

    // The new process cannot have the port or the files while the old one shuts down.
    private static string? DescribeEarlyStart(LogFacts facts, int member)
    {
        if (FindBlocked(facts, member) is not null)
        {
            return $"Look which process has the port or the files of {facts.NameOf(member)}. It can be that member, "
                + "started by hand.";
        }

        if (OwnLines.FindFinalShutdown(facts, member) is not { } stop
            || facts.Next(member, LogEventKind.StartFailed, OwnLines.BeginOf(facts, stop).At) is not { } failure)
        {
            return null;
        }

        return $"Start {facts.NameOf(member)} again once its old process has ended: its start at "
            + $"{facts.TimeOf(failure.At)} failed, and no later one has succeeded.";
    }

    /// <summary>Returns the error of a start with which the log of a member ends; null if there is none.</summary>
    /// <remarks>A port or a file that is in use does not count: it shows that an earlier process still runs.</remarks>
    public static string? FindError(LogFacts facts, int member)
    {
        if (facts.By(member).LastOrDefault() is not { Kind: LogEventKind.StartFailed } last
            || facts.Log.Members[member].Last - last.At > Ending)
        {
            return null;
        }

        var quoted = facts.By(member).LastOf(found => found is { Kind: LogEventKind.StartFailed, Line: >= 0 });
        return quoted is { } failure && !IsInUse(facts.Log, failure) ? ReasonOf(facts.Log, failure) : null;
    }

    // The line before can have the reason. It also appears alone, for an address that is optional.
    private static string ReasonOf(ClusterLog log, LogEvent failure)
    {
        var reason = EventIndex.Within(log.Side.Of(LogEventKind.BindFailed), failure.At - Moment, failure.At)
            .LastOf(found => found.Author == failure.Author && found.Line >= 0);
        return log.Texts[(reason ?? failure).Line];
    }
}
