using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Configuration;

public sealed class ProgramTests
{
    public static TheoryData<string, string> Texts => new()
    {
        { "server {\n  enabled = true\n}\nclient {\n}\nports {\n  serf = 4648\n}", "nomad" },
        { "region = \"eu\"\nserver {\n  enabled = true\n}", "nomad" },
        { "server = true\nports {\n  serf_lan = 8301\n}", "consul" },
        { "gossip_wan {\n  probe_interval = \"2s\"\n}", "consul" },
        { "{ \"node_name\": \"a\", \"profile\": \"wan\" }", "serf" },
        { "{ \"ProbeInterval\": 2000000000, \"Name\": \"a\" }", "memberlist" },
        { "memberlist:\n  gossip_interval: 1s", "loki" },
        { "auth_enabled: false\nschema_config:\n  configs: []\nmemberlist:\n  join_members: [a]", "loki" },
        { "storage:\n  trace:\n    backend: s3\nmemberlist:\n  join_members: [a]", "tempo" },
        { "loki -memberlist.gossip-interval=1s", "loki" },
        { "alertmanager --cluster.probe-interval=2s", "alertmanager" },
        { "serf agent -node=a", "serf" },
        { "consul agent -dev", "consul" },
    };

    [Theory]
    [MemberData(nameof(Texts))]
    public void The_program_of_a_configuration_is_recognized(string text, string program)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(program, read.Program?.Key);
        Assert.True(read.IsValid, string.Join('\n', read.Notes));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("Dear operators, the cluster is flapping.")]
    [InlineData("listener \"tcp\" {\n  address = \"0.0.0.0:8200\"\n}\nstorage \"raft\" {\n}")]
    [InlineData("version: '3'\nservices:\n  web:\n    image: nginx")]
    [InlineData("{ \"name\": \"app\", \"dependencies\": {} }")]
    [InlineData("[Unit]\nDescription=web")]
    public void An_unknown_text_is_not_recognized_and_says_so(string text)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Null(read.Program);
        Assert.False(read.IsValid);
        Assert.Equal(ConfigurationNoteKind.Error, Assert.Single(read.Notes).Kind);
    }

    [Fact]
    public void A_syntax_error_in_an_embedded_configuration_has_its_position_in_the_file()
    {
        var read = GossipConfiguration.Read("server:\n  extraConfig: |\n    {\n      \"gossip_lan\": {},\n    }\n");

        var note = Assert.Single(read.Notes);
        Assert.Equal((5, 5), (note.Line, note.Column));
        Assert.Contains("does not allow a comma", note.Text, StringComparison.Ordinal);
    }

    // memberlist's WAN profile, which Nomad's servers always use (nomad/config.go).
    [Fact]
    public void Nomad_has_fixed_settings()
    {
        var read = GossipConfiguration.Read("server {\n  enabled = true\n}\nclient {\n  enabled = true\n}");

        Assert.Equal(MembershipOptions.Wan with { ReconnectTimeout = TimeSpan.FromHours(72) }, read.Options);
        Assert.Empty(read.Changeable);
        Assert.Equal([read.Options], read.Profiles);
        Assert.Contains("no setting changes it", Assert.Single(read.Notes).Text, StringComparison.Ordinal);
    }

    // "nomad config validate" of Nomad 1.11: unexpected keys gossip_lan.
    [Fact]
    public void Nomad_refuses_the_gossip_settings_of_Consul()
    {
        var read = GossipConfiguration.Read(
            "name = \"a\"\nserver {\n  enabled = true\n}\ngossip_lan {\n}", program: ProgramCatalog.Find("nomad"));

        Assert.Contains("Nomad does not start", Assert.Single(
            read.Notes, note => note.Key == "gossip_lan").Text, StringComparison.Ordinal);
    }

    // dskit fixes the probes (kv/memberlist/memberlist_client.go).
    [Fact]
    public void Loki_names_the_settings_of_memberlist_differently()
    {
        var read = GossipConfiguration.Read("""
            memberlist:
              gossip_interval: 1s
              gossip_nodes: 2
              pull_push_interval: 15s
              retransmit_factor: 3
              gossip_to_dead_nodes_time: 20s
            """);

        Assert.Equal(
            MembershipOptions.Lan with
            {
                GossipInterval = TimeSpan.FromSeconds(1),
                GossipNodes = 2,
                SyncInterval = TimeSpan.FromSeconds(15),
                RetransmitMultiplier = 3,
                GossipToTheDeadTime = TimeSpan.FromSeconds(20),
                ProbeInterval = TimeSpan.FromSeconds(5),
                ProbeTimeout = TimeSpan.FromSeconds(2),
                UseStreamPing = false,
                ReconnectInterval = TimeSpan.Zero,
            },
            read.Options);
        Assert.DoesNotContain(read.Changeable, setting => setting.Name == nameof(MembershipOptions.ProbeInterval));
    }

    [Fact]
    public void Alertmanager_takes_its_settings_from_flags()
    {
        var read = GossipConfiguration.Read("--cluster.gossip-interval=100ms --cluster.pushpull-interval=30s "
            + "--cluster.probe-interval=2s --cluster.probe-timeout=1s");

        var options = read.Options;
        Assert.Equal(
            (100, 30_000, 2_000, 1_000),
            (options.GossipInterval.TotalMilliseconds, options.SyncInterval.TotalMilliseconds,
                options.ProbeInterval.TotalMilliseconds, options.ProbeTimeout.TotalMilliseconds));
    }

    [Fact]
    public void Alertmanager_s_resource_of_the_Prometheus_operator_has_two_settings()
    {
        const string text = """
            apiVersion: monitoring.coreos.com/v1
            kind: Alertmanager
            metadata:
              name: main
            spec:
              replicas: 3
              clusterPushpullInterval: 30s

            """;
        var read = GossipConfiguration.Read(text);

        var written = read.Write(read.Options with
        {
            SyncInterval = TimeSpan.FromSeconds(20), GossipInterval = TimeSpan.FromMilliseconds(100),
        });

        Assert.Equal(("alertmanager", 30), (read.Program?.Key, read.Options.SyncInterval.TotalSeconds));
        Assert.Equal(text.Replace("Interval: 30s", "Interval: 20s", StringComparison.Ordinal).Replace(
            "spec:\n", "spec:\n  clusterGossipInterval: 100ms\n", StringComparison.Ordinal), written);
    }

    // cluster.Create: half of the peers, at least 3.
    [Fact]
    public void Alertmanager_gossips_to_half_of_its_peers()
    {
        var peers = string.Concat(Enumerable.Range(0, 10).Select(peer => $" --cluster.peer=10.0.0.{peer}:9094"));

        Assert.Equal(5, GossipConfiguration.Read("alertmanager" + peers).Options.GossipNodes);
        Assert.Equal(3, GossipConfiguration.Read("alertmanager --cluster.peer=a:9094").Options.GossipNodes);
    }

    // Defaults of agent/config/default.go: development mode, and gossip targets of the WAN pool.
    [Fact]
    public void Consul_has_other_defaults_in_development_mode_and_for_the_WAN()
    {
        var development = GossipConfiguration.Read("consul agent -dev -node=a").Options;
        var wan = GossipConfiguration.Read("gossip_wan {\n  probe_interval = \"2s\"\n}", GossipPool.Wan);

        Assert.Equal(TimeSpan.FromMilliseconds(100), development.ProbeTimeout);
        Assert.Equal(3, development.SuspicionMultiplier);
        Assert.Equal(3, wan.Options.GossipNodes);
        Assert.Equal(TimeSpan.FromSeconds(2), wan.Options.ProbeInterval);
        Assert.True(wan.IsValid);
    }

    [Theory]
    [InlineData("{ \"server\": true }", "json")]
    [InlineData("server = true", "hcl")]
    [InlineData("memberlist:\n  gossip_nodes: 2", "yaml")]
    [InlineData("serf agent -node=a", "txt")]
    public void The_result_is_saved_with_the_file_extension_of_its_format(string text, string ending) =>
        Assert.Equal(ending, GossipConfiguration.Read(text).FileEnding);

    [Fact]
    public void Gossip_can_be_turned_off_in_Consul()
    {
        const string text = "gossip_lan {\n  gossip_interval = \"0s\"\n}";
        var read = GossipConfiguration.Read(text);

        Assert.True(read.IsValid);
        Assert.Equal(TimeSpan.Zero, read.Options.GossipInterval);
        Assert.Equal(text, read.Write(read.Options));
        Assert.Equal(text.Replace("0s", "200ms", StringComparison.Ordinal), read.Write(MembershipOptions.Lan));
    }
}
