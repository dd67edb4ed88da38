using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What an answer says beside its cause holds for all lines, also those of the WAN pool.</summary>
public sealed class SideClaimTests
{
    [Fact]
    public void A_server_that_cannot_send_pings_has_no_blocked_port_of_Raft() => Assert.Equal(
        [FaultKind.SendRefused, FaultKind.StoppedProcess], Of("one-log-cannot-send").Causes.Select(one => one.Kind));

    [Fact]
    public void A_suspicion_in_the_WAN_pool_is_not_denied() =>
        Assert.StartsWith("The WAN pool suspected server1", Of("begins-after-two-failures").Summary);

    [Fact]
    public void The_author_of_one_log_that_accuses_several_members_may_be_cut_off()
    {
        const string Doubt = "its author may itself be the one that was cut off";
        var diagnosis = Of("one-log-link-down");

        Assert.Contains(Doubt, diagnosis.Summary);
        Assert.DoesNotContain("client5", diagnosis.Summary);
        Assert.NotEmpty(diagnosis.Incidents);
        Assert.All(diagnosis.Incidents, incident => Assert.Contains(Doubt, incident.Advice));
    }

    [Fact]
    public void One_of_several_logs_that_alone_accuses_several_members_is_named_before_them()
    {
        var diagnosis = Of("lone-accuser-without-start");

        Assert.Contains(
            "client6 (since 19:41:20 or earlier) and server2 (since 19:41:11 or earlier) are listed as failed by "
                + "client4",
            diagnosis.State?.Text);
        Assert.Contains("client4 alone accuses several members", diagnosis.Summary);
        Assert.All(diagnosis.Incidents, incident => Assert.StartsWith("client4 alone accuses", incident.Advice));
    }

    [Fact]
    public void The_return_of_the_majority_does_not_end_the_absence_of_a_node_with_an_empty_log()
    {
        var diagnosis = Diagnose(Read("sequences/valkey-empty-log-of-a-dead-primary"));

        var incident = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("redis-2"));
        Assert.Equal(IncidentStatus.Unknown, incident.Period.Status);
        Assert.Contains("redis-2 has written nothing since", diagnosis.State?.Text);
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Theory]
    [InlineData("redis-one-of-two-shutdowns-restarted")]
    [InlineData("valkey-short-loss-of-the-majority")]
    public void The_return_of_the_majority_ends_no_shutdown_and_accuses_no_replica(string recording)
    {
        var diagnosis = Diagnose(Read($"sequences/{recording}"));

        var incidents = diagnosis.Incidents.Select(one => (one.Title.Split(' ')[0], one.Period.Status));

        Assert.Equal([("redis-2", IncidentStatus.Over), ("redis-3", IncidentStatus.Ongoing)], incidents);
    }

    [Fact]
    public void The_simulation_of_one_fault_does_not_withdraw_a_cause_that_overlaps_with_another() => Assert.Contains(
        Of("udp-blocked-and-shutdown").WithSimulation().Causes, one => one.Kind == FaultKind.BlockedUdp);

    [Fact]
    public void Refused_packets_begin_with_their_first_line_and_not_with_an_earlier_fault()
    {
        var refusal = Assert.Single(Of("frozen-then-cannot-send").Causes, one => one.Kind == FaultKind.SendRefused);

        Assert.StartsWith("noticed at 20:10:59", refusal.Period.ToString());
    }

    [Fact]
    public void Two_nodes_without_ids_that_have_not_returned_may_be_swapped() => Assert.Contains(
        Diagnose(Read("sequences/redis-two-down-without-ids")).Notes, note => note.Contains("each other's state"));

    [Fact]
    public void A_suspicion_without_a_verdict_may_have_been_refuted() =>
        Assert.Contains("client5 may still be suspected", Of("one-log-link-down").State?.Text);

    [Fact]
    public void A_verdict_without_an_own_probe_does_not_tell_a_stop_from_a_hang() =>
        Assert.Equal(FaultKind.StoppedOrHung, Assert.Single(Of("frozen-without-own-probe").Causes).Kind);

    [Fact]
    public void A_member_that_no_line_names_gets_no_side() => Assert.EndsWith(
        "client4 and server1 on the other. No known line tells the side of server2 and server3.",
        Of("two-logs-of-a-young-partition").Summary);

    [Fact]
    public void The_last_lost_probe_of_a_partition_is_no_freeze() =>
        Assert.Empty(Of("two-logs-as-a-partition-heals").Causes);

    [Fact]
    public void A_log_with_the_removal_of_a_failed_server_is_not_healthy()
    {
        var parts = Read("sequences/consul-begins-after-two-failures").Split("==> ");
        var client = parts.Single(part => part.StartsWith("client5", StringComparison.Ordinal));

        Assert.StartsWith("The logs have the removal of server1", Diagnose($"==> {client}").Summary);
    }

    [Fact]
    public void A_member_that_had_failed_before_any_other_was_missed_is_on_no_side() => Assert.Equal(
        "The network was divided: n4 and n6 on one side, n1, n2 and n5 on the other.",
        Assert.Single(Of("shutdown-just-before-a-cut").Causes).Title);

    [Fact]
    public void A_majority_whose_logs_end_is_not_drawn_without_a_leader() =>
        Assert.Empty(Of("leader-cut-off-and-older-logs-of-the-others").TimesWithoutLeader);

    private static ClusterDiagnosis Of(string recording) => Diagnose(Read($"sequences/consul-{recording}"));
}
