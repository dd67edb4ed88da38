using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Membership;
using GossipLab.Screens.Parts;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;
using static GossipLab.Benchmarks.Inputs.InputShape;

namespace GossipLab.Benchmarks.Inputs;

/// <summary>Texts that are meant to make a page slow, and what the page does with a text before it simulates.</summary>
/// <param name="Page">The path of the page.</param>
/// <param name="Read">The work of the page.</param>
/// <param name="Shapes">The texts.</param>
public sealed record HostileInput(string Page, Action<string> Read, IReadOnlyList<InputShape> Shapes)
{
    private const string Time = "2026/01/01 10:00:00 ";
    private const string Later = "2026/01/01 10:00:30 ";
    private const string Suspect = "[INFO] memberlist: Suspect n§ has failed, no acks received\n";
    private const string Failed = "[INFO] serf: EventMemberFailed: n§ 10.0.§.1\n";
    private const string Joined = "[INFO] serf: EventMemberJoin: n§ 10.0.§.1\n";
    private const string File = "{\"gossiplab\": 1, \"nodes\": 200, ";

    /// <summary>All inputs.</summary>
    public static IReadOnlyList<HostileInput> All { get; } =
    [
        new("/tune", Tune, [.. Plain(), .. Flags(), .. Blocks(), .. Wrappers()]),
        new("/diagnose", Diagnose, [.. Plain(), .. Logs()]),
        new("/design", DrawMembers, [.. Plain(), .. MemberLists()]),
        new("/design", DrawFile, [.. Drawings()]),
    ];

    private static void Tune(string text)
    {
        if (GossipConfiguration.Read(text) is { IsValid: true } read)
        {
            read.Write(MembershipOptions.Wan);
        }
    }

    private static void Diagnose(string text)
    {
        var reader = new ClusterLogReader();
        reader.Append(text);
        _ = new AccusationTable(ClusterDiagnosis.Of(reader.Finish()).Log);
    }

    private static void DrawMembers(string text)
    {
        if (MemberList.Read(text) is { Count: > 0 and <= 20_000 } list)
        {
            _ = new TopologyEditor(list.ToScenario()).Problems;
        }
    }

    private static void DrawFile(string text)
    {
        if (ScenarioJson.FindDrawing(text) is { } scenario)
        {
            var editor = new TopologyEditor(scenario);
            _ = (editor.Problems, ScenarioJson.Write(editor.ScenarioWithLayout));
        }
    }

    private static IEnumerable<InputShape> Plain() =>
        from unit in (string[])
        [
            " ", "\t", "\n", "\r\n", "a", "a\n", "a ", "a.", "1", "\"", "'", "\\", "-", "- ", "#", ",", ":", "=", "[",
            "(", "{", "{{", "${", "{%", "{#", "%{", "/* ", "<<",
        ]
        select Of("", unit);

    private static InputShape[] Flags() =>
    [
        Of("--cluster.peer", " "), Of("--cluster.peer", "\t", ","), Of("am ", "-a "), Of("am ", "--cluster.peer=a§ "),
        Of("am ", "--cluster.gossip-interval=1s\n"), Of("am ", "--cluster.gossip-interval={{a}} "),
        Of("am ", "--cluster.probe-timeout=1s ", "", "--cluster.probe-interval=x "), Of("am --cluster.peer=", "a"),
        Of("args:\n", "  - --cluster.peer=a§\n"), Of("args: [", "\"--cluster.peer=a\", ", "]"),
        Of("A=\"", "--cluster.peer=a ", "\""), Of("am \\\n", "  --cluster.peer=a \\\n"),
        Of("", "# --cluster.peer=a\n", "am --cluster.peer=a"), Of("", "[", " --cluster.peer=a ", "]"),
        Of("a: b\n", "  c\n", "  --cluster.peer=a"), Of("consul", " "), Of("", "consul agent "),
        Of("consul agent ", "'\" "), Of("serf agent ", "-profile=lan "), Of("consul agent ", "<<a\n"),
    ];

    private static InputShape[] Blocks() =>
    [
        Of("gossip_lan", " "), Of("! gossip_lan", " ", "=", " "), Of("! ", "gossip_lan "), Of("", "gossip_lan {}\n"),
        Of("gossip_lan {\n", "gossip_nodes = 3\n", "}"), Of("gossip_lan {\n", "key§ = 3\n", "}"),
        Of("gossip_lan {\n", "gossip_nodes = ${a}\n", "}"), Of("gossip_lan {", " ", "}"), Of("", "gossip_lan {"),
        Of("{", "\"gossip_lan\": {}, ", "\"server\": true}"), Of("", "datacenter = \"a\"\n"),
        Of("{", "\"tags_file\": \"a\", \"role\": \"\", ", "\"profile\": \"lan\"}"),
        Of("{", "\"profile\": \"lan\", \"key§\": 1, ", "\"role\": \"a\"}"), Of("", "region = \"a\"\n"),
        Of("{", "\"ProbeInterval\": 1000000000, ", "\"Name\": \"a\"}"), Of("memberlist:\n", "  gossip_nodes: 2\n"),
        Of("", "memberlist:\n  gossip_nodes: 2\n"), Of("memberlist:\n  join_members:\n", "  - member§.example\n"),
        Of("! ", "gossip_lan{a=(", "", ")}"), Of("! ", "a.gossip_lan.b=( ", "", ")"),
        Of("", "a.gossip_lan.gossip_nodes = 3;\n"), Of("server = ", "1"), Of("data_dir = <<A\n", "a\n", "A\n"),
    ];

    private static InputShape[] Wrappers() =>
    [
        Of("", "CONSUL_LOCAL_CONFIG=a "), Of("CONSUL_LOCAL_CONFIG", " "), Of("CONSUL_LOCAL_CONFIG=", " ", "", "\n"),
        Of("", "CONSUL_LOCAL_CONFIG={}\n"), Of("", " -hcl='"), Of("", " -hcl=\"server = true\"\n"), Of("a", " ", ":"),
        Of("", "consul: |\n  {}\n"), Of("", "consul: |\n  {,\n"), Of("a: |\n b: |\n  c: |\n   d: |\n", "    e: f\n"),
        Of("a: |\n", "\n"), Of("", "<<a "), Of("", "cat <<A\n"), Of("", "consul <<A\nserver = true\nA\n"),
        Of("[unified_alerting]\n", "a§ = 1\n"), Of("", "image: consul "), Of("", "memberlist+: {"),
        Of("consul agent ", "-p 1:8301 "), Of("", "{{ if "),
        Of("{{", " "), Of("", "{% a %}"), Of("", "{# %{}"), Of("", "${\n"),
        new("YAML with growing indentation", length => string.Concat(
            Enumerable.Range(0, (int)Math.Sqrt(2 * length) - 6).Select(depth => new string(' ', depth) + "a: |\n"))),
    ];

    private static InputShape[] Logs() =>
    [
        Of("", Time + Suspect), Of("", Time + Failed), Of("", Time + Joined), Of("", $"m§ | {Time}{Suspect}"),
        Of("", $"==> host-§-of-the-cluster <==\n{Time}{Joined}{Later}{Failed}"), Of("", "==> § <==\n10:00:00\n"),
        Of("", $"n§ | {Time}{Joined}a | {Later}{Suspect}a | {Later}{Failed}"), Of("", "10:00:00 "),
        Of("", $"a | {Time}{Suspect}a | {Time}{Failed}n§ | {Time}{Suspect.Replace('§', '0')}"),
        Of("", $"{Time}{Joined}{Later}{Failed}{Later}[ERR] memberlist: Failed fallback TCP ping: dial tcp "
            + "10.0.§.1:7946: i/o timeout\n"),
        Of("", $"{Time}{Joined}m§ | {Later}{Suspect}" + string.Concat(Enumerable.Repeat(
            $"{Later}[ERR] memberlist: Failed fallback TCP ping: read tcp a:1->10.0.§.1:7946: i/o timeout\n", 2))),
        Of("", $"{Time}[ERR] memberlist: No installed keys could decrypt the message from=10.0.§.1:1\n"),
        Of("", $"{Time}[DEBUG] memberlist: Failed UDP ping: n§ (timeout reached)\n"),
        Of("", $"{Time}[WARN] memberlist: Refuting a suspect message (from: n§)\n"),
        Of("", $"{Time}{Suspect.Replace('§', '0')}{Later}{Joined.Replace('§', '0')}"),
        Of(Time, "memberlist: Suspect "), Of("", $"{Time}{Suspect}{Later}{Failed}"),
        Of("", $"{Time}Failed to join 10.0.§.1: dial tcp 10.0.§.1:1: i/o timeout\n{Later}Failed to join 10.0.§.1: "
            + "dial tcp 10.0.§.1:1: i/o timeout\n"),
        Of("", $"m§ | {Time}{Joined}m§ | {Later}memberlist: Got ping for unexpected node 'n§' from=10.0.§.1:1\n"),
    ];

    private static InputShape[] MemberLists() =>
    [
        Of("name,zone,latency_ms\n", "member-§.example.internal,zone§,1\n"), Of("", "n§,a\n"), Of("a,b,", "1"),
        Of("a,b,1", ",000"), Of("", "zone,", "\n", ","), Of("NAME", " ", "NODE\n", "a\n"), Of("", "a  ", "\n", "b\n"),
        Of("", "member-§  10.0.0.1:7946  alive  dc=east,role=web\n"), Of("a ", "dc="), Of("a ", "left "),
    ];

    private static InputShape[] Drawings() =>
    [
        Of(File, " ", "\"seed\": 1}"), Of(File, "\"key§\": 1, ", "\"seed\": 1}"),
        Of(File, "\"seed\": 1, ", "\"a\": 1}"),
        Of(File + "\"a\": ", "[", "", "]", "}"), Of(File + "\"name\": \"", "a", "\"}"),
        Of(File + "\"seed\": ", "1", "}"),
        Of(File + "\"nodeNames\": [", "\"a§\", ", "\"b\"]}"),
        Of(File + "\"network\": {\"zoneSizes\": [", "1, ", "1]}}"),
        Of(File + "\"network\": {\"links\": [", "{\"from\": 0, \"to\": 1, \"bothWays\": true}, ",
            "{\"from\": 0, \"to\": 1, \"bothWays\": true}]}}"),
        Of(File + "\"commands\": [", "{\"atMs\": §, \"do\": \"set-value\", \"node\": 1, \"value\": 7}, ",
            "{\"atMs\": 99999, \"do\": \"heal-network\"}]}"),
        Of(File + "\"commands\": [",
            "{\"atMs\": 1, \"do\": \"create-partition\", \"name\": \"p\", \"side\": [\"0-999998\"]}, ", "{}]}"),
        Of(File + "\"overlay\": {\"kind\": \"edges\", \"edges\": [", "[0, §], ", "[0, 1]]}}"),
    ];
}
