using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>What a verdict adds about members that it cannot ask. Both cases were seen with Consul 1.7.3.</summary>
public sealed class VerdictNoteTests
{
    private static readonly MemberReading Answering = new("n4", MemberCondition.Healthy);

    [Fact]
    public void A_missing_server_can_be_among_the_names_that_Serf_remembers_as_left() => Assert.Contains(
        "have left or were removed after a failure: n1, n5.",
        ClusterVerdict.Of([Answering], new ClusterFacts { MissingServers = 1, Left = ["n5", "n1"] }).Text);

    [Fact]
    public void The_only_member_that_answers_may_be_the_one_that_is_cut_off()
    {
        var failed = new MemberReading("n2", MemberCondition.Down) { HasFailed = true };

        var verdict = ClusterVerdict.Of([Answering, failed, failed with { Name = "n3" }], new ClusterFacts());

        Assert.Contains("Only n4 answers, and may itself be cut off", verdict.Text);
    }
}
