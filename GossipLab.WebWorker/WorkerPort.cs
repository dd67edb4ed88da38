using System.Runtime.InteropServices.JavaScript;
using System.Text.Json;
using GossipLab.Screens.Pages;

namespace GossipLab.WebWorker;

/// <summary>The calls between the engine and js/site/worker.mjs, which passes them on as messages.</summary>
internal static partial class WorkerPort
{
    private const string Module = "port";

    private static readonly TabSession Session = new();

    /// <summary>Shows an address. It completes when its first page has been sent.</summary>
    /// <param name="path">The path and query, as in the dashboard.</param>
    /// <param name="prefersStill">Whether the reader prefers reduced motion.</param>
    [JSExport]
    public static Task OpenAsync(string path, bool prefersStill) => Session.OpenAsync(path, prefersStill);

    /// <summary>Carries out a <see cref="SiteRequest"/>. It completes when its effect has been sent.</summary>
    [JSExport]
    public static Task ActAsync(string json) => Session.ActAsync(
        JsonSerializer.Deserialize(json, SiteJson.Default.SiteRequest) ?? throw new JsonException("no request"));

    /// <summary>Sends the page again, and begins each stage with a snapshot. A hidden tab gets nothing.</summary>
    [JSExport]
    public static Task WatchAsync(bool isVisible) => Session.WatchAsync(isVisible);

    [JSImport("sendPage", Module)]
    public static partial void SendPage(string json);

    [JSImport("sendFrame", Module)]
    public static partial void SendFrame(string source, byte[] frame);

    [JSImport("navigate", Module)]
    public static partial void Navigate(string path);

    [JSImport("fail", Module)]
    public static partial void Fail(string error);

    /// <summary>Returns a file of the site; null if it has no such file.</summary>
    [JSImport("read", Module)]
    public static partial Task<string?> ReadAsync(string path);
}
