using GossipLab.Labs.Visitors;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Server;

namespace GossipLab.Web.Shell;

/// <summary>A page in the navigation.</summary>
internal sealed record NavigationPage(string Route, string Name);

/// <summary>Pages for one purpose. The name of the group leads to the first one.</summary>
internal sealed record NavigationGroup(string Name, IReadOnlyList<NavigationPage> Pages)
{
    private static NavigationGroup[] All { get; } =
    [
        new(ShellText.Learn,
        [
            new(PageRoutes.Learn, ShellText.Lessons), new(PageRoutes.Story, ShellText.Story),
            new(PageRoutes.Game, ShellText.Game), new(PageRoutes.Build, UiText.PageNames.Build),
            new(PageRoutes.Glossary, ShellText.Glossary), new(PageRoutes.Model, ShellText.Models),
        ]),
        new(ShellText.Lab,
        [
            new(PageRoutes.Lab, ShellText.Simulate), new(PageRoutes.Design, UiText.PageNames.Design),
            new(PageRoutes.Compare, UiText.PageNames.Compare), new(PageRoutes.Sweep, UiText.PageNames.Sweep),
        ]),
        new(ShellText.Operate,
        [
            new(PageRoutes.Real, UiText.PageNames.Real), new(PageRoutes.Diagnose, UiText.PageNames.Diagnose),
            new(PageRoutes.Tune, UiText.PageNames.Tune),
        ]),
    ];

    /// <summary>Returns the groups with the pages that a visitor may use, in display order.</summary>
    /// <param name="visitor">The visitor.</param>
    /// <param name="options">The options of the server.</param>
    public static IEnumerable<NavigationGroup> For(Visitor visitor, ServerOptions options) =>
        visitor.IsTeacher && options.Real.MaxClusters > 0 ? All
            : All.Select(group => group with { Pages = [.. group.Pages.Where(page => page.Route != PageRoutes.Real)] });

    /// <summary>Returns whether a path belongs to a page of this group.</summary>
    public bool Contains(PathString path) => Pages.Any(page => path.StartsWithSegments(page.Route));
}
