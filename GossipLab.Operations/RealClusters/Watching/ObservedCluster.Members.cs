using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters.Watching;

/// <content>The members of a watched cluster: their names, and those that join later.</content>
public sealed partial class ObservedCluster
{
    private MemberNames? _names;
    private HashSet<NodeId> _doubted = [];
    private IReadOnlyList<MemberReading> _readings = [];

    /// <summary>The names that the cluster gives its members.</summary>
    public MemberNames Names => _names ??= new MemberNames(
        _nodes.Exists(node => node.Name is not null) ? _nodes.Select(node => node.Name ?? "") : []);

    /// <summary>What the logs of agents say about the members.</summary>
    public AgentEvidence Evidence { get; } = new();

    /// <summary>Refutations, versions and addresses, as the members report them.</summary>
    public ClusterHealth Health { get; } = new();

    /// <summary>When the members of a watched cluster stopped to answer and returned.</summary>
    public OutageHistory Outages { get; } = new();

    /// <summary>Records the present problems of a watched cluster, which decide whose removals count.</summary>
    public void SetProblems(IEnumerable<MemberProblem> problems) =>
        _doubted = [.. problems.Where(problem => problem.CountsRemovals).Select(problem => problem.Member)];

    /// <summary>Records what the verdict knows of the members of a watched cluster, in the order of the ids.</summary>
    public void SetReadings(IReadOnlyList<MemberReading> readings) => _readings = readings;

    /// <summary>Returns what the verdict knows of a member; null if it has no reading of this one.</summary>
    public MemberReading? FindReading(NodeId id) =>
        _readings.ElementAtOrDefault(id.Index) is { } reading && reading.Name == Names.FullOf(id) ? reading : null;

    /// <summary>
    /// Returns the number of others that list a member as left or not at all; 0 if it joins, or has left on purpose.
    /// </summary>
    public int CountRemovals(NodeId id)
    {
        var others = Beliefs.CountsOf(id);
        return _doubted.Contains(id) ? others.Left + others.Absent : 0;
    }

    /// <summary>Adds a member that joined a watched cluster. It gets a new number, or that of a gone member.</summary>
    public void OnMemberFound(NodeId id, string name, string address)
    {
        if (id.Index == _nodes.Count && id.Index < MaxMembers)
        {
            _nodes.Add(new ClusterNode(id) { Process = ProcessState.Unknown, Address = address });
            Beliefs.AddNode();
            SetName(id, name);
        }
        else if (IsMember(id))
        {
            Change(new ClusterNode(id) { Process = ProcessState.Unknown, Address = address });
            Beliefs.Clear(id);
            Evidence.Forget(id);
            SetName(id, name);
            foreach (var observer in _nodes.Where(node => node.IsObserved))
            {
                Beliefs.Set(observer.Id, id, ObservedBelief.Absent, 0, Now);
            }
        }
    }

    /// <summary>Adds a node that this server starts now.</summary>
    /// <returns>The id of the node: the next free one.</returns>
    public NodeId AddNode()
    {
        var id = new NodeId(_nodes.Count);
        _nodes.Add(new ClusterNode(id));
        Beliefs.AddNode();
        SetProcessState(id, ProcessState.Starting);
        return id;
    }

    /// <summary>Records the name that the cluster gives a node; null if it has only a number.</summary>
    public void SetName(NodeId id, string? name)
    {
        if (name is not null)
        {
            Change(Node(id) with { Name = name });
            _names = null;
        }
    }

    private void NoteOutage(ClusterNode before, ClusterNode node, ReachProblem? problem)
    {
        if (problem?.Kind == ReachProblemKind.ErrorReply)
        {
            return; // The process runs, as one does that only needs another password.
        }

        if (before.Process == ProcessState.Running && node is { Process: ProcessState.Unknown, Starts: 0 })
        {
            // Connections to a paused process are accepted, but not answered.
            ClusterCommand cause = problem?.Kind switch
            {
                _ when Beliefs.CountsOf(node.Id).Left > 0 => new LeaveNode(node.Id),
                ReachProblemKind.TimedOut => new PauseNode(node.Id, null),
                _ => new KillNode(node.Id),
            };
            Outages.OnLost(before.LastObservedAt ?? Now, cause);
        }
        else if (before.Process == ProcessState.Unknown && node is { Process: ProcessState.Running, Starts: 0 })
        {
            Outages.OnReturned(node.Id, Now);
        }
    }
}
