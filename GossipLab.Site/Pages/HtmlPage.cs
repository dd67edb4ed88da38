using System.Net;
using GossipLab.Screens.Pages;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;

namespace GossipLab.Site.Pages;

/// <summary>One index.html of the site.</summary>
/// <param name="Route">The path as in the dashboard, such as <c>/learn</c>.</param>
/// <param name="Title">The title, without the name of the product.</param>
/// <param name="Description">One sentence for search engines and previews of links.</param>
/// <param name="Content">The HTML within <c>main</c>.</param>
internal sealed record HtmlPage(string Route, string Title, string Description, string Content)
{
    /// <summary>The path of the first page of the documents.</summary>
    public const string Documents = "/docs";

    /// <summary>The page for a wrong address. It cannot know the folder of the site, and so loads nothing.</summary>
    public const string NotFound = """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>Page not found · GossipLab</title>
        <main style="max-width: 30rem; margin: 12vh auto; padding: 1rem; font-family: system-ui, sans-serif">
        <h1>Page not found</h1>
        <p>The link may be old or mistyped. Go back, or remove the last parts of the address.</p>
        </main>
        </html>
        """;

    // It allows no request to any other host.
    private const string Policy = "default-src 'self'; style-src 'self' 'unsafe-inline'; base-uri 'none'";

    private static readonly (string Route, string Name, bool IsMain)[] Navigation =
    [
        (PageRoutes.Learn, "Learn", true), (PageRoutes.Lab, "Lab", true), (PageRoutes.Compare, "Race", false),
        (PageRoutes.Game, "Game", false), (PageRoutes.Glossary, "Glossary", false), (Documents, "Documents", true),
    ];

    /// <summary>The run of the page; null for a page that is only read.</summary>
    public ScreenPage? Screen { get; init; }

    /// <summary>The folder of the page within the site: empty, or with a slash at its end.</summary>
    public string Folder => FolderOf(Route);

    public static string Encode(string text) => WebUtility.HtmlEncode(text);

    /// <summary>Returns the relative address of a path with its query and anchor, from another path.</summary>
    public static string Relative(string from, string to)
    {
        var end = to.AsSpan().IndexOfAny('?', '#');
        var path = end < 0 ? to : to[..end];
        var up = string.Concat(Enumerable.Repeat("../", FolderOf(from).Count('/')));
        return $"{(up.Length == 0 ? "./" : up)}{FolderOf(path)}{to[path.Length..]}";
    }

    /// <summary>Returns a link from the page of a path.</summary>
    public static string Link(string from, string to, string text, string attributes = "") =>
        $"<a href=\"{Encode(Relative(from, to))}\"{attributes}>{Encode(text)}</a>";

    /// <param name="assetFolder">The folder of the assets within the site, with a slash at its end.</param>
    public string ToHtml(string assetFolder)
    {
        var root = Relative(Route, PageRoutes.Home);
        var assets = root + assetFolder;
        var preview = Screen is { Preview: { } name, Arrangement: PageLayout.Home or PageLayout.Course }
            ? $"<link rel=\"preload\" as=\"fetch\" crossorigin href=\"{assets}previews/{name}.json\">" : "";
        var links = string.Concat(Navigation.Select(one => LinkTo(one.Route, one.Name, one.IsMain)));
        var marks = Screen is null ? "data-layout=\"reader\""
            : $"data-layout=\"{Screen.Layout}\" data-address=\"{Screen.Address}\" data-preview=\"{Screen.Preview}\"";
        return $"""
            <!DOCTYPE html>
            <html lang="en" data-root="{root}" data-assets="{assetFolder}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
            <meta http-equiv="Content-Security-Policy" content="{Policy}">
            <title>{Encode(UiText.Title(Title))}</title>
            <meta name="description" content="{Encode(Description)}">
            <meta property="og:title" content="{Encode(UiText.Title(Title))}">
            <meta property="og:description" content="{Encode(Description)}">
            <link rel="icon" href="{assets}logo.svg">
            <link rel="stylesheet" href="{assets}site.css">
            <link rel="preload" as="font" type="font/woff2" crossorigin href="{assets}inter.woff2">
            {preview}
            <script type="module" src="{assets}{(Screen is null ? "reader" : "site")}.js"></script>
            </head>
            <body {marks}>
            <header class="site-bar">
            <a class="brand" href="{root}"><img src="{assets}logo.svg" alt="" width="24">{UiText.Product}</a>
            <nav aria-label="Main">{links}</nav>
            </header>
            <main>
            {Content}
            </main>
            </body>
            </html>

            """;
    }

    private static string FolderOf(string path) => path.Trim('/') is [_, ..] folder ? $"{folder}/" : "";

    private string LinkTo(string route, string name, bool isMain) =>
        Link(Route, route, name, isMain ? "" : " class=\"wide-only\"");
}
