using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Services.Files;
using Microsoft.AspNetCore.Http.Features;

namespace GossipLab.Web.Shell;

/// <summary>
/// Serves the scripts and style sheets of the first page in a few files, because a browser asks for only six files per
/// round trip. A bundle is made from the files of wwwroot-assets, and again when one of them has changed.
/// </summary>
internal sealed class AssetBundles(IWebHostEnvironment environment)
{
    /// <summary>The route of the bundles.</summary>
    public const string Route = "/bundles/{name}";

    /// <summary>The names of the bundles.</summary>
    public const string Styles = "site.css", Shell = "shell.mjs", Stage = "stage.mjs";

    /// <summary>The bundle that is a part of every page, and has no address.</summary>
    public const string Clicks = "clicks.mjs";

    /// <summary>The bundles of the pages without Blazor: that of a student, and a recording in a file.</summary>
    public const string PlainStyles = "plain.css", Student = "student.mjs", Player = "player.mjs";

    /// <summary>The module that <see cref="Stage"/> replaces.</summary>
    public const string StageModule = "/js/lab/stage-host.mjs";

    // Later sheets override earlier ones.
    private static readonly string[] Sheets =
        ["mud", "site", "controls", "fields", "pages", "parts", "marks", "charts"];

    private static readonly string[] PlainSheets =
        ["site", "controls", "parts", "marks", "charts", "standalone", "student"];

    private readonly ConcurrentDictionary<string, AssetBundle> _bundles = new();

    /// <summary>Returns the address of a bundle, which changes with its content.</summary>
    public string AddressOf(string name) => $"./bundles/{name}?v={Find(name).Version}";

    /// <summary>Returns the content of a bundle.</summary>
    public string TextOf(string name) => Encoding.UTF8.GetString(Find(name).Content);

    /// <summary>Answers a request for a bundle.</summary>
    public static IResult Get(string name, string? v, AssetBundles bundles, HttpContext context)
    {
        if (name is not (Styles or Shell or Stage or PlainStyles or Student))
        {
            return Results.NotFound();
        }

        var bundle = bundles.Find(name);
        context.Response.Headers.CacheControl = v == bundle.Version ? "max-age=31536000, immutable" : "no-cache";
        context.Features.Get<IHttpsCompressionFeature>()?.Mode = HttpsCompressionMode.Compress; // It has no secret.
        var type = name is Styles or PlainStyles ? "css" : "javascript";
        return Results.Bytes(bundle.Content, $"text/{type}; charset=utf-8");
    }

    private AssetBundle Find(string name)
    {
        if (!_bundles.TryGetValue(name, out var bundle)
            || bundle.Sources.Any(file => ChangedAt(file.Path) != file.ChangedAt))
            {
            bundle = Create(name);
            _bundles[name] = bundle;
        }

        return bundle;
    }

    private AssetBundle Create(string name)
    {
        var sources = new List<(string, DateTimeOffset)>();
        string Read(string path)
        {
            sources.Add((path, ChangedAt(path)));
            using var reader = new StreamReader(environment.WebRootFileProvider.GetFileInfo(path).CreateReadStream());
            return reader.ReadToEnd();
        }

        string Sheet(string sheet) => Read($"/css/{sheet}.css");
        var content = Encoding.UTF8.GetBytes(name switch
        {
            Styles => string.Concat(Sheets.Select(Sheet)),
            PlainStyles => $"{Sheet("tokens")}@media (prefers-color-scheme: dark) {{\n{Sheet("tokens-dark")}}}\n"
                + string.Concat(PlainSheets.Select(Sheet)),
            Stage => new ModuleBundler(Read).Bundle(StageModule),
            Clicks => new ModuleBundler(Read).Bundle("/js/shell/clicks.mjs"),
            Student => new ModuleBundler(Read).Bundle("/js/standalone/student.mjs"),
            Player => new ModuleBundler(Read).Bundle("/js/standalone/player.mjs"),
            _ => new ModuleBundler(Read).Bundle("/js/shell/shell.mjs"),
        });
        return new AssetBundle(content, Convert.ToHexStringLower(SHA256.HashData(content), 0, 8), sources);
    }

    private DateTimeOffset ChangedAt(string path) => environment.WebRootFileProvider.GetFileInfo(path).LastModified;

    private sealed record AssetBundle(
        byte[] Content, string Version, IReadOnlyList<(string Path, DateTimeOffset ChangedAt)> Sources);
}
