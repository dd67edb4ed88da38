using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

public sealed class FlagValueTests
{
    private const string Service = "services:\n  a:\n    image: prom/alertmanager\n    command:";
    private const string Flag = "--cluster.probe-interval";

    [Theory]
    [InlineData($"{Service}\n    - {Flag}\n    - 2s\n")]
    [InlineData($"{Service}\r\n      - \"{Flag}\" # Slow\r\n      - \"2s\"\r\n")]
    [InlineData($"{Service} [\n      \"{Flag}\",\n      \"2s\"\n    ]\n")]
    [InlineData($"alertmanager {Flag} \\\n  2s\n")]
    [InlineData($"{Service} \"--cluster.peer=b:9094\\n{Flag}=2s\"\n")]
    [InlineData($"{Service} \"--cluster.peer=b:9094\\t{Flag}=2s\"\n")]
    public void A_value_is_read_and_written_after_each_kind_of_separator(string text)
    {
        var read = GossipConfiguration.Read(text);
        var wanted = read.Options with { ProbeInterval = TimeSpan.FromSeconds(3) };
        var longer = read.Options with { GossipInterval = TimeSpan.FromSeconds(1) };

        Assert.Empty(read.Unread);
        Assert.Equal(TimeSpan.FromSeconds(2), read.Options.ProbeInterval);
        Assert.Equal(text.Replace("2s", "3s", StringComparison.Ordinal), read.Write(wanted));
        Assert.Equal(longer, GossipConfiguration.Read(read.Write(longer)!).Options);
    }

    [Theory]
    [InlineData($"{Service}\n    - {Flag}\n    - --cluster.peer=b:9094\n")]
    [InlineData($"alertmanager {Flag}\n2s\n")]
    public void The_next_flag_or_command_is_no_value(string text) =>
        Assert.False(GossipConfiguration.Read(text).IsValid);

    [Fact]
    public void A_value_after_an_escaped_line_break_is_read() => Assert.Equal(
        TimeSpan.FromSeconds(2), GossipConfiguration.Read($"{Service} \"{Flag}\\n2s\"\n").Options.ProbeInterval);

    [Fact]
    public void A_setting_after_an_escaped_line_break_is_not_overlooked() => Assert.NotEmpty(
        GossipConfiguration.Read("memberlist:\n  gossip_nodes: 4\nmore: \"a: 1\\nretransmit_factor: 1\"\n").Unread);
}
