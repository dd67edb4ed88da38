using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Views.Faults;

namespace GossipLab.Tests.Web.Features;

/// <summary>A partition that is being planned.</summary>
public sealed class PartitionDraftTests
{
    [Fact]
    public void A_node_selected_twice_is_removed_from_the_side()
    {
        var draft = new PartitionDraft().Toggle(new(4)).Toggle(new(1)).Toggle(new(4));

        Assert.Equal([new NodeId(1)], draft.Side);
    }

    [Fact]
    public void Half_of_an_odd_number_of_nodes_is_rounded_down() =>
        Assert.Equal([new NodeId(0), new(1), new(2)], PartitionDraft.Half(7).Side);

    [Fact]
    public void A_partition_gets_the_first_free_name()
    {
        var partition = PartitionDraft.Half(4).ToCommand([new PartitionView("p1", []), new PartitionView("p3", [])]);

        Assert.Equal("p2", partition.Name);
    }
}
