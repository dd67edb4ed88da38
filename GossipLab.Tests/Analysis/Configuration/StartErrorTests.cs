using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs.Consul;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>
/// Mistakes in the judged settings with which a program does not start. Source: Redis 8.8.0, Valkey 9.1.0, the command
/// "consul validate", and the syntax of YAML.
/// </summary>
public sealed class StartErrorTests
{
    private const string On = "cluster-enabled yes\n";
    private const string Server = "redis-server --cluster-enabled yes";
    private const string Hcl = "gossip_lan { gossip_nodes = 4 }";
    private const string Json = """{"gossip_lan": {"gossip_nodes": 4}}""";
    private const string Service = $"    image: redis\n    command: {Server}\n";
    private const string Workload = "kind: StatefulSet\nspec:\n  template:\n    spec:\n      containers:\n"
        + "      - image: redis\n        command: [redis-server, --cluster-enabled, 'yes']\n";

    [Theory]
    [InlineData($"{On}cluster-node-timeout 20000 ms\n", "line 2: cluster-node-timeout takes one whole number")]
    [InlineData($"{On}cluster-node-timeout 5s\ncluster-node-timeout 5000\n", "line 2")]
    [InlineData("cluster-enabled true\r\ncluster-node-timeout 20000\r\n", "line 1: cluster-enabled takes yes or no")]
    [InlineData("redis-server --cluster-enabled true --cluster-node-timeout 5000", "takes yes or no")]
    [InlineData($"{On}cluster_node_timeout 20000\n", "Write cluster-node-timeout")]
    [InlineData($"{On}cluster-node-timout 20000\n", "Write cluster-node-timeout")]
    [InlineData("cluster-enable yes\ncluster-node-timeout 20000\n", "Write cluster-enabled")]
    [InlineData($"{Server} --cluster-timeout 20000", "Write cluster-node-timeout")]
    [InlineData("num_tokens: 16\nphi_convict_threshold:13\n", "line 2")]
    [InlineData("num_tokens: 16\nphi_convict_threshold: 13 s\n", "line 2")]
    [InlineData("num_tokens: 16\nphi_convict_treshold: 13\n", "line 2")]
    [InlineData($"{On}replicaof redis-server 6379\n", "line 2: replicaof")]
    [InlineData($"SLAVEOF a 6379\npidfile redis-server.pid\n{On}", "line 1: replicaof")]
    [InlineData($"{Server} --replicaof a 6379", "line 1: replicaof")]
    [InlineData("akka.cluster.failure-detector.acceptable-heartbeat-pause = 30 sec", "write one of ms, s, m")]
    [InlineData("akka.cluster.failure-detector.acceptable-heartbeat-pause = 30S", "in lower case")]
    [InlineData($"{On}cluster-node-timeout 5s\n", "without a unit")]
    public void A_miswritten_setting_is_an_error(string text, string error) =>
        Assert.Contains(error, GossipConfiguration.Read(text).Detector?.Error);

    [Theory]
    [InlineData($"{On}cluster-manual-failover-timeout 5000\n# cluster-node-timout 5000\n")]
    [InlineData("cluster-enabled \"YES\"\r\ncluster-node-timeout 5000 \r\n")]
    [InlineData($"{Server}\nredis-cli --cluster rebalance a:1 --cluster-timeout 20000\n")]
    [InlineData("phi_convict_threshold: 13 # For a cloud\r\nnum_tokens: 16\r\n")]
    [InlineData($"{On}replicaof a 6379\nreplicaof no one\n# replicaof a 6379\n")]
    [InlineData($"{Server}\nredis-server --replicaof a 6379\n")]
    public void A_similar_text_that_starts_is_none(string text) =>
        Assert.True(GossipConfiguration.Read(text).Detector is { Error: null });

    [Theory]
    [InlineData("a.json", Hcl, false)]
    [InlineData("a.hcl", Hcl, true)]
    [InlineData("a.hcl", Json, true)]
    public void An_agent_does_not_read_HCL_from_a_file_for_JSON(string name, string content, bool starts)
    {
        var compose = "services:\n  a:\n    image: hashicorp/consul\n    command: agent -server\n    configs:\n"
            + $"      - source: a\n        target: /consul/config/{name}\nconfigs:\n  a:\n    content: |\n"
            + $"      {content}\n";

        Assert.Equal(starts, GossipConfiguration.Read(compose).CanBeChecked);
        Assert.Equal(starts, GossipConfiguration.Read(content).FindNameError(name) is null);
        Assert.Equal(starts, ConsulFolder.Merge([(name, content)], out _) is not null);
    }

    [Theory]
    [InlineData("memberlist:\n  bind_port: 1\nmemberlist:\n  gossip_nodes: 4\n", 3)]
    [InlineData("memberlist:\n  gossip_nodes: 2\n  gossip_nodes: 4\n", 3)]
    [InlineData("memberlist:\n  bind_port: 1\n  bind_port: 1\n", 3)]
    [InlineData("loki -memberlist.gossip-nodes=2 -memberlist.gossip-nodes=4", null)]
    public void A_key_of_dskit_must_not_be_repeated_but_a_flag_may(string text, int? line) => Assert.Equal(
        line, GossipConfiguration.Read(text).Notes.SingleOrDefault(n => n.Kind == ConfigurationNoteKind.Error)?.Line);

    [Fact]
    public void A_flag_for_a_primary_beside_the_file_of_a_cluster_leaves_no_proof()
    {
        const string Compose = "services:\n  a:\n    image: redis\n    command: redis-server /a.conf --replicaof b 1\n"
            + $"    configs:\n      - source: a\n        target: /a.conf\nconfigs:\n  a:\n    content: |\n      {On}";

        Assert.Contains("replicaof", GossipConfiguration.Read(Compose).Proof.Text);
    }

    [Theory]
    [InlineData("--requirepass", false)]
    [InlineData("--appendonly", false)]
    [InlineData("--requirepass \"\"", true)]
    [InlineData("--save", true)]
    public void A_flag_of_Redis_without_a_value_takes_the_next_flag(string flag, bool starts)
    {
        var command = $"{Server} {flag} --cluster-node-timeout 5000\n";
        var compose = $"services:\n  a:\n    image: redis\n    command: {command}";

        Assert.Equal(starts, GossipConfiguration.Read(compose).CanBeChecked);
        Assert.Equal(starts, GossipConfiguration.Read(command).Proof.IsGiven);
    }

    [Theory]
    [InlineData("akka.cluster.seed-nodes = [\n  \"pekko://s@a:1\"\n]", false)]
    [InlineData("akka.actor.provider = \"org.apache.pekko.cluster.ClusterActorRefProvider\"", false)]
    [InlineData("pekko.cluster.seed-nodes = [\"akka://s@a:1\"]", false)]
    [InlineData("pekko.cluster.seed-nodes = [\"akka://s@a:1\"]\npekko.remote.protocol-name = akka", true)]
    [InlineData("akka.cluster.seed-nodes = [\"akka://s@pekko:1\"]", true)]
    public void The_seeds_and_the_provider_must_be_for_the_program_of_the_keys(string text, bool canBeChecked) =>
        Assert.Equal(canBeChecked, GossipConfiguration.Read(text).CanBeChecked);

    [Theory]
    [InlineData("akka {\n  a = 1\n", "Line 1 is not valid HOCON: { is not closed.")]
    [InlineData("akka.a = 1\n}\n", "Line 2 is not valid HOCON: } has no opening bracket.")]
    [InlineData("akka {\n  a = [1\n}\n", "Line 3 is not valid HOCON: } has no opening bracket.")]
    [InlineData("/*\nakka.a = 1\n*/\n", "Line 1 is not valid HOCON: /* begins no comment. Write # before each line.")]
    [InlineData("akka { # {\n  \"/*\" = \"[\" // ]\n  b = ${a} {\n    c = [{}]\n  }\n}\n", null)]
    public void HOCON_has_paired_brackets_and_no_block_comments(string text, string? error) =>
        Assert.Equal(error, GossipConfiguration.Read(text).Detector?.Error);

    [Theory]
    [InlineData("\"akka.cluster.failure-detector.acceptable-heartbeat-pause\" = 9s", "3 s")]
    [InlineData("akka.\"cluster.failure-detector\" { acceptable-heartbeat-pause = 9s }", "3 s")]
    [InlineData("\"akka\".\"cluster\".failure-detector { \"acceptable-heartbeat-pause\" = 9s }", "9 s")]
    public void A_quoted_key_with_dots_is_no_path(string line, string pause)
    {
        var read = GossipConfiguration.Read($"akka.actor.provider = cluster\n{line}\n").Detector;

        Assert.Equal(pause, read?.ValueOf(read.Node));
    }

    [Theory]
    [InlineData("consul:0.9.4", false)]
    [InlineData("library/consul:1.1", false)]
    [InlineData("hashicorp/consul:1.2.1", false)]
    [InlineData("consul:${TAG:-1.0.7}", false)]
    [InlineData("consul:1.2.2", true)]
    [InlineData("consul:1.2", true)]
    [InlineData("hashicorp/consul:1.10.1", true)]
    public void An_old_agent_has_no_gossip_settings(string image, bool hasSettings)
    {
        var read = GossipConfiguration.Read($"services:\n  a:\n    image: {image}\n    command: agent -server\n"
            + $"    environment:\n      CONSUL_LOCAL_CONFIG: '{Json}'\n");

        Assert.Equal(hasSettings, read.CanBeChecked);
        Assert.Equal(hasSettings, read.Write(read.Options with { GossipNodes = 5 }) is not null);
    }

    [Theory]
    [InlineData("'yes'", "'5000'", true)]
    [InlineData("'yes'", "5000", false)]
    [InlineData("yes", "'5000'", false)]
    public void The_arguments_of_a_pod_must_be_strings(string mode, string timeout, bool starts)
    {
        const string Pod = "kind: Pod\nspec:\n  containers:\n  - image: redis\n    command:";
        string[] words = ["redis-server", "--cluster-enabled", mode, "--cluster-node-timeout", timeout];
        string[] lists = [$" [{string.Join(", ", words)}]", string.Concat(words.Select(word => $"\n    - {word}"))];

        Assert.All(lists, list => Assert.Equal(starts, GossipConfiguration.Read($"{Pod}{list}\n").Proof.IsGiven));
    }

    [Theory]
    [InlineData($"services:\n  a:\n{Service}    scale: 0\n", false)]
    [InlineData($"services:\n  a:\n{Service}    deploy:\n      replicas: 0\n  b:\n    image: nginx\n", false)]
    [InlineData($"services:\n  a:\n{Service}    scale: 0\n  b:\n{Service}", true)]
    [InlineData($"{Workload}  replicas: 0\n", false)]
    [InlineData($"{Workload}  replicas: 0\n---\n{Workload}  replicas: 3\n", true)]
    public void Not_all_members_may_be_scaled_to_zero(string text, bool starts)
    {
        var proof = GossipConfiguration.Read(text).Proof;

        Assert.Equal((starts, !starts), (proof.IsGiven, proof.Text.Contains("scaled to 0", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("--requirepass", false)]
    [InlineData("--requirepass \"\"", true)]
    [InlineData("--requirepass $SECRET", true)]
    [InlineData("--save", true)]
    [InlineData("--bind", true)]
    public void The_last_flag_of_Redis_needs_its_value_too(string flag, bool starts)
    {
        const string Compose = "services:\n  a:\n    image: redis\n    command: ";
        var withFile = $"{Compose}redis-server /a.conf {flag}\n"
            + $"    configs:\n      - source: a\n        target: /a.conf\nconfigs:\n  a:\n    content: |\n      {On}";

        Assert.Equal(starts, GossipConfiguration.Read($"{Compose}{Server} {flag}\n").CanBeChecked);
        Assert.Equal(starts, GossipConfiguration.Read($"{Server} {flag}\n").Proof.IsGiven);
        Assert.Equal(starts, GossipConfiguration.Read(withFile).Proof.IsGiven);
    }
}
