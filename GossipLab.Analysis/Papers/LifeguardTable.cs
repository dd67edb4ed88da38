using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>Dadgar, Phillips and Currey 2017: false positives caused by overloaded members.</summary>
internal static class LifeguardTable
{
    private const int Members = 100;

    private static readonly Instant Begins = new(5_000_000);
    private static readonly Instant Ends = new(125_000_000);

    // The LAN settings of memberlist, except for alpha and beta (figure 2 of the paper) and nacks that are sent before
    // the deadline, as in the runs of the paper.
    private static readonly MembershipOptions Lan = MembershipOptions.Lan with
    {
        SuspicionMultiplier = 5,
        SuspicionMaxMultiplier = 6,
        NackAtShareOfTimeout = Ratio.Percent(80),
    };

    // The enabled components of Lifeguard, and the results in the table of the paper.
    private static readonly Variant[] Variants =
    [
        new("SWIM", Of(probe: false, suspicion: false, buddy: false), 339_002, 1_326),
        new("LHA-Probe", Of(probe: true, suspicion: false, buddy: false), 229_574, 436),
        new("LHA-Suspicion", Of(probe: false, suspicion: true, buddy: false), 10_174, 89),
        new("Buddy System", Of(probe: false, suspicion: false, buddy: true), 318_935, 591),
        new("Lifeguard", Of(probe: true, suspicion: true, buddy: true), 5_193, 25),
    ];

    // Number of overloaded members, duration of an overload, and duration of normal operation between two overloads.
    private static readonly Overload[] All =
    [
        .. from troubled in new[] { 4, 16, 32 }
        from still in new[] { 8.0, 16.0, 32.0 }
        from runs in new[] { 0.004, 0.256, 4.0 }
        select new Overload(troubled, TimeSpan.FromSeconds(still), TimeSpan.FromSeconds(runs)),
    ];

    /// <summary>Reproduces the table of false positives, with the detection time of a real crash.</summary>
    /// <param name="runs">Number of repetitions of the whole set of overloads, and number of crashes.</param>
    /// <param name="isReduced">Whether to run only two of the overloads, with no and with all components.</param>
    public static PaperTable Table(int runs, bool isReduced)
    {
        Overload[] overloads = isReduced ? [Some(4, 32), Some(32, 16)] : All;
        var lines = Lines(isReduced ? [Variants[0], Variants[^1]] : Variants, overloads, runs);
        return new PaperTable(
            "Lifeguard: false positives under overload",
            "Dadgar, Phillips, Currey, \"Lifeguard\", arXiv 1707.00788, the table of false positives by component. "
            + "The printed numbers are events in all runs of the paper.",
            $"{Members} members, memberlist's LAN settings with alpha 5 and beta 6. Overloaded members handle no "
            + "messages for some time, while their timers stay on time; then they process their queue, run normally "
            + "for a moment, and are overloaded again, for two minutes in total. All combinations of: "
            + $"{Join(overloads.Select(load => $"{load.Troubled}"))} overloaded members; overloaded for "
            + $"{Join(overloads.Select(load => Text(load.Still)))}; normal for "
            + $"{Join(overloads.Select(load => Text(load.Runs)))}. An event is a member that starts to believe a "
            + "healthy member dead; \"at healthy members\" counts only healthy observers. A crash in a "
            + "cluster without overload shows the effect on the detection time.",
            "variant",
            [
                "false positives, % of SWIM", "at healthy members, % of SWIM", "at healthy members, events",
                "crash to first detection, s", "crash to all detections, s",
            ],
            lines, runs,
            "The overloads of the paper ran on 100 virtual machines; their durations and mix were not available, so "
            + "only the shape can be compared. Overloads shorter than the suspicion (10 s) cause no false deaths here. "
            + "A member whose whole process is paused, including its timers, accuses no other member here: it "
            + "processes its queue in order, answers before deadlines. The latencies of the paper were not "
            + "available; in a healthy "
            + "cluster Lifeguard detects a crash as fast as SWIM, since enough others confirm it.")
        {
            Summary = Summary(lines[0], lines[^1]),
        };
    }

    private static string Summary(PaperLine swim, PaperLine lifeguard)
    {
        var without = swim.Figures[2];
        var with = lifeguard.Figures[2];
        return string.Create(CultureInfo.InvariantCulture,
            $"Healthy members declared healthy members dead {without.Mean:0.#} times with SWIM and {with.Mean:0.#} ")
            + string.Create(CultureInfo.InvariantCulture,
                $"times with full Lifeguard; in the worst case {without.Percentile5:0} against {with.Percentile95:0}. ")
            + string.Create(CultureInfo.InvariantCulture,
                $"A crash in a healthy cluster is known to all after {swim.Figures[4].Mean:0.0} s with SWIM and after ")
            + string.Create(CultureInfo.InvariantCulture, $"{lifeguard.Figures[4].Mean:0.0} s with Lifeguard.");
    }

    private static Overload Some(int troubled, double still) => All.First(load =>
        load.Troubled == troubled && load.Still == TimeSpan.FromSeconds(still) && load.Runs < TimeSpan.FromSeconds(1));

    private static PaperLine[] Lines(Variant[] variants, Overload[] overloads, int runs)
    {
        var counts = variants.Select(variant =>
            Seeds.Play(runs, seed => Count(overloads, variant.Options, seed))).ToArray();
        var all = counts[0].Average(count => count.All);
        var healthy = counts[0].Average(count => count.AtHealthy);
        return [.. variants.Select((variant, place) => Line(variant, counts[place], all, healthy, runs))];
    }

    private static PaperLine Line(
        Variant variant, (double All, double AtHealthy)[] counts, double all, double atHealthy, int runs)
    {
        var crashes = Seeds.Play(runs, seed => Crash(variant.Options, seed));
        return new PaperLine(variant.Name,
        [
            PaperFigure.Of(
                100.0 * variant.All / Variants[0].All, [.. counts.Select(count => 100 * count.All / all)]),
            PaperFigure.Of(
                100.0 * variant.AtHealthy / Variants[0].AtHealthy,
                [.. counts.Select(count => 100 * count.AtHealthy / atHealthy)]),
            PaperFigure.Of(variant.AtHealthy, [.. counts.Select(count => count.AtHealthy)]),
            PaperFigure.Of(null, [.. crashes.Select(crash => crash.Read(RunMetric.SecondsToFirstDetection))]),
            PaperFigure.Of(null, [.. crashes.Select(crash => crash.Read(RunMetric.SecondsToAllDetections))]),
        ]);
    }

    private static (double All, double AtHealthy) Count(Overload[] overloads, MembershipOptions options, ulong seed)
    {
        var all = 0;
        var atHealthy = 0;
        foreach (var load in overloads)
        {
            var firstTroubled = Members - load.Troubled;
            var listener = new ReportListener((stamp, what) =>
            {
                if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead, Rule: not Rule.MemberReaped }
                    && what.Subject.Index < firstTroubled)
                {
                    all++;
                    if (stamp.Node.Index < firstTroubled)
                    {
                        atHealthy++;
                    }
                }
            });
            var cluster = new SimulatedCluster(Run(options, seed) with { Commands = [.. Troubles(load)] }, listener);
            cluster.RunUntil(Ends);
        }

        return (all, atHealthy);
    }

    private static RunResult Crash(MembershipOptions options, ulong seed)
    {
        var moment = Begins + TimeSpan.FromMicroseconds(new KeyedRandom(seed, -2).Draw(DrawPurpose.Scenario, default)
            .Below(1_000_000));
        var scenario = Run(options, seed) with
        {
            Commands = [new TimedCommand(moment, new KillNode(new NodeId(Members - 1)))],
        };
        return MeasuredRun.Measure(scenario, TimeSpan.FromMinutes(2), static () => false)!; // Never canceled.
    }

    private static Scenario Run(MembershipOptions options, ulong seed) => new()
    {
        Nodes = Members,
        Seed = seed,
        Node = GossipNodeOptions.Swim with { Membership = options },
    };

    private static IEnumerable<TimedCommand> Troubles(Overload load)
    {
        for (var at = Begins; at < Ends; at += load.Still + load.Runs)
        {
            for (var place = 1; place <= load.Troubled; place++)
            {
                yield return new TimedCommand(at, new SlowNode(new NodeId(Members - place), load.Still));
            }

            for (var place = 1; place <= load.Troubled; place++)
            {
                yield return new TimedCommand(at + load.Still, new SlowNode(new NodeId(Members - place), default));
            }
        }
    }

    private static MembershipOptions Of(bool probe, bool suspicion, bool buddy) => Lan with
    {
        HealthAwareProbe = probe, DynamicSuspicion = suspicion, BuddySystem = buddy,
    };

    private static string Text(TimeSpan span) => FormattableString.Invariant($"{span.TotalSeconds} s");

    private static string Join(IEnumerable<string> choices) => string.Join(" or ", choices.Distinct());

    private sealed record Variant(string Name, MembershipOptions Options, int All, int AtHealthy);

    private sealed record Overload(int Troubled, TimeSpan Still, TimeSpan Runs);
}
