namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds clients that stay apart after all servers have left and returned. Nobody reconnects to a member that has left,
/// a server that has left forgets the others, and a client joins only at its start. Seen with Consul 1.7.3.
/// </summary>
internal static class OrphanedClients
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);

    /// <summary>Returns one cause for all such clients; none if there are none.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts)
    {
        if (facts.Log.IsFiltered || facts.Servers.Count == 0)
        {
            yield break;
        }

        var leaves = facts.Authors.Except(facts.Servers).Select(client => FindLastLeave(facts, client))
            .OfType<LogEvent>().ToList();
        var since = leaves.Max(leave => (TimeSpan?)leave.At);
        if (facts.Restarts.FirstOf(start => facts.Servers.Contains(start.Author) && start.At > since) is not { } back)
        {
            yield break;
        }

        // A client without a server writes only about every 30 s.
        int[] clients =
            [.. leaves.Select(leave => leave.Author).Where(client => facts.Log.Members[client].Last > back.At)];
        if (!clients.Any(client => facts.Log.Members[client].Last > back.At + Settling))
        {
            yield break;
        }

        var names = facts.NamesOf(clients);
        yield return new LikelyCause(FaultKind.NeverJoined, clients)
        {
            Title = $"{names} saw all servers leave, and no known line shows a join after their return at "
                + $"{facts.TimeOf(back.At)}.",
            Advice = $"{AdviseOnLastLeader(facts)}Tell {names} to join a server, or restart {names}. Nobody "
                + "reconnects to a member that has left. Leave the servers as they are if they have a leader.",
            IsStated = true,
            From = back.At,
            To = facts.End,
            Period = new IncidentPeriod(back.At, Until: null),
            For = [new("The last word on each server is its leave.", facts.LinesOf(leaves))],
        };
    }

    // Each leave removes a voter, so the last leader can be the only one.
    private static string AdviseOnLastLeader(LogFacts facts) => facts.Vacancies is [.., { Election: null } vacancy]
        && OwnLines.FindFinalShutdown(facts, vacancy.Leader) is not null
            ? $"First start {facts.NameOf(vacancy.Leader)}: it led last, and servers that left before it have no "
                + "vote.\n"
            : "";

    // Returns null unless the process has seen every server leave, and none since.
    private static LogEvent? FindLastLeave(LogFacts facts, int client)
    {
        var last = facts.Servers.ConvertAll(server => facts.By(client)
            .LastOf(found => OwnLines.IsStartOrStop(found) || (found.Subject == server && IsChange(found))));
        return last.TrueForAll(line => line?.Kind == LogEventKind.Left) ? last.MaxBy(line => line?.At) : null;

        static bool IsChange(LogEvent found) =>
            found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left;
    }
}
