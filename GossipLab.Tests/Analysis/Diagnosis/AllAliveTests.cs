using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults of Consul 1.7.3 during which the LAN pool lists all members as alive.</summary>
public sealed class AllAliveTests
{
    [Theory]
    [InlineData("consul-servers-cut-from-each-other", "s1, s2 and s3")]
    [InlineData("consul-leader-cut-from-the-servers", "s3 and the other servers")]
    public void A_cut_between_servers_that_the_clients_bridge_is_one_incident_of_Raft_and_the_WAN_pool(
        string log, string between)
    {
        var cut = Assert.Single(Of(log).Incidents);

        Assert.Equal(FaultKind.BlockedRaft, cut.Kind);
        Assert.StartsWith($"Connections between {between} timed out, both of Raft and of the WAN pool.", cut.Title);
    }

    [Fact]
    public void Before_the_first_timeout_of_Raft_a_missed_leader_shows_that_not_only_the_WAN_pool_fails() =>
        Assert.Matches("^The WAN pool fails.*more ports may be closed",
            Of("consul-servers-just-cut-from-each-other").Summary);

    [Fact]
    public void An_agent_whose_name_is_reserved_has_an_incident_until_it_is_registered()
    {
        var log = Read("sequences/consul-wiped-client-is-not-registered");
        const string Registered = "==> c1 <==\n    2026-12-30T14:16:00.000Z [INFO]  agent: Synced node info\n";

        var refused = Diagnose(log).Causes.Single(IsRejection);
        var accepted = Diagnose(log, Registered).Causes.Single(IsRejection);

        Assert.StartsWith("The servers refused to register c1", refused.Title);
        Assert.Equal(IncidentStatus.Unknown, refused.Period.Status);
        Assert.Equal(IncidentStatus.Over, accepted.Period.Status);

        static bool IsRejection(LikelyCause cause) => cause.Kind == FaultKind.Rejected;
    }

    [Fact]
    public void One_closed_stream_for_each_planned_restart_is_no_repeated_warning() =>
        Assert.Equal(DiagnosisVerdict.Healthy, Of("consul-rolling-restart-with-closed-streams").Verdict);

    [Fact]
    public void An_incident_that_may_last_is_listed_before_those_that_are_over() =>
        Assert.Equal(FaultKind.Rejected, Of("consul-wiped-client-is-not-registered").OngoingFirst
            .First(one => one.Period.Status != IncidentStatus.Ongoing && one.Title.Contains("c1")).Kind);
}
