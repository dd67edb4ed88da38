using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The names that members get from the paths of their logs.</summary>
public sealed class LogPathTests
{
    [Theory]
    [InlineData("redis-2-2026-12-29.log", "redis-2.log", "redis-2")]
    [InlineData("redis-2.20261229.log.gz", "redis-2.log", "redis-2")]
    [InlineData("2026-12-29_redis-2.log", "redis-2.log", "redis-2")]
    [InlineData("redis-2026-12-29-7001.log", "redis-7001.log", "redis-7001")]
    [InlineData("redis-2026-12-29T12-30-00.000.log", "redis.log", "redis")]
    [InlineData("agent-1798548826000000000.log", "agent-1798548926000000000.log", "agent")]
    [InlineData("messages-20261229.gz", "messages", "messages")]
    [InlineData("r2/2026-12-28.log", "r2/2026-12-29.log", "r2")]
    public void Files_that_differ_in_a_date_are_one_log(string older, string newer, string member) =>
        Assert.Equal([member], MembersOf(older, newer));

    [Theory]
    [InlineData("redis-7001.log", "redis-7002.log", "redis-7001 redis-7002")]
    [InlineData("10.0.0.1", "10.0.0.2", "10.0.0.1 10.0.0.2")]
    [InlineData("all.tgz/a/var/log/redis.log", "all.tgz/b/var/log/redis.log", "a/redis b/redis")]
    [InlineData("redis.log", "old/redis.log", "old/redis redis")]
    public void Other_files_are_members_with_names_as_short_as_possible(string first, string second, string members) =>
        Assert.Equal(members.Split(' '), MembersOf(first, second));

    [Theory]
    [InlineData("n1.1.log", "n1.log", "n1")]
    [InlineData("n1.out.1", "n1.out", "n1.out")]
    [InlineData("n1.out.2.gz", "n1.out.1", "n1.out")]
    [InlineData("n1.1.txt", "n1.txt", "n1.txt")]
    [InlineData("messages.1", "messages", "messages")]
    [InlineData("redis-1.log.gz", "redis.log", "redis")]
    public void Numbered_files_that_follow_each_other_are_one_log(string older, string newer, string member)
    {
        Assert.Equal([member], MembersOf(older, newer));
        Assert.Contains("read as one rotated log", ClusterDiagnosis.Of(Read(older, newer)).Notes[0]);
    }

    [Fact]
    public void Numbered_files_without_a_current_one_are_members_with_a_note()
    {
        var log = Read("node.1.log", "node.2.log");

        Assert.Equal(["node.1", "node.2"], log.Members.Select(member => member.Name));
        Assert.Contains("they do not overlap in time", ClusterDiagnosis.Of(log).Notes[0]);
    }

    [Fact]
    public void Numbered_files_that_overlap_are_members() => Assert.Equal(
        ["node", "node.1"], MembersOf("node.log", "node.1.log", "node.log"));

    private static IEnumerable<string> MembersOf(params string[] files) =>
        Read(files).Members.Select(member => member.Name);

    private static ClusterLog Read(params string[] files)
    {
        var reader = new ClusterLogReader();
        foreach (var (index, file) in files.Index())
        {
            reader.BeginFile(file);
            reader.Append($"8871:M 29 Dec 2026 12:5{index}:11.600 * Cluster state changed: ok\n");
        }

        return reader.Finish();
    }
}
