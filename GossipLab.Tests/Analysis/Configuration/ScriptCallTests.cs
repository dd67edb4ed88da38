using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A script is written for all the members that it starts, or for none.</summary>
public sealed class ScriptCallTests
{
    private const string Common = "#!/bin/sh\nCOMMON=\"--cluster-enabled yes\"\n";
    private const string Call = "redis-server $COMMON --cluster-node-timeout 5000\n";

    [Theory]
    [InlineData($"{Common}{Call}{Call}redis-server --port 7003 $COMMON\n")]
    [InlineData($"{Common}{Call}docker run -d redis:8 redis-server $COMMON\n")]
    [InlineData($"{Common}{Call}for p in 4 5; do redis-server /etc/redis/$p.conf; done\n")]
    [InlineData("#!/bin/sh\ncat > a.conf <<EOF\ncluster-enabled yes\ncluster-node-timeout 5000\nEOF\n"
        + "redis-server a.conf\nprintf 'cluster-enabled yes\\n' > b.conf\nredis-server b.conf\n")]
    [InlineData("#!/bin/sh\nOPTS=agent\nconsul agent -hcl 'gossip_lan { suspicion_mult = 3 }' &\n"
        + "consul $OPTS -node=client1 &\n")]
    public void A_script_with_a_member_whose_settings_are_not_read_is_not_judged(string script) =>
        Assert.False(GossipConfiguration.Read(script).CanBeChecked);

    [Theory]
    [InlineData($"{Common}{Call}{Call}")]
    [InlineData($"{Common}{Call}redis-server --port 6380 --maxmemory 1gb\npkill redis-server\n")]
    [InlineData("#!/bin/sh\nALL=\"--cluster-enabled yes --cluster-node-timeout 5000\"\n"
        + "redis-server --port 1 $ALL\nredis-server --port 2 $ALL\n")]
    public void A_script_whose_members_all_get_the_setting_is_judged(string script) =>
        Assert.True(GossipConfiguration.Read(script).CanBeChecked);

    [Fact]
    public void A_second_file_that_is_read_from_its_own_folder_prevents_writing()
    {
        const string Script = """
            cat > 7000/redis.conf <<EOF
            cluster-enabled yes
            cluster-node-timeout 5000
            EOF
            (cd 7000 && redis-server redis.conf --daemonize yes)
            printf 'cluster-enabled yes\n' > 7001/redis.conf
            (cd 7001 && redis-server redis.conf --daemonize yes)
            """;

        Assert.False(GossipConfiguration.Read(Script).CanBeChecked);
    }

    // bash takes the backslash as an escape of the carriage return, and ends the command there.
    [Theory]
    [InlineData("\n", true)]
    [InlineData("\r\n", false)]
    public void A_continued_command_passes_only_with_the_line_endings_of_Unix(string ending, bool passes)
    {
        var script = $"redis-server --cluster-enabled yes \\{ending}  --cluster-node-timeout 30000{ending}";

        Assert.Equal(passes, GossipConfiguration.Read(script).Proof.IsGiven);
    }
}
