using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Links;

namespace GossipLab.Views.Stage;

/// <summary>The texts about the messages of a broadcast.</summary>
internal static class BroadcastText
{
    public const string Subject = "Message";
    public const string QuickSend = "Send a message";
    public const string Send = "Send message";
    public const string Axis = "Nodes that have the shown message:";

    public static string SendFrom(string node) => $"Send from {node}";

    public static string KillHint(NodeId node) =>
        $"Kills {node}, which has the most nodes below it. To choose one, click it on the stage.";

    /// <summary>Returns what a node has of the message: <c>got message 2 from n8 at hop 3, 4 copies</c>.</summary>
    public static string Of(NodeReceipt node)
    {
        var message = $"message {Quantity.Of(node.Message)}";
        return node switch
        {
            { Receipt.Hop: 0 } => $"sent {message}",
            { Receipt: var (_, from, hop, copies) } =>
                $"got {message} from {from} at hop {Quantity.Of(hop)}, {Quantity.Of(copies, "copy", "copies")}",
            { Wait: { HasAsked: true, Peer: var peer } } => $"asks {peer} for {message}",
            { Wait.Peer: var peer } => $"heard of {message} from {peer}, and waits",
            _ => $"lacks {message}",
        };
    }

    /// <summary>Returns the entries of the legend. A phone shows only the first ones.</summary>
    public static IEnumerable<LegendEntry> Legend(BroadcastView broadcast) =>
    [
        new("a", "has it", StageFilter.OfSlot(1)), new("waits", "waits"), new("answer", "got on request"),
        new("closed-link", "closed link"), new("band", "part sent"), new("uplink", "uplink queue"),
        new("loose-copy", $"first copy, no {broadcast.Payload.Links[0].Name} now"),
        new("copies", "copies got"), new("rim", "got duplicates"), new("first-copy", "first copy"),
        .. broadcast.Payload.Links.DistinctBy(style => style.IsFaint).Select(EntryOf),
        new("duplicate", "duplicate"), new("announced", "heard its id from"), new("asks", "asks for it"),
        new("none", broadcast.Message == 0 ? StageText.Member : "lacks it", StageFilter.OfSlot(0)),
        new("more-links", "not all links are drawn"),
    ];

    private static LegendEntry EntryOf(LinkStyle style) =>
        new(style.IsFaint ? "spare-link" : "carrying-link", $"{style.Name}: {style.Meaning}");
}
