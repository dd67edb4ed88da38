using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A script, a playbook or a manifest can have settings that its members never get.</summary>
public sealed class SkippedSettingTests
{
    private const string Set = "OPTS=\"--cluster-node-timeout 30000\"";
    private const string Start = "exec redis-server --cluster-enabled yes $OPTS\n";
    private const string Task = "- copy:\n    content: |\n      cluster-node-timeout 30000\n";
    private const string Map = "kind: ConfigMap\nmetadata: {name: conf}\ndata:\n  redis.conf: |\n"
        + "    cluster-enabled yes\n    cluster-node-timeout 30000\n---\n";

    private const string Workload = "kind: StatefulSet\nmetadata: {name: redis}\nspec:\n"
        + "  command: [redis-server, /conf/redis.conf]\n  configMap:\n    name: ";

    private const string Lines = "cat > redis.conf <<EOF\ncluster-enabled yes\ncluster-node-timeout 30000\nEOF\n";
    private const string Configs = "configs:\n  conf:\n    content: |\n      cluster-node-timeout 30000\nservices:\n";
    private const string Service = "    image: redis:8\n    command: redis-server /etc/redis.conf\n";
    private const string Mount = "    configs:\n      - source: conf\n        target: ";
    private const string Role = "    redisConfig:\n      additionalRedisConfig: conf\n";
    private const string Leaders = $"kind: RedisCluster\nspec:\n  redisLeader:\n{Role}";

    [Theory]
    [InlineData($"if [ \"$ENV\" = staging ]; then\n  {Set}\nfi\n{Start}", false)]
    [InlineData($"if [ -n \"$SLOW\" ]\nthen\n  echo slow\nelse\n  {Set}\nfi\n{Start}", false)]
    [InlineData($"case $ENV in\n  staging) {Set} ;;\nesac\n{Start}", false)]
    [InlineData($"[ \"$ENV\" = staging ] && {Set}\n{Start}", false)]
    [InlineData($"if [ -d /data ]; then cd /data; fi\n{Set}\n{Start}", true)]
    [InlineData("ExecStart=redis-server --cluster-enabled yes \\\n  --cluster-node-timeout 30000 $OPTS\n", false)]
    [InlineData($"{Task}  when: env == 'staging'\n", false)]
    [InlineData($"{Task}- service: name=redis\n  when: restart\n", true)]
    [InlineData($"{Map}{Workload}old\n", false)]
    [InlineData($"{Map}{Workload}conf\n", true)]
    [InlineData($"{Map}{Leaders}", false)]
    [InlineData($"{Map}{Leaders}  redisFollower:\n{Role}", true)]
    [InlineData($"{Lines}redis-server redis.conf\n", true)]
    [InlineData($"[ -f redis.conf ] || {Lines}redis-server redis.conf\n", false)]
    [InlineData($"{Lines}sed -i \"s/30000/$WAIT/\" redis.conf\nredis-server redis.conf\n", false)]
    [InlineData($"{Configs}  a:\n{Service}{Mount}/etc/redis.conf\n", true)]
    [InlineData($"{Configs}  a:\n{Service}{Mount}/tmp/redis.conf\n", false)]
    [InlineData($"{Configs}  a:\n{Service}{Mount}/etc/redis.conf\n  b:\n{Service}", false)]
    [InlineData($"{Configs}  a:\n{Service}", false)]
    public void A_timeout_counts_only_if_nothing_in_the_text_keeps_it_from_a_node(string text, bool counts)
    {
        var read = GossipConfiguration.Read(text).Detector!;

        Assert.Equal(counts, read.IsComplete);
        Assert.Equal(counts, read.Write(ComparedDetector.RedisWith(40)) is not null);
    }

    [Fact]
    public void Gossip_settings_under_a_condition_prove_nothing()
    {
        const string Script = "if [ -n \"$SLOW\" ]; then\ncat > /etc/consul.d/gossip.hcl <<EOF\n"
            + "gossip_lan {\n  retransmit_mult = 8\n}\nEOF\nfi\nexec consul agent -config-dir=/etc/consul.d\n";

        Assert.Equal(4, Assert.Single(GossipConfiguration.Read(Script).Unread).Line);
    }

    [Theory]
    [InlineData($"{Set}\n{Start}", true)]
    [InlineData($"{Map}{Workload}conf\n", true)]
    [InlineData("cluster-enabled yes\ncluster-node-timeout 30000\n", false)]
    public void The_answer_says_that_the_text_around_the_settings_was_not_run(string text, bool says)
    {
        var search = new TimeoutSearch(GossipConfiguration.Read(text).Detector!, nodes: 3, pauseSeconds: 1);

        search.Play(() => true);

        Assert.Equal(says, search.Answer!.StartsWith(SettingsProof.Headline, StringComparison.Ordinal));
    }
}
