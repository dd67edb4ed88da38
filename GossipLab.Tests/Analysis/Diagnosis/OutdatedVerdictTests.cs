using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Verdicts and states that later events overtake. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class OutdatedVerdictTests
{
    // All servers are killed, and start without their data 3 s later. They elect a leader. The clients run on.
    [Theory]
    [InlineData("consul-clients-miss-servers-that-were-wiped")]
    [InlineData("consul-clients-miss-all-wiped-servers")]
    public void Servers_are_not_down_because_clients_that_they_have_forgotten_say_so(string recording)
    {
        var diagnosis = Of(recording);

        Assert.DoesNotContain(diagnosis.State!.Absent, one => one.Kind == Absence.Down);
        Assert.Contains("no longer knew n4 and n5", diagnosis.OngoingFirst[0].Title);
    }

    // n3 is cut off, lists n4 as failed at 15:17:22, and starts again a minute later.
    [Fact]
    public void A_verdict_ends_with_the_process_that_has_reached_it() => Assert.DoesNotContain(
        "n4", Of("consul-clients-miss-servers-that-were-wiped").State?.Headline);

    // A second agent starts as n4. The first is killed at 15:10:20, and the others accept the second at 15:11:16.
    [Fact]
    public void A_conflict_of_names_is_over_when_the_others_list_the_new_address()
    {
        var causes = Of("consul-namesake-replaces-a-killed-agent").Causes;

        var conflict = Assert.Single(causes, cause => cause.Kind == FaultKind.NameConflict);
        Assert.Equal(IncidentStatus.Over, conflict.Period.Status);
        Assert.DoesNotContain("a name of its own", conflict.Advice);
    }

    // n4 is killed at 15:11:47.
    [Fact]
    public void Blocked_UDP_does_not_explain_a_failure() => Assert.Contains(
        Of("consul-kill-beside-blocked-udp").Incidents,
        one => one.Title.StartsWith("n4 was listed as failed") && one.Period.Status == IncidentStatus.Ongoing);

    // The primaries n1 and n2 are cut off. Their replicas take over, and serve all slots together with n3.
    [Fact]
    public void After_a_recovery_by_takeover_the_old_primaries_are_missing() =>
        Assert.Contains(", n1 and n2 are not reached", Of("valkey-larger-side-takes-over").State?.Headline);

    [Fact]
    public void The_end_of_one_of_two_primaries_can_explain_a_lost_majority() => Assert.DoesNotContain(
        Of("redis-one-of-two-primaries-is-killed").Notes, note => note.Contains("do not explain"));

    // n2 and n6 run with cluster-require-full-coverage no. The others have lost that setting with a restart.
    [Fact]
    public void The_cluster_is_not_unavailable_while_a_primary_serves_on() => Assert.DoesNotContain(
        Of("redis-half-of-the-nodes-require-full-coverage").Interruptions, one => one.Text.StartsWith("The cluster"));

    [Fact]
    public void An_earlier_failover_in_tails_can_have_been_requested() => Assert.Contains(
        Of("redis-tails-of-a-planned-and-a-forced-failover").Notes,
        note => note.Contains("n6 at 15:09:23, unless somebody asked"));

    // The gossip port of n5 stays blocked. It joins over its own connections every 30 s.
    [Fact]
    public void A_cut_in_one_direction_is_not_over_while_suspicions_follow_a_join() => Assert.Null(
        Assert.Single(Of("consul-client-rejoins-behind-an-inbound-block").Incidents).Period.Until);

    // The cut is repaired at 15:38:31. n4 lists n3 again at 15:39:17, but its tail lacks the verdict.
    [Fact]
    public void A_cut_does_not_go_on_for_a_member_that_the_other_side_lists_again()
    {
        var causes = Of("consul-tails-with-a-return-but-no-verdict").Causes;

        var cut = Assert.Single(causes, cause => cause.Kind == FaultKind.Partition);
        Assert.Empty(cut.Affected);
        Assert.Contains("n3 was reached again by 15:39:17", cut.Title);
    }

    // The link to its replica is cut, and it has taken a write since.
    [Fact]
    public void A_primary_that_waits_for_its_replica_has_not_ended_yet()
    {
        var diagnosis = Of("redis-shutdown-waits-for-a-replica");

        Assert.Contains("n1 is shutting down", diagnosis.State?.Headline);
        Assert.Contains("the only copy of its last writes", Assert.Single(diagnosis.Cautions));
    }

    // n2 is frozen until 15:47:06, and cut off from 15:47:11 on. Its replica must not take over.
    [Fact]
    public void A_flag_that_outlasts_a_freeze_does_not_hide_the_next_cut() => Assert.Equal(
        FaultKind.Partition, Assert.Single(Of("valkey-cut-follows-a-freeze-under-one-flag").Incidents).Kind);

    [Fact]
    public void A_second_start_of_a_running_node_gets_a_note() => Assert.Contains(
        Of("valkey-running-node-is-started-again").Notes, note => note.StartsWith("A start of n1 failed at 15:13:23"));
}
