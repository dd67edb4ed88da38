using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A text can start several members. All of them are changed, or none.</summary>
public sealed class SeveralMembersTests
{
    private const string Redis = "redis-server --cluster-enabled yes --cluster-node-timeout 5000";

    [Theory]
    [InlineData($"services:\n  a:\n    command: {Redis}\n  b:\n    command: {Redis}\n")]
    [InlineData($"x: &a\n  b: c\nservices:\n  a:\n    <<: *a\n    command: {Redis}\n  b:\n    command: {Redis}")]
    [InlineData($"{Redis} --port 1 &\r\n{Redis} --port 2 &\r\n")]
    [InlineData($"{Redis} --port 1 & {Redis} --port 2")]
    [InlineData("data:\n  a.conf: |\n    cluster-node-timeout 5000\n  b.conf: |\n    cluster-node-timeout 5000\n")]
    [InlineData("args:\n- --cluster-node-timeout\n- \"5000\"\n---\nargs:\n- --cluster-node-timeout\n- \"5000\"\n")]
    public void Every_Redis_node_gets_the_new_timeout(string text)
    {
        Assert.Equal(2, Assert.Single(GossipConfiguration.Read(text).Groups).Lines.Count);
        Assert.Equal(text.Replace("5000", "7500", StringComparison.Ordinal), WithTimeout(text, 7_500));
    }

    [Theory]
    [InlineData($"services:\n  a:\n    command: {Redis}\n  b:\n    command: [\"--cluster-enabled yes\"]\n")]
    [InlineData($"{Redis}\nredis-server '--cluster-enabled yes'\n")]
    [InlineData($"data:\n  a.conf: |\n    cluster-node-timeout 9000\ncommand: {Redis}\n")]
    public void Nothing_is_written_if_one_node_cannot_be_changed(string text) => Assert.Null(WithTimeout(text, 20_000));

    [Theory]
    [InlineData("services:\n  a:\n    command: redis-server --cluster-enabled yes "
        + "--cluster-node-timeout ${WAIT:-3000}\n")]
    [InlineData("services:\n  a:\n    command: [redis-server, --cluster-enabled, yes, "
        + "--cluster-node-timeout, \"${WAIT-3000}\"]\n")]
    public void The_default_of_a_variable_is_read_and_changed_and_the_variable_stays(string text)
    {
        var detector = GossipConfiguration.Read(text).Detector!;

        Assert.Equal("3000", detector.ValueOf(detector.Node));
        Assert.Contains("default of the variable WAIT", Assert.Single(detector.Caveats), StringComparison.Ordinal);
        Assert.Equal(text.Replace("3000", "7500", StringComparison.Ordinal), WithTimeout(text, 7_500));
    }

    [Fact]
    public void Nodes_with_different_timeouts_are_told_apart_and_a_longer_one_stays()
    {
        var text = $"redis-server --cluster-node-timeout 9000\n{Redis}\n{Redis}\n";

        var groups = GossipConfiguration.Read(text).Groups;

        Assert.Equal(["lines 2 and 3", "line 1"], groups.Select(group => group.Place));
        Assert.Equal(text.Replace("5000", "7500", StringComparison.Ordinal), WithTimeout(text, 7_500));
    }

    [Theory]
    [InlineData("services:\n  a:\n    command: alertmanager --cluster.peer=b\n"
        + "  b:\n    command:\n      - --cluster.peer=a\n      - --log.level=info\n")]
    [InlineData("loki -memberlist.join=a \\\n  -target=read\nloki -memberlist.join=a \\\n  -target=write\n")]
    [InlineData("services:\n  a:\n    image: consul\n    command: agent -server\n"
        + "  b:\n    command: agent\n    image: consul\n")]
    [InlineData("services:\n  a:\n    environment:\n      CONSUL_LOCAL_CONFIG: '{\"gossip_lan\": {}}'\n"
        + "  b:\n    image: consul\n    command: agent\n")]
    [InlineData("server:\n  extraConfig: |\n    {\"gossip_lan\": {}}\n"
        + "client:\n  extraConfig: |\n    {\"gossip_lan\": {}}")]
    public void Every_member_on_memberlist_gets_the_new_settings(string text)
    {
        var read = GossipConfiguration.Read(text);

        var written = read.Write(read.Options with { GossipInterval = TimeSpan.FromMilliseconds(300) });

        Assert.Equal(3, written?.Split("300ms").Length);
    }

    [Fact]
    public void Members_on_memberlist_with_different_settings_are_judged_but_not_written()
    {
        var read = GossipConfiguration.Read(
            "alertmanager --cluster.probe-interval=1s\nalertmanager --cluster.probe-interval=2s\n");

        Assert.Equal([1, 2], read.Groups.Select(group => group.Options.ProbeInterval.TotalSeconds));
        Assert.Null(read.Write(read.Options with { ProbeInterval = TimeSpan.FromSeconds(3) }));
        Assert.Contains(read.Notes, note => note.Text.Contains("2 different sets", StringComparison.Ordinal));
    }

    [Fact]
    public void A_change_that_turns_one_member_into_two_is_not_written()
    {
        var read = GossipConfiguration.Read(
            """docker run -e CONSUL_LOCAL_CONFIG='{"goss\p_lan": {}}' consul agent -hcl=" {}" -gossip_lan {}" -dev""");

        var written = read.IsValid ? read.Write(MembershipOptions.Wan) : null;

        Assert.Empty(written is null ? [] : GossipConfiguration.Read(written).ChangesTo(MembershipOptions.Wan));
    }

    [Theory]
    [InlineData(100, "redis")]
    [InlineData(101, null)]
    public void The_number_of_members_has_a_limit(int count, string? program) => Assert.Equal(
        program, GossipConfiguration.Read(string.Join('\n', Enumerable.Repeat(Redis, count))).Program?.Key);

    [Theory]
    [InlineData("kind: ConfigMap\ndata:\n  cassandra.yaml: |\n    num_tokens: 16\n  other: a\n", 12,
        "    num_tokens: 16\n    phi_convict_threshold: 12\n  other: a\n")]
    [InlineData("cat > cassandra.yaml <<EOF\nphi_convict_threshold: 9\nEOF\n", 12, "threshold: 12\nEOF\n")]
    [InlineData("data:\n  app.conf: |\n    akka.actor.provider = cluster\nkind: ConfigMap\n", 7_000,
        "\n    akka.cluster.failure-detector.acceptable-heartbeat-pause = 7 s\nkind")]
    [InlineData("pekko {\n  actor.provider = cluster\n}\n", 7_000,
        "}\npekko.cluster.failure-detector.acceptable-heartbeat-pause = 7 s\n")]
    [InlineData("cluster:\n  nodes: 6\nredis:\n  configmap: \"\"\n", 20_000, "\"cluster-node-timeout 20000\"\n")]
    [InlineData("valkey:\n  configmap: |-\n    maxmemory 1gb\n  port: 1\n", 20_000,
        "    maxmemory 1gb\n    cluster-node-timeout 20000\n  port: 1\n")]
    [InlineData("data:\n  redis.conf: |\n    cluster-enabled yes\nargs: [--cluster-node-timeout, 5000]\n", 7_500,
        "yes\nargs: [--cluster-node-timeout, 7500]\n")]
    public void A_timeout_is_written_within_its_wrapper(string text, int value, string written) =>
        Assert.Contains(written, WithTimeout(text, value), StringComparison.Ordinal);

    [Theory]
    [InlineData("config:\n  memberlist:\n    bind_port: 7946\nquery_frontend:\n  replicas: 2\n", "loki")]
    [InlineData("mimir:\n  structuredConfig:\n    memberlist:\n      bind_port: 1\nquery_frontend:\n  a: 2\n", "loki")]
    [InlineData("memberlist:\n  bind_port: 7946\nquery_frontend:\n  max_retries: 2\n", "tempo")]
    public void The_charts_of_Cortex_and_Mimir_are_not_taken_for_Tempo(string text, string program) =>
        Assert.Equal(program, GossipConfiguration.Read(text).Program?.Key);

    [Fact]
    public void A_file_of_Redis_may_be_one_of_Valkey()
    {
        var detector = GossipConfiguration.Read("cluster-enabled yes\nport 6379\n").Detector;

        Assert.Contains("to redis.conf or valkey.conf: ", detector?.FindAddition(detector.Node));
    }

    [Fact]
    public void Routing_by_zones_is_named_as_not_simulated() => Assert.Contains(
        GossipConfiguration.Read("memberlist:\n  zone_aware_routing:\n    enabled: true\n").Notes,
        note => note is { Kind: ConfigurationNoteKind.Warning, Key: "zone_aware_routing" });

    [Fact]
    public void A_foreign_text_that_is_called_a_file_of_Redis_gets_no_line()
    {
        var read = GossipConfiguration.Read("image: nginx\n", program: ProgramCatalog.Find("valkey")).Detector!;

        Assert.Null(read.Write(read.Timeout.WithNumber!(read.Node, 20_000)));
    }

    [Fact]
    public void The_service_that_prevents_writing_is_named()
    {
        var read = GossipConfiguration.Read("""
            services:
              first:
                command: redis-server --cluster-enabled yes --cluster-node-timeout 5000
              second:
                command: [redis-server, "--cluster-enabled yes"]
            """).Detector!;
        var node = read.Timeout.WithNumber!(read.Node, 20_000);

        Assert.Null(read.Write(node));
        Assert.Equal("the service second", read.FindUnwritable(node));
    }

    [Theory]
    [InlineData("redis-server {0}--cluster-enabled yes", "--cluster-node-timeout 20000 ")]
    [InlineData("[redis-server, {0}--cluster-enabled, \"yes\"]", "--cluster-node-timeout, \"20000\", ")]
    [InlineData("['redis-server', {0}'--cluster-enabled', 'yes']", "'--cluster-node-timeout', '20000', ")]
    [InlineData("\n    - {0}--cluster-enabled\n    - \"yes\"", "--cluster-node-timeout\n    - \"20000\"\n    - ")]
    public void A_command_without_the_timeout_gets_it_in_the_form_of_its_other_flags(string command, string added)
    {
        var text = $"services:\n  a:\n    command: {Redis}\n  b:\n    command: {command}\n";

        Assert.Equal(text.Replace("5000", "20000").Replace("{0}", added), WithTimeout(text.Replace("{0}", ""), 20_000));
    }

    private static string? WithTimeout(string text, int value)
    {
        var read = GossipConfiguration.Read(text).Detector!;
        return read.Write(read.Timeout.WithNumber!(read.Node, value));
    }

    // An agent of Consul 1.7.3 merges the blocks of all its sources, key by key.
    [Theory]
    [InlineData(6, true)]
    [InlineData(2, false)]
    public void Two_sources_of_one_agent_are_not_judged_as_two_members(int factor, bool canBeChecked)
    {
        var compose = $$$"""
            services:
              s1:
                image: hashicorp/consul:1.19
                command: agent -server -hcl 'gossip_lan { retransmit_mult = {{{factor}}} }'
                environment:
                  CONSUL_LOCAL_CONFIG: '{"gossip_lan":{"retransmit_mult":6}}'
            """;

        Assert.Equal(canBeChecked, GossipConfiguration.Read(compose).CanBeChecked);
    }
}
