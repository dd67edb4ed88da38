using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Logs with several faults, without their start, or of a Redis with replicas. Those of Cassandra, Loki and
/// Alertmanager are written by hand; the others are recordings of Consul 1.7.3, Redis 8.8.0 and dskit.
/// </summary>
public sealed class IncidentTests
{
    private static readonly string Situations = Path.Combine(RecordedLog.Folder, "situations");

    public static TheoryData<string> SituationNames =>
        [.. RecordedSituation.In(Situations).Select(situation => Path.GetFileName(situation.Path))];

    [Theory]
    [MemberData(nameof(SituationNames))]
    public void Each_fault_of_a_recorded_situation_is_named_and_nothing_else(string name)
    {
        var score = new RecordedSituation(Path.Combine(Situations, name)).Judge();

        Assert.Empty(score.Missed);
        Assert.Empty(score.Wrong);
    }

    [Theory]
    [InlineData("udp-and-crash", "BlockedUdp lime, StoppedProcess fir")]
    [InlineData("redis-no-failover", "StoppedProcess r6, ReplicationBroken r6, StoppedProcess r2, FailoverBlocked r6")]
    public void One_fault_does_not_hide_another(string log, string expected)
    {
        var diagnosis = Of(log);

        var incidents = diagnosis.Incidents.Select(one => $"{one.Kind} {diagnosis.Log.Members[one.Members[0]].Name}");

        Assert.Equal(expected, string.Join(", ", incidents));
    }

    [Fact]
    public void A_member_is_down_since_its_connections_closed_and_not_since_it_was_flagged() => Assert.Contains(
        "r2 is down (noticed at 16:11:06)", Of("redis-no-failover").State?.Text, StringComparison.Ordinal);

    [Fact]
    public void Partitions_that_overlap_in_time_are_not_mistaken_for_others() =>
        Assert.DoesNotContain(Of("overlapping-partitions").Causes, cause => cause.Members.Count == 1);

    [Fact]
    public void An_incident_that_is_over_has_an_end_and_the_answer_begins_with_who_is_down_now()
    {
        var diagnosis = Of("old-udp-then-crash");

        Assert.Equal(
            "At the end of the logs, 16:26:46, fir is down (noticed at 16:25:57). If the log of fir was copied before "
                + "the others, it may only be cut off.",
            diagnosis.State?.Text);
        Assert.Equal(
            ["noticed at 16:23:45, until 16:24:24, now over", "noticed at 16:25:57, still going on"],
            diagnosis.Incidents.Select(incident => $"{incident.Period}"));
    }

    [Theory]
    [InlineData("redis-crash-loop", "r2 started 3 times without a shutdown, too fast for a failover. The replica r6")]
    [InlineData("redis-wrong-address", "r2 runs, but it announces 10.61.0.99:6379")]
    [InlineData("redis-all-new-addresses", "r6 still dials 10.61.0.12:6379")]
    [InlineData("redis-replication-broken", "r6 has lost its primary, which refuses its password.")]
    [InlineData("redis-orderly-restart", "6 planned restarts and 3 requested failovers. That is no fault.")]
    [InlineData("same-node-id", "lime is rejected: it has the node id of fir.")]
    [InlineData("tcp-blocked", "TCP connections to lime time out.")]
    [InlineData("wan-port-closed", "The WAN pool fails, between oak, pine and yew. The LAN pool reports no such")]
    [InlineData("loki-ring", "10.61.0.15 is unhealthy in the ring")]
    [InlineData("single-alertmanager", "This is a single instance without peers")]
    [InlineData("dskit-frozen", "lime stopped or hung; these logs cannot tell which.")]
    public void A_single_fault_is_one_incident(string log, string expected) =>
        Assert.Contains(expected, Assert.Single(Of(log).Incidents).Title, StringComparison.Ordinal);

    [Fact]
    public void Logs_of_Redis_without_their_start_are_told_apart_by_the_ids_in_their_names()
    {
        var reader = new ClusterLogReader();
        foreach (var file in Directory.GetFiles(Path.Combine(RecordedLog.Folder, "incidents", "redis-rotated")))
        {
            reader.BeginFile(file);
            reader.Append(File.ReadAllText(file));
        }

        var incident = Assert.Single(ClusterDiagnosis.Of(reader.Finish()).Incidents);
        Assert.StartsWith("r2-fb180bde stood still, and continued.", incident.Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("redis-8")]
    [InlineData("consul-10")]
    public void Rotated_files_give_the_answer_of_the_whole_logs_also_if_the_newest_comes_first(string name)
    {
        var whole = new ClusterLogReader();
        var rotated = new ClusterLogReader();
        foreach (var lines in PartsOf($"situations/{name}").Select(part => part.Split('\n')))
        {
            var file = $"{lines[0].Split(' ')[1]}.log";
            Add(whole, file, lines[1..]);
            Add(rotated, file, lines[(lines.Length * 2 / 3)..]);
            Add(rotated, $"{file}.1", lines[1..(lines.Length * 2 / 3)]);
        }

        var expected = ClusterDiagnosis.Of(whole.Finish());
        var actual = ClusterDiagnosis.Of(rotated.Finish());

        Assert.NotEmpty(expected.Causes);
        Assert.Equal((expected.Summary, expected.State?.Text), (actual.Summary, actual.State?.Text));

        static void Add(ClusterLogReader reader, string file, string[] lines)
        {
            reader.BeginFile(file);
            reader.Append(string.Join('\n', lines));
        }
    }

    [Fact]
    public void A_killed_node_was_not_cut_off_because_its_next_process_misses_the_majority() =>
        Assert.DoesNotContain(Of("redis-kill-then-no-majority").Causes, cause => cause.Kind == FaultKind.Partition);

    [Fact]
    public void The_id_of_a_shard_of_Valkey_is_no_member() => Assert.Equal("aaaaaaaa", LogLine.TryRead(
        $"Reconfiguring myself as a replica of node {new string('a', 40)} () in shard {new string('b', 40)}")?.Subject);

    [Fact]
    public void A_failed_node_of_Valkey_without_a_log_is_named_with_its_address() => Assert.Contains(
        "bbbbbbbb (10.0.0.2:6379) is flagged as failed",
        Diagnose($"1:M 29 Dec 2026 07:00:04.417 * FAIL message received from {new string('a', 40)} (10.0.0.1:6379) "
            + $"about {new string('b', 40)} (10.0.0.2:6379)").State?.Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("var/log/pods/db_redis-{0}_0a1b2c3d-1111-2222-3333-44445555666{0}/redis/0.log")]
    [InlineData("containers/redis-{0}_db_redis-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcde{0}.log")]
    public void Logs_of_the_kubelet_have_the_names_of_their_pods(string path)
    {
        var reader = new ClusterLogReader();
        foreach (var (index, part) in PartsOf("situations/redis-8").Index())
        {
            reader.BeginFile(path.Replace("{0}", $"{index}", StringComparison.Ordinal));
            reader.Append(part.AsSpan(part.IndexOf('\n', StringComparison.Ordinal)));
        }

        Assert.Equal(
            "redis-0 redis-1 redis-2 redis-3 redis-4 redis-5",
            string.Join(' ', reader.Finish().Members.Select(member => member.Name)));
    }

    [Theory]
    [InlineData("Error condition on socket for SYNC: Connection reset by peer")]
    [InlineData("MASTER timeout: no data nor PING received...")]
    [InlineData("Disconnecting timedout replica (streaming sync): 10.61.0.16:6379")]
    public void The_warnings_of_a_lost_replication_are_explained(string message)
    {
        var log = Diagnose($"1:S 29 Dec 2026 06:59:38.589 # {message}").Log;

        Assert.Null(log.UnknownWarnings);
        Assert.Single(log.Messages);
    }

    [Fact]
    public void A_node_that_returns_with_an_empty_disk_stays_failed()
    {
        var diagnosis = Of("redis-empty-disk");

        Assert.Contains("n4 is flagged as failed", diagnosis.State?.Text, StringComparison.Ordinal);
        Assert.Contains(diagnosis.Notes, note => note.Contains("under a new id", StringComparison.Ordinal));
    }

    [Fact]
    public void A_log_of_Cassandra_tells_who_was_down_when_however_late_its_gossip_begins() => Assert.Equal(
        [
            "10.61.0.13 was marked DOWN for at least 5 s. No cause was found.",
            "10.61.0.14 was marked DOWN for at least 0.2 s. No cause was found.",
        ],
        Of("cassandra").Incidents.Select(incident => incident.Title));

    private static ClusterDiagnosis Of(string log) => Diagnose(Read($"incidents/{log}")).WithSimulation();
}
