using Bunit;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Matrix;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Features;

/// <summary>The matrix on the screen: a grid with a description for each cell, and explanations on request.</summary>
public sealed class MatrixPanelTests : MudContext
{
    public MatrixPanelTests() => Services.AddSingleton(TimeProvider.System);

    [Fact]
    public async Task Each_cell_has_a_description()
    {
        await using var lab = await StalledAsync();
        var panel = RenderMatrix(lab);

        var cell = Find(panel, "belief-n7-n3");

        Assert.Equal("gridcell", cell.GetAttribute("role"));
        Assert.Equal("n7 about n3: dead, incarnation 1", cell.GetAttribute("aria-label"));
        Assert.Equal("✕", cell.TextContent.Trim());
        Assert.Contains("n3 is disputed", Find(panel, "matrix-disputes").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_selected_cell_is_reported_unless_it_no_longer_exists()
    {
        await using var lab = await StalledAsync();
        MatrixChoice? chosen = null;
        var panel = Render<ClusterMatrix>(parameters => parameters
            .Add(one => one.Session, lab).Add(one => one.View, lab.View)
            .Add(one => one.CellChosen, choice => chosen = choice));
        panel.WaitForElement("[data-testid=belief-n7-n3]");
        var inner = panel.FindComponent<MatrixPanel>().Instance;

        await panel.InvokeAsync(() => inner.Pressed(99, 0));
        Assert.Null(chosen);

        await panel.InvokeAsync(() => inner.Pressed(7, 3));
        Assert.Equal(new MatrixChoice(new NodeId(7), new NodeId(3), CellKind.Dead, MatrixTopic.Membership), chosen);
    }

    [Fact]
    public async Task A_row_selects_its_observer_and_clears_the_selection()
    {
        await using var lab = await StalledAsync();
        var panel = RenderMatrix(lab);

        await panel.InvokeAsync(() => Find(panel, "observer-n7").ClickAsync(new()));
        Assert.Equal(new NodeId(7), lab.View.Lens);

        panel.Render(parameters => parameters.Add(one => one.View, lab.View));
        Assert.Equal("true", Find(panel, "observer-n7").GetAttribute("aria-pressed"));
        await panel.InvokeAsync(() => Find(panel, "observer-n7").ClickAsync(new()));
        Assert.Null(lab.View.Lens);
    }

    [Fact]
    public async Task The_matrix_can_show_values()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Belief));
        var panel = RenderMatrix(lab);

        await panel.InvokeAsync(() => Find(panel, "matrix-data").ClickAsync(new()));

        Assert.Equal("ahead", Find(panel, "belief-n0-n1").GetAttribute("data-belief"));
        Assert.Equal("Compared with n0, n1 holds: older value", Find(panel, "belief-n1-n0").GetAttribute("title"));
    }

    private static Task<Lab> StalledAsync() => LabRig.OpenAtAsync(
        ScenarioLibrary.Find("stall-false-death")!.Scenario, // A library scenario.
        Instant.FromMilliseconds(10_500));

    private IRenderedComponent<ClusterMatrix> RenderMatrix(Lab lab)
    {
        var panel = Render<ClusterMatrix>(parameters => parameters
            .Add(one => one.Session, lab).Add(one => one.View, lab.View));
        panel.WaitForElement("[data-testid=matrix]");
        return panel;
    }
}
