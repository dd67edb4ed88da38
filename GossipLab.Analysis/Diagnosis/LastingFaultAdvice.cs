namespace GossipLab.Analysis.Diagnosis;

/// <summary>Adds the steps that hold for each fault that lasts, whichever rule has found it.</summary>
internal static class LastingFaultAdvice
{
    private const string KeepMajority =
        "Until that is repaired, stop no server that still works: writes need a majority of the servers.";

    private const string BringBack = "If most servers are down, bring them back with their data, first the one that "
        + "ran last. Do not start empty ones in their place: see the guide \"Watching a running cluster\" on a "
        + "recovery.";

    /// <summary>Returns an incident with these steps at the end of its advice.</summary>
    public static LikelyCause Complete(LogFacts facts, LikelyCause incident, EndState state)
    {
        var step = incident switch
        {
            { Affected: [] } => null,
            _ when IsOfServerThatRuns(facts, incident) => KeepMajority,
            _ when IsOfMissingMajority(facts, incident, state) => BringBack,
            _ when IsEndOfClients(facts, incident) => AdviseStart(facts, incident, ""),
            _ when IsEndOfSpareNodes(facts, incident, state) =>
                AdviseStart(facts, incident, " A node that returns with its nodes.conf then runs as a replica."),
            _ => null,
        };
        return step is null ? incident : incident with { Advice = AdviceSteps.Join(incident.Advice, step) };
    }

    private static string AdviseStart(LogFacts facts, LikelyCause incident, string result) =>
        $"Then start {facts.NamesOf(incident.Affected)} again, unless the end was intended.{result}";

    // The advice on an end, a freeze, a full disk and the port of Raft depends on the quorum, and says so itself.
    private static bool IsOfServerThatRuns(LogFacts facts, LikelyCause incident) =>
        incident.Kind is FaultKind.TlsMismatch or FaultKind.OpenFileLimit or FaultKind.KeyMismatch
            or FaultKind.Rejected or FaultKind.SendRefused or FaultKind.FaultyLink or FaultKind.PartialPartition
            or FaultKind.BlockedTcp
        && incident.Affected.Any(facts.Servers.Contains) && facts.Servers.Except(incident.Affected).Any();

    // The logs of machines that are gone cannot be added.
    private static bool IsOfMissingMajority(LogFacts facts, LikelyCause incident, EndState state)
    {
        var missing = state.Absent.Where(one => one.Kind is Absence.ListedAsFailed or Absence.Removed)
            .Where(one => !facts.Log.Members[one.Member].HasFile).Select(one => one.Member)
            .Intersect(facts.Servers).ToList();
        return incident.Kind == FaultKind.Unknown && incident.Affected.Any(missing.Contains)
            && 2 * missing.Count > facts.Servers.Count && facts.Servers.Count >= RaftServers.UsualMinimum;
    }

    // The start of a server with old data can do harm, so a member counts only if it cannot be one.
    private static bool IsEndOfClients(LogFacts facts, LikelyCause incident) =>
        HasOnlyQuestion(incident) && facts.Log.Program.ReportsProbes && facts.AreAllServersKnown
        && !incident.Affected.Any(facts.Servers.Contains);

    // Their shards have primaries that run, so their start overwrites no keys but their own.
    private static bool IsEndOfSpareNodes(LogFacts facts, LikelyCause incident, EndState state) =>
        HasOnlyQuestion(incident) && facts.Log.Program.HasReplicas && !state.MayLackMembers
        && facts.DataWarnings.TrueForAll(loss => loss is { Extent: LossExtent.Writes, HasRescue: false })
        && !facts.Log.ForgetRequests.Any(request => request.At >= incident.Period.From)
        && incident.Affected.All(member => state.Absent.Any(one =>
            one.Member == member && one.Kind == Absence.Down && HasRunningPrimary(facts, one, state)));

    private static bool HasOnlyQuestion(LikelyCause incident) =>
        incident is { Kind: FaultKind.StoppedProcess, Advice: StoppedProcesses.Advice };

    private static bool HasRunningPrimary(LogFacts facts, AbsentMember node, EndState state)
    {
        var primary = ReplicaCauses.IsPrimary(facts, node.Member)
            ? StaleReplicas.FindSuccessor(facts, node) : StaleReplicas.FindPrimary(facts, node.Member, facts.End);
        return primary is { } member && facts.Log.Members[member].HasLog && ReplicaCauses.IsPrimary(facts, member)
            && state.Absent.All(one => one.Member != member)
            && !facts.About(member, node.Since.At, facts.End).Any(one => one.Kind == LogEventKind.PossiblyFailing);
    }
}
