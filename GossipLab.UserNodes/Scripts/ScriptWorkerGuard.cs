using System.ComponentModel;
using System.Diagnostics;
using System.IO.Pipes;

namespace GossipLab.UserNodes.Scripts;

/// <summary>
/// Ends the process of a script from within, also in the middle of a turn: when the server has ended, and when a turn
/// takes so long that the server must have stopped watching it.
/// </summary>
internal sealed class ScriptWorkerGuard : IDisposable
{
    // Twice the server's limit, so that a server which is running gives the reason.
    private static readonly TimeSpan MaxTurnTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WatchEvery = TimeSpan.FromSeconds(1);

    private readonly Timer _watch;

    // Odd during a turn.
    private long _progress;
    private (long Progress, TimeSpan Used) _seen;

    /// <summary>Begins to watch, and lowers the priority of the calling thread.</summary>
    /// <param name="lifeline">The handle of a pipe that the server keeps open and never writes to.</param>
    public ScriptWorkerGuard(string lifeline)
    {
        // On Linux each thread has a priority of its own, which it passes on. This one keeps the normal one.
        new Thread(() => EndWith(lifeline)) { IsBackground = true }.Start();
        _watch = new Timer(_ => WatchTurn(), null, WatchEvery, WatchEvery);
        try
        {
            using var own = Process.GetCurrentProcess();
            own.PriorityClass = ProcessPriorityClass.BelowNormal;
        }
        catch (Win32Exception)
        {
            // The server has an even lower priority, and so has this process.
        }
    }

    public void BeginTurn() => Interlocked.Increment(ref _progress);

    public void EndTurn() => Interlocked.Increment(ref _progress);

    public void Dispose() => _watch.Dispose();

    private static void EndWith(string lifeline)
    {
        using var pipe = new AnonymousPipeClientStream(PipeDirection.In, lifeline);
        pipe.ReadByte();
        EndProcess();
    }

    private static void EndProcess()
    {
        using var own = Process.GetCurrentProcess();
        own.Kill();
    }

    private void WatchTurn()
    {
        var progress = Interlocked.Read(ref _progress);
        var used = Environment.CpuUsage.TotalTime;
        if (progress != _seen.Progress)
        {
            _seen = (progress, used);
        }

        if (progress % 2 == 1 && used - _seen.Used > MaxTurnTime)
        {
            EndProcess();
        }
    }
}
