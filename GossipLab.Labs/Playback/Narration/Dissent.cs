using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>The nodes that do not share a belief about a member, and what can be said about all of them.</summary>
internal sealed class Dissent
{
    private readonly IClusterFacts _facts;
    private readonly NodeId _member;
    private readonly ObservedBelief _belief;
    private readonly List<Entry> _believers = [];
    private readonly List<Entry> _others = [];

    /// <summary>Reads the present beliefs of all running nodes except the member.</summary>
    public Dissent(IClusterFacts facts, NodeId member, MemberState belief)
    {
        _facts = facts;
        _member = member;
        _belief = ObservedBeliefs.Of(belief);
        for (var index = 0; index < facts.NodeCount; index++)
        {
            var observer = new NodeId(index);
            if (observer != member && facts.BeliefOf(observer, member) is { } held)
            {
                var side = held == _belief ? _believers : _others;
                side.Add(new Entry(index, held, facts.IncarnationOf(observer, member)));
            }
        }
    }

    /// <summary>Whether there are such nodes, and none of them lists the member.</summary>
    public bool IsUnlisted => _others.Count > 0 && _others.TrueForAll(other => other.Belief == ObservedBelief.Absent);

    /// <summary>Whether one of these nodes does not list the member.</summary>
    public bool IsPartlyUnlisted => _others.Exists(other => other.Belief == ObservedBelief.Absent);

    /// <summary>Whether there are such nodes, and the belief would be new to each of them.</summary>
    public bool IsBehind
    {
        get
        {
            var newest = _believers.Max(believer => believer.Incarnation);
            return _others.Count > 0 && _others.TrueForAll(other => IsOutdated(other, newest));
        }
    }

    /// <summary>Whether there are such nodes, and each of them is paused.</summary>
    public bool IsPaused => _others.Count > 0
        && _others.TrueForAll(other => _facts.ProcessOf(new NodeId(other.Node)) == ProcessState.Paused);

    /// <summary>Whether a partition separates one of these nodes from all that hold the belief.</summary>
    public bool IsCutOff
    {
        get
        {
            var sides = _facts.PartitionSides.ToList();
            if (sides.Count == 0)
            {
                return false;
            }

            var reached = _believers.Select(GroupOf).ToHashSet();
            return _others.Exists(other => !reached.Contains(GroupOf(other)));

            string GroupOf(Entry entry) => string.Concat(sides.Select(side => side.Contains(entry.Node)));
        }
    }

    /// <summary>Number of nodes that hold the belief, and that a partition separates from the member.</summary>
    public int SeparatedBelievers => _facts.PartitionSides.Any()
        ? _believers.Count(believer => _facts.AreSeparated(new NodeId(believer.Node), _member)) : 0;

    /// <summary>Whether a node holds the belief only for an older incarnation than another that holds it.</summary>
    public bool HasOutdatedBeliever =>
        _believers.Min(believer => believer.Incarnation) < _believers.Max(believer => believer.Incarnation);

    // A node that does not list a failed member may have removed it, long after it heard of the failure.
    private bool IsOutdated(Entry other, long? newest) => other switch
    {
        { Belief: ObservedBelief.Unknown } => false,
        { Belief: ObservedBelief.Absent } => _belief == ObservedBelief.Alive,
        { Incarnation: null } => _belief == ObservedBelief.Alive || other.Belief < _belief,
        _ when other.Incarnation == newest => other.Belief < _belief,
        _ => other.Incarnation < newest,
    };

    private readonly record struct Entry(int Node, ObservedBelief Belief, long? Incarnation);
}
