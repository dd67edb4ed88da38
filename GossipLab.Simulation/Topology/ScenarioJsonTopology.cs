using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Topology;

/// <summary>
/// Reads and writes the lists of a scenario file that describe its topology: zones, links, edges, contacts and
/// positions. Lists that are empty are left out. When read, they are equal to the defaults.
/// </summary>
internal static class ScenarioJsonTopology
{
    /// <summary>Writes the sizes and names of the zones, and the links.</summary>
    public static void WriteNetwork(Utf8JsonWriter json, NetworkOptions network)
    {
        var fields = new ScenarioJsonFields(json);
        Put(fields, "zoneSizes", network.ZoneSizes, size => FormattableString.Invariant($"{size}"));
        PutNames(fields, "zoneNames", network.ZoneNames);
        if (network.Links.Count > 0)
        {
            ScenarioJsonCommands.WriteLines(json, "links", network.Links, ScenarioJsonCommands.WriteLink, indent: 6);
        }
    }

    /// <summary>Writes the names of the nodes, the overlay, the contacts and the layout.</summary>
    public static void Write(ScenarioJsonFields fields, Scenario scenario, Scenario usual)
    {
        PutNames(fields, "nodeNames", scenario.NodeNames);
        var overlay = scenario.Overlay;
        if (overlay.Edges.Count > 0
            || OverlaySettings.All.Any(setting => setting.Differs(overlay, usual.Overlay)))
        {
            fields.PutObject("overlay", part =>
            {
                part.PutAll(OverlaySettings.All, overlay, usual.Overlay);
                Put(part, "edges", overlay.Edges, edge => Tuple(edge.From, edge.To));
            });
        }

        Put(fields, "contacts", scenario.Contacts, one => Tuple(one.Node.Index, one.Contact.Index));
        if (scenario.Layout.Nodes.Count + scenario.Layout.Zones.Count > 0)
        {
            fields.PutObject("layout", part =>
            {
                Put(part, "nodes", scenario.Layout.Nodes, node => Tuple(node.X, node.Y));
                Put(part, "zones", scenario.Layout.Zones, zone => Tuple(zone.X, zone.Y, zone.Width, zone.Height));
            });
        }
    }

    /// <summary>Reads the sizes and names of the zones, and the links.</summary>
    public static NetworkOptions ReadNetwork(ScenarioJsonObject json, NetworkOptions network) => network with
    {
        ZoneSizes = json.Values("zoneSizes", ScenarioJsonScalar.Count, "a 32-bit integer"),
        ZoneNames = ReadNames(json, "zoneNames"),
        Links = json.Items("links").Select(item => ReadLink(json.At(item.Item, item.Path))).ToArray(),
    };

    /// <summary>Reads a list of names.</summary>
    public static IReadOnlyList<string> ReadNames(ScenarioJsonObject json, string list) =>
        json.Items(list).Select(item => ReadName(json, item.Item, item.Path)).ToArray();

    /// <summary>Reads the options of the overlay; the defaults if they are absent.</summary>
    public static OverlayOptions ReadOverlay(ScenarioJsonObject? json)
    {
        var overlay = new OverlayOptions();
        if (json is not null)
        {
            overlay = json.All(OverlaySettings.All, overlay) with
            {
                Edges = Tuples(json, "edges", 2).Select(pair => new OverlayEdge(pair[0], pair[1])).ToArray(),
            };
            json.Finish();
        }

        return overlay;
    }

    /// <summary>Reads the list of contacts.</summary>
    public static IReadOnlyList<JoinContact> ReadContacts(ScenarioJsonObject root) =>
        Tuples(root, "contacts", 2).Select(pair => new JoinContact(new NodeId(pair[0]), new NodeId(pair[1]))).ToArray();

    /// <summary>Reads the positions of nodes and zones.</summary>
    public static DrawnLayout ReadLayout(ScenarioJsonObject? json)
    {
        if (json is null)
        {
            return new DrawnLayout();
        }

        var layout = new DrawnLayout
        {
            Nodes = Tuples(json, "nodes", 2).Select(at => new DrawnNode(at[0], at[1])).ToArray(),
            Zones = Tuples(json, "zones", 4).Select(at => new DrawnZone(at[0], at[1], at[2], at[3])).ToArray(),
        };
        json.Finish();
        return layout;
    }

    private static void PutNames(ScenarioJsonFields fields, string list, IReadOnlyList<string> names) =>
        Put(fields, list, names, name =>
            $"\"{JsonEncodedText.Encode(name, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"");

    private static void Put<T>(ScenarioJsonFields fields, string name, IReadOnlyList<T> items, Func<T, string> write)
    {
        if (items.Count > 0)
        {
            fields.PutList(name, items.Select(write));
        }
    }

    private static string Tuple(params ReadOnlySpan<int> numbers) => $"[{string.Join(", ", numbers.ToArray())}]";

    private static SetLink ReadLink(ScenarioJsonObject json)
    {
        var link = ScenarioJsonCommands.ReadLink(json);
        json.Finish();
        return link;
    }

    private static string ReadName(ScenarioJsonObject json, JsonElement item, string path)
    {
        if (ScenarioJsonScalar.Text(item) is { } name)
        {
            return name;
        }

        json.AddErrorAt(path, $"{ScenarioJsonScalar.Quote(item)} is not a string");
        return "";
    }

    // Reading stops at the first invalid item, because the others usually have the same error.
    private static IEnumerable<int[]> Tuples(ScenarioJsonObject json, string name, int length)
    {
        foreach (var (item, path) in json.Items(name))
        {
            int?[] numbers = item.ValueKind == JsonValueKind.Array
                ? [.. item.EnumerateArray().Select(ScenarioJsonScalar.Count)] : [];
            if (numbers.Length != length || numbers.Contains(null))
            {
                json.AddErrorAt(path, $"{ScenarioJsonScalar.Quote(item)} is not a list of {length} whole numbers");
                yield break;
            }

            yield return Array.ConvertAll(numbers, number => number ?? 0);
        }
    }
}
