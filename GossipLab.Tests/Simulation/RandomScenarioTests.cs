using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>A thousand small clusters with random faults; all invariants are checked after every step.</summary>
public sealed class RandomScenarioTests
{
    public static TheoryData<int> Hundreds => [1, 101, 201, 301, 401, 501, 601, 701, 801, 901];

    [Theory]
    [MemberData(nameof(Hundreds))]
    public void No_invariant_is_ever_broken(int first)
    {
        for (var number = first; number < first + 100; number++)
        {
            var scenario = RandomScenarios.Of((ulong)number);
            var run = new CheckedCluster(scenario);

            run.RunUntil(RandomScenarios.FaultsEndOf((ulong)number));
            var last = run.ViolatedCheck is null ? new QuietClusterConverges(run).Run() : null;

            Assert.True(run.ViolatedCheck is null,
                $"{run.ViolatedCheck?.Description} {run.ViolatedCheck?.Violation}\n"
                    + ScenarioJson.Write(run.Cluster.Scenario));
            Assert.True(last is null, $"{last}\n{ScenarioJson.Write(run.Cluster.Scenario)}");
        }
    }

    /// <summary>
    /// Ten times a second, a command acts on a random message in flight. The resulting scenario gives the same run
    /// again.
    /// </summary>
    [Fact]
    public void No_invariant_is_broken_by_commands_on_messages_in_flight()
    {
        for (ulong number = 1; number <= 60; number++)
        {
            var (live, again) = (new TraceHash(), new TraceHash());
            var run = new CheckedCluster(RandomScenarios.Of(number), live);
            var hands = new KeyedRandom(number, 1).Draw(DrawPurpose.Scenario, Instant.Zero);
            for (var at = 100; at <= 20_000 && run.ViolatedCheck is null; at += 100)
            {
                run.RunUntil(Instant.FromMilliseconds(at));
                LayHandOn(run.Cluster, ref hands);
            }

            var played = new SimulatedCluster(run.Cluster.Scenario, again);
            played.RunUntil(run.Cluster.Now);

            Assert.True(run.ViolatedCheck is null,
                $"{run.ViolatedCheck?.Violation}\n{ScenarioJson.Write(run.Cluster.Scenario)}");
            Assert.Equal(live.ToString(), again.ToString());
        }
    }

    private static void LayHandOn(SimulatedCluster cluster, ref Rng rng)
    {
        var flights = cluster.InFlight().Select(flying => flying.Flight.Id).Order().ToArray();
        if (flights.Length == 0)
        {
            return;
        }

        var message = flights[rng.Below(flights.Length)];
        cluster.Post(rng.Below(4) switch
        {
            0 => new DropMessage(message),
            1 => new HoldMessage(message),
            2 => new DeliverMessage(message),
            _ => new DuplicateMessage(message),
        });
    }
}
