using GossipLab.Analysis.Tuning;
using static GossipLab.Operations.Tuning.TuningFigures;

namespace GossipLab.Operations.Tuning;

/// <summary>Says in sentences what a search assumes and where its figures come from, for page and command.</summary>
public static class TuningMethod
{
    /// <summary>Describes a cluster, for example "150 nodes, 2 % loss, 1 overloaded".</summary>
    public static string Cluster(TuningCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return $"{Number(cluster.Nodes)} nodes, {cluster.Loss} loss, {cluster.SlowNodes} overloaded"
            + (cluster.Zones > 1 ? $", {cluster.Zones} zones" : "");
    }

    /// <summary>Returns what a search does in a stage.</summary>
    public static string Stage(TuningPicture picture)
    {
        ArgumentNullException.ThrowIfNull(picture);
        return picture.Stage switch
        {
            TuningStage.Grid => "Trying settings",
            TuningStage.Variations => "Varying the best settings",
            TuningStage.Decision => "Narrowing the bounds",
            TuningStage.Confirmation => $"Confirming with {Number(picture.Plan.Cluster.Nodes)} nodes",
            _ => "Complete",
        };
    }

    /// <summary>Returns the number of settings tried and their ranges.</summary>
    public static string Tried(TuningPicture picture)
    {
        ArgumentNullException.ThrowIfNull(picture);
        var ranges =
            from setting in TuningPlan.Varied
            let values = picture.Ranked.Select(one => setting.Get(one.Candidate.Options)).Distinct().Order().ToList()
            where values.Count > 1
            select $"{setting.Label.ToLowerInvariant()} {Setting(values[0])} to {Setting(values[^1])}";
        if (picture.Ranked.Count == 1)
        {
            return "Only your settings were measured.";
        }

        return picture.Plan.Profiles.Count > 1
            ? "Tried: the profiles lan, wan and local."
            : $"{Number(picture.Ranked.Count)} settings tried: {string.Join(", ", ranges)}.";
    }

    /// <summary>Returns why false deaths were only counted; null if that is not because the estimate fails.</summary>
    public static string? WhyCounted(CandidateResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        var reason = result.FalseDeaths.Basis switch
        {
            FalseDeathBasis.CountDisagrees => "their number contradicts the formula",
            FalseDeathBasis.RefutationsAreLate => "suspicions can end while their refutation still spreads",
            FalseDeathBasis.GossipIsCongested => "updates have to wait for room in the gossip packets",
            _ => null,
        };
        return reason is null ? null : $"False deaths are counted, not estimated: {reason}.";
    }

    /// <summary>Returns the runs and formulas behind the figures of some settings.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="result">The results of the settings.</param>
    public static IReadOnlyList<string> Evidence(TuningPlan plan, CandidateResult result)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(result);
        string?[] sentences = [FalseDeaths(plan, result), Detection(plan, result), FullSize(plan, result)];
        return [.. sentences.OfType<string>()];
    }

    private static string FalseDeaths(TuningPlan plan, CandidateResult result)
    {
        var rate = result.FalseDeaths;
        var time = rate.Observed.TotalHours < 2 ? $"{Number(Math.Round(rate.Observed.TotalMinutes, 1))} minutes"
            : $"{Number(Math.Round(rate.Observed.TotalHours))} hours";
        var counted = $"False deaths counted: {Number(rate.Events)} in {time} of simulated time.";
        if (rate.Basis != FalseDeathBasis.Model)
        {
            return $"{counted} {WhyCounted(result)}".TrimEnd();
        }

        var miss = rate.MissChance > 1e-12 ? $"once in {Rough(1 / rate.MissChance)} times" : "practically never";
        return $"{counted} Model: healthy nodes are suspected {Rate(result.FalseSuspicionsPerDay)} times a day. Each "
            + $"node sends the refutation {rate.Copies} times, so each of the {Number(plan.Cluster.Nodes)} nodes "
            + $"misses it {miss}. That is a false death unless a push/pull exchange or another refutation comes in "
            + "time, which is often the case.";
    }

    private static string Detection(TuningPlan plan, CandidateResult result)
    {
        var band = result.Detection;
        var late = result.Late;
        var said = $"Crashes: {Number(band.Runs)}. "
            + $"All healthy nodes knew of half of them within {Seconds(band.Median)}.";
        return late is null || plan.Limits.DetectWithin is not { } limit ? said
            : $"{said} Later than {Seconds(limit.TotalSeconds)}: {Number(Math.Round(late.Value * band.Runs))}, so at "
                + $"most {Number(Math.Round(100 * late.High, 1))} % with 95 % confidence; "
                + $"{Number(100 * CandidateResult.LateShare)} % are allowed.";
    }

    private static string? FullSize(TuningPlan plan, CandidateResult result)
    {
        if (!plan.Cluster.IsSampled)
        {
            return null;
        }

        var sample = $"These runs had {TuningCluster.MaxSample} nodes with the timeouts and transmissions of "
            + $"{Number(plan.Cluster.Nodes)}.";
        if (result.FullSize is not { } check)
        {
            return $"{sample} They are not confirmed at full size.";
        }

        return $"{sample} {check.Runs} short runs at full size {(check.Agrees ? "confirm" : "contradict")} them: "
            + $"a crash was detected after {Seconds(check.Detection.Measured)} on average (predicted: "
            + $"{Seconds(check.Detection.Predicted)}), with {Bandwidth(check.Bytes.Measured)} per node "
            + $"while that news spread (predicted: {Bandwidth(check.Bytes.Predicted)}).";
    }
}
