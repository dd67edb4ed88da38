using Bunit;
using GossipLab.Labs.Playback;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Server;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;
using MudBlazor.Services;

namespace GossipLab.Tests.TestKit;

/// <summary>Renders MudBlazor components without a browser.</summary>
public abstract class MudContext : BunitContext
{
    private IRenderedComponent<MudPopoverProvider>? _popovers;

    // Notifications of pages arrive on pool threads, which can be delayed on a busy machine.
    static MudContext() => DefaultWaitTimeout = Patience.Max;

    protected MudContext()
    {
        Services.AddMudServices();
        Services.AddHttpContextAccessor().AddScoped<BrowserPreferences>();
        Services.AddSingleton(new ServerOptions());
        Services.AddSingleton(TestVisitors.Teacher());
        Services.AddSingleton(new LabLimits());
        Services.AddSingleton(Server.Runs);
        JSInterop.Mode = JSRuntimeMode.Loose;
    }

    /// <summary>The scheduler of runs.</summary>
    private protected SchedulerRig Server { get; } = new();

    /// <summary>
    /// Renders the containers for menus, selects and tooltips; required before components that use them.
    /// </summary>
    protected IRenderedComponent<MudPopoverProvider> RenderPopovers() => _popovers ??= Render<MudPopoverProvider>();

    /// <summary>Opens a select and clicks the option with a value, as a visitor would.</summary>
    /// <param name="rendered">The component that contains the select.</param>
    /// <param name="name">The test id or the label of the select.</param>
    /// <param name="value">The value of the option, as text.</param>
    protected async Task ChooseAsync<T>(IRenderedComponent<T> rendered, string name, string value)
        where T : IComponent
    {
        var options = RenderPopovers();
        await rendered.InvokeAsync(() => rendered
            .Find($"[role=combobox]:is([data-testid='{name}'], [aria-label='{name}'])").MouseDownAsync(new()));
        await options.WaitForElementAsync($"[role=option][data-value='{value}']");
        await options.InvokeAsync(() => options.Find($"[role=option][data-value='{value}']").ClickAsync(new()));
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        Server.Dispose();
    }

    /// <summary>Returns the element with a test id.</summary>
    protected static AngleSharp.Dom.IElement Find<T>(IRenderedComponent<T> rendered, string testId)
        where T : IComponent => rendered.Find($"[data-testid={testId}]");
}
