using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Labs outlive circuits, within limits.</summary>
public sealed class LabDirectoryTests
{
    [Fact]
    public async Task A_lab_is_found_again_by_its_id()
    {
        await using var labs = LabRig.Directory(new LabLimits());

        var lab = labs.Open(LabRig.Rumour(), LabRig.Manual);

        Assert.Same(lab, labs.Find(lab.Id));
        Assert.Null(labs.Find("never"));
        Assert.Null(labs.Find(null));
    }

    [Fact]
    public async Task A_full_server_whose_labs_are_watched_explains_the_limit()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxCount = 1 });
        using var watching = labs.Open(LabRig.Rumour(), LabRig.Manual).Subscribe(() => Task.CompletedTask);

        var refused = Assert.Throws<LabLimitException>(() => labs.Open(LabRig.Rumour(), LabRig.Manual));

        Assert.Contains("All 1 labs", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_full_server_closes_the_lab_that_was_unwatched_longest()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxCount = 2, ParkAfter = TimeSpan.Zero });
        var first = labs.Open(LabRig.Rumour(), LabRig.Manual);
        var second = labs.Open(LabRig.Rumour(), LabRig.Manual);
        using var watching = second.Subscribe(() => Task.CompletedTask);

        var third = labs.Open(LabRig.Rumour(), LabRig.Manual);

        Assert.Null(labs.Find(first.Id));
        Assert.Same(second, labs.Find(second.Id));
        Assert.Same(third, labs.Find(third.Id));
    }

    [Fact]
    public async Task The_lab_of_a_closed_browser_is_closed_although_its_circuit_still_exists()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxCount = 1, ParkAfter = TimeSpan.Zero });
        var visitor = new Visitor();
        var lab = labs.Open(LabRig.Rumour(), LabRig.Manual, visitor);
        using var page = lab.Subscribe(() => Task.CompletedTask, visitor);
        Assert.Throws<LabLimitException>(() => labs.Open(LabRig.Rumour(), LabRig.Manual));

        visitor.IsConnected = false;
        labs.Open(LabRig.Rumour(), LabRig.Manual);

        Assert.Null(labs.Find(lab.Id));
    }

    [Fact]
    public async Task A_visitor_with_too_many_labs_is_told_to_close_a_tab()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxPerVisitor = 1 });
        var visitor = new Visitor();
        var lab = labs.Open(LabRig.Rumour(), LabRig.Manual, visitor);
        using var page = lab.Subscribe(() => Task.CompletedTask, visitor);

        var refused = Assert.Throws<LabLimitException>(() => labs.Open(LabRig.Rumour(), LabRig.Manual, visitor));

        Assert.Contains("Close one of their tabs", refused.Message, StringComparison.Ordinal);
        Assert.NotNull(labs.Open(LabRig.Rumour(), LabRig.Manual, new Visitor()));
    }

    [Fact]
    public async Task On_a_full_server_all_visitors_watch_one_read_only_run()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxCount = 1 });
        using var watching = labs.Open(LabRig.Rumour(), LabRig.Manual).Subscribe(() => Task.CompletedTask);
        var scene = new Scene(LabRig.Rumour()) { End = new Instant(5_000_000) };

        var shared = labs.Share(LabRig.Rumour(), () => scene);

        Assert.Same(shared, labs.Share(LabRig.Rumour(), () => throw new InvalidOperationException("it is there")));
        Assert.Same(shared, labs.Find(shared.Id));
        Assert.Contains("nobody can change it", (await shared.PostAsync(new KillNode(new NodeId(3))))?.Text,
            StringComparison.Ordinal);
        Assert.True(shared.View.NodeRows[3].IsUp);
    }

    [Fact]
    public async Task A_cluster_too_large_for_the_server_is_rejected_with_the_limit()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxNodes = 10 });

        var refused = Assert.Throws<LabLimitException>(() => labs.Open(LabRig.Rumour(), LabRig.Manual));

        Assert.Equal("Labs on this server can have at most 10 nodes; 16 were requested.", refused.Message);
    }

    [Fact]
    public async Task The_limit_is_lower_with_a_failure_detector()
    {
        await using var labs = LabRig.Directory(new LabLimits { MaxNodesWithTables = 10 });

        var refused = Assert.Throws<LabLimitException>(
            () => labs.Open(LabRig.Rumour() with { Node = GossipNodeOptions.Swim }, LabRig.Manual));

        Assert.Equal(
            "Labs on this server can have at most 10 nodes with a failure detector; 16 were requested.",
            refused.Message);
    }
}
