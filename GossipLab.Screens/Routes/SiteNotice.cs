using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;

namespace GossipLab.Screens.Routes;

/// <summary>Says why the site cannot show an address, and where to go instead.</summary>
internal sealed class SiteNotice(ScreenHost host, string title, string text, IReadOnlyList<LinkBlock> links)
    : SiteScreen(host)
{
    protected override Task<SitePage> BuildAsync() => Task.FromResult(new SitePage(PageLayout.Text, title)
    {
        Place = title,
        Side = [Blocks.Heading(title), new TextBlock(text) { Id = SiteTestIds.Notice }, Blocks.Group("links", links)],
    });
}
