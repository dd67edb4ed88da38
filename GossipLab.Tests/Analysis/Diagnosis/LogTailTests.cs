using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The last lines of each log, for every number of lines. They can begin within a restart.</summary>
public sealed class LogTailTests
{
    [Theory]
    [InlineData("consul-rolling-restart")]
    [InlineData("consul-power-loss")]
    [InlineData("consul-leader-killed-twice")]
    public void A_line_stays_with_the_member_after_which_its_file_is_named(string recording)
    {
        var lines = LinesOf($"sequences/{recording}").ToHashSet();
        foreach (var (count, diagnosis) in TailsOf(recording))
        {
            var log = diagnosis.Log;
            var quoted = log.Events.Where(found => found.Line >= 0)
                .Select(found => (log.Members[found.Author].Name, log.Texts[found.Line]));

            Assert.True(quoted.All(lines.Contains), $"{count} lines");
        }
    }

    [Theory]
    [InlineData("consul-rolling-restart")]
    [InlineData("consul-slow-shutdown")]
    public void No_tail_makes_a_crash_of_a_clean_restart(string recording) => Assert.All(TailsOf(recording), tail =>
        Assert.DoesNotMatch("a crash or a kill|a crash, a kill|without a shutdown", tail.Diagnosis.Summary));

    [Fact]
    public void A_log_that_begins_within_a_restart_shows_no_freeze()
    {
        var incident = Assert.Single(Of("sequences/consul-killed-and-wiped").Incidents);

        Assert.Equal(FaultKind.Unknown, incident.Kind);
        Assert.EndsWith("Its own log begins only at 16:22:33.", incident.Title);
    }

    [Theory]
    [InlineData("consul-killed-in-turn", FaultKind.Partition)]
    [InlineData("valkey-swapped-addresses", FaultKind.FrozenProcess)]
    public void A_cause_needs_logs_that_cover_its_time(string log, FaultKind wrong) =>
        Assert.DoesNotContain(Of($"sequences/{log}").Incidents, one => one.Kind == wrong);

    [Theory]
    [InlineData("redis-new-primary")]
    [InlineData("redis-two-killed")]
    public void A_node_is_not_blamed_for_a_report_that_was_cut_off(string log) =>
        Assert.DoesNotMatch("redis-[56]", string.Join(' ', Of($"sequences/{log}").Incidents.Select(one => one.Title)));

    [Fact]
    public void A_freeze_that_others_show_does_not_rest_on_a_log_that_begins_later()
    {
        var freeze = Assert.Single(Of("situations/consul-3").Causes, one => one.Kind == FaultKind.FrozenProcess);

        Assert.DoesNotContain(freeze.For, one => one.Text.Contains("without a restart", StringComparison.Ordinal));
        Assert.Contains("begins only at 05:48:07", Assert.Single(freeze.Against).Text);
    }

    [Fact]
    public void An_offset_shows_that_a_replica_had_replicated_before_its_log_begins() =>
        Assert.StartsWith("Data is lost", Of("sequences/redis-empty-copy").Notes[0]);

    [Fact]
    public void One_late_report_of_the_leader_does_not_make_the_others_silent() => Assert.DoesNotContain(
        "may be down", Of("sequences/consul-late-report-of-leader").State?.Text);

    // The logs of all witnesses end before the flagged node writes again.
    [Fact]
    public void An_incident_that_no_later_line_can_confirm_is_dated_by_its_last_sign()
    {
        var diagnosis = LogSamples.TailsOf("redis-restart-in-the-minority", 5);

        Assert.Contains(
            "since 11:40:25 or earlier, last seen at 11:40:31, not known to be over",
            diagnosis.Incidents.Select(diagnosis.Describe));
    }

    private static ClusterDiagnosis Of(string log) => Diagnose(Read(log));

    private static IEnumerable<(int Count, ClusterDiagnosis Diagnosis)> TailsOf(string recording)
    {
        var logs = LinesOf($"sequences/{recording}").ToLookup(line => line.Author, line => line.Text);
        return
            from count in Enumerable.Range(1, logs.Max(log => log.Count()))
            let tails = logs.Select(log => $"==> {log.Key} <==\n{string.Join('\n', log.TakeLast(count))}\n")
            select (count, Diagnose(tails));
    }
}
