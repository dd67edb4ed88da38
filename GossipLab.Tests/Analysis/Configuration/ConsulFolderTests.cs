using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs.Consul;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Several files are merged as an agent of Consul 1.7.3 does with "-config-dir".</summary>
public sealed class ConsulFolderTests
{
    [Fact]
    public void The_last_value_of_each_key_counts()
    {
        var merged = ConsulFolder.Merge(
            [
                ("20-gossip.hcl", "gossip_lan {\n  gossip_nodes = 5\n  suspicion_mult = 7\n}"),
                ("10-base.json", """{ "gossip_lan": { "probe_interval": "2s", "gossip_nodes": 4 }, "server": true }"""),
                ("2-late.hcl", "gossip_lan {\n  gossip_nodes = 6\n}\nreconnect_timeout = \"100h\""),
                ("30.txt", "gossip_lan {\n  gossip_nodes = 9\n}"),
            ], out var error);

        Assert.Null(error);
        Assert.Equal(
            """
            # The gossip settings of 10-base.json, 2-late.hcl, 20-gossip.hcl.
            # Save the result in the same folder, as a file that comes last: zz-gossip.hcl
            reconnect_timeout = "100h"
            gossip_lan {
              gossip_nodes = 5
              probe_interval = "2s"
              suspicion_mult = 7
            }

            """, merged);
        Assert.True(GossipConfiguration.Read(merged ?? "").IsValid);
    }

    [Theory]
    [InlineData("a.hcl", "\ngossip_lan = 7", "a.hcl, line 2: gossip_lan must be a block in braces")]
    [InlineData("a.yaml", "a: b", "Consul reads only files that end with .hcl or .json")]
    public void An_error_names_its_file(string name, string text, string expected)
    {
        Assert.Null(ConsulFolder.Merge([(name, text)], out var error));
        Assert.Equal(expected, error);
    }
}
