using static GossipLab.Analysis.Diagnosis.OwnLines;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Explains failures in logs that have only verdicts. The others write the same lines whatever the cause, so only the
/// log of the failed member tells: it loses the majority, it reports a pause, or it notices nothing.
/// </summary>
internal static class MissedMembers
{
    private const int MaxOutages = 200;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>The usual time after its verdict within which a node that is cut off notices that itself.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(2.5);

    // A node can notice a cut up to half a timeout after the others. This allows for a timeout of 30 s.
    private static readonly TimeSpan MaxUnnoticed = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxUnflagged = TimeSpan.FromHours(1); // Far more than any timeout in use.
    private static readonly TimeSpan Reaction = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan MinCutOff = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan ZoneStep = LogClocks.ZoneStep;
    private static readonly TimeSpan Together = MajorityLosses.Together;

    /// <summary>Finds members that lost the majority when the majority declared them failed.</summary>
    public static Explanation? CutOff(LogFacts facts)
    {
        var all = OutagesOf(facts).Where(outage => LossOf(facts, outage) is not null).ToList();
        if (all is not [var first, ..])
        {
            return null;
        }

        var outages = all.FindAll(outage => outage.From - first.From < Together / 2
            && (first.IsOpen || outage.From <= first.End + Moment));
        int[] members = [.. outages.Select(outage => outage.Member).Distinct().Order()];
        var losses = outages.Select(outage => LossOf(facts, outage)).ToHashSet();
        var isAlone = !facts.AllOutages.Any(
            other => !members.Contains(other.Member) && (other.From - first.From).Duration() < Together / 4);
        var noticedAt = losses.Min(loss => loss?.At) ?? first.From;
        var isLate = noticedAt - first.From > MaxDelay;
        var names = facts.NamesOf(members);
        var late = $"{names} ran cut off from the majority at {facts.TimeOf(noticedAt)}, but had been missed "
            + $"{LogFacts.Duration(noticedAt - first.From)} before. Either that was noticed late, or a freeze or "
            + "another fault came first, or the clocks differ.";
        var majority = 2 * members.Length > facts.MemberCount ? "majority of the primaries" : "majority";
        var ran = members.Length == 1 ? "was running when it was" : "were running when they were";
        var usual = FindLossBeforeTakeover(facts, first) is null ? "At the same time" : "Before that";
        var when = isLate ? "Later" : usual;
        var who = members.Length == 1 ? $"{when} it" : $"Each of {names}";
        return new Explanation(new LikelyCause(FaultKind.Partition, members)
        {
            Title = isLate ? late : $"{names} {ran} cut off from the {majority}.",
            Advice = Partitions.Advice,
            IsStated = true,
            For =
            [
                Verdict(facts, first),
                facts.Cite($"{who} missed the majority itself.", found => losses.Contains(found)),
                .. Consequences.Of(facts, members, first.From),
            ],
            Against = isAlone ? [] :
            [
                new LogEvidence("Another node failed at about that time. If the clocks differ by some seconds, that "
                    + "failure may have taken the majority, and not the network.", []),
            ],
        }, found => losses.Contains(found) || outages.Exists(outage => IsOf(found, outage)));
    }

    /// <summary>Returns the loss of the majority by a node that could be flagged only after a takeover.</summary>
    /// <remarks>If all nodes have reported that loss, all ran, and no side had a majority for a verdict.</remarks>
    public static LogEvent? FindLossBeforeTakeover(LogFacts facts, LogOutage outage)
    {
        var isForced = !facts.Log.Program.ReportsProbes && facts
            .Within(outage.From - MaxUnnoticed, outage.From + Moment)
            .Any(found => found is { Kind: LogEventKind.Promoted, IsForced: true } && found.Author != outage.Member);
        if (!isForced || outage.First.Kind == LogEventKind.Unheard)
        {
            return null;
        }

        var state = facts.By(outage.Member, TimeSpan.MinValue, outage.From).LastOf(found =>
            IsStartOrStop(found) || found.Kind is LogEventKind.Available or LogEventKind.LostMajority);
        if (state is not { Kind: LogEventKind.LostMajority } loss)
        {
            return null;
        }

        var witnesses = facts.Within(loss.At - MaxUnnoticed, loss.At + MaxUnnoticed)
            .Where(found => found.Kind == LogEventKind.LostMajority).DistinctBy(found => found.Author);
        return witnesses.Count() == facts.MemberCount ? loss : null;
    }

    /// <summary>Finds a member that reports a pause of its own.</summary>
    public static Explanation? Paused(LogFacts facts)
    {
        var all = facts.Problems.Where(found => found.Kind == LogEventKind.Paused).ToList();
        if (all is not [{ Author: var member }, ..])
        {
            return null;
        }

        var pauses = all.FindAll(found => found.Author == member);
        var longest = LogFacts.Count(pauses.Max(pause => pause.Number ?? 0), "second");
        var periods = pauses.TakeLast(MaxOutages)
            .Select(pause => (From: pause.At - TimeSpan.FromSeconds(pause.Number ?? 0), To: pause.At)).ToList();
        return new Explanation(new LikelyCause(FaultKind.FrozenProcess, [member])
        {
            Title = $"{facts.AuthorOf(pauses[0])} stood still "
                + (pauses.Count == 1 ? $"for {longest}." : $"{pauses.Count} times, for up to {longest}."),
            Advice = FrozenProcesses.Advice,
            IsStated = true,
            Period = new IncidentPeriod(periods[0].From, periods[^1].To),
            For = [facts.Cite("It reports that itself.", pauses.ToHashSet().Contains)],
        }, found => found.Subject == member && (found.Kind == LogEventKind.Paused
            || periods.Exists(period => found.At >= period.From && found.At <= period.To + Together / 2)));
    }

    /// <summary>Finds a member that returned without a restart, and without having missed anybody.</summary>
    public static Explanation? Frozen(LogFacts facts)
    {
        var all = OutagesOf(facts).Where(outage => IsFrozen(facts, outage)).ToList();
        if (all is not [{ Member: var member } first, ..])
        {
            return null;
        }

        var outages = all.FindAll(outage => outage.Member == member);
        var times = Episodes.DescribeCount(facts, outages);
        var isSilent = !(facts.Log.Members[member].Last >= outages[^1].From);
        var rest = ", and continued" + (isSilent ? ", if its log is complete: it has no line since then." : ".");
        if (isSilent && outages[^1].First.Kind == LogEventKind.Unheard && facts.End - outages[^1].End < MaxUnflagged)
        {
            rest += " With a cluster-node-timeout of many minutes, it can also still be away without a flag.";
        }

        var isShutDown = WakesToShutDown(facts, outages[^1]);
        if (outages.TrueForAll(outage => outage.End - outage.From < MaxUnnoticed))
        {
            rest += " A cut of the network that was too short for it to notice causes the same lines.";
        }

        return new Explanation(new LikelyCause(FaultKind.FrozenProcess, [member])
        {
            Title = $"{facts.NameOf(member)} stood still{times}{(isShutDown ? "." : rest)}",
            Advice = FrozenProcesses.Advice,
            For =
            [
                Verdict(facts, first),
                new("Its own log has no start, no shutdown and no loss of the majority before its return.", []),
                .. Consequences.Of(facts, [member], first.From),
            ],
            Against =
            [
                new LogEvidence("This rests on lines that are missing. If its log was copied before that time, if a "
                    + "restart began a new file, if a cut of the network ended before it noticed that, or if the "
                    + "clocks differ by seconds, the cause can be another.", []),
            ],
        }, found => outages.Exists(outage => IsOf(found, outage)));
    }

    /// <summary>Returns whether only a refusal from before an outage keeps it from being a freeze.</summary>
    public static bool WasRefusingBefore(LogFacts facts, LogOutage outage) => !facts.Log.Program.ReportsProbes
        && MajorityLosses.WasUnavailable(facts.By(outage.Member), outage.From) && HasRunOnInSilence(facts, outage);

    private static IEnumerable<LogOutage> OutagesOf(LogFacts facts) =>
        facts.Log.Program.ReportsProbes ? [] : facts.Outages.TakeLast(MaxOutages);

    private static bool IsOf(LogEvent found, LogOutage outage) => found.Subject == outage.Member
        && found.Kind != LogEventKind.Started && found.At >= outage.From - Together
        && (found.At >= outage.From || !found.IsFailure) // An earlier verdict had been cleared.
        && (outage.IsOpen || found.At <= outage.End + Moment);

    private static LogEvent? LossOf(LogFacts facts, LogOutage outage) => facts
        .By(outage.Member, outage.From - Together, outage.From + Together)
        .TakeWhile(found => found.At <= outage.From
            || (found.Kind != LogEventKind.Started && IsFlaggedAt(facts, outage, found.At)))
        .Where(found => found.Kind == LogEventKind.LostMajority && outage.First.Kind != LogEventKind.Unheard)
        .Where(loss => !IsAtReturn(facts, loss, outage) && !IsOfEarlierOutage(facts, loss, outage))
        .FirstOf(loss => !IsShared(facts, loss, outage) && !IsOverTooSoon(facts, loss, outage))
        ?? FindLossBeforeTakeover(facts, outage) ?? FindLastingLoss(facts, outage);

    // A flag can outlast a freeze, and then hide the cut that follows.
    private static LogEvent? FindLastingLoss(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, First.Kind: not LogEventKind.Unheard }
            || outage.Listers.Any(lister => MajorityLosses.WasUnavailable(facts.By(lister), TimeSpan.MaxValue)))
        {
            return null;
        }

        var own = facts.By(outage.Member, outage.From, facts.End).ToList();
        var last = own.LastOf(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority);
        return last?.Kind == LogEventKind.LostMajority && !own.Exists(IsStartOrStop) ? last : null;
    }

    // Nodes that are not cut off from it clear the flag at once. Those that have lost it keep theirs.
    private static bool IsFlaggedAt(LogFacts facts, LogOutage outage, TimeSpan at)
    {
        var holders = outage.Listers.Where(lister => !facts.OutagesOf(lister).Any(own => own.Contains(at))
            && MajorityLosses.ListsAsFailed(facts.By(lister, outage.From, at + Moment), outage.Member));
        var failsAgain = facts.OutagesOf(outage.Member)
            .Any(next => next.From > outage.From && next.From < at + Together);
        return outage.Contains(at) || (holders.Count() > 1 && !failsAgain);
    }

    // A node that is cut off refuses commands until it is reached again. During a failover all do so for a moment.
    // A flag that lasts can be that of a second cut.
    private static bool IsOverTooSoon(LogFacts facts, LogEvent loss, LogOutage outage)
    {
        var isCutAgain = outage.IsOpen && RunUntil(facts.End).Any(one => one.Kind == LogEventKind.LostMajority
            && one.At > LaterOf(loss.At, outage.From) + MaxUnnoticed);
        var until = outage.IsOpen && !isCutAgain ? outage.From + Together : LaterOf(loss.At + MinCutOff, outage.From);
        return RunUntil(until).Any(found => found.Kind == LogEventKind.Available);

        IEnumerable<LogEvent> RunUntil(TimeSpan end) =>
            facts.By(loss.Author, loss.At, end).TakeWhile(found => found.Kind != LogEventKind.Started);
    }

    private static TimeSpan LaterOf(TimeSpan one, TimeSpan other) => one > other ? one : other;

    // If those that declare it failed had lost the majority too, the loss does not show that it ran on.
    private static bool IsShared(LogFacts facts, LogEvent loss, LogOutage outage) => outage.From - loss.At > Moment
        && facts.By(outage.First.Author, loss.At - Together / 4, loss.At + Together / 4)
            .Any(found => found.Kind == LogEventKind.LostMajority);

    // A node that wakes up misses the majority until the first answers arrive. It has not written at its verdict,
    // nor answered before.
    private static bool IsAtReturn(LogFacts facts, LogEvent loss, LogOutage outage) =>
        !outage.IsOpen && (outage.End - loss.At).Duration() < Moment / 2 && loss.At - outage.From > Moment
        && !facts.By(outage.Member, outage.From, outage.From + Moment / 2).Any()
        && !facts.About(outage.Member, outage.From, loss.At - Moment / 2).Any(one => one.Kind == LogEventKind.Joined)
        && !(CutLinks.Find(facts, outage) is { } links && (links.Until ?? facts.End) - loss.At > Recoveries.Spreading);

    private static bool IsOfEarlierOutage(LogFacts facts, LogEvent loss, LogOutage outage) => loss.At < outage.From
        && facts.AllOutages.Any(other => other.Member == outage.Member && other.From < outage.From
            && loss.At >= other.From - Moment && loss.At <= other.End + Moment / 2)
        && !MajorityLosses.WasUnavailable(facts.By(outage.Member), outage.From);

    // Only a program that reports the loss of the majority would have reported a partition.
    private static bool IsFrozen(LogFacts facts, LogOutage outage) =>
        HasRunOnInSilence(facts, outage) && !MajorityLosses.WasUnavailable(facts.By(outage.Member), outage.From);

    private static bool HasRunOnInSilence(LogFacts facts, LogOutage outage)
    {
        var member = facts.Log.Members[outage.Member];
        var hasContinued = !outage.IsOpen
            && !facts.By(outage.Member, outage.From - Moment, outage.End + Moment).Any(IsStartOrStop)
            && !facts.By(outage.Member, outage.From - Moment / 2, outage.From + Reaction).Any()
            && (outage.First.Kind != LogEventKind.Unheard || WritesOn(facts, outage));
        return (hasContinued || WakesToShutDown(facts, outage)) && member.HasFile
            && !(member.First > outage.End + Moment) && !((outage.From - member.First)?.Duration() < Moment / 2)
            && facts.Log.Events.Any(found => found.Kind is LogEventKind.Available or LogEventKind.Unavailable
                or LogEventKind.DeclaredFailed)
            && !IsStartOrStop(facts.By(outage.Member, outage.From - 6 * Together, outage.From)
                .LastOrDefault(found => IsStartOrStop(found) || found.Kind == LogEventKind.Available))
            && !HasNewProcess(member, outage)
            && !HasLostItsStart(facts, outage) && !MayBeShifted(facts, outage) && !IsStale(facts, outage);
    }

    // The lines of a start can have been left out. The new process writes its first other line at any later time.
    private static bool HasNewProcess(LogMember member, LogOutage outage) => member.NewProcesses.Any(at =>
        at >= outage.From && (at <= outage.End + Moment
            || member.Silences.Any(silence => silence.From <= outage.From && silence.To == at)));

    // A node that wakes up reads old messages, and can report a failure that is long over.
    private static bool IsStale(LogFacts facts, LogOutage outage) =>
        facts.About(outage.Member, outage.From, outage.From + Moment)
            .Where(found => found.Kind == LogEventKind.DeclaredFailed).DefaultIfEmpty(outage.First)
            .All(verdict => facts.AllOutages.Any(other => other.Member == verdict.Author && other.From < outage.From
                && other.End > other.From + Moment && (other.End - outage.From).Duration() < Moment));

    // Nobody says that a member is back whom nobody has named. So only a line of the same process shows it.
    private static bool WritesOn(LogFacts facts, LogOutage outage) =>
        facts.By(outage.Member, outage.From, TimeSpan.MaxValue).Take(1).Any(found => found.Kind != LogEventKind.Started)
        || (!facts.By(outage.Member, outage.From, TimeSpan.MaxValue).Any()
            && !SilentMembers.MayStillBeMissing(facts, outage));

    // A member that is cut off would have noticed that by then.
    private static bool WakesToShutDown(LogFacts facts, LogOutage outage) =>
        FindLateShutdown(facts, outage) is { } stop && stop.At - outage.From >= Moment
        && !facts.By(outage.Member, outage.From - Moment, stop.At - Moment / 2).Any();

    // A log that begins with the end of a refusal lacks its start. So does an empty one beside logs that have theirs.
    // And a primary that was replaced says so when it wakes up.
    private static bool HasLostItsStart(LogFacts facts, LogOutage outage)
    {
        if (!facts.Log.Members[outage.Member].HasLog)
        {
            return facts.Log.Events.Any(found => (found.Kind == LogEventKind.Identified && found.At < outage.From)
                || (found.Kind == LogEventKind.Promoted && found.At >= outage.From
                    && found.At <= outage.From + 2 * Moment));
        }

        var first = facts.By(outage.Member).FirstOrDefault(found => found.Kind is LogEventKind.Available
            or LogEventKind.Unavailable or LogEventKind.LostMajority or LogEventKind.Started);
        return first.Kind == LogEventKind.Available && first.At >= outage.From && first.At <= outage.End + Together;
    }

    // Silence is evidence only if the log has the same clock as the others.
    private static bool MayBeShifted(LogFacts facts, LogOutage outage) => facts.By(outage.Member).Any(found =>
        found.Kind is LogEventKind.Started or LogEventKind.Stopped or LogEventKind.LostMajority
        && (found.At - outage.From).Duration() is var distance && distance > ZoneStep / 2 && distance.TotalHours < 27
        && (distance - Math.Round(distance / ZoneStep) * ZoneStep).Duration() < 2 * Together);

    /// <summary>Tells of the last lost majority that returned without the only member that an incident names.</summary>
    public static IEnumerable<string> DescribeSecondFault(LogFacts facts, List<LikelyCause> incidents) => (
        from incident in incidents
        where incident.Members.Count == 1
        from outage in incident.Outages
        let served = FindServiceWithout(facts, outage)
        where served is not null && !facts.Within(outage.From, served.Value.At).Any(found => found.IsForced)
        let until = served.GetValueOrDefault().At
        where !incidents.Exists(other => other.Members.Any(member => member != outage.Member)
            && other.Period.From <= until && !(other.Period.Until < outage.From))
        orderby outage.From
        select $"The majority that was lost at {facts.TimeOf(outage.From)} was back without "
            + $"{facts.NameOf(outage.Member)}. So another primary was missing too, for which there is no incident: "
            + "look for a crash, a cut of the network or a second pause at that time.").TakeLast(1);

    private static LogEvent? FindServiceWithout(LogFacts facts, LogOutage outage) =>
        outage.First.Kind == LogEventKind.Unheard
        && facts.Next(outage.First.Author, LogEventKind.Available, outage.From) is { } served
        && (served.At < outage.End - Together / 4 || (served.At < outage.End - Moment / 2
            && facts.Within(outage.From, served.At).Any(found => found.IsForced))) ? served : null;

    private static LogEvidence Verdict(LogFacts facts, LogOutage outage)
    {
        var what = outage.First.Kind == LogEventKind.Unheard ? "Other nodes were without a majority"
            : $"{facts.NameOf(outage.Member)} was {facts.Log.Program.FailedWord}";
        var end = outage.IsOpen ? "and no known line ends that" : HeldFlags.DescribeDuration(facts, outage);
        if (FindServiceWithout(facts, outage) is { } served)
        {
            end = $"and had it again by {facts.TimeOf(served.At)}, without {facts.NameOf(outage.Member)}";
        }

        if (Recoveries.IsUncleared(facts, outage))
        {
            end = $"and no known line clears that. It served again at {facts.TimeOf(outage.End)}";
        }

        return facts.Cite($"{what} at {facts.TimeOf(outage.From)}, {end}.",
            found => found.Subject == outage.Member && found.IsFailure && outage.Contains(found.At));
    }
}
