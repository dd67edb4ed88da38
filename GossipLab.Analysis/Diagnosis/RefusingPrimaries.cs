namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Ties the refused connections of a replica to its primary, by the address in its own log or in the lines about
/// it. That shows the end of a process only if it is also missed and silent, because a firewall can refuse too.
/// </summary>
internal static class RefusingPrimaries
{
    // A replica that is refused tries again every second.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // With the default timeout of 15 s, a node that has ended is flagged within this time.
    private static readonly TimeSpan MaxUntilFlag = TimeSpan.FromSeconds(26);

    /// <summary>Returns the attempts that the address of a member refused after the end of its log.</summary>
    public static List<LogEvent> FindRefusals(LogFacts facts, int member)
    {
        if (facts.Addresses.Of(member) is not { } address || facts.Log.Members[member].Last is not { } last)
        {
            return [];
        }

        var refusals = new List<LogEvent>();
        var dialed = new Dictionary<int, string>();
        foreach (var found in facts.Within(last, facts.End))
        {
            if (found.Kind == LogEventKind.Following)
            {
                dialed[found.Author] = facts.AddressOf(found);
            }
            else if (found.Kind == LogEventKind.PrimaryRefused && dialed.GetValueOrDefault(found.Author) == address)
            {
                refusals.Add(found);
            }
        }

        return refusals is [var first, ..] && WasRefusedWhileRunning(facts, member, first) ? [] : refusals;
    }

    // Refusals that began while the process ran are those of a firewall, and tell nothing about its end.
    private static bool WasRefusedWhileRunning(LogFacts facts, int member, LogEvent refusal)
    {
        var own = facts.By(refusal.Author, TimeSpan.MinValue, refusal.At)
            .Where(found => found.Kind == LogEventKind.PrimaryRefused);
        var first = LogFacts.Split(own, MaxPause)[^1][0];
        return facts.Log.Members[member].Last > first.At + MaxPause && ReplicationPeers.Names(facts, first, member)
            && !facts.By(member, first.At - MaxPause, refusal.At)
                .Any(found => OwnLines.IsStartOrStop(found) || found.IsCrash);
    }

    /// <summary>Returns since when a member had refused without a pause when it was missed for good, if so.</summary>
    public static TimeSpan? FindOnset(LogFacts facts, LogOutage outage)
    {
        if (!outage.IsOpen)
        {
            return null;
        }

        var before = FindRefusals(facts, outage.Member).Where(found => found.At < outage.From);
        return LogFacts.Split(before, MaxPause) is [.., var run] && outage.From - run[^1].At <= MaxPause
            ? run[0].At : null;
    }

    /// <summary>Returns the first of the refusals of a primary that lead up to a verdict; null if none do.</summary>
    public static LogEvent? FindFirstBefore(LogFacts facts, LogEvent verdict)
    {
        var refusals = facts.Within(verdict.At - ProblemPeriod.Pause, verdict.At).Where(found =>
            found.Kind == LogEventKind.PrimaryRefused && ReplicationPeers.NamedThen(facts, found, verdict.Subject));
        return LogFacts.Split(refusals, MaxPause) is [.., [var first, .., var last]] && verdict.At - last.At <= MaxPause
            ? first : null;
    }

    /// <summary>Returns the first refusal of a primary in the silence before its restart; null for none.</summary>
    public static LogEvent? FindFirstBeforeRestart(LogFacts facts, LogEvent start)
    {
        if (facts.Log.Members[start.Author].FindSilenceBefore(start.At - Moment) is not { } silence
            || silence.To < start.At - Moment)
        {
            return null;
        }

        return facts.Within(silence.From, silence.To).FirstOf(found => found.Kind == LogEventKind.PrimaryRefused
            && ReplicationPeers.NamedThen(facts, found, start.Author));
    }

    /// <summary>
    /// Returns the first refusal of a member that was missed well before it; otherwise null. The end of a process
    /// closes its connections at once, so it had hung or was cut off first. A replica that was away tells nothing.
    /// </summary>
    public static LogEvent? FindLateClose(LogFacts facts, int member, TimeSpan missedAt)
    {
        if (FindRefusals(facts, member) is not [var first, ..] || first.At - missedAt <= Moment)
        {
            return null;
        }

        var wasConnected = facts.By(first.Author, first.At - Moment, first.At)
            .Any(found => found.Kind == LogEventKind.PrimaryLost);
        var wasAway = facts.Log.Members[first.Author].First > missedAt
            || facts.Next(first.Author, LogEventKind.Started, missedAt - MaxPause)?.At < first.At;
        return wasAway && !wasConnected ? null : first;
    }

    /// <summary>Says that a flag came too long after the first refusal for the likely timeout; or null.</summary>
    public static string? DescribeLateFlag(LogFacts facts, ProcessEnd end, LostConnections lost)
    {
        if (facts.Log.Program.ReportsProbes
            || end.Outage is not { FirstFailure: { Kind: not LogEventKind.Unheard } flag } outage
            || (end.EndedAt ?? FindOnset(facts, outage)) is not { } closed
            || facts.Authors.Any(author => MajorityLosses.WasUnavailable(facts.By(author), closed))
            || facts.Within(closed, flag.At - Moment)
                .Any(found => MajorityLosses.IsRefusal(found) || found.Kind == LogEventKind.Resumed)
            || facts.Within(closed - MaxUntilFlag, flag.At)
                .Any(found => found.Kind is LogEventKind.SlowScript or LogEventKind.ScriptKilled))
        {
            return null; // A verdict needs a majority, and a node that restarts waits for a whole timeout again.
        }

        // No node is flagged before a timeout, and each within one and a half.
        var usual = lost.FindLongestDetection(except: outage);
        var isSlower = flag.At - closed > 2 * usual + Moment;
        if (flag.At - closed <= MaxUntilFlag && !isSlower)
        {
            return null;
        }

        var others = isSlower ? $", and others within {LogFacts.Duration(usual.GetValueOrDefault())}" : "";
        return $"It was flagged only {LogFacts.Duration(flag.At - closed)} after the first refusal{others}. Unless "
            + "cluster-node-timeout is about that long, a firewall refused the connections, and the node failed later, "
            + "perhaps by a hang or a cut.";
    }

    /// <summary>Returns whether that holds for a lasting end, so that its member can have run on for a while.</summary>
    public static bool IsFlaggedLate(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.StoppedProcess, Period.Until: null, Members: [var member] }
            || facts.Log.Program.ReportsProbes || facts.By(member).LastOrDefault().IsCrash
            || cause.Outages.LastOrDefault(one => one.Member == member && one.IsOpen) is not { } outage)
        {
            return false;
        }

        var lost = new LostConnections(facts);
        var end = new ProcessEnd(member, outage.From, outage.To) { Outage = outage, EndedAt = lost.FindEndOf(outage) };
        return DescribeLateFlag(facts, end, lost) is not null;
    }

    /// <summary>Returns an incident for each primary without a verdict that refused as long as it was tried.</summary>
    public static List<LikelyCause> FindStopped(LogFacts facts, List<LikelyCause> causes)
    {
        var explained = causes.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members);
        var unheard = facts.Outages.Where(outage => outage.First.Kind == LogEventKind.Unheard)
            .Where(outage => facts.Log.Members[outage.Member].Last < outage.From)
            .Select(outage => (outage.Member, MissedAt: (TimeSpan?)outage.From));
        var replaced = FindReplacedUnflagged(facts).Select(member => (Member: member, MissedAt: (TimeSpan?)null));
        return
        [
            .. from primary in unheard.Concat(replaced).ExceptBy(explained, one => one.Member)
               where !facts.HasLeft(primary.Member)
               let refusals = FindRefusals(facts, primary.Member)
               where refusals.Count > 0 && IsLastAttempt(facts, refusals[^1])
               select Describe(facts, primary.Member, primary.MissedAt, refusals),
        ];
    }

    // Nobody flags a node that it was told to forget.
    private static IEnumerable<int> FindReplacedUnflagged(LogFacts facts) =>
        from won in facts.Events
        where won is { Kind: LogEventKind.Promoted, IsForced: true }
        from primary in facts.Authors
        where facts.Log.Members[primary].Last < won.At && !facts.OutagesOf(primary).Any(outage => outage.IsOpen)
        where primary == StaleReplicas.FindReplaced(facts, won)
        select primary;

    private static bool IsLastAttempt(LogFacts facts, LogEvent refusal) => facts.End - refusal.At <= MaxPause
        || facts.Next(refusal.Author, LogEventKind.Promoted, refusal.At)?.At - refusal.At <= MaxPause;

    /// <summary>Returns the refusals of a member as evidence.</summary>
    public static LogEvidence Cite(LogFacts facts, int member, List<LogEvent> refusals) => facts.Cite(
        $"From {facts.TimeOf(refusals[0].At)} on, the replica {facts.NameOf(refusals[0].Author)} was refused at "
        + $"{facts.Addresses.Of(member)}, the address of {facts.NameOf(member)}: no process listens there, unless a "
        + "firewall rejects the connections.", found => found == refusals[0]);

    private static LikelyCause Describe(LogFacts facts, int member, TimeSpan? missedAt, List<LogEvent> refusals)
    {
        var first = refusals[0].At;
        var from = missedAt <= first ? missedAt.Value : first;
        var before = missedAt <= first ? " It was missed before that, so it may have hung first." : "";
        return new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = $"{facts.NameOf(member)} had stopped by {facts.TimeOf(first)}: the connections of its "
                + $"replica are refused.{before}",
            Advice = StoppedProcesses.Advice,
            IsStated = true,
            From = from,
            To = refusals[^1].At,
            Period = new IncidentPeriod(from, Until: null),
            For = [Cite(facts, member, refusals)],
        };
    }
}
