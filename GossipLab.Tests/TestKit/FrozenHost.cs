using GossipLab.Core.Hosting;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// Blocks the loop of a node in this process until it is disposed of. As with SIGSTOP, the connections stay open, and
/// messages and timers wait.
/// </summary>
internal sealed class FrozenHost : IDisposable
{
    private readonly TaskCompletionSource _resumed = new();

    private FrozenHost()
    {
    }

    /// <summary>Freezes a node and waits until it has stopped.</summary>
    public static async Task<FrozenHost> FreezeAsync(NodeHost host)
    {
        var (frozen, stopped) =
            (new FrozenHost(), new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));

        // The thread pool replaces a thread that waits for a task, so other tests are not delayed.
        _ = host.ReportAsync(_ => stopped.TrySetResult() && frozen._resumed.Task.Wait(2 * Patience.Max));
        await stopped.Task.WaitAsync(Patience.Max);
        return frozen;
    }

    public void Dispose() => _resumed.TrySetResult();
}
