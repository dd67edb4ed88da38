using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Controls the nodes of a cluster that this server started.</summary>
internal interface INodeFleet : IClusterReader
{
    /// <summary>The file with the token that clients need for a set.</summary>
    string TokenFile { get; }

    /// <summary>Starts the next spare node, which joins through a contact.</summary>
    void Add(NodeId id, NodeId contact);

    /// <summary>Asks a node for its value.</summary>
    /// <returns>The value; null if the node does not answer with one.</returns>
    Task<long?> ReadValueAsync(NodeId id);

    /// <summary>Starts a node again after its previous process has ended.</summary>
    void Start(NodeId id, int life, bool keepsData);

    /// <summary>Kills a node immediately.</summary>
    void Kill(NodeId id);

    /// <summary>Pauses a node.</summary>
    /// <returns>Null, or the reason why the node cannot be paused.</returns>
    Refusal? Pause(NodeId id);

    /// <summary>Resumes a paused node.</summary>
    void Resume(NodeId id);

    /// <summary>Asks a node to leave the cluster and exit.</summary>
    void Leave(NodeId id);

    /// <summary>Sets the value of a node.</summary>
    /// <returns>Null, or the reason why the value was not set.</returns>
    Task<Refusal?> SetValueAsync(NodeId id, long value);

    /// <summary>Applies the injected network faults to all nodes.</summary>
    /// <returns>Null, or the error of the first node that could not be configured.</returns>
    Task<Refusal?> ApplyNetworkFaultsAsync(NetworkFaults faults);
}

/// <summary>The settings for starting the nodes of one cluster.</summary>
/// <param name="ClusterId">The id of the cluster.</param>
/// <param name="Options">The settings of the nodes.</param>
/// <param name="BornAt">The moment from which the cluster's time is counted.</param>
internal sealed record FleetOptions(string ClusterId, RealClusterOptions Options, DateTimeOffset BornAt);
