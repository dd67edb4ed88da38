namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Settings for connections to the nodes of one cluster, and for retries after failures.</summary>
/// <param name="Connections">The HTTP handler that opens connections.</param>
/// <param name="Time">The clock.</param>
/// <param name="Pace">The rate limit for connection attempts to all nodes together.</param>
internal sealed record NodeReach(SocketsHttpHandler Connections, TimeProvider Time, AttemptPace Pace)
{
    /// <summary>Pause after the first failure.</summary>
    public required TimeSpan FirstPause { get; init; }

    /// <summary>Longest pause between two attempts to connect to one node.</summary>
    public required TimeSpan MaxPause { get; init; }

#pragma warning disable CA2000 // The NodeClient that receives the connections disposes them.
    /// <summary>
    /// Returns the settings for nodes that this server started: they listen on the loopback interface and are soon
    /// ready.
    /// </summary>
    public static NodeReach ForOwnNodes() => new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ConnectTimeout = TimeSpan.FromSeconds(1),
        },
        TimeProvider.System, new AttemptPace(TimeProvider.System, TimeSpan.Zero))
    {
        FirstPause = TimeSpan.FromMilliseconds(50),
        MaxPause = TimeSpan.FromSeconds(2),
    };

    /// <summary>
    /// Returns the settings for nodes that were started elsewhere: 50 attempts per second for all of them together, and
    /// a pause of 1 to 60 seconds between two attempts to connect to one of them.
    /// </summary>
    /// <param name="networks">The networks to which connections are allowed.</param>
    /// <param name="time">The clock.</param>
    public static NodeReach ForExternalNodes(AllowedNetworks networks, TimeProvider time) => new(
        new GuardedConnections(networks).CreateHandler(), time, new AttemptPace(time, TimeSpan.FromMilliseconds(20)))
    {
        FirstPause = TimeSpan.FromSeconds(1),
        MaxPause = TimeSpan.FromSeconds(60),
    };
#pragma warning restore CA2000
}

/// <summary>
/// Limits the rate of connection attempts: each attempt gets its own time slot, in the order of the calls.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="between">Time between two slots; zero for no limit.</param>
internal sealed class AttemptPace(TimeProvider time, TimeSpan between)
{
    private readonly long _bornAt = time.GetTimestamp();

    // The connections of one cluster share the next slot; the lock is held only for a comparison.
    private readonly Lock _lock = new();
    private TimeSpan _next;

    /// <summary>Waits for the next free slot.</summary>
    public Task WaitAsync(CancellationToken cancel)
    {
        TimeSpan wait;
        lock (_lock)
        {
            var now = time.GetElapsedTime(_bornAt);
            var turn = _next > now ? _next : now;
            _next = turn + between;
            wait = turn - now;
        }

        if (wait > TimeSpan.Zero)
        {
            return Task.Delay(wait, time, cancel);
        }

        return Task.CompletedTask;
    }
}
