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
}
