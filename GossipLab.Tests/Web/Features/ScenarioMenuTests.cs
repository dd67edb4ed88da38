using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Web.Features;

/// <summary>The menu of the lab offers the failure detectors of other programs.</summary>
public sealed class ScenarioMenuTests
{
    [Theory]
    [InlineData("redis")]
    [InlineData("akka")]
    [InlineData("cassandra")]
    public void The_crash_in_another_program_is_found_by_all_31_nodes_and_nobody_else_is_accused(string protocol)
    {
        var scenario = ScenarioMenu.Entries.Single(one => one.Key == $"crash-detection-{protocol}").Entry.Scenario;

        var deaths = new ClusterRig(scenario).RunUntil(45).Entries
            .Where(entry => entry.What is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead }).ToList();

        Assert.Equal(protocol, scenario.Protocol?.Name);
        Assert.Empty(ScenarioValidator.Validate(scenario));
        Assert.All(deaths, entry => Assert.Equal(3, entry.What.Subject.Index));
        Assert.Equal(31, deaths.DistinctBy(entry => entry.Stamp.Node).Count());
    }
}
