using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>What the verdict on a single primary of Redis says about writes.</summary>
public sealed class WriteVerdictTests
{
    private static readonly string Nodes =
        $"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383";

    [Theory]
    [InlineData("maxmemory:0", false, "Healthy: The only member answers.")]
    [InlineData("maxmemory:0 paused_reason:none", null, "Healthy: The only member answers.")]
    [InlineData("maxmemory:0", null, "Healthy: The only member answers. Writes were not checked. Not checked: whether "
        + "a primary holds back writes after CLIENT PAUSE. That needs the permissions +multi and +evalsha.")]
    [InlineData("", false, "Healthy: The only member answers. Writes were not checked. Not checked: whether a primary "
        + "refuses writes for lack of memory, disk space or replicas, and whether replicas have their link. That "
        + "needs the permission +info.")]
    [InlineData("maxmemory:0 min_slaves_good_slaves:1", false, "Healthy: The only member answers. Writes were not "
        + "checked. Not checked: whether a primary has as many replicas as its min-replicas-to-write demands. That "
        + "needs the permission +config|get.")]
    [InlineData("maxmemory:0 paused_reason:client_pause paused_timeout_milliseconds:950", false,
        "Healthy: The only member answers.")]
    [InlineData("maxmemory:0 paused_reason:client_pause paused_timeout_milliseconds:950", null, "Healthy: The only "
        + "member answers. Writes were not checked. Not checked: whether a primary holds back writes after CLIENT "
        + "PAUSE. That needs the permissions +multi and +evalsha.")]
    public void Healthy_says_what_was_not_checked(string facts, bool? isPaused, string text)
    {
        var verdict = VerdictOf(new RedisNodeList("10.0.0.1:6379") { Facts = LinesOf(facts), IsPaused = isPaused });

        Assert.Equal(text, $"{verdict.Kind}: {verdict.Text}");
    }

    [Theory]
    [InlineData("min_slaves_good_slaves:0")]
    [InlineData("paused_reason:client_pause paused_timeout_milliseconds:5000")]
    [InlineData("used_memory:110 maxmemory:100 maxmemory_policy:allkeys-lru")]
    [InlineData("used_memory:110 maxmemory:100 maxmemory_policy:noeviction")]
    [InlineData("rdb_last_bgsave_status:err min_slaves_good_slaves:0")]
    public void A_primary_that_is_known_to_refuse_writes_is_down(string facts)
    {
        var verdict = VerdictOf(new RedisNodeList("10.0.0.1:6379") { Facts = LinesOf(facts) });

        Assert.Equal("Down: A primary refuses writes or holds them back.", $"{verdict.Kind}: {verdict.Headline}");
    }

    [Theory]
    [InlineData("-MISCONF Redis is configured to save", "Down: A primary refuses writes or holds them back.")]
    [InlineData("-NOPERM no permissions", "Unknown: A primary may refuse writes.")]
    [InlineData("+PONG", "Unknown: The state of the cluster is unknown.")]
    public void A_ping_tells_whether_a_primary_that_could_not_save_refuses_writes(string pong, string text)
    {
        var replies = RedisReply.ReadAll($"+{Nodes}\r\n+rdb_last_bgsave_status:err\r\n{pong}\r\n");

        var verdict = VerdictOf(RedisQuery.Read(replies, "10.0.0.1:6379", ["INFO persistence", "PING"], new()));

        Assert.Equal(text, $"{verdict.Kind}: {verdict.Headline}");
    }

    [Theory]
    [InlineData("used_memory:99 maxmemory_policy:noeviction", "Unknown: A primary may refuse writes.")]
    [InlineData("used_memory:90 maxmemory_policy:noeviction", "Healthy: The only member answers.")]
    [InlineData("used_memory:99 maxmemory_policy:allkeys-lru", "Healthy: The only member answers.")]
    [InlineData("used_memory:120 maxmemory_policy:allkeys-lru current_eviction_exceeded_time:2836",
        "Unknown: A primary may refuse writes.")]
    [InlineData("used_memory:120 maxmemory_policy:allkeys-lru current_eviction_exceeded_time:3",
        "Healthy: The only member answers.")]
    [InlineData("used_memory:99 maxmemory_policy:allkeys-lru current_eviction_exceeded_time:2836",
        "Healthy: The only member answers.")]
    public void A_primary_near_its_limit_is_healthy_only_if_it_can_evict(string facts, string text)
    {
        var lines = LinesOf($"{facts} maxmemory:100 db0:keys=7,expires=0");

        var verdict = VerdictOf(new RedisNodeList("10.0.0.1:6379") { Facts = lines, IsPaused = false });

        Assert.Equal(text, $"{verdict.Kind}: {verdict.Headline}");
    }

    [Theory]
    [InlineData("errorstat_OOM:count=7", true)]
    [InlineData("errorstat_MOVED:count=7", false)]
    public void A_single_check_awaits_a_second_answer_if_writes_were_ever_refused(string fact, bool isPending)
    {
        var replies = RedisReply.ReadAll($"+{Nodes}\r\n+# Errorstats\n{fact}\r\n");

        var answer = RedisQuery.Read(replies, "10.0.0.1:6379", ["INFO errorstats"], new());

        Assert.Equal(isPending, Assess(answer).Members[0].IsPending);
    }

    private static string LinesOf(string facts) => facts.Replace(' ', '\n');

    private static ClusterVerdict VerdictOf(RedisNodeList list) => VerdictOf(list.Read(Nodes));

    private static ClusterVerdict VerdictOf(PollAnswer answer)
    {
        var (members, facts) = Assess(answer);
        return ClusterVerdict.Of(members, facts);
    }

    private static (IReadOnlyList<MemberReading> Members, ClusterFacts Facts) Assess(PollAnswer answer)
    {
        var cluster = new PolledCluster();
        cluster.Add(answer.Members);
        cluster.OnAnswered(0, answer, Instant.Zero);
        return new MemberAssessor(cluster).Read(Instant.Zero);
    }
}
