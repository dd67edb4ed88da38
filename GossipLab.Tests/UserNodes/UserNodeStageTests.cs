using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Tests.UserNodes;

/// <summary>What a user node reports through its log, and what the stage shows of it.</summary>
public sealed class UserNodeStageTests
{
    [Theory]
    [InlineData("@state leader", "leader")]
    [InlineData("2024/01/01 10:00:00 @state term 3 ", "term 3")]
    [InlineData("@state", "")]
    [InlineData("@statement", null)]
    public void A_state_is_found_anywhere_in_a_line(string line, string? state) =>
        Assert.Equal(state, LogMarks.FindState(line));

    [Fact]
    public void A_long_log_keeps_its_last_state_and_first_assertion_even_if_the_node_ends()
    {
        var writer = new TurnWriter();
        writer.Log("@state old\n@broken first\n@state new\n@broken second\n");
        writer.Log(string.Concat(Enumerable.Repeat("noise\n", 2 * TurnWriter.MaxLogLines)));

        var turn = new UserNodeTurn(null, default, writer.End("It has ended."));

        Assert.Equal(("new", "Broken assertion: first"), (turn.State, turn.Error?.ToString()));
        Assert.Empty(writer.Take(Instant.Max).Log);
    }

    [Fact]
    public void A_broken_assertion_fails_the_run_and_is_shrunk()
    {
        var script = ExampleNodes.WithLibrary("""
            const node = createNode();
            let count = 0;
            node.on('echo', (request) => {
              node.assert(++count < 2, 'a second echo');
              node.reply(request, { type: 'echo_ok', echo: request.body.echo });
            });
            """);

        var report = ChallengeBenchmark.Check(ChallengeCatalog.Find("echo")!, script);

        Assert.Equal(FailureKind.BrokenAssertion, report.Failure?.Kind);
        Assert.Equal($"At {report.Failure!.Crash?.At}, n0 reports: a second echo", report.Failure.Text);
        Assert.Equal(new RunExtent(2, 0), RunExtent.Of(report.Run!.Scenario));
    }

    [Fact]
    public void The_state_on_the_stage_follows_rewinding()
    {
        using var code = CodeOf(ExampleNodes.SolutionOf("echo") + "setInterval(() => node.show(++n), 1000); let n = 0");
        var run = RunOf("echo", code);

        run.History.RunUntil(Instant.FromMilliseconds(3_500));
        Assert.Equal(["3"], StageScene.Of(run, 1).States);
        run.History.JumpTo(run.History.Branch, Destination.To(Instant.FromMilliseconds(1_500)));
        Assert.Equal(["1"], StageScene.Of(run, 1).States);
    }

    [Fact]
    public void The_scene_has_the_suggested_topology_and_the_types_of_messages()
    {
        using var code = CodeOf(ExampleNodes.SolutionOf("3c"));
        var run = RunOf("3b", code);

        run.History.RunUntil(Instant.FromMilliseconds(3_000));

        var scene = JsonElement.Parse(SceneText.Of(StageScene.Of(run, 1)));
        Assert.Equal("[[0,1],[0,3],[1,2],[1,4],[3,4]]", scene.GetProperty("edges").GetRawText());
        Assert.Equal("""["gossip","gossip_ok"]""", scene.GetProperty("types").GetRawText());
        Assert.Equal([0, 1], run.Flights.Marks.Select(mark => mark.Member).Distinct());
    }

    [Fact]
    public void Labels_mark_an_old_answer_and_are_limited()
    {
        static UserNodeMessage Of(string type) => new(new NodeLine("n0", "n1", "{}") { Type = type });
        var names = new MessageTypeNames();

        names.PlaceOf(Of("read_ok") with { NewestAnswer = "{}" });
        var places = Enumerable.Range(0, MessageTypeNames.MaxCount).Select(one => names.PlaceOf(Of($"{one}"))).ToList();

        Assert.Equal(("read_ok (old state)", 99, null), (names.All[0], places[^2], places[^1]));
    }

    [Fact]
    public void The_narrator_tells_apart_two_replies_with_the_same_number()
    {
        using var code = CodeOf(ExampleNodes.WithLibrary("""
            const node = createNode();
            const open = [];
            node.on('echo', (request) => {
              if (open.push(request) !== 2) return;
              open.forEach((one, echo) => node.reply(one, { type: 'echo_ok', echo }));
            });
            """));
        var run = RunOf("echo", code);

        run.History.RunUntil(run.Options.Commands[1].At);

        Assert.Equal("""{"type":"echo_ok","echo":1,"in_reply_to":1}""", run.Narrator.Log.Last?.Sentence.Detail);
    }

    [Fact]
    public void A_node_that_has_not_joined_or_has_left_is_not_shown_as_crashed()
    {
        using var code = CodeOf(ExampleNodes.SolutionOf("membership"));
        var run = RunOf("membership", code);
        var leaver = run.Options.Commands.Select(timed => timed.Command).OfType<LeaveNode>().First().Node;

        Assert.Equal(1, run.Cluster.NodeCount);
        run.History.RunUntil(Instant.FromMilliseconds(18_000));

        Assert.Equal((10, ProcessState.Left), (run.Cluster.NodeCount, run.Narration.ProcessOf(leaver)));
        Assert.All(Enumerable.Range(0, 10).Where(node => node != leaver.Index),
            node => Assert.Equal(ObservedBelief.Left, run.Narration.BeliefOf(new NodeId(node), leaver)));
        Assert.DoesNotContain(run.Narration.Moments, moment => moment.Tone == Tone.Dead);
        Assert.True(ScenarioJson.TryRead(ScenarioJson.Write(run.Options), out var read, out _));
        Assert.Equal(run.Options.UserCode, read.UserCode);
    }

    [Fact]
    public void The_caption_says_when_the_beliefs_of_a_detector_are_no_longer_updated()
    {
        using var code = CodeOf(ExampleNodes.SolutionOf("failure-detector"));
        var run = RunOf("failure-detector", code);

        run.History.RunUntil(run.Options.Commands[^1].At + TimeSpan.FromSeconds(1));

        Assert.Equal("The badges keep the last replies.", run.Narration.Narrator.Log.Last?.Sentence.Detail);
    }

    [Theory]
    [InlineData("return 'left';", "return 'dead';", FailureKind.MissedLeave)]
    [InlineData("return 'left';", "return undefined;", FailureKind.WrongReply)]
    [InlineData("> 4000", "> 300", FailureKind.FalseDeath)]
    [InlineData("members = {}", "members = { n77: 'alive' }", FailureKind.WrongReply)]
    [InlineData("...known, ", "", FailureKind.MissedJoin)]
    public void A_wrong_member_list_fails(string right, string wrong, FailureKind kind)
    {
        var script = ExampleNodes.SolutionOf("membership").Replace(right, wrong, StringComparison.Ordinal);

        var report = ChallengeBenchmark.Check(
            ChallengeCatalog.Find("membership")!, script, new() { Seeds = 1, Shrinks = false });

        Assert.Equal(kind, report.Failure?.Kind);
    }

    private static RememberedCode CodeOf(string script) => new(new ScriptHost(script), long.MaxValue);

    private static LabRun RunOf(string challenge, IUserCode code)
    {
        var scenario = ChallengeCatalog.Find(challenge)!.DrawExample(1);
        return new LabRun(UserNodeProtocol.Attach(scenario, scenario.UserCode!, code));
    }
}
