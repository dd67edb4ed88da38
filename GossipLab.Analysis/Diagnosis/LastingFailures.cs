namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: a member that is failed at the end, and has shown no sign of life since, is named
/// by an incident that is still going on. A member that has written its own shutdown needs none.
/// </summary>
internal static class LastingFailures
{
    private const int MaxIncidents = 20;
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);

    /// <summary>Takes the lasting failures of other members out of an incident that cannot explain them.</summary>
    public static LikelyCause Release(LogFacts facts, LikelyCause cause)
    {
        if (cause.Members.Count == 0 || cause.Kind is FaultKind.Partition or FaultKind.SecondPool)
        {
            return cause;
        }

        return cause with { Outages = [.. cause.Outages.Where(outage => !IsForeign(outage))] };

        // A fault of some members explains only what these believe.
        bool IsForeign(LogOutage outage) => !cause.Members.Contains(outage.Member) && IsLasting(facts, outage)
            && outage.Accusers.Except(cause.Members).Any();
    }

    /// <summary>Returns an incident without a cause for each such member that the others leave out.</summary>
    public static List<LikelyCause> FindUnnamed(LogFacts facts, EndState state, List<LikelyCause> incidents)
    {
        var named = incidents.SelectMany(incident => incident.Affected).ToHashSet();

        // The advice to reach such a server would be the wrong one.
        named.UnionWith(incidents.Where(one => one is { Kind: FaultKind.SplitBrain, Period.Until: null })
            .SelectMany(incident => incident.Members));
        var unnamed = state.Absent.Where(one => !named.Contains(one.Member))
            .Where(one => one.Kind is Absence.Down or Absence.ListedAsFailed or Absence.Removed or Absence.Unreached)
            .Select(one => facts.OutagesOf(one.Member)
                .LastOrDefault(outage => IsLasting(facts, outage) || FindFutileStart(facts, outage) is not null
                    || (one.Kind == Absence.Removed && IsLastSign(facts, outage))))
            .OfType<LogOutage>();

        // Beside other incidents, one that failed before the logs begin would seem to matter less.
        var earlier =
            from one in state.Absent
            where incidents.Count > 0 && one.Kind == Absence.FailedEarlier && !named.Contains(one.Member)
            where IsSilentAndSought(facts, one)
            select DescribeEarlier(facts, one);
        var lasting = unnamed.Select(outage => Describe(facts, outage, StartOf(outage)));
        return [.. lasting.Concat(earlier).Take(MaxIncidents)];

        // The other side of a cut can have missed it while it still ran.
        TimeSpan StartOf(LogOutage outage) => state.Absent.First(one => one.Member == outage.Member)
            is { Kind: Absence.ListedAsFailed, Since.At: var since } && since > outage.From && since <= outage.To
            ? since : outage.From;
    }

    private static bool IsLasting(LogFacts facts, LogOutage outage) =>
        outage is { IsOpen: true, First.IsSecondPool: false }
        && !(facts.Log.Members[outage.Member].Last > outage.To + Ending && IsStillWriting(facts, outage.Member))
        && OwnLines.FindFinalShutdown(facts, outage.Member) is null
        && facts.Next(outage.Member, LogEventKind.Started, outage.From) is null;

    // Tails can have a suspicion and the removal, and lack the verdict between them.
    private static bool IsLastSign(LogFacts facts, LogOutage outage) => outage is { IsFailed: false, ReturnedAt: null }
        && !outage.First.IsSecondPool && facts.Log.Members[outage.Member].Last <= outage.From
        && OwnLines.FindFinalShutdown(facts, outage.Member) is null;

    // The incident of a restart is over with the start, also if the others never see the new process.
    private static LogEvent? FindFutileStart(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, First.IsSecondPool: false } || facts.Log.Members[outage.Member].IsRenamed)
        {
            return null;
        }

        // After a quick restart, it is the new process that is missed.
        var own = facts.By(outage.Member, outage.From - Ending, facts.End);
        var isAlone = facts.Log.Program.ReportsProbes && !own.Any(FailedJoins.IsCompany);
        var last = own.LastOf(found => OwnLines.IsStartOrStop(found) && (isAlone || found.At >= outage.From));
        if (last is not { Kind: LogEventKind.Started } start || facts.End - start.At <= Ending)
        {
            return null;
        }

        // Without probes, a flag can stay although its node is reached.
        return facts.Log.Program.ReportsProbes || FindLossAfter(facts, start) is not null ? start : null;
    }

    private static LogEvent? FindLossAfter(LogFacts facts, LogEvent start) =>
        facts.Next(start.Author, LogEventKind.LostMajority, start.At) is { } loss
        && loss.At - start.At <= MajorityLosses.Together + Ending
        && facts.Next(start.Author, LogEventKind.Available, loss.At) is null ? loss : null;

    private static string DescribeFutile(LogFacts facts, LogEvent start)
    {
        var text = $", and no known line ends that, although it was started again at {facts.TimeOf(start.At)}.";
        if (UnjoinedMembers.FindJoinOfItself(facts, start) is { } join)
        {
            return $"{text} It joined only itself at {facts.TimeOf(join.At)}, and then tries its contacts no more.";
        }

        return FindLossAfter(facts, start) is not { } loss ? text
            : $"{text} It missed the majority at {facts.TimeOf(loss.At)}, as a node does that is cut off.";
    }

    private static bool IsStillWriting(LogFacts facts, int member) =>
        facts.End - facts.Log.Members[member].Last <= Ending;

    // One that runs behind a cut tries to reconnect too. A single member that tries can be the one that is cut off.
    private static bool IsSilentAndSought(LogFacts facts, AbsentMember absent) =>
        !(facts.Log.Members[absent.Member].Last > absent.Since.At - Witnesses.Reconnection)
        && facts.About(absent.Member, absent.Since.At, facts.End)
            .Where(found => found is { Kind: LogEventKind.Reconnecting, IsSecondPool: false })
            .DistinctBy(found => found.Author).Count() > 1;

    private static LikelyCause DescribeEarlier(LogFacts facts, AbsentMember absent)
    {
        var name = facts.NameOf(absent.Member);
        var silence = facts.Log.Members[absent.Member].Last is { } last
            ? $" Its log ends at {facts.TimeOf(last)}." : "";
        return new LikelyCause(FaultKind.Unknown, [absent.Member])
        {
            Title = $"{name} is still listed as failed, for a reason that these logs do not show.{silence}",
            Advice = $"Look whether the process of {name} runs, and then whether the others reach it.",
            From = absent.Since.At,
            To = absent.Since.At,
            Period = new IncidentPeriod(absent.Since.At, Until: null) { Basis = absent.Since.Basis },
            For =
            [
                facts.Cite("Others try to reconnect to it.", found => found.Subject == absent.Member
                    && found.Kind == LogEventKind.Reconnecting && found.At >= absent.Since.At),
            ],
        };
    }

    private static LikelyCause Describe(LogFacts facts, LogOutage outage, TimeSpan from)
    {
        var member = outage.Member;
        var name = facts.NameOf(member);
        var what = outage.First.Kind == LogEventKind.Unheard ? "missing" : facts.Log.Program.FailedWord;
        var silence = facts.Log.Members[member].Last is { } last ? $" Its log ends at {facts.TimeOf(last)}." : "";
        var fate = (RefusingPrimaries.FindRefusals(facts, member), RaftPort.During(facts, outage).ToList()) switch
        {
            ([var refusal, _, ..], _) =>
                $"Its replica was refused from {facts.TimeOf(refusal.At)} on, so it has ended, or a firewall did that.",
            (_, [var refusal, _, ..]) =>
                $"It refused connections from {facts.TimeOf(refusal.At)} on, so it had ended, or a firewall did that.",
            _ => "The logs do not tell whether it still runs.",
        };
        var byWhom = DividedViews.ByWhom(facts, [outage]);
        var futile = FindFutileStart(facts, outage);
        var rest = futile is { } start ? DescribeFutile(facts, start)
            : $", and no known line shows its return.{silence} {fate}";
        var rejoin = futile switch
        {
            { } own when KeyMismatches.HasFollowed(facts, own) => " Its key or label still differed after that start, "
                + "so correct that first, also in a keyring file in its data folder, and then restart it.",
            { } own when UnjoinedMembers.FindJoinOfItself(facts, own) is not null =>
                " If they do, tell it to join another member, or restart it.",
            null when facts.Servers.Contains(member) && RaftPort.During(facts, outage).Any() =>
                " If it has ended, start it with its data: writes need a majority of the servers.",
            _ => "",
        };
        return new LikelyCause(FaultKind.Unknown, [member])
        {
            Title = $"{name} was {what}{byWhom}{rest}",
            Advice = $"Look whether the process of {name} runs, and then whether the others reach it.{rejoin}",
            From = from,
            To = outage.To,
            Period = new IncidentPeriod(from, Until: null),
            For =
            [
                facts.Cite($"That is in the log of {facts.NamesOf([.. outage.Listers.Order()])}.",
                    found => found.Subject == member && found.IsFailure && found.At >= outage.From),
            ],
        };
    }
}
