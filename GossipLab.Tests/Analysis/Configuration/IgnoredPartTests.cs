using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Parts of a text that no member reads decide nothing.</summary>
public sealed class IgnoredPartTests
{
    private const string Gossip = "memberlist:\n  join_members: [a]\n  retransmit_factor: 6\n";

    // Source: pkg/util/cfg/files.go of Loki decodes one document. SnakeYAML, which Cassandra uses, refuses a second.
    [Theory]
    [InlineData($"auth_enabled: false\n---\n{Gossip}", false)]
    [InlineData("cluster_name: a\nendpoint_snitch: Ec2Snitch\n---\nphi_convict_threshold: 12\n", false)]
    [InlineData($"---\nauth_enabled: false\n{Gossip}---\n# nothing more\n", true)]
    public void The_own_file_of_a_program_proves_something_only_with_one_document(string text, bool isProven) =>
        Assert.Equal(isProven, GossipConfiguration.Read(text).Proof.IsGiven);

    [Fact]
    public void A_block_in_a_second_document_is_not_said_to_stop_the_program() => Assert.Contains(
        GossipConfiguration.Read($"auth_enabled: false\n{Gossip}---\n{Gossip}").Notes,
        note => note.Text.Contains("second document"));

    [Fact]
    public void A_key_that_the_items_of_a_volume_leave_out_is_not_judged()
    {
        const string Manifest = """
            kind: ConfigMap
            metadata: {name: redis}
            data:
              redis.conf: |
                cluster-enabled yes
                cluster-node-timeout 3000
              prod.conf: |
                cluster-enabled yes
                cluster-node-timeout 30000
            ---
            kind: Pod
            spec:
              containers:
              - image: redis:7.4
                command: ["redis-server", "/conf/redis.conf"]
                volumeMounts:
                - {name: conf, mountPath: /conf}
              volumes:
              - name: conf
                configMap: {name: redis, items: [{key: prod.conf, path: redis.conf}]}
            """;

        var judged = Assert.Single(GossipConfiguration.Read(Manifest).Groups);

        var alone = GossipConfiguration.Read("cluster-enabled yes\ncluster-node-timeout 30000\n");
        Assert.Equal(alone.Detector!.Node, judged.Detector?.Node);
    }

    [Theory]
    [InlineData("redis/redis-stack-server:7.2.0-v10", false)]
    [InlineData("redis:7.2", true)]
    public void Only_the_image_of_its_own_service_decides_whether_a_variable_is_read(string image, bool isIgnored)
    {
        var compose = $"""
            services:
              node:
                image: {image}
                environment:
                  REDIS_ARGS: --cluster-enabled yes --cluster-node-timeout 30000
              init:
                image: redis:7.2
                command: redis-cli ping
            """;

        var caveats = GossipConfiguration.Read(compose).Detector!.Caveats;

        Assert.Equal(isIgnored, caveats.Any(caveat => caveat.Contains("does not read the variable")));
    }

    [Fact]
    public void A_key_without_a_value_in_braces_is_valid_YAML() => Assert.Equal(6, GossipConfiguration
        .Read($"distributor:\n  receivers: {{otlp: {{protocols: {{grpc: , http: }}}}}}\n{Gossip}")
        .Options.RetransmitMultiplier);

    // Consul 1.7.3 reports 8 for the first.
    [Theory]
    [InlineData("gossip_lan {\n  retransmit_mult = 010\n}\n")]
    [InlineData("auth_enabled: false\nmemberlist:\n  retransmit_factor: 010\n")]
    [InlineData("mimir -memberlist.retransmit-factor=010")]
    public void A_number_with_a_leading_zero_is_not_read_as_a_decimal_one(string text) =>
        Assert.Contains(GossipConfiguration.Read(text).Notes, note => note.Text.Contains("octal"));

    [Fact]
    public void A_line_that_only_reads_the_timeout_cannot_set_another()
    {
        const string Key = "akka.cluster.failure-detector.acceptable-heartbeat-pause";

        var read = GossipConfiguration.Read($"{Key} = 5s\nmy-service.timeout = ${{{Key}}}\n");

        Assert.True(read.CanBeChecked);
        Assert.Contains("akka.actor.provider has to be set to cluster elsewhere", read.Proof.Text);
    }
}
