using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Queries of links with runs.</summary>
internal static class Links
{
    /// <summary>Returns the query of a run that costs as much as the limits of a public server allow.</summary>
    /// <param name="number">Selects the kind of the run and its seed.</param>
    public static string Heavy(int number) => number % 2 == 0
        ? $"s=hello&seed={number}&membership=swim&nodes=500&lossPercent=30"
        : $"s=hello&seed={number}&membership=static&nodes=2000&fanOut=16&intervalMilliseconds=10";

    /// <summary>Returns the query of a scenario.</summary>
    public static string Pack(Scenario scenario) =>
        $"z={ScenarioPack.Pack(scenario) ?? throw new ArgumentException("too long for a link", nameof(scenario))}";
}
