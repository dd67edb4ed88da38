using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Checkpoints;

/// <summary>
/// Random moves through time in random scenarios: steps forward and back, jumps, new branches and changes of branch.
/// After each move, the state is that of a fresh run to the same position.
/// </summary>
public sealed class TimeWalkTests
{
    private const int Moves = 24;

    public static TheoryData<int> Tenths => [.. Enumerable.Range(0, 10)];

    [Theory]
    [MemberData(nameof(Tenths))]
    public void After_each_move_the_state_equals_that_of_a_fresh_run(int tenth)
    {
        for (var number = 0; number < 6; number++)
        {
            Walk((ulong)(1_000 + tenth * 6 + number));
        }
    }

    private static void Walk(ulong number)
    {
        var hash = new TraceHash();
        RunHistory? history = null;
        var beliefs = new BeliefCensus(id => history!.Cluster.Condition(id).IsUp); // called only while the cluster runs
        history = new RunHistory(RandomScenarios.Of(number), [hash, beliefs], mostBytes: 3 << 20);
        var rng = new KeyedRandom(number, 1).Draw(DrawPurpose.Scenario, Instant.Zero);
        for (var move = 0; move < Moves; move++)
        {
            Move(history, ref rng);
            AssertIsAsFresh(history, hash, beliefs, $"scenario {number}, move {move}");
        }
    }

    private static void Move(RunHistory history, ref Rng rng)
    {
        var branch = history.Branches[rng.Below(history.Branches.Count)];
        switch (rng.Below(9))
        {
            case 0 or 1: history.RunUntil(history.Cluster.Now + TimeSpan.FromMilliseconds(rng.Below(9_000))); break;
            case 2: history.Step(); break;
            case 3:
                history.JumpTo(branch, Destination.To(new Instant(rng.Below(branch.Edge.At.Microseconds + 1))));
                break;
            case 4: history.JumpTo(branch, Destination.ToEvent(rng.Below((int)history.Cluster.EventCount + 1))); break;
            case 5: history.JumpTo(history.Branch, Destination.To(history.EventBefore())); break;
            case 6: history.JumpTo(history.Branch, Destination.To(history.ChangeBefore())); break;
            case 7: history.JumpTo(branch, Destination.To(branch.Edge)); break;
            default: Act(history, ref rng); break;
        }
    }

    private static void Act(RunHistory history, ref Rng rng)
    {
        var node = new NodeId(rng.Below(history.Cluster.NodeCount));
        ClusterCommand command = rng.Below(3) switch
        {
            0 => new KillNode(node),
            1 => new SetValue(node, rng.Below(100)),
            _ => new PauseNode(node, TimeSpan.FromSeconds(2)),
        };
        if (history.IsAtEdge || history.CanFork)
        {
            history.Post(command, "another course");
        }
    }

    private static void AssertIsAsFresh(RunHistory history, TraceHash hash, BeliefCensus beliefs, string where)
    {
        var freshHash = new TraceHash();
        SimulatedCluster? fresh = null;
        var freshBeliefs = new BeliefCensus(id => fresh!.Condition(id).IsUp); // called only while the cluster runs
        fresh = new SimulatedCluster(history.ScenarioOf(history.Branch), freshHash, freshBeliefs);
        for (var step = 0L; step < history.Position.Step; step++)
        {
            fresh.Step();
        }

        fresh.RunUntil(history.Position.At, budget: 0);
        Assert.True(freshHash.Value == hash.Value, $"another hash at {where}");
        Assert.True(ClusterStateText.Of(fresh) == ClusterStateText.Of(history.Cluster), $"another state at {where}");
        Assert.Equal(
            (freshBeliefs.Suspicions, freshBeliefs.Deaths, freshBeliefs.FalseSuspicions, freshBeliefs.FalseDeaths),
            (beliefs.Suspicions, beliefs.Deaths, beliefs.FalseSuspicions, beliefs.FalseDeaths));
    }
}
