namespace GossipLab.Benchmarks.Visitors;

/// <summary>Holds connections that never send a request.</summary>
internal static class SilentConnections
{
    private const int Count = 4_000, Steps = 40;

    /// <summary>Opens 4,000 within a second, and opens each that the server closes again, once per second.</summary>
    public static async Task HoldAsync(Guest hostile)
    {
        for (var step = 0; step < Steps; step++)
        {
            for (var count = 0; count < Count / Steps; count++)
            {
                hostile.Repeat(() => HoldOneAsync(hostile), perSecond: 1);
            }

            await Task.Delay(TimeSpan.FromSeconds(1) / Steps);
        }
    }

    // The server resets the connections. An exception for each would cost more than the connection costs the server.
    private static async Task HoldOneAsync(Guest hostile)
    {
        using var socket = await hostile.ConnectAsync(hostile.Leaving);
        await using var leaving = hostile.Leaving.Register(socket.Dispose);
        using var receiving = new System.Net.Sockets.SocketAsyncEventArgs();
        var closed = new TaskCompletionSource();
        receiving.SetBuffer(new byte[1]);
        receiving.Completed += (_, _) => closed.SetResult();
        if (socket.ReceiveAsync(receiving))
        {
            await closed.Task;
        }
    }
}
