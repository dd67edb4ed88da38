using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Services.Sweeps;
using GossipLab.Services.Tuning;
using GossipLab.Web.Resources;
using static System.FormattableString;

namespace GossipLab.Web.Features.Tune;

/// <summary>Describes the results of a settings search and their confidence in sentences.</summary>
internal static class TuneSentences
{
    private const double MinWarningRate = 24; // Once an hour.

    /// <summary>Returns the recommendation.</summary>
    /// <param name="picture">The results of the search, with a best candidate.</param>
    public static string Advice(TuningPicture picture)
    {
        var best = picture.Best!; // Asked where there is one.
        var isGiven = best.Candidate.Index == 0;
        if (picture.Plan.Profiles.Count == 1)
        {
            return "This program has fixed settings. " + best.Verdict switch
            {
                TuningVerdict.Holds => "They are within all limits.",
                TuningVerdict.Open => $"The runs do not show that they break a limit.{NeededRuns(picture.Plan, best)}",
                _ => "They break a limit: relax it, or improve the network or the overloaded nodes.",
            };
        }

        var given = picture.Given;
        var isBetter = !isGiven && given is not null && best.IsClearlyBetterThan(given);
        return (best.Verdict, isGiven) switch
        {
            (TuningVerdict.Holds, true) => "Keep your settings: they are within all limits.",
            (TuningVerdict.Holds, false) when given?.Verdict == TuningVerdict.Holds => isBetter
                ? "Your settings are within all limits, but these are better in one figure and worse in none:"
                : "Your settings are within all limits, but only narrowly. These leave more margin:",
            (TuningVerdict.Holds, false) => $"Your settings {Short(given)}. These are within all limits:",
            (TuningVerdict.Open, true) =>
                "Keep your settings for now: the runs do not show that they break a limit, or that others are better."
                + NeededRuns(picture.Plan, best),
            (TuningVerdict.Open, false) => (given?.Verdict == TuningVerdict.Breaks ? "Your settings break a limit. "
                : isBetter ? "These settings are better than yours in one figure and worse in none. " : "")
                + $"The runs do not show that these break a limit.{NeededRuns(picture.Plan, best)}",
            (_, true) => "Your settings break a limit, and no others tried are shown to be better. Choose more effort "
                + "to tell them apart, relax the limit, or improve the network or the overloaded nodes.",
            _ => "No settings tried are within all limits. These come nearest. Relax the limit that they break, or "
                + "improve the network or the overloaded nodes:",
        };
    }

    /// <summary>Returns the number of settings tried and their ranges.</summary>
    /// <param name="picture">The results of the search.</param>
    public static string Basis(TuningPicture picture) => picture.Plan.Profiles.Count switch
    {
        1 => "Only these settings were measured.",
        > 1 => "Tried: the profiles lan, wan and local.",
        _ => $"{Figure(picture.Ranked.Count)} settings tried: {Tried(picture)}.",
    };

    /// <summary>Returns the verdict and a description for each limit.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="finding">The results of the settings to describe.</param>
    public static IReadOnlyList<(TuningVerdict Verdict, string Text)> Of(TuningPlan plan, CandidateResult finding) =>
    [
        (finding.DetectionVerdict, Detection(plan, finding)),
        (finding.FalseDeathsVerdict, Deaths(plan, finding)),
        .. plan.Cluster.SlowNodes > 0 ? [(finding.SlowDeathsVerdict, SlowDeaths(plan, finding))]
            : Array.Empty<(TuningVerdict, string)>(),
        (finding.TrafficVerdict, Bytes(plan, finding)),
    ];

    /// <summary>
    /// Returns a warning if all settings declare overloaded nodes dead at least once per hour; otherwise null.
    /// </summary>
    /// <param name="picture">The results of the search, with a best candidate.</param>
    public static string? OverloadWarning(TuningPicture picture)
    {
        var least = picture.Ranked.Min(finding => finding.SlowDeathsPerDay.Value);
        var tried = Tried(picture) is { Length: > 0 } ranges ? ranges : "these settings";
        return least >= MinWarningRate
            ? $"No timeout helps the overloaded nodes: with {tried}, they are declared dead at least "
                + $"{Figure(least)} times per day, although they run. Reduce their load or give them more CPU."
            : null;
    }

    /// <summary>Returns the range of each setting that the candidates of a search varied.</summary>
    /// <param name="picture">The results of the search.</param>
    public static string Tried(TuningPicture picture) => string.Join(", ",
        from setting in TuningPlan.Varied
        let values = picture.Ranked.Select(one => setting.Get(one.Candidate.Options)).Distinct().Order().ToList()
        where values.Count > 1
        select $"{setting.Label.ToLowerInvariant()} {Value(values[0])} to {Value(values[^1])}");

    /// <summary>Formats the value of a setting; durations as in configurations.</summary>
    public static string Value(object value) => value is TimeSpan span ? GoDuration.Write(span)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

    /// <summary>Formats a number with up to three significant digits, or more from 1,000 on.</summary>
    public static string Figure(double figure) => !double.IsFinite(figure) ? SweepChartText.Never
        : figure.ToString(
            Math.Abs(figure) switch { >= 100 => "N0", >= 10 => "0.#", _ => "0.##" }, CultureInfo.InvariantCulture);

    /// <summary>Formats a time in seconds; "not reached" if it is infinite.</summary>
    public static string Seconds(double seconds) =>
        double.IsFinite(seconds) ? $"{Figure(seconds)} s" : SweepChartText.Never;

    /// <summary>Formats a rate with its bounds; only the upper bound if the event was never observed.</summary>
    public static string Rate(Estimate rate) => rate.Value == 0
        ? $"0 seen, ≤ {Figure(rate.High)}"
        : $"{Figure(rate.Value)} ({Figure(rate.Low)} to {Figure(rate.High)})";

    private static string Short(CandidateResult? given) => given?.Verdict switch
    {
        TuningVerdict.Breaks => "break a limit",
        _ => "are not confirmed to be within all limits",
    };

    private static string Detection(TuningPlan plan, CandidateResult finding)
    {
        var said = $"All healthy nodes detected a crash after {Seconds(finding.Detection.Median)} in the median "
            + $"run and after {Seconds(finding.Detection.Percentile95)} in 95 of 100 runs; the first node after "
            + $"{Seconds(finding.First.Median)}.";
        if (plan.Limits.DetectWithin is not { } limit || finding.Late is not { } late)
        {
            return said + " No limit.";
        }

        var count = Math.Round(late.Value * finding.Runs);
        return said + $" Later than {Figure(limit.TotalSeconds)} s: {Figure(count)} of {Figure(finding.Runs)} crashes, "
            + $"so at most {Figure(100 * late.High)} % with 95 % confidence; 5 % are allowed.";
    }

    private static string Deaths(TuningPlan plan, CandidateResult finding)
    {
        var rate = finding.FalseDeathsPerDay;
        var deaths = finding.FalseDeaths == 1 ? "death" : "deaths";
        var said = finding.FalseDeaths == 0
            ? $"0 false deaths in {Figure(finding.NodeHours)} node-hours simulated: at most {Figure(rate.High)} "
                + "per day (rule of three, 95 % confidence). This does not prove that there are none."
            : $"{Figure(finding.FalseDeaths)} false {deaths} in {Figure(finding.NodeHours)} node-hours simulated: "
                + $"{Figure(rate.Value)} per day, between {Figure(rate.Low)} and {Figure(rate.High)} (95 % each).";
        said += $" Healthy nodes suspected: {Figure(finding.FalseSuspicionsPerDay.Value)} times per day.";
        if (plan.Limits.FalseDeathsPerDay is not { } limit)
        {
            return said + " No limit.";
        }

        return $"{said} Limit: {Figure(limit)} per day.{NeededRuns(plan, finding)}";
    }

    // By the rule of three, a low rate needs many runs without any event.
    private static string NeededRuns(TuningPlan plan, CandidateResult finding)
    {
        if (finding.FalseDeathsVerdict != TuningVerdict.Open || plan.Limits.FalseDeathsPerDay is not { } limit)
        {
            return "";
        }

        var needed = Math.Ceiling(-Math.Log(0.05) / limit / plan.CountedDuration.TotalDays);
        var done = finding.Runs == 1 ? "1 is" : Invariant($"{finding.Runs:N0} are");
        var deaths = limit == 1 ? "1 false death" : $"{Figure(limit)} false deaths";
        return needed <= finding.Runs ? "" : $" To confirm at most {deaths} per day, "
            + Invariant($"{needed:N0} runs without any are needed; {done} done.");
    }

    private static string SlowDeaths(TuningPlan plan, CandidateResult finding)
    {
        var said =
            $"Overloaded nodes, which run slowly, declared dead: {Rate(finding.SlowDeathsPerDay)} times per day.";
        return plan.Limits.SlowDeathsPerDay is { } limit
            ? $"{said} Limit: {Figure(limit)} per day." : said + " No limit.";
    }

    private static string Bytes(TuningPlan plan, CandidateResult finding)
    {
        var said = $"A node sends {Figure(finding.Bytes.Value)} B/s on average ({Figure(finding.Bytes.Low)} to "
            + $"{Figure(finding.Bytes.High)}).";
        return plan.Limits.BytesPerNodeSecond is { } limit
            ? $"{said} Limit: {Figure(limit)} B/s." : said + " No limit.";
    }
}
