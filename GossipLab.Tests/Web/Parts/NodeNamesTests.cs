using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Tests.Web.Parts;

/// <summary>Parsing and writing node names.</summary>
public sealed class NodeNamesTests
{
    [Theory]
    [InlineData("n7", 7)]
    [InlineData("N7", 7)]
    [InlineData(" 12 ", 12)]
    public void A_node_name_is_accepted_with_or_without_its_prefix(string text, int index)
    {
        var isRead = NodeNames.TryRead(text, out var node);

        Assert.True(isRead);
        Assert.Equal(new NodeId(index), node);
    }

    [Theory]
    [InlineData("")]
    [InlineData("n")]
    [InlineData("n-1")]
    [InlineData("seven")]
    [InlineData("99999999999")]
    public void Invalid_names_are_refused(string text) => Assert.False(NodeNames.TryRead(text, out _));

    [Fact]
    public void A_list_may_contain_ranges_and_duplicates()
    {
        var isRead = NodeNames.TryReadList("n2-n4, 9 n3", count: 16, out var nodes, out var error);

        Assert.True(isRead);
        Assert.Null(error);
        Assert.Equal([new NodeId(2), new NodeId(3), new NodeId(4), new NodeId(9)], nodes);
    }

    [Theory]
    [InlineData("n2-n40", "there is no n40: nodes are n0 to n15")]
    [InlineData("n5-n2", "\"n5-n2\" is not a node like n3 or a range like n0-n7")]
    [InlineData("n1, x", "\"x\" is not a node like n3 or a range like n0-n7")]
    public void The_invalid_part_of_a_list_is_named(string text, string expected)
    {
        var isRead = NodeNames.TryReadList(text, count: 16, out _, out var error);

        Assert.False(isRead);
        Assert.Equal(expected, error);
    }

    [Fact]
    public void Three_or_more_consecutive_nodes_are_written_as_a_range()
    {
        var text = NodeNames.Write([new(9), new(0), new(1), new(2), new(4), new(5)]);

        Assert.Equal("n0-n2, n4, n5, n9", text);
    }
}
