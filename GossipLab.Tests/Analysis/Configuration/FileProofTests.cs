using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>In a text with containers, a file counts only if the text shows that the program reads it.</summary>
public sealed class FileProofTests
{
    private const string Proven = "proven";
    private const string Unproven = "unproven";
    private const string Refused = "refused";
    private const string Lines = "cluster-enabled yes\ncluster-node-timeout 30000";
    private const string Json = """{"gossip_lan": {"retransmit_mult": 8}}""";
    private const string Node = "args: [/conf/redis.conf]";
    private const string Shell = "command: [sh, -c]\nargs:\n- |\n  ";

    private static readonly string Redis = Key("redis.conf", Lines);

    [Theory]
    [InlineData("mirror.example/library/redis:7", Node, Proven)]
    [InlineData("own/store", "command: [redis-server, /conf/redis.conf]", Proven)]
    [InlineData("own/store", "args: [/etc/redis.conf]", Unproven)]
    [InlineData("own/store", "", Unproven)]
    [InlineData("redis", "command: [/other.sh, redis-server, /conf/redis.conf]", Proven)]
    [InlineData("redis", "command: [/other.sh, redis-server, /etc/redis.conf]", Unproven)]
    [InlineData("redis", "command: [/other.sh]", Unproven)]
    [InlineData("redis", "args: [/data/redis.conf]", Unproven)]
    [InlineData("redis", "args: [--include, /conf/redis.conf]", Proven)]
    [InlineData("redis", "args: [/conf/redis.conf, --include, /data/more.conf]", Unproven)]
    [InlineData("redis", "args: [/etc/redis.conf]", Refused)]
    public void The_arguments_must_name_the_mounted_path(string image, string keys, string expected) =>
        Assert.Equal(expected, Judge(Map(Redis) + Workload(image, keys)));

    [Theory]
    [InlineData("exec \"$@\"", Proven)]
    [InlineData("FILE=/conf/redis.conf\nexec redis-server \"$FILE\" --bind $IP", Proven)]
    [InlineData("cd /conf && exec redis-server redis.conf", Proven)]
    [InlineData("cp /conf/redis.conf /data/\nredis-server /data/redis.conf", Proven)]
    [InlineData("cp /conf/redis.conf /a.conf\necho \"bind $IP\" >> /a.conf\nredis-server /a.conf", Proven)]
    [InlineData("cat /conf/redis.conf | envsubst > /a.conf 2>/log\nredis-server /a.conf", Proven)]
    [InlineData("sed \"s/IP/$IP/\" /conf/redis.conf > /a.conf\nredis-server /a.conf", Proven)]
    [InlineData("exec redis-server /etc/redis.conf", Unproven)]
    [InlineData("exec redis-server \"$FILE\"", Unproven)]
    [InlineData("cp /conf/redis.conf /a.conf\nredis-server /b.conf", Unproven)]
    [InlineData("redis-server /a.conf &\ncp /conf/redis.conf /a.conf", Unproven)]
    [InlineData("cp /conf/redis.conf /a.conf\ncp /b.conf /a.conf\nredis-server /a.conf", Unproven)]
    [InlineData("cp /conf/redis.conf /a.conf\nrender >> /a.conf\nredis-server /a.conf", Unproven)]
    [InlineData("test -f /data/a.conf || cp /conf/redis.conf /data/a.conf\nredis-server /data/a.conf", Unproven)]
    [InlineData("/conf/start.sh", Unproven)]
    public void A_script_in_the_text_is_followed(string script, string expected) => Assert.Equal(expected, Judge(
        Map(Redis + Key("start.sh", script))
        + Workload("redis", "command: [/conf/start.sh, redis-server, /conf/redis.conf]")));

    [Theory]
    [InlineData("/data/redis.conf", Proven)]
    [InlineData("/data/other.conf", Unproven)]
    [InlineData("/tmp/redis.conf", Unproven)]
    public void A_copy_of_another_container_counts_on_a_shared_volume(string target, string expected)
    {
        var init = $"  initContainers:\n  - image: busybox\n    command: [cp, /in/redis.conf, {target}]\n"
            + "    volumeMounts: [{name: conf, mountPath: /in}, {name: data, mountPath: /data}]\n";

        Assert.Equal(expected, Judge(Map(Redis) + Workload("redis", "args: [/data/redis.conf]") + init));
    }

    [Theory]
    [InlineData("/a.conf", Proven)]
    [InlineData("/b.conf", Unproven)]
    public void A_here_document_counts_at_the_path_that_gets_it(string path, string expected)
    {
        var script = $"mkdir /logs\ncat > /a.conf <<EOF\n{Lines}\nbind $IP\nEOF\nexec redis-server {path}";

        Assert.Equal(expected, Judge(Workload("redis", Shell + script.Replace("\n", "\n  "))));
    }

    [Theory]
    [InlineData("include /conf/redis.conf", Proven)]
    [InlineData("include /data/more.conf\ninclude /conf/redis.conf", Proven)]
    [InlineData("include /conf/redis.conf\ninclude /data/more.conf", Unproven)]
    [InlineData("include /etc/redis.conf", Unproven)]
    [InlineData("include /conf/main.conf", Unproven)]
    public void An_include_counts_if_it_leads_to_the_settings(string main, string expected) => Assert.Equal(
        expected, Judge(Map(Redis + Key("main.conf", main)) + Workload("redis", "args: [/conf/main.conf]")));

    [Theory]
    [InlineData("args: [/conf/cache.conf]", "maxmemory 1gb", Proven)]
    [InlineData("args: [/conf/cache.conf]", "cluster-enabled no", Proven)]
    [InlineData("args: [--maxmemory, 1gb]", "save 60 1", Proven)]
    [InlineData("command: [redis-sentinel, /conf/cache.conf]", "port 26379", Proven)]
    [InlineData("args: [/conf/cache.conf, --cluster-enabled, 'yes']", "maxmemory 1gb", Refused)]
    [InlineData("command: [sh, -c, redis-server, /conf/redis.conf]", "maxmemory 1gb", Refused)]
    [InlineData("args: [/conf/cache.conf]", "include /data/more.conf", Unproven)]
    [InlineData("args: [/conf/cache.conf, $(MORE)]", "maxmemory 1gb", Refused)]
    public void A_server_outside_of_the_cluster_needs_no_timeout(string keys, string cache, string expected)
    {
        var text = Map(Redis + Key("cache.conf", cache)) + Workload("redis", Node) + Workload("redis", keys);

        Assert.Equal(expected, Judge(text));
        Assert.Single(GossipConfiguration.Read(text).Groups);
    }

    [Fact]
    public void A_key_that_no_node_reads_is_neither_judged_nor_changed()
    {
        var text = Map(Key("old.conf", "cluster-node-timeout 2000") + Redis) + Workload("redis", Node);

        var read = Assert.Single(GossipConfiguration.Read(text).Groups).Detector!;

        Assert.Contains(read.Notes, note => note.Contains("reads the file at line 6", StringComparison.Ordinal));
        Assert.Equal(text.Replace("30000", "40000"), read.Write(ComparedDetector.RedisWith(40)));
    }

    [Fact]
    public void A_key_that_no_member_on_memberlist_reads_is_neither_judged_nor_changed()
    {
        var keys = Key("old.yaml", "memberlist:\n  gossip_nodes: 1") + Key("a.yaml", "memberlist:\n  gossip_nodes: 4");
        var text = Map(keys) + Workload("grafana/loki", "args: [-config.file=/conf/a.yaml]");

        var read = Assert.Single(GossipConfiguration.Read(text).Groups);

        Assert.Equal(text.Replace("nodes: 4", "nodes: 5"), read.Write(read.Options with { GossipNodes = 5 }));
    }

    [Fact]
    public void A_key_that_another_branch_chooses_is_judged()
    {
        const string Script = "if [ $A ]; then F=old; else F=redis; fi; redis-server /conf/$F.conf";
        var text = Map(Key("old.conf", "cluster-node-timeout 2000") + Redis) + Workload("redis", Shell + Script);

        Assert.Equal(2, GossipConfiguration.Read(text).Groups.Count);
    }

    [Theory]
    [InlineData("oliver006/redis_exporter", "args: [--redis.addr=a]", Proven)]
    [InlineData("redis", "command: [sh, -c, 'redis-cli ping']", Proven)]
    [InlineData("redis", "command: [/second.sh]", Unproven)]
    public void A_sidecar_needs_no_settings(string image, string keys, string expected)
    {
        var pod = Workload("redis", Node).Replace("containers:\n", $"containers:\n  - image: {image}\n    {keys}\n");

        Assert.Equal(expected, Judge(Map(Redis) + pod));
    }

    [Theory]
    [InlineData("name: conf\n    configMap", "name: &name conf\n    configMap")]
    [InlineData("  volumes:", "  {{- include \"more\" . }}\n  volumes:")]
    [InlineData("      name: settings", "      name: other\nmetadata:\n  name: settings")]
    public void Containers_that_cannot_be_followed_prove_nothing(string part, string replacement) =>
        Assert.Equal(Unproven, Judge(Map(Redis) + Workload("redis", Node).Replace(part, replacement)));

    [Theory]
    [InlineData(100, Proven)]
    [InlineData(101, Unproven)]
    public void At_most_100_containers_are_followed(int count, string expected) =>
        Assert.Equal(expected, Judge(Map(Redis) + string.Concat(Enumerable.Repeat(Workload("redis", Node), count))));

    [Theory]
    [InlineData(500, 1, Proven)]
    [InlineData(501, 1, Unproven)]
    [InlineData(2, 300_000, Unproven)]
    public void The_files_of_a_container_are_limited_in_number_and_length(int count, int length, string expected)
    {
        var keys = Enumerable.Range(1, count - 1).Select(number => Key($"{number}", new string('a', length)));
        var workload = Workload("redis", $"{Shell}cat /conf/1 /conf/1; redis-server /conf/redis.conf");

        Assert.Equal(expected, Judge(Map(Redis + string.Concat(keys)) + workload));
    }

    [Theory]
    [InlineData(1_000, Proven)]
    [InlineData(1_100, Unproven)]
    public void The_length_of_a_path_is_limited(int length, string expected) => Assert.Equal(
        expected, Judge(Map(Redis) + Workload("redis", Node).Replace("/conf", $"/{new string('a', length)}")));

    [Fact]
    public void The_scripts_of_the_chart_of_Bitnami_read_its_default_file()
    {
        const string Etc = "/opt/bitnami/redis/etc";
        const string Script = $"""
            if ! [[ -f {Etc}/redis.conf ]]; then
                cp {Etc}/redis-default.conf {Etc}/redis.conf
              fi
              index=($(echo "$POD_NAME" | tr "-" "\n"))
              /opt/bitnami/scripts/redis-cluster/entrypoint.sh /opt/bitnami/scripts/redis-cluster/run.sh
            """;
        var pod = Workload("docker.io/bitnami/redis-cluster:7.4", Shell + Script).Replace("/data}", $"{Etc}/}}")
            .Replace("/conf}", $"{Etc}/redis-default.conf, subPath: redis.conf}}");

        Assert.Equal(Proven, Judge(Map(Redis) + pod));
    }

    [Theory]
    [InlineData("a.hcl", "server {\n  enabled = true\n}", "hashicorp/nomad", "args: [agent, -config=/conf]", Proven)]
    [InlineData("a.hcl", "server {\n  enabled = true\n}", "hashicorp/nomad", "args: [agent, -config=/a]", Unproven)]
    [InlineData("a.conf", "akka.cluster.failure-detector.threshold = 9", "shop", "", Unproven)]
    [InlineData("a.conf", "akka.cluster.failure-detector.threshold = 9", "shop",
        "env: [{name: JAVA_OPTS, value: -Dconfig.file=/conf/a.conf}]", Proven)]
    [InlineData("cassandra.yaml", "phi_convict_threshold: 12", "cassandra:5", "", Unproven)]
    [InlineData("cassandra.yaml", "phi_convict_threshold: 12", "cassandra:5",
        $"{Shell}cp /conf/* /etc/cassandra; cassandra -f", Proven)]
    public void Another_program_reads_the_paths_that_its_container_names(
        string name, string file, string image, string keys, string expected) =>
        Assert.Equal(expected, Judge(Map(Key(name, file)) + Workload(image, keys)));

    [Theory]
    [InlineData("consul", "agent -config-dir /consul/config", "/consul/data", Proven)]
    [InlineData("consul", "consul agent -config-dir=/consul/config/", "/consul/data", Proven)]
    [InlineData("consul", "agent -config-dir /consul/config", "/consul", Refused)]
    [InlineData("consul", "agent -config-dir /etc/consul.d", "/consul/data", Refused)]
    [InlineData("own/consul", "agent", "/consul/data", Unproven)]
    public void The_variable_of_Consul_counts_if_its_folder_has_no_other_file(
        string image, string command, string volume, string expected)
    {
        var service = $"    image: {image}\n    command: {command}\n    volumes: ['a:{volume}']\n"
            + $"    environment:\n      CONSUL_LOCAL_CONFIG: '{Json}'\n";

        Assert.Equal(expected, Judge($"services:\n  a:\n{service}"));
        Assert.Equal(expected, Judge($"services:\n  a: &agent\n{service}  b:\n    <<: *agent\n"));
    }

    [Theory]
    [InlineData("/conf", Proven)]
    [InlineData("/other", Unproven)]
    public void A_service_with_an_alias_needs_the_same_proof(string path, string expected) => Assert.Equal(
        expected, Judge($"services:\n  a: &node\n    image: own\n    command: redis-server {path}\n"
            + "    configs: [conf]\n  b:\n    <<: *node\nconfigs:\n  conf:\n    content: |\n"
            + "      cluster-node-timeout 30000\n"));

    private static string Judge(string text)
    {
        var read = GossipConfiguration.Read(text);
        Assert.True(read.IsValid || read.Detector is { Error: null });
        if (read.Detector?.IsComplete ?? read.Unread is [])
        {
            return Proven;
        }

        return read.CanBeChecked ? Unproven : Refused;
    }

    private static string Key(string name, string text) => $"  {name}: |\n    {text.Replace("\n", "\n    ")}\n";

    private static string Map(string keys) => $"kind: ConfigMap\nmetadata:\n  name: settings\ndata:\n{keys}";

    private static string Workload(string image, string keys) => $$"""
        ---
        kind: StatefulSet
        spec:
          containers:
          - image: {{image}}
            volumeMounts:
            - {name: conf, mountPath: /conf}
            - {name: data, mountPath: /data}
            {{keys.Replace("\n", "\n    ")}}
          volumes:
          - name: conf
            configMap:
              name: settings

        """;
}
