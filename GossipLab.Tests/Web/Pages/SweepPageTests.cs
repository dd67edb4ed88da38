using Bunit;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Pages.Labs;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Pages;

public sealed class SweepPageTests : MudContext
{
    public SweepPageTests()
    {
        Services.AddSingleton(Server.Sweeps);
        Services.AddSingleton(Server.Scheduler);
        Services.AddSingleton(TimeProvider.System);
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        RenderPopovers();
    }

    [Fact]
    public async Task The_list_of_saved_sweeps_counts_the_runs_of_a_running_sweep()
    {
        var endless = SweepRig.FanOuts(5_000, 1_000, [.. Enumerable.Range(1, 16)]);
        var run = Server.Sweeps.Start(endless, SchedulerRig.Visitor, out _)!;
        var address = PageRoutes.SweepOf(run.Id);
        Services.GetRequiredService<NavigationManager>().NavigateTo(address);

        var page = Render<SweepPage>();
        string Saved() => page.Find($"li > a[href='{address}']").TextContent;
        var first = await page.InvokeAsync(Saved);

        await page.WaitForAssertionAsync(() => Assert.NotEqual(first, Saved()));
        Assert.Contains(" of 16,000 runs", await page.InvokeAsync(Saved), StringComparison.Ordinal);
    }
}
