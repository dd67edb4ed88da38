using System.Threading;
using System.Threading.Tasks;

namespace GossipLab.Core.Hosting;

/// <summary>The only way to start a task that nobody awaits. A discarded task would hide its failure.</summary>
public static class BackgroundTask
{
    /// <summary>Reports the failure of a task that nobody awaits. A cancellation is no failure.</summary>
    /// <param name="task">The running task.</param>
    /// <param name="failed">Receives the error, on any thread. Default: writes it to standard error.</param>
    public static void Observe(this Task task, Action<Exception>? failed = null) => _ = task.ContinueWith(
        ended => (failed ?? Print)(ended.Exception!.GetBaseException()), // Only a faulted task gets here.
        CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default);

    private static void Print(Exception error) => Console.Error.WriteLine($"A background task failed: {error}");
}
