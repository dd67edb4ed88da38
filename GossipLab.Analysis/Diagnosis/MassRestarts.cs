namespace GossipLab.Analysis.Diagnosis;

/// <summary>Describes processes that ended at about the same time. The advice depends on how they ended.</summary>
internal static class MassRestarts
{
    public const string Common = "Look for what they have in common: a machine, a zone, or a deployment at that time.";
    private const string NoShutdown = "No shutdown comes before these starts: a crash, a kill or a loss of power.";

    /// <summary>Returns the incident of ends that are all of one kind.</summary>
    public static LikelyCause Describe(LogFacts facts, List<ProcessEnd> ends, int[] members, string verb)
    {
        var raft = !facts.Log.Program.ReportsProbes ? ""
            : " Where servers use Raft, do not let them leave for a restart if that removes them from its peers.";
        var inTurn = $"members one after the other, and wait until each is listed as alive.{raft}";
        var (how, advice) = ends[0].Kind switch
        {
            EndKind.Stopped or EndKind.StoppedOrHung => ("", Common),
            EndKind.Restarted when ends.Exists(end => facts.Starts.MayHideShutdown(end.Restart)) =>
                ($" {StoppedProcesses.LateLog}", $"{Common} If it was planned, restart {inTurn}"),
            EndKind.Restarted => ($" {NoShutdown}", Common),
            _ => ("", $"If the cluster has to serve meanwhile, restart {inTurn}"),
        };
        return new LikelyCause(FaultKind.MassRestart, members)
        {
            Title = $"{members.Length} members {verb} at about the same time: {facts.NamesOf(members)}.{how}",
            Advice = advice,
        };
    }
}
