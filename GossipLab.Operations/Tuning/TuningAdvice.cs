using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using static GossipLab.Operations.Tuning.TuningFigures;

namespace GossipLab.Operations.Tuning;

/// <summary>The answer of a search in words, for page and command.</summary>
/// <param name="Sentence">What to do and what it brings. Names of settings stand between backticks.</param>
/// <param name="Reason">
/// How the settings relate to the limits, and what to do if none are within them. Each line is a paragraph.
/// </param>
public sealed record TuningAdvice(string Sentence, string Reason)
{
    // Smaller differences between two settings can be chance.
    private const double MinTrafficChange = 1.03;
    private const double MinTimeChange = 1.1;
    private const double MinRateChange = 1.5;

    private const string ByChance = " (perhaps by chance)";
    private const double MinOverloadedRate = 24; // Once an hour.

    /// <summary>Returns the answer; null before the given settings have results.</summary>
    /// <param name="picture">The state of the search.</param>
    /// <param name="change">The change from the given to the best settings.</param>
    public static TuningAdvice? Of(TuningPicture picture, ConfigurationChange change)
    {
        ArgumentNullException.ThrowIfNull(picture);
        ArgumentNullException.ThrowIfNull(change);
        if (picture is not { Given: { } given, Best: { } best })
        {
            return null;
        }

        var advice = Of(picture.Plan, given, best, change.Settings);
        if (best.Verdict == TuningVerdict.Holds)
        {
            advice = advice.For(new SizeRange(picture.Plan, best), picture.Plan.Cluster.Nodes);
        }

        if (picture.Plan.LimitsOtherTraffic && best.Verdict == TuningVerdict.Holds)
        {
            advice = new("Your limit for the bandwidth cannot be checked: only that of membership is simulated.",
                $"Leave that limit out to get a verdict on the others.\nFor membership alone: {advice.AsParagraph()}");
        }

        if (picture.Plan.ShortTimeout is { } timeout)
        {
            advice = new("It is not established that the messages of the members arrive.",
                $"{timeout}\nIf the messages arrive: {advice.AsParagraph()}");
        }

        if (change.Unread is { } unread)
        {
            var sign = $"{unread.Key} {unread.Text}".TrimStart();
            advice = new("Members may run with other settings than were read.",
                $"Line {unread.Line}: {sign}.\nOnly if those that were read are in effect: {advice.AsParagraph()}");
        }
        else if (change.Proof is { IsGiven: false } missing)
        {
            advice = new(SettingsProof.Headline, $"{missing.Text}\n{SettingsProof.Condition} {advice.AsParagraph()}");
        }
        else if (change.Proof is { } proof)
        {
            advice = advice with { Reason = $"{advice.Reason} {proof.Scope}" };
        }

        if (picture.Plan.OtherTraffic is { } other)
        {
            advice = advice with { Reason = $"{advice.Reason} {other}{DescribeExchanges(given, best)}" };
        }

        var rises = best.SlowDeathsPerDay.Low > given.SlowDeathsPerDay.High;
        var often = rises ? "then declared dead more often," : "still declared dead";
        return best.SlowDeathsPerDay.Value < MinOverloadedRate ? advice : advice with
        {
            Reason = $"{advice.Reason} Overloaded nodes are {often} {About(best.SlowDeathsPerDay)} times a day: "
                + "reduce their load.",
        };
    }

    private static TuningAdvice Of(
        TuningPlan plan, CandidateResult given, CandidateResult best, IReadOnlyList<SettingChange> changes)
    {
        if (best == given)
        {
            if (given.Verdict != TuningVerdict.Holds)
            {
                return new($"Your settings {Failures(plan, given)}.", WayOut(plan, given));
            }

            return new($"{(plan.IsCheck ? "Your settings" : "Keep your settings: they")} are within all limits.",
                $"Expect {Deaths(given.FalseDeaths.PerDay)}, crashes detected within "
                + $"{Seconds(given.Detection.Percentile95)}, and {Bandwidth(given.Bytes.Value)} per node.");
        }

        var set = List(changes.Select(change => $"`{change.Key}` to {change.After}"));
        var effect = Effect(plan, given, best);
        if (best.Verdict != TuningVerdict.Holds)
        {
            return new($"No settings tried are shown to be within all limits. To come nearest, set {set}: {effect}.",
                $"The new settings {Failures(plan, best)}. {Remedy(plan, best)}");
        }

        return new($"Set {set}: {effect}.", given.Verdict == TuningVerdict.Holds ? "Both are within all limits."
            : $"Your settings {Failures(plan, given)}. The new ones are within all limits.");
    }

    private string AsParagraph() => $"{Sentence.Replace("`", "", StringComparison.Ordinal)} {Reason}";

    // Clusters grow and shrink, and a round number of nodes is the best case.
    private TuningAdvice For(SizeRange range, int nodes)
    {
        if (range.Smallest == range.Largest)
        {
            return this;
        }

        if (range.Edges.Count == 0)
        {
            var sizes = $"{Number(range.Smallest)} to {Number(range.Largest)}";
            return this with { Reason = $"{Reason} This holds for {sizes} nodes (model)." };
        }

        var bounds = range.Edges.Select(edge => edge.Nodes < nodes
            ? $"at least {Number(edge.Nodes + 1)}" : $"at most {Number(edge.Nodes - 1)}");
        return new($"{Sentence} This holds only for {List(bounds)} nodes.",
            $"{Reason} {string.Join(' ', range.Edges.Select(Beyond))} If your cluster can have such a size, search "
            + "with that number of nodes.");
    }

    private static string Beyond(SizeEdge edge)
    {
        var (expected, limit) = edge.Figure switch
        {
            SizeFigure.FalseDeaths => (Deaths(edge.Expected), Number(edge.Limit)),
            SizeFigure.Detection => ($"detection within {Seconds(edge.Expected.Value)}", Seconds(edge.Limit)),
            _ => ($"{Bandwidth(edge.Expected.Value)} per node", Bandwidth(edge.Limit)),
        };
        var verb = edge.Expected.Low > edge.Limit ? "breaks" : "may break";
        return $"With {Number(edge.Nodes)} nodes, expect {expected} (model), which {verb} the limit of {limit}.";
    }

    private static string WayOut(TuningPlan plan, CandidateResult given) => plan switch
    {
        { IsCheck: true } when given.Verdict == TuningVerdict.Breaks => "A search can look for settings that hold.",
        { IsCheck: true } => Remedy(plan, given),
        { Profiles.Count: 1 } => $"This program has no settings for gossip. {Remedy(plan, given)}",
        _ => $"No other settings tried come clearly nearer to the limits. {Remedy(plan, given)}",
    };

    private static string Remedy(TuningPlan plan, CandidateResult result)
    {
        var cause = plan.Cluster.SlowNodes > 0 ? "Relieve the overloaded nodes, reduce the loss," : "Reduce the loss";
        return result switch
        {
            { FalseDeathsVerdict: TuningVerdict.Breaks, DetectionVerdict: not TuningVerdict.Breaks }
                when plan.CanChange(nameof(plan.Options.ProbeInterval)) =>
                $"{cause} or allow more time to detect a crash: slower probes cause fewer false deaths.",
            { Verdict: TuningVerdict.Breaks, DetectionVerdict: not TuningVerdict.Breaks } =>
                $"{cause} or relax the limit.",
            { Verdict: TuningVerdict.Breaks } => "Relax the limits.",
            { IsUnconfirmed: true, FullSize: null } =>
                "The whole cluster has too many suspicions to be simulated, so nothing is confirmed. Reduce the loss.",
            { IsUnconfirmed: true } => "Runs of the whole cluster differ from what the smaller one predicts.",
            _ => "More effort narrows the bounds, but cannot decide a figure that is close to its limit.",
        };
    }

    // Completes "Your settings ...". A broken limit matters more than an undecided one.
    private static string Failures(TuningPlan plan, CandidateResult result)
    {
        var limits = plan.Limits;
        (TuningVerdict Verdict, Func<string> Text)[] all =
        [
            (result.FalseDeathsVerdict, () => $"{Count(limits.FalseDeathsPerDay, "false death")} a day "
                + $"({About(result.FalseDeaths.PerDay)})"),
            (result.DetectionVerdict, () => $"{Seconds(limits.DetectWithin?.TotalSeconds ?? 0)} to detect a crash "
                + $"({Seconds(result.Detection.Percentile95)})"),
            (result.TrafficVerdict, () => $"{Bandwidth(limits.BytesPerNodeSecond ?? 0)} per node "
                + $"({Bandwidth(result.Bytes.Value)})"),
            (result.SlowDeathsVerdict, () => $"{Count(limits.SlowDeathsPerDay, "false death")} of overloaded nodes "
                + $"a day ({About(result.SlowDeathsPerDay)})"),
        ];
        var failed = all.Where(limit => limit.Verdict == result.Verdict).Select(limit => limit.Text()).ToList();
        return $"{(result.Verdict == TuningVerdict.Breaks ? "break" : "may break")} the "
            + $"{(failed.Count > 1 ? "limits" : "limit")} of {List(failed)}";
    }

    private static string DescribeExchanges(CandidateResult given, CandidateResult best)
    {
        var factor = given.Candidate.Options.SyncInterval / best.Candidate.Options.SyncInterval;
        return factor > 1 && double.IsFinite(factor)
            ? $" The new settings send that whole state {Number(Math.Round(factor, 1))} times as often." : "";
    }

    private static string Effect(TuningPlan plan, CandidateResult given, CandidateResult best)
    {
        var gains = new List<string>();
        var costs = new List<string>();
        Compare(plan.Cluster.SlowNodes > 0 ? "false deaths of healthy nodes" : "false deaths",
            given.FalseDeaths.PerDay, best.FalseDeaths.PerDay);
        if (plan.Limits.SlowDeathsPerDay is not null)
        {
            Compare("false deaths of overloaded nodes", given.SlowDeathsPerDay, best.SlowDeathsPerDay);
        }

        var before = given.Detection.Percentile95;
        var after = best.Detection.Percentile95;
        var change = $"{Seconds(after)} instead of {Seconds(before)}";
        if (HasSameUsualDetection(given, best))
        {
            change += ByChance;
        }

        Add(gains, MinTimeChange * after < before,
            $"crashes are detected within {(double.IsFinite(before) ? change : Seconds(after))}");
        Add(costs, after > MinTimeChange * before, $"detection within {change}");
        var traffic = best.Bytes.Value / given.Bytes.Value;
        var percent = Number(Math.Round(100 * Math.Abs(traffic - 1)));
        var what = plan.OtherTraffic is null ? "traffic" : "traffic of membership";
        Add(gains, MinTrafficChange * traffic < 1, $"{what} falls by {percent} %");
        Add(costs, traffic > MinTrafficChange, $"{percent} % more {what}");
        Add(costs, costs.Count == 0 && MinTrafficChange * traffic >= 1, $"about the same {what}");
        return (gains.Count > 0 ? List(gains) : "the figures differ little")
            + (costs.Count > 0 ? $", for {List(costs)}" : "");

        void Compare(string what, Estimate old, Estimate now)
        {
            var doubt = now.High > old.Value ? ByChance : "";
            var rate = now.Value < MinRate ? About(now) : Rough(now.Value);

            // An upper bound above the old figure would read as a rise.
            var gain = now.Value == 0 && now.High > old.Value
                ? $"no {what} were seen instead of {About(old)} a day"
                : $"{what} fall from {About(old)} a day to {rate}";
            Add(gains, MinRateChange * now.Value < old.Value && old.Value >= MinRate, $"{gain}{doubt}");
            Add(costs, now.Low > old.High && now.Value >= MinRate, $"{About(now)} {what} a day instead of {Rate(old)}");
        }

        static void Add(List<string> parts, bool isTrue, string text) => parts.AddRange(isTrue ? [text] : []);
    }

    // The 95th percentile rests on the few slowest runs, the median on all.
    private static bool HasSameUsualDetection(CandidateResult given, CandidateResult best) =>
        given.DetectionVerdict != TuningVerdict.Breaks && best.DetectionVerdict != TuningVerdict.Breaks
        && best.Detection.Median / given.Detection.Median is > 1 / MinTimeChange and < MinTimeChange;

    private static string Deaths(Estimate rate) =>
        rate.High == 0 ? "no false deaths" : $"{About(rate)} false deaths of healthy nodes a day";

    private static string About(Estimate rate) => rate switch
    {
        { High: 0 } => "none",
        { Value: 0, High: >= MinRate } => $"at most {Rough(rate.High)}",
        { Value: < MinRate } => $"less than {Rough(MinRate)}",
        _ => $"about {Rough(rate.Value)}",
    };

    private static string Count(double? count, string noun) => $"{Number(count ?? 0)} {noun}{(count == 1 ? "" : "s")}";

    private static string List(IEnumerable<string> parts) => parts.ToList() is [_, .., var last] all
        ? $"{string.Join(", ", all[..^1])} and {last}" : string.Concat(parts);
}
