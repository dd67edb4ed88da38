using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Cli;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes;

namespace GossipLab.Tests.Cli;

/// <summary>gossiplab challenge, with each way to run user code.</summary>
[RealTime]
public sealed class ChallengeCommandTests : IDisposable
{
    // Sleeps for a second, and writes a line of eight random digits.
    private const string Module = """
        (module
          (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
          (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
          (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
          (memory (export "memory") 1)
          (data (i32.const 200) "\d0\00\00\00\09\00\00\00........\n")
          (func (export "_start")
            (i64.store (i32.const 24) (i64.const 1000000000))
            (drop (call $poll (i32.const 0) (i32.const 64) (i32.const 1) (i32.const 128)))
            (drop (call $random (i32.const 208) (i32.const 8)))
            (i64.store (i32.const 208) (i64.or (i64.const 0x3030303030303030)
              (i64.and (i64.load (i32.const 208)) (i64.const 0x0707070707070707))))
            (drop (call $write (i32.const 1) (i32.const 200) (i32.const 1) (i32.const 128)))))
        """;

    private const string PythonWithThread = """
        import random, threading, time
        def pause(request):
            time.sleep(random.random())
            with lock:
                handle(request)
        for line in sys.stdin:
            threading.Thread(target=pause, args=[json.loads(line)]).start()
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-test-");

    private string FailureFile => Path.Combine(_folder.FullName, "failure.json");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_failure_has_the_code_3_and_a_file_that_runs_again_with_the_fix()
    {
        var wrong = Save("wrong.js", (await RunAsync("3c", "--starter", "js")).Out);
        var right = Save("right.js", ExampleNodes.SolutionOf("3c"));

        var (code, output, _) = await RunAsync("3c", wrong, "--out", FailureFile);

        Assert.Equal(3, code);
        Assert.Contains("to 1 request and 1 fault", output, StringComparison.Ordinal);
        Assert.Equal(await File.ReadAllTextAsync(wrong, TestContext.Current.CancellationToken),
            ReadFailure().UserCode?.Script);
        Assert.Equal(0, (await RunAsync("3c", right, "--replay", FailureFile)).Code);
    }

    [Fact]
    public async Task Escape_characters_of_a_script_do_not_reach_the_terminal()
    {
        var script = Save("title.js", @"throw new Error('\x1b]0;title\x07')");

        var (_, output, notes) = await RunAsync("echo", script, "--out", FailureFile);

        Assert.Contains(@"\u001b]0;title\u0007", output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', output + notes);
    }

    [Fact]
    public async Task An_error_in_user_code_keeps_its_kind_in_the_JSON_verdict()
    {
        var verdict = await JudgeAsync("echo", Save("broken.js", "missing()"));

        Assert.Equal("program-error", verdict.GetProperty("failure").GetProperty("kind").GetString());
    }

    [Theory]
    [InlineData("3z node.js", "3z: must be one of echo (1), unique-ids (2), 3a")]
    [InlineData("echo", "name a .js or .wasm file")]
    [InlineData("echo missing.js", "missing.js: file not found")]
    [InlineData("echo node.py", "write any other executable after --")]
    [InlineData("echo node.mjs", "-- node node.mjs")]
    [InlineData("echo node.js --sead 1", "--sead: unknown option")]
    [InlineData("echo node.js --seeds 0", "--seeds: must be a whole number from 1 to 100000")]
    [InlineData("echo -- no-such-program-here", "no-such-program-here: cannot be started")]
    public async Task Bad_input_has_the_code_2_and_says_what_to_do(string words, string expected)
    {
        var (code, output, notes) = await RunAsync(words.Split(' '));

        Assert.Equal((2, ""), (code, output));
        Assert.Contains(expected, notes, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_script_has_the_same_trace_hash_in_the_interpreter_and_under_Node_js()
    {
        var node = await RequiredProgram.NodeJs.FindOrSkipAsync();
        var script = Save("node.js", ExampleNodes.SolutionOf("database"));

        var inside = await JudgeAsync("database", "--seed", "5", script);
        var outside = await JudgeAsync("database", "--seed", "5", "--", node, script);

        Assert.Equal("passed Node.js ", Fields(outside, "verdict", "way", "difference"));
        Assert.Equal(Fields(inside, "traceHash"), Fields(outside, "traceHash"));
    }

    [Fact]
    public async Task Python_with_threads_and_random_sleeps_is_repeatable()
    {
        var python = await RequiredProgram.Python.FindOrSkipAsync();
        var starter = ExampleNodes.FindStarterIn("python")!;
        var script = Save("node.py", starter[..starter.IndexOf("for line in", StringComparison.Ordinal)]
            + PythonWithThread);

        var verdict = await JudgeAsync("3a", "--seed", "1", "--", python, script);

        Assert.Equal("passed Python ", Fields(verdict, "verdict", "way", "difference"));
    }

    [Fact]
    public async Task A_failure_in_real_time_has_a_record_that_fails_in_the_same_way()
    {
        var python = await RequiredProgram.Python.FindOrSkipAsync();
        var script = Save("node.py", ExampleNodes.FindStarterIn("python")!
            .Replace("type=\"echo_ok\"", "type=\"oops\"", StringComparison.Ordinal));

        var verdict = await JudgeAsync("echo", "--real-time", "--", python, script);

        var scenario = ReadFailure();
        var again = new ChallengeRun(ChallengeCatalog.All[0], scenario,
            RecordedCode.Read(scenario.UserCode!.Record!)!);
        again.Continue(() => true);
        Assert.Equal(verdict.GetProperty("failure").GetProperty("text").GetString(), again.Failure?.Text);
        Assert.Contains("but not the same timing", Fields(verdict, "notes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task WebAssembly_gets_virtual_time_and_seeded_random_bytes()
    {
        var file = Path.Combine(_folder.FullName, "node.wasm");
        await File.WriteAllBytesAsync(file, Wasmtime.Module.ConvertText(Module), TestContext.Current.CancellationToken);
        async Task<string> LineAsync(string seed) =>
            Fields((await JudgeAsync("echo", "--seed", seed, file)).GetProperty("failure"), "text");

        var text = await LineAsync("1");

        Assert.Matches(@"^n0 stops at 1\.0\d\d s\..*The line was: [0-7]{8}$", text);
        Assert.Equal(text, await LineAsync("1"));
        Assert.NotEqual(text[^8..], (await LineAsync("2"))[^8..]);
    }

    [Theory]
    [InlineData("init_ok", "did not answer init within 10 s. Its output ends without a line break")]
    [InlineData("echo_ok", "n0 holds output back. Its output ends without a line break")]
    public async Task A_reply_without_a_line_break_is_quoted(string broken, string expected)
    {
        var script = Save("node.js", $$"""
            require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
              const { src, dest, body } = JSON.parse(line);
              const reply = { type: body.type + "_ok", echo: body.echo, in_reply_to: body.msg_id };
              const end = reply.type === "{{broken}}" ? "" : "\n";
              process.stdout.write(JSON.stringify({ src: dest, dest: src, body: reply }) + end);
            });
            """);

        var text = Fields((await JudgeAsync("echo", "--seed", "1", script)).GetProperty("failure"), "text");

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.Contains($"\"type\":\"{broken}\"", text, StringComparison.Ordinal);
    }

    private static string Fields(JsonElement json, params string[] names) =>
        string.Join(' ', names.Select(name => json.GetProperty(name)));

    private static async Task<(int Code, string Out, string Notes)> RunAsync(params string[] words)
    {
        using StringWriter output = new(), notes = new();
        var code = await CommandLine.RunAsync(
            ["challenge", .. words], new Terminal(output, notes), TestContext.Current.CancellationToken);
        return (code, output.ToString(), notes.ToString());
    }

    private async Task<JsonElement> JudgeAsync(string name, params string[] words) =>
        JsonElement.Parse((await RunAsync([name, "--json", "--out", FailureFile, .. words])).Out);

    private Scenario ReadFailure() =>
        ScenarioJson.TryRead(File.ReadAllText(FailureFile), out var scenario, out var errors)
        ? scenario : throw new FormatException($"{errors[0]}");

    private string Save(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }
}
