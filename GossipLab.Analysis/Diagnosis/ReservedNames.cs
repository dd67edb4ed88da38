namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds agents that the catalog refuses, because their name belongs to another node ID. The gossip accepts them, so
/// the old entry stays healthy and keeps the name.
/// </summary>
internal static class ReservedNames
{
    private const int MaxAgents = 8;
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Burst = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Applying = TimeSpan.FromSeconds(5);

    /// <summary>Returns an incident for each such agent.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => FindRefusals(facts)
        .GroupBy(found => found.Subject).Take(MaxAgents).Select(same => Describe(facts, same.Key, [.. same]));

    /// <summary>Returns a conflict of names without its doubt, if both agents have run at the same time.</summary>
    public static LikelyCause WithNamesake(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.NameConflict, Members: [var member] }
            || Namesakes.Of(facts.Log, member) is not { } namesake)
        {
            return cause;
        }

        var last = cause.Problems.LastOf(found => found.Kind == LogEventKind.AddressConflict)?.At ?? cause.To;
        var end = FindEnd(facts, namesake, last);
        if (namesake.TookOver is { } at)
        {
            return cause with
            {
                Title = $"Two addresses claimed the name {facts.NameOf(member)}: the agent of the log {namesake.Log} "
                    + $"had been accepted under it at {facts.TimeOf(at)}, and the first one came back after that.",
                Advice = $"{(end is null ? "" : "If it recurs: ")}Keep the agent of the log {namesake.Log} running: "
                    + "the others list it. Stop the first one, or give it a name of its own and an empty data folder.",
                To = last,
                Period = cause.Period with { Until = end, LastSeen = last },
            };
        }

        var title = $"Two addresses claimed the name {facts.NameOf(member)}: the agent of the log {namesake.Log} "
            + "started under it, while the first one ran on.";
        if (end is null && FindAcceptance(facts, member, last) is { } join)
        {
            return cause with
            {
                Title = $"{title} That one has gone since, and the others list the name at {facts.AddressOf(join)}.",
                Advice = "If the first agent was to be replaced, nothing is left to do. Otherwise find out why it "
                    + "ended, and give it another name before you start it.",
                To = last,
                Period = new IncidentPeriod(cause.Period.From, join.At),
            };
        }

        return cause with
        {
            Title = title,
            Advice = $"{(end is null ? "" : "If it recurs: ")}{AdviseNamesake(namesake.Log)}",
            To = last,
            Period = cause.Period with { Until = end, LastSeen = last },
        };
    }

    // The others remember the old name of an agent for some time.
    private static TimeSpan? FindEnd(LogFacts facts, Namesake namesake, TimeSpan lastConflict) =>
        namesake.Renamed switch
        {
            { } renamed when renamed > lastConflict => renamed,
            { } renamed when lastConflict - renamed <= Starting && facts.End - lastConflict > Starting / 2 =>
                lastConflict,
            _ => null,
        };

    // The others accept another address for a name only after its member has failed or left.
    private static LogEvent? FindAcceptance(LogFacts facts, int member, TimeSpan lastConflict)
    {
        var joins = facts.About(member).Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })
            .Where(found => found.Author != member && facts.Log.Members[found.Author].Namesake is null).ToList();
        return joins.LastOf(join => join.At <= lastConflict) is { } first && joins[^1].Address != first.Address
            ? joins.FirstOf(join => join.At > lastConflict && join.Address != first.Address) : null;
    }

    private static string AdviseNamesake(string log) =>
        $"Give the agent of the log {log} a name of its own, and start it again. If its data folder is a copy of "
        + "that of the other, move it aside first: with the same node id, it can take the place of the original.";

    // An agent tells it best itself. A server that starts repeats old refusals, as it applies the log of Raft.
    private static IEnumerable<LogEvent> FindRefusals(LogFacts facts)
    {
        var own = facts.Log.Side.Of(LogEventKind.NameTaken);
        var told = own.Select(found => found.Subject).ToHashSet();
        told.UnionWith(own.DistinctBy(found => found.Subject).Select(found => FindOwner(facts, found)).OfType<int>());
        return own.Concat(facts.Log.Side.Of(LogEventKind.NameRefused).Where(found => !told.Contains(found.Subject)
            && !IsRepeated(facts, found) && !IsAppliedAlone(facts, found) && !IsInBurst(facts, found)));
    }

    // The attempts of an agent are seconds apart. A server that catches up applies them within milliseconds.
    private static bool IsInBurst(LogFacts facts, LogEvent refusal) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.NameRefused), refusal.At - Burst, refusal.At + Burst)
        .Where(found => found.Author == refusal.Author).CountBy(found => found.Subject).Any(same => same.Value > 1);

    // A majority applies a new entry within a moment. A server that catches up applies old ones alone.
    private static bool IsAppliedAlone(LogFacts facts, LogEvent refusal) =>
        facts.Servers.Count >= RaftServers.UsualMinimum
        && facts.Servers.TrueForAll(server => server == refusal.Author
            || (facts.Log.Members[server].First < refusal.At - Applying && !IsAway(facts, server)))
        && EventIndex.Within(facts.Log.Side.Of(LogEventKind.NameRefused), refusal.At - Applying, refusal.At + Applying)
            .All(found => found.Author == refusal.Author);

    // A log without its start is named after its file. The servers tell the name under which its agent runs.
    private static int? FindOwner(LogFacts facts, LogEvent own)
    {
        var names = EventIndex.Within(facts.Log.Side.Of(LogEventKind.NameRefused), own.At - Moment, own.At + Moment)
            .Select(found => found.Subject).Distinct().ToList();
        return names is [var owner]
            && (Namesakes.Of(facts.Log, owner) is not null || facts.Log.Members[owner].Last > own.At - Starting
                || (facts.Log.Members[owner].HasLog && facts.HasAddressConflict(owner)))
            && facts.Log.Side.Of(LogEventKind.NameTaken).All(found => found.Subject != owner) ? owner : null;
    }

    // Without a leader, it applies that log only after the next election. A tail can lack its start.
    private static bool IsRepeated(LogFacts facts, LogEvent refusal)
    {
        var start = facts.By(refusal.Author, TimeSpan.MinValue, refusal.At)
            .LastOf(one => one.Kind == LogEventKind.Started);
        var elections = facts.Log.Elections.Where(one => one.IsElection && !(one.At <= start?.At));

        // A recovery with peers.json applies it before the line that counts as the start.
        var isRecovery = facts.Log.Side.Of(LogEventKind.PeersRecovered)
            .Any(found => found.Author == refusal.Author && (found.At - refusal.At).Duration() <= Starting);
        return isRecovery || refusal.At - start?.At <= Starting
            || (start is null ? elections : elections.Take(1)).Any(one => (refusal.At - one.At).Duration() <= Applying);
    }

    private static LikelyCause Describe(LogFacts facts, int agent, List<LogEvent> refusals)
    {
        var name = facts.NameOf(agent);
        var last = refusals[^1].At;
        var accepted = facts.Log.Side.Of(LogEventKind.Registered).FirstOf(one => one.Author == agent && one.At > last);
        var left = facts.About(agent, last, facts.End).FirstOf(found => found.Kind == LogEventKind.Left);
        var attempts = refusals.CountBy(found => found.Author).Max(count => count.Value);

        // Only its restart shows that the agent with the old ID is gone.
        var condition = facts.HasAddressConflict(agent) || facts.Restarts.All(start => start.Author != agent)
            ? "If two agents run under this name, rename the newer one. Otherwise: " : "";
        var hasEnded = facts.Next(agent, LogEventKind.Started, last + Applying) is not null
            || facts.OutagesOf(agent).Any(outage => outage.IsOpen && outage.From > last);
        if (hasEnded && (accepted ?? left) is null)
        {
            condition = $"Only if that recurs while {name} runs: {condition}";
        }
        else if ((accepted ?? left) is null)
        {
            condition = $"The refusal concerns only the catalog. If {name} still logs that refusal: {condition}";
        }

        var missing = facts.Servers.FindAll(server => server != agent && IsAway(facts, server));
        if (facts.Servers.Contains(agent) && facts.Servers.Count == RaftServers.UsualMinimum && missing.Count > 0
            && (accepted ?? left) is null)
        {
            condition = $"First bring back {facts.NamesOf(missing)}: a further leave can cost the quorum. {condition}";
        }

        var cause = new LikelyCause(FaultKind.Rejected, [agent])
        {
            Title = $"The servers refused to register {name} and its services: the name is reserved for another node "
                + "ID, as after the loss of the data directory.",
            Advice = $"{condition}Let {name} leave (consul leave), and start it again once \"consul catalog nodes\" "
                + "no longer lists it. Of servers, take one at a time, and check first that the others have a leader "
                + "and all vote. The leave of the leader stops writes until the next election, and a return can cause "
                + "one. A client can also be started with the ID that has reserved the name (-node-id).",
            IsStated = true,
            From = refusals[0].At,
            To = last,
            Period = new IncidentPeriod(refusals[0].At, (accepted ?? left)?.At) { LastSeen = last },
            For = [new($"{LogFacts.Count(attempts, "attempt")} failed.", facts.LinesOf(refusals))],
        };
        if (facts.Log.Members[agent].Namesake is { } namesake && !(namesake.Renamed < refusals[0].At))
        {
            return OfNamesake(cause, name, namesake.Name);
        }

        return refusals[0].Kind == LogEventKind.NameTaken && FindOwner(facts, refusals[0]) is { } owner
            ? OfNamesake(cause, name, facts.NameOf(owner)) : cause;
    }

    private static LikelyCause OfNamesake(LikelyCause cause, string log, string name) => cause with
    {
        Title = $"The servers refused to register the agent of the log {log} and its services: it runs under the name "
            + $"{name}, which another agent has.",
        Advice = AdviseNamesake(log),
    };

    private static bool IsAway(LogFacts facts, int server) => OwnLines.FindFinalShutdown(facts, server) is not null
        || facts.OutagesOf(server).Any(outage => outage is { IsOpen: true, First.IsSecondPool: false }
            && Onsets.HasCredibleWitness(facts, outage) && !IsOnlyOfClients(facts, outage));

    // A client that the servers have forgotten misses all of them, also the one that reports the refusal.
    private static bool IsOnlyOfClients(LogFacts facts, LogOutage outage) => !outage.Listers.Overlaps(facts.Servers)
        && facts.Servers.TrueForAll(server =>
            facts.OutagesOf(server).Any(other => other.IsOpen && other.Listers.IsSupersetOf(outage.Listers)));
}
