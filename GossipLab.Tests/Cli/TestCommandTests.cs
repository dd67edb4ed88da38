using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Cli;
using GossipLab.Cli.Challenges;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes;

namespace GossipLab.Tests.Cli;

/// <summary>gossiplab test, which has the command line of Maelstrom, and gossiplab challenge --grade.</summary>
[RealTime]
public sealed class TestCommandTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-test-");

    private string Store => PathOf("store");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_passing_run_leaves_its_history_its_messages_and_the_logs_of_its_nodes()
    {
        var node = Save("node.js", $"console.error('started');\n{ExampleNodes.SolutionOf("3c")}");

        var (code, output, _) = await TestAsync(node,
            "-w broadcast --node-count 3 --time-limit 4 --rate 10 --nemesis partition --topology line --latency 20");

        var run = Directory.GetDirectories(Path.Combine(Store, "broadcast")).Single();
        var history = ReadLines(run, "history.jsonl");
        var messages = ReadLines(run, "messages.jsonl");
        Assert.Equal(0, code);
        Assert.StartsWith("broadcast: passed (20 of 20 seeds", output, StringComparison.Ordinal);
        Assert.Contains(history, line => line.TryGetProperty("fault", out _));
        Assert.Contains(history, line => line.TryGetProperty("outcome", out var outcome) && $"{outcome}" == "ok");
        Assert.Contains(messages, line => line.TryGetProperty("lost", out _));
        Assert.DoesNotContain(messages, line => $"{line.GetProperty("src")}{line.GetProperty("dest")}" == "n0n2");
        Assert.Matches(@"^0\.\d+ s started\r?\n", ReadText(Path.Combine(run, "node-logs", "n2.log")));
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("--availability 0.3", 0)]
    [InlineData("--availability 0.9", 3)]
    [InlineData("--availability total", 3)]
    public async Task Requests_may_fail_unless_the_availability_forbids_it(string option, int expected)
    {
        var node = Save("node.js", ExampleNodes.WithLibrary("""
            const node = createNode();
            node.on('echo', (request) => node.reply(request, request.body.msg_id % 2 === 0
              ? { type: 'error', code: 11 } : { type: 'echo_ok', echo: request.body.echo }));
            """));

        Assert.Equal(expected, (await TestAsync(node, $"-w echo --node-count 1 --time-limit 5 {option}")).Code);
    }

    [Theory]
    [InlineData("-w echo --key-count 3", "--key-count: this option is not supported")]
    [InlineData("-w echo --nodes=n1,n2", "--nodes: this option is not supported")]
    [InlineData("-w txn-list-append", "--workload: txn-list-append is not supported")]
    [InlineData("-w txn-rw-register", "--consistency-models: must be given")]
    [InlineData("-w txn-rw-register --consistency-models serializable", "--consistency-models: serializable is not")]
    [InlineData("-w echo --nemesis kill", "--nemesis: kill is not supported")]
    [InlineData("-w echo --concurrency many", "--concurrency: must be a number such as 10 or 2n")]
    [InlineData("-w echo --availability 2", "--availability: must be total, or a number from 0 to 1")]
    [InlineData("-w echo --rate 10000", "must be at most 200,000 requests")]
    [InlineData("-w echo --for 10", "--for: must be a time from 1s to 24h")]
    public async Task What_is_not_supported_is_refused_by_name(string options, string expected)
    {
        var (code, output, notes) = await TestAsync(Save("node.js", ""), options);

        Assert.Equal((2, "", false), (code, output, Directory.Exists(Store)));
        Assert.Contains(expected, notes, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_constant_latency_no_message_overtakes_another()
    {
        var node = Save("node.js", ExampleNodes.SolutionOf("echo") + """
            let sent = 0, received = 0;
            node.on('init', () => { while (sent < 8) node.send(node.peers[0], { type: 'count', count: ++sent }); });
            node.on('count', (message) => node.assert(message.body.count === ++received, 'overtaken'));
            """);
        const string Options = "-w echo --node-count 2 --time-limit 1 --seeds 1";

        Assert.Equal(0, (await TestAsync(node, Options)).Code);
        var (_, output, _) = await TestAsync(node, $"{Options} --latency 5 --latency-dist uniform");
        Assert.Contains("so that a message can overtake another", output, StringComparison.Ordinal);
        Assert.Contains("(overtaken by a later one; arrives at", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_option_that_was_copied_with_a_typographic_dash_is_named()
    {
        var (_, _, notes) = await TestAsync(Save("node.js", ""), "-w echo \u2013-nemesis partition");

        Assert.Contains("begins with a typographic dash", notes, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_in_real_time_is_shrunk_by_repeating_it()
    {
        var python = await RequiredProgram.Python.FindOrSkipAsync();
        var script = Save("node.py", ExampleNodes.FindStarterIn("python")!
            .Replace("type=\"echo_ok\"", "type=\"oops\"", StringComparison.Ordinal));

        var (_, output, _) = await TestAsync(python, $"-w echo --node-count 1 --rate 50 --real-time --json {script}");

        var verdict = JsonElement.Parse(output);
        Assert.False(verdict.GetProperty("virtualTime").GetBoolean());
        Assert.Equal(1, verdict.GetProperty("failure").GetProperty("shrunk").GetProperty("requests").GetInt32());
    }

    [Fact]
    public async Task A_run_does_not_find_the_temporary_files_of_another()
    {
        var python = await RequiredProgram.Python.FindOrSkipAsync();
        var script = Save("node.py", "import os, tempfile\nos.mkdir(os.path.join(tempfile.gettempdir(), 'data'))\n"
            + ExampleNodes.FindStarterIn("python"));

        Assert.Equal(0, (await TestAsync(python, $"-w echo --node-count 1 --time-limit 1 --seeds 2 {script}")).Code);
    }

    [Fact]
    public async Task Seeds_side_by_side_give_the_failure_that_one_after_the_other_gives()
    {
        var bug = BuggyNode.All.Single(one => one.Bug == "gives up after 5 attempts");
        var alone = ChallengeBenchmark.Check(
            ChallengeCatalog.Find("3c")!, bug.Script, new() { SeedOf = place => 3 + (ulong)place });

        var (_, output, _) = await RunAsync(
            "challenge", "3c", Save("node.js", bug.Script), "--seed", "3", "--seeds", "20", "--out", PathOf("out"));

        Assert.Contains($"({alone.PassedSeeds} of 20 seeds passed", output, StringComparison.Ordinal);
        Assert.Contains(alone.Failure!.Text, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_is_drawn_with_an_old_read_marked_as_such()
    {
        var bug = BuggyNode.All.Single(one => one.Bug == "stale read of a counter");

        var (_, output, _) = await TestAsync(Save("node.js", bug.Script), "-w g-counter --node-count 2 --time-limit 2");

        Assert.Matches(@"client n0 +n1 +seq-kv\n", output);
        Assert.Matches(@"\|<-+\|   .*\(old state; the newest gives read_ok \{value: \d+\}\)", output);
        Assert.Contains("from an old state", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_course_gets_a_grade_for_each_submission_and_a_slow_one_costs_only_its_limit()
    {
        Save("course/=ann.js", ExampleNodes.SolutionOf("echo"));
        Save("course/ben/main.js", ExampleNodes.StarterOf("echo", null));
        Save("course/ben/helper.js", "");
        Save("course/cy.js",
            ExampleNodes.SolutionOf("echo") + "setInterval(() => { for (let i = 0; i < 2e5; i++); }, 1);");
        Save("course/dee.pdf", "");
        Save("course/README.md", "");

        var (code, _, _) = await GradeAsync("--limit", "3s");

        Assert.Equal(3, code);
        Assert.Equal(
            [
                "student,submission,challenge,verdict,score,seeds passed,seeds,reason",
                "'=ann,'=ann.js,echo,passed,1,2,2,",
                "ben,ben,echo,failed,0,0,2,A reply is wrong.",
                "cy,cy.js,echo,unknown,,0,2,It reached the limit of 3 s.",
                "dee,dee.pdf,echo,unknown,,0,2,\"It was not run. Its top level has no executable and no file that ends "
                    + "in .js, .wasm or .py. Nothing is compiled.\"",
            ],
            ReadText("grades/grades.csv").TrimEnd().Split("\r\n"));
        var test = JsonElement.Parse(ReadText("grades/students/ben/results.json")).GetProperty("tests")[0];
        Assert.Equal(
            "0 1 failed", $"{test.GetProperty("score")} {test.GetProperty("max_score")} {test.GetProperty("status")}");
        var again = await RunAsync("challenge", "1", PathOf("course/=ann.js"),
            "--replay", PathOf("grades/students/ben/failure.gossiplab.json"));
        Assert.Equal(0, again.Code);
    }

    [Fact]
    public async Task A_script_that_needs_more_of_Node_js_than_the_interpreter_has_is_graded_there()
    {
        Save("course/ann.js", $"require('node:v8');\n{ExampleNodes.SolutionOf("echo")}");
        var expected = RequiredProgram.FindInPath("node", "node.exe") is null ? "unknown" : "passed";

        Assert.StartsWith($"ann.js: {expected}", (await GradeAsync()).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Grading_again_keeps_the_earlier_grades_and_those_of_another_challenge()
    {
        Save("course/ann.js", ExampleNodes.SolutionOf("echo"));
        await GradeAsync();
        var first = ReadText("grades/grades.csv");
        Save("course/ann.js", ExampleNodes.StarterOf("echo", null));

        await GradeAsync();
        var other = await RunAsync("challenge", "3a", "--grade", PathOf("course"), "--results", PathOf("grades"));

        Assert.Equal(first, ReadText("grades/grades-1.csv"));
        Assert.Contains("has the grades of echo", other.Notes, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_does_not_replace_a_file_that_is_no_run()
    {
        var node = Save("node.js", "wrong");

        var (code, _, _) = await RunAsync("challenge", "echo", node, "--out", node);

        Assert.Equal((2, "wrong"), (code, ReadText("node.js")));
    }

    [Fact]
    public async Task A_pass_without_a_seed_for_the_goals_says_so()
    {
        var (_, output, _) = await RunAsync(
            "challenge", "3e", Save("node.js", ExampleNodes.SolutionOf("3e")), "--seed", "2");

        Assert.Contains("The goals were not judged", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_seeds_of_a_course_follow_from_its_secret_which_no_student_gets()
    {
        Save("course/ben.js", ExampleNodes.StarterOf("echo", null));
        async Task<string> VerdictAsync()
        {
            await GradeAsync();
            return ReadText("grades/students/ben.js/verdict.txt");
        }

        var first = await VerdictAsync();

        Assert.DoesNotContain(ReadText("grades/secret.txt").Trim(), first, StringComparison.Ordinal);
        Assert.Equal(first, await VerdictAsync());
        File.Delete(PathOf("grades/secret.txt"));
        Assert.NotEqual(first, await VerdictAsync());
    }

    [Theory]
    [InlineData("3d")]
    [InlineData("6a")]
    public void The_first_secret_seed_has_the_stated_settings_and_the_second_its_own(string name)
    {
        var challenge = ChallengeCatalog.Find(name)!;
        var silent = new Terminal(TextWriter.Null, TextWriter.Null);
        var grader = new CourseGrader(challenge, "", silent) { Limit = default };

        Assert.True(challenge.Draw(grader.SeedOf("secret", 0)).UserCode!.IsMeasured);
        Assert.False(challenge.Draw(grader.SeedOf("secret", 1)).UserCode!.IsMeasured);
    }

    private static List<JsonElement> ReadLines(string folder, string name) =>
        [.. File.ReadLines(Path.Combine(folder, name)).Select(line => JsonElement.Parse(line))];

    private static async Task<(int Code, string Out, string Notes)> RunAsync(params string[] words)
    {
        using StringWriter output = new(), notes = new();
        var code = await CommandLine.RunAsync(
            words, new Terminal(output, notes), TestContext.Current.CancellationToken);
        return (code, output.ToString(), notes.ToString());
    }

    private Task<(int Code, string Out, string Notes)> TestAsync(string node, string options) => RunAsync(
        ["test", "--bin", node, "--store", Store, .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

    private Task<(int Code, string Out, string Notes)> GradeAsync(params string[] options) => RunAsync(
        ["challenge", "echo", "--grade", PathOf("course"), "--results", PathOf("grades"), "--seeds", "2", .. options]);

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private string ReadText(string name) => File.ReadAllText(PathOf(name));

    private string Save(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }
}
