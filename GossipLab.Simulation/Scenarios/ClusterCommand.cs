using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;

namespace GossipLab.Simulation.Scenarios;

/// <summary>A command that acts on a cluster from outside. Posted commands become part of the scenario.</summary>
public abstract record ClusterCommand;

/// <summary>
/// Sets the value at a node, as a client does. With a broadcast, the node publishes a new message with that value;
/// with an average, it is the node's own input.
/// </summary>
public sealed record SetValue(NodeId Node, long Value) : ClusterCommand
{
    /// <summary>The size of a broadcast message; 1 B to 16 MiB. Default null: that of the settings.</summary>
    public int? Bytes { get; init; }

    /// <summary>Whether it is one of the writes of an <see cref="ApplyLoad"/>. Default false.</summary>
    public bool IsOfLoad { get; init; }
}

/// <summary>Makes a running node ask a contact to join, as an operator does to unite two groups.</summary>
public sealed record JoinNode(NodeId Node, NodeId Contact) : ClusterCommand;

/// <summary>Limits the rate at which one node can send; see <see cref="NetworkOptions.UplinkKbit"/>.</summary>
/// <param name="Node">The node, running or not.</param>
/// <param name="Kbit">The rate in kbit/s; 0 for no limit.</param>
public sealed record SetUplink(NodeId Node, int Kbit) : ClusterCommand;

/// <summary>Gives a node the request of a client, without latency. Most protocols ignore it.</summary>
/// <param name="Node">The node that receives the request.</param>
/// <param name="Body">A JSON object with a type. The client that sends it adds a <c>msg_id</c>.</param>
public sealed record SendRequest(NodeId Node, string Body) : ClusterCommand
{
    /// <summary>The number in the request that the stage follows from node to node. Default none.</summary>
    public long? Follows { get; init; }

    /// <summary>Whether it is one of the last reads, after all faults have ended. Default false.</summary>
    public bool IsFinal { get; init; }
}

/// <summary>Ends the node's process at once (kill -9).</summary>
public sealed record KillNode(NodeId Node) : ClusterCommand;

/// <summary>
/// Restarts a stopped node, with its old disk or with an empty one. It asks the contacts that the scenario gives it, or
/// else a node that runs.
/// </summary>
public sealed record RestartNode(NodeId Node, bool KeepDisk) : ClusterCommand
{
    /// <summary>
    /// Whether the node keeps its name but gets a new address, as a restarted pod in Kubernetes; default false.
    /// Messages to the old address are lost, and members refuse the new one until the name is free
    /// (<see cref="Core.Membership.MembershipOptions.DeadNodeReclaimTime"/>).
    /// </summary>
    public bool NewAddress { get; init; }
}

/// <summary>
/// Suspends the node's whole process, as a long garbage collection or a stopped machine does. Without a duration, the
/// pause lasts until the node is resumed.
/// </summary>
public sealed record PauseNode(NodeId Node, TimeSpan? Duration) : ClusterCommand;

/// <summary>Resumes a paused node. It handles the messages and timers that waited for it at once, in order.</summary>
public sealed record ResumeNode(NodeId Node) : ClusterCommand;

/// <summary>
/// Makes the node take the given time to handle each message, one after the other. Timers stay punctual. Zero restores
/// the normal speed.
/// </summary>
public sealed record SlowNode(NodeId Node, TimeSpan Delay) : ClusterCommand;

/// <summary>Makes the node announce that it leaves; its process ends a while later.</summary>
public sealed record LeaveNode(NodeId Node) : ClusterCommand;

/// <summary>
/// Starts a new node that joins through a contact. While the contact is down, the node is alone and keeps asking.
/// </summary>
public sealed record AddNode(NodeId Contact) : ClusterCommand
{
    /// <summary>Further contacts. The node asks all of them until one answers. At most 15, default empty.</summary>
    public IReadOnlyList<NodeId> OtherContacts { get; init; } = [];

    /// <summary>All contacts of the new node.</summary>
    public IReadOnlyList<NodeId> Contacts => [Contact, .. OtherContacts];

    /// <inheritdoc/>
    public bool Equals(AddNode? other) => other is not null && Contacts.SequenceEqual(other.Contacts);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)KeyedRandom.Mix((ulong)Contact.Index << 32 | (uint)OtherContacts.Count);
}

/// <summary>
/// Creates a partition: no message passes between the nodes of one side and all others. A partition replaces an
/// existing one with the same name.
/// </summary>
public sealed record CreatePartition(string Name, IReadOnlyList<NodeId> Side) : ClusterCommand
{
    /// <inheritdoc/>
    public bool Equals(CreatePartition? other) =>
        other is not null && Name == other.Name && Side.SequenceEqual(other.Side);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)KeyedRandom.Mix((ulong)Name.Length << 32 | (uint)Side.Count);
}

/// <summary>Removes the partition with the given name.</summary>
public sealed record RemovePartition(string Name) : ClusterCommand;

/// <summary>
/// Removes all partitions, cut links, and loss, latency and uplinks of single links and nodes. Links that the scenario
/// describes return to their settings at the start.
/// </summary>
public sealed record HealNetwork : ClusterCommand;

/// <summary>Cuts a link in one direction or in both.</summary>
public sealed record CutLink(NodeId From, NodeId To, bool BothWays) : ClusterCommand;

/// <summary>Adds loss and latency to those of the network on one link. Null leaves a setting unchanged.</summary>
public sealed record SetLink(NodeId From, NodeId To, bool BothWays, Ratio? Loss, TimeSpan? ExtraLatency)
    : ClusterCommand
{
    /// <summary>Returns whether the command applies to messages from one node to another.</summary>
    internal bool Covers(NodeId sender, NodeId receiver) =>
        (From == sender && To == receiver) || (BothWays && From == receiver && To == sender);
}

/// <summary>
/// Sets the chance that a datagram from or to a node is lost, in addition to the loss of the network. Zero is normal.
/// </summary>
public sealed record SetNodeLoss(NodeId Node, Ratio Loss) : ClusterCommand;

/// <summary>Changes the loss and latency of the whole network. Null leaves a setting unchanged.</summary>
public sealed record SetNetwork(Ratio? Loss, LatencyOptions? Latency) : ClusterCommand;

/// <summary>Drops a message that is in flight.</summary>
public sealed record DropMessage(long Message) : ClusterCommand;

/// <summary>Holds a message that is in flight until a command delivers it.</summary>
public sealed record HoldMessage(long Message) : ClusterCommand;

/// <summary>Delivers a message that is in flight or held at once.</summary>
public sealed record DeliverMessage(long Message) : ClusterCommand;

/// <summary>Delivers a message that is in flight a second time, right after the first.</summary>
public sealed record DuplicateMessage(long Message) : ClusterCommand;

/// <summary>
/// Guarantees that the messages sent on a link at the time of this command arrive: random loss, partitions and cut
/// links do not affect them. Shows what would have happened if a message had not been lost.
/// </summary>
public sealed record ProtectMessage(NodeId From, NodeId To) : ClusterCommand;

/// <summary>A command with the time at which it is carried out.</summary>
/// <param name="At">
/// Time of the command. Commands with the same time keep their order and come before all other events of that time.
/// </param>
/// <param name="Command">The command to carry out.</param>
public sealed record TimedCommand(Instant At, ClusterCommand Command)
{
    /// <summary>Returns a command that is carried out some seconds after the start of the run.</summary>
    /// <param name="seconds">The time; at least 0.</param>
    /// <param name="command">The command to carry out.</param>
    public static TimedCommand AtSecond(double seconds, ClusterCommand command) =>
        new(Instant.FromMilliseconds(1_000 * seconds), command);
}
