using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;

namespace GossipLab.Simulation.Topology;

/// <summary>
/// Finds the way of messages between zones. Two zones have a link if the network has a latency or a loss from one to
/// the other. Zones without a link use the path of links with the lowest latency; if there is none, nothing is added.
/// </summary>
public static class ZoneRoutes
{
    /// <summary>Returns a network in which zones without a link have the latency and loss of their path.</summary>
    /// <param name="network">A valid network.</param>
    public static NetworkOptions Complete(NetworkOptions network)
    {
        ArgumentNullException.ThrowIfNull(network);
        var zones = network.Zones;
        if (zones < 3 || network.ZoneLatency.Count + network.ZoneLoss.Count == 0)
        {
            return network;
        }

        Route[] links = [.. Enumerable.Range(0, zones * zones).Select(place =>
            new Route(network.ZoneLatency.ElementAtOrDefault(place), network.ZoneLoss.ElementAtOrDefault(place)))];
        var paths = ShortestPaths(links, zones);
        var routes = links.Select((link, place) => link.Exists || place / zones == place % zones ? link : paths[place]);
        return network with
        {
            ZoneLatency = network.ZoneLatency.Count == 0 ? [] : [.. routes.Select(route => route.Latency)],
            ZoneLoss = network.ZoneLoss.Count == 0 ? [] : [.. routes.Select(route => route.Loss)],
        };
    }

    // The algorithm of Floyd and Warshall.
    private static Route[] ShortestPaths(Route[] links, int zones)
    {
        Route[] paths = [.. links];
        for (var via = 0; via < zones; via++)
        {
            for (var place = 0; place < paths.Length; place++)
            {
                var first = paths[place / zones * zones + via];
                var second = paths[via * zones + place % zones];
                if (first.Exists && second.Exists
                    && (!paths[place].Exists || first.Latency + second.Latency < paths[place].Latency))
                {
                    paths[place] = first.Then(second);
                }
            }
        }

        return paths;
    }

    private readonly record struct Route(TimeSpan Latency, Ratio Loss)
    {
        public bool Exists => Latency > TimeSpan.Zero || !Loss.IsZero;

        public Route Then(Route next) => new(
            Latency + next.Latency, Ratio.FromDecimal(1 - (1 - Loss.ToDecimal()) * (1 - next.Loss.ToDecimal())));
    }
}
