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

    /// <summary>Interactive for all pages except the error page, which must work without a connection.</summary>
    private IComponentRenderMode? PageRenderMode =>
        Http.AcceptsInteractiveRouting() ? RenderMode.InteractiveServer : null;

    protected override void OnInitialized()
    {
        _theme = ThemeChoice.From(Http.Request);
        _importMapAttributes = new() { ["nonce"] = Security.Nonce };
    }
}
