using Bunit;
using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Build;
using GossipLab.Web.Features.Faults;

namespace GossipLab.Tests.Web.Features;

/// <summary>A verdict blames only what is wrong.</summary>
public sealed class VerdictPanelTests : MudContext
{
    [Theory]
    [InlineData("3a", "read_ok {messages: []} wrong reply")]
    [InlineData("5a", """poll_ok {msgs: {"0":[[0,1]]}} wrong reply""")]
    [InlineData("5b", "send_ok {offset: 0} part of the conflict", "send_ok {offset: 0} part of the conflict")]
    public void The_diagram_marks_no_right_reply(string name, params string[] marked)
    {
        var panel = RenderPanel(CheckStarter(name));

        Assert.Equal(marked, panel.FindAll("[data-mark=evidence] .words").Select(words => words.TextContent));
    }

    [Fact]
    public void A_missed_join_opens_after_the_joins_and_has_no_empty_explanation()
    {
        var report = CheckStarter("membership");

        var lastJoin = report.Run!.Scenario.Commands.Last(timed => timed.Command is AddNode);
        Assert.True(report.Explanation!.PauseAt > lastJoin.At);
        Assert.Empty(RenderPanel(report).FindAll("h3"));
        Assert.Contains(report.Explanation.Sequence!.Steps, step => step is { From: "n0", To: "n1" });
    }

    [Fact]
    public void The_stage_of_a_shrunk_run_gets_the_beliefs_of_all_nodes()
    {
        var report = CheckStarter("membership");

        var asked = report.ToScenario(null, isForStage: true).Scenario.Commands.Select(timed => timed.Command)
            .OfType<SendRequest>().Select(request => $"{request.Node}");

        Assert.Equal(["n0", "n1", "n2"], asked.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_run_in_which_nodes_are_hardly_asked_shows_no_beliefs()
    {
        var report = CheckStarter("membership");

        Assert.False(report.ToScenario(null).Scenario.Node.MembershipKind.DetectsFailures);
        Assert.True(report.ToScenario(null, isForStage: true).Scenario.Node.MembershipKind.DetectsFailures);
    }

    [Fact]
    public void A_failure_in_doubt_is_no_verdict()
    {
        var panel = RenderPanel(CheckStarter("echo") with { Doubt = "The machine was busy." });

        Assert.Equal("No verdict", panel.Find("h2").TextContent);
        Assert.StartsWith("The machine was busy. What was seen: The echo at n0", panel.Find(".evidence").TextContent,
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_details_of_an_old_answer_name_the_newest_one()
    {
        var old = new UserNodeMessage(new NodeLine("seq-kv", "n0", "{}")) { NewestAnswer = """{"value":2}""" };
        var flight = new FlightView(default, old.ToMessage(), IsHeld: false, 0, [], null);

        var detail = Render<MessageDetail>(parameters => parameters.Add(one => one.Flight, flight));

        Assert.Contains("comes from an old state", detail.Markup, StringComparison.Ordinal);
        Assert.Equal("""{"value":2}""", detail.FindAll("pre")[^1].TextContent);
    }

    private static ChallengeReport CheckStarter(string name)
    {
        var challenge = ChallengeCatalog.Find(name)!;
        var starter = StartingCode.Of(challenge, showsSolutions: true).Starter;
        return ChallengeBenchmark.Check(challenge, starter, new() { SeedOf = place => (ulong)place + 2 });
    }

    private IRenderedComponent<VerdictPanel> RenderPanel(ChallengeReport report) =>
        Render<VerdictPanel>(parameters => parameters.Add(one => one.Report, report));
}
