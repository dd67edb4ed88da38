using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Observers;

/// <summary>A running member that other running members do not list as alive or suspected.</summary>
/// <param name="Node">The member that is missing.</param>
/// <param name="Observers">The running nodes that do not list the member as alive or suspected.</param>
/// <param name="Belief">What these nodes believe of the member: dead or left; null if they do not list it.</param>
/// <param name="Since">
/// The earliest time since when the member has been missing at one of them. Null if they never knew it and no command
/// tells when it was added.
/// </param>
public sealed record MissingMember(
    NodeId Node, IReadOnlyList<NodeId> Observers, MemberState? Belief, Instant? Since);

/// <summary>A member that crashed or left, and the running nodes that still believe it alive.</summary>
/// <param name="Node">The member that crashed or left.</param>
/// <param name="Observers">The running nodes that believe it alive.</param>
public sealed record GoneMember(NodeId Node, IReadOnlyList<NodeId> Observers);

/// <summary>
/// Membership of a cluster as its nodes see it: which members know each other, and which are missing, where and since
/// when.
/// </summary>
/// <param name="Groups">
/// Groups of running members. Two members that list each other as alive or suspected are in the same group. The largest
/// group comes first.
/// </param>
/// <param name="Missing">Running members that are missing at other running members, by number.</param>
/// <param name="Gone">Members that crashed or left and are believed alive by running nodes, by number.</param>
public sealed record MembersReport(
    IReadOnlyList<IReadOnlyList<NodeId>> Groups, IReadOnlyList<MissingMember> Missing,
    IReadOnlyList<GoneMember> Gone)
{
    /// <summary>
    /// Whether every running member lists all others as alive or suspected. Members that crashed or left are not
    /// considered.
    /// </summary>
    public bool IsComplete => Missing.Count == 0;

    /// <summary>
    /// Returns the report of a cluster as it is now. Null if nodes have a fixed list of members instead of beliefs.
    /// </summary>
    /// <param name="cluster">The cluster to report on.</param>
    /// <param name="beliefs">A census that has observed the cluster from its start.</param>
    public static MembersReport? Of(SimulatedCluster cluster, BeliefCensus? beliefs)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (beliefs is null || !MemberBeliefs.HasFailureDetector(cluster))
        {
            return null;
        }

        var nodes = Enumerable.Range(0, cluster.NodeCount).Select(index => new NodeId(index)).ToList();
        var members = nodes.Where(id => IsMember(cluster, id)).ToList();
        return new MembersReport(
            GroupsOf(cluster, members),
            [.. members.SelectMany(subject => MissingOf(cluster, beliefs, members, subject))],
            [.. nodes.Where(id => !IsMember(cluster, id)).Select(gone => new GoneMember(
                gone, [.. members.Where(observer => BeliefOf(cluster, observer, gone) == MemberState.Alive)]))
                .Where(gone => gone.Observers.Count > 0)]);
    }

    private static bool IsMember(SimulatedCluster cluster, NodeId id) =>
        cluster.Condition(id) is { IsUp: true, HasLeft: false };

    private static MemberState? BeliefOf(SimulatedCluster cluster, NodeId observer, NodeId subject) =>
        MemberBeliefs.StateOf(cluster.Node(observer), subject);

    private static bool Knows(SimulatedCluster cluster, NodeId observer, NodeId subject) =>
        BeliefOf(cluster, observer, subject) is MemberState.Alive or MemberState.Suspect;

    private static IEnumerable<MissingMember> MissingOf(
        SimulatedCluster cluster, BeliefCensus beliefs, List<NodeId> members, NodeId subject) =>
        members.Where(observer => observer != subject && !Knows(cluster, observer, subject))
            .GroupBy(observer => BeliefOf(cluster, observer, subject))
            .Select(same => new MissingMember(subject, [.. same], same.Key, same.Min(
                one => beliefs.MissingSince(one, subject) ?? BothSince(cluster, beliefs, one, subject))));

    // Two nodes that never knew each other have been missing at each other since both were started.
    private static Instant? BothSince(SimulatedCluster cluster, BeliefCensus beliefs, NodeId one, NodeId other)
    {
        if (StartOf(cluster, beliefs, one) is not { } first || StartOf(cluster, beliefs, other) is not { } second)
        {
            return null;
        }

        return first > second ? first : second;
    }

    private static Instant? StartOf(SimulatedCluster cluster, BeliefCensus beliefs, NodeId node)
    {
        var place = node.Index - cluster.Scenario.Nodes;
        var restarted = beliefs.StartedAt(node);
        if (place < 0 || restarted > Instant.Zero)
        {
            return restarted;
        }

        // If an add command had no effect, the commands cannot be matched to the nodes they added.
        var commands = cluster.Scenario.Commands
            .Where(timed => timed.Command is AddNode && timed.At <= cluster.Now).OrderBy(timed => timed.At).ToList();
        return commands.Count == cluster.NodeCount - cluster.Scenario.Nodes ? commands[place].At : null;
    }

    private static List<IReadOnlyList<NodeId>> GroupsOf(SimulatedCluster cluster, List<NodeId> members)
    {
        var groups = new List<IReadOnlyList<NodeId>>();
        while (members.Count > 0)
        {
            var group = new List<NodeId> { members[0] };
            members = members[1..];
            for (var place = 0; place < group.Count && members.Count > 0; place++)
            {
                var one = group[place];
                var known = members.ToLookup(other => Knows(cluster, one, other) && Knows(cluster, other, one));
                group.AddRange(known[true]);
                members = [.. known[false]];
            }

            groups.Add([.. group.OrderBy(node => node.Index)]);
        }

        return [.. groups.OrderByDescending(group => group.Count)];
    }
}
