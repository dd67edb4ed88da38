using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The names that a cluster gives its members, instead of the numbers of the nodes.</summary>
public sealed class MemberNamesTests
{
    private static readonly MemberNames Names = new(["n2", "web-1", "cache-eu-west-1a.example.internal", ""]);

    [Fact]
    public void Numbers_in_a_text_are_replaced_by_names_once()
    {
        Assert.Equal("n2 suspects web-1, as n3 says", Names.In("n0 suspects n1, as n3 says"));
        Assert.Equal("n0 suspects n1", MemberNames.None.In("n0 suspects n1"));
    }

    [Fact]
    public void A_long_name_is_shortened_for_labels_only()
    {
        Assert.Equal("cache…-west-1a", Names.Of(new NodeId(2)));
        Assert.Equal("cache-eu-west-1a.example.internal", Names.FullOf(new NodeId(2)));
    }

    [Fact]
    public void Two_members_never_share_a_short_name()
    {
        var names = new MemberNames(
            ["node-a-of-the-shop", "node-b-of-the-shop", "db.one.example.com", "db.two.example.com"]);

        Assert.Equal(names.Labels.Count, names.Labels.Distinct().Count());
    }

    [Theory]
    [InlineData("n2", 0)]
    [InlineData("WEB", 1)]
    [InlineData("west-1a", 2)]
    [InlineData("n3", 3)]
    [InlineData("other", null)]
    public void A_member_is_found_by_name_part_of_the_name_or_number(string text, int? index) =>
        Assert.Equal(index, NodeNames.Find(text, Names)?.Index);
}
