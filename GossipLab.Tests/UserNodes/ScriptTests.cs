using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Tests.UserNodes;

/// <summary>What a script can do, where its errors point, and how it is rewound.</summary>
public sealed class ScriptTests
{
    [Theory]
    [InlineData("let a = ;", "SyntaxError")]
    [InlineData("missing();", "ReferenceError: missing is not defined")]
    [InlineData("(async () => { await 0; null.x; })();", "TypeError")]
    [InlineData("throw 'text';", "text")]
    [InlineData("while (true) {}", "endless loop")]
    [InlineData("for (;;) try { for (;;); } catch {}", "endless loop")]
    [InlineData("(async () => { for (;;) await 0; })();", "endless loop")]
    [InlineData("function f() { f(); } f();", "500 levels")]
    [InlineData("for (;;) console.log('x'.repeat(100000));", "more than 4,000,000 characters")]
    [InlineData("for (;;) 'x'.repeat(1000000);", "more than 256 MB")]
    [InlineData("require('fs');", "Scripts have no module 'fs'")]
    [InlineData("require('node:child_process');", "Scripts have no module")]
    [InlineData("require('./other');", "Cannot find module")]
    [InlineData("fetch('/');", "fetch is not defined")]
    [InlineData("System.IO;", "System is not defined")]
    [InlineData("process.stdout.write.GetType();", "TypeError")]
    [InlineData("eval('1');", "Error")]
    [InlineData("process.exit(4);", "the code 4")]
    public void An_error_or_a_limit_ends_the_script_and_names_the_line(string line, string expected)
    {
        var error = FirstTurn($"#!/usr/bin/env node\n\n{line}\n").Error;

        Assert.Contains(expected, error?.Message, StringComparison.Ordinal);
        Assert.Equal(3, error!.Line);
    }

    [Fact]
    public void A_rejection_that_is_caught_later_in_the_turn_is_no_error() =>
        Assert.Null(FirstTurn("const p = Promise.reject(1); Promise.resolve().then(() => p.catch(() => {}));").Error);

    [Fact]
    public void The_log_keeps_the_last_lines_of_a_turn_and_says_so()
    {
        var log = FirstTurn("for (let i = 1; i <= 100; i++) console.error('line', new Set([i]), Date.now());").Log;

        Assert.Equal(TurnWriter.MaxLogLines + 1, log.Count);
        Assert.Equal(("(earlier lines of this moment are not kept)", "line [100] 1700000000005"), (log[0], log[^1]));
    }

    [Theory]
    [InlineData("node.on('init', () => { for (let i = 0; i < 10001; i++) node.send('n0', {}); });")]
    [InlineData("(function again() { setImmediate(again); })();")]
    public void A_flood_of_messages_or_timers_stops_the_node(string script)
    {
        var report = ChallengeBenchmark.Check(ChallengeCatalog.All[0],
            ExampleNodes.WithLibrary($"const node = createNode(); {script}"), new() { Shrinks = false });

        Assert.Contains("more than 10,000 messages and timers", report.Failure?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_that_has_used_up_its_memory_stops_with_a_message()
    {
        using var code = new RememberedCode(new ScriptHost("setInterval(() => {}, 1)"), maxBytes: 1 << 20);
        var cluster = new SimulatedCluster(Example("echo", code));

        cluster.RunUntil(Instant.FromMilliseconds(9_000));

        Assert.Contains("more than 1 MB", UserNode.Of(cluster.Node(new NodeId(0)))?.Error?.Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Going_back_needs_no_script_and_a_branch_equals_a_fresh_run()
    {
        var script = ExampleNodes.SolutionOf("database");
        using var code = new RememberedCode(new ScriptHost(script), long.MaxValue);
        var (hash, fresh, end) = (new TraceHash(), new TraceHash(), Instant.FromMilliseconds(8_000));
        var history = new RunHistory(Example("database", code), [hash]);
        history.RunUntil(end);
        var bytes = code.Bytes;

        history.JumpTo(history.Branch, Destination.To(Instant.FromMilliseconds(3_000)));
        Assert.Equal(bytes, code.Bytes);
        history.Post(new SetValue(new NodeId(1), 7), "set");
        history.Post(new KillNode(new NodeId(2)), "");
        history.Post(new RestartNode(new NodeId(2), KeepDisk: true), "");
        history.RunUntil(end);

        using var other = new RememberedCode(new ScriptHost(script), long.MaxValue);
        var scenario = history.Cluster.Scenario;
        new SimulatedCluster(UserNodeProtocol.Attach(scenario, scenario.UserCode!, other), fresh).RunUntil(end);
        Assert.Equal(fresh.Value, hash.Value);
    }

    [Fact]
    public void Why_follows_the_messages_of_a_user_node_and_names_no_rule_of_gossip()
    {
        var script = ExampleNodes.SolutionOf("3b");
        var failed = ChallengeBenchmark.Check(ChallengeCatalog.Find("3c")!, script).Run!;
        var scenario = UserNodeProtocol.Attach(failed.Scenario, failed.Scenario.UserCode!,
            RecordedCode.Of(failed.Turns));
        Inquiry Ask(CauseQuestion question)
        {
            var inquiry = new Inquiry(scenario, question, Instant.FromMilliseconds(1_000));
            inquiry.Play(() => true);
            return inquiry;
        }

        var causes = Ask(CauseQuestion.OfValue(new NodeId(2))).Explain()!.Nodes;
        var absence = Ask(CauseQuestion.OfNotInformed(new NodeId(0))).ExplainNot()!;

        Assert.Equal("n2 received 7001 from n1 at 0.203 s", causes[0].Text);
        Assert.Contains(causes, cause => cause.Form == CauseForm.Command);
        Assert.Equal((2, ""), (absence.OpportunityCount, absence.Model)); // n1 and n3 are the neighbors of n0.
    }

    [Fact]
    public void A_file_keeps_its_script_but_reading_and_simulating_it_runs_nothing()
    {
        var drawn = ChallengeCatalog.Find("g-counter")!.DrawExample(1);
        var text = ScenarioJson.Write(UserNodeProtocol.Attach(drawn, drawn.UserCode! with { Script = "missing()" }));

        Assert.True(ScenarioJson.TryRead(text, out var read, out var errors), string.Join('\n', errors));
        var cluster = new SimulatedCluster(read);
        cluster.RunUntil(Challenge.Begin);

        Assert.Equal(text, ScenarioJson.Write(read));
        Assert.Contains("gossiplab challenge", UserNode.Of(cluster.Node(new NodeId(0)))?.Error?.Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""
        "program": { "challenge": "echo", "record": "AAAA" }
        """, "$.program.record")]
    [InlineData("""
        "program": { "challenge": "echo", "afterInit": "[]" }
        """, "$.program.afterInit")]
    [InlineData("""
        "nodes": 51, "program": { "challenge": "echo" }
        """, "$.nodes")]
    [InlineData("""
        "commands": [{ "atMs": 1, "do": "send-request", "node": 0, "body": "{}" }]
        """, "$.commands[0].body")]
    public void A_file_with_an_invalid_user_node_or_request_is_refused_with_the_path(string members, string path)
    {
        ScenarioJson.TryRead($$"""{ "gossiplab": 1, {{members}} }""", out _, out var errors);

        Assert.Equal(path, Assert.Single(errors).Path);
    }

    private static Scenario Example(string name, IUserCode code)
    {
        var scenario = ChallengeCatalog.Find(name)!.DrawExample(1);
        return UserNodeProtocol.Attach(scenario, scenario.UserCode!, code);
    }

    private static TurnOutput FirstTurn(string script)
    {
        using var node = new ScriptHost(script).Start(new NodeId(0), 1);
        return node.Turn(Instant.FromMilliseconds(5), null)!;
    }
}
