using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs that do not prove a cause or health, and what the diagnosis says instead.</summary>
public sealed class CounterEvidenceTests
{
    private const string Failure = """
        ==> a <==
        2026/03/09 14:20:00 [INFO] serf: EventMemberJoin: b 10.0.0.2
        2026/03/09 14:21:02 [INFO] memberlist: Suspect b has failed, no acks received
        2026/03/09 14:21:07 [INFO] serf: EventMemberFailed: b 10.0.0.2

        """;

    private const string Refused =
        "2026/03/09 14:21:15 [DEBUG] memberlist: Failed to join 10.0.0.2: dial tcp 10.0.0.2:7946: connection refused\n";

    [Fact]
    public void A_member_whose_log_goes_on_has_not_stopped()
    {
        const string Running = "==> b <==\n2026/03/09 14:20:00 agent: a line\n2026/03/09 14:21:30 agent: a line";

        Assert.Equal("StoppedProcess b", RecordedLog.NameOf(Diagnose(Failure, Refused)));
        Assert.Equal(DiagnosisVerdict.Unclear, Diagnose(Failure, Refused, Running).Verdict);
    }

    [Fact]
    public void A_log_of_another_time_does_not_show_an_end()
    {
        var diagnosis = Diagnose(Failure, "==> b <==\n2026/03/09 05:03:00 [INFO] serf: EventMemberJoin: a 10.0.0.1");

        Assert.Contains("check their time zones", diagnosis.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_bridge_address_that_a_reconnect_reaches_is_not_wrong()
    {
        var lines = Read("reports/a4-one-log-unreachable").Split('\n').Select(line =>
            line.Replace("EventMemberJoin:", "attempting reconnect to", StringComparison.Ordinal) + $"\n{line}\n");

        Assert.Contains("Check UDP", Diagnose(lines).Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("reports/d1-one-log-blames-link", "Add the log of a third member")]
    [InlineData("reports/b5-declared-failed", "pine was declared failed.")]
    [InlineData("reports/e1-names-with-suffix", "yew refuted the accusations")]
    [InlineData("programs/alertmanager-info-udp-blocked", "--log.level=debug")]
    [InlineData("reports/i1-redis", "Node aaaaaaaa was flagged as failed")]
    [InlineData("redis/redis7-primaries-pause", "if its log is complete")]
    [InlineData("deployments/serf-info-rolling-crashes", "restarted one after the other")]
    [InlineData("reports/f1-udp-lost-after-restart", "Since its restart, yew answers over TCP only")]
    public void The_summary_says_what_the_logs_show(string log, string words) =>
        Assert.Contains(words, Diagnose(Read(log)).Summary, StringComparison.Ordinal);

    [Theory]
    [InlineData("reports/e1-names-with-suffix")]
    [InlineData("reports/e2-alertmanager-split")]
    public void Random_names_are_linked_to_their_logs(string log) =>
        Assert.Equal([true, true], Diagnose(Read(log)).Log.Members.Select(member => member.HasLog));

    [Theory]
    [InlineData("")]
    [InlineData("==> /logs/{0}/consul.log <==\n")]
    public void Logs_without_a_name_of_their_own_are_told_apart(string header)
    {
        var logs = PartsOf("deployments/consul-info-partition").Select((part, index) =>
            header.Replace("{0}", $"{index}", StringComparison.Ordinal) + part[part.IndexOf('\n')..]);

        Assert.Equal("Partition n1 n3", RecordedLog.NameOf(Diagnose(logs)));
    }

    [Theory]
    [InlineData("Serf agent starting", "serf: EventMemberJoin: a 10.0.0.1")]
    [InlineData("serf: EventMemberJoin: b 10.0.0.2", "serf: attempting reconnect to c 10.0.0.3:7946")]
    [InlineData("serf: EventMemberJoin: b 10.0.0.2", "[ERR] memberlist: Too many pending push/pull requests")]
    public void The_absence_of_suspicions_is_not_health(string first, string second)
    {
        var diagnosis = Diagnose($"2026/03/09 14:20:00 {first}\n2026/03/09 14:20:01 {second}\n",
            "2026/03/09 14:21:00 Join completed. Synced with 1 initial agents");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Theory]
    [InlineData(600, DiagnosisVerdict.Healthy)]
    [InlineData(5, DiagnosisVerdict.Unclear)]
    public void The_rate_of_lost_pings_counts_and_not_their_number(int secondsBetween, DiagnosisVerdict verdict)
    {
        var lines = Enumerable.Range(0, 50).Select(index => $"2026/03/09 {TimeSpan.FromSeconds(index * secondsBetween)}"
            + " [DEBUG] memberlist: Failed ping: b (timeout reached)\n");

        Assert.Equal(verdict, Diagnose(lines).Verdict);
    }

    [Theory]
    [InlineData("", "NeverJoined loki-0")]
    [InlineData("msg=\"joining memberlist cluster succeeded\" reached_nodes=3", "none")]
    public void Failed_joins_of_Loki_count_only_without_a_later_success(string last, string expected)
    {
        const string Start = "ts=2026-03-09T14:20:", Caller = "Z caller=memberlist_client.go:1 level=warn ";
        const string Error = "msg=\"Failed to resolve peers: lookup peers on 10.0.0.53:53: no such host\"\n";

        var diagnosis = Diagnose("==> loki-0 <==\n",
            $"{Start}00{Caller}msg=\"Using memberlist cluster label and node name\" cluster_label= "
                + $"node=loki-0-1a2b3c4d\n",
            $"{Start}01{Caller}{Error}{Start}31{Caller}{Error}", last.Length > 0 ? $"{Start}45{Caller}{last}" : "");

        Assert.Equal(expected, RecordedLog.NameOf(diagnosis));
    }

    [Fact]
    public void Members_of_two_programs_in_one_list_are_merged_clusters() => Assert.Equal(
        FaultKind.MergedClusters, Diagnose("""
            ts=2026-03-09T14:20:00Z msg="Suspect loki-write-0-1a2b3c4d has failed, no acks received"
            ts=2026-03-09T14:20:30Z msg="Suspect tempo-ingester-1-5e6f7a8b has failed, no acks received"
            """).Causes[0].Kind);

    [Fact]
    public void A_configuration_among_the_files_is_evidence()
    {
        var diagnosis = Diagnose(Read("deployments/consul-info-udp-unpublished"),
            "==> run.sh <==\ndocker run -p 8301:8301 consul agent -hcl='gossip_lan { probe_interval = \"2s\" }'");

        Assert.StartsWith("Line 1 of the configuration: 8301 is", diagnosis.Causes[0].For[^1].Text,
            StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromSeconds(2), diagnosis.Log.Program.Options.ProbeInterval);
    }

    [Fact]
    public void Only_the_first_files_without_times_are_tried_as_a_configuration()
    {
        var notes = Enumerable.Repeat("==> notes <==\ntext\n", ClusterLogReader.MaxConfigurations);

        Assert.Null(Diagnose(notes.Append("==> run.sh <==\nconsul agent")).Log.Configuration);
    }
}
