namespace GossipLab.Analysis.Diagnosis;

/// <summary>Says what the members that are missing at the end mean for the clients of the cluster.</summary>
internal static class LostService
{
    private const string WithoutVote = "A leader has removed it from the voters, so it lacks the later writes. Bring "
        + "back the other servers first, or repair their network if they run. Start it once they have a leader.";

    private const int MaxListed = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Withdraws the all-clear for shutdowns of servers that last, or after which service is lost, and tells how to
    /// serve again without a majority.
    /// </summary>
    public static List<LikelyCause> Amend(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        if (!facts.Log.Program.ReportsProbes)
        {
            return ShardRepairs.Advise(facts, causes, state);
        }

        if (!causes.Exists(cause => cause.Kind is FaultKind.Shutdown or FaultKind.FrozenProcess || IsLastingEnd(cause)))
        {
            return causes;
        }

        // A member that the others refuse, or that is cut off from their majority, finds no server however many run.
        var refused = causes.Where(cause => cause.IsRejection).SelectMany(cause => cause.Affected).ToList();
        refused.AddRange(causes
            .Where(cause => cause is { Kind: FaultKind.Partition, Period.Until: null, Majority: PartitionSide.Other })
            .SelectMany(cause => cause.Members).Except(facts.Servers));
        var reported = InterruptionSearch.FindReported(facts, state).ToList();
        var elected = facts.Log.Elections.LastOf(found => found.IsElection)?.At;
        var losses = reported.Where(one => !facts.Log.IsFiltered && (one.IsOngoing || !(one.LastMiss < elected)))
            .Where(one => one.Until is null && !(one.Members.Count > 0 && one.Members.All(refused.Contains))).ToList();

        // A leader that reaches no majority steps down, so beside one that stays only some members miss it.
        var gone = state.Absent.Where(one => one.Kind != Absence.ListedAsFailed).Select(one => one.Member);
        var hasLeader = facts.Servers.Except(gone)
            .Where(server => facts.End - facts.Log.Members[server].Last < MaxElection)
            .Any(server => RaftServers.Leads(facts, server));
        var haveAllEnded = LostQuorum.FindByEndedServers(facts, state) is not null;
        return causes.ConvertAll(cause => cause with
        {
            Advice = AdviseAfterRestart(causes, cause) ?? AdviseOnLaterFailure(facts, causes, cause, IsLost(cause))
                ?? AdviseAfterRecovery(facts, causes, cause) ?? AdviseOnEndOfAll(cause)
                ?? AdviceOn(facts, causes, cause, !hasLeader && IsLost(cause), reported),
        });

        string? AdviseOnEndOfAll(LikelyCause cause) => haveAllEnded && !IsLost(cause) && Consistency.IsEnd(cause)
            && cause.Period.Until is null && cause.Members.Any(facts.Servers.Contains)
            ? "All servers are missing. Start them with their data, first those that ran last." : null;

        bool IsLost(LikelyCause cause) =>
            losses.Exists(loss => !(loss.From > cause.Period.Until + MaxElection) && !IsOfEarlierCut(loss, cause))
            || (IsLastingEnd(cause) && RaftServers.FindSilentMajority(facts, state).Length > 0);

        // The others have elected a leader since, and only those behind the cut miss it.
        bool IsOfEarlierCut(Interruption loss, LikelyCause cause) => loss.From < cause.From
            && elected >= cause.Period.Until && causes.Exists(cut => cut.Kind == FaultKind.Partition
                && loss.Members.Count > 0 && loss.Members.All(cut.Members.Contains));
    }

    /// <summary>Returns sentences for the primaries that are down, with neither a failover nor a refusal.</summary>
    public static IEnumerable<string> DescribeUnservedSlots(LogFacts facts, EndState state) => state.Absent
        .Where(one => ReplicaCauses.IsPrimary(facts, one.Member)).Select(one => one switch
        {
            _ when DuplicateIds.FindOriginal(facts, one.Member) is not null => null,
            _ when IsUnreplaced(facts, one) && !ShowsLostShard(facts, one) => DescribeSlots(facts, one.Member),
            { Kind: Absence.Left } when IsYetToBeFlagged(facts, state, one) => $"{facts.NameOf(one.Member)} was a "
                + "primary when it was shut down, and no known line shows a failover yet. If it still had slots, "
                + "requests to them fail.",
            _ => null,
        }).OfType<string>().Take(MaxListed);

    /// <summary>Says that failed nodes without a log can be a shard that is down; none if a line tells more.</summary>
    public static IEnumerable<string> DescribeUnknownRoles(LogFacts facts, EndState state)
    {
        var unknown = state.Absent.Where(one => one is { Kind: Absence.ListedAsFailed, AsOf: null })
            .Where(one => !facts.Log.Members[one.Member].HasLog && facts.Log.Program.HasReplicas)
            .Where(one => HasNoSequel(facts, one)).Select(one => one.Member).ToList();
        if (unknown.Count > 1 && !facts.Log.IsFiltered)
        {
            yield return $"No known line shows a failover for {facts.NamesOf(unknown)}. If one is a primary with "
                + "slots, requests to these fail, also while cluster_state is ok.";
        }
    }

    /// <summary>Returns the effect of such primaries if the logs show that they had slots, and no successor.</summary>
    public static IEnumerable<Interruption> FindUnservedSlots(LogFacts facts, EndState state) => state.Absent
        .Where(one => ReplicaCauses.IsPrimary(facts, one.Member) && IsUnreplaced(facts, one))
        .Where(one => ShowsLostShard(facts, one)).Take(MaxListed)
        .Select(one => new Interruption([one.Member], one.Since.At, Until: null, IsOngoing: true)
        {
            Basis = one.Since.Basis,
            Text = DescribeSlots(facts, one.Member),
        });

    /// <summary>Says which primaries are left without a replica by nodes that are gone or moved.</summary>
    public static IEnumerable<string> DescribeUnprotected(LogFacts facts, EndState state)
    {
        if (facts.Log.Program.ReportsProbes || facts.Log.IsFiltered || state.MayLackMembers)
        {
            yield break;
        }

        var down = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left or Absence.Reset
                or Absence.NotRejoined)
            .Select(one => one.Member).ToList();
        var running = facts.Authors.Except(state.Absent.Select(one => one.Member)).ToList();
        var deserted = down.Select(member => StaleReplicas.FindPrimary(facts, member, LastRoleAt(member)))
            .Concat(running.Select(member => ShardChanges.FindFormerPrimary(facts, member)))
            .Except(running.Select(member => StaleReplicas.FindPrimary(facts, member, facts.End))).ToHashSet();
        var alone = running.FindAll(member => (down.Count > 0 || deserted.Contains(member))
            && ReplicaCauses.IsPrimary(facts, member)
            && CountReplicas(facts, member) == (deserted.Contains(member) ? 1 : 0));
        if (alone.Count > 0)
        {
            yield return $"No known line shows a running replica of {facts.NamesOf(alone)}. If a primary without one "
                + "fails, nothing can replace it.";
        }

        var unreached = state.Absent.Where(one => one.Kind == Absence.Unreached)
            .Select(one => StaleReplicas.FindPrimary(facts, one.Member, facts.End)).OfType<int>()
            .Intersect(running).Where(member => ReplicaCauses.IsPrimary(facts, member)).Except(alone).ToList();
        if (unreached.Count > 0)
        {
            yield return $"A replica of {facts.NamesOf(unreached)} is not reached, and may miss the writes of its "
                + "primary. Check that it has caught up before you stop the primary or fail over.";
        }

        // A reset makes a replica forget its primary.
        TimeSpan LastRoleAt(int member) => facts.By(member)
            .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted)?.At ?? facts.End;
    }

    private static bool IsUnreplaced(LogFacts facts, AbsentMember primary) =>
        primary is { Kind: Absence.Down, AsOf: null } && HasNoSequel(facts, primary);

    // A new or drained primary has no slots, so nothing follows its failure either. Another primary would have written
    // its vote for a replica whose log is missing. The refusals of a replica are an effect of their own.
    private static bool ShowsLostShard(LogFacts facts, AbsentMember primary) =>
        HadShard(facts, primary.Member) && !LastEvidence.StillRefuses(facts, primary.Member)
        && facts.About(primary.Member, primary.Since.At, facts.End)
            .Any(found => found.IsFailure && ReplicaCauses.IsPrimary(facts, found.Author));

    private static bool HadShard(LogFacts facts, int primary) => facts.By(primary)
        .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.ReplicaConnected or LogEventKind.ReplicaLost);

    // A node that is removed becomes a primary without slots: it drops its own primary, or refuses commands.
    private static bool IsYetToBeFlagged(LogFacts facts, EndState state, AbsentMember primary) =>
        facts.End - primary.Since.At <= MaxDetection && !state.MayLackMembers
        && facts.Authors.Except(state.Absent.Select(one => one.Member)).Any()
        && !facts.By(primary.Member).LatestFirst().TakeWhile(found => found.Kind != LogEventKind.Promoted)
            .Any(found => found.Kind is LogEventKind.Reset or LogEventKind.PrimaryLost or LogEventKind.Following)
        && !MajorityLosses.WasUnavailable(facts.By(primary.Member), TimeSpan.MaxValue)
        && !facts.Within(primary.Since.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned);

    // Those that have connected since it became a primary; null if its log shows neither.
    private static int? CountReplicas(LogFacts facts, int primary)
    {
        var won = facts.By(primary).LastOf(found => found.Kind == LogEventKind.Promoted);
        var copies = facts.By(primary, won?.At ?? TimeSpan.MinValue, facts.End)
            .Where(found => found.Kind == LogEventKind.ReplicaConnected).ToList();
        return (won, copies) switch
        {
            (null, []) => null,
            (_, []) => 0,
            _ => Math.Max(1, copies.Where(found => found.Address >= 0).DistinctBy(found => found.Address).Count()),
        };
    }

    // No check before the shutdown would have shown such a failure.
    private static string? AdviseOnLaterFailure(
        LogFacts facts, List<LikelyCause> causes, LikelyCause cause, bool isLost)
    {
        if (isLost || cause.Kind != FaultKind.Shutdown || !cause.Members.Any(facts.Servers.Contains)
            || facts.Vacancies.Find(one => IsLongDuring(one, cause)) is not { } vacancy)
        {
            return null;
        }

        var isLater = causes.Exists(other => other.Kind is FaultKind.StoppedProcess or FaultKind.FrozenProcess
            && other.Members.Contains(vacancy.Leader) && other.Period.From <= vacancy.From
            && other.Period.From > cause.Period.From + 2 * StoppedProcesses.Ending);
        return !isLater ? null : $"The leader {facts.NameOf(vacancy.Leader)} failed during this time, and the cluster "
            + "then had none for long: see that incident. A cluster that lacks a server tolerates fewer failures.";
    }

    private static bool IsLongDuring(LeaderVacancy vacancy, LikelyCause cause) => vacancy.Election is { } election
        && election.At - vacancy.From > MaxElection && vacancy.From <= cause.Period.Until
        && election.At >= cause.Period.Until;

    // A leader that leaves steps down too.
    private static bool IsLossOfMajority(LogFacts facts, LeaderVacancy vacancy, LikelyCause cause) =>
        vacancy.End is { Kind: LogEventKind.LeadershipLost, At: var at }
        && at >= cause.Period.From && at <= cause.Period.Until
        && !facts.By(vacancy.Leader, at - MaxElection, at + MaxElection).Any(found =>
            found.Kind == LogEventKind.Stopped || (found.Kind == LogEventKind.Left && found.Subject == found.Author));

    private static string? AdviseAfterRestart(List<LikelyCause> causes, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.Shutdown, Period.Until: { } restart })
        {
            return null;
        }

        var later = causes.FindAll(other =>
            other.Members.Intersect(cause.Members).Any() && other.From >= restart - MaxElection);
        if (later.Exists(one => one is { Kind: FaultKind.DemotedServer or FaultKind.SplitBrain, Period.Until: null }
            || (one.Kind == FaultKind.SplitBrain && one.From <= restart + MaxDetection)))
        {
            return "Even if you planned the restart, it came back with other settings: see its other incident.";
        }

        var isRefused = later.Exists(other => other.IsRejection && other.From <= restart + MaxElection);
        return isRefused
            ? "Even if you planned the restart, the others then refused this member: see its other incident." : null;
    }

    private static bool IsLastingEnd(LikelyCause cause) =>
        cause is { Kind: FaultKind.StoppedProcess or FaultKind.MassRestart, Period.Until: null };

    // No line tells a start from an older copy of the data. After one, the start of the last leader cost 20 keys.
    private static bool HaveOthersRestarted(LogFacts facts, LikelyCause cause) =>
        facts.Servers.Except(cause.Members).ToList() is [_, ..] others
        && others.TrueForAll(server => facts.Restarts.Any(one => one.Author == server && one.At > cause.From));

    private static string AdviceOn(
        LogFacts facts, List<LikelyCause> causes, LikelyCause cause, bool isLost, List<Interruption> reported)
    {
        var them = cause.Members.Count == 1 ? "it" : "them";
        var hasServer = cause.Members.Any(facts.Servers.Contains);
        var mayHideLoss = (isLost && facts.Servers.Exists(server => !facts.By(server).Any(IsStart)))
            || SharedIds.IsAnyOfServer(facts) || HaveOthersRestarted(facts, cause)
            || facts.Restarts.Any(start => start.Number == 0 && start.At > cause.From - MaxDetection);
        var needsCopy = (mayHideLoss || facts.DataWarnings.Exists(loss => loss.At > cause.From))
            && !facts.DataWarnings.Exists(loss => loss.HasRescue); // Such a warning gets a step of its own.
        var copy = needsCopy ? "Copy the data folders first.\n" : "";
        return cause switch
        {
            { Kind: FaultKind.StoppedProcess, Period.Until: null, Members: [var former] }
                when isLost && hasServer
                && (FindRemoval(facts, former) > cause.From || LostQuorum.WasRemovedBefore(facts, former)) =>
                $"{copy}{WithoutVote}\n{cause.Advice}",
            _ when isLost && hasServer && IsLastingEnd(cause) => $"{copy}Start each server that is down, with its "
                + $"data: writes need a majority of the servers.\n{RaftServers.LastResort}\n{cause.Advice}",
            _ when hasServer && IsLastingEnd(cause) => $"{copy}Start each server that is down, with its data, and stop "
                + "no other meanwhile: writes need a majority of the servers. Replace one only while the others have a "
                + $"leader.\n{cause.Advice}",
            { Kind: FaultKind.FrozenProcess, Period.Until: null, Members: [var frozen] }
                when isLost && hasServer && LostQuorum.WasRemovedBefore(facts, frozen) =>
                "A leader has removed it from the voters, so it lacks the later writes. Bring back the other "
                + $"servers first. Wake or start it once they have a leader.\n{cause.Advice}",
            { Kind: FaultKind.FrozenProcess, Period.Until: null, Members: [var ended] }
                when RaftPort.RefusalsOf(facts, ended).Any(refusal => refusal.At > cause.From)
                && !FrozenProcesses.IsBehindFirewall(facts, cause, ended) => "Start the server "
                + $"again, and stop no other meanwhile: writes need a majority of the servers.\n{cause.Advice}",
            { Kind: FaultKind.FrozenProcess, Period.Until: null } when hasServer => "Let the server continue, or "
                + $"restart it, and stop no other meanwhile: writes need a majority of the servers.\n{cause.Advice}",
            { Kind: not FaultKind.Shutdown } => cause.Advice,
            { Period.Until: null, Members: [var only] } when isLost && hasServer
                && (FindRemoval(facts, only) is not null || LostQuorum.WasRemovedBefore(facts, only)) => WithoutVote,
            { Period.Until: null } when isLost && hasServer => "Even if you planned the shutdown, members found no "
                + $"leader or no server, and no known line ends that. Start {them} again, with the old data: writes "
                + "need a majority of the voters, and a server that was removed is none.",
            _ when isLost && (hasServer || !facts.AreAllServersKnown) => "Even if you planned the shutdown, members "
                + "found no leader or no server, and no known line ends that. Check that a majority of the servers "
                + "runs: writes need it.",
            { Period.Until: null } when hasServer => "Even if you planned the shutdown, a server is missing. Start it "
                + "again and see it join before you stop another: writes need a majority of the servers.",
            _ when hasServer && facts.Vacancies.Exists(vacancy => IsLongDuring(vacancy, cause)) => "Even if you "
                + "planned the shutdown, the cluster had no leader for long. Check that all other servers run and "
                + "vote before you stop one.",
            _ when hasServer && reported.Exists(gap => IsLongGapDuring(gap, cause)) => "Even if you planned the "
                + "shutdown, members found no leader for long. Check that all other servers run and vote before you "
                + "stop one.",
            _ when hasServer && facts.Vacancies.Exists(vacancy => IsLossOfMajority(facts, vacancy, cause)) => "Even if "
                + "you planned the shutdown, the leader stepped down meanwhile, as it does without a majority. Check "
                + "that all other servers run and vote before you stop one: a server can return without its vote.",
            _ when hasServer && FindNonVoter(facts, cause) is { } waiting => "Even if you planned the shutdown, "
                + $"{facts.NameOf(waiting)} had no vote when another server was stopped, which can cost the majority. "
                + "Check that all other servers vote before you stop one.",
            _ when hasServer && causes.Exists(IsFullDiskOfOther) => "Even if you planned the shutdown, another server "
                + "could not write then. Check that all other servers store entries before you stop one.",
            _ when hasServer && reported.Exists(IsDuringTwoEnds) => "Even if you planned the shutdown, another server "
                + "was down too, and members found no leader then. Stop one server at a time, and see it vote again.",
            _ => cause.Advice,
        };

        static bool IsStart(LogEvent found) => found.Kind == LogEventKind.Started;

        bool IsFullDiskOfOther(LikelyCause disk) => disk.Kind == FaultKind.DiskWriteFailed
            && !disk.Members.Any(cause.Members.Contains) && disk.From <= cause.Period.Until && disk.To >= cause.From;

        bool IsDuringTwoEnds(Interruption gap) => gap.IsOwnView && Covers(cause, gap) && causes
            .Where(other => Consistency.IsEnd(other) && Covers(other, gap))
            .SelectMany(other => other.Members).Intersect(facts.Servers).Count() > 1;

        static bool Covers(LikelyCause end, Interruption gap) =>
            end.Period.From <= gap.From && !(end.Period.Until < gap.From);

        static bool IsLongGapDuring(Interruption gap, LikelyCause cause) => gap.Members.Except(cause.Members).Any()
            && gap.IsOwnView && gap.LastMiss - gap.From > MaxElection
            && gap.From <= cause.Period.Until && gap.LastMiss >= cause.Period.From + MaxElection;
    }

    // Of three servers, one that had no vote when the shutdown of another began. A leader's log tells of a promotion.
    private static int? FindNonVoter(LogFacts facts, LikelyCause shutdown) => (
        from down in shutdown.Downtimes
        where facts.AreAllServersKnown && facts.Servers.Count == RaftServers.UsualMinimum
            && facts.Servers.Contains(down.Member)
        from server in facts.Servers.Except([down.Member])
        let changes = facts.Log.VoteChanges.Where(found => found.Subject == server).ToList()
        where changes.LastOf(found => found.At < down.From) is { Kind: LogEventKind.NonVoterAdded }
            && (changes.Exists(found => found.At > down.From && found.Kind == LogEventKind.VoterAdded)
                || facts.Servers.All(one => facts.Log.Members[one].HasLog))
        select (int?)server).FirstOrDefault();

    private static string? AdviseAfterRecovery(LogFacts facts, List<LikelyCause> causes, LikelyCause cause)
    {
        var ends = causes.FindAll(one => one.Period.Until is null && Consistency.IsEnd(one)
            && one.Members.Any(facts.Servers.Contains));
        if (!ends.Contains(cause))
        {
            return null;
        }

        int[] down = [.. ends.SelectMany(end => end.Members).Intersect(facts.Servers).Order()];
        if (LoneLeaders.AdviseOnReturn(facts, cause.Members, down) is { } advice)
        {
            return advice;
        }

        var own = cause.Kind == FaultKind.Shutdown ? "" : $"\n{cause.Advice}";
        var isWithout = WasElectedWithout(facts, ends) || LoneLeaders.LeadsSince(facts, cause.Period.From);
        return !isWithout ? null : "A leader was elected although most servers are down. If that was a recovery with "
            + "peers.json, do not start them with their old data: they can elect a second leader. "
            + $"Add the present log of each server that runs.{own}";
    }

    private static bool WasElectedWithout(LogFacts facts, List<LikelyCause> ends)
    {
        var down = ends.SelectMany(end => end.Members).ToList();
        if (!RaftServers.HaveMajority(facts, down) || facts.Log.Elections.LastOrNull() is not { IsElection: true } won)
        {
            return false;
        }

        // A winner that is missed from before the report on has won an earlier election.
        if (ends.SelectMany(end => end.Outages).Any(outage => outage.IsOpen && outage.From < won.At
            && facts.NameOf(outage.Member) == LateElections.NameOfWinner(facts.Log, won)))
        {
            return false;
        }

        // Those that a leader had removed before did not count in that election.
        var voters = facts.Servers.Where(server => !(FindRemoval(facts, server) < won.At)).ToList();
        var lastEnd = ends.SelectMany(end => end.Outages).Max(outage => (TimeSpan?)outage.From);
        return 2 * voters.Count(down.Contains) >= voters.Count && won.At - lastEnd > StoppedProcesses.Ending
            && !HasWinnerRunOn(facts, lastEnd);
    }

    // A recovery takes a restart of the server that then wins.
    private static bool HasWinnerRunOn(LogFacts facts, TimeSpan? since) =>
        facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired) is { } won
        && since is { } from && won.At > from && facts.Log.Members[won.Author].First < from
        && facts.Next(won.Author, LogEventKind.Started, from) is null;

    /// <summary>Says why a quorum can exist although most servers are down; null if that is not the case.</summary>
    public static string? DescribeSmallerQuorum(LogFacts facts, EndState state)
    {
        var missing = state.Absent.Select(one => one.Member).Intersect(facts.Servers).ToList();
        var removed = missing.FindAll(server => FindRemoval(facts, server) is not null);
        var rest = facts.Servers.Except(missing).ToList();
        if (!facts.AreAllServersKnown || !RaftServers.HaveMajority(facts, missing)
            || rest.Count <= missing.Count - removed.Count || facts.Vacancies.Exists(one => one.Election is null))
        {
            return null;
        }

        return $"A leader has removed {facts.NamesOf(removed)} from the voters, so {facts.NamesOf(rest)} can still "
            + "have a quorum: try a write before you recover anything.";
    }

    // Returns when a leader last took it out of the voters; null if no line shows that.
    private static TimeSpan? FindRemoval(LogFacts facts, int server) => facts.OutagesOf(server)
        .Select(outage => Removals.FindForced(facts, outage)).OfType<LogEvent>()
        .Where(leave => facts.Log.Side.Of(LogEventKind.VoterRemoved)
            .Any(change => (change.At - leave.At).Duration() <= StoppedProcesses.Ending))
        .Max(leave => (TimeSpan?)leave.At);

    /// <summary>Returns whether a primary was flagged, and neither a failover nor a refusal follows.</summary>
    /// <remarks>A vote for a replica mentions it. The election that it has won itself is no sequel.</remarks>
    public static bool HasNoSequel(LogFacts facts, AbsentMember primary)
    {
        var isFlagged = facts.About(primary.Member, primary.Since.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed);
        var from = primary.Since.At - MaxDetection;
        var elected = facts.By(primary.Member, from, facts.End).LastOf(found => found.Kind == LogEventKind.Promoted);
        return isFlagged
            && !facts.Authors.Any(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
            && !facts.Within(elected?.At + Moment ?? from, facts.End).Any(found => found.Author != primary.Member
                && (found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned || MajorityLosses.IsRefusal(found)));
    }

    private static string DescribeSlots(LogFacts facts, int primary)
    {
        var last = facts.By(primary)
            .LastOf(found => found.Kind is LogEventKind.ReplicaLost or LogEventKind.ReplicaConnected);
        var loss = last?.Kind == LogEventKind.ReplicaLost ? " that had lost a replica" : "";
        return $"{facts.NameOf(primary)} was a primary{loss}, and no known line shows a failover: its slots, if it has "
            + "any, are not served while it is down, unless a replica whose log is missing has taken over. With "
            + "cluster-require-full-coverage no, the others do not report that.";
    }
}
