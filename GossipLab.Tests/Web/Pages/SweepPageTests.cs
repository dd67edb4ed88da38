using Bunit;
using GossipLab.Benchmarks;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Sweep;
using GossipLab.Web.Pages.Labs;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Web.Pages;

public sealed class SweepPageTests : MudContext
{
    public SweepPageTests()
    {
        Services.AddSingleton(Server.Sweeps);
        Services.AddSingleton(Server.Scheduler);
        Services.AddSingleton(TimeProvider.System);
    }

    [Fact]
    public async Task The_list_of_saved_sweeps_counts_the_runs_of_a_running_sweep()
    {
        StartRendering();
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

    [Fact]
    public async Task The_page_says_so_when_the_disk_fills_up_during_a_sweep()
    {
        using var folder = new ServerFolder();
        var settings = new ConfigurationBuilder().AddInMemoryCollection().Build();
        settings["sweeps"] = FullArchive.CreateIn(folder.Path);
        using var sweeps = new SweepService(
            settings, Server.Scheduler, TimeProvider.System, NullLogger<SweepService>.Instance);
        Services.AddSingleton(sweeps);
        ComponentFactories.AddStub<SweepExamples>();
        StartRendering();
        var page = Render<SweepPage>();
        Assert.DoesNotContain(SweepText.InMemory, page.Markup, StringComparison.Ordinal);

        var form = page.FindComponent<SweepForm>().Instance;
        await page.InvokeAsync(() => form.PlanChosen.InvokeAsync(SweepRig.FanOuts(4, 20, 1)));

        await page.WaitForAssertionAsync(
            () => Assert.Contains(SweepText.InMemory, page.Markup, StringComparison.Ordinal));
    }

    // No service can be added afterward.
    private void StartRendering()
    {
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        RenderPopovers();
    }
}
