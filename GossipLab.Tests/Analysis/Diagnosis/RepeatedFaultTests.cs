using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A second fault neither keeps the first going nor lends it its lines. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class RepeatedFaultTests
{
    private const string RaftBesideUdp = "consul-raft-blocked-beside-blocked-udp";

    [Theory]
    [InlineData("consul-wrong-key-at-two-clients-in-turn", FaultKind.KeyMismatch, "c1", "c2")]
    [InlineData("consul-two-members-cannot-send-in-turn", FaultKind.SendRefused, "c1", "s1")]
    [InlineData("consul-tcp-blocked-at-two-members-in-turn", FaultKind.BlockedTcp, "c1", "s1")]
    [InlineData("redis-wrong-password-twice", FaultKind.ReplicationBroken, "r5", "r5")]
    [InlineData("valkey-slots-deleted-twice", FaultKind.UnassignedSlots, "r1", "r2")]
    public void The_first_of_two_faults_of_one_kind_is_over_before_the_second_begins(
        string log, FaultKind kind, string first, string second)
    {
        var diagnosis = Of(log);

        var incidents = diagnosis.Incidents;
        Assert.Equal([kind, kind], incidents.Select(one => one.Kind));
        Assert.Equal([first, second], incidents.Select(one => NameOf(diagnosis, one)));
        Assert.True(incidents[0].Period.Until < incidents[1].Period.From);
        Assert.NotEqual(IncidentStatus.Over, incidents[1].Period.Status);
    }

    [Fact]
    public void Blocks_of_the_port_of_Raft_that_are_minutes_apart_each_name_their_server()
    {
        var diagnosis = Of("consul-raft-blocked-at-two-servers-in-turn");

        Assert.Equal(["s2", "s3"], diagnosis.Incidents.Select(one => NameOf(diagnosis, one)));
    }

    [Fact]
    public void A_client_without_UDP_does_not_hide_a_block_of_the_port_of_Raft()
    {
        var diagnosis = Of(RaftBesideUdp);

        var block = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.BlockedRaft);
        Assert.Equal("s3", NameOf(diagnosis, block));
    }

    [Fact]
    public void Failed_requests_are_over_when_their_agent_runs_for_minutes_without_another()
    {
        var failures = Assert.Single(Of(RaftBesideUdp).Incidents, one => one.Title.StartsWith("Requests of c2 failed"));

        Assert.Equal(IncidentStatus.Over, failures.Period.Status);
        Assert.Contains("A port can still be blocked", Assert.Single(failures.Against).Text);
    }

    [Fact]
    public void The_end_of_a_node_is_not_dated_by_the_flag_of_an_earlier_id() => Assert.EndsWith(
        "r5 is down (since 11:48:07 at the latest).", Of("valkey-replica-reset-twice-then-killed").State!.Headline);

    [Fact]
    public void A_replica_that_was_shut_down_leaves_no_slots_without_a_primary() => Assert.DoesNotContain(
        Of("valkey-replica-shut-down-as-a-primary-is-cut-off").Interruptions, one => one.Text.Contains("slots of n6"));

    [Fact]
    public void A_replica_that_was_away_until_its_primary_failed_may_lack_writes() => Assert.StartsWith(
        "Data may be lost: r4 took over at 04:46:44, but had itself been missed from 04:46:24",
        Assert.Single(Of("redis-frozen-replica-takes-over").DataWarnings));

    private static string NameOf(ClusterDiagnosis diagnosis, LikelyCause incident) =>
        diagnosis.Log.Members[Assert.Single(incident.Members)].Name;
}
