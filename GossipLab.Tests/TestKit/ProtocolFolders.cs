using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Tests.TestKit;

/// <summary>Finds the source files of the protocols of the catalog.</summary>
internal static class ProtocolFolders
{
    /// <summary>Returns the folder of a protocol's node, from the root of the repository.</summary>
    public static string Of(ProtocolDefinition protocol)
    {
        var options = new GossipNodeOptions { MembershipKind = protocol };
        var node = protocol.CreateNode(new NodeContext(new NodeId(0), options, new StaticRoster(1), default));
        var steps = $"{node.GetType().Namespace}".Split('.');
        return string.Join('/', [$"{steps[0]}.{steps[1]}", .. steps[2..]]);
    }
}
