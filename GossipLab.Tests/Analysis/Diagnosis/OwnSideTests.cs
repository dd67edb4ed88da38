using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// What happens within one side of a cut does not end the cut, and a verdict that only absent members hold does not
/// count at the end. In each recording with a cut, it lasts beyond the last line.
/// </summary>
public sealed class OwnSideTests
{
    private const string Removal = "consul-removal-heard-after-a-freeze";

    [Theory]
    [InlineData("consul-first-join-within-a-cut", "s3")]
    [InlineData("consul-restart-within-a-lasting-cut", "c1 s3")]
    [InlineData("consul-restart-across-a-lasting-cut", "n2 n5")]
    [InlineData("consul-removal-by-the-cut-off-side", "n1 n3")]
    [InlineData("consul-half-of-the-logs-of-a-restart-across-a-cut", "n2 n6")]
    public void Only_the_members_that_are_cut_off_are_missing_at_the_end(string log, string names)
    {
        var diagnosis = Of(log);

        var cut = Assert.Single(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.Equal(FaultKind.Partition, cut.Kind);
        Assert.DoesNotContain("reached again", cut.Title);
        Assert.Equal(names, NamesOf(diagnosis, cut.Affected));
        Assert.Equal(names, NamesOf(diagnosis, diagnosis.State?.Absent.Select(one => one.Member) ?? []));
    }

    [Theory]
    [InlineData("redis-restart-within-a-cut")]
    [InlineData("redis-two-restarts-within-a-cut")]
    public void A_node_that_serves_just_after_its_start_is_still_cut_off(string log)
    {
        var diagnosis = Of(log);

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
        Assert.Equal(IncidentStatus.Ongoing, cut.Period.Status);
        Assert.Contains("n6 is not reached", diagnosis.State?.Text);
    }

    [Fact]
    public void The_flag_in_the_log_of_a_dead_node_is_not_held() =>
        Assert.DoesNotContain("98e95ca2", Of("redis-tails-with-the-flag-of-a-dead-node").State?.Text);

    [Fact]
    public void A_primary_that_is_killed_beside_a_cut_has_an_incident_and_refuses_no_commands()
    {
        var diagnosis = Of("valkey-primary-killed-beside-a-cut");

        Assert.Contains(diagnosis.Incidents, incident => incident.Title.Contains("(n3) are refused"));
        Assert.Contains("n2, n4 and n6 refused commands", diagnosis.State?.Text);
        Assert.Equal("n1 n2 n4 n6", NamesOf(diagnosis, diagnosis.Interruptions[0].Members));
    }

    [Fact]
    public void The_late_leave_in_the_log_of_a_frozen_member_does_not_outweigh_a_removal() =>
        Assert.Contains("s2 was taken for failed and removed (by 07:17:43)", Of(Removal).State?.Text);

    [Fact]
    public void A_leave_that_only_a_waking_member_reports_can_be_a_removal()
    {
        var ofFrozen = Regex.Split(Read($"sequences/{Removal}"), "(?m)^(?===> c2 <==)")[0];

        Assert.Contains("s2 has left, or has failed and was removed", Diagnose(ofFrozen).State?.Text);
    }

    [Fact]
    public void Restarts_at_which_all_members_were_there_hide_no_failure() =>
        Assert.DoesNotContain("does not learn", Of(Removal).State?.Text);

    [Fact]
    public void A_repeated_warning_is_quoted_as_its_first_line()
    {
        var lines = Enumerable.Range(1, 4).Select(tens => $"2026-01-01T10:01:{tens}0.000Z [WARN]  agent: disk slow");
        var join = "2026-01-01T10:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 10.0.0.2";

        var diagnosis = Diagnose(string.Join('\n', lines.Prepend(join).Prepend("==> n1 <==")));

        Assert.Contains(
            "last at 10:01:40, and no incident is known to explain it. "
            + "One of these lines: \"2026-01-01T10:01:40",
            string.Join(' ', diagnosis.Notes.Prepend(diagnosis.Summary)));
    }

    private static string NamesOf(ClusterDiagnosis diagnosis, IEnumerable<int> members) =>
        string.Join(' ', members.Select(member => diagnosis.Log.Members[member].Name).Order(StringComparer.Ordinal));
}
