using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>What the verdict on a single primary of Redis says about writes.</summary>
public sealed class WriteVerdictTests
{
    [Theory]
    [InlineData("maxmemory:0", false, "Healthy: The only member answers.")]
    [InlineData("maxmemory:0 paused_reason:none", null, "Healthy: The only member answers.")]
    [InlineData("maxmemory:0", null, "Healthy: The only member answers. Writes were not checked. Not checked: whether "
        + "a primary holds back writes after CLIENT PAUSE. That needs the permissions +multi and +evalsha.")]
    [InlineData("", false, "Healthy: The only member answers. Writes were not checked. Not checked: whether a primary "
        + "refuses writes for lack of memory, disk space or replicas. That needs the permission +info.")]
    public void Healthy_says_what_was_not_checked(string facts, bool? isPaused, string text)
    {
        var verdict = VerdictOf(new RedisNodeList("10.0.0.1:6379") { Facts = LinesOf(facts), IsPaused = isPaused });

        Assert.Equal(text, $"{verdict.Kind}: {verdict.Text}");
    }

    private static string LinesOf(string facts) => facts.Replace(' ', '\n');

    private static ClusterVerdict VerdictOf(RedisNodeList list)
    {
        var answer = list.Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");
        var cluster = new PolledCluster();
        cluster.Add(answer.Members);
        cluster.OnAnswered(0, answer, Instant.Zero);
        var (members, facts) = new MemberAssessor(cluster).Read(Instant.Zero);
        return ClusterVerdict.Of(members, facts);
    }
}
