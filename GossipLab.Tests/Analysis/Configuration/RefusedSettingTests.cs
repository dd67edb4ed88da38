using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Settings that their reader refuses, or never gets, do not pass and are not written.</summary>
public sealed class RefusedSettingTests
{
    private const string Resource = "kind: Alertmanager\nspec:\n  clusterGossipInterval: ";

    // Source: the pattern of the type GoDuration in the resources of the Prometheus operator.
    [Fact]
    public void A_resource_of_the_operator_gets_a_duration_without_a_fraction()
    {
        var read = GossipConfiguration.Read($"{Resource}1m\n");

        var written = read.Write(read.Options with { GossipInterval = TimeSpan.FromSeconds(7.5) });

        Assert.Equal($"{Resource}7500ms\n", written);
    }

    [Theory]
    [InlineData("0.5s", false)]
    [InlineData("500000us", false)]
    [InlineData("1s500ms", true)]
    public void The_operator_takes_only_whole_numbers(string value, bool isValid) =>
        Assert.Equal(isValid, GossipConfiguration.Read($"{Resource}{value}\n").IsValid);

    // Alertmanager 0.25.0 ends with "cannot be repeated" and "unknown long flag".
    [Theory]
    [InlineData("--cluster.probe-interval=1s --cluster.probe-interval=2s", false)]
    [InlineData("--cluster.probe-intervall=2s", false)]
    [InlineData("--cluster.peer=b:9094 --cluster.peer-timeout=15s --cluster.tcp-timeout=5s", true)]
    public void Alertmanager_does_not_start_with_a_repeated_or_misspelled_flag(string flags, bool isValid) =>
        Assert.Equal(isValid, GossipConfiguration.Read($"alertmanager --cluster.peer=a:9094 {flags}").IsValid);

    [Theory]
    [InlineData("command: [\"--cluster.listen-address\", \"\", \"--cluster.probe-interval=2s\"]")]
    [InlineData("command:\n- --cluster.probe-interval=2s\n- --cluster.listen-address\n- \"\"")]
    public void An_empty_item_of_a_list_turns_the_cluster_of_Alertmanager_off(string text) =>
        Assert.Contains(GossipConfiguration.Read(text).Unread, note => note.Text.Contains("turns the cluster off"));

    [Theory]
    [InlineData("-f", true)]
    [InlineData("-i", false)]
    [InlineData("--no-clobber", false)]
    [InlineData("--update=none", false)]
    public void A_copy_that_keeps_an_old_file_proves_nothing(string option, bool isProven)
    {
        var text = $$"""
            services:
              r1:
                image: redis:7
                command: [sh, -c, "cp {{option}} /conf/redis.conf /data/redis.conf; redis-server /data/redis.conf"]
                configs: [{source: rc, target: /conf/redis.conf}]
                volumes: [d:/data]
            configs:
              rc:
                content: |
                  cluster-enabled yes
                  cluster-node-timeout 3000
            """;

        Assert.Equal(isProven, GossipConfiguration.Read(text).Proof.IsGiven);
    }

    [Theory]
    [InlineData("  paused: false\n", true)]
    [InlineData("  paused: true\n", false)]
    [InlineData("  replicas: 1\n", false)]
    [InlineData("  replicas: 1\n  forceEnableClusterMode: true\n", true)]
    [InlineData("---\nkind: Alertmanager\nspec:\n  replicas: 3\n", false)]
    public void Only_one_resource_that_forms_a_cluster_and_is_not_paused_can_be_checked(string rest, bool can) =>
        Assert.Equal(can, GossipConfiguration.Read($"{Resource}200ms\n{rest}").CanBeChecked);

    // Source: the files run.sh in bitnami/containers, and its pull requests 78628 and 80655.
    [Theory]
    [InlineData("bitnami/valkey-cluster:8.1", "VALKEY", true)]
    [InlineData("bitnami/valkey-cluster:8.1", "REDIS", false)]
    [InlineData("bitnamilegacy/valkey-cluster:8.1", "REDIS", false)]
    [InlineData("bitnami/valkey-cluster:8.0.0", "VALKEY", false)]
    [InlineData("bitnami/redis-cluster:7.4.0", "REDIS", false)]
    [InlineData("bitnami/redis-cluster:7.4.3", "REDIS", true)]
    public void A_recent_image_of_Bitnami_reads_only_its_own_variable(string image, string prefix, bool isRead)
    {
        var text = $"services:\n  a:\n    image: {image}\n    environment:\n"
            + $"      {prefix}_EXTRA_FLAGS: --cluster-node-timeout 30000\n";

        Assert.Equal(isRead, GossipConfiguration.Read(text).Detector?.IsComplete);
    }

    // Consul 1.7.3 ends with "Unknown extra arguments".
    [Theory]
    [InlineData("-ui=true", true)]
    [InlineData("-ui true", false)]
    public void A_separate_boolean_keeps_the_agent_from_its_file(string flag, bool canBeChecked)
    {
        var text = $$$"""
            services:
              c1:
                image: hashicorp/consul:1.17
                command: agent -server {{{flag}}} -config-file=/etc/c.json
                configs: [{source: c, target: /etc/c.json}]
            configs:
              c:
                content: |
                  {"gossip_lan":{"retransmit_mult":2}}
            """;

        Assert.Equal(canBeChecked, GossipConfiguration.Read(text).CanBeChecked);
    }

    [Theory]
    [InlineData("log.level: debug", true)]
    [InlineData("config.file: /other.yaml", false)]
    public void Values_prove_nothing_if_a_component_reads_another_file(string flag, bool isProven) => Assert.Equal(
        isProven,
        GossipConfiguration.Read("mimir:\n  structuredConfig:\n    memberlist:\n      retransmit_factor: 8\n"
            + $"ingester:\n  extraArgs:\n    {flag}\n").Proof.IsGiven);

    // Source: docker-entrypoint.sh of Consul's image.
    [Theory]
    [InlineData("", true)]
    [InlineData("    tmpfs: [/consul/config]\n", false)]
    public void A_read_only_container_cannot_save_the_variable_of_Consul(string mount, bool isReadOnly)
    {
        var text = "services:\n  a:\n    image: hashicorp/consul:1.17\n    command: agent -server\n    environment:\n"
            + $"      CONSUL_LOCAL_CONFIG: '{{\"gossip_lan\":{{}}}}'\n    read_only: true\n{mount}";

        Assert.Equal(isReadOnly, GossipConfiguration.Read(text).Unread.Any(note => note.Text.Contains("read-only")));
    }
}
