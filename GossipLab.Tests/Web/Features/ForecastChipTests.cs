using Bunit;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Curve;

namespace GossipLab.Tests.Web.Features;

/// <summary>The estimated time until all nodes are informed, from separate runs.</summary>
public sealed class ForecastChipTests : MudContext
{
    [Fact]
    public async Task The_forecast_is_shown_until_all_nodes_are_informed()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        var expected = Forecaster.Of(lab.View.Scenario, lab.View.Now, new(), () => false)!;

        var chip = Render<ForecastChip>(parameters => parameters.Add(one => one.View, lab.View));

        chip.WaitForAssertion(
            () => Assert.Equal(
                $"forecast: all informed in {expected.MinRounds}–{expected.MaxRounds} more rounds (90 %)",
                chip.Find("[data-testid=forecast]").TextContent),
            Patience.Max);
        Assert.InRange(expected.MaxRounds, 1, 20);

        chip.Render(parameters => parameters.Add(one => one.View, lab.View with { IsConverged = true }));

        Assert.Empty(chip.FindAll("[data-testid=forecast]"));
    }

    [Fact]
    public async Task An_action_of_the_visitor_replaces_the_forecast()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        var chip = Render<ForecastChip>(parameters => parameters.Add(one => one.View, lab.View));
        chip.WaitForElement("[data-testid=forecast]", Patience.Max);

        Assert.Null(await lab.PostAsync(new CreatePartition("half", [new NodeId(14), new NodeId(15)])));
        chip.Render(parameters => parameters.Add(one => one.View, lab.View));

        chip.WaitForAssertion(
            () => Assert.Contains(
                "not all will be informed", chip.Find("[data-testid=forecast]").TextContent, StringComparison.Ordinal),
            Patience.Max);
    }
}
