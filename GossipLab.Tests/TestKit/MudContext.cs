using Bunit;
using GossipLab.Services.Labs;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;
using MudBlazor.Services;

namespace GossipLab.Tests.TestKit;

/// <summary>Renders MudBlazor components without a browser.</summary>
public abstract class MudContext : BunitContext
{
    // Notifications of pages arrive on pool threads, which can be delayed on a busy machine.
    static MudContext() => DefaultWaitTimeout = Patience.Max;

    protected MudContext()
    {
        Services.AddMudServices();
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
    protected IRenderedComponent<MudPopoverProvider> RenderPopovers() => Render<MudPopoverProvider>();

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        Server.Dispose();
    }

    /// <summary>Returns the element with a test id.</summary>
    protected static AngleSharp.Dom.IElement Find<T>(IRenderedComponent<T> rendered, string testId)
        where T : IComponent => rendered.Find($"[data-testid={testId}]");
}
