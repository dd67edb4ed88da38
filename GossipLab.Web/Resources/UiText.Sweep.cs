using System.Globalization;
using GossipLab.Core.Experiments;
using GossipLab.Core.Simulation;

namespace GossipLab.Web.Resources;

internal static partial class UiText
{
    public static class Sweep
    {
        public const string Name = "Sweep";
        public const string Lead =
            "A single run is not representative. A sweep simulates many seeds at each value of a parameter and shows "
            + "what to expect: the median, and the range of 90 % of the runs.";

        public const string Run = "Scenario";
        public const string First = "Parameter";
        public const string Second = "Second parameter";
        public const string None = "none";
        public const string From = "From";
        public const string To = "To";
        public const string Step = "Step";
        public const string Seeds = "Runs per point";
        public const string Metric = "Metric";
        public const string AtLeast = "Min run time (s)";
        public const string Narrow = "Stop at band width";
        public const string Budget = "Budget per node (B/s, uncompressed)";
        public const string PlainRun = "64 nodes, push, lock-step";
        public const string More = "More options, or open a sweep file";
        public const string HeatKey = "Cells show the median. Darker cells are higher.";
        public const string Ask = "Example sweeps";
        public static readonly (string Question, string Fields)[] Questions =
        [
            ("How does the fan-out (1 to 6) change the time to inform all nodes?",
                "x=fanOut&from=1&to=6&step=1&metric=roundsToAll"),
            ("How much does message loss cost, and does a larger fan-out compensate for it?",
                "x=fanOut&from=1&to=6&step=1&y=lossPercent&yfrom=0&yto=60&ystep=20&metric=roundsToAll"),
            ("How much longer does it take if nodes talk to their neighbors in a ring, a tree or a small world only?",
                "x=overlayKind&metric=roundsToAll&seeds=40"),
            ("How much longer does it take in a cluster ten times as large?",
                "x=nodes&from=50&to=500&step=50&metric=roundsToAll"),
            ("How does the probe interval change the time to detect a crash?",
                "s=crash-detection&x=probeIntervalMilliseconds&from=600&to=3000&step=400&metric=secondsToAllDetections"
                + "&seeds=40"),
        ];

        public const string Start = "Start";
        public const string Resume = "Continue";
        public const string Files = "Files";
        public const string Plan = "Sweep file";
        public const string Load = "Open sweep file";
        public const string Kept = "Saved sweeps";
        public const string Unfinished = "Your unfinished sweeps";
        public const string Table = "As a table";
        public const string Png = "PNG";
        public const string OpenRun = "Open run";
        public const string Never = "not reached";
        public const string Median = "median";
        public const string BandKey = "p5 to p95";
        public const string BytesKey = "bytes per second and node, uncompressed (right)";
        public const string InMemory = "This server cannot write sweeps to disk: they are lost when it stops.";

        public const string Unknown = "This server no longer has that sweep. Start it again, or open its file.";

        public static string TooMuch(int most) => string.Create(CultureInfo.InvariantCulture,
            $"This server allows at most {most:N0} runs per sweep; the command line has no such limit.");

        public static string TooLarge(int most) => string.Create(CultureInfo.InvariantCulture,
            $"Sweeps in the browser can have at most {most:N0} nodes; the command line has no such limit.");

        public static string LinkError(string field, IEnumerable<string> allowed) =>
            $"The link's {field} must be one of {string.Join(", ", allowed)}. The form keeps its value.";

        public static string LinkNumber(string field, int most) => string.Create(CultureInfo.InvariantCulture,
            $"The link's {field} must be a whole number from 0 to {most:N0}. The form keeps its value.");

        public static string FromFile(string name) => $"{name}, from file";
        public static string KeptRuns(SweepPlan plan, int runs) => string.Create(CultureInfo.InvariantCulture,
            $"{runs:N0}{(plan.MaxBandWidth is null && runs < plan.Points * plan.Seeds
                ? $" of {plan.Points * plan.Seeds:N0}" : "")} runs");

        public static string Played(SweepPlan plan, string engine)
        {
            var isTurned = plan.X.Parameter == RunSettings.Nodes || plan.Y?.Parameter == RunSettings.Nodes;
            var nodes = isTurned ? "" : $", {plan.Scenario.Nodes} nodes";
            return string.Create(CultureInfo.InvariantCulture,
                $"{plan.Scenario.Name}{nodes}, {plan.Seeds:N0} runs per point, seeds from {plan.Scenario.Seed}; ")
                + $"GossipLab, engine {engine}";
        }

        public static string Range(string field) => $"{field}: From must not exceed To, and Step must be 1 or more";

        public static string Progress(int done, int needed, TimeSpan? left) => string.Create(
            CultureInfo.InvariantCulture, $"{done:N0} of {needed:N0} runs{Jobs.Left(left)}");

        public static string Finished(int runs) => string.Create(
            CultureInfo.InvariantCulture, $"{runs:N0} runs, all that were needed");

        public static string Knee(string parameter, string value, bool falls) => string.Create(
            CultureInfo.InvariantCulture,
            $"Knee: the median bends most at {parameter} = {value}{(falls ? "; higher values gain less." : ".")}");

        public static string ModelMeets => "Model: the mean-field curve, without randomness. It matches every median.";

        public static string ModelError(double share, string parameter, string value) => string.Create(
            CultureInfo.InvariantCulture, $"Model: the mean-field curve, without randomness. At {parameter} = {value}")
            + string.Create(CultureInfo.InvariantCulture, $" its error is largest: {share * 100:0.#} % of the median.");

        public static string Within(string parameter, string value, double budget) => string.Create(
            CultureInfo.InvariantCulture,
            $"Budget: up to {parameter} = {value} a node sends at most {budget:0} B/s in the median run.");

        public static string Beyond(double budget) => string.Create(
            CultureInfo.InvariantCulture, $"Budget: every point needs more than {budget:0} B/s per node.");

        public static string Point(string name, string median, string low, string high, int runs) =>
            string.Create(CultureInfo.InvariantCulture,
                $"{name}: median {median}, 90 % between {low} and {high}, {runs} runs; opens the median run");

        public static string MetricName(RunMetric metric) => metric switch
        {
            RunMetric.SecondsToHalf => "Seconds until half informed",
            RunMetric.SecondsToMost => "Seconds until 99 % informed",
            RunMetric.SecondsToAll => "Seconds until all informed",
            RunMetric.RoundsToHalf => "Gossip intervals until half informed",
            RunMetric.RoundsToMost => "Gossip intervals until 99 % informed",
            RunMetric.RoundsToAll => "Gossip intervals until all informed",
            RunMetric.Messages => "Messages",
            RunMetric.BytesPerNodeSecond => "Bytes per second and node, uncompressed",
            RunMetric.WastedShare => "Share of redundant messages",
            RunMetric.FalseSuspicionsPerNodeHour => "False suspicions per node-hour",
            RunMetric.FalseDeathsPerNodeHour => "False deaths per node-hour",
            RunMetric.SecondsToFirstDetection => "Seconds until first node detects the crash",
            RunMetric.SecondsToAllDetections => "Seconds until all nodes detect the crash",
            RunMetric.Refutations => "Refutations",
            RunMetric.Disagreement => "Disagreement at the end",
            _ => "Share of nodes never informed",
        };
    }
}
