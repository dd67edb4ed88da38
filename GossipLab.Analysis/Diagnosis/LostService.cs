namespace GossipLab.Analysis.Diagnosis;

/// <summary>Says what the members that are missing at the end mean for the clients of the cluster.</summary>
internal static class LostService
{
    private const int MaxListed = 3;
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    /// <summary>Withdraws the all-clear for shutdowns if the logs end without a leader or a server.</summary>
    public static List<LikelyCause> Amend(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        if (!facts.Log.Program.ReportsProbes || !causes.Exists(cause => cause.Kind == FaultKind.Shutdown)
            || InterruptionSearch.FindReported(facts, state).All(one => one.Until is not null))
        {
            return causes;
        }

        const string Advice = "Even if you planned the shutdown, members found no leader or no server, and no known "
            + "line ends that. Check that a majority of the servers runs: writes need it.";
        return causes.ConvertAll(cause => cause.Kind == FaultKind.Shutdown ? cause with { Advice = Advice } : cause);
    }

    /// <summary>Returns sentences for the primaries that are down, with neither a failover nor a refusal.</summary>
    public static IEnumerable<string> DescribeUnservedSlots(LogFacts facts, EndState state) => state.Absent
        .Where(one => one is { Kind: Absence.Down, AsOf: null } && ReplicaCauses.IsPrimary(facts, one.Member))
        .Where(one => HasNoSequel(facts, one)).Take(MaxListed).Select(one => DescribeSlots(facts, one.Member));

    // A vote for a replica mentions it.
    private static bool HasNoSequel(LogFacts facts, AbsentMember primary) =>
        facts.About(primary.Member, primary.Since.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed)
        && !facts.Authors.Any(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
        && !facts.Within(primary.Since.At - MaxDetection, facts.End).Any(found => found.Author != primary.Member
            && (found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned || MajorityLosses.IsRefusal(found)));

    private static string DescribeSlots(LogFacts facts, int primary)
    {
        var last = facts.By(primary)
            .LastOf(found => found.Kind is LogEventKind.ReplicaLost or LogEventKind.ReplicaConnected);
        var loss = last?.Kind == LogEventKind.ReplicaLost ? " that had lost a replica" : "";
        return $"{facts.NameOf(primary)} was a primary{loss}, and no known line shows a failover: its slots, if it has "
            + "any, are not served while it is down, unless a replica whose log is missing has taken over. With "
            + "cluster-require-full-coverage no, the others do not report that.";
    }
}
