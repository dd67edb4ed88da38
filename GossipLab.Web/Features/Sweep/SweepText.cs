using System.Globalization;
using GossipLab.Analysis.Sweeps;
using GossipLab.Services.Scheduling;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The texts of the sweep page.</summary>
internal static class SweepText
{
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
    public const string Ask = "More examples";
    public const string Example = "Example: fan-out 1 to 6 with 64 nodes";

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
    public const string InMemory =
        "This server cannot write sweeps to disk: they are lost when it stops. Download the results that you need.";

    public const string Unknown = "This server no longer has that sweep. Start it again, or open its file.";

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

    public static string LinkError(string field, IEnumerable<string> allowed) =>
        $"The link's {field} must be one of {string.Join(", ", allowed)}. The form keeps its value.";

    public static string LinkNumber(string field, int most) => string.Create(CultureInfo.InvariantCulture,
        $"The link's {field} must be a whole number from 0 to {most:N0}. The form keeps its value.");

    public static string FromFile(string name) => $"{name}, from file";

    public static string KeptRuns(SweepPlan plan, int runs) => string.Create(CultureInfo.InvariantCulture,
        $"{runs:N0}{(plan.MaxBandWidth is null && runs < plan.Points * plan.Seeds
            ? $" of {plan.Points * plan.Seeds:N0}" : "")} runs");

    public static string Range(string field) => $"{field}: From must not exceed To, and Step must be 1 or more";

    public static string Progress(int done, int needed, TimeSpan? left) => string.Create(
        CultureInfo.InvariantCulture, $"{done:N0} of {needed:N0} runs{JobText.Left(left)}");

    public static string Finished(int runs) => string.Create(
        CultureInfo.InvariantCulture, $"Done: {runs:N0} runs");

    public static string Knee(string parameter, string value, bool falls) => string.Create(
        CultureInfo.InvariantCulture,
        $"The curve bends most at {parameter} = {value}{(falls ? ": higher values gain less." : ".")}");

    public static string ModelMeets(int modeled, int points) => modeled == points
        ? "Model: the mean-field curve, without randomness. It matches every median."
        : string.Create(CultureInfo.InvariantCulture,
            $"Model: the mean-field curve, without randomness. It covers {modeled} of {points} points, ")
            + "and matches the median there.";

    public static string ModelError(double share, string parameter, string value) => string.Create(
        CultureInfo.InvariantCulture, $"Model: the mean-field curve, without randomness. At {parameter} = {value}")
        + string.Create(CultureInfo.InvariantCulture, $" its error is largest: {share * 100:0.#} % of the median.");

    public static string Within(string parameter, string value, double budget) => string.Create(
        CultureInfo.InvariantCulture,
        $"Budget: up to {parameter} = {value} a node sends at most {budget:0} B/s in the median run.");

    public static string Beyond(double budget) => string.Create(
        CultureInfo.InvariantCulture, $"Budget: every point needs more than {budget:0} B/s per node.");
}

/// <summary>The test ids of the sweep page.</summary>
internal static class SweepTestIds
{
    public const string Sweep = "sweep";
    public const string Form = "sweep-form";
    public const string First = "sweep-first";
    public const string Example = "sweep-example";
    public const string Submit = "sweep-submit";
    public const string Error = "sweep-fault";
    public const string Resume = "sweep-resume";
    public const string Progress = "sweep-progress";
    public const string Chart = "sweep-chart";
    public const string Model = "sweep-model";
    public const string Hints = "sweep-hints";
    public const string Table = "sweep-table";
    public const string Examples = "sweep-examples";
    public const string Png = "sweep-png";
    public const string File = "sweep-file";
}
