using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Web.Server;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The downloads of a sweep.</summary>
internal static class SweepDownloads
{
    // Writing a file locks its sweep and cannot give way to others. The files of a complete one are written once.
    private static readonly ConditionalWeakTable<SweepLedger, ConcurrentDictionary<string, Download>> Written = [];

    /// <summary>
    /// Returns a file by the id of the sweep and the file extension. The request does not start a sweep, but writing
    /// the file is work of the visitor like any other.
    /// </summary>
    public static async Task<IResult> GetAsync(
        string id, string ending, SweepService service, VisitorRuns runs, HttpContext request)
    {
        if (service.Find(id) is not { } run)
        {
            return Results.NotFound();
        }

        var file = await runs.AnswerAsync(
            _ => run.Runner.Read(ledger => Find(ledger, ending)), request.RequestAborted);
        if (file is null)
        {
            return Results.NotFound();
        }

        return await Downloads.SendAsync(request, file.Content, file.Type, $"sweep-{id}.{ending}");
    }

    private static Download? Find(SweepLedger ledger, string ending)
    {
        var kept = Written.GetOrCreateValue(ledger);
        var file = kept.GetValueOrDefault(ending) ?? Write(ledger, ending);
        if (file is not null && ledger.IsComplete)
        {
            kept[ending] = file;
        }

        return file;
    }

    private static Download? Write(SweepLedger ledger, string ending) => ending switch
    {
        "csv" => new(SweepExport.Csv(ledger), "text/csv"),
        "json" => new(SweepExport.Json(ledger), "application/json"),
        "gossipsweep.json" => new(SweepJson.Write(ledger.Plan), "application/json"),
        "svg" => new(Draw(ledger), "image/svg+xml"),
        _ => null,
    };

    private static string Draw(SweepLedger ledger) =>
        new SweepDrawing(SweepPicture.Of(ledger), _ => null, null).Write(
            SweepChartText.MetricName(ledger.Plan.Metric), SweepJson.Write(ledger.Plan));

    private sealed class Download(string text, string type)
    {
        public byte[] Content { get; } = Encoding.UTF8.GetBytes(text);

        public string Type => type;
    }
}
