using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Configuration;

public sealed class GossipConfigurationTests
{
    private const string Consul = """
        # Our agents in Frankfurt
        datacenter = "fra1"
        service "web" {
          port = 80
          checks = [ { tcp = "localhost:80", interval = "10s" }, ]
        }
        gossip_lan {
          probe_interval = "2s"   // slower than usual
          probe_timeout = "900ms" /* as measured */
          suspicion_mult = 6
        }
        reconnect_timeout = "24h"
        """;

    [Fact]
    public void Consul_s_HCL_is_read_with_comments_and_blocks()
    {
        var read = GossipConfiguration.Read(Consul);

        Assert.True(read.IsValid);
        Assert.Equal("consul", read.Program?.Key);
        Assert.Equal(
            MembershipOptions.Lan with
            {
                ProbeInterval = TimeSpan.FromSeconds(2),
                ProbeTimeout = TimeSpan.FromMilliseconds(900),
                SuspicionMultiplier = 6,
                ReconnectTimeout = TimeSpan.FromHours(24),
            },
            read.Options);
        Assert.Contains(read.Notes, note => note is { Line: 3, Kind: ConfigurationNoteKind.Ignored, Key: "service" });
        Assert.Contains(read.Notes, note => note is { Line: 8, Kind: ConfigurationNoteKind.Applied, Text: "2s" });
    }

    [Fact]
    public void The_LAN_and_WAN_pools_of_Consul_are_read_separately()
    {
        const string both = """
            { "gossip_lan": { "gossip_nodes": 5 }, "gossip_wan": { "gossip_nodes": 7 } }
            """;

        var wan = GossipConfiguration.Read(both, GossipPool.Wan);

        Assert.Equal(5, GossipConfiguration.Read(both).Options.GossipNodes);
        Assert.Equal(7, wan.Options.GossipNodes);
        Assert.Equal(TimeSpan.FromSeconds(5), wan.Options.ProbeInterval);
    }

    [Fact]
    public void Memberlist_counts_nanoseconds_as_Go_does()
    {
        var read = GossipConfiguration.Read("""
            { "ProbeInterval": 2000000000, "ProbeTimeout": "250ms", "BindPort": 7946 }
            """);

        Assert.True(read.IsValid);
        Assert.Equal(TimeSpan.FromSeconds(2), read.Options.ProbeInterval);
        Assert.Equal(TimeSpan.FromMilliseconds(250), read.Options.ProbeTimeout);
        Assert.Contains("1500000000", read.Write(read.Options with { ProbeInterval = TimeSpan.FromSeconds(1.5) }));
    }

    [Theory]
    [InlineData("gossip_lan {\n probe_intervall = \"1s\"\n}", 2, "did you mean probe_interval")]
    [InlineData("gossip_lan {\n gossip_nodes = \"3\"\n}", 2, "whole number")]
    [InlineData("gossip_lan {\n gossip_interval = 200\n}", 2, "duration in quotes")]
    [InlineData("gossip_lan {\n probe_interval = \"0s\"\n}", 2, "turns off the detection")]
    [InlineData("gossip_lan {\n indirect_checks = 3\n}", 2, "does not offer")]
    [InlineData("gossip_lan {\n ProbeInterval = \"1s\"\n}", 2, "has the name probe_interval")]
    [InlineData("gossip_lan = 7", 1, "block in braces")]
    [InlineData("\nreconnect_timeout = \"3d\"", 2, "duration in quotes")]
    [InlineData("gossip_lan {\n probe_interval = 1s\n}", 2, "is not a number")]
    [InlineData("gossip_lan {\n probe_interval = \"1s\n}", 2, "closing quote is missing")]
    [InlineData("gossip_lan {\n probe_interval = fast\n}", 2, "is not a valid value")]
    [InlineData("gossip_lan {\n probe_interval \"1s\"\n}", 3, "followed by \"=\"")]
    [InlineData("gossip_lan {\n", 2, "closing brace")]
    [InlineData("server = true /* for ever", 1, "end of the comment is missing")]
    [InlineData("data_dir = <<EOF\nb", 1, "end marker EOF")]
    [InlineData("{\n \"gossip_lan\": {},\n}", 3, "does not allow a comma")]
    [InlineData("{\n \"retry_join\": [1,]\n}", 2, "does not allow a comma")]
    [InlineData("{ // why\n\"server\": true }", 1, "JSON does not allow comments")]
    [InlineData("{ \"server\": true\n \"domain\": 2 }", 2, "comma is missing")]
    [InlineData("{ \"server\": true } x", 1, "unexpected text")]
    [InlineData("{ \"profile\": \"moon\" }", 1, "use lan, wan or local")]
    [InlineData("{ \"profile\": \"lan\",\n \"color\": 1 }", 2, "does not start")]
    [InlineData("gosip_lan {\n}", 1, "did you mean gossip_lan")]
    [InlineData("Gossip_LAN {\n}\ngossip_lan {\n}", 1, "in upper and lower case")]
    [InlineData("gossip_lan {\n}\ngossip_lan {\n}", 1, "two of these blocks")] // A real agent ends with a panic.
    [InlineData("gossip_lan = [{ }, { }]", 1, "two of these blocks")]
    [InlineData("gossip_wan {\n gossip_nodes = \"3\"\n}", 2, "whole number")]
    [InlineData("server = true\nsuspicion_mult = 4", 2, "outside of gossip_lan")]
    [InlineData("{ \"server\": true,\n\"suspicion_mult\": 4 }", 2, "outside of gossip_lan")]
    [InlineData("gossip_lan:\n  probe_interval: fast", 2, "must be a duration, for example 500ms")]
    [InlineData("{ \"ProbeInterval\":\n 1 }", 1, "1 nanoseconds is less")]
    public void An_error_is_reported_with_its_line(string text, int line, string why)
    {
        var read = GossipConfiguration.Read(text);

        var fault = read.Notes.First(note => note.Kind == ConfigurationNoteKind.Error);
        Assert.Equal(line, fault.Line);
        Assert.Contains(why, fault.Text, StringComparison.Ordinal);
        Assert.Throws<InvalidOperationException>(() => read.Write(MembershipOptions.Lan));
    }

    [Theory]
    [InlineData("gossip_lan {\n probe_timeout = \"1s\"\n}", 2, "is equal to the probe interval")]
    [InlineData("gossip_lan {\n probe_interval = \"1s\"\n probe_timeout = \"2s\"\n}", 3, "is longer than the probe")]
    [InlineData("gossip_lan {\n suspicion_mult = 99\n}", 2, "1 to 32; the nearest value is measured")]
    [InlineData("gossip_lan {\n gossip_interval = \"0s\"\n}", 0, "Gossip is turned off")]
    [InlineData("gossip_lan {\n suspicion_mult = 2\n}", 2, "minimum duration")]
    [InlineData("gossip_lan {\n gossip_nodes = 2\n gossip_nodes = 4\n}", 3, "already set in line 2")]
    [InlineData("{ \"gossip_lan\": {},\n\"gossip_lan\": {} }", 1, "reads only the last")]
    [InlineData("gossip_wan {\n}", 0, "gossip_lan is missing")]
    public void An_unlikely_value_gives_a_warning(string text, int line, string why)
    {
        var read = GossipConfiguration.Read(text);

        var warning = Assert.Single(read.Notes, note => note.Kind == ConfigurationNoteKind.Warning);
        Assert.Equal(line, warning.Line);
        Assert.Contains(why, warning.Text, StringComparison.Ordinal);
        Assert.True(read.IsValid);
    }

    [Fact]
    public void A_text_above_the_limits_is_rejected_with_a_note()
    {
        var nested = "server = {" + string.Concat(Enumerable.Repeat("a = {", 100));
        var many = "server = true\n" + string.Concat(Enumerable.Range(0, 41_000).Select(index => $"k{index} = 1\n"));

        Assert.Contains("levels deep", GossipConfiguration.Read(nested).Notes[0].Text, StringComparison.Ordinal);
        Assert.Contains("more than 40000", GossipConfiguration.Read(many).Notes[0].Text, StringComparison.Ordinal);
        Assert.Contains(
            "is 524288", GossipConfiguration.Read(new string('#', 524_289)).Notes[0].Text, StringComparison.Ordinal);
    }
}
