using static GossipLab.Analysis.Diagnosis.ReplicationPeers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replications that have timed out between two nodes that nobody misses. They use the port of the clients, so
/// that can be the only sign of a shard that no client reaches, and the failure of a third node must not hide it.
/// </summary>
internal static class StalledReplications
{
    private const int MaxTold = 3;
    private const string Silence = "Nothing had arrived for repl-timeout, by default a minute.";

    // A replica writes to its primary every second, but an idle primary to its replica only every 10 s.
    private static readonly TimeSpan BothEnds = TimeSpan.FromSeconds(12);

    /// <summary>Returns an incident without a cause for each such pair that no other incident is about.</summary>
    public static List<LikelyCause> Find(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
    [
        .. FindStalls(facts, state).Where(stall => !incidents.Exists(one => IsAbout(one, stall)))
            .Take(MaxTold).Select(stall => Describe(facts, stall)),
        .. FindBeforeRepairAttempts(facts).TakeLast(1).Select(stall => Describe(facts, stall)),
    ];

    /// <summary>Returns a sentence on the first lasting timeout for the headline; null if there is none.</summary>
    public static string? DescribeFirst(LogFacts facts, EndState state) => DescribeUnreachedPrimary(facts, state)
        ?? FindStalls(facts, state).Select(stall => $"The replication from {facts.NameOf(stall.Primary)} to "
            + $"{facts.NameOf(stall.Replica)} has timed out: check whether clients reach "
            + $"{facts.NameOf(stall.Primary)}.").FirstOrDefault();

    /// <summary>Returns a sentence for each replica that runs with a lasting timeout, but has no incident.</summary>
    public static IEnumerable<string> DescribeTimeouts(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
        FindTimeouts(facts, state)
            .Where(loss => !incidents.Exists(one => one.IsStalledReplication && one.Members.Contains(loss.Author)))
            .Select(loss => $"{facts.NameOf(loss.Author)} gave up its connection to its primary at "
                + $"{facts.TimeOf(loss.At)} after a timeout, and no known line shows that it replicates again. If "
                + $"that primary runs, check the network between the two.{DescribeSilence(facts, loss)}");

    /// <summary>Returns whether a replica that runs has a lasting timeout, so that its primary can be ahead.</summary>
    public static bool HasTimeouts(LogFacts facts, EndState state) => FindTimeouts(facts, state).Any();

    /// <summary>Returns a further sentence on when a connection that timed out had failed; otherwise empty.</summary>
    public static string DescribeSilence(LogFacts facts, LogEvent loss) => !IsDropped(facts.Log, loss) ? ""
        : " It had got nothing for repl-timeout before: with the default, since about "
            + $"{facts.TimeOf(loss.At - StaleReplicas.ReplicationTimeout)}.";

    /// <summary>Returns the first of those for the headline if no missing member explains it; otherwise null.</summary>
    public static string? DescribeUnreachedPrimary(LogFacts facts, EndState state)
    {
        // The replica of a flagged primary would refuse commands, or hold an election.
        var isAnyMissed = state.Absent.Any(one => one.Kind != Absence.Left);
        var timeout = FindTimeouts(facts, state).FirstOf(found => !isAnyMissed || !CanFollowMissed(found));
        if (facts.Log.IsFiltered || timeout is not { } loss)
        {
            return null;
        }

        var place = AddressIn(facts, loss) is { } address ? $" at {address}" : "";
        var isShutDown = state.Absent.Any(one => one.Kind == Absence.Left && Names(facts, loss, one.Member));
        var port = isShutDown ? "" : "whether clients reach that port, and ";
        return $"The connection of {facts.NameOf(loss.Author)} to its primary{place} has timed out: check {port}the "
            + "network between the two nodes.";

        bool CanFollowMissed(LogEvent found) => state.MayLackMembers
            || state.Absent.Any(one => Names(facts, found, one.Member))
            || facts.Log.Candidacies.Any(one => one.Author == found.Author);
    }

    /// <summary>Tells of the last replications that timed out beside the incidents, and were repaired.</summary>
    public static IEnumerable<string> DescribeRepairedTimeouts(LogFacts facts, List<LikelyCause> incidents) => (
        from loss in facts.Log.Events
        where loss.Kind == LogEventKind.PrimaryLost && IsDropped(facts.Log, loss)
        where !incidents.Exists(one => !one.IsHarmless && one.Period.From <= loss.At
            && !(one.Period.Until < loss.At - StaleReplicas.ReplicationTimeout))
        let next = facts.By(loss.Author, loss.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Started)
        where next?.Kind == LogEventKind.Synchronized
        let beside = incidents.Count > 0 ? "Beside the incidents, " : ""
        select $"{beside}{facts.NameOf(loss.Author)} got nothing from its primary until a timeout at "
            + $"{facts.TimeOf(loss.At)}, and replicated again at {facts.TimeOf(next.GetValueOrDefault().At)}. Clients "
            + "may not have reached that primary either: check the way to its port.").TakeLast(MaxTold);

    private static IEnumerable<LogEvent> FindTimeouts(LogFacts facts, EndState state) => facts.Authors
        .Where(member => state.Absent.All(one => one.Member != member))
        .Select(member => ReplicaCauses.FindLastingLoss(facts, member)).OfType<LogEvent>()
        .Where(loss => IsDropped(facts.Log, loss) && !SlowScripts.IsAnswerTo(facts, loss)).Take(MaxTold);

    private static List<Stall> FindStalls(LogFacts facts, EndState state)
    {
        if (facts.Log.ReplicationDrops.Count == 0 || facts.Log.IsFiltered)
        {
            return [];
        }

        var running = facts.Authors.Except(state.Absent.Select(one => one.Member)).ToHashSet();
        var losses = running.Select(member => facts.By(member).LastOf(IsChange)).OfType<LogEvent>()
            .Where(loss => IsDropped(facts.Log, loss)).OrderBy(loss => loss.At).ToList();
        var ends =
            from loss in losses
            let peer = FindPeer(facts, loss, losses) ?? -1
            where running.Contains(peer) && HasStayed(facts, peer, loss.At) && HasStayed(facts, loss.Author, loss.At)
            let isOfPrimary = loss.Kind == LogEventKind.ReplicaLost
            group loss by (Primary: isOfPrimary ? loss.Author : peer, Replica: isOfPrimary ? peer : loss.Author);

        // While the cluster is down, only its own line shows that a node runs.
        return
        [
            .. ends.Where(pair => !state.MayLackMembers || pair.Count() > 1)
                .Select(pair => new Stall(pair.Key.Primary, pair.Key.Replica, [.. pair]))
                .Where(stall => !HasAnswer(facts, stall.Replica, stall.Losses[0].At)),
        ];
    }

    // To shut down or replace a primary that nobody reaches is a common attempt at a repair. Its port stays blocked.
    private static IEnumerable<Stall> FindBeforeRepairAttempts(LogFacts facts)
    {
        var losses = facts.Log.ReplicationDrops.TakeLast(2 * MaxTold)
            .SelectMany(drop => facts.By(drop.Author, drop.At, drop.At + BothEnds).Where(IsChange).Take(1))
            .Where(loss => IsDropped(facts.Log, loss) && !facts.Log.IsFiltered).Distinct().ToList();
        return
            from loss in losses
            from own in losses
            where loss.Kind == LogEventKind.PrimaryLost && own.Kind == LogEventKind.ReplicaLost
            where (own.At - loss.At).Duration() <= BothEnds && FindPeer(facts, loss, losses) == own.Author
            let stop = FindRepairAttempt(facts, own.Author, loss.Author, own.At)
            where stop?.At > loss.At && facts.Next(own.Author, LogEventKind.ReplicaConnected, own.At) is null
            where !WasMissed(own.Author, loss.At) && !WasMissed(loss.Author, loss.At)
            select new Stall(own.Author, loss.Author, [.. new[] { loss, own }.OrderBy(one => one.At)]);

        bool WasMissed(int member, TimeSpan at) => facts.OutagesOf(member).Any(outage =>
            outage.From <= at && (outage.IsOpen || outage.End >= at - StaleReplicas.ReplicationTimeout));
    }

    private static LogEvent? FindRepairAttempt(LogFacts facts, int primary, int replica, TimeSpan since) =>
        facts.Next(primary, LogEventKind.Stopped, since)
        ?? facts.By(replica, since, facts.End).FirstOf(found => found.Kind == LogEventKind.Promoted);

    // A refusal or an error tells more than a timeout.
    private static bool HasAnswer(LogFacts facts, int replica, TimeSpan since) =>
        facts.Next(replica, LogEventKind.PrimaryRefused, since) is not null
        || facts.Log.PrimaryReplies.LastOf(reply => reply.Author == replica)?.At >= since;

    private static bool IsChange(LogEvent found) =>
        found.Kind is LogEventKind.PrimaryLost or LogEventKind.ReplicaLost || IsRenewal(found);

    private static bool IsRenewal(LogEvent found) => found.Kind
        is LogEventKind.Synchronized or LogEventKind.ReplicaConnected or LogEventKind.Promoted or LogEventKind.Started;

    // A node that was missed meanwhile explains the timeout itself.
    private static bool HasStayed(LogFacts facts, int member, TimeSpan timeout)
    {
        var since = timeout - StaleReplicas.ReplicationTimeout;
        return !facts.OutagesOf(member).Any(outage => outage.IsOpen || outage.End >= since)
            && !facts.By(member, timeout, facts.End).Any(IsRenewal)
            && !facts.By(member, since, facts.End).Any(found => found.Kind == LogEventKind.LostMajority);
    }

    // After a rotation no line ties an address to a log, but both ends give up at about the same time.
    private static int? FindPeer(LogFacts facts, LogEvent loss, List<LogEvent> losses)
    {
        if (AddressIn(facts, loss) is { } address && facts.Addresses.NodeAt(address) is { } node)
        {
            return node;
        }

        var others = losses.FindAll(other => other != loss && (other.At - loss.At).Duration() <= BothEnds);
        return others is [var only] && only.Kind != loss.Kind ? only.Author : null;
    }

    private static bool IsAbout(LikelyCause incident, Stall stall) => incident.Period.Until is null
        && (incident.Members.Contains(stall.Primary) || incident.Members.Contains(stall.Replica));

    private static LikelyCause Describe(LogFacts facts, Stall stall)
    {
        var primary = facts.NameOf(stall.Primary);
        var replica = facts.NameOf(stall.Replica);
        var first = stall.Losses[0].At;
        var last = stall.Losses[^1].At;
        var drops = facts.Log.ReplicationDrops
            .Where(drop => drop.At >= first - BothEnds && stall.Losses.Exists(loss => loss.Author == drop.Author));
        var attempt = FindRepairAttempt(facts, stall.Primary, stall.Replica, last);
        var state = attempt?.Kind switch
        {
            LogEventKind.Stopped => $"before {primary} was shut down",
            LogEventKind.Promoted => $"before {replica} took over",
            _ => "although neither is flagged as failed",
        };
        return new LikelyCause(FaultKind.Unknown, [stall.Primary, stall.Replica])
        {
            Title = $"The replication from {primary} to {replica} timed out, {state}. It uses the same port as the "
                + $"clients, so they may not reach {primary} either.",
            Advice = attempt is not null ? $"Check the firewall of {primary}: its client port can still be blocked."
                : $"Send PING to {primary} from the machine of {replica} and from that of a client, and check the "
                    + $"firewalls on the way. A failover would lose the writes that {replica} has not got.",
            IsStalledReplication = true,
            From = first,
            To = last,
            Period = new IncidentPeriod(first, Until: null) { LastSeen = last },
            For = [new(Silence, facts.LinesOf(drops))],
        };
    }

    private sealed record Stall(int Primary, int Replica, List<LogEvent> Losses);
}
