using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>
/// Formats the rarely changing data of the stage (size, zones, partitions, selected observer) as JSON. In a frame, one
/// byte precedes the JSON.
/// </summary>
public static class SceneText
{
    private const byte SceneKind = 2;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.Never,
    };

    /// <summary>Formats a scene as JSON.</summary>
    public static string Of(StageScene scene) => JsonSerializer.Serialize(new
    {
        n = scene.Nodes,
        mode = FrameBuilder.ModeFor(scene.Nodes),
        names = scene.Names.Labels.Count > 0 ? scene.Names.Labels : null,
        fullNames = scene.Names.Full.Count > 0 ? scene.Names.Full : null,
        zones = scene.Zones,
        zoneNames = scene.Network.ZoneNames,
        zoneLinks = LinkLabel.Of(scene.Network),
        links = LinkLabel.Of(scene.Links),
        drawing = DrawingOf(scene),
        edges = scene.Nodes <= FrameBuilder.MaxLabelled ? EdgesOf(scene) : [],
        walls = scene.Partitions.Select(partition => new { name = partition.Name, side = partition.Side }),
        cuts = scene.Cuts.Select(cut => new[] { cut.From, cut.To }),
        lens = scene.Lens?.Index,
        values = scene.Values.Select(
            held => new { slot = held.Slot, text = held.Value.ToString(CultureInfo.InvariantCulture) }),
        marks = (scene.Protocol?.Messages ?? []).Select(type => new
        {
            kind = (int)type.Kind,
            name = type.Name,
            points = type.Mark.Points.Select(point => new[] { point.X, point.Y }),
            letter = type.Mark.Letter,
            isHollow = type.Mark.IsHollow,
            isUpright = type.Mark.IsUpright,
        }),
        gauges = (scene.Protocol?.Gauges ?? []).Select(gauge => new { kind = (int)gauge.Kind, name = gauge.Name }),
        generation = scene.Generation,
        hasGenerations = scene.HasGenerations,
        hasInitialValue = scene.Protocol is null,
        member = scene.Subject.Member?.Index,
        words = Enum.GetValues<MemberState>()
            .Select(state => (scene.Protocol?.Words ?? MemberWords.Default).Of(state).Label),
        pastMessages = scene.PastMessages.Select(message => message with { Text = scene.Names.In(message.Text) }),
        types = scene.MessageTypes,
        states = scene.States,
        cue = scene.Cue,
        epoch = scene.Epoch,
    }, Json);

    // A heat grid has no room for positions.
    private static object? DrawingOf(StageScene scene)
    {
        if (scene.Nodes > FrameBuilder.MaxWithFlights)
        {
            return null;
        }

        return new
        {
            nodes = scene.Layout.Nodes.Take(scene.Nodes).Select(node => new[] { node.X, node.Y }),
            zones = scene.Layout.Zones.Count != scene.Network.Zones ? []
                : scene.Layout.Zones.Select(zone => new[] { zone.X, zone.Y, zone.Width, zone.Height }),
        };
    }

    // A suggested topology is hidden during a partition, whose line may cross edges that still work.
    private static IEnumerable<int[]> EdgesOf(StageScene scene) => scene.Protocol is UserNodeProtocol user
        ? user.SuggestedLinks.Select(link => new[] { link.From, link.To }) : EdgesOf(scene.Overlay);

    private static IEnumerable<int[]> EdgesOf(Overlay? overlay) => overlay is null ? []
        : from node in Enumerable.Range(0, overlay.NodeCount)
          from neighbor in overlay.NeighborsOf(node).ToArray()
          where node < neighbor
          select new[] { node, neighbor };

    /// <summary>Returns a frame that contains a scene.</summary>
    public static byte[] Frame(string scene)
    {
        var writer = new FrameWriter();
        writer.WriteByte(SceneKind);
        writer.WriteText(scene);
        return writer.ToArray();
    }
}

/// <summary>A link with loss or latency of its own, between two nodes or two zones, as drawn on the stage.</summary>
/// <param name="From">The number of the sender.</param>
/// <param name="To">The number of the receiver.</param>
/// <param name="IsBothWays">Whether the text applies to both directions.</param>
/// <param name="Text">Loss and latency, for example <c>10 % loss, +200 ms</c>.</param>
public sealed record LinkLabel(int From, int To, bool IsBothWays, string Text)
{
    // More zones have too many lines between them.
    private const int MaxZones = 6;

    /// <summary>Returns the labels of links between nodes.</summary>
    /// <param name="links">The links with special settings, sorted by sender and receiver.</param>
    public static IEnumerable<LinkLabel> Of(IReadOnlyList<(int From, int To, Ratio Loss, TimeSpan Latency)> links) =>
        Merge([.. links.Select(link => (link.From, link.To, TextOf(link.Loss, link.Latency, "+")))]);

    /// <summary>Returns the labels of the links between zones; none for many zones.</summary>
    /// <param name="network">The network.</param>
    public static IEnumerable<LinkLabel> Of(NetworkOptions network)
    {
        if (network.Zones is 1 or > MaxZones)
        {
            return [];
        }

        return Merge([.. from place in Enumerable.Range(0, network.Zones * network.Zones)
            let pair = (From: place / network.Zones, To: place % network.Zones)
            let text = TextOf(
                network.ZoneLoss.Count == 0 ? Ratio.Zero : network.ZoneLoss[place],
                network.ZoneLatency.Count == 0 ? TimeSpan.Zero : network.ZoneLatency[place], "")
            where pair.From != pair.To && text.Length > 0
            select (pair.From, pair.To, text)]);
    }

    // One label for both directions if they are equal.
    private static IEnumerable<LinkLabel> Merge((int From, int To, string Text)[] links)
    {
        var texts = links.ToDictionary(link => (link.From, link.To), link => link.Text);
        return from link in links
               let isBothWays = texts.GetValueOrDefault((link.To, link.From)) == link.Text
               where !isBothWays || link.From < link.To
               select new LinkLabel(link.From, link.To, isBothWays, link.Text);
    }

    private static string TextOf(Ratio loss, TimeSpan latency, string sign) => string.Join(", ", new[]
    {
        loss.IsZero ? "" : $"{loss} loss",
        latency == TimeSpan.Zero ? ""
            : $"{sign}{latency.TotalMilliseconds.ToString("#,0.###", CultureInfo.InvariantCulture)} ms",
    }.Where(part => part.Length > 0));
}
