namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds an agent that was started under a new name at the address of one that had ended. The old name then fails for
/// good, and a start under it finds its ports in use. Seen with Consul 1.7.3.
/// </summary>
internal static class RenamedAgents
{
    private const int MaxTold = 3;
    private const int MaxRemovals = 20;

    // The old name is missed only when it is next probed.
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(10);

    // A leader replaces another id at the same address at once.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // A leader compares Raft with the gossip every minute.
    private static readonly TimeSpan MaxCalm = TimeSpan.FromMinutes(3);

    /// <summary>Returns the first line about the name that has followed a member at its host; or null.</summary>
    public static LogEvent? FindNewName(LogFacts facts, int member)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Log.Members[member].Addresses is not [.., var address]
            || LogAddress.IsLocal(LogAddress.Host(address)))
        {
            return null;
        }

        var outage = facts.OutagesOf(member).LastOrDefault(one => !one.First.IsSecondPool);
        var others = facts.MembersAtHostOf(address).Except([member]).ToList();
        if (outage is not { IsOpen: true } || others is not [var other])
        {
            return null;
        }

        // A log without its start has only the name of its file, which stays the same.
        var first = FindReturnOfName(facts, other, outage) ?? facts.About(other).FirstOrNull();
        var old = facts.Log.Members[member];
        var hasRunBeside = old.OwnNames.Count > 0 && old.Last > first?.At;
        return first is { Kind: LogEventKind.Joined or LogEventKind.Started } line && !hasRunBeside
            && line.At > outage.From - MaxLead ? line : null;
    }

    /// <summary>Returns a sentence for each missing member that may run under a new name.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from absent in state.Absent
        where absent.Kind != Absence.Retired && !causes.Exists(cause => cause.Kind == FaultKind.MergedClusters)
        let start = FindNewName(facts, absent.Member)
        where start is not null
        select Describe(facts, absent.Member, start.Value)).Take(MaxTold);

    /// <summary>Puts a condition before the advice to start such a server again.</summary>
    public static LikelyCause WithAdvice(LogFacts facts, LikelyCause incident)
    {
        if (incident is not { Members: [var member], Period.Until: null, IsRejection: false, MayBePlanned: false }
            || !facts.AllServers.Contains(member) || FindNewName(facts, member) is not { } start)
        {
            return incident;
        }

        var name = facts.NameOf(member);
        var newName = facts.NameOf(start.Subject);
        if (FindLastingRemoval(facts, member, start) is { } removal)
        {
            var told = new LogEvidence($"Raft lost {newName} too, although it ran.", facts.LinesOf([removal]));
            return incident with
            {
                For = [.. incident.For, told],
                Advice = $"Do not start {name} beside {newName}. Run force-leave -prune {name}: while the old name is "
                    + "listed, the leader can remove their common node id every minute. Stop no other server "
                    + $"until Raft lists {newName} as a voter again.",
            };
        }

        var vote = !facts.AllServers.Contains(start.Subject) ? "" : $" Check that Raft lists {newName} as a voter: "
            + "the removal of the old name takes its vote too if both have the same node id.";
        return incident with
        {
            Advice = AdviceSteps.Join($"If {name} now runs as {newName}, do not start it a second time.{vote}",
                AdviceSteps.Under("If these are two agents:", incident.Advice)),
        };
    }

    /// <summary>Returns whether the log of a rejected agent goes on under another name, with new settings.</summary>
    public static bool HasNewNameInItsLog(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { IsRejection: true, Members: [var member] })
        {
            return false;
        }

        var old = facts.Log.Members[member];
        return facts.Log.Members.Any(other => other != old && other.Paths.Intersect(old.Paths).Any()
            && (other.SecondLog?.First ?? other.First) is { } start && start > old.Last && start > cause.To);
    }

    /// <summary>Returns whether the removal of a server keeps taking the vote of the one at its address.</summary>
    public static bool TakesNewVote(LogFacts facts, int server) =>
        FindNewName(facts, server) is { } start && FindLastingRemoval(facts, server, start) is not null;

    /// <summary>Returns a space and the advice to erase a replaced server that may only be renamed; or "".</summary>
    public static string AdvisePruning(LogFacts facts, Replacement replacement) =>
        FindNewName(facts, replacement.Server)?.Subject != replacement.Successor || IsPruned(facts, replacement.Server)
            ? ""
            : $" If {facts.NameOf(replacement.Successor)} has its data folder, run force-leave -prune "
                + $"{facts.NameOf(replacement.Server)}, or the leader will remove their common node id again.";

    // The agent can get its former name back.
    private static LogEvent? FindReturnOfName(LogFacts facts, int former, LogOutage outage) => facts.OutagesOf(former)
        .Where(own => own is { IsFailed: true, IsOpen: false, First.IsSecondPool: false })
        .Where(own => own.From < outage.From - MaxLead && own.End > outage.From - MaxLead)
        .Select(own => facts.About(former, own.End, own.End).FirstOf(found => found.Kind == LogEventKind.Joined))
        .LastOrDefault();

    private static bool IsPruned(LogFacts facts, int member) =>
        facts.Log.Side.Of(LogEventKind.Pruned).LastOf(found => found.Subject == member) is { } pruned
        && !facts.About(member, pruned.At, TimeSpan.MaxValue).Any(found => found.Kind == LogEventKind.Joined);

    private static string Describe(LogFacts facts, int member, LogEvent start)
    {
        var newName = facts.NameOf(start.Subject);
        var address = $"{newName} has had the address of {facts.NameOf(member)} since {facts.TimeOf(start.At)}";
        if (FindLastingRemoval(facts, member, start) is not { } removal)
        {
            return $"{address}, and may be the same agent under a new name.";
        }

        var sequel = facts.Log.VoteChanges.LastOf(found => found.Subject == start.Subject && found.At > removal.At)
            is { Kind: LogEventKind.VoterAdded } vote
            ? $"It got a vote again at {facts.TimeOf(vote.At)}, which may not last." : "It has no lasting vote.";
        return $"{address}, and was removed from Raft with that name, last at {facts.TimeOf(removal.At)}. {sequel}";
    }

    // The leader removes a name that has left by its node id, each time that it compares Raft with the gossip.
    private static LogEvent? FindLastingRemoval(LogFacts facts, int member, LogEvent start)
    {
        var server = start.Subject;
        var leave = facts.About(member).LastOf(found => found is { Kind: LogEventKind.Left, IsSecondPool: false });
        if (leave is null || !facts.AllServers.Contains(server) || facts.OutagesOf(server).Any()
            || facts.HasLeft(server) || IsPruned(facts, member))
        {
            return null;
        }

        var removals = facts.Log.Side.Of(LogEventKind.VoterRemoved).TakeLast(MaxRemovals).Where(HasSeenJoin)
            .Where(removal => RaftMembers.Lack(facts, removal, server)).ToList();
        var isReplacement = removals is [var only]
            && facts.Log.VoteChanges.Any(found => found.At >= only.At && found.At <= only.At + Moment);
        var last = removals.LastOrNull();
        var hasSettled = facts.Log.VoteChanges.LastOf(found => found.Subject == server) is { } added
            && added.At > last?.At && facts.End - added.At > MaxCalm;
        return isReplacement || hasSettled ? null : last;

        bool HasSeenJoin(LogEvent removal) => facts.About(server, start.At, removal.At - Moment)
            .Where(found => found.Author == removal.Author)
            .Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false });
    }
}
