namespace GossipLab.Analysis.Diagnosis;

/// <summary>A new machine often gets the address of the one that it replaces. The time tells which is meant.</summary>
internal static class ReusedAddresses
{
    // A member that is replaced at once is declared failed only after its successor has joined.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(20);

    /// <summary>Returns the log with the lines about such an address tied to the member that had it then.</summary>
    public static ClusterLog Resolve(ClusterLog log)
    {
        var byHost = log.Members.Index()
            .SelectMany(one => one.Item.Addresses.Select(address => (Host: LogAddress.Host(address), one.Index)))
            .Distinct().ToLookup(one => one.Host, one => one.Index);
        var shared = log.Members.Index().Where(one => one.Item.IsAddress && !LogAddress.IsLocal(one.Item.Name))
            .ToLookup(one => LogAddress.Host(one.Item.Name), one => one.Index)
            .Where(same => byHost[same.Key].Count() > 1).ToList();
        if (shared.Count == 0)
        {
            return log;
        }

        var listings = new EventIndex(log, found => found.Subject, found => found.IsAnnouncement && !found.IsReconnect);
        var owners = (
            from same in shared
            let inTurn = FindOwners(log, listings, same.Key, byHost[same.Key])
            where inTurn.Count > 1
            from address in same
            select (address, inTurn)).ToDictionary();
        var clients = log.Events.Where(found => found.Kind == LogEventKind.Joined)
            .Where(found => DemotedServers.IsOfClient(log, found))
            .Select(found => found.Author).Except(log.Events.Where(one => one.IsSecondPool).Select(one => one.Subject))
            .ToHashSet();
        var starts = Array.FindAll(EventIndex.AsArray(log.Events), found => found.Author == found.Subject
            && found is { Kind: LogEventKind.Joined, Address: >= 0, IsSecondPool: false }
            && !clients.Contains(found.Author));
        return log with { Events = log.Events.Select(WithOwner).ToArray() };

        // Raft goes on to dial a server whose address a client has got.
        LogEvent WithOwner(LogEvent found)
        {
            if (!owners.TryGetValue(found.Subject, out var inTurn))
            {
                return found with { Subject = FindSwapped(log, starts, found) ?? found.Subject };
            }

            var isForServer = found.Kind is LogEventKind.RaftRefused or LogEventKind.RaftTimeout
                or LogEventKind.RequestRefused or LogEventKind.RequestTimeout;
            var owner = inTurn.LastOf(one => one.At <= found.At && !(isForServer && clients.Contains(one.Subject)));
            return found with { Subject = (owner ?? inTurn[0]).Subject };
        }
    }

    /// <summary>Names the sender of packets, which tell only an address, as the subject of a sentence.</summary>
    public static string NameSender(LogFacts facts, int member, TimeSpan at)
    {
        var last = facts.About(member, TimeSpan.MinValue, at).LastOf(one => one.IsAnnouncement && !one.IsReconnect);
        var isGone = last is { Kind: not LogEventKind.Joined } gone && at - gone.At > ProblemPeriod.Pause
            && !(facts.Log.Members[member].Last >= at);
        return isGone ? $"{facts.NameOf(member)}, or a new member at its former address," : facts.NameOf(member);
    }

    // Members that swap their addresses have no turns. But a leader adds a server where it has last started.
    private static int? FindSwapped(ClusterLog log, LogEvent[] starts, LogEvent change)
    {
        if (change.Kind is not (LogEventKind.NonVoterAdded or LogEventKind.VoterAdded)
            || log.Members[change.Subject] is not { IsAddress: true, Name: var address })
        {
            return null;
        }

        var there = starts.Where(start => start.At <= change.At).GroupBy(start => start.Author)
            .Where(own => LogAddress.Host(log.Addresses[own.Last().Address]) == LogAddress.Host(address));
        return there.ToList() is [var only] ? only.Key : null;
    }

    // Returns the first line of each member at a host; none unless each had failed or left before the next came.
    private static List<LogEvent> FindOwners(ClusterLog log, EventIndex listings, string host, IEnumerable<int> members)
    {
        var tenures = members.Select(member => listings.Of(member, TimeSpan.MinValue, TimeSpan.MaxValue)
                .Where(found => !found.IsSecondPool && LogAddress.Host(log.Addresses[found.Address]) == host).ToList())
            .Where(lines => lines.Count > 0).OrderBy(lines => lines[0].At).ToList();
        var areInTurn = tenures.Zip(tenures.Skip(1)).All(pair => IsGoneBefore(pair.First, pair.Second[0]));
        return areInTurn ? tenures.ConvertAll(lines => lines[0]) : [];

        bool IsGoneBefore(List<LogEvent> lines, LogEvent next)
        {
            var hasEnded = log.Members[lines[0].Subject].Last < next.At;
            var limit = hasEnded ? next.At + MaxDetection : next.At;
            return next.Kind == LogEventKind.Joined && lines.LatestFirst()
                .TakeWhile(found => found.Kind != LogEventKind.Joined).Any(gone => gone.At < limit);
        }
    }
}
