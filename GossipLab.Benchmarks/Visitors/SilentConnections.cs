using System.Net.Sockets;
using GossipLab.Core.Hosting;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>
/// Holds 4,000 connections that never send a request. It replaces up to 400 closed ones per second, which is as many as
/// a deadline of 10 s closes. With ten times as many, this program would take the processor of the honest visitor.
/// </summary>
internal sealed class SilentConnections(Guest hostile)
{
    private const int Count = 4_000, StepsPerSecond = 40, ReplacedPerSecond = 400;

    private int _open;

    /// <summary>Opens all within a second, and keeps them until the visitor leaves.</summary>
    public async Task HoldAsync()
    {
        for (var step = 0; step < StepsPerSecond; step++)
        {
            Open(Count / StepsPerSecond);
            await Task.Delay(TimeSpan.FromSeconds(1) / StepsPerSecond);
        }

        hostile.Repeat(() =>
        {
            Open(ReplacedPerSecond / StepsPerSecond);
            return Task.CompletedTask;
        }, StepsPerSecond);
    }

    private void Open(int most)
    {
        for (var count = 0; count < most && Volatile.Read(ref _open) < Count; count++)
        {
            HoldOneAsync().Observe(_ => { }); // Ends with the connection.
        }
    }

    // The server resets the connections. An exception for each would cost more than the connection costs the server.
    private async Task HoldOneAsync()
    {
        Interlocked.Increment(ref _open);
        try
        {
            using var socket = await hostile.ConnectAsync(hostile.Leaving);
            await using var leaving = hostile.Leaving.Register(socket.Dispose);
            using var receiving = new SocketAsyncEventArgs();
            var closed = new TaskCompletionSource();
            receiving.SetBuffer(new byte[1]);
            receiving.Completed += (_, _) => closed.SetResult();
            if (socket.ReceiveAsync(receiving))
            {
                await closed.Task;
            }
        }
        finally
        {
            Interlocked.Decrement(ref _open);
        }
    }
}
