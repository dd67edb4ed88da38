using GossipLab.Views.Links;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;
using Microsoft.AspNetCore.Components.Web;

namespace GossipLab.Web.Shell;

/// <summary>The HTML document of every page.</summary>
public sealed partial class App
{
    private ThemeChoice _theme = new(Name: null);
    private Dictionary<string, object> _importMapAttributes = [];

    [CascadingParameter]
    private HttpContext Http { get; set; } = null!;

    [Inject]
    private ContentSecurity Security { get; set; } = null!;

    [Inject]
    private AssetBundles Bundles { get; set; } = null!;

    /// <summary>The addresses of all modules; that of the stage leads to its bundle.</summary>
    private ImportMapDefinition Imports => ImportMapDefinition.Combine(
        ImportMapDefinition.FromResourceCollection(Assets),
        new(new Dictionary<string, string> { [$".{AssetBundles.StageModule}"] = Bundles.AddressOf(AssetBundles.Stage) },
            scopes: null, integrity: null));

    // Whether the page shows a stage as soon as it opens.
    private bool HasStage => Http.Request.Path == PageRoutes.Home
        || (Http.Request.Path != PageRoutes.Learn && PagesWithStage.Any(Http.Request.Path.StartsWithSegments));

    private static PathString[] PagesWithStage =>
    [
        PageRoutes.Lab, PageRoutes.Learn, PageRoutes.Story, PageRoutes.Compare, PageRoutes.Present, PageRoutes.Embed,
        "/watch",
    ];

    /// <summary>Interactive for all pages except the error page, which must work without a connection.</summary>
    private IComponentRenderMode? PageRenderMode =>
        Http.AcceptsInteractiveRouting() ? RenderMode.InteractiveServer : null;

    protected override void OnInitialized()
    {
        _theme = ThemeChoice.From(Http.Request);
        _importMapAttributes = new() { ["nonce"] = Security.Nonce };
    }
}
