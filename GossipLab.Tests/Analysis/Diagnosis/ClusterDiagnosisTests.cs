using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

public sealed class ClusterDiagnosisTests
{
    private const string Join = "2026/12/24 12:00:00 [INFO] serf: EventMemberJoin: n1 10.0.0.1\n";

    [Theory]
    [InlineData("key-missing", "n9", "n9 has another encryption key or label than 10.77.0.11 and 10.77.0.12.")]
    [InlineData("key-wrong", "n1", "n3 has another encryption key or label than n1.")]
    public void The_log_of_either_side_shows_a_key_mismatch(string log, string member, string summary) =>
        Assert.Equal(summary, Diagnose(LogOf(log, member)).Summary);

    [Fact]
    public void One_log_cannot_tell_a_member_without_a_key_from_a_scanner()
    {
        var diagnosis = Diagnose(LogOf("key-missing", "n1"));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.StartsWith("10.77.0.19 is no known member", diagnosis.Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2026/12/24 12:05:06 [ERR] memberlist: Failed to encode ack: short write")]
    [InlineData("ts=2026-12-24T12:05:06Z caller=memberlist_logger.go:74 level=warn msg=\"Got ping for unexpected\"")]
    [InlineData("""{"@level":"warn","@message":"memberlist: Failed to parse","@timestamp":"2026-12-24T12:05:06Z"}""",
        "2026-12-24T12:05:06Z [WARN]  memberlist: Failed to parse")]
    public void An_unknown_warning_is_shown_and_is_not_healthy(string line, string? asText = null)
    {
        var diagnosis = Diagnose(Join + string.Join('\n', Enumerable.Repeat(line, 4)));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Equal(Enumerable.Repeat(asText ?? line, 3), diagnosis.Log.UnknownWarnings?.Lines);
    }

    [Fact]
    public void A_log_full_of_refutations_is_not_healthy()
    {
        var lines = Enumerable.Repeat(
            "2026/12/24 12:05:06 [WARN] memberlist: Refuting a suspect message (from: n2)\n", 20);

        Assert.Equal(DiagnosisVerdict.Unclear, Diagnose(string.Concat(lines)).Verdict);
    }

    // The health score is from Serf 0.8.2 after the signal USR1.
    [Fact]
    public void Refutations_gaps_confirmations_and_health_scores_are_extracted()
    {
        var activities = Diagnose("""
            ==> n1 <==
            2026/12/24 12:05:00 [WARN] memberlist: Refuting a suspect message (from: n2)
            2026/12/24 12:05:50 [WARN] memberlist: Refuting a suspect message (from: n2)
            2026/12/24 12:06:10 [WARN] memberlist: Refuting a suspect message (from: n2)
            [2026-12-24 12:05:10 +0000 UTC][G] 'serf-agent.memberlist.health.score': 5.000
            2026/12/24 12:06:15 [INFO] memberlist: Marking n2 as failed, suspect timeout reached (3 peer confirmations)
            """).Activities;

        Assert.Equal([(2, 50, null, 5), (null, null, 3, null)], activities.Select(one =>
            (one.RefutationsPerMinute, one.LongestGapSeconds, one.Confirmations, one.HealthScore)));
    }

    [Theory]
    [InlineData("no line", "n4 is overloaded: it answers too late, and also accuses other members.")]
    [InlineData("Suspect n4", "n4 is overloaded: it reads answers too late and accuses other members.")]
    [InlineData("Suspect n[^4]",
        "n4 is overloaded, or frozen at times: it answers too late and is accused by other members.")]
    public void An_overloaded_member_is_named_as_accuser_or_as_accused(string removed, string summary) =>
        Assert.Equal(summary, Diagnose(Regex.Replace(Read("starved-member"), removed, "")).Summary);

    [Fact]
    public void A_late_write_in_its_own_log_identifies_an_overloaded_member() => Assert.StartsWith(
        "n4 is overloaded", Diagnose(LogOf("starved-member", "n4")).Summary, StringComparison.Ordinal);

    [Fact]
    public void The_log_of_one_other_member_shows_an_overloaded_one()
    {
        var diagnosis = Diagnose(LogOf("starved-member", "n1"));

        Assert.Equal(FaultKind.OverloadedMember, diagnosis.Causes[0].Kind);
        Assert.Contains("n4", diagnosis.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void Its_own_log_without_a_late_write_does_not_identify_an_overloaded_member()
    {
        var diagnosis = Diagnose(LogOf("starved-member", "n4").Replace("write", "read", StringComparison.Ordinal));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.EndsWith("cut off or slow. Add the logs of other members from the same time.", diagnosis.Summary);
    }

    [Fact]
    public void A_missing_log_is_named_as_evidence_that_is_missing()
    {
        var diagnosis = Diagnose($"{LogOf("frozen-process", "n1")}\n{LogOf("frozen-process", "n2")}");

        Assert.Equal(FaultKind.FrozenProcess, diagnosis.Causes[0].Kind);
        Assert.Contains("The log of n4 is missing", diagnosis.Causes[0].Against[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("starved-member", FaultKind.OverloadedMember)]
    [InlineData("partition", FaultKind.Partition)]
    [InlineData("udp-blocked-everywhere", FaultKind.BlockedUdp)]
    [InlineData("mass-restart", FaultKind.MassRestart)]
    public void Logs_at_level_INFO_are_enough_for_most_causes(string log, FaultKind expected)
    {
        var lines = Read(log).Split('\n').Where(line => !line.Contains("[DEBUG]", StringComparison.Ordinal));

        Assert.Equal(expected, Diagnose(string.Join('\n', lines)).Causes[0].Kind);
    }

    [Fact]
    public void A_start_that_two_messages_report_is_one_restart()
    {
        var diagnosis = Diagnose("""
            2026-12-24T12:05:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n1 10.0.0.1
            2026-12-24T12:09:00.000Z [INFO]  agent.server.raft: initial configuration: index=1 servers="[]"
            2026-12-24T12:09:00.200Z [INFO]  agent: started state syncer
            """);

        Assert.Single(diagnosis.Restarts);
    }

    [Fact]
    public void The_loss_is_estimated()
    {
        var cause = Diagnose(Read("packet-loss")).Causes[0];

        Assert.InRange(cause.Loss, 0.30, 0.40); // The script drops 35 %.
    }

    [Theory]
    [InlineData("isolated")]
    [InlineData("udp-blocked-member")]
    [InlineData("one-link")]
    [InlineData("starved-member")]
    [InlineData("new-address")]
    [InlineData("nomad-isolated")]
    public void The_simulated_fault_matches_the_real_one(string log)
    {
        var check = ReplayCheck.Run(Diagnose(Read(log)));

        Assert.True(check?.IsMatch, string.Join('\n', check?.Figures ?? []));
    }

    [Fact]
    public void The_same_rate_with_another_accused_member_is_no_match()
    {
        var real = Diagnose(Read("udp-blocked-member"));

        var check = ReplayCheck.Run(real with { Causes = [real.Causes[0] with { Members = [0] }] });

        Assert.Contains("differs from the logs in who accuses whom.", check?.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void The_lines_of_a_fault_without_a_cause_are_not_compared()
    {
        var diagnosis = Diagnose(KilledBesideAnUnknownFault()).WithSimulation();

        Assert.Equal("client6 probably stopped. A machine that is down or paused leaves the same lines, and so does a "
            + "hang behind a cut. It was removed with force-leave at 19:53:58.", Assert.Single(diagnosis.Causes).Title);
        Assert.True(diagnosis.Check?.IsMatch);
    }

    [Fact]
    public void Lines_that_belong_to_no_incident_withdraw_no_cause()
    {
        var diagnosis = Diagnose(KilledBesideAnUnknownFault()) with { Others = [] };

        var check = diagnosis.WithSimulation().Check;

        Assert.False(check?.IsRefuted);
        Assert.EndsWith("at that time, which the runs lack.", check?.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_cause_whose_figures_differ_is_withdrawn()
    {
        var real = Diagnose(Read("udp-blocked-member"));

        var wrong = (real with { Causes = [real.Causes[0] with { Members = [0] }] }).WithSimulation();

        Assert.Equal(DiagnosisVerdict.Unclear, wrong.Verdict);
        Assert.Empty(wrong.Causes);
        Assert.Contains("withdrawn", wrong.Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("deployments/serf-info-udp-unpublished", "cannot tell it from packet loss.")]
    [InlineData("starved-member", "speak against a single freeze.")]
    public void Rival_causes_are_simulated(string log, string words) =>
        Assert.EndsWith(words, Diagnose(Read(log)).WithSimulation().Check?.Summary, StringComparison.Ordinal);

    [Fact]
    public void UDP_that_is_lost_only_at_times_is_not_called_blocked()
    {
        var lines = Read("deployments/serf-info-udp-unpublished").Split('\n')
            .Where((line, index) => !line.Contains("Was able", StringComparison.Ordinal) || index % 5 == 0);

        Assert.Equal(DiagnosisVerdict.Unclear, Diagnose(string.Join('\n', lines)).WithSimulation().Verdict);
    }

    [Fact]
    public void The_same_rate_in_one_burst_is_no_match()
    {
        var real = Diagnose(Read("udp-blocked-member"));
        var burst = real.Log.Events.Select(found => found with { At = real.Causes[0].From });

        var check = ReplayCheck.Run(real with { Log = real.Log with { Events = [.. burst] } });

        Assert.Contains("differs from the logs in rhythm.", check?.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_log_of_many_members_that_all_fail_and_return_is_read_to_the_end()
    {
        var reader = new ClusterLogReader();
        for (var index = 0; index < 300_000; index++)
        {
            var (name, time) = ($"m{index * 7 % 1_500}", TimeSpan.FromSeconds(index / 4));
            reader.Append($"m{index % 1_500} | 2026/12/2{time.Days} {time:hh\\:mm\\:ss} [INFO] " + (index % 3) switch
            {
                0 => $"memberlist: Suspect {name} has failed, no acks received\n",
                1 => $"serf: EventMemberFailed: {name} 10.0.0.1\n",
                _ => $"serf: EventMemberJoin: {name} 10.0.0.1\n",
            });
        }

        var diagnosis = ClusterDiagnosis.Of(reader.Finish());

        Assert.Equal(1_500, diagnosis.Log.Members.Count);
        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
    }

    // A recorded file has the logs of all members, each after a line with the name.
    private static string LogOf(string log, string member)
    {
        var text = Read(log);
        var start = text.IndexOf($"==> {member} <==", StringComparison.Ordinal);
        var end = text.IndexOf("\n==> n", start, StringComparison.Ordinal);
        return end < 0 ? text[start..] : text[start..end];
    }

    // Without the refutations, no line tells that client4 could send. It also misses too few members to seem cut off.
    private static string KilledBesideAnUnknownFault() => string.Join('\n',
        Read("sequences/consul-killed-beside-an-unknown-fault").Split('\n')
            .Where(line => !line.Contains("(from: client4)", StringComparison.Ordinal))
            .Where(line => !line.Contains("Suspect server1", StringComparison.Ordinal)));
}
