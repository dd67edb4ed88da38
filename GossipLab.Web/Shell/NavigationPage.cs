using GossipLab.Services.Lessons;
using GossipLab.Services.Visitors;
using GossipLab.Web.Resources;
using GossipLab.Web.Server;

namespace GossipLab.Web.Shell;

/// <summary>A page in the navigation menu.</summary>
internal sealed record NavigationPage(string Route, string Name)
{
    /// <summary>Returns the pages that a visitor may use, in display order.</summary>
    /// <param name="visitor">The visitor.</param>
    /// <param name="options">The options of the server.</param>
    public static IEnumerable<NavigationPage> For(Visitor visitor, ServerOptions options) =>
        All.Where(page => page.Route != PageRoutes.Real || (visitor.IsTeacher && options.Real.MaxClusters > 0));

    private static NavigationPage[] All { get; } =
    [
        new(PageRoutes.Lab, ShellText.Lab),
        new(PageRoutes.Design, UiText.PageNames.Design),
        new(PageRoutes.Learn, LessonText.Name),
        new(PageRoutes.Compare, UiText.PageNames.Compare),
        new(PageRoutes.Sweep, UiText.PageNames.Sweep),
        new(PageRoutes.Tune, UiText.PageNames.Tune),
        new(PageRoutes.Diagnose, UiText.PageNames.Diagnose),
        new(PageRoutes.Real, UiText.PageNames.Real),
    ];
}
