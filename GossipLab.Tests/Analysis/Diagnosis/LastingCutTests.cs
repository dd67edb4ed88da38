using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A cut hides what happens behind it, so the answer to a part of the logs has to say less. In each recording, two
/// members are cut off beyond the last line.
/// </summary>
public sealed class LastingCutTests
{
    [Fact]
    public void A_member_that_falls_silent_just_after_a_cut_is_not_called_stopped()
    {
        var diagnosis = Of("consul-freeze-just-after-a-cut");

        Assert.Equal(Absence.Unreached, AbsenceOf(diagnosis, "n1"));
        Assert.DoesNotContain(diagnosis.Incidents, incident => incident.Title.Contains("n1 probably stopped"));
    }

    [Fact]
    public void A_probe_that_may_have_ended_at_a_cut_does_not_rule_out_a_freeze() =>
        Assert.Equal(FaultKind.StoppedOrHung, Assert.Single(Of("consul-tails-of-a-freeze-behind-a-cut").Causes).Kind);

    [Theory]
    [InlineData("consul-tails-with-one-direction-of-a-cut")]
    [InlineData("consul-tails-of-a-freeze-beside-a-cut")]
    [InlineData("consul-tails-of-a-kill-beside-a-cut")]
    public void Tails_that_do_not_tell_the_sides_get_no_partition(string log) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == FaultKind.Partition);

    [Fact]
    public void A_refusal_behind_a_cut_does_not_show_that_a_member_stays_down()
    {
        var diagnosis = Of("consul-restart-behind-a-cut-without-its-log");

        var stop = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.StoppedProcess);
        Assert.Equal(IncidentStatus.Unknown, stop.Period.Status);
        Assert.Equal(Absence.ListedAsFailed, AbsenceOf(diagnosis, "n5"));
    }

    [Fact]
    public void The_mere_end_of_the_logs_of_most_servers_shows_no_lost_quorum() =>
        Assert.False(Of("consul-logs-of-two-servers-copied-before-a-cut").State?.HasLostQuorum);

    [Theory]
    [InlineData("consul-tails-of-a-kill-behind-a-cut", FaultKind.StoppedProcess, "07:35:42")]
    [InlineData("consul-filtered-freeze-behind-a-cut", FaultKind.FrozenProcess, "07:54:49")]
    public void A_fault_behind_a_cut_is_not_dated_by_the_cut(string log, FaultKind kind, string time)
    {
        var fault = Assert.Single(Of(log).Causes, cause => cause.Kind == kind);

        Assert.StartsWith($"noticed at {time}", $"{fault.Period}");
    }

    [Fact]
    public void A_member_that_has_written_nothing_since_it_was_missed_is_not_overloaded() => Assert.DoesNotContain(
        Of("consul-tails-of-a-freeze-and-a-restart").Causes, cause => cause.Kind == FaultKind.OverloadedMember);

    [Fact]
    public void A_partition_does_not_hide_a_member_that_freezes_on_its_larger_side()
    {
        var diagnosis = Of("consul-freeze-beside-a-lasting-cut");

        Assert.Contains(diagnosis.Causes, cause => cause.Title.Contains("n2 and n6 on one side"));
        Assert.Equal(Absence.ListedAsFailed, AbsenceOf(diagnosis, "n4"));
    }

    [Fact]
    public void The_refusals_of_another_node_do_not_rule_out_that_logs_were_copied_early()
    {
        var diagnosis = Of("redis-logs-copied-before-a-shutdown");

        var ends = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.MassRestart);
        Assert.Contains(ends.Against, doubt => doubt.Text.Contains("copied before"));
    }

    [Fact]
    public void A_node_that_suspects_a_healthy_one_just_before_its_verdict_is_not_called_down() =>
        Assert.Equal(Absence.ListedAsFailed, AbsenceOf(Of("valkey-suspicion-just-before-a-verdict"), "n5"));

    [Fact]
    public void One_node_that_has_just_lost_the_majority_does_not_show_that_the_other_logs_have_stopped()
    {
        var diagnosis = Of("valkey-half-of-the-logs-just-after-a-cut");

        Assert.Empty(diagnosis.Causes);
        Assert.Equal(Absence.Silent, AbsenceOf(diagnosis, "n1"));
    }

    private static Absence? AbsenceOf(ClusterDiagnosis diagnosis, string name) =>
        diagnosis.State?.Absent.SingleOrDefault(one => diagnosis.Log.Members[one.Member].Name == name)?.Kind;
}
