using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Programs.Consul;
using GossipLab.Core.Membership;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A real Consul agent and GossipLab accept the same configurations.</summary>
[RealTime]
public sealed class ConsulAgentTests
{
    private static readonly string[] Configurations =
    [
        "",
        "gossip_lan {\n}",
        "gossip_lan {\n  gossip_interval = \"100ms\"\n  gossip_nodes = 4\n}",
        "gossip_lan = {\n  probe_interval = \"2s\", probe_timeout = \"1s\"\n}",
        "gossip_lan = [{ suspicion_mult = 5 }]",
        "Gossip_LAN {\n  Gossip_Nodes = 4\n}",
        "gossip_lan {\n  GossipNodes = 4\n}",
        "gossip_lan {\n  gossip_nodes = 3\n  gossip_nodes = 4\n}",
        "gossip_lan {\n  gossip_nodes = \"3\"\n}",
        "gossip_lan {\n  gossip_nodes = 3.7\n}",
        "gossip_lan {\n  gossip_nodes = -1\n  suspicion_mult = 0\n  retransmit_mult = 100\n}",
        "gossip_lan {\n  gossip_nodes = true\n}",
        "gossip_lan {\n  gossip_nodes = 99999999999\n}",
        "gossip_lan {\n  gossip_nodes = 1e1\n}",
        "gossip_lan {\n  probe_interval = 1\n}",
        "gossip_lan {\n  probe_interval = \"1\"\n}",
        "gossip_lan {\n  probe_interval = \"\"\n}",
        "gossip_lan {\n  probe_interval = \"1d\"\n}",
        "gossip_lan {\n  probe_interval = \"1h2m3.5s\"\n}",
        "gossip_lan {\n  gossip_interval = \"0s\"\n}",
        "gossip_lan {\n  gossip_interval = \"0\"\n}",
        "gossip_lan {\n  gossip_interval = \"-1s\"\n}",
        "gossip_lan {\n  push_pull_interval = \"30s\"\n}",
        "gossip_lan {\n  indirect_checks = 3\n}",
        "gossip_lan = 7",
        "gossip_lan = \"fast\"",
        "gossip_wan {\n  probe_interval = \"2s\"\n}",
        "gossip_wan {\n  probe_interval = 2\n}",
        "gossip_wan {\n  color = 2\n}",
        "probe_interval = \"1s\"",
        "gosip_lan {\n}",
        "color = \"red\"",
        "reconnect_timeout = \"1h\"",
        "reconnect_timeout = \"3d\"",
        "reconnect_timeout = 72",
        "performance {\n  raft_multiplier = 1\n}",
        "gossip_lan { gossip_nodes = 3 } # the end",
        "gossip_lan { gossip_nodes = 3 };",
        "gossip_lan { probe_interval = '1s' }",
        "gossip_lan { probe_interval = <<E\n1s\nE\n}",
        """{ "gossip_lan": { "gossip_nodes": 4 } }""",
        """{ "GOSSIP_LAN": { "GOSSIP_NODES": 4 } }""",
        """{ "gossip_lan": [{ "gossip_nodes": 4 }] }""",
        """{ "gossip_lan": { "gossip_nodes": "4" } }""",
        """{ "gossip_lan": { "gossip_nodes": 4.5 } }""",
        """{ "gossip_lan": { "gossip_nodes": null, "probe_interval": null } }""",
        """{ "gossip_lan": null }""",
        """{ "gossip_lan": [] }""",
        """{ "gossip_lan": { "gossip_nodes": 4, "Gossip_Nodes": 5 } }""",
        """{ "gossip_lan": { }, "Gossip_LAN": { "gossip_nodes": 5 } }""",
        """{ "gossip_lan": { "gossip_nodes": 4, } }""",
        """{ "gossip_lan": { "gossip_nodes": 4 } } // the end""",
        """{ "gossip_lan": { "gossip_nodes": 4 } } { "server": true }""",
        """{ gossip_lan: { "gossip_nodes": 4 } }""",
    ];

    // One agent reads all of them, because it checks its files again on request.
    [Fact]
    public async Task A_real_agent_accepts_the_same_configurations()
    {
        var cancel = TestContext.Current.CancellationToken;
        var folder = Directory.CreateTempSubdirectory("gossiplab-consul").FullName;
        using var agents = await SerfAgents.StartConsulAsync(1, $"-config-dir={folder}");
        using var http = new HttpClient { BaseAddress = new Uri($"http://{agents.ApiOf(0)}") };

        var differences = new List<string>();
        foreach (var text in Configurations)
        {
            var file = Path.Combine(folder, text.StartsWith('{') ? "case.json" : "case.hcl");
            await File.WriteAllTextAsync(file, text, cancel);
            using var answer = await http.PutAsync("/v1/agent/reload", null, cancel);
            File.Delete(file);
            if (answer.IsSuccessStatusCode != IsAccepted(text))
            {
                differences.Add($"{(answer.IsSuccessStatusCode ? "accepted" : "refused")} by the agent: {text}");
            }
        }

        Directory.Delete(folder);
        Assert.Equal("", string.Join('\n', differences));
    }

    [Fact]
    public async Task A_real_agent_uses_the_recommended_settings()
    {
        var read = GossipConfiguration.Read("log_level = \"info\"\ngossip_lan {\n  probe_interval = \"2s\"\n}\n");
        var recommended = read.Write(MembershipOptions.Lan with
        {
            ProbeInterval = TimeSpan.FromSeconds(1.5),
            ProbeTimeout = TimeSpan.FromMilliseconds(750),
            SuspicionMultiplier = 6,
            GossipNodes = 5,
        });

        using var agents = await SerfAgents.StartConsulAsync(1, $"-hcl={recommended}");

        using var http = new HttpClient { BaseAddress = new Uri($"http://{agents.ApiOf(0)}") };
        var self = await http.GetStringAsync("/v1/agent/self", TestContext.Current.CancellationToken);
        Assert.Contains("\"GossipLANProbeInterval\":\"1.5s\",\"GossipLANProbeTimeout\":\"750ms\"", self);
        Assert.Contains("\"GossipLANSuspicionMult\":6", self);
        Assert.Contains("\"GossipLANGossipNodes\":5", self);
    }

    // Newer agents have more keys, so an unknown one is only a warning.
    private static bool IsAccepted(string text) => !GossipConfiguration
        .Read(text, GossipPool.Lan, new ProgramChoice(ConsulFormat.Instance, IsOwnFile: true)).Notes
        .Any(note => note.Kind == ConfigurationNoteKind.Error
            || note.Text.Contains("does not start", StringComparison.Ordinal));

    [Theory]
    [InlineData("    command: agent -dev\n")]
    [InlineData("")]
    public void The_advice_for_a_container_in_development_mode_is_to_leave_that_mode(string command)
    {
        var text = $"services:\n  a:\n    image: hashicorp/consul\n{command}    environment:\n"
            + """      CONSUL_LOCAL_CONFIG: '{"gossip_lan": {"gossip_nodes": 4}}'""";

        Assert.Contains("Remove -dev", GossipConfiguration.Read(text).Proof.Text);
    }
}
