using GossipLab.Analysis.Models;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>
/// Das, Gupta and Motivala 2002: the time until the first probe of a failed member does not depend on the group size.
/// </summary>
internal static class SwimTables
{
    private const int LastPeriod = 4;
    private const int Sizes = 5;
    private const int Smallest = 8;

    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    // Long enough for every first probe: more than 12 periods have a probability of about 1 in 100,000.
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(12);

    /// <summary>
    /// Reproduces the mean number of periods until the first probe, and the probabilities of periods 1 to 4.
    /// </summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable FirstProbe(int runs)
    {
        var lines = Enumerable.Range(0, Sizes).Select(step => Line(Smallest << step, runs));
        return new PaperTable(
            "SWIM: the first probe of a failed member",
            "Das, Gupta, Motivala, \"SWIM\", DSN 2002, section 3.2: a mean of e/(e - 1) = 1.58 periods for large "
            + "groups. The paper column is the formula for the group size: a member is probed in a period with "
            + "probability q = 1 - (1 - 1/m)^m by m others.",
            "memberlist's LAN settings, period 1 s, no loss, 2 ms latency; one node is killed at a random time in "
            + "the sixth second. The result is the number of periods from the crash, rounded up.",
            "nodes",
            ["mean, periods", .. Enumerable.Range(1, LastPeriod).Select(period => $"in period {period}, %")],
            [.. lines], runs,
            "The measurements of the paper were not available, so this checks its formula and its claim that the time "
            + "does not grow with the group. Members are probed in a shuffled round robin, not at random: a member "
            + "that has just probed the failed one does not probe it again soon. This matters little in large groups.");
    }

    private static PaperLine Line(int nodes, int runs)
    {
        var waits = Seeds.Play(runs, seed => PeriodsToFirstProbe(nodes, seed));
        var others = nodes - 1;
        var chance = 1 - Math.Pow(1 - 1.0 / others, others);
        return new PaperLine($"{nodes}",
        [
            PaperFigure.Of(MembershipModel.FirstProbePeriods(nodes), waits),
            .. Enumerable.Range(1, LastPeriod).Select(period => PaperFigure.Share(
                100 * chance * Math.Pow(1 - chance, period - 1), waits, wait => wait.Equals(period))),
        ]);
    }

    /// <summary>Returns the number of periods until the first probe of a killed node, rounded up.</summary>
    /// <param name="nodes">Number of members, including the killed one.</param>
    /// <param name="seed">Random seed of the run; it also determines the time of the crash.</param>
    public static double PeriodsToFirstProbe(int nodes, ulong seed)
    {
        var victim = new NodeId(nodes - 1);
        var killedAt = Instant.FromMilliseconds(5_000)
            + TimeSpan.FromMicroseconds(new KeyedRandom(seed, -2).Draw(DrawPurpose.Scenario, default).Below(1_000_000));
        Instant? probedAt = null;
        var listener = new ReportListener((stamp, what) =>
        {
            if (what.Rule == Rule.ProbeStarted && what.Subject == victim && stamp.At >= killedAt)
            {
                probedAt ??= stamp.At;
            }
        });
        var cluster = new SimulatedCluster(
            new Scenario
            {
                Nodes = nodes,
                Seed = seed,
                Node = GossipNodeOptions.Swim,
                Network = new NetworkOptions
                {
                    Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = TimeSpan.FromMilliseconds(2) },
                },
                Commands = [new TimedCommand(killedAt, new KillNode(victim))],
            },
            listener);
        while (probedAt is null && cluster.Now < killedAt + Watched)
        {
            cluster.Step();
        }

        return Math.Ceiling(((probedAt ?? cluster.Now) - killedAt) / Period);
    }
}
