using GossipLab.Core.Protocol;

namespace GossipLab.UserNodes;

/// <summary>Starts the processes of user code. Its owner makes one call at a time, to it or to its nodes.</summary>
public interface INodeHost : IDisposable
{
    /// <summary>Creates a process. It runs from its first turn on, which also reports an error of the start.</summary>
    /// <param name="node">The node that it runs on.</param>
    /// <param name="seed">The seed of its random numbers.</param>
    IRunningNode Start(NodeId node, uint seed);
}
