using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using GossipLab.Services.Files;

namespace GossipLab.Site.Files;

/// <summary>The scripts, the style sheet, the typeface and the engine of the site.</summary>
internal static partial class SiteAssets
{
    private const string Loader = "dotnet.js";

    // Later sheets override earlier ones.
    private static readonly string[] Sheets = ["site", "controls", "parts", "marks", "charts", "standalone", "student"];

    // The dashboard's components that the site draws too, each within an element of a class.
    private static readonly (string Class, string Path)[] ComponentSheets =
    [
        ("legend", "Features/Stage/Legend"), ("moment-bar", "Parts/MomentBar"), ("rule-box", "Parts/RuleBox"),
    ];

    // Comments that fill their lines, and indentation. A plain file server compresses nothing.
    [GeneratedRegex(@"^[ \t]*(?:/\*(?:[^*]|\*+[^*/])*\*+/[ \t]*\n|//.*\n|\n)|^[ \t]+",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Spacing { get; }

    public static void Add(SiteFiles assets, SiteOptions options)
    {
        string PathOf(string path) => Path.Combine(options.Source, "wwwroot-assets", path.TrimStart('/'));
        string Read(string path) => File.ReadAllText(PathOf(path)).ReplaceLineEndings("\n");
        string Bundle(string name) => Spacing.Replace(new ModuleBundler(Read).Bundle($"/js/site/{name}.mjs"), "");

        // Some servers do not know the ending .mjs, and browsers refuse a module of an unknown type.
        assets.Add("site.js", Bundle("site"));
        assets.Add("reader.js", Bundle("reader"));
        assets.Add("worker.js", Read("/js/site/worker.mjs"));
        assets.Add("minisearch.js", Read("/js/vendor/minisearch.mjs"));
        assets.Add("site.css", Spacing.Replace(StylesOf(Read), ""));
        assets.Add("inter.woff2", File.ReadAllBytes(PathOf("/fonts/inter.woff2")));
        assets.Add("logo.svg", Read("/img/logo.svg"));
        assets.Add("licenses.txt", string.Join("\n\n",
            File.ReadAllText(Path.Combine(options.Source, "LICENSE")), Read("/js/site/LICENSES.txt"),
            Read("/fonts/inter.LICENSE.txt"), Read("/js/vendor/minisearch.LICENSES.txt")));

        var engine = new DirectoryInfo(Path.Combine(options.Engine, "wwwroot", "_framework"));
        assets.Add(Loader, File.ReadAllBytes(Path.Combine(engine.FullName, Loader)));
        assets.Add("engine.bin", Pack([.. engine.GetFiles().Where(IsPacked).OrderBy(file => file.Name)]));
    }

    private static bool IsPacked(FileInfo file) => file is { Extension: ".dll" or ".wasm" or ".js", Name: not Loader };

    private static string StylesOf(Func<string, string> read)
    {
        string Sheet(string name) => read($"/css/{name}.css");
        string Component(string path) => read($"../GossipLab.Web/{path}.razor.css");

        return string.Concat(
        [
            "@font-face { font-family: Inter; font-weight: 400 700; font-display: swap; src: url(inter.woff2); }\n",
            Sheet("tokens"), $"@media (prefers-color-scheme: dark) {{\n{Sheet("tokens-dark")}}}\n",
            .. Sheets.Select(Sheet), .. ComponentSheets.Select(one => $".{one.Class} {{\n{Component(one.Path)}}}\n"),
            Sheet("site/frame"), Sheet("site/blocks"), Sheet("site/charts"), Sheet("site/reader"),
        ]);
    }

    // One request brings the engine, and the worker unpacks it: the server need not compress anything.
    private static byte[] Pack(FileInfo[] files)
    {
        using var packed = new MemoryStream();
        using (var zip = new GZipStream(packed, CompressionLevel.SmallestSize))
        {
            JsonSerializer.Serialize(zip, files.ToDictionary(file => file.Name, file => file.Length));
            zip.WriteByte((byte)'\n');
            foreach (var file in files)
            {
                zip.Write(File.ReadAllBytes(file.FullName));
            }
        }

        return packed.ToArray();
    }
}
