using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>Reads and changes the links between zones and between nodes of a scenario.</summary>
internal static class TopologyLinks
{
    /// <summary>Returns the links between zones, then those between nodes.</summary>
    public static IReadOnlyList<TopologyLink> Of(Scenario scenario)
    {
        var network = scenario.Network;
        var links = new List<TopologyLink>();
        for (var from = 0; from < network.Zones; from++)
        {
            for (var to = from + 1; to < network.Zones; to++)
            {
                var there = BetweenZones(network, from, to);
                var back = BetweenZones(network, to, from);
                if (there with { Item = back.Item } == back)
                {
                    links.Add(there);
                }
                else
                {
                    links.Add(there with { BothWays = false });
                    links.Add(back with { BothWays = false });
                }
            }
        }

        links.RemoveAll(link => link.Latency == TimeSpan.Zero && link.Loss.IsZero);
        links.AddRange(network.Links.Select(link =>
            new TopologyLink(new TopologyItem(TopologyItemKind.NodeLink, link.From.Index, link.To.Index))
            {
                BothWays = link.BothWays,
                Latency = link.ExtraLatency ?? TimeSpan.Zero,
                Loss = link.Loss ?? Ratio.Zero,
            }));
        return links;
    }

    /// <summary>Connects two zones or two nodes, unless they are connected already.</summary>
    /// <returns>The changed scenario with the link selected; null if the two cannot be connected.</returns>
    public static TopologyChange? Connect(this Scenario scenario, TopologyItem from, TopologyItem to)
    {
        if (from.Kind != to.Kind || from == to || from.IsLink)
        {
            return null;
        }

        if (from.Kind == TopologyItemKind.Node && scenario.Overlay.Kind == OverlayKind.Edges)
        {
            return OverlayEdges.Add(scenario, from.Index, to.Index);
        }

        var isZone = from.Kind == TopologyItemKind.Zone;
        var item = new TopologyItem(
            isZone ? TopologyItemKind.ZoneLink : TopologyItemKind.NodeLink, from.Index, to.Index);
        if (Of(scenario).FirstOrDefault(link => link.Item == item || link.Item == Reverse(item)) is { } known)
        {
            return new(scenario, [known.Item]);
        }

        var latency = isZone ? TopologyLink.UsualBetweenZones : TopologyLink.UsualBetweenNodes;
        var changed = scenario.WithLink(new TopologyLink(item) { Latency = latency });
        return new(changed, [isZone && from.Index > to.Index ? Reverse(item) : item]);
    }

    /// <summary>Adds a link, or gives a link other values.</summary>
    public static Scenario WithLink(this Scenario scenario, TopologyLink link)
    {
        var known = Of(scenario).FirstOrDefault(other => other.Item == link.Item);
        if (link.Item.Kind == TopologyItemKind.ZoneLink)
        {
            var network = WithZones(scenario.Network, link.Item, link.Latency, link.Loss);
            if (link.BothWays)
            {
                network = WithZones(network, Reverse(link.Item), link.Latency, link.Loss);
            }
            else if (known?.BothWays == true)
            {
                network = WithZones(network, Reverse(link.Item), TimeSpan.Zero, Ratio.Zero);
            }

            return scenario with { Network = network };
        }

        var changed = new SetLink(
            new NodeId(link.Item.Index), new NodeId(link.Item.To), link.BothWays, link.Loss, link.Latency);
        var links = scenario.Network.Links;
        return scenario with
        {
            Network = scenario.Network with
            {
                Links = known is null ? [.. links, changed]
                    : [.. links.Select(other => IsAt(other, link.Item) ? changed : other)],
            },
        };
    }

    /// <summary>Removes a link, an edge of the overlay or a contact.</summary>
    public static Scenario Remove(Scenario scenario, TopologyItem item)
    {
        if (item.Kind == TopologyItemKind.Edge)
        {
            return OverlayEdges.Remove(scenario, item);
        }

        if (item.Kind == TopologyItemKind.Contact)
        {
            var others = Contacts.Of(scenario)[item.Index].Where(contact => contact.Index != item.To);
            return scenario.WithContacts([item.Index], [.. others]);
        }

        return item.Kind == TopologyItemKind.ZoneLink
            ? scenario.WithLink(new TopologyLink(item)
            {
                BothWays = Of(scenario).FirstOrDefault(link => link.Item == item)?.BothWays ?? false,
            })
            : scenario with
            {
                Network = scenario.Network with
                {
                    Links = [.. scenario.Network.Links.Where(link => !IsAt(link, item))],
                },
            };
    }

    /// <summary>
    /// Returns an empty list for a table without any value, so that equal networks have equal files.
    /// </summary>
    public static IReadOnlyList<T> Compact<T>(T[] table)
        where T : struct => table.All(item => EqualityComparer<T>.Default.Equals(item, default)) ? [] : table;

    private static TopologyItem Reverse(TopologyItem item) => item with { Index = item.To, To = item.Index };

    private static bool IsAt(SetLink link, TopologyItem item) =>
        link.From.Index == item.Index && link.To.Index == item.To;

    private static TopologyLink BetweenZones(NetworkOptions network, int from, int to)
    {
        var place = from * network.Zones + to;
        return new TopologyLink(new TopologyItem(TopologyItemKind.ZoneLink, from, to))
        {
            Latency = network.ZoneLatency.ElementAtOrDefault(place),
            Loss = network.ZoneLoss.ElementAtOrDefault(place),
        };
    }

    private static NetworkOptions WithZones(NetworkOptions network, TopologyItem link, TimeSpan latency, Ratio loss)
    {
        var place = link.Index * network.Zones + link.To;
        var count = network.Zones * network.Zones;
        return network with
        {
            ZoneLatency = With(network.ZoneLatency, place, count, latency),
            ZoneLoss = With(network.ZoneLoss, place, count, loss),
        };
    }

    private static IReadOnlyList<T> With<T>(IReadOnlyList<T> table, int place, int count, T value)
        where T : struct
    {
        T[] changed = table.Count == count ? [.. table] : new T[count];
        changed[place] = value;
        return Compact(changed);
    }
}

/// <summary>The loss and latency that a link adds to those of the network.</summary>
/// <param name="Item">The link: two zones or two nodes.</param>
public sealed record TopologyLink(TopologyItem Item)
{
    /// <summary>Latency of a new link between two zones.</summary>
    public static readonly TimeSpan UsualBetweenZones = TimeSpan.FromMilliseconds(40);

    /// <summary>Latency of a new link between two nodes.</summary>
    public static readonly TimeSpan UsualBetweenNodes = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether the values apply to both directions.</summary>
    public bool BothWays { get; init; } = true;

    /// <summary>Latency added to each message, in one direction.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>Share of datagrams that the link loses.</summary>
    public Ratio Loss { get; init; }
}
