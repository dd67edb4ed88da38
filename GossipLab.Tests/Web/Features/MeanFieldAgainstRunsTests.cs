using GossipLab.Analysis.Models;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Web.Features;

/// <summary>Compares the mean-field model, shown as the line "model", with runs of the engine.</summary>
public sealed class MeanFieldAgainstRunsTests
{
    private const int Nodes = 256;
    private const int Runs = 40;

    [Theory]
    [InlineData(TickPhase.LockStep, 0)]
    [InlineData(TickPhase.Random, 0)]
    [InlineData(TickPhase.Random, 25)]
    public void Half_of_the_nodes_are_informed_at_about_the_time_of_the_model(TickPhase phase, int lossPercent)
    {
        var options = new DisseminationOptions { Phase = phase };
        var network = new NetworkOptions { Loss = Ratio.Percent((uint)lossPercent) };

        var measured = Enumerable.Range(1, Runs).Average(seed => SecondsToHalf(options, network, (ulong)seed));
        var model = MeanField.Curve(
            Nodes, options, (network.Loss.Value, MeanField.MeanSeconds(network.Latency)), start: 0);

        // The model reaches one half up to one interval earlier or later than a run, because the first few nodes vary
        // at random.
        var expected = model.First(point => point.Informed >= Nodes / 2.0).Second;
        Assert.InRange(measured, expected - 2, expected + 2);
    }

    private static double SecondsToHalf(DisseminationOptions options, NetworkOptions network, ulong seed)
    {
        var cluster = new SimulatedCluster(new Scenario
        {
            Nodes = Nodes,
            Seed = seed,
            Node = new GossipNodeOptions { Dissemination = options },
            Network = network,
            Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7))],
        });
        do
        {
            cluster.Step();
        }
        while (cluster.Census.Newest == Generation.Zero || cluster.Census.Informed < Nodes / 2);
        return cluster.Now.Seconds;
    }
}
