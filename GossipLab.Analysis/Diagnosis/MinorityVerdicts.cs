namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides whether a verdict can come from the wrong side of a cut. With probes, members that are cut off list all
/// others as failed, and an excerpt can have only their lines. The headline and the timeline both ask here.
/// </summary>
internal static class MinorityVerdicts
{
    private const int MaxNamed = 8;
    private static readonly TimeSpan Near = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(3);

    /// <summary>Returns the failures whose witnesses may be the ones that are cut off.</summary>
    public static HashSet<LogOutage> Find(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. facts.AllOutages.Where(outage => outage is { IsFailed: true, First.IsSecondPool: false })
            .Except(causes.SelectMany(cause => cause.Outages)).Where(outage => IsOneSided(facts, outage)),
        .. facts.AllOutages.Where(outage => IsOfFormerProcess(facts, outage)),
    ];

    /// <summary>Returns whether its only witness listed running members too, and fell silent long before.</summary>
    public static bool IsOfLostWitness(LogFacts facts, LogOutage outage, TimeSpan at)
    {
        if (!facts.Log.Program.ReportsProbes || outage.Listers.Union(outage.Accusers).ToList() is not [var witness]
            || facts.Log.Members[witness].Last is not { } last || at - last <= Near)
        {
            return false;
        }

        return facts.By(witness, outage.From, last).Where(found => found.IsFailure && found.Subject != outage.Member)
            .Any(verdict => facts.Log.Members[verdict.Subject].Last > last + Ending
                && facts.Next(verdict.Subject, LogEventKind.Started, outage.From) is null);
    }

    /// <summary>Returns an absence with the answer to the same question.</summary>
    public static AbsentMember Mark(LogFacts facts, AbsentMember absent) => absent with
    {
        IsOneSided = absent.Kind is Absence.ListedAsFailed or Absence.FailedEarlier or Absence.Removed
            && MayBeCutOff(facts, Witnesses.Of(facts, absent.Member), absent.Member, absent.Since.At)
            && !Array.TrueForAll(Witnesses.Of(facts, absent.Member), one => HasRejoined(facts, one, absent))
            && !RaftPort.RefusalsOf(facts, absent.Member).Any(refusal => refusal.At >= absent.Since.At)
            && !DividedViews.LastingOf(facts, absent.Member).Exists(outage => IsOfProcess(facts, outage)),
    };

    /// <summary>Says that only a few miss the members that are listed as failed; null if that is not so.</summary>
    public static string? Describe(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        if (causes.Exists(cause => cause is { Majority: PartitionSide.Unknown, Period.Until: null }))
        {
            return "The logs do not tell which side of the cut is the larger one, so members that are missed can be "
                + "healthy.";
        }

        var listed = state.Absent
            .Where(one => one is { Kind: Absence.ListedAsFailed or Absence.FailedEarlier, AsOf: null })
            .ExceptBy(causes.SelectMany(cause => cause.Affected), one => one.Member).ToList();
        if (listed.Count is 0 or > MaxNamed || !listed.TrueForAll(one => one.IsOneSided))
        {
            return null;
        }

        int[] members = [.. listed.Select(one => one.Member).Order()];
        int[] accusers = [.. members.SelectMany(member => Witnesses.Of(facts, member)).Distinct().Order()];

        // The last word of a witness that is down can be about an earlier fault.
        var down = state.Absent.Where(one => one.Kind == Absence.Down).Select(one => one.Member).ToList();
        var scope = "In these logs";
        if (accusers.Intersect(down).Any() && members.All(member => Witnesses.Of(facts, member).Except(down).Any()))
        {
            scope = "In the logs of the members that run,";
            accusers = [.. accusers.Except(down)];
        }

        var names = facts.NamesOf(members);
        return accusers switch
        {
            _ when accusers.Intersect(members).Any() || accusers.Length > members.Length => null,
            _ when facts.AreAllServersKnown && RaftServers.HaveMajority(facts, accusers) => null,

            // One failure in a single log is the usual case.
            [_] when facts.OnlyAuthor >= 0 && members.Length == 1 => null,
            [var only] => $"{scope} only {facts.NameOf(only)} misses {names}: it may itself be cut off.",
            _ => $"{scope} only {facts.NamesOf(accusers)} miss {names}: they may themselves be cut off.",
        };
    }

    /// <summary>
    /// Returns when another witness first missed a member, if the only earlier one had ended well before, and had
    /// missed further members too. That one can have been cut off, and could not report a return. Otherwise null.
    /// </summary>
    public static TimeSpan? FindLaterWitness(ClusterLog log, LogOutage? outage)
    {
        if (outage is not { First: { Author: var early, IsSecondPool: false } } || !log.Program.ReportsProbes
            || !(log.Members[early].Last < outage.To - Near / 2))
        {
            return null;
        }

        var misses = EventIndex.Within(EventIndex.AsArray(log.Events), outage.From, outage.To).Where(IsMiss).ToList();
        var later = misses.FirstOf(found => found.Subject == outage.Member && found.Author != early)?.At;
        var isAlone = misses.Exists(one => one.IsFailure && one.Author == early && one.Subject != outage.Member);
        return isAlone && later - log.Members[early].Last > Near / 2 ? later : null;
    }

    /// <summary>Puts the same doubt before the advice of an incident without a cause that rests on a few.</summary>
    public static LikelyCause WithDoubt(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident is not { Kind: FaultKind.Unknown, Members: [var member], Period.Until: null }
            || !state.Absent.Any(one => one.Member == member && one.IsOneSided && one.Kind == Absence.ListedAsFailed)
            || Witnesses.Of(facts, member) is not [var witness] || facts.OnlyAuthor >= 0
            || LoneVerdicts.FindLoneAccuser(facts, member) is not null
            || GossipTrouble.FindDoubtOfAuthors(facts, member) is not null)
        {
            return incident;
        }

        var doubt = $"Only {facts.NameOf(witness)} misses it in these logs, and may itself be cut off: look at both.";
        return incident with { Advice = $"{doubt}\n{incident.Advice}" };
    }

    // A member that runs would have refuted the verdict once that has spread to the other side.
    private static bool HasRejoined(LogFacts facts, int witness, AbsentMember absent) => facts
        .By(witness, absent.Since.At, facts.End).Where(found => !found.IsSecondPool && found.Subject != absent.Member)
        .LastOf(found => IsMiss(found) || found.Kind == LogEventKind.Joined) is { Kind: LogEventKind.Joined } join
        && join.Subject != witness && facts.End - join.At > Near / 4
        && !facts.AllOutages.Any(other => other is { IsOpen: true, First.IsSecondPool: false }
            && other.Member != absent.Member && other.Listers.Contains(witness))
        && facts.About(witness, join.At - Ending, join.At + Ending).Any(found => found.Kind == LogEventKind.Joined);

    private static bool IsOneSided(LogFacts facts, LogOutage outage) =>
        MayBeCutOff(facts, [.. outage.Listers.Union(outage.Accusers)], outage.Member, outage.From)
        && (!IsOfProcess(facts, outage) || HasRunUntilNext(facts, outage));

    // A member runs again and has met others, but those that still missed its old process reach their verdict.
    private static bool IsOfFormerProcess(LogFacts facts, LogOutage outage)
    {
        if (outage is not { FirstFailure.At: var verdict, IsOpen: false, First.IsSecondPool: false }
            || !facts.Log.Program.ReportsProbes || outage.IsListening
            || 2 * outage.Listers.Count > facts.MemberCount)
        {
            return false;
        }

        var start = facts.By(outage.Member, verdict - Near / 2, outage.End).LastOf(OwnLines.IsStartOrStop);
        return start is { Kind: LogEventKind.Started, At: var at } && at < verdict
            && facts.About(outage.Member, at, verdict).Any(found => found.Kind == LogEventKind.Joined
                && found.Author != outage.Member && !outage.Listers.Contains(found.Author)
                && !outage.Accusers.Contains(found.Author));
    }

    // The signs of its end then belong to the later outage.
    private static bool HasRunUntilNext(LogFacts facts, LogOutage outage) => outage.Next is { } next
        && !outage.IsRefusing && !outage.IsListening && facts.Log.Members[outage.Member].Last > outage.To + Ending
        && !RaftPort.During(facts, outage).Any(refusal => refusal.At < next.From - Near)
        && facts.Next(outage.Member, LogEventKind.Started, outage.From) is null;

    // A connection that is refused, or accepted without an answer, has reached the machine.
    private static bool IsOfProcess(LogFacts facts, LogOutage outage) =>
        outage.IsListening || LoneVerdicts.IsConfirmed(facts, outage);

    private static bool MayBeCutOff(LogFacts facts, int[] witnesses, int accused, TimeSpan since)
    {
        if (!facts.Log.Program.ReportsProbes || witnesses.Length is 0 or > MaxNamed
            || 2 * witnesses.Length > facts.MemberCount)
        {
            return false;
        }

        // Of a large cluster, the logs of the servers are all there is. A client that most of them miss is out.
        var present = witnesses.Where(witness => !facts.OutagesOf(witness).Any(outage => outage.IsOpen));
        if (facts.AreAllServersKnown && RaftServers.HaveMajority(facts, present)
            && !facts.Log.Members[accused].HasLog && !facts.Servers.Contains(accused))
        {
            return false;
        }

        return facts.By(accused, since + Ending, since + Near).Any(IsMiss)
            || Array.TrueForAll(witnesses, one => MissesAnother(one) || IsMissed(one) || LacksServers(one));

        bool LacksServers(int witness) => EventIndex
            .Within(facts.Log.Side.Of(LogEventKind.ServerMissing), since - Near, since + Near)
            .Any(found => found.Author == witness);

        bool MissesAnother(int witness) => facts.By(witness, since - Near, since + Near).Where(IsMiss)
            .Concat(EventIndex.Within(facts.Log.Side.Of(LogEventKind.RaftTimeout), since - Near, since + Near))
            .Any(found => found.Author == witness && found.Subject != accused && !HasReachedMachine(found)
                && !HasHeardOfElectionSince(found));

        // A witness that has heard of an election since it lost a member was not cut off by that loss.
        bool HasHeardOfElectionSince(LogEvent miss) =>
            EventIndex.Within(EventIndex.AsArray(facts.Log.Elections), since - Near, since)
                .LastOf(found => found.Kind == LogEventKind.LeaderElected && found.Author == miss.Author) is { } news
            && facts.OutagesOf(miss.Subject).Any(outage =>
                outage.Contains(miss.At) && outage.FirstFailure?.At < since && outage.From + Ending <= news.At);

        // A witness that reaches the machine of a frozen member does not miss it because of a cut.
        bool HasReachedMachine(LogEvent miss) => facts.OutagesOf(miss.Subject).Any(outage => outage.Contains(miss.At)
            && facts.About(miss.Subject, outage.From - Ending, outage.To)
                .Any(found => found.Kind == LogEventKind.ConnectionSilent && found.Author == miss.Author));

        bool IsMissed(int witness) => facts.About(witness, since - Near, since + Near).Any(IsMiss);
    }

    private static bool IsMiss(LogEvent found) => found.IsFailure || found.IsReconnect
        || found is { Kind: LogEventKind.Suspicion } or { Kind: LogEventKind.Left, IsForced: true };
}
