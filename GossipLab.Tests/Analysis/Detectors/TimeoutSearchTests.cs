using Akka.Configuration;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Tuning;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Analysis.Detectors;

/// <summary>"Which timeout survives pauses of X seconds?" for Redis, Valkey, Akka and Cassandra.</summary>
public sealed class TimeoutSearchTests
{
    private const string Hocon = """
        # akka.cluster.failure-detector.acceptable-heartbeat-pause = 99s
        akka {
          remote.watch-failure-detector { acceptable-heartbeat-pause = 10 s } // not that of the cluster
          cluster: {
            seed-nodes = ["akka.tcp://app@host:2552", "akka.tcp://app@}:2552"]
            "failure-detector"
            {
              threshold = 12.0, acceptable-heartbeat-pause = "5 seconds"
            }
          }
        }
        """;

    [Theory]
    [InlineData("cluster-enabled yes\n# cluster-node-timeout 1000\n", "15000")]
    [InlineData("cluster-node-timeout 1000\r\nCLUSTER-NODE-TIMEOUT \"5000\"\r\n", "5000")]
    [InlineData("command: valkey-server --cluster-enabled yes --cluster-node-timeout 4000", "4000")]
    [InlineData("args: [\"--cluster-node-timeout\", \"3000\"]", "3000")]
    [InlineData("num_tokens: 16\n# phi_convict_threshold: 12\n", "8")]
    [InlineData("phi_convict_threshold: 10 # cloud\n", "10")]
    [InlineData("akka.actor.provider = cluster", "3 s")]
    [InlineData(Hocon, "5 s")]
    public void The_timeout_is_read_and_written_in_its_place(string text, string value)
    {
        var read = Read(text);
        var longer = read.Timeout.WithNumber!(read.Node, read.Timeout.GetNumber!(read.Node) + read.Step); // Numbers.

        var written = read.Write(longer);

        Assert.Equal(value, read.ValueOf(read.Node));
        Assert.Equal(longer, Read(written ?? "").Node);
        Assert.InRange(written?.Split('\n').Except(text.Split('\n')).Count(line => line.Length > 0) ?? 0, 1, 1);
    }

    [Theory]
    [InlineData(Hocon)]
    [InlineData("akka { cluster { roles = [a] } }")]
    public void Akka_itself_reads_the_written_pause(string text)
    {
        var read = Read(text);

        var written = read.Write(read.Timeout.With(read.Node, TimeSpan.FromSeconds(7.5)));

        Assert.Equal(7.5, ConfigurationFactory.ParseString(written).GetTimeSpan(read.Key).TotalSeconds);
    }

    // Printed by redis-cli 8.8.0.
    [Theory]
    [InlineData(" 3) \"cluster-enabled\"\n 4) \"yes\"\n23) \"cluster-node-timeout\"\n24) \"5000\"\n")]
    [InlineData("cluster-node-timeout\r\n5000\r\n")]
    [InlineData("1# \"cluster-node-timeout\" => \"5000\"")]
    public void The_reply_to_config_get_is_read_but_is_no_file_to_write(string reply)
    {
        var read = Read(reply);

        Assert.Equal(("5000", null), (read.ValueOf(read.Node), read.Error));
        Assert.Null(read.Write(ComparedDetector.RedisWith(20)));
    }

    [Fact]
    public void No_flag_is_added_to_an_argument_that_has_both_a_flag_and_its_value() =>
        Assert.Null(Read("redis-server '--cluster-enabled yes'").Write(ComparedDetector.RedisWith(20)));

    [Theory]
    [InlineData("cluster-node-timeout 5s", "cluster-node-timeout is \"5s\". It must be a whole number from 500 to")]
    [InlineData("phi_convict_threshold: 20", "threshold is \"20\". It must be a whole number from 5 to 16.")]
    [InlineData("akka.cluster.failure-detector.threshold = ${PHI}", "threshold is \"${PHI}\"")]
    [InlineData("cluster-enabled yes\ncluster-node-timeout=5000", "Line 2 is not understood. Give it as a line of")]
    [InlineData("cluster-node-timeout: 5000", "Line 1 is not understood")]
    [InlineData("num_tokens: 16\n  phi_convict_threshold: 12", "Line 2 is not understood")]
    public void An_invalid_value_is_an_error_with_its_range(string text, string error) =>
        Assert.Contains(error, Read(text).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("gossip_lan { probe_interval = \"1s\" }")]
    [InlineData("alertmanager --cluster.probe-timeout=1s # akka")]
    public void Other_configurations_are_left_to_the_search_for_memberlist(string text) =>
        Assert.Null(GossipConfiguration.Read(text).Detector);

    [Theory]
    [InlineData("cluster-node-timeout 5000", 4, "Keep cluster-node-timeout at 5000")]
    [InlineData("cluster-node-timeout 5000", 9, "Set cluster-node-timeout to 9500")]
    [InlineData("cluster-node-timeout 5000", 6, "Set cluster-node-timeout to 6500 for a margin. With 5000, none of")]
    [InlineData("akka.actor.provider = cluster", 6, "Set acceptable-heartbeat-pause to 6.5 s")]
    [InlineData("num_tokens: 16", 10, "Keep phi_convict_threshold at 8")]
    [InlineData("num_tokens: 16", 60, "No value of phi_convict_threshold survives pauses of 60 s: with 16")]
    public void The_answer_is_the_shortest_timeout_with_a_margin(string text, int pause, string answer)
    {
        var search = new TimeoutSearch(Read(text), nodes: 6, pause);

        while (!search.Play(() => false))
        {
            Assert.Null(search.Answer);
        }

        Assert.StartsWith(answer, search.Answer, StringComparison.Ordinal);
    }

    [Fact]
    public void With_replicas_the_answer_says_when_writes_work_again_and_can_be_written()
    {
        var search = new TimeoutSearch(Read("cluster-node-timeout 5000\n"), nodes: 3, pauseSeconds: 8, replicas: 1);

        search.Play(() => true);

        Assert.Matches(@"writes then work again after a median of 1\d(\.\d)? s instead of [78](\.\d)? s\. "
            + @"This is for 3 primaries with 1 replica each\. "
            + @"This assumes that you gave the program's own file, .*\.$",
            search.Answer);
        Assert.Equal(6, search.After?.Example.Nodes);
        Assert.NotNull(search.Configuration.Write(search.After!.Node)); // Checked above.
    }

    [Fact]
    public void Replicas_count_toward_the_limit_of_nodes() => Assert.Equal(
        "With 70 primaries, the number of replicas of each must be 0 to 1.",
        TimeoutSearch.FindError(Read("cluster-enabled yes"), nodes: 70, pauseSeconds: 8, replicas: 2));

    [Theory]
    [InlineData(1, "refuses writes until")]
    [InlineData(2, "writes work again")]
    public void Writes_resume_only_if_the_new_primary_has_the_replicas_that_it_needs(int replicas, string words)
    {
        var search = new TimeoutSearch(Read("cluster-node-timeout 5000\nmin-replicas-to-write 1\n"), 3, 1, replicas);

        search.Play(() => true);

        Assert.Contains(words, search.Answer, StringComparison.Ordinal);
        Assert.Equal(replicas > 1, search.Before!.Failover is not null);
        Assert.Equal(replicas > 1 ? TuningVerdict.Holds : TuningVerdict.Open, search.HeadlineVerdict);
    }

    // Valkey 9.1.0 with 15 + 15 nodes and a timeout of 16 s failed over in 1 of 8 pauses of 20 s, on a busy machine.
    // Redis 8.8.0 with 3 + 3 nodes and 5.5 s flagged 1 of 80 pauses of 6 s. No simulated run did either.
    [Theory]
    [InlineData(19_500, TuningVerdict.Open)]
    [InlineData(20_000, TuningVerdict.Open)]
    [InlineData(20_500, TuningVerdict.Holds)]
    public void Only_a_timeout_above_the_pause_passes_a_check(int timeoutMs, TuningVerdict verdict)
    {
        var search = new TimeoutSearch(Read($"cluster-node-timeout {timeoutMs}\n"), 3, pauseSeconds: 20, replicas: 1)
        {
            IsCheck = true,
        };

        search.Play(() => true);

        Assert.Equal((0, verdict), (search.Before?.Deaths, search.Verdict));
    }

    [Fact]
    public void An_advised_threshold_also_survives_a_longer_pause()
    {
        var search = new TimeoutSearch(Read("num_tokens: 16"), nodes: 6, pauseSeconds: 20);
        search.Play(() => true);
        var advised = Read(search.Configuration.LineOf(search.After!.Node)); // The default does not survive 20 s.
        var longer = new TimeoutSearch(advised, nodes: 6, pauseSeconds: 22) { IsCheck = true };

        longer.Play(() => true);

        Assert.Equal((TuningVerdict.Holds, 0), (search.Verdict, longer.Before?.Deaths));
        Assert.Equal(TuningVerdict.Open, longer.Verdict);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(" --cluster-replicas 1", false)]
    [InlineData("\nredis-cli --cluster add-node d:1 a:1 --cluster-slave", false)]
    [InlineData("\nredis-cli -h d CLUSTER REPLICATE $ID", false)]
    public void A_cluster_is_created_without_replicas_by_default(string more, bool lacksReplicas)
    {
        var read = Read($"redis-server --cluster-enabled yes\nredis-cli --cluster create a:1 b:1 c:1{more}\n");

        Assert.Equal((lacksReplicas, !lacksReplicas), (read.LacksReplicas, read.AllowsFailover));
    }

    [Theory]
    [InlineData("redis-server --replicaof a 6379 --cluster-node-timeout 20000")]
    [InlineData("commonConfiguration: |-\n  cluster-node-timeout 20000\nsentinel:\n  enabled: true\n")]
    public void Replication_without_a_cluster_gets_no_failover_time(string text)
    {
        var search = new TimeoutSearch(Read(text), nodes: 3, pauseSeconds: 1, replicas: 1);

        search.Play(() => true);

        Assert.Contains("replication without a cluster", search.Answer, StringComparison.Ordinal);
        Assert.DoesNotContain("primaries with", search.Answer, StringComparison.Ordinal);
        Assert.Equal((null, TuningVerdict.Open), (search.Before?.Failover, search.Verdict));
    }

    [Theory]
    [InlineData("1) \"cluster-node-timeout\"\n2) \"25000\"\n3) \"cluster-enabled\"\n4) \"MODE\"\n")]
    [InlineData("1# \"cluster-node-timeout\" => \"25000\"\n2# \"cluster-enabled\" => \"MODE\"\n")]
    [InlineData("cluster-node-timeout\n25000\ncluster-enabled\nMODE\n")]
    [InlineData("redis-server --cluster-enabled yes --cluster-node-timeout 25000 \\\n  --cluster-enabled MODE\n")]
    public void A_reply_or_a_later_flag_can_turn_the_cluster_off(string text)
    {
        Assert.True(Read(text.Replace("MODE", "no")).IsTurnedOff);
        Assert.False(Read(text.Replace("MODE", "yes")).IsTurnedOff);
    }

    [Fact]
    public void Advice_without_a_proof_is_a_paragraph_that_begins_with_its_condition()
    {
        var search = new TimeoutSearch(Read("docker run own --cluster-node-timeout 5000"), nodes: 3, pauseSeconds: 1);

        search.Play(() => true);

        Assert.Contains(".\nIf these settings are in effect: Keep", search.Details, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("redis-server --port 7000 --cluster-node-timeout 20000", true)]
    [InlineData("redis-server --cluster-node-timeout 20000 --cluster-enabled yes", false)]
    [InlineData("redis-server /etc/redis.conf --cluster-node-timeout 20000", false)]
    public void A_command_without_a_file_must_turn_the_cluster_on(string command, bool isOff) =>
        Assert.Equal(isOff, Read(command).IsTurnedOff);

    [Theory]
    [InlineData("cluster-node-timeout 5000\ninclude more.conf\n", "The timeout in effect is unknown.")]
    [InlineData("docker run own --cluster-node-timeout 5000", SettingsProof.Headline)]
    public void The_headline_of_a_doubt_is_one_sentence(string text, string headline)
    {
        var search = new TimeoutSearch(Read(text), nodes: 3, pauseSeconds: 1);

        search.Play(() => true);

        Assert.Equal(headline, search.Headline);
        Assert.Contains("Keep cluster-node-timeout", search.Details, StringComparison.Ordinal);
    }

    private static DetectorConfiguration Read(string text) =>
        GossipConfiguration.Read(text).Detector ?? throw new InvalidOperationException("not recognized");

    [Theory]
    [InlineData(3, "redis-server", false, true)]
    [InlineData(6, "redis-server", true, true)]
    [InlineData(6, "valkey-server", true, false)]
    public void A_StatefulSet_needs_pods_for_replicas_and_a_program_of_its_image(
        int pods, string program, bool allowsFailover, bool isComplete)
    {
        var read = Read($$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: cache}
            spec:
              replicas: {{pods}}
              template:
                spec:
                  containers:
                  - name: redis
                    image: redis:7.4
                    command: ["{{program}}", "--cluster-enabled", "yes", "--cluster-node-timeout", "30000"]

            """);

        Assert.Equal((allowsFailover, isComplete), (read.AllowsFailover, read.IsComplete));
    }

    [Fact]
    public void A_timeout_in_a_file_that_was_not_read_is_not_called_unset()
    {
        var read = Read("""
            [Service]
            ExecStart=/usr/bin/redis-server --cluster-enabled yes --cluster-node-timeout 5000
            ExecStart=
            ExecStart=/usr/bin/redis-server /etc/redis/new.conf

            """);

        Assert.StartsWith("No value of cluster-node-timeout was read", read.FindAddition(read.Node));
    }
}
