using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A verdict can be missing or late for a reason that the logs show. Consul 1.7.3, Redis and Valkey.</summary>
public sealed class SilentCauseTests
{
    [Fact]
    public void A_member_is_known_as_cut_off_before_it_reaches_a_verdict_of_its_own()
    {
        var cut = Assert.Single(Of("consul-killed-25-s-into-a-cut").Incidents);

        Assert.Equal((FaultKind.Partition, "n5 was cut off from the others."), (cut.Kind, cut.Title));
        Assert.StartsWith("The log of n5 ends at 20:46:23: look whether its process runs.", cut.Advice);
    }

    [Fact]
    public void A_flag_that_waited_for_a_majority_is_no_sign_of_a_firewall() => Assert.Contains(
        Of("valkey-replica-killed-without-a-majority").Causes, cause => cause.Title == "n6 stopped.");

    [Fact]
    public void The_end_of_a_replica_is_told_also_while_no_majority_can_flag_it() => Assert.Contains(
        "n2 lost the connection to a replica at 14:28:45", Of("redis-replica-killed-during-an-outage").State!.Text);

    [Fact]
    public void An_election_that_is_refused_because_the_primary_is_back_needs_no_repair() => Assert.StartsWith(
        "Its primary was back by then",
        Assert.Single(Of("redis-election-after-the-return-of-the-primary").Incidents).Advice);

    [Fact]
    public void A_member_that_wakes_up_behind_a_cut_is_not_back_when_its_own_side_finds_it() => Assert.EndsWith(
        "n3 and n5 are not reached (noticed at 17:15:12).",
        Of("consul-woken-server-finds-its-own-side").State!.Headline);

    [Fact]
    public void A_suspicion_that_is_refuted_hides_no_timeouts_of_Raft() => Assert.EndsWith(
        "But an incident was still seen at 21:06:58, involving n1 and n2.",
        Of("consul-link-to-the-leader-cut-after-a-restart").State!.Headline);

    [Fact]
    public void A_member_that_alone_misses_running_ones_is_named()
    {
        var diagnosis = Of("consul-client-cut-off-from-the-servers-only");

        Assert.Contains("n2 may still be suspected by n4", diagnosis.State!.Headline);
        Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n4 got no answer from n1 and n2, which"));
    }

    [Fact]
    public void A_member_is_not_alone_with_a_suspicion_that_a_later_frozen_one_has_shared() => Assert.DoesNotContain(
        Of("consul-witness-of-killed-servers-freezes").Incidents, one => one.Title.StartsWith("Only n4"));

    [Fact]
    public void The_end_of_all_servers_is_an_outage_before_the_last_verdict()
    {
        var diagnosis = Of("consul-all-servers-killed-with-one-witness");

        Assert.EndsWith("too few servers remain for a quorum, and writes fail.", diagnosis.State!.Headline);
        var end = Assert.Single(diagnosis.Causes, cause => cause.Title.StartsWith("n1 probably stopped"));
        Assert.StartsWith("Requests were refused", end.Against[0].Text);
    }

    [Fact]
    public void The_old_log_of_a_dead_member_keeps_no_failure_going_after_a_rotation()
    {
        var diagnosis = Of("consul-log-of-a-dead-member-is-not-rotated");

        var old = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n3 was listed as failed by n6."));
        Assert.Equal(IncidentStatus.Unknown, old.Period.Status);
        Assert.Contains("n6 may be down too", diagnosis.State!.Text);
    }

    [Fact]
    public void The_cluster_has_no_leader_while_all_servers_are_down() => Assert.Contains(
        Of("consul-two-of-three-killed-servers-return").Interruptions,
        effect => effect.Text.StartsWith("The cluster had no leader for at least 15.8 s"));

    [Fact]
    public void Starts_within_an_incident_are_told_in_their_order() => Assert.Contains(
        "Then n4 was started again at 20:47:01. Then n1 was started again at 20:47:11.",
        Of("redis-two-starts-behind-a-cut").Summary);
}
