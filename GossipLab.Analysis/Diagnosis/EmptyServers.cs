namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds servers that restart without their state of Raft. They are back in the gossip at once.</summary>
internal static class EmptyServers
{
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    // A leader replaces the old ID when the server joins, and lets the new one vote 10 to 20 s later.
    private static readonly TimeSpan Replacing = TimeSpan.FromSeconds(20);

    /// <summary>Adds the loss to the incident of the restart. That is over only if a leader has acted on it.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause.Period.Until is not { } until || !Consistency.IsEnd(cause))
        {
            return cause;
        }

        var starts = facts.Restarts.Where(start => cause.Members.Contains(start.Author) && HasLostState(facts, start)
            && start.At >= cause.Period.From && start.At <= until + StartDuration).ToList();
        if (starts.Count == 0)
        {
            return cause;
        }

        var names = facts.NamesOf([.. starts.Select(start => start.Author).Distinct().Order()]);
        var title = $"{cause.Title} {names} came back without the state of Raft, as after the loss of the data "
            + "directory. Such a server has a new node ID, unless that is configured.";
        if (!facts.Vacancies.Exists(vacancy => vacancy.Election is null
            && (vacancy.SilentSince ?? vacancy.From) <= starts[^1].At + Replacing))
        {
            return cause with { Title = title };
        }

        return cause with
        {
            Title = $"{title} Only a leader with a majority can replace the old ID, and these logs end without one.",
            Advice = "Bring back the servers that still have their data. If they are no majority, recover with "
                + $"peers.json. {cause.Advice}",
            Period = cause.Period with { Until = null, LastSeen = starts[^1].At },
        };
    }

    /// <summary>Warns if all servers came back without their state, and none ran on to hand it to another.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts)
    {
        var starts = facts.Restarts.Where(start => HasLostState(facts, start)).LatestFirst()
            .DistinctBy(start => start.Author).ToList();
        int[] rest = [.. facts.Servers.Except(starts.Select(start => start.Author))];
        if (starts.Count <= rest.Length || rest.Any(server => facts.Log.Members[server].HasFile)
            || starts.Exists(start => MayHaveRunAt(facts, start, starts[^1].At)))
        {
            yield break;
        }

        if (rest.Length > 0)
        {
            yield return new DataWarning(starts, $"Data is lost unless it is still on {facts.NamesOf(rest)}: the other "
                + "servers came back without the state of Raft. Add the missing logs, and check the keys.");
            yield break;
        }

        yield return new DataWarning(starts, $"Data is lost if {facts.NamesOf(facts.Servers)} are all the servers: "
            + $"each came back without the state of Raft, {facts.Between(starts[^1].At, starts[0].At)}. They then form "
            + "a new cluster without the keys and ACLs of the old one. Restore a snapshot.");
    }

    // Without the lines of the old process, only the others show that it was away.
    private static bool MayHaveRunAt(LogFacts facts, LogEvent start, TimeSpan at) => facts.Starts.BeginsLog(start)
        ? start.At - at > StartDuration && !facts.OutagesOf(start.Author).Any(outage => outage.Contains(at))
        : facts.By(start.Author, at, start.At).Any(one => one.At < start.At);

    // A server that has never known a leader has nothing to lose. The log of a new container cannot tell that.
    private static bool HasLostState(LogFacts facts, LogEvent start) => start.Number == 0
        && facts.Log.Elections.Any(found => found.IsElection && found.At < start.At
            && (found.Author == start.Author || facts.Starts.BeginsLog(start)));
}
