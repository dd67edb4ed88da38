namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides which member a line about a replication can be about. Such a line names the other end at most by its
/// address, and with two faults the member that is missed next can be another one.
/// </summary>
internal static class ReplicationPeers
{
    /// <summary>The other end of a replication reports the end of a process within this time.</summary>
    public static readonly TimeSpan Closing = TimeSpan.FromMilliseconds(250);

    private const int MaxTold = 3;

    // A primary waits for 5 s for further replicas before it sends a copy.
    private static readonly TimeSpan MaxCopyDelay = TimeSpan.FromSeconds(10);

    // A node writes why it drops a connection just before it writes that the connection is lost.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // A replica names its primary before each attempt.
    private static readonly TimeSpan MaxAttempt = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether the author itself closed a lost connection, so that its peer can still run.</summary>
    public static bool IsClosedByAuthor(ClusterLog log, LogEvent loss) => IsDropped(log, loss)
        || (loss.Kind == LogEventKind.ReplicaLost && EventIndex
            .Within(log.Side.Of(LogEventKind.ReplicaBufferFull), loss.At - Moment, loss.At)
            .Any(drop => drop.Author == loss.Author));

    /// <summary>Returns whether the author closed a lost connection after a timeout.</summary>
    public static bool IsDropped(ClusterLog log, LogEvent loss) => IsLoss(loss)
        && EventIndex.Within(EventIndex.AsArray(log.ReplicationDrops), loss.At - Moment, loss.At)
            .Any(drop => drop.Author == loss.Author);

    /// <summary>Returns whether the address in a line is that of a member.</summary>
    public static bool Names(LogFacts facts, LogEvent line, int member) =>
        AddressIn(facts, line) is { } address && address == facts.Addresses.Of(member);

    /// <summary>Returns whether a line has the address of a process that may have been replaced since.</summary>
    public static bool NamedThen(LogFacts facts, LogEvent line, int member) => Names(facts, line, member)
        || (AddressIn(facts, line) is { } address && address == facts.Addresses.Of(member, line.At));

    /// <summary>Returns whether a failed attempt has gone to a primary that runs, and that nobody flags.</summary>
    public static bool IsOfUnflagged(LogFacts facts, LogEvent attempt)
    {
        var address = AddressIn(facts, attempt);
        var move = facts.By(attempt.Author)
            .LastOf(found => found.Kind == LogEventKind.AddressChanged && facts.AddressOf(found) == address);
        var loss = ReplicaCauses.FindLastingLoss(facts, attempt.Author);
        return address is not null && (move?.Subject ?? facts.Addresses.NodeAt(address)) is { } primary
            && !facts.OutagesOf(primary).Any() && !facts.By(primary).Any(found => found.IsCrash)
            && (move is not null || facts.Log.Members[primary].Last > loss?.At + MaxAttempt)
            && !facts.By(primary, loss?.At - MaxAttempt ?? attempt.At, facts.End).Any(OwnLines.IsStartOrStop);
    }

    /// <summary>Returns the node that a replica takes for its primary in a line with an address; or null.</summary>
    /// <remarks>It goes on to dial the address at which it knows its primary, whoever has that by now.</remarks>
    public static int? FindFollowed(LogFacts facts, LogEvent request)
    {
        var address = facts.AddressOf(request);
        var same = facts.By(request.Author, TimeSpan.MinValue, request.At).LatestFirst()
            .SkipWhile(found => found != request)
            .Where(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Identified)
            .TakeWhile(found => found.Kind == LogEventKind.Following && found.Address == request.Address);
        var first = same.LastOrNull() ?? request;
        return FindMoved(facts, first, request)
            ?? FindOwner(facts, first)
            ?? facts.Addresses.FindUnmoved(address)
            ?? facts.Within(request.At - Moment, request.At + Moment)
                .FirstOf(found => found.Kind == LogEventKind.ReplicaConnected && HadAddress(found.Author))?.Author;

        // A node that has restarted writes no address. It has kept its old one if it gets that request.
        bool HadAddress(int member) => facts.Log.OwnHosts.LastOf(found => found.Author == member) is { } own
            && facts.Addresses.Of(member, own.At) == address;
    }

    /// <summary>Returns a lasting replication with an unflagged node after the end of its log; or null.</summary>
    /// <remarks>A process that is started by hand does not write to the journal of its unit.</remarks>
    public static LogEvent? FindAfterLog(LogFacts facts, int member)
    {
        if (facts.Log.Program.ReportsProbes || facts.Log.Members[member].Last is not { } end
            || facts.OutagesOf(member).Any(outage => outage.IsOpen)
            || (facts.Addresses.Of(member) ?? FindClosedAt(facts, end)) is not { } address)
        {
            return null;
        }

        var last = facts.Within(end + Closing, facts.End).LastOf(found =>
            (IsLoss(found) || found.Kind is LogEventKind.ReplicaConnected or LogEventKind.Synchronized)
            && AddressIn(facts, found) == address);

        // Another node can have got the address.
        return last is { } line && !IsLoss(line)
            && !facts.Within(end, line.At).Any(found => found.Kind == LogEventKind.Started)
            && !facts.TakenAddresses.Exists(taken => taken.Primary == member && taken.Change.At > end) ? line : null;
    }

    /// <summary>Names a replica whose last attempt to connect has no result; null if there is none.</summary>
    /// <remarks>A connection that a firewall drops leaves no line until repl-timeout, by default a minute.</remarks>
    public static string? DescribeOpenAttempt(LogFacts facts)
    {
        var attempts =
            from member in facts.Authors
            from request in facts.By(member).Where(found => found.Kind == LogEventKind.Following).TakeLast(1)
            where !facts.Log.PrimaryReplies.Any(reply => reply.Author == member && reply.At >= request.At)
            where !facts.By(member, request.At, facts.End).Any(found => OwnLines.IsStartOrStop(found)
                || found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Reset)
            select request;
        return attempts.LastOrNull() is not { } open ? null
            : $"{facts.NameOf(open.Author)} began to connect to its primary at {facts.TimeOf(open.At)}, and no known "
                + "line shows an answer. Unless the logs were copied in that moment, check master_link_status there, "
                + "and whether the port of the primary is open.";
    }

    /// <summary>Returns whether a replica has lost a primary once, and the next has just answered it.</summary>
    public static bool AwaitsCopy(LogFacts facts, int member) =>
        ReplicaCauses.FindLastingLoss(facts, member) is { } loss && facts.End - loss.At <= MaxCopyDelay
        && facts.Log.PrimaryReplies.Any(reply => reply.Author == member && reply.At >= loss.At)
        && facts.By(member, loss.At, facts.End).Count(found => found.Kind == LogEventKind.Following) == 1;

    /// <summary>Returns whether a line can show the end of a member: it has no other reason or address.</summary>
    public static bool CanBeAbout(LogFacts facts, LogEvent line, int member)
    {
        if (line.Author == member || IsClosedByAuthor(facts.Log, line))
        {
            return false;
        }

        if (AddressIn(facts, line) is not { } address)
        {
            return true;
        }

        var last = facts.Addresses.Of(member);
        var then = facts.Addresses.Of(member, line.At);
        if (last is not null && (last == address || then is not null || !facts.Addresses.HasMoved(member)))
        {
            return last == address || then == address;
        }

        return facts.Addresses.FindUnmoved(address) is null && !HasOtherHost(facts.Log, facts.By(member), address);
    }

    /// <summary>Returns whether the last process of a node has written another host than that of an address.</summary>
    /// <param name="log">The log.</param>
    /// <param name="written">The events that the node has written.</param>
    /// <param name="address">An address with a port.</param>
    public static bool HasOtherHost(ClusterLog log, IEnumerable<LogEvent> written, string address) =>
        (written.LastOf(found => found.Kind == LogEventKind.Started) ?? written.FirstOrNull()) is { } start
        && log.OwnHosts.LastOf(found => found.Author == start.Author && found.At >= start.At) is { Address: >= 0 } own
        && log.Addresses[own.Address] is var host && host != LogAddress.Host(address) && !LogAddress.IsLocal(host);

    /// <summary>Tells of the last time that a replica got no connection for a while; null if none had.</summary>
    public static string? DescribeRepaired(LogFacts facts) => FindBreaks(facts).MaxBy(same => same[^1].At) is { } last
        ? $"Nobody was flagged as failed, but {DescribeBreak(facts, last)} No known line shows a restart: check the "
            + "firewalls, and add the log of that primary if it is missing."
        : null;

    /// <summary>Returns the last such times that are over, and that no other incident can explain.</summary>
    public static List<LikelyCause> FindRepaired(LogFacts facts, List<LikelyCause> incidents)
    {
        return
        [
            .. FindBreaks(facts).Where(same => IsOver(same[^1]) && !incidents.Exists(one => IsNear(one, same)))
                .OrderBy(same => same[^1].At).TakeLast(MaxTold).Select(same => ToIncident(facts, same)),
        ];

        bool IsOver(LogEvent failure) =>
            facts.Next(failure.Author, LogEventKind.Synchronized, failure.At)?.At - failure.At <= 2 * MaxAttempt;

        bool IsNear(LikelyCause incident, List<LogEvent> failures) => CanCause(incident, failures[^1])
            && incident.Period.From <= failures[^1].At + MaxAttempt && !(incident.Period.Until < failures[0].At);

        // An address of no known node can be one that a member of the incident has announced by mistake.
        bool CanCause(LikelyCause incident, LogEvent failure) => incident.Members.Count == 0
            || AddressIn(facts, failure) is not { } address || facts.Addresses.NodeAt(address) is not { } primary
            || incident.Members.Contains(primary) || incident.Members.Contains(failure.Author);
    }

    private static bool IsLoss(LogEvent found) => found.Kind is LogEventKind.PrimaryLost or LogEventKind.ReplicaLost;

    private static string? FindClosedAt(LogFacts facts, TimeSpan at)
    {
        var losses = facts.Within(at - Closing, at + Closing).Where(IsLoss);
        return losses.Select(loss => AddressIn(facts, loss)).Distinct().ToList() is [var only] ? only : null;
    }

    // The times in which a replica got no connection, unless the start or the end of a process explains them.
    private static IEnumerable<List<LogEvent>> FindBreaks(LogFacts facts) => facts.Authors
        .SelectMany(member => LogFacts.Split(facts.By(member)
            .Where(found => found.Kind is LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable), MaxAttempt))
        .Where(same => same[^1].At - same[0].At >= MaxAttempt)
        .Where(same => !facts.Within(same[0].At - MaxAttempt, same[^1].At + MaxAttempt).Any(OwnLines.IsStartOrStop));

    private static LikelyCause ToIncident(LogFacts facts, List<LogEvent> failures)
    {
        var last = failures[^1];
        var address = AddressIn(facts, last);
        var node = address is not null && facts.Addresses.NodeAt(address) is { } primary
            ? $" ({facts.NameOf(primary)})" : "";
        var place = address is null ? "" : $" at {address}{node}";
        return new LikelyCause(FaultKind.Unknown, [last.Author])
        {
            Title = $"{facts.NameOf(last.Author)} could not connect to its primary{place}, and did not replicate "
                + "meanwhile. Clients may not have reached that port either.",
            Advice = "Check the firewalls between the two at that time. If the log of the primary is missing, add it: "
                + "a restart causes the same lines.",
            From = failures[0].At,
            To = last.At,
            Period = new(failures[0].At, facts.Next(last.Author, LogEventKind.Synchronized, last.At)?.At),
            For = [new("It says so itself.", facts.LinesOf(failures))],
        };
    }

    private static string DescribeBreak(LogFacts facts, List<LogEvent> failures) =>
        $"{facts.NameOf(failures[0].Author)} could not connect to its primary "
        + $"{facts.Between(failures[0].At, failures[^1].At)}, and did not replicate meanwhile.";

    /// <summary>Returns the address of the other end of a replication; null if no line has it.</summary>
    public static string? AddressIn(LogFacts facts, LogEvent line)
    {
        var named = line.Kind switch
        {
            LogEventKind.ReplicaLost or LogEventKind.ReplicaConnected => line,
            LogEventKind.Synchronized => facts.By(line.Author, TimeSpan.MinValue, line.At).LastOf(IsAttempt),
            LogEventKind.PrimaryLost => facts.By(line.Author, line.At, line.At + Moment).FirstOf(IsAttempt),
            _ => facts.By(line.Author, line.At - MaxAttempt, line.At).LastOf(IsAttempt),
        };
        return named is { Address: >= 0 } found ? facts.AddressOf(found) : null;

        static bool IsAttempt(LogEvent found) => found.Kind == LogEventKind.Following;
    }

    // After a restart, a replica dials a saved address. Another node can have moved there while it was down.
    private static int? FindOwner(LogFacts facts, LogEvent request)
    {
        var before = facts.By(request.Author, TimeSpan.MinValue, request.At).TakeWhile(one => one != request).ToList();
        var isSaved = before.LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Resumed
            or LogEventKind.Mentioned)?.Kind == LogEventKind.Resumed;
        var isKnown = before.Exists(one => one.Kind == LogEventKind.AddressChanged && one.Address == request.Address);
        return isSaved && !isKnown ? null : facts.Addresses.NodeAt(facts.AddressOf(request), request.At);
    }

    // Two nodes can swap their addresses. A replica turns to the new one of its primary as soon as it learns it.
    private static int? FindMoved(LogFacts facts, LogEvent first, LogEvent last) => facts
        .By(first.Author, first.At - Moment / 10, last.At)
        .LastOf(move => move.Kind == LogEventKind.AddressChanged && move.Address == first.Address
            && move.Subject != first.Author && facts.TakenAddresses.TrueForAll(one => one.Change != move)
            && facts.By(first.Author, move.At, move.At + Moment / 10).SkipWhile(found => found != move).Skip(1)
                .FirstOrNull() is { Kind: LogEventKind.Following } next && next.Address == move.Address)?.Subject;
}
