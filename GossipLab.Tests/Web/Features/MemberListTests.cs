using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class MemberListTests
{
    [Fact]
    public void Serf_members_are_grouped_by_their_tag()
    {
        var list = MemberList.Read("""
            web-1   10.0.0.1:7946  alive   dc=east,role=web
            web-2   10.0.0.2:7946  alive   dc=east,role=web
            db-1    10.1.0.1:7946  failed  role=db,dc=west
            old-1   10.1.0.9:7946  left    dc=west
            """);

        Assert.Equal([new MemberZone("east", 2, 0), new MemberZone("west", 1, 0)], list.Zones);
    }

    [Fact]
    public void Consul_members_are_grouped_by_data_center()
    {
        var list = MemberList.Read("""
            Node      Address         Status  Type    Build   Protocol  DC   Partition  Segment
            server-1  10.0.0.1:8301   alive   server  1.18.1  2         dc1  default    <all>
            client-1  10.0.0.2:8301   alive   client  1.18.1  2         dc2  default    <default>
            """);

        Assert.Equal([new MemberZone("dc1", 1, 0), new MemberZone("dc2", 1, 0)], list.Zones);
    }

    [Fact]
    public void Pods_are_grouped_by_the_machine_that_runs_them()
    {
        var list = MemberList.Read("""
            NAME    READY   STATUS    RESTARTS     AGE   IP           NODE       NOMINATED NODE   READINESS GATES
            web-0   1/1     Running   1 (5h ago)   5d    10.42.0.11   worker-1   <none>           <none>
            web-1   1/1     Running   0            5d    10.42.1.17   worker-2   <none>           <none>
            """);

        Assert.Equal([new MemberZone("worker-1", 1, 0), new MemberZone("worker-2", 1, 0)], list.Zones);
    }

    [Fact]
    public void A_comma_in_a_latency_separates_decimals_even_before_three_digits()
    {
        var list = MemberList.Read("name;zone;latency_ms\na;Paris;12,345");

        Assert.Equal([new MemberZone("Paris", 1, 12.345m)], list.Zones);
    }

    [Fact]
    public void Latencies_of_a_table_become_links()
    {
        var list = MemberList.Read("name,zone,latency_ms\na,Frankfurt,0\nc,Virginia,45\nb,Frankfurt,0\nd,Tokyo,110");

        Assert.Equal(["a", "b", "c", "d"], list.ToScenario().NodeNames);

        var scenario = list.ToScenario();

        Assert.Equal(["Frankfurt", "Virginia", "Tokyo"], scenario.Network.ZoneNames);
        Assert.Equal([2, 1, 1], scenario.Network.ZoneSizes);
        Assert.Equal(
            [45, 110, 155], TopologyLinks.Of(scenario).Select(link => (int)link.Latency.TotalMilliseconds));
        Assert.Empty(ScenarioValidator.Validate(scenario));
    }

    [Fact]
    public void Zones_at_the_same_place_have_a_short_link_of_their_own()
    {
        var scenario = MemberList.Read("name,zone,latency_ms\na,Rack 1,0\nb,Rack 2,0\nc,Tokyo,110").ToScenario();

        Assert.Equal([1, 110, 110], TopologyLinks.Of(scenario).Select(link => (int)link.Latency.TotalMilliseconds));
    }

    [Fact]
    public void Zones_beyond_the_64th_become_one()
    {
        var lines = Enumerable.Range(0, 100).Select(member => $"m{member},z{member}");

        var list = MemberList.Read(string.Join('\n', lines));

        Assert.Equal(64, list.Zones.Count);
        Assert.Equal(new MemberZone("Other zones", 37, 0), list.Zones[^1]);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\n \n")]
    public void An_empty_text_has_no_members(string text) => Assert.Equal(0, MemberList.Read(text).Count);

    [Theory]
    [InlineData("just words")]
    [InlineData(",,,\n;;;\t")]
    [InlineData("a\u0000b,\u0001zone,-5\nNODE")]
    public void Any_text_gives_a_valid_scenario(string text) =>
        Assert.Empty(ScenarioValidator.Validate(MemberList.Read(text).ToScenario()));
}
