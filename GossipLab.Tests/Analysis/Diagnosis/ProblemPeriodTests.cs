using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;
using static GossipLab.Tests.Analysis.Diagnosis.LongLogs;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// What happened on an earlier day changes no later incident. The recordings of several days come from
/// situations/record.sh with DAYS. In "consul-four-days", n3 lacks UDP on the 28th and 30th, and crashes on the 29th.
/// </summary>
public sealed class ProblemPeriodTests
{
    private const string Consul = "consul-four-days";
    private const string Redis = "redis-five-days";
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    public static MatrixTheoryData<string, string> Pairs { get; } = new(
        ["frozen-process", "packet-loss", "one-link", "overloaded-by-events"],
        ["frozen-process", "packet-loss", "one-link", "starved-member", "isolated", "crashed"]);

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Two_faults_on_different_days_get_the_causes_that_each_gets_alone(string earlier, string later) =>
        Assert.Equal([.. CausesOf(Read(later)), .. CausesOf(Read(earlier))], CausesOf(Join(earlier, later, Day)));

    [Fact]
    public void Minutes_of_calm_are_enough_between_the_faults_of_different_members() => Assert.Equal(
        ["OverloadedMember n4", "OverloadedMember n3"],
        CausesOf(Join("overloaded-by-events", "starved-member", TimeSpan.FromMinutes(3))));

    [Fact]
    public void An_incident_quotes_no_line_of_another_day()
    {
        var latest = Diagnose(Join("frozen-process", "frozen-process", Day)).Causes[0];

        Assert.All(latest.For.SelectMany(evidence => evidence.Lines), line => Assert.Contains("2026/12/25", line));
    }

    [Fact]
    public void Of_very_many_periods_the_latest_are_examined_and_a_note_tells_of_the_others()
    {
        var diagnosis = Diagnose(TextOf([.. DayOf(Consul, 28), .. Repeat(DayOf(Consul, 29), 60, Day)]));

        Assert.Equal(Enumerable.Repeat(FaultKind.StoppedProcess, 50), diagnosis.Incidents.Select(one => one.Kind));
        Assert.Contains("2027-02-26", diagnosis.Describe(diagnosis.OngoingFirst[0]));
        Assert.Contains(diagnosis.Notes, note => note.Contains("The logs have 11 further ones"));
    }

    [Theory]
    [InlineData(24, true)]
    [InlineData(7, false)]
    public void Incidents_at_the_same_time_of_day_point_to_a_scheduled_job(int hours, bool isDaily)
    {
        var lines = DayOf(Consul, 28).Concat(Repeat(DayOf(Consul, 29), 3, TimeSpan.FromHours(hours)));

        var note = Assert.Single(Diagnose(TextOf(lines)).Notes, note => note.StartsWith("3 of the incidents of n3"));

        Assert.Equal(isDaily, note.Contains("scheduled job"));
    }

    [Fact]
    public void Crashes_every_five_minutes_are_one_crash_loop() => Assert.Equal(["CrashLoop n3", "BlockedUdp n3"],
        CausesOf(TextOf([.. DayOf(Consul, 28), .. Repeat(DayOf(Consul, 29), 6, TimeSpan.FromMinutes(5))])));

    [Fact]
    public void A_restart_belongs_to_the_crash_before_it_also_after_days()
    {
        var start = TimeOf("2026/12/29 18:07:11");
        var crash = DayOf(Consul, 29).ToLookup(line => TimeOf(line.Text) >= start);

        var diagnosis = Diagnose(TextOf([.. DayOf(Consul, 28), .. crash[false], .. Shift(crash[true], 2 * Day)]));

        Assert.Equal(2, diagnosis.Incidents.Count);
        Assert.Equal("missed at 2026-12-29 18:06:22, until 2026-12-31 18:07:12, now over",
            diagnosis.Describe(diagnosis.Causes[0]));
    }

    [Fact]
    public void The_last_of_many_crashes_has_its_cause_beside_a_fault_that_never_pauses()
    {
        var refusal = DayOf(Redis, 27).First(line => line.Text.Contains("Unable to AUTH"));
        var lasting = Repeat([.. Shift([refusal], 2 * Day)], 20 * 60, TimeSpan.FromMinutes(1));
        var crashes = Repeat(DayOf(Redis, 29), 20, TimeSpan.FromHours(1));
        var lines = DayOf(Redis, 27).Concat(DayOf(Redis, 28)).Concat(lasting).Concat(crashes);

        var causes = CausesOf(TextOf(lines.OrderBy(line => TimeOf(line.Text))));

        Assert.Equal(20, causes.Count(cause => cause == "StoppedProcess n4"));
    }

    [Fact]
    public void A_repaired_port_is_not_blocked_until_its_next_fault() => Assert.Equal(
        ["2026-12-23T18:05:42", "2026-12-24T18:08:02"],
        Of("consul-wan-blocked-on-two-days").Incidents.Select(one => IncidentPeriod.Write(one.Period.Until!.Value)));

    [Fact]
    public void A_calm_day_between_two_terms_of_one_server_is_no_time_without_a_leader() => Assert.DoesNotContain(
        Of("consul-one-server-for-a-week").Interruptions, one => one.Until - one.From > TimeSpan.FromHours(1));

    [Fact]
    public void An_earlier_loss_of_data_does_not_hide_a_later_one()
    {
        var lines = Enumerable.Range(27, 3).SelectMany(day => DayOf(Redis, day));

        var warning = Diagnose(TextOf(lines.Concat(Repeat(DayOf(Redis, 30), 2, Day)))).DataWarnings[0];

        Assert.Contains("n1 at 2026-12-30 18:09:57 and n1 at 2026-12-31 18:09:57", warning);
    }

    [Fact]
    public void A_suspicion_without_a_verdict_is_not_the_start_of_a_later_crash() => Assert.Contains(
        "n4 and n6 are down (noticed at 18:19:51)", Of("consul-killed-after-a-late-suspicion").State?.Headline);

    [Fact]
    public void A_warning_of_last_week_is_not_counted_with_those_of_today()
    {
        var warnings = new RepeatedWarnings();
        foreach (var second in (int[])[0, 10, 20, 600_000, 600_010])
        {
            warnings.Add("[WARN] agent: Coordinate update blocked by ACLs", TimeSpan.FromSeconds(second));
        }

        Assert.Equal(TimeSpan.FromSeconds(600_000), Assert.Single(warnings.All).First);
    }

    [Fact]
    public void The_timeline_offers_each_time_with_changes_and_then_the_whole_logs() => Assert.Equal(
        ["2026-12-31", "2026-12-29", "2026-12-28"],
        TimelineRange.Of(Of(Consul)).Select(range => IncidentPeriod.Write(range.From)[..10]));

    [Fact]
    public void The_timeline_of_some_minutes_has_no_parts() =>
        Assert.Single(TimelineRange.Of(Diagnose(Read("crashed"))));

    [Fact]
    public void A_shutdown_explains_a_verdict_that_waits_for_a_majority_for_long() => Assert.Contains(
        Of("redis-verdict-long-after-a-shutdown").Causes, cause => cause.Title.StartsWith("n1 was shut down"));

    [Fact]
    public void The_timeline_opens_at_the_latest_incident_also_if_nobody_was_missed()
    {
        var diagnosis = Of("redis-retired-nodes-and-a-wrong-password");
        var start = diagnosis.OngoingFirst[0].Period.From;

        Assert.True(TimelineRange.Of(diagnosis)[0].Overlaps(start, start));
    }

    private static string[] CausesOf(string text)
    {
        var diagnosis = Diagnose(text);
        return
        [
            .. diagnosis.Causes.Select(cause =>
                $"{cause.Kind} {string.Join(' ', cause.Members.Select(one => diagnosis.Log.Members[one].Name))}"),
        ];
    }

    // The fault of the second recording follows the end of the first after a pause, without a new start of the agents.
    private static string Join(string first, string second, TimeSpan pause)
    {
        var earlier = LinesOf(first);
        var later = LinesOf(second);
        var from = later.Where(line => line.Text.Contains("Failed ping")).Min(line => TimeOf(line.Text))
            - TimeSpan.FromSeconds(3);
        var shift = earlier.Max(line => TimeOf(line.Text)) + pause - from;
        return TextOf(earlier.Concat(Shift(later.Where(line => TimeOf(line.Text) >= from), shift!.Value)));
    }
}
