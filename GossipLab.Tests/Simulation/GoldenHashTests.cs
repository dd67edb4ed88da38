using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>
/// The built-in scenarios give the same events on every machine and after every change that should not affect them. An
/// intended change is reviewed as a diff of the file. Old links then show other runs, so the version of the engine must
/// be raised.
/// </summary>
public sealed class GoldenHashTests
{
    [Fact]
    public void Built_in_scenarios_give_the_recorded_events()
    {
        var text = new StringBuilder("# scenario, virtual seconds, events, hash of the trace\n");
        foreach (var entry in ScenarioLibrary.All)
        {
            var seconds = entry.Scenario.Nodes < 1_000 ? 60 : 15;
            var hash = new TraceHash();
            var cluster = new SimulatedCluster(entry.Scenario, hash);

            cluster.RunUntil(Instant.FromMilliseconds(seconds * 1000));

            text.Append($"{entry.Name} {seconds} {cluster.EventCount} {hash}\n");
        }

        Rewriting.ShouldEqualFile(text.ToString(), "GossipLab.Tests", "Simulation", "golden-hashes.txt");
    }
}
