using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Redis 8.8.0 and Valkey 9.1.0 write local time without a zone, so the time in a log can go back.</summary>
public sealed class ClockStepTests
{
    private const string Recording = "sequences/redis-wrong-password-twice";

    [Fact]
    public void A_node_that_restarts_in_another_time_zone_gives_no_invented_outage()
    {
        var diagnosis = Of("valkey-restart-in-another-time-zone");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Empty(diagnosis.Incidents);
        Assert.StartsWith("In the log of r4, the time goes back from 2026-12-31 12:11:15", diagnosis.Summary);
    }

    [Fact]
    public void A_start_in_a_zone_further_east_is_noticed_by_the_log_of_its_replica()
    {
        var diagnosis = Of("redis-restart-one-hour-ahead");

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("another node meets a peer exactly 1 h 0 min earlier", diagnosis.Summary);
    }

    [Theory]
    [InlineData("$1:$2 $3 $4")]
    [InlineData("pid=$1 role=primary timestamp=\"$3\" level=notice message=\"$4\"")]
    [InlineData("{\"pid\":$1,\"role\":\"primary\",\"timestamp\":\"$3\",\"message\":\"$4\"}")]
    public void Valkey_can_write_its_times_as_milliseconds_since_1970(string form)
    {
        var text = Regex.Replace(
            Read("sequences/valkey-times-in-milliseconds"), @"(?m)^(\d+):(\w) (\d{13}) (.*)$", form);

        var diagnosis = Diagnose(text);

        Assert.Equal("14:57:19", diagnosis.Log.Times.Write(diagnosis.State!.At));
        Assert.Contains(diagnosis.Causes, one => one.Title.StartsWith("r3 was running when it was cut off"));
    }

    [Fact]
    public void If_the_first_log_is_in_another_zone_only_that_one_is_shifted()
    {
        var diagnosis = Of("redis-first-log-one-hour-ahead");

        var shifted = Assert.Single(diagnosis.Log.Members, member => member.Shift != TimeSpan.Zero);
        Assert.Equal(("n1", TimeSpan.FromHours(-1)), (shifted.Name, shifted.Shift));
        Assert.Contains(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
    }

    [Fact]
    public void A_cause_does_not_hide_that_two_logs_have_no_time_in_common()
    {
        var logs = PartsOf("sequences/valkey-incoming-bus-is-blocked");
        logs[0] = logs[0].Replace("2026 15:", "2027 15:", StringComparison.Ordinal);

        Assert.Contains(Diagnose(logs).Notes, note => note.EndsWith("or check their time zones."));
    }

    [Theory]
    [InlineData("valkey-restart-five-hours-behind")]
    [InlineData("redis-restart-five-hours-behind")] // Its process begins with a warning, not with the line of a start.
    public void A_part_that_is_whole_hours_older_than_all_logs_is_no_rotated_file(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("that member may have changed its zone there", diagnosis.Summary);
    }

    [Theory]
    [InlineData("29 Mar 2026", true)]
    [InlineData("08 Mar 2026", true)]
    [InlineData("22 Mar 2026", false)]
    public void An_outage_across_the_start_of_daylight_saving_time_may_be_an_hour_shorter(string day, bool isTold)
    {
        // The node is flagged at 14:28:38. Here the clocks skip an hour two seconds later.
        var text = Regex.Replace(Read("sequences/redis-replica-killed-during-an-outage"), @"31 Dec 2026 14:28:(\d)",
            time => $"{day} {(time.Groups[1].Value[0] < '4' ? "01:59" : "03:00")}:{time.Groups[1]}");

        Assert.Equal(isTold, Diagnose(text).Notes.Any(note => note.EndsWith("is an hour too long.")));
    }

    [Fact]
    public void A_node_that_restarts_in_a_zone_further_east_is_noticed_by_its_verdicts()
    {
        var diagnosis = Of("valkey-restart-two-hours-ahead");

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("that others report 2 h 0 min earlier", diagnosis.Summary);
    }

    [Theory]
    [InlineData("25 Oct 2026")]
    [InlineData("01 Nov 2026")]
    public void Logs_across_the_end_of_daylight_saving_time_are_not_sorted_by_their_times(string day)
    {
        var diagnosis = Diagnose(WithStepBack(day));

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("in a night in which daylight saving time ends", diagnosis.Summary);
    }

    [Fact]
    public void On_another_day_a_step_of_an_hour_in_several_logs_is_a_change_of_the_clocks_too()
    {
        var diagnosis = Diagnose(WithStepBack("26 Oct 2026"));

        Assert.Empty(diagnosis.Incidents);
        Assert.Contains("and other logs have such a step too", diagnosis.Summary);
    }

    [Fact]
    public void After_a_step_of_another_length_the_parts_count_as_rotated_files_and_a_note_says_so() => Assert.Contains(
        Diagnose(WithStepBack("26 Oct 2026").Replace("2026 02:00", "2026 02:07")).Notes,
        note => note.Contains("If the clock or the time zone changed"));

    // The recording runs from 11:46 to 11:48. Here its last minute follows 02:59 as 02:00.
    private static string WithStepBack(string day) => Regex.Replace(Read(Recording), @"31 Dec 2026 11:4(\d)",
        time => time.Groups[1].Value switch
        {
            "6" => $"{day} 02:58",
            "7" => $"{day} 02:59",
            _ => $"{day} 02:00",
        });
}
