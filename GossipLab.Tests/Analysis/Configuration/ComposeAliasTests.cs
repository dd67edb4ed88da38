using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A key of a service overrides the one that it merges. Source: yaml.org/type/merge.html.</summary>
public sealed class ComposeAliasTests
{
    private const string Services = "services:\n  a:\n    <<: *node\n  b:\n    <<: *node\n";
    private const string Server = "redis-server --cluster-enabled yes";
    private const string Redis = $"x-node: &node\n  image: redis:8\n  command: >\n    {Server}\n";
    private const string Timeout = "    --cluster-node-timeout 30000\n";
    private const string Peer = "--cluster.peer=a:9094";
    private const string Alertmanager = $"x-node: &node\n  image: prom/alertmanager\n  command: >\n    {Peer}\n";
    private const string Interval = "    --cluster.gossip-interval=300ms\n";
    private const string Hcl = "agent -server '-hcl=gossip_lan { gossip_interval = \"300ms\" }'";
    private const string Consul = $"x-node: &node\n  image: consul\n  command: {Hcl}\n";

    [Theory]
    [InlineData($"{Redis}{Timeout}{Services}")]
    [InlineData($"{Redis}{Timeout}{Services}    ports:\n    - 6379\n  c:\n    <<: [*node]\n    command: redis-cli\n")]
    [InlineData($"{Redis}{Timeout}services:\n  a: {{<<: *node}}\n  b: {{ <<: *node, ports: [\"7001:6379\"] }}\n")]
    [InlineData($"x-run: &run {Server} --cluster-node-timeout 30000\nservices:\n  a:\n    command: *run\n")]
    [InlineData($"x-data: &data\n  target: /data\n{Redis}{Timeout}{Services}    volumes:\n      - *data\n")]
    public void A_timeout_that_all_nodes_inherit_is_read_and_written(string text)
    {
        var read = GossipConfiguration.Read(text).Detector!;

        Assert.True(read.IsComplete);
        Assert.Equal(text.Replace("30000", "40000"), read.Write(ComparedDetector.RedisWith(40)));
    }

    [Theory]
    [InlineData($"{Redis}{Timeout}{Services}    command: {Server}\n")]
    [InlineData($"{Redis}{Timeout}{Services}    command: redis-server /etc/redis.conf\n")]
    [InlineData($"x-node: &node\n  image: redis:8\n{Services}    command: {Server} --cluster-node-timeout 30000\n")]
    [InlineData($"{Redis}{Timeout}services:\n  a:\n    command: {Server}\n")]
    [InlineData($"{Redis}{Timeout}services:\n  a: {{<<: *node}}\n  b: {{<<: *node, command: redis-server}}\n")]
    [InlineData($"services:\n  a:\n    command: {Server} --cluster-node-timeout 30000\n"
        + "  b:\n    extends: a\n    command: redis-server /etc/redis.conf\n")]
    [InlineData($"{Redis}{Timeout}services:\n  a: {{<<: *node}}\n  b:\n    command: {Server}\n")]
    public void A_timeout_that_a_node_does_not_inherit_proves_nothing(string text)
    {
        var read = GossipConfiguration.Read(text).Detector!;

        Assert.False(read.IsComplete);
        Assert.Null(read.Write(ComparedDetector.RedisWith(40)));
    }

    [Theory]
    [InlineData($"{Alertmanager}{Interval}{Services}", true)]
    [InlineData($"{Alertmanager}{Interval}{Services}    command: {Peer}\n", false)]
    [InlineData($"{Consul}{Services}", true)]
    [InlineData($"{Consul}{Services}    command: agent\n", false)]
    public void Gossip_settings_count_only_if_every_member_inherits_them(string text, bool counts)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(counts, read.Unread.Count == 0);
        Assert.Equal(counts, read.Write(read.Options with { GossipInterval = TimeSpan.FromSeconds(1) }) is not null);
    }

    // As Docker Compose 5.5.1 prints a command.
    [Fact]
    public void A_piece_of_configuration_is_read_from_an_item_without_quotes()
    {
        var read = GossipConfiguration.Read("services:\n  a:\n    command:\n      - agent\n"
            + "      - -hcl=gossip_lan { gossip_nodes = 5 }\n    image: consul\n");

        Assert.Empty(read.Unread);
        Assert.Equal(5, read.Options.GossipNodes);
    }

    [Fact]
    public void A_file_is_not_written_if_only_then_a_member_would_differ()
    {
        var redis = GossipConfiguration.Read($"{Redis}{Services}    command: {Server}\n").Detector!;
        var other = GossipConfiguration.Read($"{Alertmanager}{Services}    command: {Peer}\n");

        Assert.Null(redis.Write(ComparedDetector.RedisWith(40)));
        Assert.Null(other.Write(other.Options with { GossipInterval = TimeSpan.FromSeconds(1) }));
    }

    [Fact]
    public void Aliases_are_not_blamed_for_a_doubt_that_the_file_has_without_them()
    {
        const string Text = "services:\n  a: &a\n    image: bitnami/redis-cluster\n    env_file: a.env\n  b: *a\n";

        Assert.Contains("can get one from a file", GossipConfiguration.Read(Text).Detector!.Caveats.First());
    }

    [Fact]
    public void A_file_that_is_too_large_without_its_aliases_proves_nothing()
    {
        var labels = $"  labels:\n    note: {new string('a', 10_000)}\n";
        var services = string.Concat(Enumerable.Range(0, 60).Select(number => $"  n{number}:\n    <<: *node\n"));

        Assert.False(GossipConfiguration.Read($"{Redis}{Timeout}{labels}services:\n{services}").Detector!.IsComplete);
    }

    [Fact]
    public void A_flag_is_added_to_a_command_that_has_one_flag_on_each_line()
    {
        var read = GossipConfiguration.Read("command: >\n  redis-server\n  --cluster-enabled yes\n").Detector!;

        Assert.Equal(
            "command: >\n  redis-server\n  --cluster-node-timeout 40000 --cluster-enabled yes\n",
            read.Write(ComparedDetector.RedisWith(40)));
    }
}
