using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Labs.Clusters;

namespace GossipLab.Web.Features.Curve;

/// <summary>The texts of the infection curve.</summary>
internal static class CurveText
{
    public const string Title = "Infection curve";
    public const string Axis = "Informed nodes:";
    public const string AxisOfConflict = "Nodes with the most common value:";
    public const string AxisOfKeys = "Nodes with all newest keys:";
    public const string UpToDate = "Up to date";
    public const string Measured = "measured";
    public const string DisagreementHint = "Share of all pairs of running nodes whose membership views differ";
    public const string ModelHint =
        "Mean-field model of push gossip: i' = n - (n - i) q^i with q = 1 - f(1 - p)/(n - 1), one step per "
        + "interval";
    public const string NoModel = "no model line";
    public const string NoModelHint =
        "The model covers only push to random members, without a stop rule and without an overlay";
    public const string TableHint = "Show the data as a table";
    public const string Informed = "Informed";
    public const string Running = "Running";
    public const string NothingYet = "No value has been set yet.";

    public const string Set = "Set a value";

    public const string ForecastNever = "forecast: not all will be informed under these conditions";

    public const string Band = "Other runs";
    public const string BandHint = "Shows the range of 90 % of other random runs (c)";
    public const string BandStop = "Stop";
    public const string BandContinue = "Continue";
    public const string BandProgress = "Other random runs";
    public const string BandColumn = "90 % of other runs";

    public static string BandRuns(string done, string wanted) => $"{done} of {wanted} runs";

    public static string BandMeasured(string runs) => $"90 % of {runs} other random runs, with median";

    public static string BandSource(string runs) =>
        $"Measured over {runs} runs that differ only in the seed. Messages that you dropped, held, delivered or "
        + "duplicated by hand are not changed in these runs";

    public static string BandAnnouncement(string runs) => $"The band of {runs} runs with other seeds is shown.";

    public static string Percentile(int percentile) => $"this run: percentile {percentile}";

    public static string PercentileHint(int percentile, string runs) =>
        $"All nodes were informed sooner in {percentile} % of {runs} runs with other seeds; a tie counts half";

    public static string PercentileAnnouncement(int percentile, string runs) =>
        $"This run: percentile {percentile}. {PercentileHint(percentile, runs)}.";

    public static string BandAt(SpreadBandPoint point, int runs) =>
        $"In 90 % of {runs} other random runs, {point.Low} to {point.High} nodes are informed at this time.";

    public static string ForecastHint(int runs) =>
        $"Range of the middle 90 % of {runs} runs that continue from this state with other seeds";

    public static string Forecast(string fewest, string most) =>
        $"forecast: all informed in {fewest}–{most} more rounds (90 %)";

    public static string ForecastOpen(string fewest) =>
        $"forecast: all informed in {fewest} more rounds at the earliest, possibly never";

    public static string Known(string informed, string running) => $"{informed} of {running} informed";

    public static string Description(string time, string known) => $"At {time}: {known}.";

    public static string Disagreement(string share) => $"disagreement about members (top is 100 %): {share}";
}

/// <summary>The texts of the simulated baseline of a real cluster.</summary>
internal static class BaselineText
{
    public const string Title = "Simulated baseline";
    public const string Explained =
        "The same cluster, simulated with many seeds. The band covers 90 % of the runs.";

    public const string Band = "simulated p5–p95";
    public const string Middle = "simulated median";
    public const string WaitingForValue =
        "After a value is set, the real cluster is compared with the simulation here.";
    public const string TooFewNodes = "The simulation needs at least two running nodes.";
    public const string Cancel = "Cancel";
    public const string Resume = "Simulate";
    public const string Spread = "Value";
    public const string SpreadHint = "Number of nodes known to hold the newest value";
    public const string Charts = "Chart";
    public const string Low = "p5";
    public const string High = "p95";
    public const string Real = "real";
    public const string NoMembership = "without the traffic of the failure detector";

    public static string Death(string node) => $"Death of {node}";

    public static string DeathHint(string node) => $"Number of other nodes known to believe {node} dead";

    public static string Progress(int done, int wanted) =>
        string.Create(CultureInfo.InvariantCulture, $"{done} of {wanted} runs");

    public static string SimulatedLatency(string message) => $"simulated latency: {message} per message";

    public static string InsideSoFar => "As fast as simulated so far.";

    public static string Inside => "As fast as simulated.";

    public static string Ahead(string at, int real, int high) => string.Create(CultureInfo.InvariantCulture,
        $"Faster than simulated from {at}: {Quantity.Of(real, "node")}, simulated p95 is {high}.");

    public static string Behind(string at, int real, int low) => string.Create(CultureInfo.InvariantCulture,
        $"Slower than simulated from {at}: {Quantity.Of(real, "node")}, simulated p5 is {low}.");
}

/// <summary>The test ids of the infection curve.</summary>
internal static class CurveTestIds
{
    public const string Curve = "curve";
    public const string Table = "curve-table";
    public const string TableToggle = "curve-table-toggle";
    public const string Model = "curve-model";
    public const string Set = "curve-set";
    public const string Forecast = "forecast";
    public const string Band = "curve-band";
    public const string BandToggle = "curve-band-toggle";
    public const string BandWord = "curve-band-word";
    public const string BandStop = "curve-band-stop";
    public const string Percentile = "percentile";
    public const string Disagreement = "disagreement";
    public const string Baseline = "shadow";
    public const string BaselineCancel = "shadow-cancel";
    public const string BaselineVerdict = "shadow-verdict";
    public const string Spread = "curve-spread";
    public const string Death = "curve-death";
}
