using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Network;

/// <content>The fixed part of the network: zones, and the links that the scenario describes.</content>
public sealed partial class SimulatedNetwork
{
    private const ulong ZoneSalt = 0x9FB21C651E98DF25;

    // The zone of each node that starts at time zero; empty if there is only one zone.
    private readonly byte[] _zones;
    private readonly Dictionary<(int From, int To), LinkState> _firstLinks;

    /// <summary>Returns the zone of a node.</summary>
    /// <param name="node">The node's identifier.</param>
    public int ZoneOf(NodeId node) => node.Index < _zones.Length ? _zones[node.Index] : _options.Zones - 1;

    /// <summary>Returns the loss of a link at the start of a run, in addition to that of the network.</summary>
    internal static Ratio LossAtStart(NetworkOptions options, NodeId from, NodeId to) =>
        LinksOf(options).GetValueOrDefault((from.Index, to.Index)).Loss;

    private static byte[] ZonesOf(NetworkOptions options, int nodes) => options.Zones == 1 ? []
        : [.. Enumerable.Range(0, nodes).Select(node => (byte)options.ZoneOf(node, nodes))];

    private static Dictionary<(int From, int To), LinkState> LinksOf(NetworkOptions options)
    {
        var links = new Dictionary<(int From, int To), LinkState>();
        foreach (var link in options.Links)
        {
            Change(links, link.From, link.To, state => With(state, link.Loss, link.ExtraLatency));
            if (link.BothWays)
            {
                Change(links, link.To, link.From, state => With(state, link.Loss, link.ExtraLatency));
            }
        }

        return links;
    }

    private static LinkState With(LinkState state, Ratio? loss, TimeSpan? extraLatency) =>
        state with { Loss = loss ?? state.Loss, ExtraLatency = extraLatency ?? state.ExtraLatency };

    private static void Change(
        Dictionary<(int From, int To), LinkState> links, NodeId from, NodeId to, Func<LinkState, LinkState> change) =>
        links[(from.Index, to.Index)] = change(links.GetValueOrDefault((from.Index, to.Index)));

    private TimeSpan ZoneLatency(NodeId from, NodeId to) => _zones.Length == 0 || _options.ZoneLatency.Count == 0
        ? TimeSpan.Zero : _options.ZoneLatency[PairOf(from, to)];

    private Ratio ZoneLoss(NodeId from, NodeId to) => _zones.Length == 0 || _options.ZoneLoss.Count == 0
        ? Ratio.Zero : _options.ZoneLoss[PairOf(from, to)];

    private int PairOf(NodeId from, NodeId to) => ZoneOf(from) * _options.Zones + ZoneOf(to);
}
