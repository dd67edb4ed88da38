using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Agents that join while two have one node id. Recorded with Consul 1.7.3.</summary>
public sealed class ClonedAgentTests
{
    [Fact]
    public void A_newcomer_that_cannot_join_beside_two_clones_keeps_its_id()
    {
        var incident = Assert.Single(Of("consul-newcomer-meets-two-clones").Causes,
            cause => cause.Title.StartsWith("n6 ", StringComparison.Ordinal));

        Assert.Equal("n6 cannot join, because two other members have the same node id.", incident.Title);
        Assert.StartsWith("Keep the id of n6.", incident.Advice);
    }

    [Fact]
    public void A_clone_is_not_said_to_have_the_id_of_other_clones() => Assert.StartsWith(
        "n6 is rejected by n2: it has the node id of n2.",
        Of("consul-cloned-server-beside-a-cloned-client").OngoingFirst[0].Title);

    // n6 has the id of the server n1, and has taken its place in Raft.
    [Fact]
    public void The_join_of_a_clone_that_has_not_restarted_does_not_end_the_conflict() => Assert.Null(
        Assert.Single(Of("consul-cloned-server-is-admitted").Causes).Period.Until);
}
