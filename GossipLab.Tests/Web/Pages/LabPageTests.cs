using Bunit;
using GossipLab.Services.Labs;
using GossipLab.Services.Visitors;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Pages;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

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
    public async Task An_action_that_ends_late_does_not_navigate_back_to_the_lab()
    {
        _navigation.NavigateTo("/lab?s=hello");
        var begun = _navigation.CurrentPath();
        _navigation.NavigateTo("/present?s=hello");

        await _navigation.NavigateFromAsync(JSInterop.JSRuntime, begun, "/lab?s=other");

        Assert.Equal("/present", _navigation.CurrentPath());
    }
}
