using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Scheduling;
using GossipLab.Services.Sweeps;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The downloads of a sweep.</summary>
internal static class SweepDownloads
{
    /// <summary>
    /// Returns a file by the id of the sweep and the file extension. The request does not start a sweep, but writing
    /// the file is work of the visitor like any other.
    /// </summary>
    public static async Task<IResult> GetAsync(
        string id, string ending, SweepService service, VisitorRuns runs, CancellationToken cancel)
    {
        if (service.Find(id) is not { } run)
        {
            return Results.NotFound();
        }

        var (text, type) = await runs.AnswerAsync(_ => run.Runner.Read(ledger => ending switch
        {
            "csv" => (SweepExport.Csv(ledger), "text/csv"),
            "json" => (SweepExport.Json(ledger), "application/json"),
            "gossipsweep.json" => (SweepJson.Write(ledger.Plan), "application/json"),
            "svg" => (Draw(ledger), "image/svg+xml"),
            _ => ("", ""),
        }), cancel);
        return type.Length == 0
            ? Results.NotFound()
            : Results.File(System.Text.Encoding.UTF8.GetBytes(text), type, $"sweep-{id}.{ending}");
    }

    private static string Draw(SweepLedger ledger) =>
        new SweepDrawing(SweepPicture.Of(ledger), _ => null, null).Write(
            SweepChartText.MetricName(ledger.Plan.Metric), SweepJson.Write(ledger.Plan));
}
