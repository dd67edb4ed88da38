using GossipLab.Core.Protocol;
using GossipLab.Simulation.Links;

namespace GossipLab.Simulation.Causes;

/// <summary>What lies between a node and those that hold the newest value: a partition, or partial views.</summary>
internal sealed class ValueGap
{
    private readonly NodeId _node;
    private readonly LinkCensus? _views;
    private readonly List<NodeId> _holders;
    private readonly Outage? _partition;
    private readonly bool _isPartitioned;
    private readonly bool _isUnlinked;

    /// <summary>Looks at the cluster at the time of the question.</summary>
    /// <param name="inquiry">The repeated run.</param>
    /// <param name="machines">The faults of its machines.</param>
    public ValueGap(Inquiry inquiry, MachineFaultHistory machines)
    {
        var cluster = inquiry.Cluster;
        _node = inquiry.Question.Node;
        _views = cluster.ViewLinks;
        _holders =
        [
            .. from index in Enumerable.Range(0, cluster.NodeCount)
               let node = new NodeId(index)
               where cluster.Condition(node).IsUp
               where cluster.Node(node).Store.Current.Generation >= cluster.Census.Newest
               select node,
        ];
        if (_holders.Count == 0 || !cluster.Condition(_node).IsUp)
        {
            return;
        }

        var partitions = Outages.Of(inquiry.Record.Commands, machines)
            .FindAll(outage => outage.Machine is null && _holders.TrueForAll(one => outage.Separates(one, _node)));
        var present = partitions.FindLast(outage => outage.Covers(inquiry.At));
        var groups = _views?.FindComponents();
        _isPartitioned = present is not null;
        _isUnlinked = groups is not null && !_holders.Exists(holder => groups[holder.Index] == groups[_node.Index]);
        _partition = present ?? partitions.FindLast(_ => _isUnlinked);
    }

    /// <summary>Whether the value cannot reach the node as things stand.</summary>
    public bool IsSeparated => _isPartitioned || _isUnlinked;

    /// <summary>The run without the partition, if one is named.</summary>
    public IReadOnlyList<RunChange> Removals => _partition is null ? [] : [RunChange.Without(_partition.Command)];

    /// <summary>Returns the gap in whole sentences; empty if there is none, and no partial views either.</summary>
    public string Describe()
    {
        var unlinked = $"no chain of links connects {_node} to a node that has the value.";
        return (_partition, _views) switch
        {
            ({ } partition, _) when _isPartitioned => $"Since {CausePhrases.Time(partition.From)}, a partition has "
                + $"separated {_node} from all nodes that have the value.",
            ({ } partition, _) => $"The partition ended at {CausePhrases.Time(partition.Until)}, but {unlinked}",
            _ when _isUnlinked => $"Nodes gossip only with those in their views, and {unlinked}",
            (_, { } views) => $"Nodes gossip only with those in their views. {_node} is in "
                + $"{ItemPhrases.Count(views.InDegreeOf(_node), "view")}, and {DescribeListing(views)}.",
            _ => "",
        };
    }

    private string DescribeListing(LinkCensus views) =>
        _holders.Count(holder => views.StyleOf(holder, _node) is not null) switch
        {
            0 => "no node with such a view has the value",
            1 => "one node with such a view has the value",
            var count => $"{CausePhrases.Number(count)} nodes with such a view have the value",
        };
}
