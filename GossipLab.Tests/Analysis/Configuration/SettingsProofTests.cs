using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Web.Features.Tune;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>
/// A text passes only with a proof that its settings are in effect. In none of these texts does a known sign speak
/// against them, so only the proof decides.
/// </summary>
public sealed class SettingsProofTests
{
    private const string Timeout = "cluster-node-timeout 15000";
    private const string Flags = $"--cluster-enabled yes --{Timeout}";
    private const string Lines = $"cluster-enabled yes\n    {Timeout}";
    private const string Json = """{"gossip_lan": {"retransmit_mult": 8}}""";
    private const string Block = "memberlist: {gossip_nodes: 7}";
    private const string Node = $"services:\n  a:\n    image: redis:7\n    command: {Flags}\n";
    private const string Valkey = $"services:\n  a:\n    image: valkey/valkey\n    command: {Flags}\n";
    private const string Alerts = "  alerts:\n    image: quay.io/prometheus/alertmanager\n    command: --cluster.peer=";
    private const string Shell = "command: [sh, -c]\n    args:\n    - |\n      ";
    private const string Agent = "args: [agent, -config-dir=/conf]";
    private const string Other = "  - image: own\n    volumeMounts: [{name: site, mountPath: /site}]\n";

    private const string Consul = "services:\n  a:\n    image: hashicorp/consul\n    command: agent -server\n"
        + $"    environment:\n      CONSUL_LOCAL_CONFIG: '{Json}'\n";

    [Fact]
    public void Each_example_of_the_page_has_a_proof() =>
        Assert.All(TunePreset.All, preset => Assert.True(ProofOf(preset.Text).IsGiven, preset.Name));

    [Theory]
    [InlineData($"# A node\r\nport 6379\r\nsave \"\"\r\ninclude base.conf\r\ncluster-enabled yes\r\n{Timeout}\r\n")]
    [InlineData("bind_addr = \"{{ GetPrivateIP }}\"\ngossip_lan {\n  gossip_nodes = 4\n}\n")]
    [InlineData($"server:\n  http_listen_port: 3100\n{Block}\n")]
    [InlineData("seed_provider:\n- class_name: a\n  parameters:\n  - seeds: b\nphi_convict_threshold: 12\n")]
    [InlineData("---\nnum_tokens: 16\nphi_convict_threshold: 12\n...\n")]
    [InlineData("// A node\nakka {\n  cluster.seed-nodes = [\n    \"akka://a@b:1\",\n  ]\n}\n")]
    [InlineData("""{"services": {"name": "web"}, "gossip_lan": {"gossip_nodes": 4}}""")]
    [InlineData("[unified_alerting]\nha_gossip_interval = 1s\n")]
    public void The_pass_of_a_file_of_the_program_is_about_that_file(string text)
    {
        var proof = ProofOf(text);

        Assert.True(proof.IsGiven, proof.Text);
        Assert.Contains("own file", proof.Text);
    }

    [Theory]
    [InlineData($"/usr/bin/redis-server /etc/redis.conf \\\n  {Flags}\n")]
    [InlineData($"redis-server {Flags}\nredis-cli --cluster create a:1 b:1 c:1\n")]
    [InlineData("--cluster.peer=a:1\n--cluster.probe-interval=3s\n")]
    [InlineData("consul agent -server -hcl='gossip_lan { probe_interval = \"2s\" }'")]
    [InlineData("loki -target=all -memberlist.gossip-nodes=7")]
    [InlineData("serf agent -profile=wan -config-file=a.json")]
    public void A_plain_command_line_has_a_proof(string text) => Assert.Contains("This is about", ProofOf(text).Text);

    [Theory]
    [InlineData($"cat > /tmp/unused.conf <<EOF\ncluster-enabled yes\n{Timeout}\nEOF\nsystemctl start redis\n")]
    [InlineData($"echo '\ncluster-enabled yes\n{Timeout}\n' > /tmp/unused.conf\n")]
    [InlineData($"echo redis-server {Flags}")]
    [InlineData($"docker run own/store {Flags}")]
    [InlineData($"UNUSED=\"{Flags}\"\nsystemctl start redis\n")]
    [InlineData($"[Service]\nExecStartPre=/bin/echo {Flags}\nExecStart=/usr/bin/start\n")]
    [InlineData($"- hosts: none\n  tasks:\n  - copy:\n      dest: /tmp/a\n      content: |\n        {Json}\n")]
    [InlineData("locals {\n  unused = jsonencode({ gossip_lan = { gossip_nodes = 4 } })\n}\n")]
    [InlineData("unused:\n  gossip_lan:\n    gossip_nodes: 4\n")]
    [InlineData($"cluster-enabled yes\n{Timeout}\n${{MORE}}\n")]
    [InlineData($"cluster-enabled yes\n{Timeout}\n{{% include 'more.j2' %}}\n")]
    [InlineData("akka.cluster.failure-detector.threshold = 8\nakka.cluster.failure-detector.threshold = ${?PHI}\n")]
    [InlineData("alertmanager --cluster.probe-interval=3s $MORE")]
    [InlineData($"redis-server {Flags} --include /etc/more.conf")]
    [InlineData($"kind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a.conf: |\n    {Lines}\n")]
    public void A_text_that_another_tool_runs_or_renders_has_no_proof(string text) =>
        Assert.Contains(". Check ", ProofOf(text).Text);

    [Theory]
    [InlineData($"config:\n  {Block}\ningester:\n  replicas: 6\n", "cortex")]
    [InlineData($"loki:\n  structuredConfig:\n    {Block}\n", "loki or loki-distributed")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  extraMemberlistConfig: {gossip_nodes: 7}\n", "loki")]
    [InlineData("deploymentMode: Distributed\nglobal:\n  extraArgs: [-memberlist.gossip-nodes=7]\n", "loki")]
    [InlineData($"traces:\n  otlp: true\n{Block}\n", "tempo-distributed")]
    [InlineData($"server:\n  extraConfig: |\n    {Json}\n", "consul")]
    [InlineData("cluster:\n  nodes: 6\nredis:\n  command: []\n  configmap: \"\"\n", "redis-cluster of Bitnami")]
    [InlineData("alertmanager:\n  alertmanagerSpec:\n    clusterGossipInterval: 1s\n", "kube-prometheus-stack")]
    public void The_pass_of_values_names_their_chart(string text, string chart) =>
        Assert.EndsWith($"values of the chart {chart}.", ProofOf(text).Text);

    [Theory]
    [InlineData($"{Block}\n")]
    [InlineData($"image:\n  tag: 3.5.0\n{Block}\n")]
    [InlineData($"config:\n  {Block}\n")]
    [InlineData($"anything:\n  {Block}\n")]
    [InlineData($"tempo:\n  reportingEnabled: false\n{Block}\n")]
    [InlineData($"loki:\n  structuredConfig:\n    {Block}\nwrite:\n  extraArgs: [-config.file=/other.yaml]\n")]
    [InlineData($"deploymentMode: Distributed\nunknown: |\n  auth_enabled: false\n  {Block}\n")]
    [InlineData($"redis:\n  configmap: |\n    {Timeout}\n")]
    [InlineData($"cluster:\n  nodes: 6\nredis:\n  extraEnvVarsCM: more\n  configmap: |\n    {Timeout}\n")]
    [InlineData($"cluster:\n  nodes: 6\nredis:\n  configmap: |\n    {Timeout}\n  extraVolumeMounts:\n"
        + "    - name: own\n      mountPath: /opt/bitnami/redis/mounted-etc\n")]
    [InlineData($"deploymentMode: SimpleScalable\nloki:\n  structuredConfig:\n    {Block}\nwrite:\n"
        + "  extraVolumeMounts: [{name: own, mountPath: /etc/loki/config/config.yaml}]\n")]
    [InlineData("alertmanagerSpec:\n  clusterGossipInterval: 1s\n")]
    [InlineData("replicaCount: 3\nphi_convict_threshold: 12\n")]
    public void Values_that_a_chart_can_ignore_have_no_proof(string text) =>
        Assert.EndsWith("heck the output of helm template.", ProofOf(text).Text);

    [Theory]
    [InlineData($"{Block}\n", true)]
    [InlineData($"image:\n  tag: 3.5.0\n{Block}\n", false)]
    public void Naming_the_program_makes_a_block_alone_its_file(string text, bool isGiven) =>
        Assert.Equal(isGiven, ProofOf(text, "loki").IsGiven);

    [Theory]
    [InlineData("", true)]
    [InlineData("  additionalArgs:\n  - name: cluster.label\n", false)]
    public void A_resource_of_an_operator_has_a_proof_without_further_arguments(string more, bool isGiven) =>
        Assert.Equal(isGiven, ProofOf($"kind: Alertmanager\nspec:\n  clusterGossipInterval: 1s\n{more}").IsGiven);

    [Theory]
    [InlineData($"{Node}    env_file: a.env\n  app:\n    build: .\n", "a")]
    [InlineData($"{Node}  metrics:\n    image: oliver006/redis_exporter\n    command: --redis.addr=a\n", "a")]
    [InlineData($"{Node}  cache:\n    image: redis\n    command: --maxmemory 1gb\n", "a")]
    [InlineData($"{Node}  init:\n    image: redis\n    command: sh -c 'sleep 1 && redis-cli ping'\n", "a")]
    [InlineData($"services:\n  a: &a\n    image: redis\n    command: {Flags}\n  b: *a\n", "a, the service b")]
    [InlineData($"services:\n  a:\n    image: redis\n    command: /unseen.conf {Flags}\n", "a")]
    [InlineData($"services:\n  a:\n    image: own\n    entrypoint: redis-server {Flags}\n", "a")]
    [InlineData($"services:\n  a:\n    image: valkey/valkey\n    environment: [VALKEY_EXTRA_FLAGS={Flags}]\n", "a")]
    [InlineData("services:\n  a:\n    image: bitnami/redis-cluster\n", "a")]
    [InlineData($"services:\n{Alerts}a:1\n", "alerts")]
    [InlineData(Consul, "a")]
    public void The_pass_of_a_compose_file_names_its_members(string text, string names) =>
        Assert.StartsWith($"This is about the service {names}, as", ProofOf(text).Text);

    [Theory]
    [InlineData($"services:\n  a:\n    image: own\n    command: {Flags}\n", "entrypoint")]
    [InlineData($"{Node}    build: .\n", "entrypoint")]
    [InlineData($"{Node}  b:\n    image: bitnami/redis\n    volumes: ['./a:/opt/bitnami/redis/etc']\n", "can read")]
    [InlineData($"{Valkey}    env_file: a.env\n", "variable")]
    [InlineData($"{Valkey}    environment: [VALKEY_EXTRA_FLAGS]\n", "variable")]
    [InlineData($"services:\n  a:\n    image: redis\n    command: {Flags} ${{MORE:-}}\n", "variable")]
    [InlineData($"services:\n  a:\n    image: redis\n    command: /own.sh redis-server {Flags}\n", "script")]
    [InlineData($"{Consul}{Alerts}a:1\n", "also starts")]
    public void A_service_that_is_not_followed_to_its_settings_has_no_proof(string text, string reason)
    {
        var proof = ProofOf(text);

        Assert.False(proof.IsGiven);
        Assert.Contains(reason, proof.Text);
    }

    [Theory]
    [InlineData("args: [/conf/a.conf]", true)]
    [InlineData("args: [/conf/a.conf]\n    lifecycle: {preStop: {sleep: 5}}", true)]
    [InlineData($"{Shell}cp /conf/a.conf /a.conf; echo \"bind $IP\" >> /a.conf; exec redis-server /a.conf", true)]
    [InlineData($"{Shell}cp /conf/a.conf /a.conf; echo \"$MORE\" >> /a.conf; exec redis-server /a.conf", false)]
    [InlineData($"{Shell}cp /conf/a.conf /a.conf; sed -i /timeout/d /a.conf; exec redis-server /a.conf", false)]
    [InlineData($"{Shell}cp /conf/a.conf /a.conf; render /a.conf; exec redis-server /a.conf", false)]
    [InlineData($"{Shell}F=/b.conf; [ $A ] && F=/conf/a.conf; exec redis-server $F", false)]
    [InlineData("command: [/other.sh, redis-server, /conf/a.conf]", false)]
    public void Each_command_of_a_container_must_be_known(string keys, bool isGiven) =>
        Assert.Equal(isGiven, ProofOf(Map("a.conf", Lines) + Workload("redis", keys)).IsGiven);

    [Fact]
    public void A_workload_that_does_not_mount_the_settings_prevents_the_proof()
    {
        const string Second = "---\nkind: StatefulSet\nspec:\n  containers:\n  - image: bitnami/redis-cluster\n";
        var map = Map("a.conf", Lines.Replace("15000", "30000"));

        var proof = ProofOf(map + Workload("redis", "args: [/conf/a.conf]") + Second);

        Assert.StartsWith("In the container at line 27, the program starts without the settings", proof.Text);
    }

    [Theory]
    [InlineData(Agent, "emptyDir: {}", "", true)]
    [InlineData("args: [agent, -config-dir=/site, -config-dir=/conf]", "configMap: {name: site}", "", false)]
    [InlineData("args: [agent, -config-dir=/conf, -config-dir=/site]", "emptyDir: {}", "", true)]
    [InlineData("args: [agent, -config-dir=/conf, -config-dir=/site]", "emptyDir: {}", Other, false)]
    [InlineData($"{Agent}\n    envFrom: [{{secretRef: {{name: a}}}}]", "emptyDir: {}", "", false)]
    [InlineData(Agent, "emptyDir: {}", Other, true)]
    [InlineData("args:\n    - agent\n    - -config-dir=/conf\n    - -dev", "emptyDir: {}", "", false)]
    public void All_that_configures_an_agent_must_be_read(string keys, string volume, string sidecar, bool isGiven)
    {
        var pod = Workload("hashicorp/consul", keys, volume).Replace("  volumes:", $"{sidecar}  volumes:");

        Assert.Equal(isGiven, ProofOf(Map("m.json", Json) + pod).IsGiven);
    }

    [Theory]
    [InlineData("/conf/a.yaml", true)]
    [InlineData("/site/a.yaml,/conf/a.yaml", false)]
    public void Of_a_list_of_files_the_program_can_prefer_another(string paths, bool isGiven) => Assert.Equal(
        isGiven, ProofOf(Map("a.yaml", Block) + Workload("grafana/loki", $"args: ['-config.file={paths}']")).IsGiven);

    [Fact]
    public void A_variable_that_names_a_file_does_not_prove_that_the_program_reads_it()
    {
        var pod = Workload("shop", "env: [{name: UNUSED, value: /conf}]");

        Assert.False(ProofOf(Map("a.conf", "akka.cluster.failure-detector.threshold = 9") + pod).IsGiven);
    }

    [Fact]
    public void A_command_line_of_Serf_without_a_profile_leaves_it_to_its_file() =>
        Assert.False(GossipConfiguration.Read("serf agent -config-file=a.json").CanBeChecked);

    [Fact]
    public void With_several_groups_the_members_are_named_for_all_answers() => Assert.StartsWith(
        "The 2 answers together are about the service a, the service b,",
        ProofOf($"{Node}  b:\n    image: redis:7\n    command: {Flags}0\n").Text);

    [Fact]
    public void A_pass_says_that_other_keys_were_not_validated() =>
        Assert.EndsWith("were not validated.", ProofOf(Json).Scope);

    [Theory]
    [InlineData("|-", "cp /conf/a /data/a; echo port 1 >> /data/a", true)]
    [InlineData("|2-", "cp /conf/a /data/a; echo port 1 >> /data/a", true)]
    [InlineData("|-", "cat /conf/a /conf/b > /data/a", true)]
    [InlineData("|-", "cat /conf/a /conf/b > /data/b; cat /data/b > /data/a", true)]
    [InlineData("|-", @"cp /conf/a /data/a; echo -e '\nport 1' >> /data/a", true)]
    [InlineData("|", "cp /conf/a /data/a; echo -n port 1 >> /data/a; echo hz 9 >> /data/a", true)]
    [InlineData("|", "printf 'port 1' > /data/a; cat /conf/a >> /data/a", true)]
    [InlineData("|", "cp /conf/a /data/a; echo port 1 >> /data/a; echo hz 9 >> /data/a", false)]
    [InlineData("|", @"printf 'port %s\n' 1 > /data/a; cat /conf/a >> /data/a", false)]
    [InlineData("|-", "cp /conf/a /data/a; echo >> /data/a; echo port 1 >> /data/a", false)]
    [InlineData("|-", @"cp /conf/a /data/a; printf '\nport 1' >> /data/a", false)]
    [InlineData("|-", "cat /conf/b /conf/a > /data/a", false)]
    public void A_file_with_joined_lines_neither_passes_nor_is_written(string header, string script, bool isJoined)
    {
        var map = Map("a", $"{Lines}\n  b: |\n    port 1").Replace("a: |", $"a: {header}");
        var read = DetectorOf(map + Workload("redis:7", $"{Shell}{script}; exec redis-server /data/a"));

        var written = read.Write(read.Timeout.With(read.Node, TimeSpan.FromSeconds(30)));

        Assert.Equal(isJoined, read.Caveats.Any(caveat => caveat.Contains("two lines become one")));
        Assert.Equal((isJoined, isJoined), (!read.Proof.IsGiven, written is null));
    }

    [Theory]
    [InlineData("|-", true)]
    [InlineData("|", false)]
    public void A_timeout_is_not_added_to_a_line_that_a_command_continues(string header, bool isJoined)
    {
        var read = DetectorOf($$"""
            services:
              a: &node
                image: redis:7
                command: sh -c 'cp /rc /data/a; echo port 1 >> /data/a; exec redis-server /data/a'
                configs: [rc]
              b: *node
            configs:
              rc:
                content: {{header}}
                  cluster-enabled yes
                  # The end

            """);

        Assert.Equal(isJoined, read.Write(read.Timeout.With(read.Node, TimeSpan.FromSeconds(30))) is null);
    }

    [Theory]
    [InlineData("no", false)]
    [InlineData("yes", true)]
    public void A_flag_after_the_file_decides_the_cluster_mode(string mode, bool isGiven)
    {
        var pod = Workload("redis:7", $"args: [/conf/a.conf, --cluster-enabled, '{mode}']");

        Assert.Equal(isGiven, ProofOf(Map("a.conf", Lines) + pod).IsGiven);
    }

    [Theory]
    [InlineData("b", false)]
    [InlineData("c", true)]
    public void A_service_that_is_named_as_a_member_must_turn_the_cluster_on(string named, bool isGiven)
    {
        var outside = $"  b:\n    image: redis:7\n    command: redis-server --{Timeout}\n";
        var creation = $"  init:\n    image: redis:7\n    command: redis-cli --cluster create a:1 {named}:1\n";

        Assert.Equal(isGiven, ProofOf(Node + outside + creation).IsGiven);
    }

    [Theory]
    [InlineData("""CONSUL_LOCAL_CONFIG='{"gossip_lan":{"gossip_nodes":4}}'""", true)]
    [InlineData("""CONSUL_LOCAL_CONFIG={"gossip_lan":{"gossip_nodes":4}}""", false)]
    [InlineData("""'CONSUL_LOCAL_CONFIG={"gossip_lan":{"gossip_nodes":4}}'""", false)]
    public void An_item_of_a_list_keeps_the_quotes_around_a_value(string item, bool isRefused)
    {
        var read = GossipConfiguration.Read(Consul.Replace($"CONSUL_LOCAL_CONFIG: '{Json}'", $"- {item}"));

        Assert.Equal(isRefused, read.Unread.Any(note => note.Text.Contains("keeps its quotes")));
        Assert.Equal(isRefused, !read.CanBeChecked);
    }

    [Theory]
    [InlineData("\"", false)]
    [InlineData("", true)]
    public void Flags_in_a_variable_must_not_keep_quotes(string quote, bool isGiven)
    {
        var variable = $"    environment:\n    - VALKEY_EXTRA_FLAGS={quote}{Flags}{quote}\n";

        Assert.Equal(isGiven, DetectorOf($"services:\n  a:\n    image: valkey/valkey\n{variable}").Proof.IsGiven);
    }

    // Sources: run.sh and entrypoint.sh in bitnami/containers, and docker-entrypoint.sh in valkey-io/valkey-container.
    [Theory]
    [InlineData("bitnami/redis-cluster", "REDIS", "redis-server --cluster-enabled yes", false)]
    [InlineData("bitnami/redis-cluster", "REDIS", "/opt/bitnami/scripts/redis-cluster/run.sh", true)]
    [InlineData("valkey/valkey", "VALKEY", "sh -c 'exec valkey-server --cluster-enabled yes'", false)]
    [InlineData("valkey/valkey", "VALKEY", "valkey-server --cluster-enabled yes", true)]
    public void Flags_in_a_variable_count_only_if_the_command_gets_them(
        string image, string prefix, string command, bool isGiven)
    {
        var text = $"services:\n  a:\n    image: {image}\n    command: {command}\n    environment:\n"
            + $"      {prefix}_EXTRA_FLAGS: --cluster-node-timeout 5000\n";

        var proof = DetectorOf(text).Proof;

        Assert.Equal(isGiven, proof.IsGiven);
        Assert.Equal(isGiven, !proof.Text.Contains("does not get the flags in its variable"));
    }

    // Source: values.yaml of the chart "tempo" in grafana/helm-charts.
    [Fact]
    public void Values_of_the_single_binary_of_Tempo_do_not_pass_as_those_of_the_distributed_chart() => Assert.False(
        ProofOf($"tempoQuery:\n  enabled: false\ntempo:\n  structuredConfig:\n    {Block}\n").IsGiven);

    [Fact]
    public void A_piece_of_HCL_without_quotes_is_refused_with_the_remedy()
    {
        const string Agents = "services:\n  a:\n    image: hashicorp/consul\n    command: agent -server -hcl=";

        var read = GossipConfiguration.Read(Agents + "gossip_lan{retransmit_mult=4}\n");

        Assert.Contains("Put the value in quotes", Assert.Single(read.Unread).Text);
        Assert.True(ProofOf(Agents + "'gossip_lan{retransmit_mult=4}'\n").IsGiven);
    }

    private static DetectorConfiguration DetectorOf(string text) =>
        Assert.IsType<DetectorConfiguration>(GossipConfiguration.Read(text).Detector);

    private static SettingsProof ProofOf(string text, string? program = null)
    {
        var read = GossipConfiguration.Read(text, program: ProgramCatalog.Find(program));
        Assert.True(read.IsValid || read.Detector is { Error: null });
        Assert.Empty(read.Unread);
        Assert.True(read.Detector?.IsComplete ?? true, string.Concat(read.Detector?.Caveats ?? []));
        return read.Proof;
    }

    private static string Map(string key, string text) =>
        $"kind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  {key}: |\n    {text}\n";

    private static string Workload(string image, string keys, string volume = "emptyDir: {}") => $$"""
        ---
        kind: StatefulSet
        spec:
          containers:
          - image: {{image}}
            volumeMounts:
            - {name: conf, mountPath: /conf}
            - {name: site, mountPath: /site}
            {{keys}}
          volumes:
          - name: conf
            configMap:
              name: settings
          - name: site
            {{volume}}

        """;
}
