using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Consul 1.7.3 and Redis 8.8.0 as services of systemd 252, beside cron and a service that fails every 25 s. The
/// journals were recorded with Assets/logs/journals/record.sh, and printed with "-o short-iso-precise".
/// </summary>
public sealed class JournalTests
{
    private const string FrozenThenKilled = "consul-frozen-then-killed";
    private const string Precise = "short-iso-precise";

    public static TheoryData<string> Outputs => ["short", "short-iso", Precise, "json"];

    [Theory]
    [MemberData(nameof(Outputs))]
    public void The_line_of_systemd_gives_the_time_and_the_signal_of_a_kill(string output)
    {
        var diagnosis = Diagnose(Journal("consul-leader-killed"), output);

        Assert.Equal("n1 ended with the signal KILL at 14:16:38.", Assert.Single(diagnosis.Incidents).Title);
        Assert.EndsWith("n1 is down (since 14:16:38).", diagnosis.State?.Text);
    }

    [Theory]
    [MemberData(nameof(Outputs))]
    public void Lines_of_other_programs_do_not_show_that_a_member_runs(string output)
    {
        var diagnosis = Diagnose(Journal(FrozenThenKilled), output);

        Assert.Equal(
            [(FaultKind.FrozenProcess, IncidentStatus.Over), (FaultKind.StoppedProcess, IncidentStatus.Ongoing)],
            diagnosis.Incidents.Select(one => (one.Kind, one.Period.Status)));
        Assert.DoesNotContain("still ran", diagnosis.State?.Text);
    }

    [Theory]
    [MemberData(nameof(Outputs))]
    public void Errors_and_exits_of_another_service_are_no_fault_of_the_cluster(string output)
    {
        var diagnosis = Diagnose(Journal("consul-healthy"), output);

        Assert.Equal(DiagnosisVerdict.Healthy, diagnosis.Verdict);
        Assert.Contains("backup", Assert.Single(diagnosis.Notes));
    }

    [Theory]
    [InlineData("consul-template")]
    [InlineData("nomad")]
    public void A_service_with_a_similar_or_known_name_is_not_the_member(string name) => Assert.Equal(
        DiagnosisVerdict.Healthy, Diagnose(Journal("consul-healthy").Replace("backup", name)).Verdict);

    [Theory]
    [InlineData("consul-cut-off-then-killed", "n4")]
    [InlineData("redis-killed-without-majority", "n1 n2 n4")]
    [InlineData("consul-restart-fails", "n4")]
    public void A_member_is_down_although_only_systemd_reports_its_end(string recording, string down) =>
        Assert.Equal(down, DownIn(Diagnose(Journal(recording))));

    [Theory]
    [MemberData(nameof(Outputs))]
    public void The_error_of_a_start_that_fails_again_and_again_is_quoted(string output) => Assert.Contains(
        Diagnose(Journal("consul-restart-fails"), output).Notes, note => note.StartsWith("n4 could not start"));

    [Fact]
    public void A_member_that_has_left_and_cannot_start_again_rules_out_health() =>
        Assert.Equal(DiagnosisVerdict.Unclear, Diagnose(Without(Journal("consul-restart-fails"), "systemd|backup"),
            "cat").Verdict);

    [Theory]
    [MemberData(nameof(Outputs))]
    public void The_exit_code_of_a_planned_stop_is_no_crash(string output)
    {
        var incident = Assert.Single(Diagnose(Journal("consul-planned-stops"), output).Incidents);

        Assert.Equal("n2 was shut down and restarted, and others took that for a failure.", incident.Title);
    }

    [Theory]
    [InlineData("short", "09:27:07")]
    [InlineData("short-iso", "14:27:07")]
    public void An_exit_is_on_the_clock_of_the_other_lines(string output, string time) => Assert.Equal(
        $"n5 ended with the signal KILL at {time}.",
        Diagnose(Journal("redis-replica-killed-in-another-zone"), output).Summary);

    [Theory]
    [InlineData("Dec 31 23:59:50", "2026-12-31 23:59:50", "Jan 01 00:00:10", "2027-01-01 00:00:10")]
    [InlineData("Feb 28 23:59:50", "2027-02-28 23:59:50", "Mar 01 00:00:10", "2027-03-01 00:00:10")]
    [InlineData("Dec 31 23:30:00", "2027-01-01 00:30:00", "Dec 31 23:40:00", "2027-01-01 00:40:00")]
    public void A_header_gets_its_year_from_the_program(string header, string own, string later, string expected)
    {
        Assert.Equal(TimeOf(expected), HeaderClock.Of(TimeOf(header), TimeOf(own)).TimeOf(TimeOf(later)));

        static TimeSpan TimeOf(string text) => LogTime.TryFind(text, out var time, out _) ? time : default;
    }

    [Fact]
    public void A_journal_with_only_the_lines_of_systemd_is_the_log_of_its_member() =>
        Assert.Equal("n5", DownIn(Diagnose(Without(Journal(FrozenThenKilled), @" n5 consul\["))));

    [Fact]
    public void A_journal_without_entries_is_an_empty_log() =>
        Assert.True(Assert.Single(LogSamples.Parse("==> n1 <==\n-- No entries --\n").Members).HasFile);

    // The first line is that of Linux for a real process. The others are texts of systemd that were not recorded.
    [Theory]
    [InlineData("kernel: Memory cgroup out of memory: Killed process 30 (consul) total-vm:226908kB", "lack of memory")]
    [InlineData("systemd[1]: consul.service: A process of this unit has been killed by the OOM killer.", "of memory")]
    [InlineData("systemd[1]: consul.service: State 'stop-sigterm' timed out. Killing.", "did not stop on request")]
    [InlineData("kernel: Out of memory: Killed process 77 (java) total-vm:226908kB", "signal KILL at")]
    public void The_line_before_a_kill_can_tell_its_reason(string line, string expected)
    {
        var journal = Regex.Replace(
            Journal("consul-leader-killed"), @"(?m)^(\S+ n1 ).*status=9/KILL", $"$1{line}\n$0");

        Assert.Contains(expected, Diagnose(journal).Summary);
    }

    [Fact]
    public void A_member_whose_service_was_started_again_is_not_down_for_an_earlier_exit()
    {
        var journal = Journal("consul-healthy")
            + "2027-01-02T14:19:30.000000+0000 n5 systemd[1]: consul.service: Main process exited, code=killed, "
            + "status=9/KILL\n2027-01-02T14:19:30.100000+0000 n5 systemd[1]: Started consul.service - Consul.\n";

        var diagnosis = Diagnose(journal);

        Assert.Empty(DownIn(diagnosis));
        Assert.Equal(IncidentStatus.Over, Assert.Single(diagnosis.Incidents).Period.Status);
    }

    [Fact]
    public void A_member_is_not_down_if_others_see_it_return_after_its_journal_ends()
    {
        var diagnosis = Diagnose(Without(Journal("redis-also-to-syslog"), @"^\S+T14:25:\S+ n2 "));

        Assert.Empty(DownIn(diagnosis));
        Assert.Equal(IncidentStatus.Over, Assert.Single(diagnosis.Incidents).Period.Status);
    }

    [Fact]
    public void The_exit_of_one_of_several_services_of_the_program_is_only_quoted()
    {
        var diagnosis = Diagnose(Journal("consul-healthy").Replace("backup.service", "consul@second.service"));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Empty(diagnosis.Incidents);
        Assert.StartsWith("A process ended with exit code 1", diagnosis.Notes[0]);
    }

    [Theory]
    [InlineData("consul-also-to-syslog", "short")]
    [InlineData("redis-also-to-syslog", "short")]
    [InlineData("redis-also-to-syslog", "cat")]
    public void Messages_that_also_went_to_syslog_count_once(string recording, string output)
    {
        var diagnosis = Diagnose(Without(Journal(recording), "backup|cron|CRON"), output);

        Assert.Equal(FaultKind.StoppedProcess, Assert.Single(diagnosis.Incidents).Kind);
        Assert.All(diagnosis.Notes, note => Assert.StartsWith("Writes that had not reached n6", note));
    }

    [Fact]
    public void Lines_without_their_level_do_not_prove_health()
    {
        var journal = Regex.Replace(Journal("consul-healthy"), @" +\S+Z \[\w+\] ", " ");

        Assert.Contains("can lack their level", Diagnose(journal).Summary);
    }

    [Fact]
    public void A_single_line_of_an_unknown_program_is_still_explained() => Assert.Single(LogSamples
        .Parse("Jan 02 14:00:00 n1 shop[7]: [WARN] memberlist: handler queue full, dropping message (3)").Messages);

    [Fact]
    public void Any_number_of_other_programs_hides_no_member()
    {
        var padding = new string('x', SystemLog.MaxHeld / SystemLog.MaxServices);
        var others = Enumerable.Range(0, SystemLog.MaxServices + 1)
            .Select(job => $"2027-01-02T14:00:00.000000+0000 n1 job{job}[7]: {padding}\n");

        var diagnosis = Diagnose($"==> jobs <==\n{string.Concat(others)}{Journal(FrozenThenKilled)}", Precise);

        Assert.Equal("n5", DownIn(diagnosis));
    }

    [Fact]
    public void Of_very_many_exits_the_first_still_dates_the_end()
    {
        var exits = Enumerable.Range(10, 2 * HostService.MaxExits).Select(second => $"2027-01-02T14:18:{second}.0+0000 "
            + "n5 systemd[1]: consul.service: Main process exited, code=exited, status=203/EXEC\n");

        var diagnosis = Diagnose(Journal(FrozenThenKilled) + string.Concat(exits));

        Assert.Contains("n5 is down (since 14:17:20", diagnosis.State?.Text);
    }

    private static string Journal(string recording) => LogSamples.Read($"journals/{recording}");

    private static string Without(string journal, string pattern) =>
        string.Join('\n', journal.Split('\n').Where(line => !Regex.IsMatch(line, pattern)));

    private static string DownIn(ClusterDiagnosis diagnosis) => string.Join(' ', (diagnosis.State?.Absent ?? [])
        .Where(one => one.Kind == Absence.Down).Select(one => diagnosis.Log.Members[one.Member].Name).Order());

    private static ClusterDiagnosis Diagnose(string journal, string output = "short")
    {
        var reader = new CollectedLogReader();
        foreach (var file in Regex.Split(journal, @"(?m)^==> (\S+) <==\n").Skip(1).Chunk(2))
        {
            reader.BeginFile($"{file[0]}/journal.txt");
            reader.Append(Regex.Replace(
                file[1], @"(?m)^(\S+) (\S+) ([^\[:]+)(?:\[(\d+)\])?: (.*)", line => Print(line.Groups, output)));
        }

        return ClusterDiagnosis.Of(reader.Finish());
    }

    private static string Print(GroupCollection line, string output)
    {
        var at = DateTimeOffset.Parse(line[1].Value, CultureInfo.InvariantCulture);
        var rest = line[0].Value[line[1].Length..];
        return output switch
        {
            "short" => $"{at:MMM dd HH:mm:ss}{rest}",
            "short-iso" => $"{at:yyyy-MM-ddTHH:mm:ss}+0000{rest}",
            "cat" => line[5].Value,
            "json" => JsonSerializer.Serialize(new
            {
                __REALTIME_TIMESTAMP = $"{at.ToUnixTimeMilliseconds()}000",
                _HOSTNAME = line[2].Value,
                SYSLOG_IDENTIFIER = line[3].Value,
                _PID = line[4].Value,
                MESSAGE = line[5].Value,
            }),
            _ => line[0].Value,
        };
    }
}
