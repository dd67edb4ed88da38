using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Texts that show that their settings do not apply. Source for compose files: compose config.</summary>
public sealed class IneffectiveSettingTests
{
    private const string Server = "redis-server --cluster-enabled yes --cluster-node-timeout 5000";
    private const string Service = "services:\n  a:\n    image: redis\n";
    private const string Compose = $"{Service}    command: {Server}\n";
    private const string Loki = "auth_enabled: false\nmemberlist:\n  gossip_nodes: 4\n";

    [Theory]
    [InlineData("JAVA_OPTS=\"-Dakka.cluster.failure-detector.heartbeat-interval=20s\"", false)]
    [InlineData("-Dconfig.resource=other.conf", false)]
    [InlineData("CONFIG_FORCE_akka_cluster_failure__detector_threshold=1", false)]
    [InlineData("# Start with -Dakka.remote.artery.canonical.port=2551", true)]
    [InlineData("akka.actor.provider = local", false)]
    [InlineData("akka.actor.provider = \"Akka.Remote.RemoteActorRefProvider, Akka.Remote\"", false)]
    [InlineData("akka.actor.provider = cluster", true)]
    public void A_file_of_Akka_does_not_pass_beside_an_option_or_without_a_cluster(string line, bool passes) =>
        Assert.Equal(passes, Passes($"akka.cluster.failure-detector.acceptable-heartbeat-pause = 9s\n{line}\n"));

    [Theory]
    [InlineData("command", "5000", false)]
    [InlineData("entrypoint", "5000", false)]
    [InlineData("command", "'5000'", true)]
    public void A_number_in_a_list_of_a_service_needs_quotes(string key, string value, bool passes) => Assert.Equal(
        passes,
        Passes($"{Service}    {key}: [redis-server, --cluster-enabled, yes, --cluster-node-timeout, {value}]\n"));

    [Theory]
    [InlineData("${N:-0}", false)]
    [InlineData("${N:-10}", true)]
    public void The_default_of_a_variable_can_scale_all_members_to_0(string count, bool passes) =>
        Assert.Equal(passes, Passes($"{Compose}    deploy:\n      replicas: {count}\n"));

    [Theory]
    [InlineData($"{Compose}  a:\n    image: nginx\n", false)]
    [InlineData($"---\n{Compose}    restart: always\n    restart: always\n", false)]
    [InlineData($"{Compose}    ports:\n      - target: 1\n      - target: 2\n", true)]
    [InlineData($"{Compose}    ports:\n      -\n        target: 1\n      -\n        target: 2\n", true)]
    [InlineData($"{Loki}auth_enabled: true\n", false)]
    [InlineData(Loki, true)]
    public void A_repeated_key_does_not_pass_where_it_is_refused(string text, bool passes) =>
        Assert.Equal(passes, Passes(text));

    [Theory]
    [InlineData("redis-server --cluster-node-timeout 5000", false)]
    [InlineData(Server, true)]
    public void Each_call_must_start_a_member(string second, bool passes)
    {
        Assert.Equal(passes, Passes($"{Server}\n{second}\n"));
        Assert.Equal(passes, Passes($"{Service}    command:\n      - sh\n      - -c\n      - |\n"
            + $"        {Server} --daemonize yes\n        {second}\n"));
    }

    [Theory]
    [InlineData(Service, "", false)]
    [InlineData(Service, "\n", true)]
    [InlineData($"x-a: &a always\n{Service}    restart: *a\n", "", false)]
    [InlineData($"x-a: &a always\n{Service}    restart: *a\n", "\n", true)]
    public void A_block_at_the_end_needs_a_line_break_before_an_added_line(
        string start, string end, bool passes) => Assert.Equal(
        passes,
        Passes($"{start}    command: sh -c 'cp /r /r.conf; echo \"port 1\" >> /r.conf; redis-server /r.conf'\n"
            + "    configs:\n      - r\nconfigs:\n  r:\n    content: |\n      cluster-enabled yes\n"
            + $"      cluster-node-timeout 5000{end}"));

    [Fact]
    public void A_pass_says_that_flags_and_syntax_were_not_validated() =>
        Assert.Contains("other flags and the syntax", GossipConfiguration.Read(Compose).Proof.Scope);

    private static bool Passes(string text) => GossipConfiguration.Read(text)
        is { Proof.IsGiven: true, Unread: [], Detector: null or { IsComplete: true } };

    // Consul 1.7.3 prints "WAN: -1" for the second, and has no line of that pool.
    [Theory]
    [InlineData("server = true", true)]
    [InlineData("server = true\nports { serf_wan = -1 }", false)]
    [InlineData("server = false", false)]
    public void The_WAN_pool_is_not_checked_for_an_agent_that_has_none(string role, bool canBeChecked)
    {
        var read = GossipConfiguration.Read($"{role}\ngossip_wan {{ suspicion_mult = 6 }}\n", GossipPool.Wan);

        Assert.Equal(canBeChecked, read.CanBeChecked);
    }

    [Fact]
    public void Akka_is_not_judged_if_no_member_watches_another() => Assert.Contains(
        "monitored-by-nr-of-members",
        GossipConfiguration.Read("akka.cluster.failure-detector.monitored-by-nr-of-members = 0\n").Detector?.Error);
}
