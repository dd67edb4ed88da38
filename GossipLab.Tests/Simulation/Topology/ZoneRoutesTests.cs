using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Topology;

namespace GossipLab.Tests.Simulation.Topology;

public sealed class ZoneRoutesTests
{
    [Theory]
    [InlineData("0 10 50 0, 0 0 0 10, 0 0 0 5, 0 0 0 0", "0 10 50 20, 0 0 0 10, 0 0 0 5, 0 0 0 0")] // The shorter path.
    [InlineData("0 10 99, 10 0 10, 99 10 0", "0 10 99, 10 0 10, 99 10 0")] // A link is used as it is drawn.
    [InlineData("0 10 0, 0 0 20, 30 0 0", "0 10 30, 50 0 20, 30 40 0")] // Links in one direction.
    [InlineData("0 10 0, 10 0 0, 0 0 0", "0 10 0, 10 0 0, 0 0 0")] // No path.
    public void Zones_without_a_link_have_the_latency_of_the_shortest_path(string drawn, string expected)
    {
        var network = new NetworkOptions { Zones = drawn.Split(',').Length, ZoneLatency = Table(drawn) };

        Assert.Equal(Table(expected), ZoneRoutes.Complete(network).ZoneLatency);
    }

    [Fact]
    public void A_path_loses_datagrams_on_each_of_its_links()
    {
        uint[] percents = [0, 10, 0, 0, 0, 20, 0, 0, 0];
        var network = new NetworkOptions { Zones = 3, ZoneLoss = [.. percents.Select(Ratio.Percent)] };

        Assert.Equal(0.28m, ZoneRoutes.Complete(network).ZoneLoss[2].ToDecimal());
    }

    private static TimeSpan[] Table(string rows) =>
        [.. rows.Replace(",", "").Split(' ').Select(value => TimeSpan.FromMilliseconds(int.Parse(value, null)))];
}
