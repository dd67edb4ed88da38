using GossipLab.Site.Pages;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace GossipLab.Site.Documents;

/// <summary>One Markdown file as HTML. Its headings have the anchors that GitHub gives them.</summary>
internal sealed class SiteDocument
{
    private const string Dashboard = "http://localhost:5080";
    private const int MaxSummary = 200;

    private static readonly Uri Repository = new("http://repository/");

    private static readonly MarkdownPipeline Pipeline =
        new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build();

    private readonly List<string> _images = [];

    /// <param name="path">The path of the file in the repository.</param>
    /// <param name="markdown">Its text.</param>
    /// <param name="documents">The paths of all files that have a page. A link to any other one becomes text.</param>
    public SiteDocument(string path, string markdown, IReadOnlySet<string> documents)
    {
        var document = Markdown.Parse(markdown, Pipeline);
        Route = RouteOf(path);
        Title = document.OfType<HeadingBlock>().Select(TextOf).FirstOrDefault(path);
        var first = document.OfType<ParagraphBlock>().Select(TextOf).FirstOrDefault(Title);
        Summary = first.Length <= MaxSummary ? first : $"{first[..MaxSummary]}…";
        Sections = [.. Split(document)];
        foreach (var link in document.Descendants<LinkInline>().ToList())
        {
            Redirect(link, new Uri(Repository, path), documents);
        }

        foreach (var heading in document.OfType<HeadingBlock>().Where(heading => heading.Level > 1))
        {
            var id = heading.GetAttributes().Id;
            var anchor = $"<a class=\"anchor\" href=\"#{id}\" aria-label=\"Link to here\">#</a>";
            heading.Inline?.AppendChild(new HtmlInline($" {anchor}"));
        }

        // What scrolls sideways must be reachable with the keyboard.
        Html = document.ToHtml(Pipeline).Replace("<pre>", "<pre tabindex=\"0\">", StringComparison.Ordinal)
            .Replace("<table>", "<table tabindex=\"0\">", StringComparison.Ordinal);
    }

    public string Route { get; }

    public string Title { get; }

    public string Summary { get; }

    public string Html { get; }

    public IReadOnlyList<DocumentSection> Sections { get; }

    /// <summary>The paths of its pictures in the repository.</summary>
    public IReadOnlyList<string> Images => _images;

    // docs/guide/TOUR.md is /docs/guide/tour, and CHANGELOG.md is /docs/changelog.
    private static string RouteOf(string path)
    {
        var name = Path.ChangeExtension(path, null).ToLowerInvariant();
        return name switch
        {
            "readme" => HtmlPage.Documents,
            _ when name.Contains('/', StringComparison.Ordinal) => $"/{name}",
            _ => $"{HtmlPage.Documents}/{name}",
        };
    }

    private static string TextOf(Block block)
    {
        if (block is ContainerBlock container)
        {
            return string.Join(' ', container.Select(TextOf));
        }

        using var text = new StringWriter();
        new HtmlRenderer(text) { EnableHtmlForBlock = false, EnableHtmlForInline = false, EnableHtmlEscape = false }
            .Render(block);
        return text.ToString().ReplaceLineEndings(" ").Trim();
    }

    private IEnumerable<DocumentSection> Split(MarkdownDocument document)
    {
        foreach (var (index, block) in document.Index())
        {
            if (block is HeadingBlock heading)
            {
                var text = document.Skip(index + 1).TakeWhile(other => other is not HeadingBlock).Select(TextOf);
                var address = $"{Route[1..]}/#{heading.GetAttributes().Id}";
                yield return new DocumentSection(address, Title, TextOf(heading), string.Join(' ', text));
            }
        }
    }

    private void Redirect(LinkInline link, Uri own, IReadOnlySet<string> documents)
    {
        var url = link.Url ?? "";
        if (url.StartsWith($"{Dashboard}/", StringComparison.Ordinal))
        {
            link.Url = HtmlPage.Relative(Route, url[Dashboard.Length..]);
            return;
        }

        var target = new Uri(own, url);
        var path = target.AbsolutePath[1..];
        if (target.Host != Repository.Host || url.StartsWith('#'))
        {
            return;
        }

        if (link.IsImage)
        {
            _images.Add(path);
            link.Url = HtmlPage.Relative(Route, "/") + path;
            link.GetAttributes().AddProperty("loading", "lazy");
        }
        else if (documents.Contains(path))
        {
            link.Url = HtmlPage.Relative(Route, RouteOf(path) + target.Fragment);
        }
        else
        {
            link.ReplaceBy(new ContainerInline());
        }
    }
}

/// <summary>The text below one heading.</summary>
/// <param name="Address">The address of the heading within the site.</param>
/// <param name="Page">The title of the document.</param>
/// <param name="Title">The heading.</param>
/// <param name="Text">The text without markup.</param>
internal sealed record DocumentSection(string Address, string Page, string Title, string Text);
