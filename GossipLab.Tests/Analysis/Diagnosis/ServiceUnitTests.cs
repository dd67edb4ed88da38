using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The output of "journalctl -u" for Consul 1.7.3 and Redis 8.8.0 with unusual units and log levels.</summary>
public sealed class ServiceUnitTests
{
    // All six nodes run at the end, and the state is "ok".
    [Fact]
    public void At_the_level_warning_no_outage_is_said_to_last()
    {
        var diagnosis = Journal("redis-at-the-level-warning");

        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.All(diagnosis.Incidents, one => Assert.Equal(IncidentStatus.Over, one.Period.Status));
        Assert.Contains("the log level", diagnosis.State?.Headline);
        Assert.Empty(diagnosis.Notes);
    }

    [Fact]
    public void At_the_level_warn_systemd_tells_who_is_down()
    {
        Assert.Contains("n5 is down", Journal("consul-at-the-level-warn").State?.Headline);
        Assert.Contains("n3 stopped on request at 15:04:31.", Journal("consul-at-the-level-warn", "15:04:50").Summary);
    }

    [Theory]
    [InlineData("consul-machine-loses-power")]
    [InlineData("redis-machine-loses-power")]
    public void A_boot_without_a_shutdown_points_to_the_machine_and_not_to_the_process(string recording)
    {
        var incident = Assert.Single(Journal(recording).Incidents);

        Assert.Equal("The machine of n3 went down without a shutdown, and was booted again.", incident.Title);
        Assert.Contains("journalctl -b -1", incident.Advice);
    }

    [Fact]
    public void Warnings_alone_do_not_show_that_no_leader_was_elected() =>
        Assert.DoesNotContain("Writes fail", Journal("consul-warnings-of-syslog").Summary);

    [Fact]
    public void The_start_and_the_stop_of_a_cache_are_not_those_of_the_member_on_its_host()
    {
        var diagnosis = Journal("redis-broken-units-beside-a-cache");

        Assert.DoesNotContain("n3", diagnosis.Summary + diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("n2", "Correct its unit or its installation")]
    [InlineData("n5", "Permission denied")]
    public void Starts_that_fail_in_a_row_are_one_incident_with_their_reason(string member, string advice) =>
        Assert.Contains(advice, Assert.Single(
            Journal("redis-broken-units-beside-a-cache").Incidents, one => one.Title.StartsWith(member)).Advice);

    [Fact]
    public void A_start_that_times_out_again_and_again_is_a_loop()
    {
        var loop = Assert.Single(Journal("redis-start-times-out").Incidents);

        Assert.Equal((FaultKind.CrashLoop, IncidentStatus.Unknown), (loop.Kind, loop.Period.Status));
        Assert.StartsWith("Check Type and TimeoutStartSec", loop.Advice);
    }

    [Theory]
    [InlineData("consul-started-by-hand", "15:07:20")]
    [InlineData("consul-started-by-hand", "15:08:00")]
    [InlineData("redis-started-by-hand", "15:08:00")]
    public void A_member_that_was_started_outside_its_unit_is_not_down(string recording, string until) =>
        Assert.Contains("n4 may be back", Journal(recording, until).State?.Headline);

    [Theory]
    [InlineData("consul-all-servers-stopped")]
    [InlineData("consul-last-voters-stopped")]
    public void The_quorum_is_lost_although_no_server_is_left_to_report_it(string recording)
    {
        var diagnosis = Journal(recording);

        Assert.True(diagnosis.State?.HasLostQuorum);
        Assert.StartsWith("All servers are missing.", diagnosis.OngoingFirst[0].Advice);
    }

    [Fact]
    public void An_election_outdates_what_a_dead_server_last_saw() => Assert.DoesNotContain(
        Journal("consul-recovered-with-one-voter").Incidents, one => one.Advice.Contains("no known line ends that"));

    [Fact]
    public void A_replica_needs_no_backup_for_a_damaged_file() => Assert.Contains(
        "is a replica of a running primary", Journal("redis-replica-with-a-damaged-file").OngoingFirst[0].Advice);

    [Fact]
    public void The_times_of_several_suspicions_are_those_of_the_last_ones() =>
        Assert.Contains("were last called", Journal("valkey-two-primaries-lose-power").State?.Text);

    private static ClusterDiagnosis Journal(string recording, string until = "24:00:00") =>
        Diagnose(TextOf(LinesOf($"journals/{recording}")
            .Where(line => string.CompareOrdinal(Regex.Match(line.Text, @"\d\d:\d\d:\d\d").Value, until) < 0)));
}
