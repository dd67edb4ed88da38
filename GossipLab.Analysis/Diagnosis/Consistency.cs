namespace GossipLab.Analysis.Diagnosis;

/// <summary>Compares what the finders claim, and weakens the answer where that conflicts or leaves a gap.</summary>
internal static class Consistency
{
    private const int MinMissingOfMajority = 2;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns the causes without those that another one rules out, or leaves without a witness.</summary>
    public static List<LikelyCause> WithoutContradictions(List<LikelyCause> causes) =>
        causes.FindAll(cause => !causes.Exists(other => Contradicts(other, cause) || IsSeenOnlyAcross(other, cause)));

    /// <summary>Returns what the causes leave open about the end of the logs; null if there is nothing.</summary>
    public static string? FindGap(LogFacts facts, EndState state, List<LikelyCause> causes)
    {
        int[] silent = [.. state.Absent.Where(one => one.Kind == Absence.Silent).Select(one => one.Member)];
        if (Recoveries.HaveRestoredMajority(facts, silent))
        {
            var each = silent.Length == 1 ? "" : "each of ";
            return $"No known line tells whether {each}{facts.NamesOf(silent)} runs again: a node that wakes up often "
                + "writes none. CLUSTER NODES shows it.";
        }

        if (silent.Length > 0)
        {
            var port = facts.Log.Program.ReportsProbes ? ""
                : " A node whose port of the cluster bus is blocked can be silent too, and so can one that is cut off "
                    + "from only some others.";
            return $"The logs do not tell what became of {facts.NamesOf(silent)}. Look at the processes, and whether "
                + $"their logs are complete.{port}";
        }

        if (SilentMembers.DescribeSuspected(facts, state) is not null)
        {
            return "The logs do not tell what became of the suspected members. Look at their processes.";
        }

        var doubt = SwappedAddresses.FindDoubt(facts, causes) ?? SlowScripts.FindDoubt(facts, causes)
            ?? NewIdentities.FindDoubt(facts, causes);
        if (doubt is not null)
        {
            return doubt;
        }

        var lasting = causes.FindAll(cause => cause.Period.Until is null);
        if (facts.Log.IsFiltered || lasting.Exists(cause => !IsEnd(cause) && cause.Kind != FaultKind.FrozenProcess))
        {
            return null;
        }

        return FindUnexplainedRefusals(facts, state);
    }

    /// <summary>Says what to do if the leader is missing, although all incidents are over and nobody is away.</summary>
    public static IEnumerable<string> DescribeMissingLeader(LogFacts facts, EndState state, List<LikelyCause> incidents)
    {
        if (facts.Vacancies is [.., { Election: null }] && state.Absent is [] && !facts.Log.IsFiltered
            && incidents is [_, ..] && incidents.TrueForAll(one => one.Period.Until is not null))
        {
            yield return "No fault that lasts explains the missing leader. An election can take half a minute after "
                + "the last one has ended: copy the logs again. If there is still none, compare the addresses of the "
                + "peers of Raft with those of the servers.";
        }
    }

    private static string? FindUnexplainedRefusals(LogFacts facts, EndState state)
    {
        var refusing = facts.Authors.Except(state.Absent.Select(one => one.Member))
            .Where(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
            .Where(member => !LastLines.MayBeFailed(facts, member)).ToList();
        if (Recoveries.DescribeWait(facts, refusing, state.Absent) is not null)
        {
            return null;
        }

        // A node that goes on to refuse writes no new reason. So one that has met others again may have a majority.
        var refusals = refusing.ConvertAll(member => facts.By(member).Last(MajorityLosses.IsRefusal));
        var mayLackSlots = refusals.Exists(refusal => refusal.Kind == LogEventKind.Unavailable
            || facts.Next(refusal.Author, LogEventKind.Synchronized, refusal.At) is not null);
        var explainsSlots = mayLackSlots && state.Absent.Count > 0;
        var explainsMajority = StaleReplicas.CountMissingPrimaries(facts, state) >= MinMissingOfMajority;
        if (explainsSlots || explainsMajority)
        {
            return null;
        }

        var primaries = facts.Authors.Count(member => ReplicaCauses.IsPrimary(facts, member));
        var doubted = (state.Absent.Count, primaries) switch
        {
            (0, _) => "Look whether each primary runs, first any without a log here.",
            (_, <= 2) => "One missing primary explains that only if the cluster has just two.",
            _ => "The members that are known to be missing do not explain that.",
        };
        if (refusing is [var only] && Resets.FindLast(facts, only) is { } reset
            && facts.Next(only, LogEventKind.Available, reset.At) is null)
        {
            doubted = $"{facts.NameOf(only)} seems to have been reset at {facts.TimeOf(reset.At)} (CLUSTER RESET or "
                + "del-node).";
        }

        var reason = LastEvidence.HasRefusingAddress(facts, state.Absent)
            ? "The nodes that refuse connections can be the reason: add their logs."
            : $"{doubted}{DescribeSuspect(facts, state, refusing)}";
        return $"{facts.NamesOf(refusing)} still refused commands{LastLines.AsOf(facts, refusing)}. {reason}";
    }

    /// <summary>
    /// Keeps an invariant for all rules: logs that end with a sign of trouble are not healthy, although a verdict takes
    /// a timeout. Returns the reason; null if there is no such sign.
    /// </summary>
    public static string? FindLastTrouble(LogFacts facts, EndState state, List<Interruption> interruptions)
    {
        const string Advice = "A verdict can take half a minute: look at the processes, or copy the logs again.";
        var hasRefusal = LastEvidence.HasRefusingAddress(facts, state.Absent);
        if (interruptions.Exists(one => one.IsOngoing) && !hasRefusal)
        {
            return "The gossip shows no fault, but the cluster may not serve its clients at the end of the logs.";
        }

        int[] missing = [.. state.Absent.Where(one => MayNotRun(facts, one)).Select(one => one.Member).Order()];
        if (missing.Length > 0)
        {
            return $"Nobody has been declared failed, but {facts.NamesOf(missing)} may not run. {Advice}";
        }

        if (FailedStarts.DescribeLasting(facts) is not null)
        {
            return "The gossip shows no fault, but a member cannot start.";
        }

        int[] unknown = [.. state.Absent.Where(one => !IsPlanned(one)).Select(one => one.Member).Order()];
        if (unknown.Length > 0)
        {
            var each = unknown.Length == 1 ? "" : "each of ";
            return $"No fault was found, but the logs do not show that {each}{facts.NamesOf(unknown)} takes part in "
                + "the cluster. Look at the list of members, or add newer logs.";
        }

        if (LoneLeaders.DescribeLasting(facts, [], state) is not null)
        {
            return "The gossip shows no fault, but the servers may not form one cluster.";
        }

        var left = state.Absent.Select(one => one.Member).ToList();
        if (RaftServers.HaveMajority(facts, left) && facts.Servers.Except(left).Count() < RaftServers.UsualMinimum
            && facts.Authors.Except(left).Any())
        {
            return "The gossip shows no fault, but most servers have left.";
        }

        int[] unlinked = [.. facts.Authors.Where(member => ReplicaCauses.FindLastingLoss(facts, member) is not null)];
        if (unlinked.Length > 0 && !hasRefusal && unlinked.All(member => ReplicationPeers.AwaitsCopy(facts, member)))
        {
            return "Nobody has been declared failed. The logs end while a primary has answered, but has yet to send "
                + $"its data to {facts.NamesOf(unlinked)}. Copy the logs again to see that it did.";
        }

        if (unlinked.Length > 0 || hasRefusal)
        {
            var names = unlinked.Length == 0 ? "" : $" ({facts.NamesOf(unlinked)})";
            return $"Nobody has been declared failed, but the logs end with a replica without its primary{names}. "
                + Advice;
        }

        return ReplicationPeers.DescribeOpenAttempt(facts);
    }

    /// <summary>Returns whether an outage is a further report of a process that has ended or hangs for good.</summary>
    public static bool IsDuringEnd(LogOutage outage, LikelyCause cause) =>
        (IsEnd(cause) || cause.Kind == FaultKind.FrozenProcess)
        && cause is { Members: [var member], Period.Until: null } && member == outage.Member
        && outage.From >= cause.Period.From - Moment;

    /// <summary>Returns whether an outage is a further report of the time before a restart.</summary>
    public static bool IsDuringDowntime(LogOutage outage, LikelyCause cause) => !outage.IsOpen
        && cause.Downtimes.Any(down => down.Member == outage.Member && outage.From >= cause.Period.From - Moment
            && (cause.Members.Count == 1 || outage.From >= down.From)
            && outage.From < down.Restart && (outage.End - down.Restart)?.Duration() <= StoppedProcesses.Ending);

    /// <summary>Returns whether a node that is down for good has only seemed to return from an outage.</summary>
    /// <remarks>A node that restarts serves for one timeout, also without a majority.</remarks>
    public static bool IsOfSameSilence(LogFacts facts, LogOutage outage, LikelyCause cause) =>
        outage is { First.Kind: LogEventKind.Unheard, IsOpen: false } && IsEnd(cause) && cause.Period.Until is null
        && cause.Members.Contains(outage.Member)
        && RefusingPrimaries.FindRefusals(facts, outage.Member).FirstOrNull()?.At < outage.From;

    /// <summary>Returns whether a cause is the end of processes.</summary>
    public static bool IsEnd(LikelyCause cause) => cause.Kind
        is FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.Shutdown or FaultKind.MassRestart;

    // Without a majority there is no verdict on a node that is cut off, only the suspicions of the others.
    private static string DescribeSuspect(LogFacts facts, EndState state, List<int> refusing)
    {
        var suspicions = refusing.SelectMany(member => facts.By(member).LatestFirst()
                .TakeWhile(found => found.Kind is not (LogEventKind.Available or LogEventKind.Started)))
            .Where(found => found.Kind == LogEventKind.PossiblyFailing)
            .Where(found => state.Absent.All(one => one.Member != found.Subject));
        if (suspicions.GroupBy(found => found.Subject).MaxBy(same => same.Count()) is not { } suspect)
        {
            return "";
        }

        var accusers = facts.NamesOf([.. suspect.Select(found => found.Author).Distinct().Order()]);
        return $" {accusers} also missed {facts.NameOf(suspect.Key)}: check that it runs, and the network to it.";
    }

    // Any other absence rules out health, also a kind that is added later.
    private static bool IsPlanned(AbsentMember absent) => absent.Kind is Absence.Left or Absence.Retired;

    // A member that shuts down without a leave will be declared failed, unless all others end too.
    private static bool MayNotRun(LogFacts facts, AbsentMember absent) => absent.Kind switch
    {
        Absence.Left => !facts.About(absent.Member).Any(found => found.Kind == LogEventKind.Left)
            && facts.Authors.Any(other => OwnLines.FindFinalShutdown(facts, other) is null),
        Absence.Down or Absence.Suspected or Absence.Silent or Absence.NotRejoined => true,
        _ => false,
    };

    // Those on the other side of a cut miss a member whether it runs or not.
    private static bool IsSeenOnlyAcross(LikelyCause cut, LikelyCause end) =>
        cut is { Kind: FaultKind.Partition, Period.Until: null } && IsEnd(end)
        && end is { IsStated: false, Outages.Count: > 0 } && end.Outages.All(outage => outage.From >= cut.From
            && outage.Accusers.Concat(outage.Listers)
                .All(witness => cut.Members.Contains(witness) != cut.Members.Contains(outage.Member)));

    private static bool Contradicts(LikelyCause end, LikelyCause freeze) => IsEnd(end)
        && freeze is { Kind: FaultKind.FrozenProcess, Members: [var member], Period.Until: { } until }
        && end.Downtimes.Any(down =>
            down.Member == member && down.From <= freeze.Period.From && !(down.Restart < until));
}
