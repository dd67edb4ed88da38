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
    public void Starts_within_an_incident_are_told_in_their_order() => Assert.Contains(
        "Then n4 was started again at 20:47:01. Then n1 was started again at 20:47:11.",
        Of("redis-two-starts-behind-a-cut").Summary);
}
