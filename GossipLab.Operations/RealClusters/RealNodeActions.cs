using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters;

/// <summary>Validates commands for real nodes, and applies network commands to the fault settings.</summary>
internal static class RealNodeActions
{
    /// <summary>Returns null, or the reason why a command is not possible now.</summary>
    public static string? ErrorOf(ObservedCluster cluster, RealClusterOptions options, ClusterCommand command)
    {
        if (options.Kind == NodeKind.Watched)
        {
            return "these nodes were started elsewhere and can only be watched";
        }

        if (command is AddNode add && options.SpareNodes > 0)
        {
            if (cluster.NodeCount >= options.MaxNodes)
            {
                return $"this cluster has at most {options.MaxNodes} nodes";
            }

            return add.Contact.Index < 0 || add.Contact.Index >= cluster.NodeCount
                ? $"there is no {add.Contact}"
                : null;
        }

        if (CommandValidator.NodeOf(command) is { IsValid: true } id)
        {
            return id.Index >= cluster.NodeCount
                ? $"there is no {id}: nodes are n0 to n{cluster.NodeCount - 1}"
                : ErrorOfNode(cluster.Node(id), options, command);
        }

        return command switch
        {
            SetNetwork { Loss.Value: > 1 } => "loss must be 0 to 100 %",
            SetNetwork { Latency: { } latency } when latency.Base > LatencyOptions.Max =>
                "latency must be 0 to 60,000 ms",
            SetNetwork or RemovePartition or HealNetwork => null,
            CreatePartition partition
                when partition.Side.Any(node => node.Index < 0 || node.Index >= cluster.NodeCount) =>
                $"a partition can contain only n0 to n{cluster.NodeCount - 1}",
            CreatePartition partition when partition.Side.Count == 0 || partition.Side.Count >= cluster.NodeCount =>
                "a partition needs nodes on both sides",
            CreatePartition when cluster.Network.Partition.Count > 0 =>
                "real nodes can have only one partition; remove it first",
            CreatePartition => null,
            _ => "this command is available only for simulated nodes",
        };
    }

    /// <summary>Returns the network faults after a command.</summary>
    public static NetworkFaults Apply(NetworkFaults faults, ClusterCommand command) => command switch
    {
        SetNetwork change => faults with
        {
            Loss = change.Loss?.Value ?? faults.Loss,
            Latency = change.Latency?.Base ?? faults.Latency,
        },
        SetNodeLoss { Loss.IsZero: true } loss => faults with
        {
            NodeLoss = faults.NodeLoss.Where(one => one.Key != loss.Node.Index).ToDictionary(),
        },
        SetNodeLoss loss => faults with
        {
            NodeLoss = new Dictionary<int, double>(faults.NodeLoss) { [loss.Node.Index] = loss.Loss.Value },
        },
        CreatePartition partition => faults with { Partition = [.. partition.Side.Distinct().Order()] },
        RemovePartition => faults with { Partition = [] },
        HealNetwork => new NetworkFaults(),
        _ => faults,
    };

    private static string? ErrorOfNode(ClusterNode node, RealClusterOptions options, ClusterCommand command)
    {
        var isPaused = node.Process == ProcessState.Paused;
        return command switch
        {
            RestartNode => node.IsUp ? $"{node.Id} is already running" : null,
            KillNode => node.IsUp ? null : NotRunning(node.Id),
            PauseNode when options.Kind == NodeKind.InProcess =>
                "nodes in the dashboard process cannot be paused; start nodes as processes instead",
            PauseNode when !node.IsUp => NotRunning(node.Id),
            PauseNode => isPaused ? $"{node.Id} is already paused" : null,
            ResumeNode => isPaused ? null : $"{node.Id} is not paused",
            LeaveNode or SetValue when isPaused => $"{node.Id} is paused; resume it first",
            LeaveNode or SetValue => node.IsUp ? null : NotRunning(node.Id),
            SetNodeLoss { Loss.Value: > 1 } => "loss must be 0 to 100 %",
            SetNodeLoss => null,
            _ => "this command is available only for simulated nodes",
        };
    }

    private static string NotRunning(NodeId id) => $"{id} is not running; start it first";
}
