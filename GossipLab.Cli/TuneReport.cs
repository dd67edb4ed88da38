using System.Diagnostics;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Analysis.Tuning;
using GossipLab.Operations.Tuning;

namespace GossipLab.Cli;

/// <summary>Writes the result of a complete search for settings.</summary>
internal static class TuneReport
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // It is not embedded in HTML.
    };

    /// <summary>Returns the answer, the diff of the file, and the figures before and after.</summary>
    public static string Text(TuningPicture picture, ConfigurationChange change, string path)
    {
        var (advice, given, best) = Read(picture, change);
        var text = new StringBuilder($"{advice.Sentence}\n{advice.Reason}\n\n");
        if (change.Diff.Count > 0)
        {
            text.AppendJoin('\n', [$"{path}:", .. change.Diff]).Append("\n\n");
        }

        CandidateResult[] shown = best == given ? [given] : [given, best];
        var columns = shown.Select(result => TuningFigures.Of(picture.Plan, result)).ToList();
        var own = picture.Plan.HasUnreadSettings ? "as read" : "your settings";
        string[] names = [own, best.Verdict == TuningVerdict.Holds ? "recommended" : "nearest"];
        AppendTable(text,
        [
            [TuningMethod.Cluster(picture.Plan.Cluster), "limit", .. names.Take(shown.Length)],
            .. columns[0].Select((figure, row) =>
                (string[])[figure.Name, figure.Limit ?? "none", .. columns.Select(column => Cell(column[row]))]),
        ]);
        var notes = TuningMethod.Evidence(picture.Plan, best)
            .Prepend($"{TuningMethod.Tried(picture)}{(best == given ? "" : " Behind the last column:")}");
        if (best != given && TuningMethod.WhyCounted(given) is { } counted)
        {
            notes = notes.Append($"Your settings: {counted}");
        }

        return text.Append('\n').AppendJoin('\n', notes).Append('\n').ToString();
    }

    /// <summary>Returns the same as JSON. A time that was never reached is null.</summary>
    public static string Json(TuningPicture picture, ConfigurationChange change)
    {
        var (advice, given, best) = Read(picture, change);
        var cluster = picture.Plan.Cluster;
        var limits = picture.Plan.Limits;
        return JsonSerializer.Serialize(new
        {
            verdict = TuningFigures.Verdict(best.AsDeployed(picture.Plan).Verdict),
            answer = advice.Sentence,
            reason = advice.Reason,
            changes = change.Settings.Select(one => new { key = one.Key, before = one.Before, after = one.After }),
            cluster = new
            {
                nodes = cluster.Nodes,
                lossPercent = Round(100 * cluster.Loss.Value),
                overloaded = cluster.SlowNodes,
                zones = cluster.Zones,
                simulatedNodes = cluster.Sample().Nodes,
            },
            limits = new
            {
                falseDeathsPerDay = limits.FalseDeathsPerDay,
                overloadedDeathsPerDay = limits.SlowDeathsPerDay,
                detectWithinSeconds = limits.DetectWithin?.TotalSeconds,
                bytesPerNodeSecond = limits.BytesPerNodeSecond,
            },
            given = Figures(given.AsDeployed(picture.Plan)),
            recommended = best == given ? null : Figures(best.AsDeployed(picture.Plan)),
            settingsTried = picture.Ranked.Count,
        }, Indented) + "\n";
    }

    private static (TuningAdvice Advice, CandidateResult Given, CandidateResult Best) Read(
        TuningPicture picture, ConfigurationChange change) =>
        TuningAdvice.Of(picture, change) is { } advice && picture is { Given: { } given, Best: { } best }
            ? (advice, given, best) : throw new UnreachableException("A complete search has results.");

    private static object Figures(CandidateResult result) => new
    {
        verdict = TuningFigures.Verdict(result.Verdict),
        falseDeathsPerDay = new
        {
            verdict = TuningFigures.Verdict(result.FalseDeathsVerdict),
            value = Round(result.FalseDeaths.PerDay.Value),
            low = Round(result.FalseDeaths.PerDay.Low),
            high = Round(result.FalseDeaths.PerDay.High),
            basis = JsonNamingPolicy.KebabCaseLower.ConvertName($"{result.FalseDeaths.Basis}"),
            counted = result.FalseDeaths.Events,
            countedSeconds = Round(result.FalseDeaths.Observed.TotalSeconds),
        },
        detectionSeconds = new
        {
            verdict = TuningFigures.Verdict(result.DetectionVerdict),
            p50 = Round(result.Detection.Median),
            p95 = Round(result.Detection.Percentile95),
            crashes = result.Detection.Runs,
        },
        bytesPerNodeSecond = new
        {
            verdict = TuningFigures.Verdict(result.TrafficVerdict),
            value = Round(result.Bytes.Value),
        },
        falseSuspicionsPerDay = Round(result.FalseSuspicionsPerDay.Value),
        overloadedDeathsPerDay = Round(result.SlowDeathsPerDay.Value),
        fullSize = result.FullSize is not { } check ? null : new
        {
            runs = check.Runs,
            agrees = check.Agrees,
            meanDetectionSeconds = Pair(check.Detection),
            bytesPerNodeSecond = Pair(check.Bytes),
        },
    };

    private static object Pair(ConfirmedFigure figure) =>
        new { predicted = Round(figure.Predicted), measured = Round(figure.Measured) };

    private static double? Round(double figure) => double.IsFinite(figure) ? Math.Round(figure, 4) : null;

    private static string Cell(TuningFigure figure) => figure.Value
        + (figure.Note.Length > 0 ? $" ({figure.Note})" : "")
        + (figure.Limit is null ? "" : $" {TuningFigures.Verdict(figure.Verdict)}");

    private static void AppendTable(StringBuilder text, List<string[]> rows)
    {
        foreach (var row in rows)
        {
            var cells = row.Select((cell, column) => cell.PadRight(rows.Max(other => other[column].Length)));
            text.Append(string.Join("  ", cells).TrimEnd()).Append('\n');
        }
    }
}
