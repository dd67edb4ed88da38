using Bunit;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Scenarios;

namespace GossipLab.Tests.Web.Features;

/// <summary>The scenario menu names the current run.</summary>
public sealed class ScenarioBarTests : MudContext
{
    [Theory]
    [InlineData("swim-1000", 1_000, "SWIM with 1,000 members")]
    [InlineData("swim-1000", 10_000, "SWIM with 10,000 members")]
    [InlineData("rumour-1000", 50, "A rumor in 50 nodes")]
    [InlineData("crash-detection", 50, "Crash detection")]
    [InlineData("my-own", 50, "Custom run")]
    public void The_title_has_the_number_of_nodes_of_the_run(string name, int nodes, string title)
    {
        var scenario = new Scenario { Name = name, Nodes = nodes };

        var bar = Render<ScenarioBar>(parameters => parameters
            .Add(one => one.Scenario, scenario).Add(one => one.Current, () => ValueTask.FromResult(scenario)));

        Assert.Equal(title, bar.Find($"[data-testid={ScenarioTestIds.Menu}]").TextContent.Trim());
    }
}
