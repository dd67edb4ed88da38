using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Servers that go on after others have left, moved or failed. Recorded with Consul 1.7.3.</summary>
public sealed class RemainingVoterTests
{
    // All three servers had all 20 keys, and n2 was the only voter.
    [Fact]
    public void The_last_voter_that_elects_itself_has_no_cluster_of_its_own()
    {
        var diagnosis = Of("consul-last-voter-restarts-after-two-leaves");

        Assert.Empty(diagnosis.DataWarnings);
        Assert.All(diagnosis.Interruptions, one => Assert.DoesNotContain("43.2 s", one.Text));
    }

    [Fact]
    public void A_recovered_server_that_elects_itself_late_has_not_begun_an_empty_cluster() => Assert.All(
        Of("consul-recovered-server-elects-itself-a-minute-later").DataWarnings,
        warning => Assert.DoesNotContain("new, empty cluster", warning));

    [Fact]
    public void Timeouts_to_an_address_that_has_been_replaced_since_need_no_repair() => Assert.DoesNotContain(
        "repair that first", GossipLab.Cli.DiagnosisReport.Write(Of("consul-tails-of-servers-at-new-addresses")));

    // The two lines are 19 ms apart.
    [Fact]
    public void Both_of_two_servers_that_are_removed_at_once_are_no_voters_any_more() => Assert.Equal(
        2,
        Of("consul-two-dead-servers-are-removed-at-once").Incidents
            .Count(one => one.Title.Contains("A leader had removed it from Raft", StringComparison.Ordinal)));

    [Fact]
    public void A_leader_is_not_blamed_for_the_servers_that_it_cannot_reach() => Assert.StartsWith(
        "Look first whether n4 and n5 run", Of("consul-two-of-five-machines-stay-off").OngoingFirst[0].Advice);

    [Theory]
    [InlineData("consul-tails-begin-with-the-return-of-two-servers")]
    [InlineData("consul-tails-of-a-zone-without-udp")]
    public void The_WAN_pool_has_no_incident_for_a_fault_of_the_whole_server(string recording) =>
        Assert.DoesNotContain(Of(recording).Incidents, one => one.Kind == FaultKind.SecondPool);

    // It had grown from three servers to five. Then n2 crashed, and n3 was stopped by mistake.
    [Fact]
    public void A_grown_cluster_that_is_back_at_three_voters_after_a_crash_has_replaced_nobody() =>
        Assert.DoesNotContain("replaced", Of("consul-grown-cluster-loses-two-servers").State!.Headline);

    [Fact]
    public void A_server_that_has_got_the_new_key_is_not_blamed_for_a_client_with_the_old_one() => Assert.Equal(
        "n6 has another encryption key or label than n1, n2 and n3.",
        Of("consul-server-gets-the-new-key-before-a-client").OngoingFirst[0].Title);

    [Fact]
    public void A_server_that_has_met_its_old_peers_is_a_member_although_its_joins_fail() => Assert.Contains(
        Of("consul-server-rejoins-while-two-clones-are-listed").Incidents,
        one => one.Title.StartsWith("The joins of n3 fail", StringComparison.Ordinal));

    [Fact]
    public void One_question_of_watch_is_no_fault_of_TLS() =>
        Assert.Empty(Of("consul-watch-asks-a-healthy-cluster-with-tls").Incidents);

    // The members last failed at 23:47:12, and watch asked at 23:47:54.
    [Fact]
    public void Questions_of_watch_do_not_prolong_a_fault_of_TLS()
    {
        var diagnosis = Of("consul-watch-asks-after-a-repair-of-tls");

        var ofMembers = Assert.Single(diagnosis.Incidents,
            one => one.Title.StartsWith("Connections between", StringComparison.Ordinal));
        Assert.Contains("last seen at 23:47:12", diagnosis.Describe(ofMembers));
    }

    // Both clients had been repaired 30 s before the rolling restart.
    [Fact]
    public void Refusals_that_a_server_applies_within_milliseconds_are_old_ones() => Assert.DoesNotContain(
        Of("consul-tails-repeat-old-refusals-of-names").Incidents, one => one.Kind == FaultKind.Rejected);

    // The leader had removed n1 for it. All writes failed when n3 was stopped.
    [Fact]
    public void A_server_that_is_rejected_for_its_id_can_be_needed_for_the_majority() => Assert.StartsWith(
        "Raft has given n3 a vote all the same",
        Of("consul-server-with-a-copied-id-gets-a-vote").OngoingFirst[0].Steps[0]);

    [Fact]
    public void A_tail_without_the_line_of_a_recovery_does_not_advise_a_start_with_old_data() => Assert.StartsWith(
        "Do not just start n2 with the old data",
        Of("consul-tail-begins-just-after-a-recovery").OngoingFirst[0].Advice);

    [Fact]
    public void Each_member_with_another_key_is_named_however_few_its_lines_are() => Assert.Equal(
        ["n5", "n6", "n8"],
        Of("consul-three-members-miss-a-new-key").Causes.Where(one => one.Kind == FaultKind.KeyMismatch)
            .Select(one => one.Title[..2]).Order());

    [Fact]
    public void A_member_that_only_those_with_another_key_miss_may_be_healthy() => Assert.Contains(
        "n9 was listed as failed only by n5 and n6, which had another key then. So it may be healthy.",
        Of("consul-three-members-miss-a-new-key").Incidents.Select(one => one.Title));

    // The repair of the network cost the side of n3 its 10 latest keys.
    [Fact]
    public void A_recovery_beside_servers_that_still_have_their_quorum_gives_two_clusters()
    {
        var diagnosis = Of("consul-two-servers-are-recovered-beside-a-quorum");

        Assert.Contains("n3 and n2 both led as of their last lines.", diagnosis.State!.Headline);
        Assert.Contains("Before you repair the network, save a snapshot", Assert.Single(diagnosis.Rescues));
    }

    // Only serf/local.keyring had been deleted.
    [Fact]
    public void A_wrong_key_is_not_over_while_the_WAN_pool_reports_it() => Assert.Equal(
        IncidentStatus.Unknown, Of("consul-rollback-leaves-the-key-of-the-wan-pool").Incidents[0].Period.Status);
}
