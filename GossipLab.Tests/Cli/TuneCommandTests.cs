using System.Text;
using System.Text.Json;
using GossipLab.Cli;
using GossipLab.Operations.Tuning;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Web.Features.Tune;

namespace GossipLab.Tests.Cli;

public sealed class TuneCommandTests : IDisposable
{
    private const string Agent = "# café\r\ngossip_lan {\r\n  retransmit_mult = 4\r\n}\r\n";

    private readonly string _file = Path.GetTempFileName();
    private readonly StringWriter _out = new();
    private readonly StringWriter _notes = new();

    public TuneCommandTests() => File.WriteAllText(_file, Agent);

    public void Dispose()
    {
        File.Delete(_file);
        _out.Dispose();
        _notes.Dispose();
    }

    [Fact]
    public async Task The_command_has_the_defaults_and_the_result_of_the_page()
    {
        var draft = new TuneDraft { Text = Agent, Nodes = 20 };
        var picture = TuningPicture.Of(TuningRig.Finish(draft.Plan(draft.Configuration, out _)!));
        var change = ConfigurationChange.Of(draft.Configuration, picture.Best!.Candidate.Options);
        var advice = TuningAdvice.Of(picture, change)!;

        var code = await RunAsync("--nodes", "20", "--json", "--workers", "3");

        var json = JsonElement.Parse($"{_out}");
        Assert.Equal(ExitCode.Done, code);
        Assert.Equal(advice.Sentence, json.GetProperty("answer").GetString());
        Assert.Equal(picture.Given!.FalseDeaths.PerDay.Value,
            json.GetProperty("given").GetProperty("falseDeathsPerDay").GetProperty("value").GetDouble(), 0.0001);
        Assert.Equal(Agent, await File.ReadAllTextAsync(_file, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_Redis_timeout_that_fails_the_check_passes_it_after_it_was_written()
    {
        await File.WriteAllTextAsync(_file, "cluster-node-timeout 5000\n", TestContext.Current.CancellationToken);
        string[] pause = ["--nodes", "3", "--pause", "9"];

        int[] codes =
        [
            await RunAsync([.. pause, "--check"]), await RunAsync([.. pause, "--write"]),
            await RunAsync([.. pause, "--check"]),
        ];

        Assert.Equal([ExitCode.BreaksLimit, ExitCode.Done, ExitCode.Done], codes);
    }

    [Fact]
    public async Task A_check_of_a_timeout_names_no_other_value_and_advice_explains_its_margin()
    {
        await File.WriteAllTextAsync(_file, "cluster-node-timeout 5000\n", TestContext.Current.CancellationToken);

        await RunAsync("--pause", "10", "--check");
        var check = $"{_out}";
        await RunAsync("--pause", "10");

        Assert.StartsWith("cluster-node-timeout is too low at 5000: 100 of 100", check, StringComparison.Ordinal);
        Assert.DoesNotContain("CONFIG SET", check, StringComparison.Ordinal);
        Assert.Contains("For a margin, the value is above the pause", $"{_out}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cluster-node-timeout 20000\ninclude local.conf\n", ExitCode.InvalidInput)]
    [InlineData("include local.conf\ncluster-enabled yes\n", ExitCode.InvalidInput)]
    [InlineData("include local.conf\ncluster-node-timeout 20000\n", ExitCode.Done)]
    [InlineData("cluster-node-timeout 20000\n# include local.conf\n", ExitCode.Done)]
    public async Task A_check_passes_only_if_no_included_file_can_replace_the_timeout(string text, int code)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        Assert.Equal(code, await RunAsync("--pause", "6", "--check"));
        Assert.Equal(code != ExitCode.Done, $"{_out}".Contains("An included file", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_check_does_not_pass_while_a_line_that_is_not_read_can_set_another_timeout()
    {
        const string Script = "cat > /data/redis.conf <<EOF\ncluster-enabled yes\ncluster-node-timeout 20000\nEOF\n"
            + "exec redis-server /data/redis.conf --cluster-node-timeout 2000\n";
        await File.WriteAllTextAsync(_file, Script, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--pause", "6", "--check"));
        Assert.Contains("Line 5 may set another value", $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_short_timeout_that_may_not_be_in_effect_cannot_be_judged()
    {
        const string Text = "cluster-node-timeout 2000\ninclude more.conf\n";
        await File.WriteAllTextAsync(_file, Text, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--pause", "6", "--check"));
    }

    [Fact]
    public async Task The_answer_says_that_the_file_turns_failovers_off()
    {
        const string Text = "cluster-node-timeout 3000\ncluster-replica-no-failover yes\n";
        await File.WriteAllTextAsync(_file, Text, TestContext.Current.CancellationToken);

        await RunAsync("--pause", "2");

        Assert.Contains("such a replica never takes over", $"{_out}", StringComparison.Ordinal);
        Assert.DoesNotContain("work again", $"{_out}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("# cluster-enabled yes\n# cluster-node-timeout 15000\nport 6379\n", true)]
    [InlineData("cluster-enabled no\ncluster-node-timeout 15000\n", true)]
    [InlineData("cluster-enabled yes\nport 6379\n", false)]
    public async Task The_answer_says_that_cluster_mode_is_off(string text, bool isOff)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        await RunAsync("--pause", "2");

        Assert.Equal(isOff, $"{_out}".Contains("does not turn on cluster-enabled", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Each_timeout_of_a_file_is_judged_and_all_that_are_too_short_are_written()
    {
        const string Node = "redis-server --cluster-enabled yes --cluster-node-timeout";
        const string Nodes = $"{Node} 5000\n{Node} 5000\n{Node} 20000\n";
        await File.WriteAllTextAsync(_file, Nodes, TestContext.Current.CancellationToken);

        var check = await RunAsync("--nodes", "3", "--pause", "9", "--check", "--json");
        var json = JsonElement.Parse($"{_out}");
        await RunAsync("--nodes", "3", "--pause", "9", "--write");

        Assert.Equal((ExitCode.BreaksLimit, 2), (check, json.GetProperty("groups").GetArrayLength()));
        Assert.Contains("line 3:\nKeep cluster-node-timeout at 20000", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("CONFIG SET cluster-node-timeout", $"{_out}", StringComparison.Ordinal);
        var written = await File.ReadAllTextAsync(_file, TestContext.Current.CancellationToken);
        Assert.DoesNotContain("5000", written, StringComparison.Ordinal);
        Assert.EndsWith(" 20000\n", written, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mimir", ExitCode.Done, "Loki, Mimir or Cortex")]
    [InlineData("tempo", ExitCode.BreaksLimit, "Tempo")]
    public async Task The_named_program_decides_and_is_printed(string program, int code, string title)
    {
        await File.WriteAllTextAsync(_file, "memberlist:\n  bind_port: 7946\n", TestContext.Current.CancellationToken);

        Assert.Equal(code, await RunAsync("--nodes", "6", "--check", "--detect-within", "50", "--program", program));
        Assert.Contains($"Read as a configuration of {title}.", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("B/s (membership only)", $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_that_fail_the_check_pass_it_after_they_were_written()
    {
        string[] cluster = ["--nodes", "64", "--loss", "6", "--overloaded", "0"];

        int[] codes =
        [
            await RunAsync([.. cluster, "--check"]), await RunAsync([.. cluster, "--write"]),
            await RunAsync([.. cluster, "--check"]), await RunAsync([.. cluster, "--write"]),
        ];

        Assert.Equal([ExitCode.BreaksLimit, ExitCode.Done, ExitCode.Done, ExitCode.Done], codes);
        Assert.StartsWith("Your settings break the limit of 1 false death a day", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("-  retransmit_mult = 4\n+  retransmit_mult = 6\n", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("these limits follow the settings in the file", $"{_notes}", StringComparison.Ordinal);
        Assert.Contains("was not changed", $"{_notes}", StringComparison.Ordinal);
        var written = await File.ReadAllBytesAsync(_file, TestContext.Current.CancellationToken);
        Assert.Equal(Encoding.UTF8.GetBytes(Agent.Replace('4', '6')), written);
    }

    [Fact]
    public async Task The_check_that_the_page_shows_fails_for_slower_settings()
    {
        var draft = new TuneDraft { Nodes = 8, SlowNodes = 0 };
        var words = TuneText.CheckCommand(draft.Plan(draft.Configuration, out _)!, draft.Pool)!.Split(' ')[3..];

        var before = await RunAsync(words);
        await File.WriteAllTextAsync(
            _file, "gossip_lan { probe_interval = \"60s\" }", TestContext.Current.CancellationToken);

        Assert.Equal((ExitCode.Done, ExitCode.BreaksLimit), (before, await RunAsync(words)));
    }

    [Fact]
    public async Task A_check_near_the_limit_is_undecided() => Assert.Equal(ExitCode.Undecided,
        await RunAsync("--nodes", "8", "--loss", "10", "--overloaded", "0", "--check", "--max-false-deaths", "10"));

    [Fact]
    public async Task A_packet_timeout_below_the_round_trip_is_undecided()
    {
        const string Text = "auth_enabled: false\nmemberlist:\n  retransmit_factor: 6\n  packet_dial_timeout: 1ms\n";
        await File.WriteAllTextAsync(_file, Text, TestContext.Current.CancellationToken);

        var code = await RunAsync("--nodes", "6", "--zones", "3", "--check");

        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains("Line 4: packet_dial_timeout is not longer than a round trip", $"{_out}");
    }

    [Fact]
    public async Task Settings_that_break_a_limit_are_not_written()
    {
        var code = await RunAsync("--nodes", "8", "--overloaded", "0", "--max-bandwidth", "0.001", "--write");

        Assert.Equal(ExitCode.BreaksLimit, code);
        Assert.Equal(Agent, await File.ReadAllTextAsync(_file, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_file_that_is_not_UTF_8_is_not_written()
    {
        var bytes = Encoding.Latin1.GetBytes(Agent);
        await File.WriteAllBytesAsync(_file, bytes, TestContext.Current.CancellationToken);

        var code = await RunAsync("--nodes", "8", "--loss", "10", "--overloaded", "0", "--write");

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Equal(bytes, await File.ReadAllBytesAsync(_file, TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("", "--nodes is missing")]
    [InlineData("--nodes 9 --program docker", "--program: must be one of")]
    [InlineData("--nodes 9 --pause 5", "--pause cannot be used for Consul")]
    [InlineData("--nodes 2", "--nodes: must be a whole number from 3 to 10000")]
    [InlineData("--nodes 9 --loss NaN", "--loss: must be a number from 0 to 100")]
    [InlineData("--nodes 9 --overloaded 4", "overloaded nodes: 4 is not within 0 to 3")]
    [InlineData("--nodes 9 --check --write", "--write cannot be used with --check")]
    public async Task An_invalid_option_is_named(string options, string message)
    {
        Assert.Equal(ExitCode.InvalidInput, await RunAsync(options.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
        Assert.Contains(message, $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_error_in_the_file_is_reported_with_its_line()
    {
        await File.WriteAllTextAsync(
            _file, "gossip_lan {\n  probe_timout = \"2s\"\n}", TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--nodes", "9"));
        Assert.Contains($"{_file}:2: probe_timout is not a known key", $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interrupted_search_has_no_answer()
    {
        var code = await CommandLine.RunAsync(
            ["tune", _file, "--nodes", "10000", "--write"], new Terminal(_out, _notes), new(canceled: true));

        Assert.Equal(ExitCode.Interrupted, code);
        Assert.Empty($"{_out}");
    }

    [Theory]
    [InlineData("--check")]
    [InlineData("--write")]
    public async Task A_flag_that_overrides_the_file_stops_a_check_and_a_write(string option)
    {
        const string Values = "memberlist:\n  gossip_nodes: 4\nextraArgs: [-memberlist.gossip-nodes=1]\n";
        await File.WriteAllTextAsync(_file, Values, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--nodes", "5", option));
    }

    [Fact]
    public async Task Probes_that_are_far_too_fast_are_slowed_down_in_one_step()
    {
        const string Flags = "alertmanager --cluster.probe-interval=100ms --cluster.probe-timeout=50ms\n";
        await File.WriteAllTextAsync(_file, Flags, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Done, await RunAsync("--nodes", "3", "--detect-within", "30"));
    }

    [Theory]
    [InlineData("include a.conf\ncluster-enabled yes\n", "--pause", "The timeout in effect is unknown.")]
    [InlineData("redis-server --cluster-node-timeout ${WAIT:-15000}", "--pause", "This is for the default of")]
    [InlineData("consul agent -config-dir=/etc/consul.d", "--nodes", "Members may run with other settings")]
    public async Task A_doubt_about_the_settings_in_effect_comes_before_the_advice_and_leaves_it_undecided(
        string text, string option, string start)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        var code = await RunAsync(option, "5", "--json");

        var json = JsonElement.Parse($"{_out}");
        Assert.StartsWith(start, json.GetProperty("answer").GetString(), StringComparison.Ordinal);
        Assert.Equal((ExitCode.Undecided, "undecided"), (code, json.GetProperty("verdict").GetString()));
    }

    [Theory]
    [InlineData("", "redis", "--pause")]
    [InlineData("", "consul", "--nodes")]
    [InlineData("services:\n  a:\n    image: own/redis\n", "redis", "--pause")]
    [InlineData("services:\n  a:\n    command: -config.file=/etc/loki.yaml\n", "loki", "--nodes")]
    [InlineData("sentinel down-after-milliseconds main 5000\n", "redis", "--pause")]
    public async Task Naming_the_program_does_not_let_a_text_without_its_settings_pass(
        string text, string program, string option)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync(option, "5", "--program", program, "--check"));
    }

    [Fact]
    public async Task A_limit_for_overloaded_nodes_is_met_with_much_slower_probes_if_detection_may_take_that_long()
    {
        await File.WriteAllTextAsync(_file, "gossip_lan {\n}\n", TestContext.Current.CancellationToken);

        var code = await RunAsync("--nodes", "15", "--max-overloaded-deaths", "100", "--detect-within", "300");

        Assert.Equal(ExitCode.Done, code);
    }

    [Theory]
    [InlineData("memberlist:\n  bind_port: 7946\n", "--nodes 6 --max-bandwidth 2 --check")]
    [InlineData("port 6379\ncluster-node-timeout 15000\n", "--pause 2 --check")]
    [InlineData("consul agent -server -config-dir=/etc/consul.d\n", "--nodes 6 --overloaded 0")]
    public async Task No_limit_holds_if_the_real_cluster_can_differ_from_the_simulated_one(string text, string options)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Undecided, await RunAsync(options.Split(' ')));
        Assert.DoesNotMatch("Bandwidth per node.* holds", $"{_out}");
    }

    [Fact]
    public async Task A_cluster_that_is_created_without_replicas_is_simulated_without_them()
    {
        const string Script = "redis-server --cluster-node-timeout 5000\nredis-cli --cluster-replicas 0\n";
        await File.WriteAllTextAsync(_file, Script, TestContext.Current.CancellationToken);

        await RunAsync("--pause", "1");

        Assert.Contains("for 3 primaries without replicas", $"{_out}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, "with 1 replica each.")]
    [InlineData(2, "with 1 replica each, but the text gives each 2")]
    public async Task The_answer_names_another_number_of_replicas_in_the_text(int replicas, string words)
    {
        var script = $"redis-server --cluster-enabled yes\nredis-cli --cluster-replicas {replicas}\n";
        await File.WriteAllTextAsync(_file, script, TestContext.Current.CancellationToken);

        await RunAsync("--pause", "1");

        Assert.Contains(words, $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_that_may_not_be_in_effect_are_not_called_yours_in_the_table()
    {
        await File.WriteAllTextAsync(_file, "consul agent -config-dir=/etc/a", TestContext.Current.CancellationToken);

        await RunAsync("--nodes", "3");

        Assert.Matches("limit +as read", $"{_out}");
    }

    [Fact]
    public async Task A_shorter_push_pull_of_Alertmanager_costs_more_than_is_simulated()
    {
        await File.WriteAllTextAsync(_file, "alertmanager --cluster.peer=a:1", TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Undecided, await RunAsync("--nodes", "5", "--max-bandwidth", "2"));
        Assert.Matches(@"all silences .* send that whole state \d+ times as often", $"{_out}");
    }

    [Fact]
    public async Task Probes_are_slowed_down_as_far_as_a_near_limit_for_the_detection_allows()
    {
        const string Flags = "alertmanager --cluster.probe-interval=200ms --cluster.probe-timeout=100ms\n";
        await File.WriteAllTextAsync(_file, Flags, TestContext.Current.CancellationToken);

        var code = await RunAsync("--nodes", "3", "--detect-within", "40", "--max-overloaded-deaths", "1");

        Assert.Equal(ExitCode.Done, code);
    }

    [Theory]
    [InlineData("cluster-node-timeout 5000", "/other", "--pause", "1")]
    [InlineData("memberlist: {gossip_nodes: 4}", "-config.file=/other", "--loss", "0")]
    public async Task A_file_that_is_not_shown_to_be_read_is_undecided_and_not_written(
        string settings, string command, string option, string value)
    {
        var text = $"services:\n  a:\n    image: own\n    command: {command}.conf\n    configs: [conf]\n"
            + $"configs:\n  conf:\n    content: |\n      {settings}\n";
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Undecided, await RunAsync("--nodes", "3", option, value, "--check"));
        Assert.Matches("(?s)is not established.*check it\\s+alone", $"{_out}");
        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--nodes", "3", option, value, "--write"));
    }

    [Theory]
    [InlineData("docker run own/store --cluster-node-timeout 5000", "--pause 9")]
    [InlineData("cat > /tmp/a.hcl <<EOF\ngossip_lan {\n  retransmit_mult = 4\n}\nEOF\n",
        "--nodes 64 --loss 6 --overloaded 0")]
    public async Task A_script_is_written_and_can_break_a_limit_but_does_not_pass(string text, string options)
    {
        await File.WriteAllTextAsync(_file, text, TestContext.Current.CancellationToken);
        var words = options.Split(' ');

        int[] codes =
        [
            await RunAsync([.. words, "--check"]), await RunAsync([.. words, "--write"]),
            await RunAsync([.. words, "--check"]),
        ];

        Assert.Equal([ExitCode.BreaksLimit, ExitCode.Undecided, ExitCode.Undecided], codes);
        Assert.Contains("Check the file or the command line that results.", $"{_out}", StringComparison.Ordinal);
    }

    // Eight times the effort counts 1 to 1.7 false deaths a day. The lower bound of the formula is 4.9.
    [Fact]
    public async Task A_formula_that_the_count_shows_too_high_breaks_no_limit()
    {
        const string Flags = "alertmanager --cluster.gossip-interval=1s\n";
        await File.WriteAllTextAsync(_file, Flags, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Done, await RunAsync("--nodes", "3", "--check", "--max-false-deaths", "4"));
    }

    [Fact]
    public async Task A_file_for_Cortex_needs_a_store()
    {
        await File.WriteAllTextAsync(_file, "memberlist:\n  bind_port: 7946\n", TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync("--nodes", "6", "--check", "--program", "cortex"));
    }

    [Theory]
    [InlineData(Agent, "utf-8", "--nodes")]
    [InlineData("""{"gossip_lan": {"gossip_nodes": 4}}""", "utf-8", "--nodes")]
    [InlineData("cluster-enabled yes\n", "utf-8", "--pause")]
    [InlineData("cluster-enabled yes\n", "utf-16", "--pause")]
    public async Task A_byte_order_mark_that_prevents_the_start_is_an_error(string text, string encoding, string option)
    {
        await File.WriteAllTextAsync(
            _file, text, Encoding.GetEncoding(encoding), TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, await RunAsync(option, "5", "--check"));
        Assert.Contains("byte order mark", $"{_notes}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_compose_file_keeps_its_byte_order_mark()
    {
        const string Text = "\uFEFFservices:\n  a:\n    image: redis\n"
            + "    command: redis-server --cluster-enabled yes --cluster-node-timeout ";
        await File.WriteAllTextAsync(_file, $"{Text}1000\n", TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Done, await RunAsync("--pause", "5", "--write"));
        var written = await File.ReadAllBytesAsync(_file, TestContext.Current.CancellationToken);
        Assert.Equal($"{Text}5500\n", Encoding.UTF8.GetString(written));
    }

    private Task<int> RunAsync(params string[] options) => CommandLine.RunAsync(
        ["tune", _file, .. options], new Terminal(_out, _notes), TestContext.Current.CancellationToken);
}
