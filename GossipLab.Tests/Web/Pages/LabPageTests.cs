using Bunit;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Pages.Labs;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace GossipLab.Tests.Web.Pages;

/// <summary>The address of a lab names it, so that the visitor can return to it.</summary>
public sealed class LabPageTests : MudContext
{
    private readonly NavigationManager _navigation;

    public LabPageTests()
    {
        Services.AddLogging();
        Services.AddSingleton(TimeProvider.System);
        Services.AddScoped<Visitor>();
        Services.AddSingleton<LabDirectory>();
        SetRendererInfo(new("Server", isInteractive: true));
        _navigation = Services.GetRequiredService<NavigationManager>();
    }

    [Fact]
    public void The_address_names_the_lab_before_the_visitor_can_follow_a_link()
    {
        _navigation.NavigateTo("/lab?s=hello&clock=manual");

        Render<LabPage>();

        Assert.Contains("lab=", _navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_that_was_closed_gets_no_new_address()
    {
        _navigation.NavigateTo("/lab?s=hello");
        JSInterop.SetupModule("./js/lab/navigation.mjs").Setup<bool?>("navigateFrom", _ => true)
            .SetException(new Microsoft.JSInterop.JSDisconnectedException("closed"));

        await _navigation.NavigateFromAsync(JSInterop.JSRuntime, "/lab", "/lab?lab=1");

        Assert.EndsWith("/lab?s=hello", _navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_two_restarts_that_overlap_the_address_names_the_run_on_the_stage()
    {
        _navigation.NavigateTo("/lab?s=hello");
        var browser = JSInterop.SetupModule("./js/lab/navigation.mjs").Setup<bool?>("navigateFrom", _ => true);
        await using var lab = LabRig.Open();
        var link = new LabLink { Scenario = LabRig.Rumour(), Plays = false };
        var state = new LabScreenState(
            lab, link, Services.GetRequiredService<IDialogService>(), Services.GetRequiredService<ISnackbar>(),
            _navigation) { Band = null!, Js = JSInterop.JSRuntime }; // A restart does not use the band.

        var both = Renderer.Dispatcher.InvokeAsync(
            () => Task.WhenAll(state.RestartAsync(LabRig.Rumour(seed: 1)), state.RestartAsync(LabRig.Rumour(seed: 2))));
        while (browser.Invocations.Count < 2 && !both.IsCompleted)
        {
            await lab.SendAsync();
        }

        browser.SetResult(false);
        await both;

        var named = LabLinkReader.Read(new Uri(_navigation.Uri)).Scenario;
        Assert.Equal((2UL, 2UL), (lab.View.Scenario.Seed, named.Seed));
    }

    [Fact]
    public async Task A_restart_whose_navigation_ends_last_leaves_the_address_of_the_later_restart()
    {
        _navigation.NavigateTo("/lab?s=hello");
        var module = JSInterop.SetupModule("./js/lab/navigation.mjs");
        var slow = module.Setup<bool?>("navigateFrom", _ => true);
        await using var lab = LabRig.Open();
        var link = new LabLink { Scenario = LabRig.Rumour(), Plays = false };
        var state = new LabScreenState(
            lab, link, Services.GetRequiredService<IDialogService>(), Services.GetRequiredService<ISnackbar>(),
            _navigation) { Band = null!, Js = JSInterop.JSRuntime }; // A restart does not use the band.
        var first = Renderer.Dispatcher.InvokeAsync(() => state.RestartAsync(LabRig.Rumour(seed: 1)));
        while (slow.Invocations.Count == 0 && !first.IsCompleted)
        {
            await lab.SendAsync();
        }

        module.Setup<bool?>("navigateFrom", _ => true).SetResult(false);
        await Renderer.Dispatcher.InvokeAsync(() => state.RestartAsync(LabRig.Rumour(seed: 2)));
        slow.SetResult(false);
        await first;

        Assert.Equal(2UL, LabLinkReader.Read(new Uri(_navigation.Uri)).Scenario.Seed);
    }

    [Fact]
    public async Task An_action_that_ends_late_does_not_navigate_back_to_the_lab()
    {
        _navigation.NavigateTo("/lab?s=hello");
        var begun = _navigation.CurrentPath();
        _navigation.NavigateTo("/present?s=hello");

        await _navigation.NavigateFromAsync(JSInterop.JSRuntime, begun, "/lab?s=other");

        Assert.Equal("/present", _navigation.CurrentPath());
    }
}
