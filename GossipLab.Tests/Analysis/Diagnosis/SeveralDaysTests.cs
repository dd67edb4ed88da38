using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Cli;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs from production cover days or weeks. A time of day alone would read as one of the last day.</summary>
public sealed class SeveralDaysTests
{
    [Theory]
    [InlineData("2026/12/21", "2026/12/24", "2026-12-21", "2026-12-24")]
    [InlineData("Dec 21", "Dec 24", "Dec 21", "Dec 24")]
    public void A_failure_of_an_earlier_day_has_its_date(string first, string last, string failed, string ended)
    {
        var diagnosis = Diagnose(FailureOn(first, last));

        Assert.StartsWith($"At the end of the logs, {ended} 14:00:00,", diagnosis.State?.Headline);
        Assert.Contains($"{failed} 13:00:00", diagnosis.State?.Headline);
        Assert.Contains($"{failed} 13:00:00", diagnosis.Describe(Assert.Single(diagnosis.Incidents)));
    }

    [Fact]
    public void Logs_of_one_day_get_only_times_of_day() =>
        Assert.StartsWith("At the end of the logs, 14:00:00,", Diagnose(FailureOn("Dec 21", "Dec 21")).State?.Headline);

    [Fact]
    public void Single_failures_on_several_days_are_no_flapping()
    {
        var lines = from day in (int[])[21, 24, 27]
                    select $"""
                        Dec {day} 13:00:05 [INFO] serf: EventMemberFailed: n2 10.0.0.2
                        Dec {day} 13:00:20 [INFO] serf: EventMemberJoin: n2 10.0.0.2

                        """;

        Assert.Contains("n2 was declared failed.", Diagnose(lines).Summary);
    }

    [Fact]
    public void No_sentence_about_any_recording_leaves_out_a_date() => Faults.AssertNone(
        from path in Directory.GetFiles(RecordedLog.Folder, "*.log", SearchOption.AllDirectories)
        let log = Parse(File.ReadAllText(path))
        where log.Members.All(member => member.First is not { } first || LogTime.HasYear(first))
        from line in DiagnosisReport.Write(ClusterDiagnosis.Of(log with { Times = TimeFormat.Dated })).Split('\n')
        where !IsQuoted(line)
            && Regex.IsMatch(line, @"(?<!\d{4}[-/]\d\d[-/]\d\d |""[A-Z][a-z]{2} \d\d )\b\d\d:\d\d:\d\d\b(?!\.\d)")
        select $"{Path.GetFileName(path)}: {line}");

    [Fact]
    public void The_search_for_the_last_line_of_a_kind_does_not_read_the_days_before()
    {
        var events = Parse(Read("starved-member")).Events;
        var compared = 0;

        var last = EventIndex.Within([.. events], TimeSpan.MinValue, events[^20].At).LastOf(_ => ++compared > 0);

        Assert.Equal(events[^20].At, last?.At);
        Assert.Equal(1, compared);
    }

    private static bool IsQuoted(string line) => line.StartsWith("      ", StringComparison.Ordinal);

    private static string FailureOn(string first, string last) => $"""
        ==> n1 <==
        {first} 12:00:00 [INFO] serf: EventMemberJoin: n2 10.0.0.2
        {first} 13:00:00 [INFO] memberlist: Suspect n2 has failed, no acks received
        {first} 13:00:05 [INFO] serf: EventMemberFailed: n2 10.0.0.2
        {last} 14:00:00 [INFO] serf: attempting reconnect to n2 10.0.0.2:7946
        """;
}
