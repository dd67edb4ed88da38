using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Links;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>The place of a node among the rows of a broadcast.</summary>
/// <param name="Row">The number of the row, 0 for the author; -1 for a node that has none.</param>
/// <param name="Parent">The node below which it stands; <see cref="NodeId.None"/> if there is none.</param>
public readonly record struct HopPlace(int Row, NodeId Parent)
{
    /// <summary>The place of a node that neither a message nor a link has reached.</summary>
    public static HopPlace None => new(-1, NodeId.None);
}

/// <summary>The rows in which the stage draws the nodes of a broadcast; immutable.</summary>
public sealed class HopRows
{
    private readonly HopPlace[] _places;
    private NodeId[]? _branches;

    private HopRows(NodeId author, HopPlace[] places)
    {
        Author = author;
        _places = places;
        Placed = places.Count(place => place.Row >= 0);
    }

    /// <summary>The node in the first row.</summary>
    public NodeId Author { get; }

    /// <summary>Number of nodes that have a row.</summary>
    public int Placed { get; }

    /// <summary>The number of the message whose hops are the rows; 0 if they are distances.</summary>
    public int Message { get; private init; }

    /// <summary>Number of nodes that this message had reached by then, besides its author.</summary>
    public int Deliveries { get; private init; }

    /// <summary>The nodes of the second row, those with the most nodes below them first.</summary>
    public IReadOnlyList<NodeId> Branches => _branches ??= SortBranches();

    /// <summary>
    /// Returns the rows by the distance from a node over strong links. Faint links count for the nodes that those do
    /// not reach.
    /// </summary>
    /// <param name="links">The links of the payload.</param>
    /// <param name="author">The node in the first row.</param>
    /// <param name="receivers">The nodes to which it has sent a message, over whatever link.</param>
    public static HopRows ByDistance(LinkCensus links, NodeId author, params IEnumerable<NodeId> receivers)
    {
        var places = new HopPlace[links.NodeCount];
        Array.Fill(places, HopPlace.None);
        places[author.Index] = new HopPlace(0, NodeId.None);
        List<NodeId> reached = [author, .. receivers.Where(links.IsRunning)];
        foreach (var receiver in reached.Skip(1))
        {
            places[receiver.Index] = new HopPlace(1, author);
        }

        Extend(takesFaint: false);
        Extend(takesFaint: true);
        return new HopRows(author, places);

        void Extend(bool takesFaint)
        {
            for (var next = 0; next < reached.Count && reached.Count < places.Length; next++)
            {
                var node = reached[next];
                foreach (var (peer, _) in links.Of(node))
                {
                    if (places[peer.Index].Row < 0 && links.IsRunning(peer)
                        && (takesFaint || StrongLinks.Leads(links, node, peer, author)))
                    {
                        places[peer.Index] = new HopPlace(places[node.Index].Row + 1, node);
                        reached.Add(peer);
                    }
                }
            }
        }
    }

    /// <summary>Returns the rows by the hops of a message. A node that it has not reached has no row.</summary>
    /// <param name="spread">The message.</param>
    /// <param name="nodes">The number of nodes.</param>
    public static HopRows ByHop(BroadcastSpread spread, int nodes)
    {
        var places = Enumerable.Range(0, nodes).Select(index => spread.ReceiptOf(new NodeId(index)) switch
        {
            null => HopPlace.None,
            { Hop: 0 } => new HopPlace(0, NodeId.None),
            { } receipt => new HopPlace(receipt.Hop, receipt.From),
        });
        return new HopRows(spread.Message.Author, [.. places])
        {
            Message = spread.Message.Number,
            Deliveries = spread.Deliveries,
        };
    }

    /// <summary>Returns the place of a node, also of one that was added later.</summary>
    public HopPlace PlaceOf(NodeId node) => node.Index < _places.Length ? _places[node.Index] : HopPlace.None;

    private NodeId[] SortBranches()
    {
        var below = new int[_places.Length];
        var nodes = Enumerable.Range(0, _places.Length);
        foreach (var node in nodes.Where(node => _places[node].Row > 1).OrderByDescending(node => _places[node].Row))
        {
            below[_places[node].Parent.Index] += below[node] + 1;
        }

        var branches = nodes.Where(node => _places[node].Row == 1).OrderByDescending(node => below[node]);
        return [.. branches.Select(node => new NodeId(node))];
    }
}
