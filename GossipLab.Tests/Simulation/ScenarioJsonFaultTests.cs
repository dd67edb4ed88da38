using System.Text;
using CsCheck;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>Invalid scenario files: their error messages, and that no part of such a file is used.</summary>
public sealed class ScenarioJsonFaultTests
{
    [Theory]
    [InlineData("", "$: is not valid JSON, or nested deeper than 8 levels: line 1, byte 1")]
    [InlineData("{", "$: is not valid JSON, or nested deeper than 8 levels: line 1, byte 2")]
    [InlineData("{}\n{}", "$: is not valid JSON, or nested deeper than 8 levels: line 2, byte 1")]
    [InlineData("{ \"gossiplab\": NaN }", "$: is not valid JSON, or nested deeper than 8 levels: line 1, byte 16")]
    [InlineData("{ \"gossiplab\": 1, }", "$: is not valid JSON, or nested deeper than 8 levels: line 1, byte 19")]
    [InlineData("[]", "$: a list is not an object")]
    [InlineData("null", "$: null is not an object")]
    [InlineData("{}", "$.gossiplab: a scenario file must have the version 1")]
    [InlineData("{ \"gossiplab\": 2, \"x\": 1 }",
        "$.gossiplab: the file has version 2; this program reads version 1")]
    [InlineData("{ \"gossiplab\": 1.5 }", "$.gossiplab: 1.5 is not a 32-bit integer")]
    public void A_file_that_is_not_of_this_version_is_rejected(string text, string error)
    {
        Assert.Equal([error], ErrorsIn(text));
    }

    [Theory]
    [InlineData("\"nodes\": \"5\"", "$.nodes: \"5\" is not a 32-bit integer")]
    [InlineData("\"nodes\": 5.5", "$.nodes: 5.5 is not a 32-bit integer")]
    [InlineData("\"nodes\": 99999999999", "$.nodes: 99999999999 is not a 32-bit integer")]
    [InlineData("\"nodes\": 0", "$.nodes: 0 is not in 1 to 1000000")]
    [InlineData("\"nodes\": null", "$.nodes: null is not a 32-bit integer")]
    [InlineData("\"name\": 7", "$.name: 7 is not a string")]
    [InlineData("\"name\": \"\"", "$.name: a name has 1 to 64 letters, digits or dashes")]
    [InlineData("\"name\": \"\\ud800\"", "$.name: \"\\ud800\" is not a string")]
    [InlineData("\"engine\": \"one two\"", "$.engine: a version has 1 to 32 letters, digits, dots or dashes")]
    [InlineData("\"seed\": -1", "$.seed: -1 is not an unsigned 64-bit integer")]
    [InlineData("\"seed\": 18446744073709551616",
        "$.seed: 18446744073709551616 is not an unsigned 64-bit integer")]
    [InlineData("\"nodes\": 4, \"nodes\": 5", "$.nodes: occurs twice")]
    [InlineData("\"value\": 5", "$.value: 5 is not an object")]
    [InlineData("\"value\": { \"tieBreak\": \"HighestWriter\" }",
        "$.value.tieBreak: \"HighestWriter\" is not one of highest-writer, keep-mine, highest-value, keep-both, sum")]
    [InlineData("\"value\": { \"initial\": 1e3 }", "$.value.initial: 1e3 is not a 64-bit integer")]
    [InlineData("\"value\": { \"boundGenerations\": 1 }", "$.value.boundGenerations: 1 is not true or false")]
    [InlineData("\"value\": { \"maxGenerationJump\": 0 }", "$.value.maxGenerationJump: 0 is not in 1 to 1099511627776")]
    [InlineData("\"dissemination\": { \"fanOut\": 17 }", "$.dissemination.fanOut: 17 is not in 1 to 16")]
    [InlineData("\"dissemination\": { \"intervalMs\": 9.9 }",
        "$.dissemination.intervalMs: 9.9 ms is not in 10 to 3600000 ms")]
    [InlineData("\"dissemination\": { \"intervalMs\": 1e400 }",
        "$.dissemination.intervalMs: 1e400 is not a number of milliseconds with at most 4 decimals")]
    [InlineData("\"network\": { \"loss\": 1.01 }",
        "$.network.loss: 1.01 is not a chance: 0 to 1 with at most 6 decimals, or a fraction such as \"1/3\"")]
    [InlineData("\"network\": { \"loss\": \"1/0\" }",
        "$.network.loss: \"1/0\" is not a chance: 0 to 1 with at most 6 decimals, or a fraction such as \"1/3\"")]
    [InlineData("\"network\": { \"latency\": { \"baseMs\": 60001 } }",
        "$.network.latency.baseMs: 60001 ms is not in 0 to 60000 ms")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneLatencyMs\": [1] }",
        "$.network.zoneLatencyMs: 2 zones need 4 values row by row, not 1")]
    [InlineData("\"network\": { \"zones\": 1, \"zoneLatencyMs\": [\"x\"] }",
        "$.network.zoneLatencyMs[0]: \"x\" is not a number of milliseconds with at most 4 decimals")]
    [InlineData("\"commands\": {}", "$.commands: an object is not a list")]
    [InlineData("\"we ird\": 1",
        "$['we ird']: is unknown; allowed are gossiplab, engine, name, seed, nodes, nodeNames, membership, value, "
        + "dissemination, network, overlay, contacts, layout, commands, branches, payload, program")]
    public void An_error_has_its_path_and_says_what_is_allowed(string member, string error)
    {
        Assert.Equal([error], ErrorsIn($"{{ \"gossiplab\": 1, {member} }}"));
    }

    [Theory]
    [InlineData("5", "$.commands[1]: 5 is not an object")]
    [InlineData("""{ "atMs": 2 }""", "$.commands[1].do: is missing")]
    [InlineData("""{ "atMs": 2, "do": "kill" }""", null)]
    [InlineData("""{ "atMs": 2, "do": "kill-node" }""", "$.commands[1].node: is missing")]
    [InlineData("""{ "atMs": 2, "do": "kill-node", "node": 16 }""",
        "$.commands[1].node: there is no node 16: nodes are n0 to n15")]
    [InlineData("""{ "atMs": 2, "do": "kill-node", "node": "n3" }""",
        "$.commands[1].node: \"n3\" is not a 32-bit integer")]
    [InlineData("""{ "atMs": 2, "do": "kill-node", "node": 3, "value": 1 }""",
        "$.commands[1].value: is unknown; allowed are atMs, do, node")]
    [InlineData("""{ "atMs": 0.5, "do": "kill-node", "node": 3 }""",
        "$.commands[1].atMs: is earlier than the command before it")]
    [InlineData("""{ "atMs": 1.0005, "do": "kill-node", "node": 3 }""",
        "$.commands[1].atMs: 1.0005 is not a number of milliseconds with at most 3 decimals")]
    [InlineData("""{ "atMs": 1e300, "do": "kill-node", "node": 3 }""",
        "$.commands[1].atMs: 1e300 is not a number of milliseconds with at most 3 decimals")]
    [InlineData("""{ "atMs": 100000000000, "do": "kill-node", "node": 3 }""",
        "$.commands[1].atMs: is later than 86400000 s")]
    [InlineData("""{ "atMs": 2, "do": "slow-node", "node": 3, "delayMs": 70000 }""",
        "$.commands[1].delayMs: delay is 70000 ms, not 0 to 60000 ms")]
    [InlineData("""{ "atMs": 2, "do": "cut-link", "from": 1, "to": 1, "bothWays": true }""",
        "$.commands[1].to: a link needs two nodes, both are n1")]
    [InlineData("""{ "atMs": 2, "do": "create-partition", "name": "w", "side": ["0-99999999"] }""",
        "$.commands[1].side[0]: the side has more than 1000000 nodes")]
    [InlineData("""{ "atMs": 2, "do": "create-partition", "name": "w", "side": ["5-3"] }""",
        "$.commands[1].side[0]: \"5-3\" is not a node's number or a range such as \"0-15\"")]
    [InlineData("""{ "atMs": 2, "do": "create-partition", "name": "w", "side": [] }""",
        "$.commands[1].side: one side of a partition has 1 to 15 of 16 nodes, not 0")]
    [InlineData("""{ "atMs": 2, "do": "set-network", "latency": { "sigmaPercent": 301 } }""",
        "$.commands[1].latency.sigmaPercent: 301 is not in 0 to 300")]
    public void An_error_in_a_command_names_its_member(string command, string? error)
    {
        var errors = ErrorsIn(
            $$"""{ "gossiplab": 1, "commands": [ { "atMs": 1, "do": "heal-network" }, {{command}} ] }""");

        var found = Assert.Single(errors);
        Assert.StartsWith(error ?? "$.commands[1].do: kill is not one of set-value, send-request, ", found);
    }

    [Fact]
    public void Only_the_first_five_errors_are_reported()
    {
        var errors = ErrorsIn(
            """
            {
              "gossiplab": 1, "nodes": "many", "color": 1, "network": { "loss": 2 }, "dissemination": { "fanOut": 99 },
              "commands": [ { "atMs": 1, "do": "kill-node", "node": 99 }, { "do": "x" }, 7, 8, 9 ]
            }
            """);

        Assert.Equal(
            ["$.nodes", "$.network.loss", "$.commands[1].atMs", "$.commands[1].do", "$.commands[2]"],
            errors.Select(error => error[..error.IndexOf(": ", StringComparison.Ordinal)]));
    }

    [Fact]
    public void Values_that_could_not_be_read_cause_no_further_errors()
    {
        // With 64 nodes, node 40 would exist, but the number of nodes could not be read.
        var errors = ErrorsIn(
            """
            { "gossiplab": 1, "nodes": "64", "dissemination": { "fanOut": 99 },
              "commands": [ { "atMs": 1, "do": "kill-node", "node": 40 } ] }
            """);

        Assert.Equal(
            ["$.nodes: \"64\" is not a 32-bit integer", "$.dissemination.fanOut: 99 is not in 1 to 16"],
            errors);
    }

    [Fact]
    public void Files_that_are_too_deep_or_too_large_are_rejected_at_once()
    {
        Assert.Equal(
            ["$: is not valid JSON, or nested deeper than 8 levels: line 1, byte 9"],
            ErrorsIn(new string('[', 900_000)));
        Assert.Equal(["$: the file is longer than 1048576 bytes"], ErrorsIn(new string(' ', 1_048_577)));
        Assert.Equal(["$: the file is longer than 1048576 bytes"], ErrorsIn(new string('é', 600_000)));
        var keys = string.Join(',', Enumerable.Range(0, 60_000).Select(key => $"\"k{key}\":1"));
        Assert.Equal(5, ErrorsIn($"{{ \"gossiplab\": 1, {keys} }}").Count);
    }

    [Fact]
    public void Too_many_commands_and_too_large_partitions_are_rejected()
    {
        const string Heal = """{"atMs":1,"do":"heal-network"}""";
        const string Partition = """{"atMs":1,"do":"create-partition","name":"w","side":["0-99998"]}""";
        var heals = string.Join(',', Enumerable.Repeat(Heal, 10_001));
        var partitions = string.Join(',', Enumerable.Repeat(Partition, 5_000));

        Assert.Equal(["$.commands: at most 10000 commands"], ErrorsIn($$"""{"gossiplab":1,"commands":[{{heals}}]}"""));
        Assert.Equal(["$.commands: all partitions together name at most 1000000 nodes"],
            ErrorsIn($$"""{"gossiplab":1,"nodes":100000,"commands":[{{partitions}}]}"""));
    }

    [Fact]
    public void Random_input_never_throws() =>
        Gen.String.Sample(text => { ScenarioJson.TryRead(text, out _, out _); }, iter: 2_000);

    [Fact]
    public void A_damaged_file_is_rejected_with_errors_or_is_valid()
    {
        var sound = ScenarioJson.Write(RandomScenarios.Of(3));
        Gen.Select(Gen.Int[0, sound.Length - 1], Gen.Char, Gen.Int[0, 3]).Sample(
            (place, letter, how) =>
            {
                var damaged = new StringBuilder(sound);
                _ = how switch
                {
                    0 => damaged.Remove(place, 1),
                    1 => damaged.Insert(place, letter),
                    2 => damaged.Remove(place, sound.Length - place),
                    _ => damaged.Replace(sound[place], letter, place, 1),
                };
                var isSound = ScenarioJson.TryRead(damaged.ToString(), out var scenario, out var errors);
                Assert.Equal(isSound, scenario is not null);
                Assert.Equal(isSound, errors.Count == 0);
                Assert.InRange(errors.Count, 0, 5);
            },
            iter: 3_000);
    }

    private static IReadOnlyList<string> ErrorsIn(string text)
    {
        Assert.False(ScenarioJson.TryRead(text, out var scenario, out var errors));
        Assert.Null(scenario);
        return [.. errors.Select(error => error.ToString())];
    }
}
