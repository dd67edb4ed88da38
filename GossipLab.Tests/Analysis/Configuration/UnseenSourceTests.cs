using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A check passes only if no part that was not read can give a member other settings.</summary>
public sealed class UnseenSourceTests
{
    private const string Proven = "proven";
    private const string Unproven = "unproven";
    private const string Refused = "refused";
    private const string Lines = "cluster-enabled yes\n    cluster-node-timeout 15000";
    private const string Json = """{"gossip_lan": {"retransmit_mult": 8}}""";
    private const string Node = "    image: redis:7\n    command: --cluster-enabled yes --cluster-node-timeout 15000\n";
    private const string Nodes = $"services:\n  r1:\n{Node}  r2:\n{Node}  r4:\n{Node}";
    private const string Create = "  init:\n    image: redis:7\n    command: redis-cli --cluster create r1:1 r2:1 ";
    private const string Bitnami = "    image: bitnami/redis-cluster:7.2\n    environment: ['REDIS_NODES=a b']\n";

    private const string Loki = """
        configs:
          main:
            content: |
              auth_enabled: false
              memberlist:
                retransmit_factor: 6
        services:
          loki:
            image: grafana/loki
            command: -config.file=/main
            configs: [main]

        """;

    private const string Alerts = "  alerts:\n    image: prom/alertmanager\n    command: --cluster.probe-interval=3s\n";

    [Theory]
    [InlineData(Loki + Alerts, "loki", "alertmanager")]
    [InlineData($"{Loki}  redis:\n{Node}", "loki", "redis")]
    [InlineData(Nodes + Alerts, "alertmanager", "redis")]
    public void A_second_program_is_named_and_can_be_chosen(string text, string first, string second)
    {
        var note = Assert.Single(GossipConfiguration.Read(text).Unread);

        Assert.Contains(ProgramCatalog.Find(second)!.Title, note.Text);
        Assert.Equal(Unproven, Judge(text));
        Assert.Equal(Proven, Judge(text, first));
        Assert.Equal(Proven, Judge(text, second));
    }

    [Fact]
    public void A_chosen_program_has_its_own_settings_and_a_warning_about_the_other()
    {
        var read = GossipConfiguration.Read(Loki + Alerts, program: ProgramCatalog.Find("alertmanager"));

        Assert.Equal(TimeSpan.FromSeconds(3), read.Options.ProbeInterval);
        Assert.Contains(read.Notes, note => note.Text.Contains("settings of Loki", StringComparison.Ordinal));
    }

    [Fact]
    public void A_timeout_beside_a_second_program_is_undecided()
    {
        var read = GossipConfiguration.Read(Nodes + Alerts, prefersTimeout: true).Detector!;

        Assert.False(read.IsComplete);
        Assert.Contains("settings of Alertmanager", Assert.Single(read.Caveats));
    }

    [Theory]
    [InlineData("/conf", "/site", "/site", "configMap: {name: site}", Unproven)]
    [InlineData("/site", "/conf", "/site", "configMap: {name: site}", Proven)]
    [InlineData("/conf", "/site", "/site", "emptyDir: {}", Proven)]
    [InlineData("/none", "/conf", "/conf/z.json", "secret: {secretName: site}", Unproven)]
    [InlineData("/none", "/conf", "/conf/a.json", "secret: {secretName: site}", Proven)]
    [InlineData("/none", "/conf", "/conf/tls", "secret: {secretName: site}", Proven)]
    public void A_later_file_of_an_agent_must_be_in_the_text(
        string first, string second, string mount, string volume, string expected)
    {
        var keys = $"args: [agent, -config-dir={first}, -config-dir={second}]";

        Assert.Equal(expected, Judge(Map("m.json", Json) + Workload("hashicorp/consul", keys, mount, volume)));
    }

    [Theory]
    [InlineData("command: [sh, -c, 'echo {} > /site/a.json']", Proven)]
    [InlineData("command: [sh, -c, 'exec consul-k8s-control-plane fetch-server-region']", Proven)]
    [InlineData("command: [consul-template, -once]", Unproven)]
    [InlineData("name: render", Unproven)]
    public void An_init_container_can_fill_a_later_folder(string keys, string expected)
    {
        var agent = Workload("hashicorp/consul", "args: [agent, -config-dir=/conf, -config-dir=/site]");
        var init = $"  initContainers:\n  - image: own\n    {keys}\n"
            + "    volumeMounts: [{name: site, mountPath: /site}]\n";

        Assert.Equal(expected, Judge(Map("m.json", Json) + agent + init));
    }

    [Theory]
    [InlineData("redis", "command: [sh, -c, 'redis-server /conf/a.conf $MORE']", Unproven)]
    [InlineData("redis", "args: [/conf/a.conf, --port, '1', $(MORE)]", Unproven)]
    [InlineData("redis", "args: [/conf/a.conf, --cluster-announce-ip, $(IP)]", Proven)]
    [InlineData("redis", "args: [/conf/a.conf]\n    envFrom: [{secretRef: {name: a}}]", Proven)]
    [InlineData("valkey/valkey", "args: [/conf/a.conf]\n    envFrom: [{secretRef: {name: a}}]", Unproven)]
    public void A_variable_must_not_add_flags_after_the_file(string image, string keys, string expected) =>
        Assert.Equal(expected, Judge(Map("a.conf", Lines) + Workload(image, keys)));

    [Theory]
    [InlineData("prod", "prod", Proven)]
    [InlineData("", "prod", Proven)]
    [InlineData("staging", "prod", Unproven)]
    public void A_pod_mounts_only_objects_of_its_namespace(string ofMap, string ofPod, string expected)
    {
        var map = Map("a.conf", Lines).Replace("\ndata:", $"\n  namespace: '{ofMap}'\ndata:");
        var pod = Workload("redis", "args: [/conf/a.conf]");

        Assert.Equal(expected, Judge($"{map}{pod}{pod}metadata:\n  namespace: {ofPod}\n"));
    }

    [Theory]
    [InlineData($"{Nodes}  r3:\n    build: .\n{Create}r3:1\n", Unproven)]
    [InlineData($"{Nodes}  x:\n    image: own\n    hostname: r3\n{Create}--cluster-replicas 1 r3:1\n", Unproven)]
    [InlineData($"{Nodes}{Create}--cluster-yes\n  app:\n    build: .\n", Proven)]
    [InlineData($"services:\n  r1: &node\n{Node}  r2: *node\n  r3:\n    build: .\n{Create}r3:1\n", Unproven)]
    [InlineData("services:\n  a:\n    build: .\n  b:\n    image: prom/alertmanager\n    command: --cluster.peer=a:1\n",
        Unproven)]
    public void A_service_that_is_named_as_a_member_needs_settings_in_the_text(string text, string expected) =>
        Assert.Equal(expected, Judge(text));

    [Theory]
    [InlineData(Nodes, "    volumes: ['cache:/data']\n", Proven)]
    [InlineData($"services:\n  r1: &node\n{Node}  r2: *node\n  r3: *node\n", "", Proven)]
    [InlineData($"services:\n  r1:\n{Node}  r2:\n{Node}", "", Refused)]
    [InlineData(Nodes, "    build: .\n", Refused)]
    [InlineData(Nodes, "    volumes: ['./redis.conf:/redis.conf']\n", Refused)]
    [InlineData(Nodes, $"{Create}cache:1\n", Refused)]
    public void The_official_image_without_arguments_is_no_node(string nodes, string rest, string expected) =>
        Assert.Equal(expected, Judge($"{nodes}  cache:\n    image: redis:7\n{rest}"));

    [Theory]
    [InlineData($"  b:\n{Bitnami}    volumes: ['b:/bitnami/redis/data']\n  app:\n    build: .\n", Proven)]
    [InlineData("  b: *node\n  app:\n    build: .\n", Proven)]
    [InlineData("  b:\n    build: .\n", Unproven)]
    [InlineData($"  b:\n{Bitnami}    env_file: b.env\n", Refused)]
    [InlineData("  b:\n    <<: *node\n    volumes: ['./etc:/opt/bitnami/redis/mounted-etc']\n", Refused)]
    public void The_cluster_image_of_Bitnami_has_the_default_timeout(string services, string expected)
    {
        var text = $"services:\n  a: &node\n{Bitnami}{services}";

        var read = GossipConfiguration.Read(text).Detector!;

        Assert.Equal("15000", read.ValueOf(read.Node));
        Assert.Equal(expected, Judge(text));
    }

    private static string Judge(string text, string? program = null)
    {
        var read = GossipConfiguration.Read(text, program: ProgramCatalog.Find(program));
        Assert.True(read.IsValid || read.Detector is { Error: null });
        if (read.Detector?.IsComplete ?? read.Unread is [])
        {
            return Proven;
        }

        return read.CanBeChecked ? Unproven : Refused;
    }

    private static string Map(string key, string text) =>
        $"kind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  {key}: |\n    {text}\n";

    private static string Workload(string image, string keys, string mount = "/site", string volume = "emptyDir: {}") =>
        $$"""
        ---
        kind: StatefulSet
        spec:
          containers:
          - image: {{image}}
            volumeMounts:
            - {name: conf, mountPath: /conf}
            - {name: site, mountPath: {{mount}} }
            {{keys}}
          volumes:
          - name: conf
            configMap:
              name: settings
          - name: site
            {{volume}}

        """;

    [Theory]
    [InlineData("\"redis:${TAG:-8}\"", "", true)]
    [InlineData("${IMAGE:-redis}:8", "", false)]
    [InlineData("redis:${TAG:-8}", "${MORE:-}", false)]
    public void Only_the_tag_of_an_image_may_depend_on_a_variable(string image, string more, bool isProven)
    {
        var text = $"services:\n  a:\n    image: {image}\n"
            + $"    command: redis-server --cluster-enabled yes --cluster-node-timeout 5000 {more}\n";

        Assert.Equal(isProven, GossipConfiguration.Read(text).Proof.IsGiven);
    }

    [Theory]
    [InlineData("redis-cli --cluster set-timeout a:6379 500", false)]
    [InlineData("[valkey-cli, --cluster, set-timeout, 'a:6379', '500']", false)]
    [InlineData("redis-cli --cluster check a:6379", true)]
    public void Another_service_can_replace_the_timeout(string command, bool canBeChecked)
    {
        var text = $"services:\n  init:\n    image: redis\n    command: {command}\n  a:\n    image: redis\n"
            + "    command: redis-server --cluster-enabled yes --cluster-node-timeout 5000\n";

        Assert.Equal(canBeChecked, GossipConfiguration.Read(text).CanBeChecked);
    }
}
