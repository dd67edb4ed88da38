using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>The life of a member. It only moves forward, so a merge takes the later status.</summary>
internal enum AkkaStatus : byte
{
    Unknown,
    Joining,
    Up,
    Leaving,
    Exiting,
    Down,
    Removed,
}

/// <summary>The newest process of a node that the cluster knows.</summary>
internal readonly record struct AkkaMember(long Uid, AkkaStatus Status);

/// <summary>One process has found another one unreachable. Only the observer can take it back.</summary>
internal readonly record struct ReachabilityRecord(NodeId Observer, long ObserverUid, NodeId Subject, long SubjectUid);

/// <summary>The immutable state that the members gossip: members, reachability and a vector clock.</summary>
internal sealed class MembershipState
{
    private readonly AkkaMember[] _members;
    private readonly bool[] _isUnreachable;

    private MembershipState(AkkaMember[] members, int[] clock, IEnumerable<ReachabilityRecord> records)
    {
        _members = members;
        Clock = clock;
        Current = [.. Enumerable.Range(0, members.Length).Select(place => new NodeId(place))
            .Where(node => IsMember(node))];
        Records = [.. records.Where(record =>
            IsMember(record.Observer, record.ObserverUid) && IsMember(record.Subject, record.SubjectUid))];
        _isUnreachable = new bool[members.Length];
        foreach (var record in Records.Where(record => this[record.Observer].Status != AkkaStatus.Down))
        {
            _isUnreachable[record.Subject.Index] = true;
        }
    }

    public static MembershipState Empty { get; } = new([], [], []);

    /// <summary>By number, how often a node has changed the state.</summary>
    public int[] Clock { get; }

    /// <summary>The members that were not removed, lowest address first.</summary>
    public NodeId[] Current { get; }

    public ReachabilityRecord[] Records { get; }

    public int Count => Current.Length;

    public int PlaceCount => _members.Length;

    public AkkaMember this[NodeId node] => (uint)node.Index < (uint)_members.Length ? _members[node.Index] : default;

    /// <summary>Returns a state in which nodes are up that all started at one time.</summary>
    public static MembershipState Formed(ReadOnlySpan<NodeId> nodes, long uid)
    {
        var members = new AkkaMember[nodes[^1].Index + 1];
        foreach (var node in nodes)
        {
            members[node.Index] = new(uid, AkkaStatus.Up);
        }

        return new(members, new int[members.Length], []);
    }

    public bool IsMember(NodeId node) => this[node].Status is not (AkkaStatus.Unknown or AkkaStatus.Removed);

    public bool IsMember(NodeId node, long uid) => IsMember(node) && this[node].Uid == uid;

    /// <summary>Returns whether any observer that is not down has found a member unreachable.</summary>
    public bool IsUnreachable(NodeId node) => node.Index < _isUnreachable.Length && _isUnreachable[node.Index];

    /// <summary>Returns the members that one observer has found unreachable.</summary>
    public NodeId[] UnreachableFrom(NodeId observer) =>
        [.. Records.Where(record => record.Observer == observer).Select(record => record.Subject)];

    /// <summary>Returns whether a node is the reachable member with the lowest address, in its own view.</summary>
    public bool IsLeader(NodeId node) => node == Array.Find(Current, member =>
        this[member].Status is AkkaStatus.Up or AkkaStatus.Leaving && (member == node || !IsUnreachable(member)))
        && this[node].Status is AkkaStatus.Up or AkkaStatus.Leaving;

    /// <summary>Returns whether this state has a change that another one lacks.</summary>
    public bool IsAheadOf(MembershipState other)
    {
        for (var place = 0; place < Clock.Length; place++)
        {
            if (Clock[place] > other.ChangesOf(place))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the next version, in which a node has changed members.</summary>
    public MembershipState With(NodeId author, params IReadOnlyList<(NodeId Node, AkkaMember Member)> changes)
    {
        var members = _members.ToArray();
        Array.Resize(ref members, Math.Max(members.Length, changes.Max(change => change.Node.Index) + 1));
        foreach (var (node, member) in changes)
        {
            members[node.Index] = member;
        }

        return new(members, ClockAfter(author, members.Length), Records);
    }

    /// <summary>Returns the next version, in which an observer has replaced its records.</summary>
    public MembershipState WithUnreachable(NodeId observer, IEnumerable<NodeId> subjects) => new(
        _members,
        ClockAfter(observer, _members.Length),
        Records.Where(record => record.Observer != observer).Concat(subjects.Select(
            subject => new ReachabilityRecord(observer, this[observer].Uid, subject, this[subject].Uid))));

    /// <summary>Returns the state with the changes of both. The order of the two does not matter.</summary>
    public MembershipState Merge(MembershipState other)
    {
        var places = Enumerable.Range(0, Math.Max(PlaceCount, other.PlaceCount)).ToArray();
        var members = Array.ConvertAll(places, place => Later(this[new NodeId(place)], other[new NodeId(place)]));
        var clock = Array.ConvertAll(places, place => Math.Max(ChangesOf(place), other.ChangesOf(place)));
        bool IsOtherNewer(NodeId observer) => other.ChangesOf(observer.Index) > ChangesOf(observer.Index);
        return new(members, clock, Records.Where(record => !IsOtherNewer(record.Observer))
            .Concat(other.Records.Where(record => IsOtherNewer(record.Observer))));
    }

    private static AkkaMember Later(AkkaMember first, AkkaMember second) =>
        first.Uid > second.Uid || (first.Uid == second.Uid && first.Status > second.Status) ? first : second;

    private int ChangesOf(int place) => place < Clock.Length ? Clock[place] : 0;

    private int[] ClockAfter(NodeId author, int length)
    {
        var clock = new int[length];
        Clock.CopyTo(clock, 0);
        clock[author.Index]++;
        return clock;
    }
}
