using System.Text.Json.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Links;
using static GossipLab.Labs.Playback.Frames.ItemPicture;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Describes for the stage the links of partial views, their groups and their in-degrees.</summary>
/// <param name="run">A run whose membership has partial views.</param>
internal sealed class LinkPicture(LabRun run) : IStageFigure
{
    // With more lines than this, only the links of the selected node are drawn.
    private const int MaxLines = 170;

    // Further groups share the last place on the stage.
    private const int MaxPlaces = 6;
    private const int MaxBars = 40;
    private const int MaxNames = 4;

    private readonly Dictionary<string, string> _parts = [];
    private (LinkSummary? Links, LinkSummary? Split, NodeId? Selected) _described;

    private LinkCensus Census => run.Cluster.ViewLinks!; // The membership has partial views.

    private LinkSummary Links => run.Narration.Links!; // The same.

    private IEnumerable<NodeId> Nodes => Enumerable.Range(0, Census.NodeCount).Select(index => new NodeId(index));

    // For example "n3, n7, n9" or "forward join: n3".
    public string LabelOf(in FlightMark flight)
    {
        if (flight.Body is not ViewEntries entries)
        {
            return "";
        }

        var kind = flight.Kind;
        var type = run.Cluster.Protocols.Messages.FirstOrDefault(one => one.Kind == kind);
        var names = string.Join(", ", entries.Nodes.Take(MaxNames).Select(run.Names.Of));
        var list = entries.Nodes.Count switch
        {
            0 => "no entry",
            > MaxNames and var count => $"{names} +{Quantity.Of(count - MaxNames)}",
            _ => names,
        };
        return type is { IsPeriodic: false } ? $"{type.Name}: {list}" : list;
    }

    public IReadOnlyDictionary<string, string> Describe()
    {
        var links = Links;
        var split = links.IsSplit ? links : FindRecentSplit();
        if (ReferenceEquals(links, _described.Links) && ReferenceEquals(split, _described.Split)
            && run.Selected == _described.Selected)
        {
            return _parts;
        }

        _described = (links, split, run.Selected);
        _parts.Clear();
        _parts["histogram"] = HistogramOf(links).ToJsonString();
        if (Census.NodeCount > FrameBuilder.MaxWithFlights)
        {
            return _parts;
        }

        _parts["style"] = new JsonObject { ["isDirected"] = links.IsDirected, ["selected"] = run.Selected?.Index }
            .ToJsonString();
        _parts["places"] = ListOf(split is null ? [] : PlacesOf(split), place => place).ToJsonString();
        _parts["isolated"] = ListOf(links.Isolated, node => node.Index).ToJsonString();
        WriteLinks(links);
        if (Census.NodeCount <= FrameBuilder.MaxLabelled)
        {
            // In-degrees scatter around the size of a view, unless both ends keep each link.
            var full = Math.Max(1, links.IsDirected ? 1.5 * links.MaxView : links.MaxView);
            _parts["areas"] = ListOf(links.InDegrees, degree => Math.Round(degree / full, 2)).ToJsonString();
        }

        return _parts;
    }

    // An arrow of the value would look like a link when the picture is about links, or between two groups.
    public NodeMark Complete(NodeMark mark, NodeId node)
    {
        var isShown = mark.InformedBy > 0 && run.Narration.Figure is LinkNarrator { IsAboutValue: true }
            && (!Links.IsSplit || Links.GroupOf[mark.InformedBy - 1] == Links.GroupOf[node.Index]);
        return isShown ? mark : mark with { InformedBy = 0, Round = 0 };
    }

    // In one ring, the links that have united the groups would look like all others.
    private LinkSummary? FindRecentSplit() =>
        run.Narration.Figure is LinkNarrator { RecentSplit: { } split } && split.GroupOf.Count == Census.NodeCount
            ? split : null;

    private void WriteLinks(LinkSummary links)
    {
        // By the size of the views, because the number of links changes all the time.
        var lines = Census.NodeCount * links.MaxView / (links.IsDirected ? 1 : 2);
        var showsAll = Census.NodeCount <= FrameBuilder.MaxLabelled && lines <= MaxLines;
        var selected = run.Selected;
        foreach (var node in showsAll || selected is not null ? Nodes : [])
        {
            var peers = ListOf(
                Census.Of(node).Where(link => showsAll || node == selected || link.Peer == selected),
                link => link.Peer.Index);
            if (peers.Count > 0)
            {
                _parts[FormattableString.Invariant($"links{node.Index}")] = peers.ToJsonString();
            }
        }
    }

    // Nodes without a link share a place. A stopped one stays with a group that lists it, or beside the node before it.
    private int[] PlacesOf(LinkSummary links)
    {
        var places = links.GroupOf.ToArray();
        foreach (var node in Nodes.Where(node => links.GroupOf[node.Index] != LinkSummary.NoGroup))
        {
            foreach (var link in Census.Of(node).Where(link => places[link.Peer.Index] == LinkSummary.NoGroup))
            {
                places[link.Peer.Index] = places[node.Index];
            }
        }

        foreach (var node in links.Isolated)
        {
            places[node.Index] = links.GroupSizes.Count;
        }

        var before = 0;
        for (var node = 0; node < places.Length; node++)
        {
            places[node] = places[node] == LinkSummary.NoGroup ? before : Math.Min(places[node], MaxPlaces - 1);
            before = places[node];
        }

        return places;
    }

    private JsonObject HistogramOf(LinkSummary links)
    {
        var degrees = Nodes.Where(Census.IsRunning).Select(node => links.InDegrees[node.Index]).ToList();
        var usual = links.IsDirected ? 2 * links.MaxView : links.MaxView;
        var highest = Math.Max(usual, degrees.DefaultIfEmpty().Max());
        var width = highest / (MaxBars + 1) + 1;
        var counts = new int[highest / width + 1];
        degrees.ForEach(degree => counts[degree / width]++);
        return new JsonObject
        {
            ["title"] = "Nodes, by how many list them",
            ["note"] = links.IsSplit ? Quantity.Of(links.GroupSizes.Count, "group") : "",
            ["width"] = width,
            ["counts"] = ListOf(counts, count => count),
        };
    }
}
