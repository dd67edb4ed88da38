using Bunit;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Parameters;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Features;

/// <summary>Parameters change only when they are applied; errors are shown at their fields.</summary>
public sealed class ParameterPanelTests : MudContext
{
    private Scenario? _applied;

    [Fact]
    public void An_untouched_panel_has_nothing_to_apply()
    {
        var panel = RenderPanel(epoch: 1);

        Assert.Empty(panel.FindAll("[data-testid=parameter-apply]"));
    }

    [Fact]
    public async Task Changes_are_applied_to_the_run()
    {
        var panel = RenderPanel(epoch: 1);

        await Find(panel, "parameter-fan-out").ChangeAsync("4");
        await Find(panel, "parameter-apply").ClickAsync();

        Assert.Equal(4, _applied?.Node.Dissemination.FanOut);
    }

    [Fact]
    public async Task An_invalid_number_is_explained_at_its_field_and_cannot_be_applied()
    {
        var panel = RenderPanel(epoch: 1);

        await Find(panel, "parameter-fan-out").ChangeAsync("40");

        Assert.Equal("Must be a whole number from 1 to 16.", Find(panel, "parameter-fault-fan-out").TextContent);
        Assert.Equal("true", Find(panel, "parameter-fan-out").GetAttribute("aria-invalid"));
        Assert.True(Find(panel, "parameter-apply").HasAttribute("disabled"));
    }

    [Fact]
    public async Task The_bar_names_the_setting_that_keeps_the_changes_from_being_applied()
    {
        var panel = RenderPanel(epoch: 1);

        await Find(panel, "parameter-fan-out").ChangeAsync("40");

        Assert.Equal("Correct \"Fan-out\" first.", Find(panel, "parameter-blocker").TextContent);
    }

    [Fact]
    public async Task Reset_restores_the_settings_of_the_run()
    {
        var panel = RenderPanel(epoch: 1);
        await Find(panel, "parameter-fan-out").ChangeAsync("40");

        await Find(panel, "parameter-reset").ClickAsync();

        Assert.Equal("2", Find(panel, "parameter-fan-out").GetAttribute("value"));
    }

    [Fact]
    public async Task Only_relevant_settings_are_shown()
    {
        var panel = RenderPanel(epoch: 1);
        Assert.Empty(panel.FindAll("[data-testid=parameter-probe-interval]"));

        await ChooseAsync(panel, "parameter-membership", "swim");

        Assert.Equal("1,000", Find(panel, "parameter-probe-interval").GetAttribute("value"));
    }

    [Fact]
    public async Task A_new_run_resets_the_panel()
    {
        var panel = RenderPanel(epoch: 1);
        await Find(panel, "parameter-fan-out").ChangeAsync("4");

        panel.Render(parameters => parameters
            .Add(one => one.Epoch, 2).Add(one => one.Scenario, new Scenario { Nodes = 24 }));

        Assert.Equal("24", Find(panel, "parameter-nodes").GetAttribute("value"));
        Assert.Empty(panel.FindAll("[data-testid=parameter-apply]"));
    }

    [Fact]
    public async Task A_new_seed_keeps_the_settings_that_are_not_applied_yet()
    {
        var panel = RenderPanel(epoch: 1);
        await Find(panel, "parameter-fan-out").ChangeAsync("4");

        panel.Render(parameters => parameters
            .Add(one => one.Epoch, 2).Add(one => one.Scenario, new Scenario { Seed = 99 }));
        await Find(panel, "parameter-apply").ClickAsync();

        Assert.Equal((4, 99ul), (_applied?.Node.Dissemination.FanOut, _applied?.Seed));
    }

    [Fact]
    public async Task A_number_of_nodes_that_the_server_refuses_cannot_be_chosen_and_its_limit_is_shown()
    {
        Services.AddSingleton(new LabLimits { MaxNodesWithTables = 4_000 });
        var panel = RenderPanel(epoch: 1);
        Assert.False(Find(panel, "parameter-nodes-10000").HasAttribute("disabled"));

        await ChooseAsync(panel, "parameter-membership", "swim");

        Assert.True(Find(panel, "parameter-nodes-10000").HasAttribute("disabled"));
        Assert.False(Find(panel, "parameter-nodes-1000").HasAttribute("disabled"));
        Assert.Equal("At most 4,000 nodes with a failure detector.", Find(panel, "parameter-nodes-limit").TextContent);
    }

    private IRenderedComponent<ParameterPanel> RenderPanel(int epoch) => Render<ParameterPanel>(parameters => parameters
        .Add(one => one.Scenario, new Scenario())
        .Add(one => one.Epoch, epoch)
        .Add(one => one.Applied, scenario => _applied = scenario));
}
