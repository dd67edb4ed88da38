using System.Diagnostics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>
/// Real nodes with sockets and clocks: they are set, killed, restarted, and stopped with their cluster.
/// </summary>
[RealTime]
public sealed class RealClusterTests
{
    [Fact]
    public async Task A_cluster_of_one_process_runs()
    {
        await using var rig = new RealClusterRig();

        var cluster = await rig.OpenAsync(new RealClusterOptions { Nodes = 1 });

        var view = await RealClusterRig.UntilAsync(
            cluster, view => view.NodeRows[0] is { Value: not null } or { Problem: not null });
        Assert.Null(view.NodeRows[0].Problem);
    }

    [Fact]
    public async Task A_value_set_at_one_node_reaches_all()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(4));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 4 && AllAlive(view));

        var error = await cluster.PostAsync(new SetValue(new NodeId(2), 7));

        Assert.Null(error);
        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.Informed == 4);
        Assert.All(view.NodeRows, node => Assert.Equal(7, node.Value?.Value));
        Assert.NotNull(view.InformedAt);
        Assert.Contains(cluster.Log, entry => entry.Command is SetValue);
    }

    [Fact]
    public async Task A_killed_node_is_detected_and_restarts_with_its_value()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(4));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 4 && AllAlive(view));
        await cluster.PostAsync(new SetValue(new NodeId(0), 9));
        await RealClusterRig.UntilAsync(cluster, view => view.Informed == 4);

        await cluster.PostAsync(new KillNode(new NodeId(3)));
        var dead = await RealClusterRig.UntilAsync(cluster, IsKnownDead);
        Assert.Null(await cluster.PostAsync(new RestartNode(new NodeId(3), KeepDisk: true)));
        var back = await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 4 && AllAlive(view));

        Assert.Equal((ProcessState.Ended, null), (dead.NodeRows[3].Process, dead.NodeRows[3].Value));
        Assert.Equal(new NodeId(3), dead.Death?.Victim);
        Assert.Equal((2, 9L), (back.NodeRows[3].Starts, back.NodeRows[3].Value?.Value));
    }

    [Fact]
    public async Task A_node_restarted_without_its_disk_learns_the_value_again_from_others()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(3));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 3 && AllAlive(view));
        await cluster.PostAsync(new SetValue(new NodeId(0), 9));
        await RealClusterRig.UntilAsync(cluster, view => view.Informed == 3);
        await cluster.PostAsync(new KillNode(new NodeId(2)));
        await RealClusterRig.UntilAsync(cluster, view => view.Running == 2);

        await cluster.PostAsync(new RestartNode(new NodeId(2), KeepDisk: false));

        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.Informed == 3);
        Assert.NotEqual(new NodeId(2), view.NodeRows[2].LearnedFrom);
    }

    [Fact]
    public async Task A_value_crosses_a_partition_only_after_the_network_heals()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(4));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 4 && AllAlive(view));
        Assert.Null(await cluster.PostAsync(new CreatePartition("wall", [new NodeId(0), new NodeId(1)])));

        await cluster.PostAsync(new SetValue(new NodeId(0), 7));
        var apart = await RealClusterRig.UntilAsync(
            cluster, view => view.Informed == 2 && view.NodeRows[3] is { Suspecting: > 0 } or { BelievingDead: > 0 });
        Assert.Null(await cluster.PostAsync(new HealNetwork()));
        var together = await RealClusterRig.UntilAsync(cluster, view => view.Informed == 4);

        Assert.Equal(0, apart.NodeRows[3].Value?.Generation.Number);
        Assert.True(together.Partitions.Count == 0);
    }

    [Fact]
    public async Task A_node_that_leaves_is_known_to_have_left()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(3));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 3 && AllAlive(view));

        await cluster.PostAsync(new LeaveNode(new NodeId(1)));

        var view = await RealClusterRig.UntilAsync(
            cluster, shown => shown.NodeRows[1].Others?.Left == 2 && shown.NodeRows[1].Process == ProcessState.Left);
        Assert.Equal(2, view.Running);
    }

    [Fact]
    public async Task A_paused_process_is_suspected_and_ends_with_its_cluster()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() || OperatingSystem.IsMacOS(), "this system has no signals");
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(RealClusterRig.Few(3) with { Kind = NodeKind.Processes });
        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.ObservedNodes == 3 && AllAlive(shown));
        var processes = view.NodeRows.Select(node => Process.GetProcessById(node.ProcessId!.Value)).ToList();

        Assert.Null(await cluster.PostAsync(new PauseNode(new NodeId(2), null)));
        await RealClusterRig.UntilAsync(
            cluster, shown => shown.NodeRows[2] is { Suspecting: > 0 } or { BelievingDead: > 0 });
        Assert.NotNull(await cluster.PostAsync(new SetValue(new NodeId(2), 1)));
        await rig.Clusters.StopAsync(cluster.Id);

        Assert.All(processes, process => Assert.True(process.HasExited));
        processes.ForEach(process => process.Dispose());
    }

    [Fact]
    public async Task A_cluster_above_the_limits_is_rejected_with_a_clear_message()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { MaxInProcess = 4, MaxInProcessInAll = 5 });

        var tooMany = await Assert.ThrowsAsync<LabLimitException>(() => rig.OpenAsync(RealClusterRig.Few(6)));
        await rig.OpenAsync(RealClusterRig.Few(4));
        var full = await Assert.ThrowsAsync<LabLimitException>(() => rig.OpenAsync(RealClusterRig.Few(2)));

        Assert.Equal(
            "Nodes: 6 is out of range. This server allows 1 to 4 nodes in the dashboard process.", tooMany.Message);
        Assert.Contains("Enter at most 1, or stop a cluster.", full.Message, StringComparison.Ordinal);
        Assert.Single(rig.Clusters.All);
    }

    [Fact]
    public async Task A_cluster_above_the_maximum_number_is_rejected()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { MaxClusters = 1 });
        await rig.OpenAsync(RealClusterRig.Few(1));

        var full = await Assert.ThrowsAsync<LabLimitException>(() => rig.OpenAsync(RealClusterRig.Few(1)));

        Assert.Contains("Stop one first", full.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Processes_without_enough_free_memory_are_rejected()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { FreeBytesPerProcess = long.MaxValue });

        var poor = await Assert.ThrowsAsync<LabLimitException>(() => rig.OpenAsync(new RealClusterOptions()));

        Assert.Contains("There is memory for 0 more processes, not for 5", poor.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_that_nobody_watches_is_stopped()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { StopAfter = TimeSpan.FromTicks(-1) });
        var cluster = await rig.OpenAsync(RealClusterRig.Few(1));

        await rig.Clusters.StopUnwatchedAsync();

        Assert.Null(rig.Clusters.Find(cluster.Id));
    }

    [Theory]
    [InlineData(0, 1000, 2, "Nodes: 0 is out of range. This server allows 1 to 1,000")]
    [InlineData(5, 9, 2, "Interval: 9 ms is out of range. Enter 10 to 60,000 ms.")]
    [InlineData(5, 1000, 17, "Fan-out: 17 is out of range. Enter 1 to 16.")]
    public void Invalid_settings_are_reported_with_their_range(int nodes, int interval, int fanOut, string words)
    {
        var options = RealClusterRig.Few(nodes) with
        {
            Interval = TimeSpan.FromMilliseconds(interval),
            FanOut = fanOut,
        };

        Assert.StartsWith(words, options.FindError(new RealClusterLimits()), StringComparison.Ordinal);
    }

    // A node that heard of the death late may believe it when others have already removed the dead member.
    private static bool IsKnownDead(RealClusterView view) =>
        view.NodeRows[3] is { Process: ProcessState.Ended, Others: { } others } && others.Dead + others.Absent == 3;

    private static bool AllAlive(RealClusterView view) =>
        view.NodeRows.All(node => node.Others?.Alive == view.Nodes - 1);
}
