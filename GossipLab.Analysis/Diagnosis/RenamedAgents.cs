namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds an agent that was started under a new name at the address of one that had ended. The old name then fails for
/// good, and a start under it finds its ports in use. Seen with Consul 1.7.3.
/// </summary>
internal static class RenamedAgents
{
    private const int MaxTold = 3;

    // The old name is missed only when it is next probed.
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(10);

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
        var first = facts.About(other).FirstOrNull();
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
        select $"{facts.NameOf(start.Value.Subject)} has had the address of {facts.NameOf(absent.Member)} since "
            + $"{facts.TimeOf(start.Value.At)}, and may be the same agent under a new name.").Take(MaxTold);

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
        var vote = !facts.AllServers.Contains(start.Subject) ? "" : $" Check that Raft lists {newName} as a voter: "
            + "the removal of the old name takes its vote too if both have the same node id.";
        return incident with
        {
            Advice = $"If {name} now runs as {newName}, do not start it a second time.{vote} If these are two agents: "
                + incident.Advice,
        };
    }
}
