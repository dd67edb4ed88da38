using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Ends, sides and states that the lines do not show, in recordings of Consul 1.7.3.</summary>
public sealed class UnprovedClaimTests
{
    [Fact]
    public void A_member_without_a_log_may_have_started_again_after_its_leave() => Assert.Contains(
        "A new start of n3 behind a cut would not show in these logs.", Of("consul-leave-seen-by-one-client").Notes);

    [Fact]
    public void A_cut_is_not_known_to_last_if_its_other_half_has_fallen_silent() =>
        Assert.Equal(IncidentStatus.Unknown, CutOf(Of("consul-other-half-has-ended")).Period.Status);

    [Theory]
    [InlineData("consul-cut-off-servers-are-shut-down")]
    [InlineData("consul-wakes-beside-a-member-without-a-log")]
    public void A_cut_is_not_over_while_none_of_its_members_is_back(string log) =>
        Assert.Equal(IncidentStatus.Unknown, CutOf(Of(log)).Period.Status);

    [Fact]
    public void A_member_that_is_shut_down_in_a_fault_and_cannot_start_has_no_incident_that_is_over() => Assert.Equal(
        [(FaultKind.SendRefused, IncidentStatus.Unknown), (FaultKind.Shutdown, IncidentStatus.Ongoing)],
        Of("consul-shut-down-without-its-address").Incidents.Select(one => (one.Kind, one.Period.Status)));

    [Theory]
    [InlineData("consul-cut-is-partly-repaired", "00:07:29")]
    [InlineData("consul-only-the-link-to-the-leader-is-repaired", "00:08:31")]
    [InlineData("consul-only-the-link-to-the-leader-is-repaired", "00:08:40")]
    public void A_cut_is_not_over_if_a_probe_or_a_connection_has_just_failed_across_it(string log, string time) =>
        Assert.Equal(IncidentStatus.Unknown, CutOf(CopiedAt(log, time)).Period.Status);

    [Fact]
    public void A_member_that_has_yet_to_return_from_one_cut_gives_the_next_neither_a_side_nor_its_start()
    {
        var cut = CutOf(Of("consul-tails-of-two-cuts-in-turn"));

        Assert.EndsWith("n3 on one side, n1, n4 and n5 on the other. No known line tells the side of n6.", cut.Title);
        Assert.StartsWith("noticed at 15:06:06", cut.Period.ToString());
    }

    [Fact]
    public void A_member_without_a_known_side_is_no_member_of_the_partition()
    {
        var diagnosis = Of("consul-verdict-of-the-cut-before");

        Assert.Equal("n3", diagnosis.Log.Members[Assert.Single(CutOf(diagnosis).Members)].Name);
    }

    [Fact]
    public void A_member_is_not_cut_off_from_all_others_if_one_restarts_on_its_side() => Assert.EndsWith(
        "n3 joined the side of n6 meanwhile.", CutOf(Of("consul-restart-beside-a-cut-off-client")).Title);

    [Fact]
    public void A_member_that_joins_both_sides_is_put_on_neither() =>
        Assert.DoesNotContain("joined the side", CutOf(Of("consul-start-just-after-a-repair")).Title);

    [Fact]
    public void A_leave_is_not_said_to_go_on()
    {
        var diagnosis = Of("consul-leave-taken-for-failure");

        Assert.Equal(
            "noticed at 11:43:15, not back as of the last line at 11:43:18",
            diagnosis.Describe(Assert.Single(diagnosis.Incidents)));
    }

    [Fact]
    public void A_cluster_is_not_healthy_if_two_of_three_servers_have_left() => Assert.Equal(
        DiagnosisVerdict.Unclear, CopiedAt("consul-last-server-killed-after-leaves", "08:06:45").Verdict);

    [Fact]
    public void The_incident_of_a_server_that_is_back_without_its_vote_says_so() => Assert.EndsWith(
        "server2 may still have no vote in Raft.", Assert.Single(Of("consul-wakes-outside-of-raft").Causes).Title);

    private static LikelyCause CutOf(ClusterDiagnosis diagnosis) =>
        Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
}
