using System.Globalization;
using System.Text;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.Tuning;

/// <summary>Exports the results of a search as a file for other programs.</summary>
public static class TuningText
{
    private static readonly string Heading =
        $"rank,candidate,{string.Join(',', TuningPlan.Varied.Select(ColumnOf))},verdict,steady_runs,crash_runs,"
        + "full_size_runs,detect_all_p5_s,detect_all_p50_s,detect_all_p95_s,late_share,late_share_high,counted_hours,"
        + "false_deaths,false_deaths_basis,false_deaths_per_day,false_deaths_per_day_low,false_deaths_per_day_high,"
        + "false_suspicions_per_day,overloaded_deaths_per_day,bytes_per_node_second";

    /// <summary>Returns one CSV line per candidate, the best first.</summary>
    public static string Csv(TuningLedger ledger)
    {
        ArgumentNullException.ThrowIfNull(ledger);
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"# GossipLab engine {Scenario.EngineVersion}, ");
        text.Append(CultureInfo.InvariantCulture, $"{ledger.Plan.Cluster.Nodes} nodes, {ledger.Done} runs measured\n");
        text.Append(Heading).Append('\n');
        foreach (var (rank, finding) in ledger.Ranked().Index())
        {
            AppendLine(text, rank + 1, finding);
        }

        return text.ToString();
    }

    private static void AppendLine(StringBuilder text, int rank, CandidateResult finding)
    {
        var options = finding.Candidate.Options;
        var deaths = finding.FalseDeaths.PerDay;
        object?[] cells =
        [
            rank, finding.Candidate.Index,
            .. TuningPlan.Varied.Select(setting => SettingText.Write(setting, options)), finding.Verdict,
            finding.SteadyRuns, finding.Detection.Runs, finding.FullSize?.Runs ?? 0,
            Round(finding.Detection.Percentile5), Round(finding.Detection.Median),
            Round(finding.Detection.Percentile95), Round(finding.Late?.Value), Round(finding.Late?.High),
            Round(finding.FalseDeaths.Observed.TotalHours), finding.FalseDeaths.Events, finding.FalseDeaths.Basis,
            Round(deaths.Value), Round(deaths.Low), Round(deaths.High),
            Round(finding.FalseSuspicionsPerDay.Value), Round(finding.SlowDeathsPerDay.Value),
            Round(finding.Bytes.Value),
        ];
        text.AppendJoin(',', cells.Select(cell => Convert.ToString(cell, CultureInfo.InvariantCulture))).Append('\n');
    }

    private static string ColumnOf(RunSetting setting) =>
        setting.Unit == SettingUnit.Milliseconds ? $"{setting.ConfigurationKey}_ms" : setting.ConfigurationKey;

    // Values that were never reached are left empty.
    private static double? Round(double? figure) => figure is { } value && double.IsFinite(value)
        ? Math.Round(value, 4) : null;
}
