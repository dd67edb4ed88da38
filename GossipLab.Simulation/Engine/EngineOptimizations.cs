namespace GossipLab.Simulation.Engine;

/// <summary>
/// Optimizations that make a run faster and must not change its events. Only tests turn them off, to compare the runs.
/// </summary>
internal sealed record EngineOptimizations
{
    /// <summary>All optimizations turned on.</summary>
    public static readonly EngineOptimizations All = new();

    /// <summary>Whether nodes that agree share one membership table, instead of one table for each node.</summary>
    public bool ShareTables { get; init; } = true;

    /// <summary>Whether memory is prefetched in clusters that do not fit into a cache.</summary>
    public bool Prefetch { get; init; } = true;

    /// <summary>Whether timers are skipped whose node would do nothing.</summary>
    public bool SkipTimers { get; init; } = true;

    /// <summary>
    /// Whether a node does not handle messages that tell it nothing new: pushes of the value that it holds, and gossip
    /// whose updates it has already received. If no observer could notice, they are counted but not even queued.
    /// </summary>
    public bool SkipRedundant { get; init; } = true;

    /// <summary>
    /// Whether pings that will be answered in time are not queued if no observer could notice and neither node has
    /// updates to send.
    /// </summary>
    public bool SkipAnsweredPings { get; init; } = true;

    /// <summary>
    /// Number of membership updates written since the last cleanup after which the ones no longer in use are dropped.
    /// The default of 65,536 updates takes 2 MB.
    /// </summary>
    public int MaxOldUpdates { get; init; } = 1 << 16;

    /// <summary>
    /// Whether every message is encoded to bytes and decoded again, as on a real network. Default off: it costs time
    /// and changes nothing, which a test shows.
    /// </summary>
    public bool OverTheWire { get; init; }
}
