using GossipLab.Core.Settings;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <summary>
/// How a node learns which other members exist: from a fixed list, by SWIM, or by a protocol that the simulator adds.
/// Each kind is one object.
/// </summary>
public class MembershipKind
{
    /// <summary>Creates a kind.</summary>
    /// <param name="name">The name in files and links: lowercase words with dashes.</param>
    /// <param name="label">The name in forms.</param>
    protected MembershipKind(string name, string label)
    {
        Name = name;
        Label = label;
    }

    /// <summary>From a fixed list. No member is ever considered dead.</summary>
    public static MembershipKind Static { get; } = new("static", "static list") { DetectsFailures = false };

    /// <summary>By SWIM with Lifeguard, as in memberlist.</summary>
    public static MembershipKind Swim { get; } = new("swim", "SWIM");

    /// <summary>The name in scenario files, links and sweeps.</summary>
    public string Name { get; }

    /// <summary>The name in forms.</summary>
    public string Label { get; }

    /// <summary>Whether the nodes are <see cref="Membership.IFailureDetector"/>s. Default true.</summary>
    public bool DetectsFailures { get; init; } = true;

    /// <summary>
    /// Whether the writes of clients go to the protocol, so that it runs alone. Default false: the value spreads by
    /// gossip beside it.
    /// </summary>
    public bool HandlesWrites { get; init; }

    /// <summary>Whether <see cref="GossipNode"/> itself implements the kind. Real nodes run only these.</summary>
    public bool IsBuiltIn => this == Static || this == Swim;

    /// <summary>Returns whether a setting of the membership has an effect with this kind.</summary>
    /// <param name="setting">One of <see cref="Membership.MembershipSettings.All"/>.</param>
    public virtual bool Uses(RunSetting setting) => this == Swim;

    /// <summary>Returns whether writes go to the protocol. Default <see cref="HandlesWrites"/>.</summary>
    /// <param name="options">The settings of the run.</param>
    public virtual bool HandlesWritesWith(GossipNodeOptions options) => HandlesWrites;

    /// <summary>Returns where the value is kept. Default <see cref="ValueStorage.DiskOfEveryNode"/>.</summary>
    /// <param name="options">The settings of the run.</param>
    public virtual ValueStorage StorageWith(GossipNodeOptions options) => ValueStorage.DiskOfEveryNode;

    /// <summary>Returns the name in files.</summary>
    public override string ToString() => Name;

    /// <summary>Creates the protocol's part of a node. Not called for the kinds that are built in.</summary>
    /// <param name="context">What the node is given.</param>
    public virtual INode CreateNode(NodeContext context) =>
        throw new InvalidOperationException($"{Name} is part of {nameof(GossipNode)}");
}
