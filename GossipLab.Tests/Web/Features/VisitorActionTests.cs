using Bunit;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Faults;
using GossipLab.Web.Features.Faults;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace GossipLab.Tests.Web.Features;

/// <summary>Actions of visitors become commands, or an error explains why not.</summary>
public sealed class VisitorActionTests : MudContext
{
    [Fact]
    public async Task A_long_list_of_messages_says_how_many_are_in_flight()
    {
        await using var lab = LabRig.Open(LabRig.Rumour(nodes: 200));
        while (lab.View.InFlight.Count < 40 || lab.View.Counters.InFlight <= 40)
        {
            await lab.SendAsync(new StepForward(StepKind.Event));
        }

        var panel = Render<MessagesPanel>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View).Add(one => one.Commands, CommandsOf(lab)));

        Assert.Contains($"next 40 of {lab.View.Counters.InFlight} messages", panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_action_in_the_past_names_the_later_ones_that_its_branch_repeats_and_can_remove_them()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(8_000));
        var notices = Render<MudSnackbarProvider>();
        await notices.InvokeAsync(() => CommandsOf(lab).PostAsync(new KillNode(new NodeId(15))));
        Assert.Empty(notices.FindAll(".mud-snackbar"));
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(200)));

        await notices.InvokeAsync(() => CommandsOf(lab).PostAsync(new KillNode(new NodeId(14))));
        var notice = notices.Find(".mud-snackbar").TextContent;
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(9_000)) { ExtendsBranch = true });
        await notices.InvokeAsync(() => notices.Find(".mud-snackbar-action-button").ClickAsync(new()));
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(9_000)) { ExtendsBranch = true });

        Assert.Contains("repeats a later action: kill n15 at 8.000 s", notice, StringComparison.Ordinal);
        Assert.Equal([new NodeId(14)], lab.View.NodeRows.Where(node => !node.IsUp).Select(node => node.Id));
        Assert.True(lab.View.IsWritten, "The set of the scenario stays.");
    }

    [Fact]
    public async Task A_selected_message_can_be_dropped()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Event));
        await lab.SendAsync(new StepForward(StepKind.Event));
        var flight = lab.View.InFlight[0].Flight.Id;
        await lab.SendAsync(new SelectFlight(flight));
        var panel = Render<MessagesPanel>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View).Add(one => one.Commands, CommandsOf(lab)));

        await panel.InvokeAsync(() => Find(panel, "drop").ClickAsync(new()));

        Assert.Contains(new DropMessage(flight), lab.CurrentScenario.Commands.Select(timed => timed.Command));
        Assert.Equal(1, lab.View.Counters.Lost);
    }

    [Fact]
    public async Task A_selected_message_shows_its_cause_and_its_new_content()
    {
        await using var lab = LabRig.Open();
        while (!lab.View.InFlight.Any(one => one.Message.CarriesValue))
        {
            await lab.SendAsync(new StepForward(StepKind.Event));
        }

        var flight = lab.View.InFlight.First(one => one.Message.CarriesValue).Flight;
        await lab.SendAsync(new SelectFlight(flight.Id));
        var panel = Render<MessagesPanel>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View).Add(one => one.Commands, CommandsOf(lab)));

        Assert.Equal($"A timer of {flight.From}: value gossip.",
            Find(panel, "message-cause").TextContent);
        var payload = Find(panel, "message-payload");
        Assert.Equal("new", payload.QuerySelector("tbody tr")?.GetAttribute("data-news"));
        Assert.Contains($"New to {flight.To}?", payload.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_message_in_flight_has_its_cause_even_after_a_jump()
    {
        await using var lab = await LabRig.OpenAtAsync(
            ScenarioLibrary.Find("crash-detection")!.Scenario, // A library scenario.
            Instant.FromMilliseconds(6_000));
        await lab.SendAsync(new StepForward(StepKind.Round));
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(5_000)));
        while (lab.View.InFlight.Count == 0)
        {
            await lab.SendAsync(new StepForward(StepKind.Event));
        }

        foreach (var one in lab.View.InFlight)
        {
            await lab.SendAsync(new SelectFlight(one.Flight.Id));
            Assert.NotNull(lab.View.SelectedFlight?.Sent);
        }

        Assert.Equal(
            lab.View.Counters.InFlight, await lab.ReadAsync(run => (long)run.SendCauses.Count));
    }

    [Fact]
    public async Task No_message_can_be_selected_while_the_run_plays()
    {
        await using var lab = LabRig.Open();
        var playing = lab.View with { Status = LabStatus.Live };

        var panel = Render<MessagesPanel>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, playing).Add(one => one.Commands, CommandsOf(lab)));

        Assert.Contains("Pause the run", panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_partition_is_created_around_the_named_nodes()
    {
        await using var lab = LabRig.Open();
        var draft = new PartitionDraft();
        var isClosed = false;
        var bar = Render<PartitionBar>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View).Add(one => one.Draft, draft)
            .Add(one => one.DraftChanged, changed => draft = changed).Add(one => one.Closed, () => isClosed = true));

        await bar.InvokeAsync(() => Find(bar, "wall-side").ChangeAsync(new() { Value = "n0-n3" }));
        bar.Render(parameters => parameters.Add(one => one.Draft, draft));
        await bar.InvokeAsync(() => Find(bar, "wall-bar").SubmitAsync());

        Assert.True(isClosed);
        var partition = Assert.Single(lab.View.Partitions);
        Assert.Equal([new NodeId(0), new(1), new(2), new(3)], partition.Side);
    }

    [Fact]
    public async Task A_side_that_cannot_be_read_stays_in_the_field_with_the_reason()
    {
        await using var lab = LabRig.Open();
        var bar = Render<PartitionBar>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View)
            .Add(one => one.Draft, new PartitionDraft()));

        await bar.InvokeAsync(() => Find(bar, "wall-side").ChangeAsync(new() { Value = "n0-n99" }));

        Assert.Equal("n0-n99", Find(bar, "wall-side").GetAttribute("value"));
        Assert.Contains("There is no n99", bar.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_loss_of_the_running_network_is_a_command()
    {
        await using var lab = LabRig.Open();
        var tools = Render<NetworkTools>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View));

        await tools.InvokeAsync(() => Find(tools, "live-loss").ChangeAsync(new() { Value = "25" }));

        Assert.Equal(0.25, lab.View.Loss);
    }

    [Fact]
    public async Task A_loss_below_one_percent_is_not_shown_as_none()
    {
        await using var lab = LabRig.Open();
        await lab.PostAsync(new SetNetwork(new Ratio(4, 1_000), null));

        var tools = Render<NetworkTools>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View));

        Assert.Equal("0.4 %", tools.Find("output").TextContent);
    }

    [Fact]
    public async Task An_impossible_action_is_explained_and_changes_nothing()
    {
        await using var lab = LabRig.Open();
        var snackbar = Services.GetRequiredService<ISnackbar>();
        var commands = CommandsOf(lab);
        await commands.ExecuteAsync(NodeActionKind.Kill, new NodeId(3));
        var posted = lab.CurrentScenario.Commands.Count;

        await commands.ExecuteAsync(NodeActionKind.Kill, new NodeId(3));

        Assert.Equal(posted, lab.CurrentScenario.Commands.Count);
        Assert.Equal("n3 is not running.", Assert.Single(snackbar.ShownSnackbars).Message);
    }

    [Fact]
    public async Task One_key_kills_and_restarts()
    {
        await using var lab = LabRig.Open();
        var commands = CommandsOf(lab);

        await commands.KillOrRestartAsync(new NodeId(3), keepsDisk: true);
        Assert.False(lab.View.NodeRows[3].IsUp);

        await commands.KillOrRestartAsync(new NodeId(3), keepsDisk: true);
        Assert.True(lab.View.NodeRows[3].IsUp);
    }

    [Theory]
    [InlineData("mesh-100", "3 nodes restart. Their messages were only in memory.")]
    [InlineData("cyclon", "3 nodes restart.")]
    [InlineData("crash-detection", "3 nodes restart.")]
    public async Task Restart_starts_all_stopped_nodes_of_a_cluster_of_any_size_and_counts_them(
        string name, string caption)
    {
        var scenario = OverlayRuns.BuiltIn(name) with
        {
            Commands = [.. Enumerable.Range(1, 3).Select(node => TimedCommand.AtSecond(1, new KillNode(new(node))))],
        };
        await using var lab = await LabRig.OpenAtAsync(scenario, Instant.FromMilliseconds(3_000));
        var actions = Render<QuickActions>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View));

        await actions.InvokeAsync(() => Find(actions, "quick-restart").ClickAsync(new()));

        Assert.Equal(scenario.Nodes, lab.View.Running);
        Assert.Equal(caption, lab.View.Caption);
    }

    [Fact]
    public async Task The_bar_above_the_stage_offers_to_heal_only_while_there_is_a_partition()
    {
        await using var lab = await LabRig.OpenAtAsync(
            OverlayRuns.BuiltIn("split-stays"), Instant.FromMilliseconds(6_000));
        var actions = Render<QuickActions>(parameters => parameters
            .Add(one => one.Commands, CommandsOf(lab)).Add(one => one.View, lab.View));

        await actions.InvokeAsync(() => Find(actions, "quick-heal").ClickAsync(new()));
        actions.Render(parameters => parameters.Add(one => one.View, lab.View));

        Assert.Empty(lab.View.Partitions);
        Assert.DoesNotContain("quick-heal", actions.Markup);
    }

    [Fact]
    public async Task The_own_value_of_a_paused_node_is_not_given_to_another()
    {
        await using var lab = await LabRig.OpenAtAsync(OverlayRuns.BuiltIn("push-sum"), Instant.FromMilliseconds(900));
        await lab.PostAsync(new PauseNode(new NodeId(3), null));
        await lab.SendAsync(new SelectNode(new NodeId(3)));

        var asked = CommandsOf(lab).SetValueAsync();

        var notice = Assert.Single(Services.GetRequiredService<ISnackbar>().ShownSnackbars);
        Assert.StartsWith("n3 is stopped or paused.", notice.Message);
        await asked;
    }

    private ClusterCommands CommandsOf(Lab lab) => new(
        lab, Services.GetRequiredService<IDialogService>(), Services.GetRequiredService<ISnackbar>());
}
