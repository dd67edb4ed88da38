using Bunit;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Keyboard;
using GossipLab.Web.Shell;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace GossipLab.Tests.Web;

/// <summary>The elements around every page.</summary>
public sealed class ShellTests : MudContext
{
    [Theory]
    [InlineData("/", "Learn, Lab, Operate")]
    [InlineData("/learn/rumour/2", "Learn, Lab, Operate, Lessons, Story, Game, Write a node, Glossary, Models")]
    [InlineData("/sweep?id=1", "Learn, Lab, Operate, Simulate, Draw, Compare, Sweep")]
    [InlineData("/tune", "Learn, Lab, Operate, Real cluster, Diagnose, Tune")]
    public void The_app_bar_links_to_three_groups_and_to_the_pages_of_the_current_one(string address, string names)
    {
        var bar = Render<AppBar>();

        Services.GetRequiredService<NavigationManager>().NavigateTo(address);

        bar.WaitForAssertion(
            () => Assert.Equal(names, string.Join(", ", bar.FindAll("nav a").Select(link => link.TextContent))));
    }

    [Fact]
    public async Task A_dialog_is_cancelled_only_after_its_page_has_gone()
    {
        var dialogs = Services.GetRequiredService<IDialogService>();
        var late = new LateDialogs(dialogs);
        late.AddLayout();
        var provider = Render<MudDialogProvider>();
        var shown = await provider.InvokeAsync(() => dialogs.ShowAsync<ShortcutDialog>());
        Assert.False(shown.Result.IsCompleted);
        provider.Instance.Dispose();
        late.RemoveLayout();

        var afterwards = await dialogs.ShowAsync<ShortcutDialog>();

        Assert.True(afterwards.Result.IsCompleted);
        Assert.True((await afterwards.Result)?.Canceled);
    }

    [Fact]
    public void The_skip_link_stays_on_its_page()
    {
        Services.GetRequiredService<NavigationManager>().NavigateTo("/lab?seed=7");

        var link = Find(Render<AppBar>(), "skip-link");

        Assert.Equal("http://localhost/lab?seed=7#content", link.GetAttribute("href"));
    }

    [Fact]
    public async Task The_menu_button_opens_the_menu()
    {
        var asked = 0;
        var bar = Render<AppBar>(parameters => parameters.Add(one => one.MenuOpened, () => asked++));

        await Find(bar, "menu").ClickAsync();

        Assert.Equal(1, asked);
    }

    [Fact]
    public async Task The_theme_button_calls_the_browser_module()
    {
        var module = JSInterop.SetupModule("./js/shell/theme.mjs");
        module.SetupVoid("toggle", "gossiplab-theme").SetVoidResult();
        var button = Render<ThemeToggle>();

        await Find(button, "theme-toggle").ClickAsync();

        Assert.Equal(["gossiplab-theme"], module.VerifyInvoke("toggle").Arguments);
    }

    [Fact]
    public void The_menu_closes_when_a_page_is_chosen()
    {
        var open = true;
        Render<MenuDrawer>(parameters => parameters
            .Add(one => one.Open, open)
            .Add(one => one.OpenChanged, value => open = value));

        Services.GetRequiredService<NavigationManager>().NavigateTo("/lab");

        Assert.False(open);
    }
}
