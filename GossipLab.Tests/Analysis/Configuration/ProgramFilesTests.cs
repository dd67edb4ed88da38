using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

public sealed class ProgramFilesTests
{
    private const string Json = """{"gossip_lan": {"retransmit_mult": 8}}""";
    private const string Redis = "redis.conf: |\n    cluster-node-timeout 30000\n  start.sh: exec";
    private const string Loki = "loki.yaml: |\n    memberlist:\n      retransmit_factor: 10";
    private const string Data = "- {name: data, mountPath: /data}\n";

    [Theory]
    [InlineData("hashicorp/consul:1.15", "agent -server", true)]
    [InlineData("hashicorp/consul:1.15", "consul agent -server", false)]
    [InlineData("consul", "sh -c 'sleep 5; consul agent -bind $$IP'", false)]
    [InlineData("consul", "consul agent -server $MORE", false)]
    [InlineData("consul", "sh -c 'docker-entrypoint.sh agent'", true)]
    [InlineData("own/consul", "consul agent -server", false)]
    public void The_variable_of_Consul_counts_only_if_its_file_is_read(string image, string command, bool counts)
    {
        var read = GossipConfiguration.Read($"services:\n  a:\n    image: {image}\n    command: {command}\n"
            + $"    environment:\n      CONSUL_LOCAL_CONFIG: '{Json}'\n");

        Assert.Equal(counts, read.Unread is []);
        Assert.Equal(counts, read.Write(read.Options with { GossipNodes = 5 }) is not null);
    }

    [Theory]
    [InlineData("a.json", "/consul/config/", "args: [agent]", true)]
    [InlineData("a.json", "/consul/config", "command: [consul, agent]", false)]
    [InlineData("a.json", "/consul/config/more", "args: [agent]", false)]
    [InlineData("a.json", "/conf", "args: [agent]", false)]
    [InlineData("a.json", "/conf", "args: [agent, -config-dir, /conf/]", true)]
    [InlineData("a.conf", "/conf", "args: [agent, -config-dir=/conf]", false)]
    [InlineData("a.conf", "/conf", "args: [agent, -config-dir=/conf, -config-format=json]", true)]
    [InlineData("a.conf", "/consul/config/a.json, subPath: a.conf", "args: [agent]", true)]
    public void A_file_of_Consul_counts_only_if_it_is_read(string key, string path, string keys, bool counts) =>
        Assert.Equal(counts, Counts(Pod($"{key}: |\n    {Json}", "consul:1.15", path, keys)));

    [Theory]
    [InlineData("redis:7", "/conf", "", false)]
    [InlineData("redis:7", "/conf", "args: [/conf/redis.conf]", true)]
    [InlineData("redis:7", "/conf", "args: [./redis.conf]\nworkingDir: /conf", true)]
    [InlineData("redis:7", "/conf", "command: [sh, -c]\nargs: [redis-server, /conf/redis.conf]", false)]
    [InlineData("redis:7", "/conf", "command: [redis-server, --port, '1', /conf/redis.conf]", false)]
    [InlineData("redis:7", "/conf", "command: [sh, -c, 'cp /conf/* /a; redis-server /a/redis.conf']", true)]
    [InlineData("redis:7", "/conf", "command: [/conf/start.sh, redis-server, /a/redis.conf]", false)]
    [InlineData("own/redis", "/conf", "", false)]
    [InlineData("bitnami/redis-cluster", "/conf", "", false)]
    [InlineData("bitnami/redis-cluster", "/opt/bitnami/redis/mounted-etc", "", true)]
    public void A_file_of_Redis_counts_only_if_it_is_read(string image, string path, string keys, bool counts) =>
        Assert.Equal(counts, Counts(Pod(Redis, image, path, keys)));

    [Theory]
    [InlineData("/conf/loki.yaml", "", true)]
    [InlineData("/etc/loki/local-config.yaml", "", false)]
    [InlineData("$(FILE)", "", false)]
    [InlineData("/conf/a.yaml", "      items: [{key: loki.yaml, path: a.yaml}]", true)]
    [InlineData("/conf/loki.yaml", "      items: [{key: loki.yaml, path: a.yaml}]", false)]
    [InlineData("/data/loki.yaml", "", false)]
    [InlineData("/data/loki.yaml", "  initContainers:\n  - volumeMounts: [{name: conf, mountPath: /a}]", false)]
    public void A_file_of_Loki_counts_only_if_it_is_read(string path, string rest, bool counts) =>
        Assert.Equal(counts, Counts(Pod(Loki, "grafana/loki", "/conf", $"{Data}args: ['-config.file={path}']") + rest));

    [Theory]
    [InlineData(100, 100, false)]
    [InlineData(101, 1, true)]
    [InlineData(1, 101, true)]
    public void A_container_with_more_than_100_mounts_or_paths_is_a_doubt(int mounts, int paths, bool canBeChecked)
    {
        var keys = string.Concat(Enumerable.Repeat(Data, mounts - 1))
            + $"args: ['-config.file={string.Join(',', Enumerable.Range(0, paths))}']";

        var read = GossipConfiguration.Read(Pod(Loki, "grafana/loki", "/conf", keys));

        Assert.NotEmpty(read.Unread);
        Assert.Equal(canBeChecked, read.CanBeChecked);
    }

    [Theory]
    [InlineData(GossipPool.Lan, "gossip_lan", false)]
    [InlineData(GossipPool.Wan, "gossip_wan", true)]
    public void A_client_needs_only_the_settings_of_the_LAN_pool(GossipPool pool, string block, bool counts)
    {
        var data = $"server.hcl: |\n    {block} {{ retransmit_mult = 8 }}\n  client.hcl: |\n    server = false";
        var text = Pod(data, "consul", "/conf", "args: [agent, -config-file=/conf/client.hcl]");

        Assert.Equal(counts, GossipConfiguration.Read(text, pool).Unread is []);
    }

    [Fact]
    public void A_label_is_not_taken_for_the_name_of_a_ConfigMap() =>
        Assert.False(Counts(Pod(Redis, "redis", "/conf", "").Replace("metadata:", "metadata:\n  labels: {name: a}")));

    private static bool Counts(string text)
    {
        var read = GossipConfiguration.Read(text);
        Assert.True(read.IsValid || read.Detector is not null);
        return read.Detector?.IsComplete ?? read.Unread is [];
    }

    private static string Pod(string data, string image, string path, string keys) => $$"""
        kind: ConfigMap
        metadata:
          name: settings
        data:
          {{data}}
        ---
        kind: Pod
        spec:
          containers:
          - image: {{image}}
            volumeMounts:
            - name: conf
              mountPath: {{path.Replace(", ", "\n      ")}}
            {{keys.Replace("\n", "\n    ")}}
          volumes:
          - name: conf
            configMap:
              name: settings

        """;
}
