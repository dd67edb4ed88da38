namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Nodes that restart together at new addresses find each other if one of them answers at a saved address. Those whose
/// addresses nobody learns in that way stay alone, and a replica can go on to dial the old address of its primary.
/// Seen with Redis 8.8.0 and Valkey 9.1.0, where CLUSTER MEET brought such a node back.
/// </summary>
internal static class StrandedNodes
{
    /// <summary>Tells how such a node gets back.</summary>
    public const string Meet = "run CLUSTER MEET on another node with its new address";

    private const int MinMoved = 2;
    private const int MaxTold = 8;
    private static readonly TimeSpan Together = MajorityLosses.Together;
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether a node has missed the majority because nobody found it after such a restart.</summary>
    /// <param name="events">All events, in the order of time.</param>
    /// <param name="loss">The line in which the node begins to refuse commands.</param>
    public static bool IsStranded(LogEvent[] events, LogEvent loss)
    {
        var before = EventIndex.Within(events, loss.At - 2 * Together, loss.At).ToList();
        if (before.LastOf(found => found.Author == loss.Author && IsStartOrContact(found))
            is not { Kind: LogEventKind.Resumed } start)
        {
            return false;
        }

        var changes = before.FindAll(found => found.Kind == LogEventKind.AddressChanged
            && found.At >= start.At - Together);
        var restarted = before.Where(found => found.Kind == LogEventKind.Resumed).Select(found => found.Author);
        return !changes.Exists(change => change.Subject == loss.Author)
            && changes.Select(change => change.Subject).Intersect(restarted).Count() >= MinMoved;
    }

    /// <summary>Returns an incident for each such node and replica that none of some causes is about.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes)
    {
        if (facts.Log.Program.ReportsProbes)
        {
            return [];
        }

        var events = EventIndex.AsArray(facts.Log.Events);
        var alone = events.Where(found => found is { Kind: LogEventKind.LostMajority, IsUnconfirmed: true })
            .TakeLast(MaxTold).Where(loss => IsStranded(events, loss)).Select(loss => Describe(facts, loss));
        var replicas = facts.Authors.Select(member => FindStuckReplica(facts, member)).OfType<LikelyCause>();
        return [.. alone.Concat(replicas.Take(MaxTold)).Where(one => !causes.Exists(cause => Covers(cause, one)))];
    }

    /// <summary>Returns the line in which a replica learns that it has the address that it dials; or null.</summary>
    public static LogEvent? FindCallOfItself(LogFacts facts, int replica, TimeSpan at)
    {
        var own = facts.By(replica, TimeSpan.MinValue, at).ToList();
        var dialed = own.LastOf(found => found.Kind == LogEventKind.Following)?.Address;
        return own.LastOf(found => found.Kind == LogEventKind.Resumed
                || (found.Kind == LogEventKind.AddressChanged && found.Subject == replica))
            is { Kind: LogEventKind.AddressChanged } change && change.Address == dialed ? change : null;
    }

    private static bool IsStartOrContact(LogEvent found) => found.IsFailure || found.Kind is LogEventKind.Resumed
        or LogEventKind.AddressChanged or LogEventKind.Synchronized or LogEventKind.ReplicaConnected
        or LogEventKind.Joined or LogEventKind.Identified;

    private static bool Covers(LikelyCause cause, LikelyCause incident) =>
        cause.Kind is FaultKind.OldAddresses or FaultKind.TakenAddress or FaultKind.WrongAddress
        && cause.Members.Contains(incident.Members[0]) && cause.Period.From <= incident.To
        && (cause.Period.Until is null || cause.Period.Until >= incident.To - Together);

    private static LikelyCause Describe(LogFacts facts, LogEvent loss)
    {
        var name = facts.AuthorOf(loss);
        var start = facts.By(loss.Author, TimeSpan.MinValue, loss.At).Last(found => found.Kind == LogEventKind.Resumed);
        var end = facts.Next(loss.Author, LogEventKind.Available, loss.At)?.At;
        var changes = facts.Within(start.At - Together, loss.At).Where(one => one.Kind == LogEventKind.AddressChanged);
        return new LikelyCause(FaultKind.OldAddresses, [loss.Author])
        {
            Title = $"{name} restarted with the others. They found each other at new addresses, but not {name}, which "
                + "then missed the majority.",
            Advice = end is null ? $"If {name} answers PING, {Meet}. Then check master_link_status on each replica."
                : "That is over. Check master_link_status on each replica: one can go on to dial an old address.",
            IsStated = true,
            From = start.At,
            To = end ?? loss.At,
            Period = new IncidentPeriod(start.At, end),
            For =
            [
                new("It started with its saved members, and refused commands.", facts.LinesOf([start, loss])),
                new("Others learned new addresses, and none was its own.", facts.LinesOf(changes)),
            ],
            Against = [new LogEvidence("A firewall that came with the restart causes the same lines.", [])],
        };
    }

    // Every node that may be its primary has announced another address than the one that it dials.
    private static LikelyCause? FindStuckReplica(LogFacts facts, int replica)
    {
        if (facts.By(replica).LastOf(found => found.Kind == LogEventKind.Resumed) is not { } start
            || facts.Next(replica, LogEventKind.Following, start.At) is not { Address: >= 0 } old)
        {
            return null;
        }

        var own = facts.By(replica, old.At, facts.End).ToList();
        var changes = facts.Within(start.At - Together, facts.End)
            .Where(found => found.Kind == LogEventKind.AddressChanged).ToList();
        var moves = changes.Where(change => change.Subject != replica).DistinctBy(change => change.Subject).ToList();
        var attempts = own.FindAll(found => found.Kind == LogEventKind.PrimaryUnreachable);
        var haveAllMoved = moves.Count >= MinMoved && facts.Authors.Where(member => member != replica)
            .All(member => moves.Exists(move => move.Subject == member) || HasOtherAddress(member));
        if (!haveAllMoved || changes.Exists(change => change.Address == old.Address) || own.Exists(IsEnd)
            || attempts is not [var first, .., var last] || last.At - start.At <= 2 * Spreading)
        {
            return null;
        }

        return new LikelyCause(FaultKind.OldAddresses, [replica])
        {
            Title = $"{facts.NameOf(replica)} still dials {facts.AddressOf(old)}, the saved address of its primary, "
                + "although the nodes have moved. Such a replica gets no data, and does not take over.",
            Advice = MovedNodes.AdviseReplica(facts, replica),
            IsStated = true,
            From = first.At,
            To = last.At,
            Period = new IncidentPeriod(first.At, Until: null)
            {
                LastSeen = facts.End - last.At > Together ? last.At : null,
            },
            For = [new("It says so itself.", facts.LinesOf(attempts))],
        };

        bool HasOtherAddress(int member) =>
            facts.Addresses.Of(member, start.At) is { } address && address != facts.AddressOf(old);

        bool IsEnd(LogEvent found) => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted
            || (found.Kind == LogEventKind.Following && found.Address != old.Address);
    }
}
