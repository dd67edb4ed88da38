using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;

namespace GossipLab.Operations.Tuning;

/// <summary>One limit of a search, and what some settings achieve.</summary>
/// <param name="Name">The name of the figure, with its unit.</param>
/// <param name="Limit">The limit; null if there is none.</param>
/// <param name="Value">The figure.</param>
/// <param name="Note">Its bounds, and "model" if a formula takes part; may be empty.</param>
/// <param name="Verdict">Whether the figure is within the limit.</param>
public sealed record TuningFigure(string Name, string? Limit, string Value, string Note, TuningVerdict Verdict)
{
    /// <summary>The kind of the runs that measure the figure.</summary>
    public TrialKind Kind { get; init; }
}

/// <summary>Formats the figures of a search, for page and command.</summary>
public static class TuningFigures
{
    /// <summary>Rates per day below this one are not told apart.</summary>
    public const double MinRate = 0.001;

    private const string Model = "model";
    private const string Never = "not reached";

    /// <summary>Returns the figures of some settings, one for each limit that a cluster can have.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="result">The results of the settings.</param>
    public static IReadOnlyList<TuningFigure> Of(TuningPlan plan, CandidateResult result)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(result);
        result = result.AsDeployed(plan);
        var limits = plan.Limits;
        var scaled = plan.Cluster.IsSampled ? Model : "";
        var deaths = result.FalseDeaths.PerDay;
        var slow = result.SlowDeathsPerDay;
        TuningFigure[] figures =
        [
            new("False deaths of healthy nodes per day", Limit(limits.FalseDeathsPerDay, Number), Rate(deaths),
                Bounds(deaths, result.FalseDeaths.Basis == FalseDeathBasis.Model ? Model : scaled),
                result.FalseDeathsVerdict),
            new("All nodes detect a crash (p95)", Limit(limits.DetectWithin?.TotalSeconds, Seconds),
                Seconds(result.Detection.Percentile95), scaled, result.DetectionVerdict) { Kind = TrialKind.Crash },
            new("Bandwidth per node", Limit(limits.BytesPerNodeSecond, Bandwidth), Bandwidth(result.Bytes.Value),
                Join(plan.OtherTraffic is null ? "" : "membership only", scaled), result.TrafficVerdict),
            new("False deaths of overloaded nodes per day", Limit(limits.SlowDeathsPerDay, Number), Rate(slow),
                Bounds(slow, scaled), result.SlowDeathsVerdict),
        ];
        return plan.Cluster.SlowNodes > 0 ? figures : figures[..^1];
    }

    /// <summary>Formats a number with up to three significant digits, or more from 1,000 on.</summary>
    public static string Number(double figure) => !double.IsFinite(figure) ? Never : figure.ToString(
        Math.Abs(figure) switch { >= 100 => "N0", >= 10 => "0.#", _ => "0.##" }, CultureInfo.InvariantCulture);

    /// <summary>Formats an uncertain number with two significant digits.</summary>
    public static string Rough(double figure) => figure switch
    {
        0 => "0",
        < MinRate => FormattableString.Invariant($"< {MinRate}"),
        _ => TwoDigits(figure).ToString("#,0.####", CultureInfo.InvariantCulture),
    };

    /// <summary>Formats a rate; its upper bound if the event was never observed.</summary>
    public static string Rate(Estimate rate)
    {
        ArgumentNullException.ThrowIfNull(rate);
        return rate is { Value: 0, High: >= MinRate } ? $"≤ {Rough(rate.High)}" : Rough(rate.Value);
    }

    /// <summary>Formats a time in seconds; "not reached" if it is infinite.</summary>
    public static string Seconds(double seconds) =>
        double.IsFinite(seconds) ? $"{Number(Math.Round(seconds, 1))} s" : Never;

    /// <summary>Formats a number of bytes per second.</summary>
    public static string Bandwidth(double bytes) =>
        bytes < 1_000 ? $"{Number(Math.Round(bytes))} B/s" : $"{Number(bytes / 1_000)} kB/s";

    /// <summary>Formats the value of a setting; durations as in configurations.</summary>
    public static string Setting(object value) => value is TimeSpan span ? GoDuration.Write(span)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

    /// <summary>Returns the word for a verdict.</summary>
    public static string Verdict(TuningVerdict verdict) => verdict switch
    {
        TuningVerdict.Holds => "holds",
        TuningVerdict.Breaks => "breaks",
        _ => "undecided",
    };

    private static double TwoDigits(double figure)
    {
        var unit = Math.Pow(10, Math.Floor(Math.Log10(figure)) - 1);
        return Math.Round(figure / unit) * unit;
    }

    private static string? Limit(double? limit, Func<double, string> format) =>
        limit is { } value ? format(value) : null;

    private static string Bounds(Estimate rate, string label)
    {
        var low = rate.Low < MinRate ? "0" : Rough(rate.Low);
        var range = rate switch
        {
            _ when rate.High < MinRate => "",
            { Value: 0 } => "none seen",
            _ => $"{low} to {Rough(rate.High)}",
        };
        return Join(range, label);
    }

    private static string Join(params string[] parts) => string.Join(", ", parts.Where(part => part.Length > 0));
}
