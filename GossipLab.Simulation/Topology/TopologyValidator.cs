using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Simulation.Topology;

/// <summary>Checks zones, links, overlay, contacts and layout of a scenario.</summary>
/// <param name="scenario">The scenario to check.</param>
/// <param name="errors">The list to which errors are added.</param>
internal sealed class TopologyValidator(Scenario scenario, List<ScenarioError> errors)
{
    private const string Contacts = "$.contacts";
    private const string Edges = "$.overlay.edges";
    private const string Degree = "$.overlay.degree";

    private readonly int _nodes = scenario.Nodes;

    /// <summary>
    /// Returns whether an error only says that nodes cannot find or reach each other. All numbers of nodes are valid
    /// then.
    /// </summary>
    public static bool IsAboutReach(ScenarioError error) => error.Path is Contacts or Edges or Degree;

    /// <summary>Checks the lists of the network: zones and links.</summary>
    public void CheckNetwork()
    {
        var network = scenario.Network;
        var pairs = network.Zones * network.Zones;
        CheckCount("$.network.zoneLatencyMs", network.ZoneLatency.Count, pairs, "values row by row");
        CheckCount("$.network.zoneLoss", network.ZoneLoss.Count, pairs, "values row by row");
        CheckCount("$.network.zoneSizes", network.ZoneSizes.Count, network.Zones, "sizes");
        CheckCount("$.network.zoneNames", network.ZoneNames.Count, network.Zones, "names");
        AddFirst("$.network.zoneLatencyMs", network.ZoneLatency, FindSpanError);
        AddFirst("$.network.zoneSizes", network.ZoneSizes, size => size is >= 1 and <= Scenario.MaxNodes
            ? null : $"a zone has 1 to {Scenario.MaxNodes} nodes, not {size}");
        AddFirst("$.network.zoneNames", network.ZoneNames, name => CommandValidator.IsName(name)
            ? null : $"a zone's name has 1 to {CommandValidator.MaxNameLength} plain characters");
        if (network.Links.Count > NetworkOptions.MaxLinks)
        {
            Add("$.network.links", $"at most {NetworkOptions.MaxLinks} links");
            return;
        }

        errors.AddRange(network.Links.Index().Select(link => CommandValidator.ValidateAt(
            Invariant($"$.network.links[{link.Index}]"), link.Item, _nodes)).OfType<ScenarioError>());
    }

    /// <summary>Checks the overlay, the contacts and the layout.</summary>
    public void CheckShape()
    {
        if (FindDegreeError(scenario.Overlay) is { } error)
        {
            Add(Degree, error);
        }

        CheckEdges(scenario.Overlay);
        CheckContacts();
        CheckNames();
        AddFirst("$.layout.nodes", scenario.Layout.Nodes, node => FindPlaceError(node.X, node.Y));
        AddFirst("$.layout.zones", scenario.Layout.Zones, zone => FindPlaceError(zone.X, zone.Y)
            ?? (zone is { Width: >= 1, Height: >= 1 } ? FindPlaceError(zone.Width, zone.Height)
                : "a zone is at least 1 wide and 1 high"));
    }

    private string? FindDegreeError(OverlayOptions overlay)
    {
        var degree = overlay.Degree;
        if (!overlay.UsesDegree || degree is < 2 or > OverlayOptions.MaxDegree)
        {
            return null; // The catalog of settings reports the range.
        }

        return overlay.Kind switch
        {
            OverlayKind.Tree => null,
            _ when degree >= _nodes => $"{_nodes} nodes have at most {_nodes - 1} neighbors each, not {degree}",
            OverlayKind.RandomRegular when degree < 3 =>
                "a random regular graph needs a degree of at least 3; with 2 neighbors each, choose a ring",
            OverlayKind.RandomRegular when degree % 2 == 1 && _nodes % 2 == 1 =>
                $"{_nodes} nodes cannot have {degree} neighbors each: choose an even degree or number of nodes",
            OverlayKind.SmallWorld when degree < 4 || degree % 2 == 1 =>
                $"a small-world graph needs an even degree of at least 4, not {degree}",
            OverlayKind.ScaleFree when degree % 2 == 1 =>
                $"a scale-free graph needs an even degree, not {degree}",
            _ => null,
        };
    }

    private void CheckEdges(OverlayOptions overlay)
    {
        if (overlay.Edges.Count > OverlayOptions.MaxEdges)
        {
            Add(Edges, $"at most {OverlayOptions.MaxEdges} edges");
            return;
        }

        var known = new HashSet<(int, int)>();
        var hasError = AddFirst(Edges, overlay.Edges, edge => FindPairError(edge)
            ?? (known.Add((Math.Min(edge.From, edge.To), Math.Max(edge.From, edge.To)))
                ? null : $"n{edge.From} and n{edge.To} are connected twice"));
        if (!hasError && overlay.Kind == OverlayKind.Edges && FindSeparate(overlay.Edges) is { } node)
        {
            Add(Edges, $"the overlay is not connected: no path leads from n0 to n{node}");
        }
    }

    private void CheckContacts()
    {
        var contacts = scenario.Contacts;
        if (contacts.Count > OverlayOptions.MaxEdges)
        {
            Add(Contacts, $"at most {OverlayOptions.MaxEdges} contacts");
            return;
        }

        OverlayEdge[] edges = [.. contacts.Select(one => new OverlayEdge(one.Node.Index, one.Contact.Index))];
        if (AddFirst(Contacts, edges, FindPairError) || edges.Length == 0
            || scenario.Node.MembershipKind == MembershipKind.Static)
        {
            return;
        }

        var (asker, count) = edges.CountBy(edge => edge.From).MaxBy(node => node.Value);
        if (count > CommandValidator.MaxContacts)
        {
            Add(Contacts, $"n{asker} has {count} contacts; at most {CommandValidator.MaxContacts} are allowed");
        }

        var met = edges.SelectMany(edge => new[] { edge.From, edge.To }).ToHashSet();
        if (Enumerable.Range(0, _nodes).FirstOrDefault(node => !met.Contains(node), -1) is >= 0 and var alone)
        {
            Add(Contacts, $"n{alone} has no contact, and no node asks it: it would stay alone");
        }
        else if (FindSeparate(edges) is { } node)
        {
            Add(Contacts, $"n0 and n{node} would never meet: no contact connects their groups");
        }
    }

    private void CheckNames()
    {
        var names = scenario.NodeNames;
        if (names.Count > _nodes)
        {
            Add("$.nodeNames", $"{_nodes} nodes have at most {_nodes} names, not {names.Count}");
            return;
        }

        var known = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        AddFirst("$.nodeNames", names, name => name switch
        {
            "" => null,
            _ when !CommandValidator.IsName(name) =>
                $"a node's name has at most {CommandValidator.MaxNameLength} plain characters",
            _ => known.Add(name) ? null : $"two nodes have the name {name}",
        });
    }

    // A scenario with an invalid number of nodes has an error already.
    private int? FindSeparate(IReadOnlyList<OverlayEdge> edges) =>
        _nodes is < 1 or > Scenario.MaxNodes ? null : EdgeSet.FindSeparate(_nodes, edges);

    private string? FindPairError(OverlayEdge edge)
    {
        if (edge.From < 0 || edge.From >= _nodes)
        {
            return $"there is no node {edge.From}: nodes are n0 to n{_nodes - 1}";
        }

        if (edge.To < 0 || edge.To >= _nodes)
        {
            return $"there is no node {edge.To}: nodes are n0 to n{_nodes - 1}";
        }

        return edge.From == edge.To ? $"two nodes are needed, both are n{edge.From}" : null;
    }

    private static string? FindPlaceError(int x, int y) =>
        Math.Max(Math.Abs((long)x), Math.Abs((long)y)) <= DrawnLayout.MaxCoordinate
            ? null : $"coordinates are -{DrawnLayout.MaxCoordinate} to {DrawnLayout.MaxCoordinate}";

    private static string? FindSpanError(TimeSpan span) =>
        span >= TimeSpan.Zero && span <= LatencyOptions.Max ? null : Invariant(
            $"{span.TotalMilliseconds} ms is not in 0 to {LatencyOptions.Max.TotalMilliseconds} ms");

    private void CheckCount(string path, int count, int wanted, string what)
    {
        if (count > 0 && count != wanted)
        {
            Add(path, $"{scenario.Network.Zones} zones need {wanted} {what}, not {count}");
        }
    }

    // Reports only the first invalid item, because the others usually have the same cause.
    private bool AddFirst<T>(string path, IReadOnlyList<T> items, Func<T, string?> findError)
    {
        for (var index = 0; index < items.Count; index++)
        {
            if (findError(items[index]) is { } error)
            {
                Add(Invariant($"{path}[{index}]"), error);
                return true;
            }
        }

        return false;
    }

    private void Add(string path, string problem) => errors.Add(new ScenarioError(path, problem));
}
