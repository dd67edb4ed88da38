using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>
/// Runs the synchronous model of the papers in the simulator: all nodes tick at the same time, once per second; all
/// messages of a round arrive before the next one; one node has the value before the first round.
/// </summary>
internal static class SynchronousRun
{
    private const long Round = 1_000_000;

    /// <summary>Starts a run and stops before its first round.</summary>
    /// <param name="nodes">Number of nodes. The node that gets the value is the seed modulo this number.</param>
    /// <param name="spread">Dissemination settings; interval and phase are replaced by those of the model.</param>
    /// <param name="seed">Random seed of the run.</param>
    /// <param name="loss">Share of lost messages.</param>
    public static SimulatedCluster Start(int nodes, DisseminationOptions spread, ulong seed, Ratio loss = default)
    {
        var cluster = new SimulatedCluster(new Scenario
        {
            Nodes = nodes,
            Seed = seed,
            Node = new GossipNodeOptions
            {
                Dissemination = spread with { Interval = TimeSpan.FromSeconds(1), Phase = TickPhase.LockStep },
            },
            Network = new NetworkOptions
            {
                Loss = loss,
                Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = TimeSpan.FromMilliseconds(10) },
            },
            Commands = [new TimedCommand(new Instant(1), new SetValue(new NodeId((int)(seed % (ulong)nodes)), 7))],
        });
        cluster.RunUntil(new Instant(1));
        return cluster;
    }

    /// <summary>Continues a run until a round is over.</summary>
    /// <param name="cluster">The run.</param>
    /// <param name="round">Number of the round, from 1; 0 is the state before the first round.</param>
    public static void RunRounds(SimulatedCluster cluster, int round) =>
        cluster.RunUntil(new Instant(round * Round + Round / 2));

    /// <summary>Continues a run until all nodes are informed.</summary>
    /// <returns>Number of rounds that it took.</returns>
    public static long RunUntilAllInformed(SimulatedCluster cluster)
    {
        while (!cluster.Census.IsConverged)
        {
            cluster.Step();
        }

        return cluster.Now.Microseconds / Round;
    }
}

/// <summary>Result of one run of rumor mongering with a stop rule, as in the tables of Demers et al.</summary>
/// <param name="Residue">Share of sites that never received the value (s).</param>
/// <param name="Traffic">Number of messages with the value per site (m). Feedback and requests are not counted.</param>
/// <param name="LastRound">Round in which the last site received the value (t_last).</param>
internal readonly record struct RumorOutcome(double Residue, double Traffic, int LastRound)
{
    /// <summary>Simulates one run until the rumor ends.</summary>
    /// <param name="sites">Number of sites.</param>
    /// <param name="spread">Dissemination settings.</param>
    /// <param name="rounds">Number of rounds to simulate.</param>
    /// <param name="seed">Random seed of the run.</param>
    public static RumorOutcome Of(int sites, DisseminationOptions spread, int rounds, ulong seed)
    {
        var cluster = SynchronousRun.Start(sites, spread, seed);
        var informed = 1;
        var last = 0;
        for (var round = 1; round <= rounds; round++)
        {
            SynchronousRun.RunRounds(cluster, round);
            if (cluster.Census.Informed > informed)
            {
                last = round;
            }

            informed = cluster.Census.Informed;
        }

        var told = cluster.Counters.SentOf(MessageKind.Push) + cluster.Counters.SentOf(MessageKind.PullReply);
        return new RumorOutcome(1 - (double)informed / sites, (double)told / sites, last);
    }
}
