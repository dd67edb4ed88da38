using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation;

/// <content>Addresses of nodes that restarted at a new one. Every other node keeps its first address.</content>
public sealed partial class SimulatedCluster
{
    private bool _hasMovedNodes;

    private LossReason? FindObstacle(NodeId from, NodeId to, MessageKind kind) =>
        _hasMovedNodes && !kind.IsAnswer() && UsesOldAddress(from, _nodes.FindMachine(to.Index))
            ? LossReason.OldAddress : Network.Obstacle(from, to);

    // A node sends to the address in its member table. Contacts are found by name, and the name service returns the old
    // address for a while.
    private bool UsesOldAddress(NodeId from, SimulatedNode? receiver)
    {
        if (receiver is not { Moves: > 0 })
        {
            return false;
        }

        var swim = _nodes.ProcessOf(from.Index).Swim;
        var known = swim is null || swim.IsAsking(receiver.Id) ? default : swim.AddressOf(receiver.Id);
        return known == default
            ? Now < receiver.MovedAt + _scenario.Network.DnsDelay
            : known != NodeAddress.Of(receiver.Id, receiver.Moves);
    }
}
