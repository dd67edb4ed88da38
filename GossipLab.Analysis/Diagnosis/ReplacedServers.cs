namespace GossipLab.Analysis.Diagnosis;

/// <summary>A server that is gone, and whose vote another one has got.</summary>
/// <param name="Server">Index of the old server.</param>
/// <param name="Successor">Index of the new one.</param>
/// <param name="At">Time from which Raft had its usual number of voters without the old one.</param>
internal sealed record Replacement(int Server, int Successor, TimeSpan At);

/// <summary>
/// Finds servers that were replaced. Such a server is not missing, and counts for no quorum. A leader lists all voters
/// with each change, and a complete cluster has an odd number of them. Seen with Consul 1.7.3.
/// </summary>
internal static class ReplacedServers
{
    private const int MaxChanges = 200;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Forming = TimeSpan.FromSeconds(15);

    // In planned work, the new server is added first.
    private static readonly TimeSpan MaxLead = TimeSpan.FromDays(1);

    /// <summary>Returns the replacements of some servers, in the order in which these went.</summary>
    public static List<Replacement> Find(LogFacts facts, List<int> servers)
    {
        var added = facts.Log.Side.Of(LogEventKind.VoterAdded).TakeLast(MaxChanges).ToList();
        var removed = facts.Log.Side.Of(LogEventKind.VoterRemoved).TakeLast(MaxChanges).ToList();
        var changes = added.Concat(removed).OrderBy(found => found.At).ToList();
        var newcomers = added.DistinctBy(found => found.Subject).Where(found => IsNew(facts, found))
            .UnionBy(FindLateFirstStarts(facts, servers), found => found.Subject).OrderBy(found => found.At).ToList();
        var leaves = servers.Select(server => FindFinalLeave(facts, server)).OfType<LogEvent>()
            .Where(leave => !RenamedAgents.TakesNewVote(facts, leave.Subject)).OrderBy(leave => leave.At).ToList();
        var replacements = new List<Replacement>();
        foreach (var leave in newcomers.Count == 0 ? [] : leaves)
        {
            // Without a leader, the removal waits for the next one. A successor at the same address brings it forward.
            var removal = removed.FirstOf(found => found.At >= leave.At - 2 * Moment);
            var newcomer = newcomers.FirstOf(found => CanReplace(facts, found, leave));

            // A tail can lack the successor of an earlier server.
            if (leaves.Count(later => later.At > leave.At + Moment && later.At < newcomer?.At) >= newcomers.Count)
            {
                continue;
            }

            // While several servers are replaced, the number is even in between.
            if (newcomer is { } successor && changes.FirstOf(found => found.At >= successor.At
                && found.At >= removal?.At && found.Number >= RaftServers.UsualMinimum && found.Number % 2 == 1)
                is { } change
                && !leaves.Exists(other => IsLossBeside(facts, other, successor, change)))
            {
                newcomers.Remove(successor);
                replacements.Add(new Replacement(leave.Subject, successor.Subject, change.At));
            }
        }

        return replacements;
    }

    /// <summary>Returns whether a removed server still runs. Without a leader, it writes every few seconds.</summary>
    public static bool WritesOn(LogFacts facts, int server) => facts.End - facts.Log.Members[server].Last <= 2 * Moment;

    /// <summary>Returns the servers that had not been replaced by a time.</summary>
    public static IEnumerable<int> ServersAt(LogFacts facts, TimeSpan time) =>
        facts.AllServers.Except(facts.Replacements.Where(one => one.At <= time).Select(one => one.Server));

    /// <summary>Returns the absences, with those of such servers as what they are.</summary>
    public static List<AbsentMember> Mark(LogFacts facts, List<AbsentMember> absent) => absent.ConvertAll(one =>
        (facts.Replacements.Find(replacement => replacement.Server == one.Member)?.At ?? FindTakeover(facts, one))
            is { } at ? new AbsentMember(one.Member, Absence.Retired, new(at, TimeBasis.Exact)) : one);

    // A new machine can have got the name of a server that was removed.
    private static TimeSpan? FindTakeover(LogFacts facts, AbsentMember absent) =>
        absent.Kind == Absence.Removed && facts.AllServers.Contains(absent.Member)
            ? Namesakes.Of(facts.Log, absent.Member)?.TookOver : null;

    /// <summary>Ends an incident with the replacement of all its members.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident)
    {
        var own = facts.Replacements.FindAll(one => incident.Members.Contains(one.Server));
        if (incident.Period.Until is not null || own.Count == 0 || own.Count < incident.Members.Count
            || incident.Kind == FaultKind.NameConflict)
        {
            return incident;
        }

        var successors = facts.NamesOf(own.ConvertAll(one => one.Successor));
        var pruning = string.Concat(own.Select(one => RenamedAgents.AdvisePruning(facts, one)));
        var hasGrownFirst = own.TrueForAll(one => facts.Log.Side.Of(LogEventKind.VoterAdded)
            .Any(added => added.Subject == one.Successor && added.At < incident.Period.From
                && !facts.OutagesOf(one.Server).Any(outage => outage.IsOpen && outage.From < added.At)));
        var growth = !hasGrownFirst ? "" : $" But {successors} had a vote before: if the cluster was meant to grow, "
            + $"start {facts.NamesOf(incident.Members)} again.";
        return incident with
        {
            Title = $"{incident.Title} Raft then had {successors} in place of {facts.NamesOf(incident.Members)}.",
            Advice = $"A server that was replaced need not be started again.{growth}{pruning}",
            Period = incident.Period with { Until = own.Max(one => one.At), MayEndEarlier = false },
        };
    }

    /// <summary>Adds to the lasting end of a server that a new one has come, if no log shows a replacement.</summary>
    public static LikelyCause WithNewcomer(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident is not { Members: [var old], Period.Until: null } || !Consistency.IsEnd(incident)
            || !facts.Servers.Contains(old) || facts.Log.Elections.LastOrNull() is { IsElection: false })
        {
            return incident;
        }

        var changes = facts.Log.VoteChanges.Where(change => change.At > incident.Period.From).ToList();
        var newcomers = facts.Servers.Except(state.Absent.Select(one => one.Member))
            .Where(server => changes.Count == 0 ? HasStartedNew(server) : HasGotFirstVote(server)).ToList();
        return newcomers is not [var newcomer] ? incident : incident with
        {
            Advice = AdviceSteps.Join($"The new server {facts.NameOf(newcomer)} has joined since. If it replaces "
                + $"{facts.NameOf(old)}, and \"consul operator raft list-peers\" shows it as a voter, "
                + $"{facts.NameOf(old)} need not be started again.", incident.Advice),
        };

        bool HasStartedNew(int server) =>
            facts.About(server).FirstOrNull() is { Kind: LogEventKind.Started, Number: 0 } first
            && first.At > incident.Period.From && facts.Starts.BeginsLog(first)
            && facts.About(server).Any(found => found.Kind == LogEventKind.Joined && found.Author != server);

        // A tail can lack the removal of the old server, and the start of the new one.
        bool HasGotFirstVote(int server) => facts.About(server).FirstOrNull()?.At > incident.Period.From
            && changes.Exists(change => change.Kind == LogEventKind.VoterAdded && change.Subject == server
                && change.Number >= RaftServers.UsualMinimum && change.Number % 2 == 1);
    }

    // A cluster that has grown, and then loses a server by a crash, has an odd number again after any further loss.
    private static bool IsLossBeside(LogFacts facts, LogEvent leave, LogEvent added, LogEvent change) =>
        leave.At > added.At && leave.At <= change.At && leave.Subject != added.Subject
        && !CanReplace(facts, added, leave) && facts.Log.Members[leave.Subject].HasLog
        && !facts.Log.Side.Of(LogEventKind.VoterAdded).Any(found => found.At > leave.At && found.At <= change.At);

    // A server that came with the old one, or before its crash, was meant to run beside it.
    private static bool CanReplace(LogFacts facts, LogEvent added, LogEvent leave)
    {
        var old = leave.Subject;
        var hasCrashed = facts.Log.Members[old].HasLog && OwnLines.FindFinalShutdown(facts, old) is null;
        var failure = facts.OutagesOf(old).FirstOrDefault(one => one is { IsOpen: true, First.IsSecondPool: false });
        var arrival = facts.About(added.Subject).FirstOrDefault(added).At;
        var isPeer = LogCoverage.JoinsAfter(facts, old, arrival - Forming);
        return added.Subject != old && added.At > leave.At - MaxLead && !isPeer
            && !(hasCrashed && added.At < failure?.From);
    }

    // The first of the reports after which it has neither joined nor run on.
    private static LogEvent? FindFinalLeave(LogFacts facts, int server)
    {
        var leave = facts.About(server).LatestFirst().Where(found => !found.IsSecondPool)
            .TakeWhile(found => found.Kind is not (LogEventKind.Joined or LogEventKind.Started))
            .LastOf(found => found.Kind == LogEventKind.Left);
        return facts.Log.Members[server].Last > leave?.At + 3 * Moment && WritesOn(facts, server) ? null : leave;
    }

    // The leader that added a server can be the one that was replaced, and whose log is gone.
    private static IEnumerable<LogEvent> FindLateFirstStarts(LogFacts facts, List<int> servers) => servers
        .Select(server => facts.About(server).FirstOrNull()).OfType<LogEvent>()
        .Where(first => first is { Kind: LogEventKind.Started, Number: 0 } && facts.Starts.BeginsLog(first)
            && facts.Authors.Any(author => first.At - facts.Log.Members[author].First > ProblemPeriod.Pause));

    // A server that returns is added again, and the first ones are added while the cluster forms.
    private static bool IsNew(LogFacts facts, LogEvent added) => added.Subject < facts.MemberCount
        && facts.About(added.Subject, TimeSpan.MinValue, added.At).ToList() is [var first, ..] before
        && !before.Exists(found => found.IsFailure || found.Kind == LogEventKind.Left)
        && (first.At - facts.Log.Members[added.Author].First > Forming
            || facts.Log.Side.Of(LogEventKind.VoterRemoved).Any(removal => removal.At < first.At));
}
