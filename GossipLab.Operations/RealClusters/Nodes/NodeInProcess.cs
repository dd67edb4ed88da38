using GossipLab.Core.Hosting;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>A node inside the dashboard process, with its own server and port.</summary>
internal sealed class NodeInProcess : INodeRunner
{
    private static readonly TimeSpan MaxLeaving = TimeSpan.FromSeconds(8);

    private readonly NodeServer _node;
    private readonly TaskCompletionSource<NodeEnd> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _isEnding;

    private NodeInProcess(NodeServer node) => _node = node;

    public int? ProcessId => null;

    public Task<NodeEnd> Ended => _ended.Task;

    /// <summary>Starts a node.</summary>
    /// <exception cref="IOException">The port is in use; the message names it.</exception>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="around">The objects that all nodes in this process share.</param>
    /// <param name="formed">Completes when the protocol should start.</param>
    /// <param name="cancel">Cancels the start.</param>
    public static async Task<NodeInProcess> StartAsync(
        NodeSettings settings, NodeServerOptions around, Task formed, CancellationToken cancel)
    {
#pragma warning disable CA2000 // The runner owns the node and disposes of it.
        var node = await NodeServer.StartAsync(settings, around, cancel).ConfigureAwait(false);
#pragma warning restore CA2000
        var runner = new NodeInProcess(node);
        runner.BeginAsync(formed).Observe();
        return runner;
    }

    public void Kill() => EndAsync(saysGoodbye: false).Observe();

    public string? Pause() => "nodes in the dashboard process cannot be paused";

    public void Resume()
    {
        // The node is never paused.
    }

    public void Leave() => EndAsync(saysGoodbye: true).Observe();

    public async ValueTask DisposeAsync()
    {
        Kill();
        await _ended.Task.ConfigureAwait(false);
    }

    private async Task BeginAsync(Task formed)
    {
        await Task.WhenAny(formed, _ended.Task).ConfigureAwait(false);
        if (!_ended.Task.IsCompleted && Volatile.Read(ref _isEnding) == 0)
        {
            _node.Begin();
        }
    }

    private async Task EndAsync(bool saysGoodbye)
    {
        if (Interlocked.Exchange(ref _isEnding, 1) == 1)
        {
            return;
        }

        if (saysGoodbye)
        {
            await LeaveAsync().ConfigureAwait(false);
        }

        await _node.DisposeAsync().ConfigureAwait(false);
        _ended.TrySetResult(new NodeEnd(null, ""));
    }

    private async Task LeaveAsync()
    {
        using var patience = new CancellationTokenSource(MaxLeaving);
        try
        {
            await _node.LeaveAsync(patience.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The node leaves even if not all other nodes were notified.
        }
    }
}
