using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Benchmarks.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>What clients look like to a node. Source: Maelstrom at cb7f072, client.clj and db.clj.</summary>
public sealed class ClientTests
{
    private static readonly Challenge Echo = ChallengeCatalog.Find("1")!;

    [Fact]
    public void Each_client_counts_its_requests_from_1()
    {
        var run = Play(Echo with { ClientsPerNode = 2 }, ExampleNodes.SolutionOf("echo"));

        var clients = run.Operations.GroupBy(one => one.Client, IdOf).ToList();

        Assert.Equal(2, clients.Count);
        Assert.All(clients, ids => Assert.Equal(Enumerable.Range(1, ids.Count()), ids));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_node_never_has_more_open_requests_than_clients(int clients)
    {
        var run = Play(Echo with { ClientsPerNode = clients, Rate = 50 }, EchoAfter(500));

        var open = run.Operations.Max(
            one => run.Operations.Count(other => other.Start <= one.Start && one.Start < other.End));

        Assert.Null(run.Failure);
        Assert.Equal(clients, open);
    }

    [Fact]
    public void A_client_that_has_given_up_is_replaced_by_a_new_one()
    {
        var operations = Play(Echo, EchoAfter(6_000)).Operations;

        Assert.Equal([1, 1, 1], operations.Select(IdOf));
        Assert.Distinct(operations.Select(one => one.Client));
        Assert.Equal(5_000_001, (operations[1].Start - operations[0].Start).TotalMicroseconds);
    }

    [Fact]
    public void A_node_may_ask_a_service_before_it_answers_init()
    {
        var script = ExampleNodes.SolutionOf("echo").Replace(
            "node.reply(message, { type: 'init_ok' });",
            "node.call('lin-kv', { type: 'write', key: 0, value: 0 })"
                + ".then(() => node.reply(message, { type: 'init_ok' }));",
            StringComparison.Ordinal);

        var report = ChallengeBenchmark.Check(Echo, script);

        Assert.True(report is { IsPassed: true, Challenge.HasServices: true }, report.Failure?.Text);
    }

    [Fact]
    public void Values_begin_at_0_and_a_failure_that_needs_this_number_says_so()
    {
        var script = ExampleNodes.SolutionOf("3a")
            .Replace("[...values]", "[...values].filter(Boolean)", StringComparison.Ordinal);

        var report = ChallengeBenchmark.Check(ChallengeCatalog.Find("3a")!, script);

        Assert.Equal(
            ["Checked: in the same run with a larger number in place of 0, every node gets the value."],
            report.Explanation?.Answer);
    }

    [Fact]
    public void Ids_that_repeat_after_4096_requests_fail_at_the_real_rate_and_length()
    {
        var script = ExampleNodes.SolutionOf("unique-ids")
            .Replace("${count}", "${count % 4096}", StringComparison.Ordinal);

        var report = ChallengeBenchmark.Check(ChallengeCatalog.Find("2")!, script, new() { Shrinks = false });

        Assert.Equal((FailureKind.WrongReply, 0), (report.Failure?.Kind, report.PassedSeeds));
        Assert.InRange(report.Operations, 29_000, 31_000);
    }

    /// <summary>A key gets 16 writes there. A node that sends its whole map has a line of 64 kB for it.</summary>
    [Fact]
    public void A_run_of_transactions_has_about_as_many_keys_as_in_Maelstrom()
    {
        var writes = ChallengeCatalog.Find("6b")!.Draw(1).Commands.Select(timed => timed.Command).OfType<SendRequest>()
            .SelectMany(request => JsonElement.Parse(request.Body).GetProperty("txn").EnumerateArray())
            .Where(step => step[0].GetString() == "w").Select(step => step[1].GetInt32()).ToList();

        Assert.InRange(writes.Distinct().Count(), writes.Count / 16, writes.Count / 16 + 50);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(41)]
    [InlineData(81)]
    public void The_final_reads_of_a_long_run_have_keys_that_only_one_node_wrote(ulong seed)
    {
        var requests = ChallengeCatalog.Find("6b")!.Draw(seed).Commands.Select(timed => timed.Command)
            .OfType<SendRequest>().ToList();
        static IEnumerable<int> KeysOf(SendRequest request, string kind) =>
            JsonElement.Parse(request.Body).GetProperty("txn").EnumerateArray()
                .Where(step => step[0].GetString() == kind).Select(step => step[1].GetInt32());
        var writers = requests.SelectMany(request => KeysOf(request, "w"), (request, key) => (key, request.Node))
            .Distinct().ToLookup(write => write.key);

        Assert.InRange(KeysOf(requests[^1], "r").Count(key => writers[key].Count() == 1), 12, 48);
    }

    [Fact]
    public void A_node_that_serves_a_queue_one_request_after_the_other_is_no_endless_chain()
    {
        var script = ExampleNodes.WithLibrary("""
            const node = createNode();
            let last = Promise.resolve();
            node.on('copy', (request) => node.reply(request, { type: 'copy_ok' }));
            node.on('echo', (request) => last = last.then(() => node.call(node.peers[0], { type: 'copy' }))
              .then(() => node.reply(request, { type: 'echo_ok', echo: request.body.echo })));
            """);
        var busy = Echo with { Nodes = 2, ClientsPerNode = 4, Rate = 400, Latency = RunMix.Region, Seeds = 1 };

        var report = ChallengeBenchmark.Check(busy, script, new() { Shrinks = false });

        Assert.True(report is { IsPassed: true, Operations: > 600 }, report.Failure?.Text);
    }

    [Fact]
    public void The_report_counts_the_requests_that_waiting_clients_never_sent()
    {
        var report = ChallengeBenchmark.Check(Echo with { Rate = 100, Seeds = 1 }, EchoAfter(100));

        Assert.InRange(report.Operations, 105, 112);
        Assert.InRange(report.Unsent, 850, 950);
    }

    [Theory]
    [InlineData("3d")]
    [InlineData("3e")]
    public void The_efficient_challenges_have_seeds_with_partitions_whose_figures_do_not_count(string name)
    {
        var challenge = ChallengeCatalog.Find(name)!;

        var seeds = Enumerable.Range(1, challenge.Seeds).Select(seed => challenge.Draw((ulong)seed))
            .Select(run => (run.UserCode!.IsMeasured, RunExtent.Of(run).Faults > 0));

        Assert.Equal([(true, false), (false, true), (false, true), (false, true), (true, false)], seeds);
    }

    [Fact]
    public void Seeds_draw_their_own_settings_and_only_hard_ones_add_further_faults()
    {
        var challenge = ChallengeCatalog.Find("lin-kv")!;
        static string[] FaultsOf(Scenario run) =>
        [
            .. run.Network.Duplicate.IsZero ? [] : (string[])["duplicates"],
            .. run.UserCode!.MaxClockSkew == TimeSpan.Zero ? [] : (string[])["skew"],
            .. run.Commands.Where(timed => timed.Command is PauseNode).Select(_ => "pause"),
            .. run.Commands.Where(timed => timed.Command is CutLink { BothWays: false }).Select(_ => "one way"),
        ];

        var usual = Enumerable.Range(1, 20).Select(seed => challenge.Draw((ulong)seed)).ToList();
        var hard = Enumerable.Range(1, 20).Select(seed => (challenge with { IsHard = true }).Draw((ulong)seed));

        Assert.Equal([3, 5], usual.Select(run => run.Nodes).Distinct().Order());
        Assert.Equal(4, usual.Select(run => run.Network.Latency).Distinct().Count());
        Assert.Equal(2, usual.Select(run => run.Network.Reorder).Distinct().Count());
        Assert.Empty(usual.SelectMany(FaultsOf));
        Assert.Equal(["duplicates", "one way", "pause", "skew"], hard.SelectMany(FaultsOf).Distinct().Order());
    }

    [Fact]
    public void Hard_seeds_duplicate_the_messages_of_nodes_but_not_a_request_that_one_forwards()
    {
        string ScriptWith(string type) => ExampleNodes.WithLibrary($$"""
            const node = createNode();
            const seen = new Set();
            node.on('{{type}}', serve);
            node.on('echo', (request) => request.src[0] === 'n' ? serve(request)
              : node.call('n0', { type: '{{type}}', echo: request.body.echo })
                .then(({ echo }) => node.reply(request, { type: 'echo_ok', echo }), () => {}));
            function serve(request) {
              const name = `${request.src} ${request.body.msg_id}`;
              if (seen.has(name)) throw new Error('twice');
              seen.add(name);
              node.reply(request, { type: 'echo_ok', echo: request.body.echo });
            }
            """);
        var hard = Echo with { Nodes = 2, Seeds = 12, IsHard = true, Availability = Ratio.Zero };

        Assert.True(ChallengeBenchmark.Check(hard, ScriptWith("echo")).IsPassed);
        Assert.EndsWith(
            "arrive twice.", ChallengeBenchmark.Check(hard, ScriptWith("own")).Settings, StringComparison.Ordinal);
    }

    [Fact]
    public void A_skewed_clock_shows_another_date_but_its_timers_are_as_long()
    {
        var drawn = (Echo with { Nodes = 2, ClientsPerNode = 8 }).Draw(1);
        var skewed = UserNodeProtocol.Attach(drawn, drawn.UserCode! with { MaxClockSkew = TimeSpan.FromSeconds(9) });
        var script = $"console.error(Date.now());\n{EchoAfter(100)}";

        var run = ChallengeBenchmark.Check(Echo, script, new() { Replay = skewed, KeepsWholeRun = true }).WholeRun!;

        var dates = run.Turns.SelectMany(turn => turn.Log).Select(long.Parse).ToList();
        Assert.InRange(Math.Abs(dates[0] - dates[1]), 200, 9_100);
        Assert.All(run.Operations, one => Assert.Equal(100, (one.End - one.Start).TotalMilliseconds));
    }

    [Fact]
    public void A_file_keeps_the_clients_and_the_skew_of_its_run()
    {
        var drawn = Echo.Draw(1);
        var setup = drawn.UserCode! with
        {
            ClientsPerNode = 3,
            ClientTimeout = TimeSpan.FromSeconds(2),
            Availability = Ratio.FromDecimal(0.5m),
            MaxClockSkew = TimeSpan.FromSeconds(1),
        };
        var text = ScenarioJson.Write(UserNodeProtocol.Attach(drawn, setup));

        Assert.True(ScenarioJson.TryRead(text, out var read, out _));
        Assert.Equal(setup, read.UserCode);
        var none = text.Replace("\"clientsPerNode\": 3", "\"clientsPerNode\": 0", StringComparison.Ordinal);
        Assert.False(ScenarioJson.TryRead(none, out _, out var errors));
        Assert.Contains("clientsPerNode: must be from 1 to 100", $"{errors[0]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_register_that_forgets_a_key_after_2_s_fails()
    {
        var script = ExampleNodes.WithLibrary("""
            const node = createNode();
            const held = new Map();
            const find = (key) => Date.now() - held.get(key)?.at < 2000 ? held.get(key).value : undefined;
            for (const type of ['read', 'write', 'cas']) node.on(type, (request) => {
              const { key, value, from, to } = request.body;
              if (type !== 'write' && find(key) === undefined) return node.reply(request, { type: 'error', code: 20 });
              if (type === 'read') return node.reply(request, { type: 'read_ok', value: find(key) });
              if (type === 'cas' && find(key) !== from) return node.reply(request, { type: 'error', code: 22 });
              held.set(key, { value: value ?? to, at: Date.now() });
              node.reply(request, { type: `${type}_ok` });
            });
            """);

        var report = ChallengeBenchmark.Check(ChallengeCatalog.Find("lin-kv")! with { Nodes = 1 }, script);

        Assert.Equal((FailureKind.NotLinearizable, 0), (report.Failure?.Kind, report.PassedSeeds));
        Assert.Equal(new RunExtent(2, 0), RunExtent.Of(report.Run!.Scenario));
    }

    private static int IdOf(ClientOperation one) => one.Request.GetProperty("msg_id").GetInt32();

    private static string EchoAfter(int milliseconds) => ExampleNodes.WithLibrary($$"""
        const node = createNode();
        node.on('echo', (request) =>
          setTimeout(() => node.reply(request, { type: 'echo_ok', echo: request.body.echo }), {{milliseconds}}));
        """);

    private static ChallengeRun Play(Challenge challenge, string script) => ChallengeBenchmark.Check(
        challenge, script, new() { Seeds = 1, Shrinks = false, KeepsWholeRun = true }).WholeRun!;
}
