using GossipLab.Views.Links;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace GossipLab.Web.Pages.Learn;

/// <summary>docs/reference/PROTOCOL.md as HTML, so that rules can link to their sections without a network.</summary>
internal static class ProtocolDocument
{
    public static string Html { get; } = Render();

    private static string Render()
    {
        var pipeline = new MarkdownPipelineBuilder()
            .DisableHtml().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build();
        using var reader = new StreamReader(
            typeof(ProtocolDocument).Assembly.GetManifestResourceStream("PROTOCOL.md")!); // See the project file.
        var document = Markdown.Parse(reader.ReadToEnd(), pipeline);
        foreach (var link in document.Descendants<LinkInline>().ToList())
        {
            if (link.Url is ['#', ..])
            {
                link.Url = PageRoutes.Protocol + link.Url;
            }
            else if (!Uri.IsWellFormedUriString(link.Url, UriKind.Absolute))
            {
                // The dashboard does not serve the other documents.
                var text = string.Concat(link.Descendants<LiteralInline>());
                link.ReplaceBy(new LiteralInline(text), copyChildren: false);
            }
        }

        return document.ToHtml(pipeline);
    }
}
