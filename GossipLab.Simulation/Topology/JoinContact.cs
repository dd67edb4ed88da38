using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Topology;

/// <summary>A node that asks another one at time zero to join the cluster.</summary>
/// <param name="Node">The node that joins.</param>
/// <param name="Contact">The node that it asks.</param>
public readonly record struct JoinContact(NodeId Node, NodeId Contact);
