using System.Text.Json;
using GossipLab.Site.Pages;
using static GossipLab.Site.Pages.HtmlPage;

namespace GossipLab.Site.Documents;

/// <summary>The Markdown documents of the repository as pages, with their navigation and the text to search.</summary>
internal sealed class DocumentSet
{
    private static readonly (string Name, string[] Places)[] Groups =
    [
        ("Start", ["README.md"]), ("Guides", ["docs/guide"]), ("Reference", ["docs/reference"]),
        ("Project", ["CHANGELOG.md", "docs/KNOWN-ISSUES.md", "SECURITY.md", "CONTRIBUTING.md", "docs/design"]),
    ];

    private readonly List<(string Group, SiteDocument Document)> _documents;

    /// <param name="source">The folder of the repository.</param>
    public DocumentSet(string source)
    {
        List<(string Group, string Path)> files =
        [
            .. from one in Groups
               from place in one.Places
               from path in FilesAt(source, place)
               select (one.Name, path),
        ];
        var paths = files.Select(file => file.Path).ToHashSet();
        _documents =
        [
            .. from file in files
               let markdown = File.ReadAllText(Path.Combine(source, file.Path))
               select (file.Group, new SiteDocument(file.Path, markdown, paths)),
        ];
    }

    public IEnumerable<HtmlPage> Pages => _documents.Select(one => PageOf(one.Document));

    /// <summary>The paths of the pictures, which are the same in the repository and in the site.</summary>
    public IEnumerable<string> Images => _documents.SelectMany(one => one.Document.Images).Distinct();

    /// <summary>The terms of the glossary and all sections as JSON, for js/site/reader.mjs.</summary>
    public string SearchIndex => JsonSerializer.Serialize(
        ReaderPages.TermSections.Concat(_documents.SelectMany(one => one.Document.Sections)),
        JsonSerializerOptions.Web);

    private static IEnumerable<string> FilesAt(string source, string place) => Path.HasExtension(place) ? [place]
        : Directory.GetFiles(Path.Combine(source, place), "*.md").Select(file => $"{place}/{Path.GetFileName(file)}")
            .Order(StringComparer.Ordinal);

    private HtmlPage PageOf(SiteDocument document) => new(document.Route, document.Title, document.Summary, $"""
        <div class="documents">
        <aside>
        <label class="stack"><span class="spoken">Search the documents</span>
        <input type="search" id="search" placeholder="Search, also for a log message"></label>
        <p class="note" id="found" role="status"></p>
        <ol id="results" data-testid="results"></ol>
        <details id="contents"><summary>All documents</summary>
        <nav aria-label="Documents">{string.Concat(Groups.Select(one => ListOf(one.Name, document)))}</nav>
        </details>
        </aside>
        <article class="prose">{document.Html}</article>
        </div>
        """);

    private string ListOf(string name, SiteDocument shown)
    {
        var links = from one in _documents
                    where one.Group == name
                    let mark = one.Document == shown ? " aria-current=\"page\"" : ""
                    select $"<li>{Link(shown.Route, one.Document.Route, one.Document.Title, mark)}</li>";
        return $"<p class=\"note\">{name}</p><ul>{string.Concat(links)}</ul>\n";
    }
}
