using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// Applies observations to the model of the cluster. Late observations of an earlier run of a node are ignored.
/// </summary>
public static class ObservationReducer
{
    /// <summary>Applies one observation.</summary>
    public static void Apply(ObservedCluster cluster, NodeObservation heard)
    {
        switch (heard)
        {
            case MemberFound found:
                cluster.OnMemberFound(found.Node, found.Name, found.Address);
                return;
            case AgentLogOpened opened:
                cluster.Evidence.OnOpened(opened);
                return;
            case SuspicionsExplained explained:
                cluster.Evidence.OnExplained(explained);
                return;
            case AgentLogged logged when cluster.Evidence.OnLogged(logged, cluster.Names) is var (observer, what):
                cluster.OnEventReported(observer, cluster.Now, what);
                return;
        }

        if (heard.Node.Index < 0 || heard.Node.Index >= cluster.NodeCount)
        {
            return; // The member did not fit into the table.
        }

        var node = cluster.Node(heard.Node);
        if (heard.Life != node.Starts || !(node.IsUp || node.Process == ProcessState.Unknown))
        {
            return;
        }

        switch (heard)
        {
            case NodeAnswered:
                cluster.SetProcessState(node.Id, node.Process is ProcessState.Starting or ProcessState.Unknown
                    ? ProcessState.Running : node.Process);
                break;
            case NodePlaced placed:
                cluster.SetAddress(node.Id, placed.Address, placed.ProcessId);
                break;
            case NodeEnded ended:
                cluster.SetProcessState(
                    node.Id, ended.HasLeft ? ProcessState.Left : ProcessState.Ended, ReachProblem.Other(ended.Problem));
                break;
            case StreamOpened:
                cluster.OnStreamOpened(node.Id);
                break;
            case StreamLost lost when node.Starts == 0: // Nobody tells when a node that was started elsewhere ends.
                cluster.SetProcessState(node.Id, ProcessState.Unknown, lost.Why);
                break;
            case StreamLost lost:
                cluster.OnStreamLost(node.Id, lost.Why.Text);
                break;
            case StateStated stated:
                cluster.Health.OnReported(node.Id, stated.Report, cluster.Now);
                cluster.OnStateReported(node.Id, stated.Report);
                break;
            case EventReported reported:
                cluster.OnEventReported(node.Id, reported.At, reported.What);
                break;
        }
    }
}
