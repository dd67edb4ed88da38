using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Web.Features;

/// <summary>Links to the lab: every link results in a valid run.</summary>
public sealed class LabLinkTests
{
    [Fact]
    public void A_link_without_parameters_opens_a_quiet_cluster()
    {
        var link = Read("/lab");

        Assert.Equal("quiet", link.Scenario.Name);
        Assert.Empty(link.Scenario.Commands);
        Assert.Empty(link.Errors);
        Assert.True(link.Start.IsPlaying);
    }

    [Fact]
    public void Short_keys_change_a_scenario_of_the_library()
    {
        var link = Read("/lab?s=hello&seed=9&n=32&f=3&every=500&loss=0.05");

        Assert.Equal("hello", link.Scenario.Name);
        Assert.Equal(9ul, link.Scenario.Seed);
        Assert.Equal(32, link.Scenario.Nodes);
        Assert.Equal(3, link.Scenario.Node.Dissemination.FanOut);
        Assert.Equal(TimeSpan.FromMilliseconds(500), link.Scenario.Node.Dissemination.Interval);
        Assert.Equal(0.05m, link.Scenario.Network.Loss.ToDecimal());
        Assert.Empty(link.Errors);
    }

    [Theory]
    [InlineData("n=0", "n is \"0\" but must be a whole number from 1 to 1,000,000. Used: 16.")]
    [InlineData("n=many", "n is \"many\" but must be a whole number from 1 to 1,000,000. Used: 16.")]
    [InlineData("f=17", "f is \"17\" but must be a whole number from 1 to 16. Used: 2.")]
    [InlineData("loss=1.5", "loss is \"1.5\" but must be a share from 0 to 1, for example 0.05. Used: 0.")]
    [InlineData("seed=-1", "seed is \"-1\" but must be a whole number from 0 to 18446744073709551615. Used: 7.")]
    [InlineData("sel=n99", "sel is \"n99\" but must name a node, for example n7.")]
    [InlineData("t=soon", "t is \"soon\" but must be a time from 0 to 86,400,000 ms. Used: 0.")]
    public void An_invalid_parameter_is_reported_with_its_range_and_the_value_used(string query, string expected)
    {
        var link = Read("/lab?s=hello&" + query);

        Assert.Equal([expected], link.Errors);
        Assert.Empty(ScenarioValidator.Validate(link.Scenario));
    }

    [Fact]
    public void An_unknown_scenario_gives_the_first_one()
    {
        var link = Read("/lab?s=nope");

        Assert.Equal("hello", link.Scenario.Name);
        Assert.Equal(["There is no scenario \"nope\". Used: Hello, gossip."], link.Errors);
    }

    [Fact]
    public void Values_that_are_invalid_together_leave_the_scenario_unchanged()
    {
        var link = Read("/lab?s=hello&n=200000");

        Assert.Equal(16, link.Scenario.Nodes);
        Assert.Contains("200000 is not in 1 to 100000", Assert.Single(link.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void A_link_for_tests_has_a_manual_clock_and_no_animation()
    {
        var link = Read("/lab?s=hello&clock=manual&motion=off");

        Assert.True(link.Start.IsManual);
        Assert.False(link.Start.IsPlaying);
        Assert.True(link.IsStill);
    }

    [Fact]
    public void A_link_with_a_time_opens_the_run_paused_at_that_time()
    {
        var link = Read("/lab?s=hello&t=4200");

        Assert.Equal(Instant.FromMilliseconds(4_200), link.Scene.Start);
        Assert.False(link.Start.IsPlaying);
    }

    [Fact]
    public void A_library_run_is_shared_with_short_keys()
    {
        var hello = ScenarioLibrary.All[0].Scenario with { Seed = 8 };

        var path = LabLinkWriter.Share(hello, Instant.FromMilliseconds(4_200));

        Assert.Equal("/lab?s=hello&seed=8&t=4200", path);
    }

    [Fact]
    public void A_shared_link_contains_the_event_the_observer_the_node_and_the_panels()
    {
        var shared = new LabLink
        {
            Scenario = ScenarioLibrary.All[0].Scenario,
            StandAt = Instant.FromMilliseconds(2_000),
            StandAtEvent = 131,
            Lens = new NodeId(7),
            Selected = new NodeId(3),
            Tab = "log.traffic",
        };

        var path = LabLinkWriter.Share(shared);

        Assert.Equal("/lab?s=hello&seed=7&t=2000&event=131&lens=n7&sel=n3&tab=log.traffic", path);
        Assert.Equal(path, LabLinkWriter.Share(Read(path!))); // Not null: compared above.
    }

    [Fact]
    public void A_link_can_play_on_from_its_moment()
    {
        var shared = new LabLink
        {
            Scenario = ScenarioLibrary.All[0].Scenario, StandAt = Instant.FromMilliseconds(2_000), PlaysOn = true,
        };

        var path = LabLinkWriter.Share(shared);

        Assert.Equal("/lab?s=hello&seed=7&t=2000&play=1", path);
        Assert.True(Read(path!) is { Start.IsPlaying: true, Scene.Start.Seconds: 2 }); // Not null: compared above.
    }

    [Fact]
    public void A_shared_link_contains_the_commands_of_the_visitor()
    {
        var hello = ScenarioLibrary.All[0].Scenario;
        var killed = hello with
        {
            Commands = [.. hello.Commands, new TimedCommand(new Instant(2_000_001), new KillNode(new NodeId(3)))],
        };

        var path = LabLinkWriter.Share(killed, new Instant(2_000_001));

        Assert.StartsWith("/lab?z=", path, StringComparison.Ordinal);
        Assert.EndsWith("&t=2000.001", path, StringComparison.Ordinal);
        Assert.Equal(ScenarioJson.Write(killed), ScenarioJson.Write(Read(path!).Scenario)); // Not null: it was shared.
    }

    [Fact]
    public void Every_library_run_is_restored_from_its_link()
    {
        foreach (var entry in ScenarioLibrary.All)
        {
            var path = LabLinkWriter.Share(entry.Scenario, null);

            Assert.Equal($"/lab?s={entry.Name}&seed={entry.Scenario.Seed}", path);
            var read = Read(path!).Scenario; // Not null: compared above.
            Assert.Equal(ScenarioJson.Write(entry.Scenario), ScenarioJson.Write(read));
        }
    }

    [Fact]
    public void A_run_that_is_too_long_has_no_link()
    {
        var commands = from place in Enumerable.Range(1, 2_000)
                       let set = new SetValue(new NodeId(place % 16), place * 31L)
                       select new TimedCommand(new Instant(place * 7_919L), set);

        Assert.Null(LabLinkWriter.Share(new Scenario { Commands = [.. commands] }, null));
    }

    [Fact]
    public void An_open_lab_is_found_again_by_its_address()
    {
        var link = Read("/lab?s=hello&seed=7&clock=manual&tab=log");

        var path = LabLinkWriter.Open(link, "abc");

        Assert.Equal("/lab?s=hello&seed=7&clock=manual&tab=log&lab=abc", path);
        Assert.Equal("abc", Read(path).LabId);
    }

    private static LabLink Read(string path) => LabLinkReader.Read(new Uri("http://localhost" + path));
}
