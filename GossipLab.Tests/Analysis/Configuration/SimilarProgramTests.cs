using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A text that only resembles the configuration of a program that gossips is not written.</summary>
public sealed class SimilarProgramTests
{
    private const string Shared = "datacenter = \"dc1\"\nbind_addr = \"0.0.0.0\"\n";

    // Nomad 1.11.3 refuses a file with gossip_lan.
    [Theory]
    [InlineData($"{Shared}data_dir = \"/opt/nomad\"\n")]
    [InlineData($"{Shared}ports {{ http = 4646 }}\n")]
    public void The_usual_folder_or_port_of_Nomad_tells_its_file_from_that_of_Consul(string text) =>
        Assert.Equal("Nomad", GossipConfiguration.Read(text).Program?.Title);

    [Theory]
    [InlineData(Shared, false)]
    [InlineData("ui = true\nlog_level = \"info\"\nlistener \"tcp\" { address = \"0.0.0.0:8200\" }\n", false)]
    [InlineData($"{Shared}server = true\n", true)]
    [InlineData($"{Shared}data_dir = \"/opt/consul\"\n", true)]
    [InlineData($"{Shared}gossip_lan {{ suspicion_mult = 5 }}\n", true)]
    public void A_file_is_written_for_Consul_only_if_something_in_it_shows_that_program(string text, bool isConsuls) =>
        Assert.Equal(isConsuls, GossipConfiguration.Read(text).Unread.Count == 0);

    [Fact]
    public void Naming_the_program_settles_whose_file_it_is()
    {
        var consul = ProgramCatalog.Configurable.Single(program => program.Title == "Consul");

        Assert.Empty(GossipConfiguration.Read(Shared, program: consul).Unread);
    }

    // Source: cmd/tempo/app/config.go of Tempo 3.0.
    [Theory]
    [InlineData("tempo -memberlist.retransmit-factor=8")]
    [InlineData("/app -memberlist.host-port=a:7946")]
    [InlineData("services:\n  a:\n    image: grafana/tempo:2.4.0\n    command: -memberlist.bind-port=7946\n")]
    public void Tempo_has_no_flags_for_the_timing_of_gossip(string text) =>
        Assert.Contains(GossipConfiguration.Read(text).Unread, note => note.Text.StartsWith("Tempo has no flags"));

    // Source: setupClustering in Grafana's multiorg_alertmanager.go.
    [Theory]
    [InlineData("ha_peers = a:9094\nha_redis_address = redis:6379", false)]
    [InlineData("ha_peers =", false)]
    [InlineData("ha_peers = a:9094\nenabled = false", false)]
    [InlineData("ha_peers = a:9094\nha_redis_address =", true)]
    public void Grafana_gossips_only_with_peers_and_without_Redis(string lines, bool gossips) =>
        Assert.Equal(gossips, GossipConfiguration.Read($"[unified_alerting]\n{lines}\n").CanBeChecked);

    [Theory]
    [InlineData("cluster-node-timeout\n3000\ncluster-node-timeout\n30000\n")]
    [InlineData("1) \"cluster-node-timeout\"\n2) \"3000\"\n1) \"cluster-node-timeout\"\n2) \"30000\"\n")]
    public void The_replies_of_several_nodes_are_judged_one_by_one(string text) =>
        Assert.Equal(2, GossipConfiguration.Read(text).Groups.Count);

    [Theory]
    [InlineData("[unified_alerting]\n;ha_peers =\nha_gossip_interval = 1s\n", "Without ha_peers")]
    [InlineData("kind: Alertmanager\nspec:\n  clusterGossipInterval: 1s\n", "A single replica")]
    public void A_pass_says_first_that_the_text_alone_forms_no_cluster(string text, string assumption) =>
        Assert.StartsWith(assumption, GossipConfiguration.Read(text).Proof.Text);

    [Fact]
    public void A_file_of_Nomad_with_a_gossip_block_does_not_pass() => Assert.False(GossipConfiguration
        .Read("server {\n  enabled = true\n}\ngossip_lan {\n}", program: ProgramCatalog.Find("nomad")).CanBeChecked);
}
