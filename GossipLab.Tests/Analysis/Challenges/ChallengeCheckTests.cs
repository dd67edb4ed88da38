using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>Verdicts on scripts. The benchmark "challenges" runs the solutions with 200 seeds.</summary>
public sealed class ChallengeCheckTests
{
    public static TheoryData<string> Names => [.. ChallengeCatalog.All.Select(challenge => challenge.Name)];

    public static TheoryData<string> Bugs => [.. BuggyNode.All.Select(node => node.Bug)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_solution_of_a_challenge_passes_it(string name)
    {
        var options = PlantedBugTests.ShortSeedsOf(ChallengeCatalog.Find(name)!);

        var report = Check(name, ExampleNodes.SolutionOf(name), options with { Seeds = 1, Shrinks = false });

        Assert.True(report.IsPassed, report.Failure?.Text);
        Assert.Superset(
            report.Challenge.Goals.Select(goal => goal.Name).ToHashSet(),
            report.Figures.Select(figure => figure.Name).ToHashSet());
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_starter_of_a_challenge_runs_but_does_not_pass(string name)
    {
        var starter = ExampleNodes.StarterOf(name, ChallengeCatalog.Find(name)!.Continues);
        var options = PlantedBugTests.ShortSeedsOf(ChallengeCatalog.Find(name)!);

        var failure = Check(name, starter, options with { Shrinks = false }).Failure;

        Assert.NotNull(failure);
        Assert.Null(failure.Crash);
    }

    // Maelstrom's final polls go on for up to 10 s until they have caught up (jepsen.tests.kafka, final-polls).
    [Theory]
    [InlineData(1_500, null)]
    [InlineData(60_000, FailureKind.LostValue)]
    public void A_log_may_show_a_message_only_some_time_after_a_poll_asked_for_it(int delayMs, FailureKind? kind)
    {
        var script = ExampleNodes.SolutionOf("5a").Replace(".slice(from)", ".slice(from, loaded[key] ?? 0);\n"
            + $"setTimeout(() => {{ loaded[key] = logs[key]?.length; }}, {delayMs})") + "\nconst loaded = {};";
        var options = PlantedBugTests.ShortSeedsOf(ChallengeCatalog.Find("5a")!) with { Seeds = 3, Shrinks = false };

        Assert.Equal(kind, Check("5a", script, options).Failure?.Kind);
    }

    [Fact]
    public void An_offset_below_0_is_refused_because_no_poll_asks_for_it()
    {
        var report = Check("5a", ExampleNodes.SolutionOf("5a").Replace("logs[key].length", "logs[key].length - 1"));

        Assert.Contains("Its offset must be 0 or more", report.Failure?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1.50", "1.5", true)]
    [InlineData("1e2", "100.0", true)]
    [InlineData("1.0", "1", false)]
    public void Numbers_are_equal_if_Maelstrom_reads_them_as_equal(string one, string other, bool isEqual) =>
        Assert.Equal(isEqual, JsonElement.Parse(one).Canonical() == JsonElement.Parse(other).Canonical());

    [Theory]
    [InlineData("let a = ;", true)]
    [InlineData("node.on('echo', () => JSON.parse('{'));", false)]
    public void A_script_that_cannot_start_leaves_nothing_to_watch(string line, bool failsAtStart)
    {
        var report = Check("echo", $"{ExampleNodes.SolutionOf("echo")}\n{line}");

        Assert.Equal((FailureKind.UserCodeError, failsAtStart), (report.Failure?.Kind, report.FailsAtStart));
    }

    [Theory]
    [MemberData(nameof(Bugs))]
    public void A_typical_bug_is_found_and_shrunk_to_3_requests_and_2_faults(string bug)
    {
        var node = BuggyNode.All.Single(one => one.Bug == bug);

        var report = Check(node.Challenge, node.Script);

        Assert.Equal(node.Kind, report.Failure?.Kind);
        Assert.True(RunExtent.Of(report.Run!.Scenario) is { Requests: <= 3, Faults: <= 2 }, $"{report.Run.Scenario}");
    }

    [Fact]
    public void A_lost_value_is_explained_by_its_message_and_a_run_without_the_fault()
    {
        var report = Check("3c", ExampleNodes.SolutionOf("3b"));

        Assert.Equal("A partition cuts off n0 from 0.200 s to 0.301 s.", report.Steps[0]);
        Assert.Equal("Why does n0 not have 7001?", report.Explanation?.Question);
        Assert.Equal(
            [
                """n1 sent {"type":"gossip","message":7001} to n0 at 0.202 s. The partition stopped it.""",
                "That was the last of 2 attempts, all lost. No node sent 7001 to n0 again.",
                "Checked: in the same run without the partition at 0.200 s, every node gets the value.",
            ],
            report.Explanation!.Answer);
        Assert.Equal(200_999, report.Explanation.PauseAt.Microseconds);
        Assert.StartsWith("Maelstrom could pass this run", report.Failure!.Maelstrom, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_that_nodes_send_in_another_form_is_not_followed()
    {
        var script = ExampleNodes.WithLibrary("""
            const node = createNode();
            const values = [];
            node.on('topology', (request) => node.reply(request, { type: 'topology_ok' }));
            node.on('read', (request) => node.reply(request, { type: 'read_ok', messages: values }));
            node.on('hex', ({ body }) => values.push(parseInt(body.hex, 16)));
            node.on('broadcast', (request) => {
              values.push(request.body.message);
              for (const peer of node.peers) node.send(peer, { type: 'hex', hex: request.body.message.toString(16) });
              node.reply(request, { type: 'broadcast_ok' });
            });
            """);

        Assert.Contains("in another form", Check("3c", script).Explanation!.Answer[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("3c", "3b")]
    [InlineData("lin-kv", null)]
    [InlineData("failure-detector", null)]
    public void The_same_failure_fails_again_and_passes_with_the_solution(string name, string? continues)
    {
        var starter = ExampleNodes.StarterOf(name, continues);
        var failed = Check(name, starter).Run!;
        var again = new CheckOptions { Replay = failed.Scenario };

        Assert.Equal(failed.Hash, Check(name, starter, again).Run?.Hash);
        Assert.True(Check(name, ExampleNodes.SolutionOf(name), again).IsPassed);
    }

    [Theory]
    [InlineData("3c", "node.reply(request, { type: 'error', code: 11 })", "No broadcast succeeded")]
    [InlineData("3c", "{}", "No broadcast succeeded")]
    [InlineData("3b", "{}", "got no reply in time")]
    [InlineData("3b", "setTimeout(() => node.reply(request, { type: 'broadcast_ok' }), 5001)", "got no reply in time")]
    [InlineData("3b", "node.reply(request, { type: 'ok' })", "Its type must be broadcast_ok or error")]
    [InlineData("3b", "node.reply(request, { type: 'broadcast_ok', more: 1 })", "must not have the field more")]
    [InlineData("3b", "node.send(request.src, { type: 'broadcast_ok' })", "as in_reply_to")]
    [InlineData("3b", "node.send('n5', {})", "n5, which does not exist")]
    [InlineData("3b", "node.reply(request, { type: 'broadcast_ok', msg_id: null })", "msg_id must be a whole number")]
    [InlineData("3b", """console.log(`{"src":"n0","dest":"${request.src}","body":{"in_reply_to":1.0}}`)""", "a whole")]
    [InlineData("3b", "console.log('')", "an empty line")]
    [InlineData("3b", "console.log(JSON.stringify({ ...request, foo: 1 }))", "other fields belong into the body")]
    [InlineData("3b", "console.log(JSON.stringify({ ...request, src: 'n9' }))", "src n9, which does not exist")]
    [InlineData("3b", "console.log('hello')", "The line was: hello")]
    public void A_node_that_does_not_serve_its_clients_never_passes(string name, string handler, string expected)
    {
        var report = Check(name, ExampleNodes.WithLibrary($$"""
            const node = createNode();
            node.on('topology', (request) => node.reply(request, { type: 'topology_ok' }));
            node.on('read', (request) => node.reply(request, { type: 'read_ok', messages: null }));
            node.on('broadcast', (request) => { {{handler}} });
            """), new() { Shrinks = false });

        Assert.False(report.IsPassed);
        Assert.Contains(expected, report.Failure!.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, FailureKind.LostValue)]
    [InlineData(true, FailureKind.Undecided)]
    public void A_run_with_a_fault_of_a_visitor_is_judged_only_if_the_fault_ends(bool lasts, FailureKind expected)
    {
        var example = ChallengeCatalog.Find("3b")!.DrawExample(1);
        TimedCommand[] fault =
        [
            new(Challenge.Begin, new CreatePartition("mine", [new(4)])),
            new(Challenge.Begin + TimeSpan.FromSeconds(lasts ? 9 : 5), new RemovePartition("mine")),
        ];
        var changed = example with { Commands = [.. example.Commands.Concat(fault).OrderBy(timed => timed.At)] };

        Assert.Equal(expected, Check("3b", ExampleNodes.SolutionOf("3b"), new() { Replay = changed }).Failure?.Kind);
    }

    [Fact]
    public void An_empty_script_fails_for_lack_of_an_answer_to_init() =>
        Assert.Contains("did not answer init", Check("echo", "").Failure!.Text, StringComparison.Ordinal);

    [Fact]
    public void A_value_that_nobody_sent_fails_although_Maelstrom_would_pass_it()
    {
        var script = ExampleNodes.SolutionOf("3a").Replace("new Set()", "new Set([-5])", StringComparison.Ordinal);

        Assert.True(Check("3a", script).Failure is { Kind: FailureKind.WrongReply, Maelstrom: not null });
    }

    [Fact]
    public void A_user_node_that_asks_a_service_gets_it_in_any_challenge()
    {
        var report = Check("echo", ExampleNodes.WithLibrary("""
            const node = createNode();
            node.on('echo', async (request) => {
              const key = request.body.msg_id;
              await node.call('lin-kv', { type: 'write', key, value: request.body.echo });
              const { value } = await node.call('lin-kv', { type: 'read', key });
              node.reply(request, { type: 'echo_ok', echo: value });
            });
            """));

        Assert.True(report is { IsPassed: true, Challenge.HasServices: true }, report.Failure?.Text);
    }

    /// <summary>
    /// Source: Maelstrom's tutorial, chapter 3, for 25 nodes, 100 requests per second and 100 ms. Both sides are single
    /// runs: in the seeds 1, 5, 9 and 13 the median on the grid is 4 to 7 % above the tutorial's.
    /// </summary>
    [Theory]
    [InlineData(NeighborShape.Tree4, 12.0, 386, 505)]
    [InlineData(NeighborShape.Grid, 27.8, 452, 791)]
    public void Figures_are_within_5_percent_of_those_of_Maelstrom(
        NeighborShape shape, double messages, double median, double maximum)
    {
        var challenge = ChallengeCatalog.Find("3d")! with { Topology = shape, Goals = [] };

        var figures = ChallengeBenchmark.Check(
            challenge, ExampleNodes.SolutionOf("3b"), new() { Seeds = 1, SeedOf = _ => 13, Shrinks = false }).Figures;

        Assert.All(figures.Zip([messages, median, maximum]),
            pair => Assert.InRange(pair.First.Value, 0.95 * pair.Second, 1.05 * pair.Second));
        Assert.Equal(3, figures.Count);
    }

    [Fact]
    public void A_user_node_that_is_not_repeatable_is_reported_with_the_first_line_that_differs()
    {
        var runs = 0;
        using var check = new ChallengeCheck(ChallengeCatalog.Find("echo")!, () => new RememberedCode(
            new GossipLab.UserNodes.Scripts.ScriptHost(ExampleNodes.SolutionOf("echo").Replace(
                "'echo_ok',", $"'echo_ok', msg_id: {++runs},", StringComparison.Ordinal)), long.MaxValue),
            new() { RepeatsRuns = true });

        check.Continue(() => true);

        Assert.Matches("""^At 0.201 s, n0 wrote .*"msg_id":1,.* in one run and .*"msg_id":2,""",
            check.Report.Difference);
    }

    [Fact]
    public void A_record_replays_its_run_without_the_user_node_and_no_other_run()
    {
        var challenge = ChallengeCatalog.Find("failure-detector")!;
        var run = Check(challenge.Name, ExampleNodes.StarterOf(challenge.Name, null)).Run!;
        var record = RecordedCode.Read(RecordedCode.Write(run.Turns)!)!;

        var same = new ChallengeRun(challenge, run.Scenario, record);
        var other = new ChallengeRun(challenge, run.Scenario with { Seed = 99 }, record);

        Assert.True(same.Continue(() => true) && other.Continue(() => true));
        Assert.Equal((run.Hash, run.Failure!.Text), (same.Hash, same.Failure?.Text));
        Assert.Contains("The record has no answer", other.Failure!.Text, StringComparison.Ordinal);
    }

    private static ChallengeReport Check(string name, string script, CheckOptions? options = null)
    {
        // The challenges with most requests are shortened.
        var challenge = ChallengeCatalog.Find(name)!;
        return ChallengeBenchmark.Check(challenge with
        {
            Duration = name is "3d" or "3e" or "unique-ids" ? TimeSpan.FromSeconds(1)
                : name == "g-counter" ? TimeSpan.FromSeconds(4) : challenge.Duration,
        }, script, options);
    }
}
