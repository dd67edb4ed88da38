using System.Net.ServerSentEvents;
using System.Text;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;
using GossipLab.Labs.Expressions;
using GossipLab.Node.Api;
using GossipLab.Node.Security;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Benchmarks;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Sweep;
using Microsoft.CodeAnalysis.CSharp;

namespace GossipLab.Tests.Web;

/// <summary>All external input is either read or refused: no parser throws an exception.</summary>
public sealed class MalformedInputTests
{
    private const int Inputs = 100_000;
    private const int Parts = 10;
    private const int GrowingInputs = 6; // For each sample.

    private const string Lesson =
        """
        slug: s
        number: 1
        title: "T"
        goal: 'G'
        minutes: 1
        takeaway: >
          K
        scenario: { nodes: 2 }
        steps:
          - title: O
            text: "{nodes}"
            until: now > 1
            at_most: 9
            ask: { kind: number, text: Q, answer: 1 }
            explain: E
        """;

    private const string Scenario =
        """
        {"gossiplab": 1, "nodes": 2, "network": {"loss": "1/3"},
         "commands": [{"atMs": 1.5, "do": "set-value", "node": 0, "value": 7}]}
        """;

    private const string Sweep =
        """
        {"gossiplabSweep": 1, "x": {"parameter": "fanOut", "values": [1, 2]}, "seeds": 20,
         "scenario": {"gossiplab": 1, "nodes": 2}}
        """;

    private static readonly NodeClient Client =
        new(null, new NodeReportMapper(_ => new NodeId(1)), DateTimeOffset.UnixEpoch, NodeReach.ForOwnNodes());

    // The valid samples of each parser, and a function that returns the problem, or null if the input was read or
    // refused correctly.
    private static readonly Parser[] Parsers =
    [
        new("YAML", ["a: [b, 'c']\nd:\n  - \"e\"\n  - {f: 1}\n", "g: >\n  h\n  i # j\nk: |-\n  l\n"], text =>
            YamlTree.Read(text, out var root) is null && root is null ? "neither a tree nor an error" : null),

        // Combines YAML, a scenario and expressions, which are tested fully on their own.
        new("lesson", [Lesson], text => LessonReader.Read(text, out var lesson) is [] && lesson is null
            ? "neither a lesson nor an error" : null) { Inputs = Inputs / 10 },
        new("scenario file", [Scenario], text =>
            ScenarioJson.TryRead(text, out _, out var errors) ? null : Unexpected(errors[0].Problem)),
        new("scenario in a link", [ScenarioPack.Pack(new Scenario())!], text =>
            ScenarioPack.TryUnpack(text, out _, out var fault) || fault is not null ? null : "no error"),
        new("sweep file", [Sweep], text => SweepJson.Read(text, out var fault) is null && fault is null
            ? "neither a plan nor an error" : null),
        new("configuration", Configurations, text =>
        {
            var read = GossipConfiguration.Read(text);
            return read.IsValid && read.Write(MembershipOptions.Wan) is { } written
                && GossipConfiguration.Read(written).ChangesTo(MembershipOptions.Wan) is [var lost, ..]
                ? $"{lost.Key} was not written"
                : read.Notes.Select(note => Unexpected(note.Text)).FirstOrDefault(error => error is not null);
        }),
        new("expression", ["share == 1 && now > 2.5", "belief(n0, n1) == 'dead'", "max(informed, -3) % 2"], text =>
            Expression.Parse(text, null, out var expression) is null && expression is null
                ? "neither an expression nor an error" : null),
        new("node settings file", ["""{"Node": {"port": 1, "interval": "1s", "join": ["a", "b:1"]}}"""], text =>
            Settings([], text)),
        new("node flags", ["--port 3 --join=a,b:1 --interval 10ms --value -7 --bind ::1 --faults off"],
            text => Settings(text.Split(' '), null)),
        new("wire message", [.. Messages()], text =>
            WireCodec.TryRead(Encoding.Latin1.GetBytes(text), new NumberedNames(100), out _) == WireError.Unreadable
                ? "the reader threw" : null),
        new("request body", ["""{"value": 7}""", """{"loss": 0.1, "latencyMs": 20, "blocked": ["a:1"]}"""], text =>
        {
            var body = Encoding.UTF8.GetBytes(text);
            _ = (ValueApi.TryReadValue(body), PeerApi.TryRead(body)?.FindError());
            return null;
        }),
        new("request head", ["GossipLab t=1764000000000, n=0123456789abcdef, m=" + new string('a', 64), "/set/%37?a=b"],
            text =>
            {
                _ = (RequestSigner.TryRead(text), ArticlePath.Clean(ArticlePath.Of(text)));
                return null;
            }),
        new("address", ["s=hello&seed=9&n=32&f=3&every=500&loss=0.05&t=1.5", "x=fanOut&from=1&to=6&metric=messages"],
            text =>
            {
                if (Uri.TryCreate($"http://localhost/lab?{text}", UriKind.Absolute, out var address))
                {
                    _ = (LabLinkReader.Read(address), SweepLink.Read(address, out _));
                }

                return null;
            }),
        new("lessons kept in a browser", ["""["slug: a", "slug: b"]"""], text =>
            LessonFiles.Parse(Encoding.UTF8.GetBytes(text)) is null ? "no list" : null),
        new("event of a node",
            ["""{"at":"2026-01-01T00:00:00Z","kind":"beliefChanged","rule":"none","subject":"a","state":"dead"}"""],
            text =>
            {
                var item = new SseItem<byte[]>(Encoding.UTF8.GetBytes(text), EventsApi.EventName);
                _ = Client.TryParse(new NodeEndpoint(new NodeId(0), 0, "a:1"), item, out _);
                return null;
            }),
    ];

    private static string[] Configurations =>
    [
        "gossip_lan {\n  probe_interval = \"1s\" # often\n  suspicion_mult = 4\n}\nserver = true\n",
        """{"gossip_lan": {"probe_timeout": "500ms", "gossip_nodes": 3}, "ports": {"dns": 53}}""",
        """{"ProbeInterval": 1000000000, "SuspicionMult": 4}""",
        """{"profile": "wan", "node_name": "a", "tags": {"a": "b"}, "retry_join": ["a"]}""",
        "server:\n  extraConfig: |\n    {\n      \"gossip_lan\": {\"gossip_nodes\": 4}\n    }\nclient: {}\n",
        "cat > consul.hcl <<EOF\n  gossip_lan {\n    gossip_nodes = ${nodes}\n  }\nEOF\n",
        "services.consul.extraConfig = { gossip_lan = { probe_interval = \"1s\"; }; };",
        "loki:\n  memberlist:\n    gossip_nodes: 2 # few\n    join_members: [a, 'b']\n  args:\n  - -a=b\n",
        "args: [\"--cluster.probe-interval=1s\", \"--cluster.peer=a\"]",
        "docker run -e CONSUL_LOCAL_CONFIG='{\"gossip_lan\": {}}' consul agent -hcl=\"gossip_lan {}\" -dev",
    ];

    [Fact]
    public void A_hundred_thousand_mutations_of_valid_input_make_no_parser_throw()
    {
        var errors = Parsers.SelectMany(parser => Enumerable.Range(0, Parts).Select(part => (parser, part)))
            .AsParallel().Select(work => FindError(work.parser, work.part)).OfType<string>();

        Faults.AssertNone(errors);
    }

    [Fact]
    public void Repeating_a_part_of_valid_input_costs_no_parser_more_than_linear_time() => Faults.AssertNone(
        from parser in Parsers
        from seed in Enumerable.Range(0, GrowingInputs * parser.Samples.Count)
        let shape = Mutation.Growing(parser.Samples, seed)
        let error = InputGrowthTests.FindError(shape, text => parser.Read(text))
        where error is not null
        select $"{parser.Name}, seed {seed}: {error}");

    private static string? FindError(Parser parser, int part)
    {
        for (var seed = part; seed < parser.Inputs; seed += Parts)
        {
            var input = Mutation.Of(parser.Samples, seed);
            string? answer = null;
            if ((ParserGuard.FindError(() => answer = parser.Read(input)) ?? answer) is { } wrong)
            {
                return $"{parser.Name}, seed {seed}: {wrong}\n{SymbolDisplay.FormatLiteral(input, quote: true)}";
            }
        }

        return null;
    }

    private static string? Unexpected(string problem) =>
        problem.StartsWith(ParserGuard.Unexpected, StringComparison.Ordinal) ? problem : null;

    private static string? Settings(string[] flags, string? file)
    {
        var reading = SettingsReader.Read(flags, _ => null, file);
        return reading.Settings is null && reading.Error is null ? "neither settings nor an error" : null;
    }

    private static IEnumerable<string> Messages()
    {
        var bytes = new byte[2_000];
        var updates = MemberUpdates.Of([new MemberUpdate { Subject = new NodeId(2), From = new NodeId(1) }]);
        foreach (var message in new[]
        {
            Message.Ping(new NodeId(9), 7), Message.Ping(new NodeId(9), 7).WithUpdates(updates)
        })
        {
            var envelope = new Envelope(new NodeId(3), NodeAddress.Of(new NodeId(3)), new NodeId(9), message);
            yield return Encoding.Latin1.GetString(bytes, 0, WireCodec.Write(envelope, new NumberedNames(100), bytes));
        }
    }

    private sealed record Parser(string Name, IReadOnlyList<string> Samples, Func<string, string?> Read)
    {
        public int Inputs { get; init; } = MalformedInputTests.Inputs;
    }
}
