using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Leaves and restarts that go wrong: recordings of Consul 1.7.3, in which n1 to n3 are the servers.</summary>
public sealed class FailedMaintenanceTests
{
    // Both commands have reported success. n3 then lists n2 as a voter.
    [Theory]
    [InlineData("22:09:20", IncidentStatus.Ongoing)]
    [InlineData("22:11:00", IncidentStatus.Over)]
    public void A_server_that_leaves_just_after_the_leader_keeps_its_vote(string time, IncidentStatus status)
    {
        var cause = Assert.Single(CopiedAt("consul-two-servers-leave-at-once", time).Causes);

        Assert.StartsWith("n2 left, but its removal from Raft timed out.", cause.Title);
        Assert.Equal(status, cause.Period.Status);
    }

    [Fact]
    public void A_refused_name_of_another_server_does_not_hide_that_the_leader_accepts_no_connections() =>
        Assert.StartsWith(
            "Connections between n2 and others timed out",
            Of("consul-leader-blocked-after-its-restart").OngoingFirst[0].Title);

    [Fact]
    public void A_conflict_of_addresses_beside_a_shutdown_does_not_point_to_the_network() =>
        Assert.DoesNotContain("points to the network", Of("consul-new-address-beside-shutdowns").State?.Text);

    // n6 gets the two messages of the leave in the other order, and writes "EventMemberFailed".
    [Fact]
    public void An_agent_that_has_left_and_is_then_refused_was_not_removed_as_failed() => Assert.Contains(
        "n5 was started again, but has not rejoined", Of("consul-leave-out-of-order-then-refused").State?.Headline);
}
