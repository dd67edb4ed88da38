using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Texts that name a command without running it, or that run it in a way that takes no quotes.</summary>
public sealed class MentionedCommandTests
{
    private const string Agent = "consul agent -server -retry-join=a";
    private const string Flag = "-hcl='gossip_lan { suspicion_mult = 6 }' ";

    /// <summary>The sign § marks where the flag belongs.</summary>
    [Theory]
    [InlineData($"[Unit]\nDescription={Agent}\n[Service]\nExecStart=/usr/bin/consul agent §-server\n")]
    [InlineData($"#!/bin/sh\necho \"starting {Agent}\"\nexec consul agent §-server\n")]
    [InlineData($"- name: Start {Agent}\n  shell: nohup consul agent §-server &\n")]
    [InlineData("services:\n  s1:\n    image: hashicorp/consul:1.17\n    command: agent §-server\n    healthcheck:\n"
        + "      test: [\"CMD\", \"pgrep\", \"-f\", \"consul agent\"]\n")]
    public void Only_the_command_that_runs_gets_the_flag(string text) =>
        Assert.Equal(text.Replace("§", Flag), Write(text.Replace("§", "")));

    [Theory]
    [InlineData($"#!/bin/sh\nCMD=\"{Agent}\"\nexec $CMD\n")]
    [InlineData($"#!/bin/sh\nssh node1 {Agent}\n")]
    [InlineData($"[Service]\nEnvironment=\"CMD={Agent}\"\nExecStart=/bin/sh -c '$CMD'\n")]
    public void Nothing_is_written_where_the_flag_would_be_split_into_words(string text) => Assert.Null(Write(text));

    [Theory]
    [InlineData($"[Service]\nExecStart=/usr/bin/{Agent}\nExecStop=/usr/bin/pkill -INT -f \"consul agent -server\"\n")]
    [InlineData($"#!/bin/sh\n{Agent} &\nps aux | grep 'consul agent -server' || exit 1\n")]
    public void Nothing_is_written_if_a_pattern_would_no_longer_find_the_process(string text) =>
        Assert.Null(Write(text));

    [Theory]
    [InlineData("    labels:\n      description: \"runs redis-server --cluster-enabled yes\"\n")]
    [InlineData("    healthcheck:\n      test: pgrep -f \"redis-server --cluster-enabled yes\"\n")]
    public void A_label_or_a_health_check_is_no_node_of_Redis(string rest)
    {
        const string Service = "services:\n  r1:\n    image: redis:7.2\n"
            + "    command: redis-server --cluster-enabled yes --cluster-node-timeout ";

        Assert.Equal($"{Service}30000\n{rest}", WriteLike($"{Service}5000\n{rest}", $"{Service}30000\n"));
    }

    [Theory]
    [InlineData("---\nnum_tokens: 16\n", "...\n")]
    [InlineData("num_tokens: 16\n", "---\n")]
    public void A_new_key_goes_into_the_document_that_Cassandra_reads(string start, string end) => Assert.Equal(
        $"{start}phi_convict_threshold: 10\n{end}", WriteLike($"{start}{end}", "phi_convict_threshold: 10\n"));

    // Source: run.sh of redis-cluster in bitnami/containers.
    [Theory]
    [InlineData("6.2.7-debian-11-r0", false)]
    [InlineData("7.0", false)]
    [InlineData("7.4", true)]
    public void Only_newer_images_of_Bitnami_read_their_variable_for_flags(string tag, bool isRead)
    {
        var text = $"services:\n  a:\n    image: bitnami/redis-cluster:{tag}\n"
            + "    environment:\n      REDIS_EXTRA_FLAGS: --cluster-node-timeout 30000\n";

        Assert.Equal(isRead, GossipConfiguration.Read(text).Detector?.IsComplete);
    }

    // Source: the HOCON specification, "Duplicate keys and object merging".
    [Fact]
    public void A_later_null_drops_the_settings_of_Akka_within_that_block()
    {
        const string Text = "akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s\n"
            + "akka.cluster.failure-detector = null\n";

        Assert.False(GossipConfiguration.Read(Text).Detector?.IsComplete);
    }

    [Theory]
    [InlineData("redis-server --port 7001 --cluster-enabled yes & ")]
    [InlineData("printf 'port 7001\\ncluster-enabled yes\\n' | redis-server - &\n")]
    public void A_server_that_is_not_read_forbids_to_write_the_others(string first)
    {
        var text = $"{first}redis-server --port 7002 --cluster-enabled yes --cluster-node-timeout 5000\n";

        Assert.Null(WriteLike(text, "cluster-node-timeout 30000\n"));
    }

    // Redis 8.8.0 answers "no" to CONFIG GET then.
    [Fact]
    public void A_later_line_allows_the_failover_again() => Assert.True(GossipConfiguration
        .Read("cluster-enabled yes\ncluster-slave-no-failover yes\ncluster-replica-no-failover no\n")
        .Detector?.AllowsFailover);

    private static string? Write(string text) =>
        GossipConfiguration.Read(text).Write(MembershipOptions.Lan with { SuspicionMultiplier = 6 });

    // Writes the value that a second text has.
    private static string? WriteLike(string text, string model) =>
        GossipConfiguration.Read(text).Detector?.Write(GossipConfiguration.Read(model).Detector!.Node);
}
