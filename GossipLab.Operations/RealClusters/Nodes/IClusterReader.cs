using GossipLab.Core.Protocol;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Reads what the nodes of a real cluster report, and writes it to a queue of observations.</summary>
internal interface IClusterReader : IAsyncDisposable
{
    /// <summary>Returns the address at which a node listens.</summary>
    string AddressOf(NodeId id);

    /// <summary>Starts all nodes, or starts to read them if they run already. Returns immediately.</summary>
    void StartAll();
}
