using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Three servers and two clients of Consul 1.7.3, whose logs also have the lines of Raft.</summary>
public sealed class RaftServerTests
{
    [Fact]
    public void A_follower_without_a_leader_is_told_from_a_cluster_without_one() => Assert.Equal(
        [
            "srv2 found no leader at times between 15:33:01 and 15:33:39, then learned of one by 15:33:41. That "
                + "is its own view, and does not tell when or whether the cluster had none.",
            "The cluster had no leader for at least 5.7 s: srv1, the leader, stepped down at 15:33:35, and srv1 was "
                + "elected at 15:33:41.",
        ],
        Of("follower-cut-off").Interruptions.Select(one => one.Text));

    [Fact]
    public void A_server_that_is_not_accepted_tells_nothing_about_writes()
    {
        var interruption = Assert.Single(Of("server-killed-then-moved").Interruptions);

        Assert.False(interruption.IsOngoing);
        Assert.Contains("its own view", interruption.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_time_without_a_killed_leader_is_a_lower_bound() => Assert.Equal(
        [
            "The cluster had no leader for at least 6.3 s: srv1, the leader, had ended by 15:34:34, and srv1 was "
                + "elected at 15:34:41.",
            "The cluster had no leader for at least 5.3 s: srv1, the leader, had ended by 15:34:45, and srv3 was "
                + "elected at 15:34:51.",
        ],
        Of("leader-killed-twice").Interruptions.Select(one => one.Text));

    [Fact]
    public void Refused_connections_of_Raft_show_that_a_server_has_stopped()
    {
        var cause = Assert.Single(Of("server-killed").Causes);

        Assert.Empty(cause.Against);
        Assert.Contains(cause.For, one => one.Text.Contains("port of Raft refused", StringComparison.Ordinal));
    }

    [Fact]
    public void Starts_of_many_without_a_shutdown_are_no_careless_restart()
    {
        var cause = Assert.Single(Of("power-loss").Causes, cause => cause.Kind == FaultKind.MassRestart);

        Assert.Contains("a crash, a kill or a loss of power.", cause.Title, StringComparison.Ordinal);
        Assert.StartsWith("Look for what they have in common", cause.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void A_silent_server_that_refuses_connections_is_down() =>
        Assert.Contains("srv3 is down", Of("power-loss").State?.Text, StringComparison.Ordinal);

    [Fact]
    public void A_kill_stays_an_incident_when_the_member_returns_at_a_new_address() => Assert.Equal(
        [FaultKind.StoppedProcess, FaultKind.NameConflict, FaultKind.FrozenProcess],
        Of("server-killed-then-moved").Incidents.Select(one => one.Kind));

    [Fact]
    public void A_block_of_UDP_is_over_when_many_probes_leave_no_line() => Assert.NotNull(
        Assert.Single(Of("udp-blocked-then-leave").Causes, cause => cause.Kind == FaultKind.BlockedUdp).Period.Until);

    // s1 is killed and s2 is frozen. A start of s1 restored the quorum.
    [Fact]
    public void A_forced_leave_without_a_leader_takes_no_vote_away() => Assert.Contains(
        Of("server-is-reaped-without-a-leader").Causes.SelectMany(one => one.For),
        evidence => evidence.Text.EndsWith("01:23:25. That takes no vote away unless there is a leader."));

    private static ClusterDiagnosis Of(string recording) => Diagnose(Read($"sequences/consul-{recording}"));

    // All are killed, and n1, n2 and n4 return. At the end, list-peers had only n1 and n2.
    [Fact]
    public void A_stopped_peer_that_the_leader_has_removed_is_no_voter()
    {
        var causes = Of("wrong-settings-before-all-are-killed").Causes;

        var peer = Assert.Single(causes, cause => cause.Title.StartsWith("The Raft peer n3"));
        Assert.EndsWith("A leader had removed it from Raft by 08:10:04.", peer.Title);
        Assert.DoesNotContain("A voter that is down", peer.Advice);
    }
}
