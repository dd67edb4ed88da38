using System.Text.Json;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Cli;
using GossipLab.Core.Primitives;
using GossipLab.Services.Sweeps;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Cli;

public sealed class CommandLineTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-").FullName;
    private readonly StringWriter _out = new();
    private readonly StringWriter _notes = new();

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _out.Dispose();
        _notes.Dispose();
    }

    [Fact]
    public async Task The_same_file_gives_the_hash_that_the_engine_gives()
    {
        var scenario = ScenarioLibrary.Find("hello")!.Scenario;
        var hash = new TraceHash();
        new SimulatedCluster(scenario, hash).RunUntil(Instant.FromMilliseconds(5_000));

        var code = await RunAsync("simulate", Put("hello.json", ScenarioJson.Write(scenario)), "--until", "5000");

        Assert.Equal(ExitCode.Done, code);
        Assert.Equal($"{hash}", JsonElement.Parse($"{_out}").GetProperty("hash").GetString());
    }

    [Fact]
    public async Task The_version_command_prints_the_versions_of_program_and_engine()
    {
        var code = await RunAsync("--version");

        Assert.Equal(ExitCode.Done, code);
        Assert.Matches(@"^GossipLab \d+\.\d+\.\d+\S*, engine \d+\s*$", $"{_out}");
    }

    [Fact]
    public async Task A_file_of_another_engine_version_runs_with_a_warning()
    {
        var old = ScenarioLibrary.All[0].Scenario with { Engine = "1.0" };

        var code = await RunAsync("simulate", Put("old.json", ScenarioJson.Write(old)));

        Assert.Equal(ExitCode.Done, code);
        Assert.Contains("warning: the scenario was made with engine 1.0", $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_far_zone_knows_of_a_crash_after_the_time_that_the_editor_shows()
    {
        var drawn = TopologyTemplate.All[0].Scenario;
        var shown = CrashMeasurement.Measure(drawn, isCancelled: () => false);

        await RunAsync("simulate", Put("drawn.json", ScenarioJson.Write(drawn)), "--until", "60000");

        var crash = JsonElement.Parse($"{_out}").GetProperty("firstCrash");
        Assert.Equal("n2", $"{crash.GetProperty("node")}");
        Assert.Equal(["Frankfurt", "Virginia"], shown.Zones.Select(zone => zone.Zone));
        Assert.Equal(shown.Zones.Select(zone => zone.After!.Value.TotalMilliseconds),
            crash.GetProperty("zones").EnumerateArray().Select(zone => zone.GetProperty("knownAfterMs").GetDouble()));
    }

    [Fact]
    public async Task Halves_that_do_not_know_each_other_are_listed_and_have_exit_code_3()
    {
        var code = await RunAsync("simulate", Cases.PathOf("split-for-ever.gossiplab.json"), "--until", "300000");

        Assert.Equal(ExitCode.NotWhole, code);
        var members = JsonElement.Parse($"{_out}").GetProperty("members");
        Assert.False(members.GetProperty("isWhole").GetBoolean());
        Assert.Equal(["n0, n1", "n2, n3"], members.GetProperty("groups").EnumerateArray().Select(one => $"{one}"));
        Assert.Equal(4, members.GetProperty("falseDeaths").GetInt32());
        var missing = members.GetProperty("missing").EnumerateArray().ToArray();
        Assert.Equal(["n0 at n2, n3", "n1 at n2, n3", "n2 at n0, n1", "n3 at n0, n1"],
            missing.Select(one => $"{one.GetProperty("node")} at {one.GetProperty("at")}"));
        Assert.All(missing, one => Assert.Equal("unknown", $"{one.GetProperty("belief")}"));
        Assert.All(missing, one => Assert.InRange(one.GetProperty("sinceMs").GetDouble(), 2_000, 25_000));
    }

    [Fact]
    public async Task A_node_that_could_not_join_is_missing_at_all_others()
    {
        const string Scenario = """
            {
              "gossiplab": 1, "nodes": 3, "membership": { "kind": "swim" },
              "commands": [
                { "atMs": 1000, "do": "create-partition", "name": "w", "side": [0, 1] },
                { "atMs": 2000, "do": "add-node", "contact": 0 }
              ]
            }
            """;

        var code = await RunAsync("simulate", Put("added.json", Scenario), "--until", "20000");

        Assert.Equal(ExitCode.NotWhole, code);
        var missing = JsonElement.Parse($"{_out}").GetProperty("members").GetProperty("missing");
        Assert.Contains(missing.EnumerateArray(), one => $"{one.GetProperty("node")}" == "n3"
            && $"{one.GetProperty("at")}" == "n0-n2" && one.GetProperty("sinceMs").GetDouble() == 2_000);
    }

    [Fact]
    public async Task A_crash_that_all_nodes_detected_is_not_reported_as_a_split()
    {
        var code = await RunAsync("simulate", "crash-detection", "--until", "30000");

        Assert.Equal(ExitCode.Done, code);
        var members = JsonElement.Parse($"{_out}").GetProperty("members");
        Assert.Equal("n0-n2, n4-n31", $"{Assert.Single(members.GetProperty("groups").EnumerateArray())}");
    }

    [Fact]
    public async Task A_sweep_prints_bands_and_writes_files()
    {
        var plan = SweepRig.FanOuts(16, 20, 1, 2);
        var (csv, json) = (Path.Combine(_folder, "o.csv"), Path.Combine(_folder, "o.json"));

        var code = await RunAsync(
            "sweep", Put("s.json", SweepJson.Write(plan)), "--kept", "none", "--csv", csv, "--json", json);

        Assert.Equal(ExitCode.Done, code);
        Assert.Contains("FanOut 2: roundsToAll p5 ", $"{_out}", StringComparison.Ordinal);
        var ledger = SweepRig.Finish(new SweepLedger(plan));
        Assert.Equal(SweepExport.Csv(ledger), await File.ReadAllTextAsync(csv, TestContext.Current.CancellationToken));
        Assert.Equal(
            SweepExport.Json(ledger), await File.ReadAllTextAsync(json, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task An_invalid_lesson_has_exit_code_1_and_a_line_number()
    {
        var code = await RunAsync("lesson", "check", Put("x.yaml", "slug: x\nnonsense: 1\n"));

        Assert.Equal(ExitCode.InvalidLesson, code);
        Assert.Contains("x.yaml: line ", $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_claims_of_a_lesson_are_counted()
    {
        var code = await RunAsync(
            "lesson", "claims", Repository.PathOf("GossipLab.Teaching", "Lessons", "Library", "12-two-crowns.yaml"),
            "--seeds", "2");

        Assert.Equal(ExitCode.Done, code);
        Assert.EndsWith(" in 1 lessons: 0 lesson claims fail on 2 seeds", $"{_out}".Trim(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("At the end of the logs, ")]
    [InlineData("n4 is overloaded: it answers too late")]
    [InlineData("lines, act on it)")]
    [InlineData("\"withdrawn\": false", "--json")]
    [InlineData("max refutations/min  longest gap (s)")]
    [InlineData("\"kind\": \"overloaded-member\"", "--json")]
    public async Task Logs_are_diagnosed(string words, params string[] options)
    {
        var log = Repository.PathOf("GossipLab.Tests", "Assets", "logs", "starved-member.log");

        var code = await RunAsync(["diagnose", log, .. options]);

        Assert.Equal(ExitCode.Done, code);
        Assert.Contains(words, $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_absence_whose_witness_has_ended_is_listed_apart_with_its_times()
    {
        var log = Repository.PathOf(
            "GossipLab.Tests", "Assets", "logs", "sequences", "redis-pair-with-an-ended-witness.log");

        await RunAsync("diagnose", log, "--json");

        using var json = JsonDocument.Parse($"{_out}");
        var state = json.RootElement.GetProperty("state");
        var earlier = Assert.Single(state.GetProperty("absentEarlier").EnumerateArray(), IsR1);
        Assert.EndsWith("T11:09:08", earlier.GetProperty("asOf").GetString());
        Assert.EndsWith("T11:09:43", earlier.GetProperty("ranUntil").GetString());
        Assert.DoesNotContain(state.GetProperty("absent").EnumerateArray(), IsR1);

        static bool IsR1(JsonElement absent) => absent.GetProperty("member").GetString() == "r1";
    }

    [Theory]
    [InlineData("consul-two-servers-killed", JsonValueKind.True)]
    [InlineData("consul-clients-remove-the-last-server", JsonValueKind.Null)]
    public async Task A_quorum_is_lost_or_unknown_and_is_never_reported_as_kept(string log, JsonValueKind expected)
    {
        var path = Repository.PathOf("GossipLab.Tests", "Assets", "logs", "sequences", $"{log}.log");

        await RunAsync("diagnose", path, "--json");

        using var json = JsonDocument.Parse($"{_out}");
        Assert.Equal(expected, json.RootElement.GetProperty("state").GetProperty("quorumLost").ValueKind);
    }

    [Fact]
    public async Task Text_that_is_no_log_has_exit_code_2()
    {
        var code = await RunAsync("diagnose", Put("poem.txt", "Roses are red"));

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Contains("no line with a time", $"{_out}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--seed: must be a whole number, 0 or more", "simulate", "hello", "--seed", "x")]
    [InlineData("--until: must be a whole number from 1 to 86400000", "simulate", "hello", "--until", "0")]
    [InlineData("--speed: unknown command or option", "simulate", "hello", "--speed", "1")]
    [InlineData("nowhere.json: file not found", "sweep", "nowhere.json")]
    [InlineData("the library contains hello, ", "simulate", "helo")]
    [InlineData("--json: the folder ", "simulate", "hello", "--json", "nowhere/o.json")]
    [InlineData("chek: unknown command or option", "lesson", "chek")]
    [InlineData("dance: unknown command or option", "dance")]
    public async Task An_invalid_command_line_is_rejected_with_a_reason(string words, params string[] line)
    {
        var code = await RunAsync(line);

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Contains(words, $"{_notes}", StringComparison.Ordinal);
        Assert.Empty($"{_out}");
    }

    [Fact]
    public async Task A_command_that_is_interrupted_while_it_reads_has_exit_code_130()
    {
        var log = Path.Combine(Repository.Root, "GossipLab.Tests", "Assets", "logs", "crashed.log");

        var code = await CommandLine.RunAsync(["diagnose", log], new Terminal(_out, _notes), new(canceled: true));

        Assert.Equal(ExitCode.Interrupted, code);
    }

    [Fact]
    public async Task An_interrupted_run_has_exit_code_130()
    {
        using var interrupt = new CancellationTokenSource();
        await interrupt.CancelAsync();

        var code = await CommandLine.RunAsync(
            ["simulate", "hello", "--until", "600000"], new Terminal(_out, _notes), interrupt.Token);

        Assert.Equal(ExitCode.Interrupted, code);
    }

    [Theory]
    [InlineData("\e[2J\u009b2J", @"\u001b[2J\u009b2J")]
    [InlineData("failed\rpassed\b", @"failed\u000dpassed\u0008")]
    [InlineData("\u202eabc", @"\u202eabc")]
    [InlineData("a\tö\r\nb\n", "a\tö\r\nb\n")]
    public async Task Control_characters_are_shown_as_text_except_tabs_and_line_ends(string text, string shown)
    {
        var terminal = new Terminal(_out, _notes);

        await terminal.Out.WriteAsync(text, TestContext.Current.CancellationToken);
        await terminal.Notes.WriteLineAsync(text, TestContext.Current.CancellationToken);

        Assert.Equal(shown, $"{_out}");
        Assert.Equal(shown + Environment.NewLine, $"{_notes}");
    }

    [Theory]
    [InlineData("simulate")]
    [InlineData("sweep", "--kept", "none")]
    public async Task Results_are_printed_although_their_file_does_not_fit(string command, params string[] options)
    {
        Assert.SkipUnless(File.Exists("/dev/full"), "This system has no /dev/full.");
        var input = command == "sweep" ? Put("s.json", SweepJson.Write(SweepRig.FanOuts(4, 20, 1))) : "hello";

        var code = await RunAsync([command, input, "--json", "/dev/full", .. options]);

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Contains("hash", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("nothing was written. Free some space", $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_not_UTF_8_is_not_said_to_have_changed()
    {
        var path = Put("redis.conf", "");
        File.WriteAllBytes(path, [.. "# caf"u8, 0xE9]);

        var error = Assert.Throws<FormatException>(() => ConfigurationFile.Replace(path, File.ReadAllText(path), ""));

        Assert.Contains("is not UTF-8: convert it", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sweep_whose_runs_cannot_be_stored_finishes_with_a_warning()
    {
        var file = Put("s.json", SweepJson.Write(SweepRig.FanOuts(4, 20, 1)));

        var code = await RunAsync("sweep", file, "--kept", FullArchive.CreateIn(_folder));

        Assert.Equal(ExitCode.Done, code);
        Assert.Contains("of 20 runs", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("warning: sweeps cannot be stored in", $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interrupted_sweep_does_not_claim_runs_that_were_not_stored()
    {
        var file = Put("s.json", SweepJson.Write(SweepRig.FanOuts(5_000, 1_000, 1)));
        string[] line = ["sweep", file, "--kept", FullArchive.CreateIn(_folder, table: "sweeps")];

        await CommandLine.RunAsync(line, new Terminal(_out, _notes), new CancellationToken(canceled: true));

        Assert.Contains("interrupted; not all finished runs are stored", $"{_notes}", StringComparison.Ordinal);
    }

    private string Put(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }

    private Task<int> RunAsync(params string[] line) =>
        CommandLine.RunAsync(line, new Terminal(_out, _notes), TestContext.Current.CancellationToken);
}
