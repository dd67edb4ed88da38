using GossipLab.Core.Protocol;

namespace GossipLab.Web.RealClusters.Watching;

/// <summary>The complete state that a node reported at one moment.</summary>
/// <param name="Value">The value of the node; null while the node does not know it.</param>
/// <param name="Incarnation">The node's own incarnation.</param>
/// <param name="Health">The node's local health score; null if it was not reported.</param>
/// <param name="Members">The members that the node lists. It does not know any other node.</param>
public sealed record NodeReport(
    VersionedValue? Value, uint? Incarnation, int? Health, IReadOnlyList<MemberReport> Members)
{
    /// <summary>The version of the node's program or protocol; null if it is unknown.</summary>
    public string? Version { get; init; }

    /// <summary>The data center or rack of the node; null if it is unknown.</summary>
    public string? Zone { get; init; }

    /// <summary>Members that the node lists as alive at another address than the one at which they answer.</summary>
    public IReadOnlyList<(NodeId Member, string Address)> OtherAddresses { get; init; } = [];
}

/// <summary>The belief of a node about a member.</summary>
public readonly record struct MemberReport(NodeId Subject, MemberState State, uint Incarnation);
