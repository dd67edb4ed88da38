using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Analysis.Challenges;

/// <summary>Says in words which settings a seed has drawn.</summary>
internal static class RunSettingsText
{
    /// <summary>Returns the nodes, the clients and the network of a run as a sentence.</summary>
    public static string Of(Scenario scenario)
    {
        var nodes = (scenario.UserCode?.Nodes ?? scenario.Nodes)
            + scenario.Commands.Count(timed => timed.Command is AddNode);
        var clients = scenario.UserCode?.ClientsPerNode ?? 1;
        var each = clients == 1 ? "1 client" : Invariant($"{clients} clients");
        var cluster = nodes == 1 ? $"1 node with {each}" : Invariant($"{nodes} nodes with {each} each");
        return string.Join("; ", [cluster, $"latency {Of(scenario.Network.Latency)}", .. FaultsOf(scenario)]) + ".";
    }

    /// <summary>Returns the faults that last for the whole run, each as a phrase.</summary>
    public static IEnumerable<string> FaultsOf(Scenario scenario)
    {
        if (!scenario.Network.Reorder.IsZero)
        {
            yield return $"{scenario.Network.Reorder} of the messages are held back";
        }

        if (!scenario.Network.Duplicate.IsZero)
        {
            yield return $"{scenario.Network.Duplicate} of the messages arrive twice";
        }

        if (scenario.UserCode?.MaxClockSkew is { Ticks: > 0 } skew)
        {
            yield return Invariant($"clocks differ by up to {skew.TotalSeconds:0.###} s");
        }
    }

    private static string Of(LatencyOptions latency)
    {
        var least = latency.Base.TotalMilliseconds;
        var sum = (latency.Base + latency.Spread).TotalMilliseconds;
        return latency.Kind switch
        {
            LatencyKind.Fixed => Invariant($"{least:0.#} ms"),
            LatencyKind.Uniform => Invariant($"{least:0.#} to {sum:0.#} ms, so that a message can overtake another"),
            _ => Invariant($"about {sum:0.#} ms, so that a message can overtake another"),
        };
    }
}
