using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// The nodes that lack a message at one moment, and from which links for whole messages lead to one of them. The links
/// are replayed from the record.
/// </summary>
internal sealed class CutOffGroup
{
    private readonly BroadcastMessage _message;
    private readonly LinkCensus _links;
    private readonly List<TraceEntry> _ends = [];
    private readonly ILookup<NodeId, NodeId> _senders;
    private readonly NodeId _node;

    /// <summary>Finds the group of a node.</summary>
    /// <param name="inquiry">The repeated run, which has a broadcast.</param>
    /// <param name="spread">The message.</param>
    /// <param name="node">A node that lacks it.</param>
    /// <param name="moment">The time, and the number of the first event that has not yet happened.</param>
    public CutOffGroup(Inquiry inquiry, BroadcastSpread spread, NodeId node, (Instant At, long Event) moment)
    {
        _message = spread.Message;
        _links = new LinkCensus(inquiry.Cluster.NodeCount, inquiry.Scenario.Payload?.Links ?? []);
        foreach (var entry in inquiry.Record.Between(0, moment.Event))
        {
            Replay(entry);
        }

        _node = node;
        _senders = (from index in Enumerable.Range(0, _links.NodeCount)
                    let sender = new NodeId(index)
                    where !(spread.ReceiptOf(sender)?.At < moment.At)
                    from link in _links.Of(sender)
                    where Carries(sender, link.Peer)
                    select (Sender: sender, link.Peer)).ToLookup(link => link.Peer, link => link.Sender);
        Nodes = Reaching(static (_, _) => true);
    }

    /// <summary>The members of the group.</summary>
    public HashSet<NodeId> Nodes { get; }

    /// <summary>Returns the node, and the members from which only some of the links lead to it.</summary>
    /// <param name="isUsable">Returns whether the link from a sender to a receiver counts.</param>
    public HashSet<NodeId> Reaching(Func<NodeId, NodeId, bool> isUsable)
    {
        HashSet<NodeId> reached = [_node];
        var open = new Queue<NodeId>(reached);
        while (open.TryDequeue(out var next))
        {
            foreach (var sender in _senders[next].Where(sender => isUsable(sender, next) && reached.Add(sender)))
            {
                open.Enqueue(sender);
            }
        }

        return reached;
    }

    /// <summary>
    /// Returns the last event for each link between the group and another node that no longer carries whole messages,
    /// the latest first.
    /// </summary>
    /// <param name="since">Links that ended earlier are left out.</param>
    public IEnumerable<TraceEntry> EndedLinks(Instant since) => Enumerable.Reverse(_ends)
        .Where(entry => entry.Stamp.At >= since && !Carries(entry.Stamp.Node, entry.What.Subject))
        .Where(entry => Nodes.Contains(entry.Stamp.Node) != Nodes.Contains(entry.What.Subject))
        .DistinctBy(entry => (
            Math.Min(entry.Stamp.Node.Index, entry.What.Subject.Index),
            Math.Max(entry.Stamp.Node.Index, entry.What.Subject.Index)));

    /// <summary>Returns whether a link for whole messages leads from one side of a partition to the other.</summary>
    public bool HasLinkAcross(Outage partition) => Enumerable.Range(0, _links.NodeCount)
        .Select(index => new NodeId(index))
        .Any(node => _links.Of(node).Any(link => partition.Separates(node, link.Peer) && Carries(node, link.Peer)));

    private bool Carries(NodeId node, NodeId peer) => _links.StyleOf(node, peer, _message.Author) is { IsFaint: false };

    private void Replay(TraceEntry entry)
    {
        var node = entry.Stamp.Node;
        if (entry.Command is KillNode && node.Index < _links.NodeCount)
        {
            _links.Stop(node.Index);
        }
        else if (entry is { Kind: TraceKind.Reported, What.Kind: NodeEventKind.LinkChanged }
            && ProtocolRule.IsOfPayload(entry.What.Rule))
        {
            var carried = Carries(node, entry.What.Subject);
            _links.Change(node.Index, entry.What);
            if (carried && !Carries(node, entry.What.Subject))
            {
                _ends.Add(entry);
            }
        }
    }
}
