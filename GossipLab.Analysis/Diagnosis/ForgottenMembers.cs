namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds verdicts of members that a new process has never met. Servers that all start without their data know only each
/// other. They refute the suspicions of their old clients, but do not gossip to them. Seen with Consul 1.7.3.
/// </summary>
internal static class ForgottenMembers
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    /// <summary>Returns one cause for all restarted servers that only forgotten members list as failed.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Log.IsFiltered)
        {
            return null;
        }

        var outages = facts.Outages.Where(outage => IsOfForgotten(facts, outage)).ToList();
        if (outages.Count == 0)
        {
            return null;
        }

        int[] members = [.. outages.Select(outage => outage.Member).Distinct().Order()];
        var names = facts.NamesOf(members);
        var forgotten = facts.NamesOf([.. outages.SelectMany(outage => outage.Listers).Distinct().Order()]);
        var cause = new LikelyCause(FaultKind.NeverJoined, members)
        {
            Title = $"{names} had restarted without data, and no longer knew {forgotten}. So the "
                + $"verdict of {forgotten} does not show that a process has ended.",
            Advice = "Ask a server for its members and its leader before you restart one. If it lacks a client, tell "
                + "that one to join it. Clients also try that by themselves, every 30 s.",
            IsStated = true,
            For = [facts.Cite("Only members that the new processes had not met report a failure.", IsOfOutage)],
            Against = [new("If all restarted members have ended again, the lines are the same.", [])],
        };
        return new Explanation(cause, IsOfOutage);

        bool IsOfOutage(LogEvent found) => !found.IsSecondPool && found.Author != found.Subject
            && outages.Exists(outage => outage.Member == found.Subject && outage.Contains(found.At));
    }

    private static bool IsOfForgotten(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsListed: true, IsRefusing: false, IsListening: false, First.IsSecondPool: false }
            || (!outage.IsOpen && outage.End - outage.From < Moment)
            || FindStart(facts, outage.Member, outage) is not { } start
            || start.At > outage.From || !EmptyServers.HasLostState(facts, start))
        {
            return false;
        }

        var met = facts.By(outage.Member, start.At, outage.To)
            .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })
            .Select(found => found.Subject).Except([outage.Member]).ToHashSet();
        var hasRefuted = facts.Within(start.At, outage.To).Any(found => found.Kind == LogEventKind.Refutation
            && (found.Author == outage.Member || met.Contains(found.Author)));
        return met.Count > 0 && hasRefuted && !met.Overlaps(outage.Listers) && !met.Overlaps(outage.Accusers)
            && met.All(other => !facts.Log.Members[other].HasLog || FindStart(facts, other, outage) is not null);
    }

    private static LogEvent? FindStart(LogFacts facts, int member, LogOutage outage) => facts.Restarts
        .LastOf(start => start.Author == member && start.At <= outage.To && outage.From - start.At <= MaxDetection);
}
