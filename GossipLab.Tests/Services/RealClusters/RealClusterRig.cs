using GossipLab.Labs.Visitors;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>Real clusters without a dashboard server, and methods that wait for their state.</summary>
internal sealed class RealClusterRig : IAsyncDisposable
{
    private readonly NodeStarter _starter = new();
    private readonly SchedulerRig _server = new();

    public RealClusterRig(RealClusterLimits? limits = null, TimeProvider? time = null) =>
        Clusters = new RealClusterDirectory(
            limits ?? new RealClusterLimits(), _starter, _server.Scheduler, time ?? TimeProvider.System,
            NullLogger<RealClusterDirectory>.Instance);

    public RealClusterDirectory Clusters { get; }

    /// <summary>A visitor who may use real nodes.</summary>
    public Visitor Teacher { get; } = TestVisitors.Teacher();

    public Task<RealCluster> OpenAsync(RealClusterOptions options) => Clusters.OpenAsync(options, Teacher);

    public Task<RealCluster> AttachAsync(string address, string? secret = null) =>
        AttachAsync(new WatchRequest(WatchedProgram.GossipLab, address) { Secret = secret ?? "" });

    public Task<RealCluster> AttachAsync(WatchRequest request) =>
        Clusters.AttachAsync(request, Teacher, Xunit.TestContext.Current.CancellationToken);

    /// <summary>Returns settings for fast nodes inside this process.</summary>
    public static RealClusterOptions Few(int nodes) => new()
    {
        Kind = NodeKind.InProcess,
        Nodes = nodes,
        Interval = TimeSpan.FromMilliseconds(50),
        Membership = MembershipPreset.Local,
    };

    /// <summary>Waits until the view of a cluster fulfills a condition.</summary>
    public static async Task<RealClusterView> UntilAsync(RealCluster cluster, Predicate<RealClusterView> isSo)
    {
        var seen = new TaskCompletionSource<RealClusterView>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = cluster.Subscribe(() =>
        {
            var view = cluster.View;
            if (isSo(view))
            {
                seen.TrySetResult(view);
            }

            return Task.CompletedTask;
        });
        try
        {
            return await seen.Task.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken);
        }
        catch (TimeoutException)
        {
            throw new TimeoutException(
                "The condition was not fulfilled; last state: " + string.Join('\n', cluster.View.NodeRows));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Clusters.DisposeAsync();
        _starter.Dispose();
        _server.Dispose();
    }
}
