using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Simulation.Engine;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Recordings;
using GossipLab.Views.Texts;
using GossipLab.Web.Shell;

namespace GossipLab.Web.Standalone;

/// <summary>
/// Writes a recording as one HTML file with the code of the stage, the styles, the font and the frames. Its content
/// security policy allows no request at all.
/// </summary>
internal sealed class RecordingFile(
    AssetBundles bundles, IWebHostEnvironment environment, RunScheduler scheduler, TimeProvider time) : IDisposable
{
    private const int MaxShared = 8;

    private readonly VisitorRuns _students = new(scheduler, new Visitor(), time);
    private readonly SemaphoreSlim _turn = new(1);
    private readonly AddressQueues _addresses = new();
    private volatile (string Key, string Text)[] _shared = [];

    /// <summary>The typeface, as WOFF2.</summary>
    public byte[] Font => field ??= ReadFont();

    public static string FontRule(string address) =>
        $"@font-face {{ font-family: Inter; font-weight: 400 700; font-display: swap; src: url(\"{address}\"); }}";

    public static string NameOf(RecordingPlan plan) => $"{plan.Name}.gossiplab.html";

    /// <summary>
    /// Returns the file for a student. A class asks for the same one at once, so the last are kept. For new ones, the
    /// addresses take turns.
    /// </summary>
    /// <param name="recording">What the student may take home.</param>
    /// <param name="address">The address of the student.</param>
    /// <param name="cancel">Ends the wait and the work.</param>
    public async Task<string> ShareAsync(ClassRecording recording, string address, CancellationToken cancel) =>
        FindShared(recording) ?? await _addresses.RunAsync(address, () => WriteSharedAsync(recording, cancel));

    /// <summary>Records a plan on a thread of the scheduler, and returns the text of the file.</summary>
    /// <exception cref="OperationCanceledException">The work was canceled.</exception>
    public Task<string> WriteAsync(RecordingPlan plan, VisitorRuns runs, CancellationToken cancel) =>
        runs.AnswerAsync(isCancelled => ToHtml(new Recorder(isCancelled).Record(plan)), cancel);

    public void Dispose() => _turn.Dispose();

    private static string Pack(Recording recording)
    {
        using var packed = new MemoryStream();
        using (var zip = new YieldingZip(packed))
        {
            JsonSerializer.Serialize(zip, recording, LiveClass.Json);
        }

        return Convert.ToBase64String(packed.ToArray());
    }

    private string? FindShared(ClassRecording recording) => Array.Find(_shared, file => file.Key == recording.Key).Text;

    private async Task<string> WriteSharedAsync(ClassRecording recording, CancellationToken cancel)
    {
        await _turn.WaitAsync(cancel);
        try
        {
            if (FindShared(recording) is { } kept)
            {
                return kept;
            }

            var text = await WriteAsync(recording.Plan, _students, cancel);
            _shared = [(recording.Key, text), .. _shared.Take(MaxShared - 1)];
            return text;
        }
        finally
        {
            _turn.Release();
        }
    }

    private string ToHtml(Recording recording)
    {
        // A browser hashes a script after it has replaced all line endings.
        var script = bundles.TextOf(AssetBundles.Player).ReplaceLineEndings("\n");
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script)));
        var policy = $"default-src 'none'; script-src 'sha256-{hash}'; style-src 'unsafe-inline'; img-src data:; "
            + "font-src data:";
        return $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="{policy}">
            <title>{WebUtility.HtmlEncode(UiText.Title(recording.Title))}</title>
            <link rel="icon" href="data:,">
            <!-- The typeface is Inter, by the Inter Project Authors, under the SIL Open Font License 1.1. -->
            <style>{FontRule($"data:font/woff2;base64,{Convert.ToBase64String(Font)}")}
            {bundles.TextOf(AssetBundles.PlainStyles)}</style>
            </head>
            <body>
            <noscript>This recording needs JavaScript.</noscript>
            <script type="application/gzip" id="recording">{Pack(recording)}</script>
            <script type="module">{script}</script>
            </body>
            </html>
            """;
    }

    private byte[] ReadFont()
    {
        using var file = environment.WebRootFileProvider.GetFileInfo("/fonts/inter.woff2").CreateReadStream();
        var font = new byte[file.Length];
        file.ReadExactly(font);
        return font;
    }

    // The serializer writes pieces of 16 kB. Between two of them, other visitors can have a turn.
    private sealed class YieldingZip(Stream packed) : GZipStream(packed, CompressionLevel.Optimal)
    {
        public override void Write(byte[] buffer, int offset, int count)
        {
            YieldPoint.Pass();
            base.Write(buffer, offset, count);
        }
    }
}
