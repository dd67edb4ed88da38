using System.Text.Json.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>What the stage draws of a broadcast, as pieces of JSON. A frame carries those that have changed.</summary>
/// <param name="Summary">The counters and notes; one piece.</param>
/// <param name="Nodes">For each node its row, and what it has of the message.</param>
/// <param name="Links">For each node its links.</param>
public sealed record BroadcastPieces(
    IReadOnlyList<string> Summary, IReadOnlyList<string> Nodes, IReadOnlyList<string> Links);

/// <summary>Describes the shown message of a broadcast, the links and the uplinks for the stage.</summary>
/// <param name="run">The run.</param>
/// <param name="payload">Its payload, which is a broadcast.</param>
internal sealed class BroadcastPicture(LabRun run, PayloadDefinition payload)
{
    // Above these numbers only the link of each node to the one above it is sent. A link counts at both ends.
    private const int MaxNodesWithLinks = 256;
    private const int MaxLinks = 8_000;
    private const int MaxBandsOfNode = 64;
    private const byte HasMessage = 1;
    private const string Unknown = "–";

    private readonly bool _isDirected = run.Options.Node.MembershipKind is ProtocolDefinition { Links: var styles }
        && styles.Any(one => one.IsDirected);

    private (LinkCensus? Census, long Revision, NodeId Author) _linked;
    private (BroadcastCensus? Census, long Revision, HopRows? Rows, long Event, Instant At, int Waiting) _described;
    private HopRows? _distances;
    private BroadcastPieces _pieces = new([], [], []);

    // The numbers are those of the frame format.
    private enum Edge
    {
        None,
        Strong,
        Faint,
        Closed,
    }

    private ShownBroadcast Shown => run.Narration.Broadcast!.Shown; // The payload is a broadcast.

    private IEnumerable<NodeId> Nodes => run.Cluster.NodeCount > FrameBuilder.MaxWithFlights
        ? [] : Enumerable.Range(0, run.Cluster.NodeCount).Select(index => new NodeId(index));

    private bool HasAllLinks => run.Cluster.NodeCount <= MaxNodesWithLinks && Shown.Links.Count <= MaxLinks;

    /// <summary>Returns the color of a network message in a frame; null if it is not about the shown message.</summary>
    public static byte? ColorOf(BroadcastRole role) => role switch
    {
        BroadcastRole.Copy => 1,
        BroadcastRole.Duplicate => 2,
        BroadcastRole.Request => 5,
        _ => null,
    };

    public BroadcastView View() => new(payload, Shown.Number)
    {
        CopiesEach = Shown.Spread?.CopiesPerDelivery,
        LastHop = Shown.Spread?.LastHop ?? 0,
        TimeUntilAll = Shown is { IsComplete: true, Spread: { } all } ? all.LastDeliveryAt - all.Message.At : null,
        LargestBranch = Shown.Rows?.Branches.Where(Shown.Links.IsRunning).Cast<NodeId?>().FirstOrDefault(),
    };

    public NodeReceipt? ReceiptOf(NodeId node) =>
        Shown.Number > 0 ? new(Shown.Number, Shown.ReceiptOf(node), Shown.WaitOf(node)) : null;

    /// <summary>Returns the mark of a node with the fill for the message.</summary>
    public NodeMark Complete(NodeMark mark, NodeId node) =>
        Shown.Has(node) ? mark with { Fill = (byte)(mark.Fill | HasMessage) } : mark;

    /// <summary>Returns the pieces; the same lists while nothing has changed.</summary>
    public BroadcastPieces Describe()
    {
        var links = Shown.Links;
        var author = Shown.Rows?.Author ?? FindFirstAuthor();
        var hasNewLinks = _linked != (links, links.Revision, author);
        if (hasNewLinks || _distances is null)
        {
            _linked = (links, links.Revision, author);
            _distances = Shown.Rows ?? HopRows.ByDistance(links, author);
            _pieces = _pieces with { Links = [.. Nodes.Select(node => HasAllLinks ? LinksOf(node, author) : "[]")] };
        }

        var rows = Shown.Rows ?? _distances;
        var isSending = run.Cluster.BusyUplinks.Any();
        var isMoving = isSending || Shown.Waiting.Any();

        // A chunk leaves an uplink without an event.
        var sentUntil = isSending ? run.Cluster.Now : Instant.Zero;
        var present = (Shown.Census, Shown.Census.Revision, rows, isMoving ? run.Cluster.EventCount : 0, sentUntil,
            Shown.Waiting.Count());
        if (hasNewLinks || present != _described)
        {
            _described = present;
            _pieces = _pieces with { Summary = [SummaryOf(rows)], Nodes = [.. Nodes.Select(one => Of(one, rows))] };
        }

        return _pieces;
    }

    private static string ListOf(IEnumerable<int> numbers) =>
        $"[{string.Join(',', numbers.Select(number => Invariant($"{number}")))}]";

    private static string Of(MessageWait wait) => Invariant(
        $"[{wait.Peer.Index},{(wait.HasAsked ? 1 : 0)},{wait.Since.Milliseconds},{wait.Until.Milliseconds}]");

    private static JsonArray CounterOf(string? figure, string name) => new(figure ?? Unknown, name);

    // The node that will send the first message, as far as the scenario tells.
    private NodeId FindFirstAuthor()
    {
        var cluster = run.Cluster;
        var planned = cluster.Scenario.Commands.Select(timed => timed.Command).OfType<SetValue>()
            .Select(set => set.Node).Where(node => node.Index < cluster.NodeCount);
        var all = Enumerable.Range(0, cluster.NodeCount).Select(index => new NodeId(index));
        return planned.Concat(all).FirstOrDefault(node => cluster.Condition(node).IsUp, new NodeId(0));
    }

    private string LinksOf(NodeId node, NodeId author)
    {
        var peers = Shown.Links.Of(node).Select(link => link.Peer).Where(peer => !HasDropped(peer, node))
            .ToLookup(peer => StrongLinks.Leads(Shown.Links, node, peer, author), peer => peer.Index);
        return $"[{ListOf(peers[true])},{ListOf(peers[false])}]";
    }

    // A paused or cut-off node still keeps such a link, but no message can come over it.
    private bool HasDropped(NodeId peer, NodeId node) =>
        !_isDirected && Shown.Links.IsRunning(peer) && Shown.Links.StyleOf(peer, node) is null;

    private string SummaryOf(HopRows rows)
    {
        var view = View();
        var have = $"{Quantity.Of(Shown.Informed)} of {Quantity.Of(Shown.Census.Running)}";
        var rowNote = NoteOf(rows);
        var hasLastHop = view.LastHop > 0 && rowNote.Length == 0;
        var fullest = run.Cluster.BusyUplinks.OrderByDescending(QueuedBytesOf).FirstOrDefault(NodeId.None);
        return new JsonObject
        {
            ["counters"] = new JsonArray(
                view.Message == 0
                    ? CounterOf(null, "have it") : CounterOf(have, $"have {BroadcastSentences.NameOf(view.Message)}"),
                CounterOf(view.CopiesEach is { } copies ? Quantity.Copies(copies) : null, "copies each"),
                CounterOf(hasLastHop ? Quantity.Of(view.LastHop) : null, "last hop"),
                CounterOf(view.TimeUntilAll is { } time ? Quantity.Of(time) : null, "until all")),
            ["rowNote"] = rowNote,
            ["hasRowNames"] = Nodes.All(node => IsInRowOfHop(node, rows)),
            ["request"] = Shown.RequestName,
            ["hasAllLinks"] = HasAllLinks,
            ["uplinkNode"] = fullest.Index,
            ["uplinkText"] = fullest.IsValid && Shown.TransferTime is not null
                ? $"{Quantity.Size(QueuedBytesOf(fullest))} to send" : "",
        }.ToJsonString();
    }

    // Until a message is done, the rows are not its hops, and its last hop would seem to contradict them.
    private string NoteOf(HopRows rows) => rows.Message switch
    {
        0 => "rows by distance",
        var message when message != Shown.Number => $"rows of {BroadcastSentences.NameOf(message)}",
        _ => rows.Deliveries == Shown.Spread?.Deliveries ? "" : "earlier rows",
    };

    private bool IsInRowOfHop(NodeId node, HopRows rows) =>
        Shown.ReceiptOf(node) is not { } receipt || receipt.Hop == rows.PlaceOf(node).Row;

    private long QueuedBytesOf(NodeId node) =>
        run.Cluster.UplinkOf(node).Sum(transfer => (long)transfer.Bytes - transfer.SentBytes);

    private string Of(NodeId node, HopRows rows)
    {
        var (row, parent) = rows.PlaceOf(node);
        var receipt = Shown.ReceiptOf(node);
        var from = receipt is { Hop: > 0, From: var sender } ? sender : NodeId.None;
        var edge = (int)EdgeOf(parent, node, rows.Author);
        var wait = Shown.WaitOf(node) is { } waiting ? Of(waiting) : "0";
        var asked = Shown.Spread?.CameOnRequest(node) == true ? 1 : 0;
        var fromEdge = (int)EdgeOf(from, node, rows.Author);
        var copies = receipt?.Copies ?? 0;
        return Invariant(
            $"[{row},{parent.Index},{edge},{from.Index},{copies},{wait},{UplinkOf(node)},{asked},{fromEdge}]");
    }

    private Edge EdgeOf(NodeId parent, NodeId node, NodeId author)
    {
        if (!parent.IsValid)
        {
            return Edge.None;
        }

        return (Shown.Links.StyleOf(parent, node, author), Shown.Links.StyleOf(node, parent, author)) switch
        {
            (null, _) => Edge.Closed,
            ({ IsFaint: false }, _) or (_, { IsFaint: false }) => Edge.Strong,
            _ => Edge.Faint,
        };
    }

    // A full bar is a copy for each link of the author. Small messages leave too fast for a bar or a band.
    private string UplinkOf(NodeId node)
    {
        if (Shown is not { TransferTime: not null, Spread.Message: var message } || QueuedBytesOf(node) == 0)
        {
            return "0";
        }

        var full = (double)message.Bytes * Math.Max(1, Shown.Links.Of(message.Author).Count);
        var level = (int)Math.Min(100, Math.Ceiling(100 * QueuedBytesOf(node) / full));
        var bands = run.Cluster.UplinkOf(node).Where(transfer => Shown.IsCopy(transfer.Message)).Take(MaxBandsOfNode)
            .Select(transfer => ListOf([transfer.To.Index, (int)(100L * transfer.SentBytes / transfer.Bytes)]));
        return Invariant($"[{level},[{string.Join(',', bands)}]]");
    }
}
