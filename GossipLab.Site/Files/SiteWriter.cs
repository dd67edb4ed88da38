using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using GossipLab.Screens.Routes;
using GossipLab.Site.Documents;
using GossipLab.Site.Pages;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Site.Files;

/// <summary>What the site is written from.</summary>
/// <param name="Source">The folder of the repository.</param>
/// <param name="Engine">The folder into which GossipLab.WebWorker was published.</param>
internal sealed record SiteOptions(string Source, string Engine)
{
    /// <summary>The lessons and stories of a teacher.</summary>
    public IReadOnlyList<LessonFile> OwnLessons { get; init; } = [];

    /// <summary>The slugs of the lessons and stories to include besides the first story; empty for all.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];
}

/// <summary>Writes the static site: pages at the paths of the dashboard, and a folder with their assets.</summary>
internal static class SiteWriter
{
    // Without this file, GitHub Pages would run the site through a generator of its own.
    private const string NoJekyll = ".nojekyll";

    /// <summary>Writes the site, in place of an earlier one in the same folder.</summary>
    /// <returns>The errors; if there are any, nothing was written.</returns>
    public static async Task<IReadOnlyList<string>> WriteAsync(
        SiteOptions options, string folder, TextWriter log, CancellationToken cancel)
    {
        var output = new SiteFolder(folder);
        var catalog = new LessonCatalog(options.OwnLessons);
        var lessons = Choose(catalog, options.Only);
        List<string> errors = [.. FindErrors(catalog, lessons, options.Only), .. output.FindErrors()];
        if (errors.Count > 0)
        {
            return errors;
        }

        await log.WriteLineAsync($"Simulating the other seeds of {lessons.Count} lessons and stories…", cancel);
        var assets = new SiteFiles();
        StoredRuns.Add(assets, catalog, lessons, cancel);
        var screens = ScreenPage.ListAll(lessons);
        await SitePreviews.AddAsync(assets, screens, lessons, cancel);
        SiteAssets.Add(assets, options);
        var documents = new DocumentSet(options.Source);
        assets.Add("search.json", documents.SearchIndex);

        var site = Arrange(options, assets, [.. screens.Select(screen => screen.ToPage()), .. documents.Pages,
            .. ReaderPages.Of(lessons), .. DashboardPages.All]);
        foreach (var image in documents.Images)
        {
            site.Add(image, await File.ReadAllBytesAsync(Path.Combine(options.Source, image), cancel));
        }

        output.Replace(site);
        await log.WriteLineAsync(
            $"{site.All.Count:N0} files, {site.All.Sum(file => file.Value.Length) / 1e6:0.0} MB.",
            CancellationToken.None);
        return [];
    }

    /// <summary>Returns the stories and then the lessons of the site. The home page leads to the first story.</summary>
    public static List<Lesson> Choose(LessonCatalog catalog, IReadOnlyList<string> only) =>
    [
        .. catalog.Stories.Concat(catalog.All)
            .Where((lesson, index) => only.Count == 0 || index == 0 || only.Contains(lesson.Slug)),
    ];

    private static IEnumerable<string> FindErrors(
        LessonCatalog catalog, List<Lesson> lessons, IReadOnlyList<string> only) =>
    [
        .. catalog.Errors.Distinct().Select(one => $"{one.File}, {one.Error}"),
        .. from slug in only
           where catalog.Find(slug) is null && catalog.Errors.Count == 0 // It may be in a file with an error.
           select $"Only: there is no lesson \"{slug}\". There are: "
               + string.Join(' ', catalog.Stories.Concat(catalog.All).Select(lesson => lesson.Slug)),
        .. from lesson in lessons
           from step in lesson.Steps
           let error = step.Scenarios.Select(ScreenRouter.FindSizeError).FirstOrDefault(text => text is not null)
           where error is not null
           select $"{lesson.Slug}, line {step.Line}: a run is too large for the browser. {error}",
    ];

    // Pages name the folder of their assets, so a page and its scripts are always of the same version.
    private static SiteFiles Arrange(SiteOptions options, SiteFiles assets, List<HtmlPage> pages)
    {
        var version = VersionOf(assets, pages);
        var site = new SiteFiles();
        foreach (var (path, content) in assets.All)
        {
            site.Add($"assets/{version}/{path}", content);
        }

        List<string> offline = [.. site.All.Keys, .. pages.Select(page => page.Folder)];
        foreach (var page in pages)
        {
            site.Add($"{page.Folder}index.html", page.ToHtml($"assets/{version}/"));
        }

        var worker = File.ReadAllText(Path.Combine(options.Source, "wwwroot-assets/js/site/offline-worker.mjs"));
        site.Add("offline.js", $"{worker}\nserve(self, \"{version}\", {JsonSerializer.Serialize(offline)});\n");
        site.Add("404.html", HtmlPage.NotFound);
        site.Add(NoJekyll, "");
        return site;
    }

    private static string VersionOf(SiteFiles assets, List<HtmlPage> pages)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var contents = assets.All.Values.Concat(pages.Select(page => Encoding.UTF8.GetBytes(page.ToHtml(""))));
        foreach (var content in contents)
        {
            hash.AppendData(content);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 6);
    }
}
