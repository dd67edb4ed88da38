using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Primitives;
using GossipLab.Operations.Tuning;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>Compares the false deaths that a search reports with those of long runs of the whole cluster.</summary>
internal static class EstimateValidation
{
    private const double MaxFactor = 2.5;
    private const double MinShare = 0.9;
    private const int WantedEvents = 25;
    private const int MinEvents = 8; // Fewer say too little about the rate; they are only compared with the bounds.

    // The work of one run, and of all runs of a point.
    private const double RunNodeSeconds = 2e6;
    private const double MaxNodeSeconds = 2.5e7;

    private const string Consul = "gossip_lan {}";

    private static readonly TimeSpan MaxRun = TimeSpan.FromHours(1);

    // None of these was used to choose the constants of the formulas, except for the first.
    private static readonly (string Settings, string Text, TuningCluster Cluster)[] Points =
    [
        ("Consul", Consul, Of(150, 2, 1)),
        ("Consul", Consul, Of(3, 5, 1)),
        ("Consul", Consul, Of(3, 12, 0)),
        ("Consul", Consul, Of(5, 12, 0)),
        ("Consul", Consul, Of(6, 1, 1)),
        ("Consul", Consul, Of(7, 7, 0)),
        ("Consul", Consul, Of(12, 18, 0)),
        ("Consul", Consul, Of(24, 8, 1)),
        ("Consul", Consul, Of(40, 0, 1)),
        ("Consul", Consul, Of(64, 8, 0)),
        ("Consul", Consul, Of(80, 2, 3)),
        ("Consul", Consul, Of(100, 15, 0)),
        ("Consul", Consul, Of(60, 2, 1) with { TimePerMessage = TimeSpan.FromSeconds(2) }),
        ("Consul", Consul, Of(70, 2, 1) with { PauseDuration = TimeSpan.FromSeconds(4) }),
        ("Consul", Consul, Of(45, 12, 2) with { PauseDuration = TimeSpan.FromSeconds(6), TimePerMessage = default }),
        ("Consul", Consul, Of(90, 2, 1) with { Zones = 3, LatencyBetweenZones = TimeSpan.FromMilliseconds(30) }),
        ("Consul", Consul, Of(36, 3, 0) with { Zones = 2, LatencyBetweenZones = TimeSpan.FromMilliseconds(200) }),
        ("`retransmit_mult` 2", "gossip_lan { retransmit_mult = 2 }", Of(120, 4, 1)),
        ("`retransmit_mult` 2", "gossip_lan { retransmit_mult = 2 }", Of(2_000, 2, 1)),
        ("`retransmit_mult` 3", "gossip_lan { retransmit_mult = 3 }", Of(400, 2, 2)),
        ("`retransmit_mult` 3", "gossip_lan { retransmit_mult = 3 }", Of(600, 6, 0)),
        ("`retransmit_mult` 3", "gossip_lan { retransmit_mult = 3 }", Of(1_200, 2, 1)),
        ("`retransmit_mult` 5", "gossip_lan { retransmit_mult = 5 }", Of(75, 2, 1)),
        ("`retransmit_mult` 6", "gossip_lan { retransmit_mult = 6 }", Of(8, 2, 1)),
        ("`retransmit_mult` 7", "gossip_lan { retransmit_mult = 7 }", Of(3, 2, 1)),
        ("`suspicion_mult` 6", "gossip_lan { suspicion_mult = 6 }", Of(96, 2, 1)),
        ("`gossip_interval` 1 s", "gossip_lan { gossip_interval = \"1s\" }", Of(55, 5, 1)),
        ("Alertmanager", "alertmanager --cluster.probe-interval=1s", Of(5, 2, 1)),
        ("Tempo", "storage: { trace: {} }\nmemberlist: {}", Of(30, 12, 0)),
        ("Serf, local", """{ "node_name": "a", "profile": "local" }""", Of(20, 4, 0)),
    ];

    /// <summary>Prints one line for each point.</summary>
    /// <returns>Whether enough estimates are near, and no upper bound is below the long run's lower bound.</returns>
    public static bool Run(TextWriter output)
    {
        output.WriteLine("| settings | cluster | reported per day | long run per day | events | ratio |");
        output.WriteLine("|---|---|--:|--:|--:|--:|");
        var compared = new List<(double Rate, bool IsNear)>();
        var tooLow = 0;
        foreach (var (settings, text, cluster) in Points)
        {
            var plan = TuningPlan.For(GossipConfiguration.Read(text), cluster);
            var reported = Search.FalseDeaths(plan);
            var rate = reported.PerDay;
            var (truth, events) = Count(plan);
            var ratio = rate.Value / truth.Value;
            if (rate.High < truth.Low)
            {
                tooLow++;
            }

            compared.AddRange(events < MinEvents ? [] : [(truth.Value, ratio is >= 1 / MaxFactor and <= MaxFactor)]);
            output.WriteLine($"| {settings} | {Describe(cluster)} | {Text(rate)}, "
                + $"{(reported.Basis == FalseDeathBasis.Model ? "model" : "counted")} | {Text(truth)} | {events} "
                + $"| {(events < MinEvents ? "–" : $"{ratio:0.00}")}{(rate.High < truth.Low ? ", too low" : "")} |");
        }

        var near = compared.Count(point => point.IsNear);
        output.WriteLine($"\n{near} of {compared.Count} within a factor of {MaxFactor}; the rates span a factor of "
            + $"{compared.Max(point => point.Rate) / compared.Min(point => point.Rate):N0}. "
            + $"Upper bounds below the long run's lower bound: {tooLow} of {Points.Length}.");
        return near >= MinShare * compared.Count && tooLow == 0;
    }

    private static (Estimate PerDay, int Events) Count(TuningPlan plan)
    {
        var simulation = plan.Simulation with { Seed = Search.OtherSeed };
        var nodes = plan.Cluster.Nodes;
        var lasts = TimeSpan.FromSeconds(Math.Min(MaxRun.TotalSeconds, Math.Round(RunNodeSeconds / nodes)));
        var counts = new List<int>();
        var events = 0;
        while (events < WantedEvents && counts.Count * lasts.TotalSeconds * nodes < MaxNodeSeconds)
        {
            counts.Add(simulation.MeasureLong(plan.Options, counts.Count, lasts).FalseDeaths);
            events += counts[^1];
        }

        return (Estimate.OfRate(counts, counts.Count * lasts.TotalDays), events);
    }

    private static TuningCluster Of(int nodes, uint lossPercent, int overloaded) =>
        TuningCluster.Default with { Nodes = nodes, Loss = Ratio.Percent(lossPercent), SlowNodes = overloaded };

    private static string Describe(TuningCluster cluster) => TuningMethod.Cluster(cluster)
        + (cluster.Zones > 1 ? $" {cluster.LatencyBetweenZones.TotalMilliseconds} ms apart" : "")
        + (cluster.TimePerMessage != TuningCluster.Default.TimePerMessage
            ? $", {cluster.TimePerMessage.TotalSeconds} s per message" : "")
        + (cluster.HasPauses ? $", pauses of {cluster.PauseDuration.TotalSeconds} s" : "");

    private static string Text(Estimate rate) =>
        $"{TuningFigures.Rough(rate.Value)} ({TuningFigures.Rough(rate.Low)} to {TuningFigures.Rough(rate.High)})";
}
