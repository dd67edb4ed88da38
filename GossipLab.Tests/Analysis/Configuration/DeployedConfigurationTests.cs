using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Configurations in the forms in which they are deployed.</summary>
public sealed class DeployedConfigurationTests
{
    [Theory]
    [InlineData("l1-loki-chart-values.yaml", "loki", 750, 5, 30)]
    [InlineData("l2-operator-chart-values.yaml", "alertmanager", 600, 3, 45)]
    [InlineData("l3-extra-args-map.yaml", "alertmanager", 600, 3, 60)]
    [InlineData("l4-tempo-chart-values.yaml", "tempo", 1_000, 2, 30)]
    [InlineData("l5-loki.jsonnet", "loki", 750, 5, 30)]
    [InlineData("l6-grafana.ini", "alertmanager", 600, 3, 45)]
    [InlineData("l7-consul-compose.yml", "consul", 200, 3, 30)]
    public void The_settings_are_found(string file, string program, int gossipMs, int nodes, int syncSeconds)
    {
        var read = GossipConfiguration.Read(Repository.Read("GossipLab.Tests", "Assets", "configurations", file));

        Assert.True(read.IsValid, string.Join('\n', read.Notes));
        Assert.Equal((program, gossipMs, nodes, syncSeconds), (read.Program?.Key,
            (int)read.Options.GossipInterval.TotalMilliseconds, read.Options.GossipNodes,
            (int)read.Options.SyncInterval.TotalSeconds));
    }

    [Theory]
    [InlineData("loki:\n  extraMemberlistConfig:\n    gossip_nodes: 5\n", "    gossip_interval: 300ms\n")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  auth_enabled: false\n", "extraMemberlistConfig:\n")]
    [InlineData("alertmanagerSpec:\n  clusterGossipInterval: \"\"\n", "clusterGossipInterval: \"300ms\"")]
    [InlineData("extraArgs:\n  memberlist.gossip-nodes: 4\n  log.level: info\n", "memberlist.gossip-interval: 300ms")]
    [InlineData("{ _config+:: { memberlist+: { gossip_nodes: 4, } } }", "gossip_interval: \"300ms\",")]
    [InlineData("[server]\n; a = b\n[unified_alerting]\nha_peers = a:9094\n", "]\nha_gossip_interval = 300ms\n")]
    [InlineData("grafana.ini:\n  unified_alerting:\n    ha_peers: a:9094\n", "    ha_gossip_interval: 300ms\n")]
    [InlineData("mimir:\n  structuredConfig:\n    limits: {}\n", "    memberlist:\n      gossip_interval: 300ms\n")]
    public void New_settings_are_written_in_the_form_of_the_file(string text, string written)
    {
        var read = GossipConfiguration.Read(text);

        var changed = read.Write(read.Options with { GossipInterval = TimeSpan.FromMilliseconds(300) });

        Assert.Contains(written, changed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("memberlist:\n  cluster_label: a\n")]
    [InlineData("ingester:\n  replicas: 3\n")]
    public void The_caller_can_say_whose_file_it_is(string text)
    {
        var read = GossipConfiguration.Read(text, program: ProgramCatalog.Find("tempo"));

        Assert.Equal(("tempo", 2), (read.Program?.Key, read.Options.GossipNodes));
        Assert.Contains(
            "gossip_nodes: 3", read.Write(read.Options with { GossipNodes = 3 }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("advertise_addr = \"127.0.0.1\"", DeploymentRiskKind.LoopbackAddress)]
    [InlineData("alertmanager --cluster.advertise-address=localhost:9094", DeploymentRiskKind.LoopbackAddress)]
    [InlineData("docker run -p 8301:8301 hashicorp/consul:1.20 agent", DeploymentRiskKind.TcpOnly)]
    [InlineData("image: consul\ncommand: agent\nports:\n  - \"10.0.0.1:8301:8301\"", DeploymentRiskKind.TcpOnly)]
    [InlineData("args: [--cluster.peer=a]\nports:\n  - containerPort: 9094", DeploymentRiskKind.TcpOnly)]
    [InlineData("docker run -p 8301:8301 -p 8301:8301/udp consul agent", null)]
    [InlineData("args: [--cluster.peer=a]\nports:\n  - containerPort: 9094\n    protocol: UDP", null)]
    [InlineData("docker run -p 7946:7946 loki -memberlist.join=a", null)]
    [InlineData("# advertise_addr = \"127.0.0.1\"\nretry_join = [\"10.0.0.1:8301\"]", null)]
    public void Mistakes_that_make_members_unreachable_are_warnings(string text, DeploymentRiskKind? kind)
    {
        var read = GossipConfiguration.Read(text);

        Assert.True(read.IsValid, string.Join('\n', read.Notes));
        Assert.Equal(kind, read.Risks.SingleOrDefault()?.Kind);
        Assert.All(read.Risks, risk => Assert.Contains(risk.Note, read.Notes));
    }

    [Theory]
    [InlineData("memberlist:\n  gossip_nodes: 4\ningester:\n  extraArgs:\n    memberlist.gossip-nodes: 1\ntraces:", 5)]
    [InlineData("data:\n  a.yaml: |\n    memberlist:\n      gossip_nodes: 4\nargs: [-memberlist.gossip-nodes=1]", 5)]
    [InlineData("server:\n  extraConfig: |\n    {}\nclient:\n  enabled: true\n", 4)]
    [InlineData("ExecStart=/usr/bin/alertmanager --cluster.peer=a:9094 $ARGS", 1)]
    [InlineData("services:\n  a:\n    image: am\n    command: --cluster.peer=b\n  b:\n    image: am\n", 5)]
    [InlineData("image: consul\ncommand: agent\nvolumes: [./a.hcl:/consul/config/a.hcl]", 3)]
    [InlineData("volumes: [./s.json:/consul/config/s.json]\nenvironment:\n  CONSUL_LOCAL_CONFIG: '{}'", 1)]
    [InlineData("server:\n  extraConfig: |\n    {}\n  extraVolumes:\n    - name: a\n      load: true\n", 6)]
    [InlineData("image: consul\ncommand: agent\nenv_file: consul.env", 3)]
    [InlineData("args:\n  - --cluster.peer=a\n  - --{{ $key }}={{ $value }}\n", 3)]
    [InlineData("auth_enabled: false\ningester:\n  kvstore:\n    store: inmemory\n", 4)]
    [InlineData("consul agent -server -config-dir=/etc/consul.d", 1)]
    [InlineData("consul agent -hcl='gossip_lan { gossip_nodes = 4 }' -config-file=a.hcl", 1)]
    public void A_text_is_not_written_if_members_can_have_other_settings_than_were_read(string text, int line)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(line, Assert.Single(read.Unread).Line);
        Assert.Contains(read.Unread[0], read.Notes);
        Assert.Null(read.Write(read.Options with { GossipInterval = TimeSpan.FromMilliseconds(300) }));
    }

    [Theory]
    [InlineData("gossip_lan {\n  gossip_nodes = 4\n}\ngossip_wan {\n  gossip_nodes = 5\n}\n")]
    [InlineData("memberlist:\n  gossip_nodes: 4\n# -memberlist.gossip-nodes=1\n")]
    [InlineData("server:\n  extraConfig: |\n    {}\nclient:\n  enabled: false\n")]
    [InlineData("server:\n  extraConfig: |\n    {}\nclient:\n  enabled: true\n  extraConfig: |\n    {}\n")]
    public void The_other_pool_and_what_is_turned_off_are_no_unread_settings(string text) =>
        Assert.Empty(GossipConfiguration.Read(text).Unread);

    [Theory]
    [InlineData("redis-server /etc/redis/redis.conf --cluster-enabled yes", false)]
    [InlineData("redis-server --cluster-enabled yes $REDIS_ARGS", false)]
    [InlineData("redis-server /etc/redis/redis.conf --cluster-node-timeout 5000", true)]
    [InlineData("redis-server --cluster-enabled yes --cluster-config-file nodes.conf", true)]
    [InlineData("""command: ["redis-server","--cluster-node-timeout","5000"]""", true)]
    public void A_command_line_without_the_timeout_leaves_it_to_its_file(string text, bool isComplete) =>
        Assert.Equal(isComplete, GossipConfiguration.Read(text).Detector?.IsComplete);

    [Theory]
    [InlineData("akka.cluster.failure-detector = ${fd}\nfd { acceptable-heartbeat-pause = 60s }", "substitution")]
    [InlineData("akka.loglevel = INFO\npekko.actor.provider = cluster", "Name the program")]
    [InlineData("akka.cluster.multi-data-center.failure-detector.threshold = 8", "between data centers")]
    [InlineData("WAIT=200\nredis-server --cluster-node-timeout ${WAIT:-15000}", "Line 1 may set the variable")]
    [InlineData("akka.cluster.multi-data-center.self-data-center = west", "between data centers")]
    [InlineData("include a.conf\ncluster-enabled yes", "An included file")]
    [InlineData("services:\n  a:\n    image: redis\n    command: redis-server --cluster-node-timeout 3000\n"
        + "  b:\n    image: redis\n    command: redis-server /etc/redis.conf\n", "names a file")]
    public void No_timeout_is_written_while_another_can_be_in_effect(string text, string reason)
    {
        var read = GossipConfiguration.Read(text).Detector!;

        Assert.Contains(reason, string.Concat(read.Caveats), StringComparison.Ordinal);
        Assert.Null(read.Write(read.Timeout.WithNumber!(read.Node, 20_000)));
    }

    [Fact]
    public void A_file_that_kubectl_prints_as_one_folded_string_is_read_and_changed()
    {
        const string Map = """
            data:
              redis.conf: "cluster-enabled yes \nappendonly yes\ncluster-node-timeout
                5000\nport\
                \ 6379\n"
            kind: ConfigMap
            """;

        var read = GossipConfiguration.Read(Map).Detector!;

        var written = read.Write(read.Timeout.WithNumber!(read.Node, 9_000));
        Assert.Equal(Map.Replace("5000", "9000", StringComparison.Ordinal), written);
    }

    [Fact]
    public void The_image_of_Consul_runs_in_development_mode_without_a_command()
    {
        var read = GossipConfiguration.Read(
            "services:\n  a:\n    image: hashicorp/consul:1.15\n    environment:\n      CONSUL_LOCAL_CONFIG: '{}'\n");

        Assert.Equal(TimeSpan.FromMilliseconds(100), read.Options.ProbeInterval);
    }

    [Fact]
    public void ScyllaDB_gets_no_advice_for_the_detector_of_Cassandra() => Assert.StartsWith(
        "This is for ScyllaDB", GossipConfiguration.Read("num_tokens: 256\napi_port: 10000\n").Detector!.Error);

    [Theory]
    [InlineData("client {\n  enabled = true\n}\n", "only the servers of Nomad gossip")]
    [InlineData("cat > nomad.hcl <<E\nserver {\n}\nE\ncat > consul.hcl <<E\nserver = true\nE\n", "configures Consul")]
    public void A_text_does_not_pass_for_members_that_were_not_judged(string text, string reason) =>
        Assert.Contains(reason, Assert.Single(GossipConfiguration.Read(text).Unread).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("failure-detector.min-std-deviation = 2s", false)]
    [InlineData("failure-detector.min-std-deviation = 100 ms", true)]
    [InlineData("failure-detector.implementation-class = akka.remote.DeadlineFailureDetector", false)]
    [InlineData("unreachable-nodes-reaper-interval = 20s", false)]
    public void Akka_is_judged_only_with_the_detector_that_is_simulated(string line, bool isJudged) =>
        Assert.Equal(isJudged, GossipConfiguration.Read($"akka.cluster.{line}").Detector!.Error is null);

    [Fact]
    public void The_command_of_another_service_does_not_end_the_development_mode_of_Consul()
    {
        const string Agent = "    image: hashicorp/consul:1.15\n    environment:\n      CONSUL_LOCAL_CONFIG: '{}'\n";

        var besideApp = GossipConfiguration.Read($"services:\n  a:\n{Agent}  b:\n    image: app\n    command: run\n");
        var besideServer = GossipConfiguration.Read($"services:\n  a:\n{Agent}  b:\n{Agent}    command: agent\n");

        Assert.Equal(TimeSpan.FromMilliseconds(100), besideApp.Options.ProbeInterval);
        Assert.Contains(besideServer.Unread, note => note.Text.Contains("development mode", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("useExternalConfig: true\nmimir:\n  structuredConfig:\n    memberlist:\n      gossip_nodes: 4\n")]
    [InlineData("loki:\n  existingSecretForConfig: mine\n  extraMemberlistConfig:\n    gossip_nodes: 4\n")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  generatedConfigObjectName: \"\"\n")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  generatedConfigObjectName: mine\n")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  memberlist:\n    gossip_nodes: 4\n")]
    [InlineData("loki:\n  memberlist:\n    gossip_nodes: 4\nsingleBinary:\n  replicas: 3\n")]
    [InlineData("write:\n  extraArgs:\n    - -memberlist.gossip-nodes=4\nread:\n  replicas: 3\n")]
    [InlineData("ingester:\n  extraArgs:\n    memberlist.gossip-nodes: 4\ndistributor:\n  replicas: 3\n")]
    [InlineData("server:\n  replicas: 3\n  gossip_lan:\n    gossip_nodes: 4\n")]
    public void Values_that_a_chart_does_not_deploy_prove_nothing(string text) =>
        Assert.Contains("chart", Assert.Single(GossipConfiguration.Read(text).Unread).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("bitnami/redis-cluster", "", true)]
    [InlineData("bitnami/redis-cluster", "  b:\n    image: bitnami/redis-cluster\n", false)]
    [InlineData("redis:7", "", false)]
    public void Extra_flags_count_if_each_node_has_them_and_its_image_reads_them(string image, string rest, bool counts)
    {
        var text = $"services:\n  a:\n    image: {image}\n    environment:\n"
            + $"      - REDIS_EXTRA_FLAGS=--cluster-node-timeout 30000\n{rest}";

        Assert.Equal(counts, GossipConfiguration.Read(text).Detector!.IsComplete);
    }

    // Sources: docker-entrypoint.sh of the images redis and valkey/valkey, and entrypoint.sh of Redis Stack.
    [Theory]
    [InlineData("redis:8", "REDIS_ARGS: --cluster-enabled yes", false)]
    [InlineData("redis:8", "REDIS_ARGS: >\n        --cluster-enabled yes\n       ", false)]
    [InlineData("redis/redis-stack-server", "REDIS_ARGS: --cluster-enabled yes", true)]
    [InlineData("valkey/valkey:9", "REDIS_EXTRA_FLAGS: --cluster-enabled yes", false)]
    [InlineData("valkey/valkey:9", "VALKEY_EXTRA_FLAGS: --cluster-enabled yes", true)]
    public void A_variable_with_flags_counts_only_for_an_image_that_reads_it(string image, string flags, bool counts)
    {
        var text = $"services:\n  a:\n    image: {image}\n    environment:\n"
            + $"      {flags} --cluster-node-timeout 30000\n";

        Assert.Equal(counts, GossipConfiguration.Read(text).Detector!.IsComplete);
    }

    [Theory]
    [InlineData("command: sh -c \"redis-server --cluster-enabled yes\" FLAG", false)]
    [InlineData("command: sh -c redis-server FLAG", false)]
    [InlineData("command: [sh, -c, \"redis-server --cluster-enabled yes\", \"FLAG\"]", false)]
    [InlineData("command: [\"sh\", \"-c\"]\nargs:\n- exec redis-server --cluster-enabled yes\n- FLAG", false)]
    [InlineData("args:\n- |\n  exec redis-server\n- FLAG\ncommand:\n- /bin/bash\n- -ec", false)]
    [InlineData("entrypoint: [sh, -c]\ncommand: redis-server FLAG", false)]
    [InlineData("entrypoint: [sh, -c, \"redis-server --cluster-enabled yes\"]\ncommand: [\"FLAG\"]", false)]
    [InlineData("command:\n- sh\n- -c\n- |\n  redis-server --cluster-enabled yes\n    FLAG", false)]
    [InlineData("command: [sh, -c]\nargs:\n- >\n  redis-server --cluster-enabled yes\n    FLAG", false)]
    [InlineData("command: [sh, -c]\nargs:\n- >\n  redis-server\n  # --port 7000\n  FLAG", false)]
    [InlineData("command: >\n  redis-server\n  # --port 7000\n  FLAG", false)]
    [InlineData("command:\n- redis-server --cluster-enabled yes\n- FLAG", false)]
    [InlineData("command: redis-server FLAG /etc/redis.conf", false)]
    [InlineData("command: redis-server FLAG --cluster-config-file nodes.conf", true)]
    [InlineData("command:\n- redis-server\n- --cluster-enabled yes\n- FLAG", true)]
    [InlineData("command: |\n  redis-server\n  FLAG", true)]
    [InlineData("command: [sh, -c]\nargs:\n- |\n  # Don't wait\n  redis-server \\\n    FLAG", true)]
    [InlineData("command: [bash, -c]\nargs:\n- |\n  A=(\n    FLAG\n  )\n  redis-server \"${A[@]}\"", true)]
    [InlineData("command: sh -c \"redis-server --save \"\" FLAG\"", true)]
    [InlineData("command: [sh, -c]\nargs:\n- exec redis-server FLAG", true)]
    [InlineData("command: [sh, -c]\nargs:\n- >\n  exec redis-server\n  FLAG", true)]
    [InlineData("command: [sh, -c, 'exec redis-server \"$0\" \"$@\"']\nargs:\n- FLAG", true)]
    [InlineData("probe:\n  command: [sh, -c]\nargs:\n- redis-server\n- FLAG", true)]
    public void Flags_count_only_within_the_script_of_a_shell(string container, bool counts)
    {
        var text = $"image: redis:8\n{container.Replace("FLAG", "--cluster-node-timeout 30000")}\n";

        Assert.Equal(counts, GossipConfiguration.Read(text).Detector!.IsComplete);
    }

    [Fact]
    public void A_node_with_another_image_and_no_timeout_is_not_left_out()
    {
        const string Text = "services:\n  a:\n    image: redis:8\n"
            + "    command: redis-server --cluster-enabled yes --cluster-node-timeout 30000\n"
            + "  b:\n    image: bitnami/redis-cluster:7.2\n";

        Assert.StartsWith("The service in line 5", Assert.Single(GossipConfiguration.Read(Text).Detector!.Caveats));
    }

    [Fact]
    public void A_container_with_a_timeout_in_its_command_and_in_a_variable_has_only_one_of_them()
    {
        const string Text = "services:\n  a:\n    image: valkey/valkey:9\n"
            + "    command: valkey-server --cluster-node-timeout 5000\n"
            + "    environment:\n      VALKEY_EXTRA_FLAGS: --cluster-node-timeout 30000\n";

        Assert.False(GossipConfiguration.Read(Text).Detector!.IsComplete);
    }

    [Theory]
    [InlineData("data:\n  redis.conf: >\n    cluster-enabled yes\n")]
    [InlineData("redis:\n  configmap: >-\n    # Slow disks\n    cluster-node-timeout 30000\n")]
    public void A_file_whose_lines_YAML_joins_is_neither_passed_nor_written(string text)
    {
        var read = GossipConfiguration.Read(text).Detector!;

        Assert.Contains("YAML joins the lines", Assert.Single(read.Caveats), StringComparison.Ordinal);
        Assert.Null(read.Write(ComparedDetector.RedisWith(40)));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("\"\"", false)]
    [InlineData("\"0.0.0.0:9094\"", true)]
    public void An_Alertmanager_without_an_address_has_no_cluster_to_check(string address, bool counts)
    {
        var text = $"alertmanager --cluster.listen-address={address} --cluster.peer=am2:9094";

        Assert.Equal(counts, GossipConfiguration.Read(text).Unread.Count == 0);
    }

    [Fact]
    public void The_last_line_about_the_cluster_mode_counts() =>
        Assert.True(GossipConfiguration.Read("cluster-enabled yes\ncluster-enabled no\n").Detector!.IsTurnedOff);

    [Fact]
    public void A_command_that_an_override_of_systemd_clears_is_no_member()
    {
        const string Start = "ExecStart=/usr/bin/redis-server --cluster-enabled yes";
        const string Text = $"[Service]\n{Start} --cluster-node-timeout 30000\n[Service]\nExecStart=\n{Start}\n";

        var read = Assert.Single(GossipConfiguration.Read(Text).Groups).Detector!;

        Assert.Equal("15000", read.ValueOf(read.Node));
    }

    [Fact]
    public void The_copy_that_kubectl_keeps_in_an_annotation_is_no_member()
    {
        const string Copy = "kind: ConfigMap\nmetadata:\n  annotations:\n"
            + "    kubectl.kubernetes.io/last-applied-configuration: |\n"
            + """      {"data":{"redis.conf":"cluster-enabled yes\ncluster-node-timeout 5000\n"}}""" + "\n";
        const string File = "data:\n  redis.conf: |\n    cluster-enabled yes\n    cluster-node-timeout ";

        var read = GossipConfiguration.Read($"{Copy}{File}5000\n").Detector!;

        Assert.Equal($"{Copy}{File}40000\n", read.Write(ComparedDetector.RedisWith(40)));
    }

    [Fact]
    public void The_steps_for_a_running_cluster_do_not_shorten_a_longer_timeout()
    {
        const string Node = "    command: redis-server --cluster-enabled yes --cluster-node-timeout";
        var read = GossipConfiguration.Read($"services:\n  a:\n{Node} 5000\n  b:\n{Node} 30000\n").Detector!;

        Assert.EndsWith("Leave out those that have a longer timeout.", read.RollOut(ComparedDetector.RedisWith(9)));
    }

    [Theory]
    [InlineData("cluster:\n  nodes: 3\n  replicas: 0\nredis:\n  configmap: |\n    cluster-node-timeout 5000\n")]
    [InlineData("redis-server --cluster-node-timeout 5000\nredis-cli --cluster create a b c --cluster-replicas 0\n")]
    public void A_cluster_that_is_created_without_replicas_is_promised_no_failover(string text) =>
        Assert.False(GossipConfiguration.Read(text).Detector!.AllowsFailover);

    [Fact]
    public void Redis_does_not_start_with_a_comment_after_a_value() => Assert.StartsWith(
        "Line 1 has a comment", GossipConfiguration.Read("cluster-node-timeout 5000 # ms\n").Detector!.Error);

    [Theory]
    [InlineData("{% if slow %}\ncluster-node-timeout 30000\n{% endif %}\n", false)]
    [InlineData("{% if tls %}\ntls-port 1\n{% endif %}\ncluster-node-timeout 30000\n", true)]
    [InlineData("{{- if .Values.on }}\nkind: ConfigMap\ndata:\n  a: |\n    cluster-node-timeout 900\n{{- end }}", true)]
    [InlineData("cluster-node-timeout 30000\n{{ redis_extra_config }}\n", false)]
    [InlineData("server = true\n{% if tuned %}\ngossip_lan {\n  retransmit_mult = 10\n}\n{% endif %}\n", false)]
    public void A_setting_counts_only_if_no_template_can_drop_or_override_it(string text, bool counts)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(counts, read.Detector?.IsComplete ?? read.Unread.Count == 0);
    }

    [Theory]
    [InlineData("redis-server --port $PORT --cluster-enabled yes", true)]
    [InlineData("docker run --rm redis:7 --cluster-enabled yes", true)]
    [InlineData("redis-server \"$FILE\" --cluster-enabled yes", false)]
    [InlineData("image: redis:7\ncommand: --cluster-enabled yes", true)]
    [InlineData("image: shop/cache\ncommand: --cluster-enabled yes", false)]
    [InlineData("$SERVER node.cfg --cluster-enabled yes", false)]
    [InlineData("redis-server --cluster-enabled yes \"$@\"", false)]
    [InlineData("redis-server --cluster-enabled yes $MORE", false)]
    public void The_default_timeout_is_known_only_if_all_arguments_are_flags(string command, bool isKnown) =>
        Assert.Equal(isKnown, GossipConfiguration.Read(command).Detector!.IsComplete);

    [Theory]
    [InlineData("command: [redis-server, /conf/redis.conf]", true)]
    [InlineData("command: [redis-server, --cluster-enabled, \"yes\"]", false)]
    [InlineData("", false)]
    public void A_file_of_Redis_counts_only_if_the_command_names_it(string command, bool counts)
    {
        var text = $"data:\n  redis.conf: |\n    cluster-node-timeout 30000\n---\nimage: redis:7\n{command}\n";

        Assert.Equal(counts, GossipConfiguration.Read(text).Detector!.IsComplete);
    }

    [Theory]
    [InlineData("tuned", 0)]
    [InlineData("plain", 1)]
    public void A_workload_has_only_the_settings_of_the_objects_that_it_names(string name, int warnings)
    {
        var read = GossipConfiguration.Read($$"""
            kind: ConfigMap
            metadata: {name: tuned}
            data:
              a.hcl: |
                gossip_lan { gossip_nodes = 4 }
            ---
            kind: ConfigMap
            metadata: {name: plain}
            data:
              b.hcl: |
                datacenter = "dc1"
            ---
            kind: DaemonSet
            volumes:
              - configMap:
                  name: {{name}}
            """);

        Assert.Equal(warnings, read.Unread.Count);
    }

    [Theory]
    [InlineData("redis-server \\\n  --port 1 \\\n  ", true)]
    [InlineData("redis-server \\\n  --port 1\n  ", false)]
    [InlineData("redis-server \\\n#  --port 1 \\\n  ", false)]
    [InlineData("redis-server \\\n{{- if .a }}\n  --port 1 \\\n{{- end }}\n  ", true)]
    [InlineData("ExecStart=redis-server \\\n#  --port 1 \\\n  ", true)]
    [InlineData("command: >\n  sh -c 'redis-server\n  ", true)]
    [InlineData("command: >\n  sh -c 'redis-server\n    ", false)]
    public void A_flag_counts_only_if_the_shell_passes_it(string start, bool counts) =>
        Assert.Equal(counts, GossipConfiguration.Read($"{start}--cluster-node-timeout 30000\n").Detector!.IsComplete);

    [Theory]
    [InlineData("alertmanager --config.file=a &\nalertmanager --config.file=a --cluster.peer=b:9094\n", "no flag")]
    [InlineData("services:\n  a:\n    image: am:1\n    command: --config.file=a\n"
        + "  b:\n    image: am:2\n    command: --cluster.peer=a:9094\n", "no flag")]
    [InlineData("entrypoint: consul agent\nenvironment:\n  CONSUL_LOCAL_CONFIG: '{\"gossip_lan\":{}}'\n", "entrypoint")]
    [InlineData("loki:\n  memberlistConfig:\n    gossip_nodes: 4\n", "join_members")]
    public void The_reason_why_settings_would_not_work_for_a_member_is_named(string text, string reason) =>
        Assert.Contains(reason, Assert.Single(GossipConfiguration.Read(text).Unread).Text, StringComparison.Ordinal);

    [Fact]
    public void The_only_command_of_some_manifests_belongs_to_its_workload() => Assert.Empty(GossipConfiguration.Read(
        "kind: Service\nmetadata: {name: a}\n---\nkind: StatefulSet\nmetadata: {name: b}\nargs: consul agent").Unread);

    [Fact]
    public void A_server_without_the_command_CONFIG_needs_a_restart()
    {
        var read = GossipConfiguration.Read("cluster-enabled yes\nrename-command CONFIG \"\"\n").Detector!;

        Assert.Contains("Restart the members", read.RollOut(read.Node), StringComparison.Ordinal);
    }
}
