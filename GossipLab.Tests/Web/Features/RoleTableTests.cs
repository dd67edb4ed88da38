using Bunit;
using GossipLab.Tests.Analysis.Diagnosis;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>The table of primaries and replicas dates each role.</summary>
public sealed class RoleTableTests : MudContext
{
    [Fact]
    public void A_replaced_primary_has_its_successor_its_state_and_its_last_line()
    {
        var diagnosis = LogSamples.Of("redis-primary-is-killed-behind-a-repaired-cut");

        var table = Render<RoleTable>(parameters => parameters
            .Add(one => one.Log, diagnosis.Log).Add(one => one.Roles, diagnosis.State?.Roles ?? []));

        var row = table.FindAll("tr").Single(one => one.QuerySelector("th")?.TextContent == "n1").TextContent;
        Assert.Contains("replaced by n5 at 21:07:16", row);
        Assert.Contains("flagged as failed", row);
        Assert.Contains("21:06:44", row);
    }
}
