using AngleSharp.Dom;
using Bunit;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Services.Scheduling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Design;
using GossipLab.Web.Pages.Labs;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Pages;

/// <summary>The tables of the topology editor change the same cluster as the canvas.</summary>
public sealed class DesignPageTests : MudContext
{
    public DesignPageTests()
    {
        Services.AddLogging();
        Services.AddSingleton(TimeProvider.System);
        Services.AddSingleton(new RunLimits());
        Services.AddSingleton<RunScheduler>();
        Services.AddSingleton<IRunScheduler>(services => services.GetRequiredService<RunScheduler>());
        Services.AddSingleton<VisitorRuns>();
        Services.AddSingleton<LabDirectory>();
        Services.AddSingleton(new RealClusterLimits());
        Services.AddSingleton<NodeStarter>();
        Services.AddSingleton<RealClusterDirectory>();
        SetRendererInfo(new("Server", isInteractive: true));
    }

    [Fact]
    public async Task The_page_opens_with_two_data_centers_that_can_run()
    {
        var page = await RenderPageAsync();

        Assert.Equal(["Frankfurt", "Virginia"], NamesOfZones(page));
        Assert.Contains("45 ms", Find(page, DesignTestIds.Picture).TextContent, StringComparison.Ordinal);
        Assert.Empty(page.FindAll("[role=alert]"));
    }

    [Fact]
    public async Task Zones_are_added_renamed_enlarged_and_deleted_in_the_table()
    {
        var page = await RenderPageAsync();

        await page.InvokeAsync(() => Find(page, DesignTestIds.AddZone).ClickAsync(new()));
        await Row(page, "zone-2").QuerySelectorAll("input")[0].ChangeAsync(new() { Value = "Tokyo" });
        await Row(page, "zone-2").QuerySelectorAll("input")[1].ChangeAsync(new() { Value = "7" });
        await Row(page, "zone-0").QuerySelector("button")!.ClickAsync(new()); // Each row has a button.

        Assert.Equal(["Virginia", "Tokyo"], NamesOfZones(page));
        Assert.Contains("n11", Find(page, DesignTestIds.Picture).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_latency_below_zero_is_marked_and_prevents_a_run_until_it_is_corrected()
    {
        var page = await RenderPageAsync();
        await page.InvokeAsync(() => Find(page, DesignTestIds.TabPrefix + "links").ClickAsync(new()));

        await Row(page, "zones-0-1").QuerySelector("input")!.ChangeAsync(new() { Value = "-5" }); // The row has fields.

        await AssertRefusedAsync(page, "Latency (ms) must be 0 to 60,000.", mark: "45 ms: invalid input");
        await page.InvokeAsync(() => page.Find("td input").ChangeAsync(new() { Value = "45" }));
        Assert.Empty(page.FindAll("[role=alert]"));
    }

    [Fact]
    public async Task A_link_to_a_missing_node_is_marked_and_prevents_a_run_until_its_table_is_left()
    {
        var page = await RenderPageAsync();
        await PressAsync(page, DesignTestIds.TabPrefix + "links");

        await page.InvokeAsync(() => page.FindAll("form input")[0].ChangeAsync(new() { Value = "n1" }));
        await page.InvokeAsync(() => page.FindAll("form input")[1].ChangeAsync(new() { Value = "n99" }));
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());

        await AssertRefusedAsync(page, "There is no node or zone \"n99\". Correct", mark: "invalid input");
        await PressAsync(page, DesignTestIds.TabPrefix + "zones");
        Assert.Empty(page.FindAll("[role=alert]"));
    }

    [Theory]
    [InlineData(DesignText.Joining, "FirstOfZone", "n10 has no contact, and no node asks it", "check contact")]
    [InlineData(DesignText.Neighbors, "Edges", "no path leads from n0 to n10. Add a link between them.", "no path")]
    public async Task A_node_that_nobody_reaches_is_marked_and_prevents_a_run(
        string field, string choice, string text, string mark)
    {
        var page = await RenderPageAsync();
        await PressAsync(page, DesignTestIds.TabPrefix + "network");
        await ChooseAsync(page, field, choice);

        await PressAsync(page, DesignTestIds.TabPrefix + "nodes");
        await PressAsync(page, DesignTestIds.AddNode);

        await AssertRefusedAsync(page, text, mark);
    }

    [Fact]
    public async Task An_edge_of_the_overlay_is_deleted_in_the_table()
    {
        var page = await RenderPageAsync();
        await PressAsync(page, DesignTestIds.TabPrefix + "network");
        await ChooseAsync(page, DesignText.Neighbors, "Edges");
        await PressAsync(page, DesignTestIds.TabPrefix + "links");

        await page.InvokeAsync(() => page.Find("[aria-label='Delete n0 – n1']").ClickAsync(new()));

        Assert.Equal(9, page.FindAll("[data-testid^=design-row-edge]").Count);
    }

    [Fact]
    public async Task The_file_of_an_unfinished_drawing_can_be_opened()
    {
        var file = ScenarioJson.Write(TopologyTemplate.All[0].Scenario.WithContacts([1], [new(0)]));
        var dialogs = Render<MudBlazor.MudDialogProvider>();
        var page = await RenderPageAsync();
        var opening = page.InvokeAsync(() => page.FindComponent<DesignBar>().Instance.OpenWanted.InvokeAsync());
        await dialogs.WaitForElementAsync("input[type=file]");

        dialogs.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(file));
        await opening.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken);

        Assert.Contains("n2 has no contact", Find(page, DesignTestIds.Problems).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Selected_nodes_get_the_same_behavior()
    {
        var page = await RenderPageAsync();
        await page.InvokeAsync(() => Find(page, DesignTestIds.TabPrefix + "nodes").ClickAsync(new()));
        await Row(page, "node-3").QuerySelector("button")!.ClickAsync(new()); // Each row has a button.
        await Row(page, "node-4").QuerySelector("button")!.ClickAsync(new());

        await ChooseAsync(page, DesignText.Behavior, "Slow");

        var texts = Find(page, DesignTestIds.Picture).QuerySelectorAll("text");
        Assert.Equal(2, texts.Count(text => text.TextContent == "slow"));
    }

    [Fact]
    public async Task Arrows_lead_to_the_nodes_that_are_asked_to_join()
    {
        var page = await RenderPageAsync();
        await page.InvokeAsync(() => Find(page, DesignTestIds.TabPrefix + "network").ClickAsync(new()));

        await ChooseAsync(page, DesignText.Joining, "FirstOfZone");

        Assert.Equal(9, Find(page, DesignTestIds.Picture).QuerySelectorAll("path[stroke-dasharray='1 4']").Length);
    }

    [Fact]
    public async Task Faults_are_planned_for_a_zone_by_its_name()
    {
        var page = await RenderPageAsync();
        await page.InvokeAsync(() => Find(page, DesignTestIds.TabPrefix + "faults").ClickAsync(new()));

        await ChooseAsync(page, DesignText.What, "CutOff");
        await page.FindAll("form input")[1].ChangeAsync(new() { Value = "virginia" });
        await page.FindAll("form input")[3].ChangeAsync(new() { Value = "30" });
        await page.Find("form").SubmitAsync();

        Assert.Contains("Cut off Virginia", page.Markup, StringComparison.Ordinal);
        Assert.Contains("Reconnect Virginia", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_menu_of_templates_closes_also_while_the_browser_does_not_answer()
    {
        var page = await RenderPageAsync();
        var menu = RenderPopovers();
        await page.InvokeAsync(() => page.Find("[data-testid=design-templates] button").ClickAsync(new()));
        await menu.WaitForElementAsync("[data-testid=design-template-my-cluster]");
        var unanswered = JSInterop.SetupVoid("mudKeyInterceptor.disconnect", _ => true);

        _ = menu.InvokeAsync(() => Find(menu, "design-template-my-cluster").ClickAsync(new()));

        await menu.WaitForAssertionAsync(() => Assert.Empty(menu.FindAll(".mud-popover-open")));
        unanswered.SetVoidResult();
    }

    [Fact]
    public async Task A_drawing_that_the_browser_refuses_is_reported()
    {
        var store = JSInterop.SetupModule("./js/design/drawing-store.mjs");
        store.Setup<bool>("keep", _ => true).SetResult(true);
        var page = await RenderPageAsync();

        await PressAsync(page, DesignTestIds.AddZone);

        var shown = Assert.Single(Services.GetRequiredService<MudBlazor.ISnackbar>().ShownSnackbars);
        Assert.Equal(DesignText.NotKept, shown.Message);
    }

    [Fact]
    public async Task The_drawn_cluster_opens_in_a_lab()
    {
        var page = await RenderPageAsync();

        await page.InvokeAsync(() => Find(page, DesignTestIds.Run).ClickAsync(new()));

        var address = Services.GetRequiredService<NavigationManager>().Uri;
        Assert.StartsWith("http://localhost/lab?", address, StringComparison.Ordinal);
        Assert.Equal(1, Services.GetRequiredService<LabDirectory>().Count);
    }

    [Fact]
    public async Task The_page_says_when_each_zone_knows_of_the_crash()
    {
        var page = await RenderPageAsync();

        await page.WaitForAssertionAsync(() => Assert.Matches(
            @"n2 crashes at 5 s\. Detected by all nodes \(median and range of 21 seeds\): "
                + @"in Frankfurt after \S+ s \(\S+ s to \S+ s\), in Virginia after \S+ s \(\S+ s to \S+ s\)\.",
            Find(page, DesignTestIds.Forecast).TextContent));
    }

    private static IEnumerable<string?> NamesOfZones(IRenderedComponent<DesignPage> page) =>
        page.FindAll("[data-testid^=design-row-zone] td:first-child input").Select(name => name.GetAttribute("value"));

    private static IElement Row(IRenderedComponent<DesignPage> page, string item) =>
        Find(page, DesignTestIds.RowPrefix + item);

    private static Task PressAsync(IRenderedComponent<DesignPage> page, string testId) =>
        page.InvokeAsync(() => Find(page, testId).ClickAsync(new()));

    private async Task AssertRefusedAsync(IRenderedComponent<DesignPage> page, string text, string mark)
    {
        await PressAsync(page, DesignTestIds.Run);

        var (problems, picture) = (Find(page, DesignTestIds.Problems), Find(page, DesignTestIds.Picture));
        Assert.Equal(0, Services.GetRequiredService<LabDirectory>().Count);
        Assert.Contains("cannot run yet", problems.TextContent, StringComparison.Ordinal);
        Assert.Contains(text, problems.TextContent, StringComparison.Ordinal);
        Assert.Contains(text, page.Find("[role=tabpanel]").TextContent, StringComparison.Ordinal);
        Assert.Contains(mark, picture.TextContent, StringComparison.Ordinal);
        Assert.NotNull(picture.QuerySelector("[stroke='var(--error)']"));
    }

    private async Task<IRenderedComponent<DesignPage>> RenderPageAsync()
    {
        RenderPopovers();
        var page = Render<DesignPage>();
        await page.InvokeAsync(() => page.FindComponent<DesignCanvas>().Instance.ShowDiagram(isWide: false));
        return page;
    }
}
