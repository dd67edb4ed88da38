using System.Globalization;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Divides the memory of a server among its labs. Three quarters are for the runs themselves: one run may take half of
/// what the other runs leave free, so there is always room for one more. The last quarter is for histories, in equal
/// parts: with more labs, each has fewer checkpoints, and going back in time takes longer.
/// </summary>
/// <param name="limits">The limits of the server.</param>
public sealed class LabMemory(LabLimits limits)
{
    // A run of this size is always allowed: with the maximum number of labs, such runs together stay within the memory
    // of the server.
    private const long SmallRun = 8_000_000;
    private const long MinHistory = 1_000_000;

    private readonly long _total = limits.MaxMegabytes > 0
        ? limits.MaxMegabytes * 1_000_000L : GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2;

    private long _used;
    private int _labs;

    /// <summary>
    /// Returns null, or a message that says why the memory does not suffice for one more run, and what would fit.
    /// </summary>
    /// <param name="scenario">The run.</param>
    public string? FindRefusal(Scenario scenario) => FindRefusal(scenario, own: 0);

    /// <summary>Registers one more lab. Disposing the result releases its memory.</summary>
    public Allocation Register() => new(this);

    private long FreeFor(long own) => Math.Max(SmallRun, (_total / 4 * 3 - Interlocked.Read(ref _used) + own) / 2);

    private string? FindRefusal(Scenario scenario, long own)
    {
        var needed = RunSize.Expected(scenario);
        var free = FreeFor(own);
        return needed <= free ? null
            : $"This run needs about {InMegabytes(needed)} of memory, but only {InMegabytes(free)} are available. "
            + string.Create(
                CultureInfo.InvariantCulture, $"Choose at most {RunSize.NodesWithin(scenario, free):N0} nodes, ")
            + "or a smaller fan-out or a longer interval.";
    }

    private static string InMegabytes(long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{bytes / 1_000_000:N0} MB");

    /// <summary>The memory of one lab.</summary>
    public sealed class Allocation : IDisposable
    {
        private readonly LabMemory _all;
        private long _own;

        internal Allocation(LabMemory all)
        {
            _all = all;
            Interlocked.Increment(ref all._labs);
        }

        /// <summary>Maximum size of the lab's checkpoints in bytes.</summary>
        public long HistoryBytes =>
            Math.Clamp(_all._total / 4 / Math.Max(1, _all._labs), MinHistory, RunHistory.DefaultCheckpointBytes);

        /// <summary>
        /// Returns null, or a message that says why the memory does not suffice for another run in this lab, and what
        /// would fit.
        /// </summary>
        /// <param name="scenario">The run.</param>
        public string? FindRefusal(Scenario scenario) => _all.FindRefusal(scenario, Interlocked.Read(ref _own));

        /// <summary>Records the size of the lab's run.</summary>
        /// <param name="bytes">The present size in bytes.</param>
        /// <returns>Null, or a message that says why the run must not grow further, and what to do.</returns>
        public string? Use(long bytes)
        {
            Interlocked.Add(ref _all._used, bytes - Interlocked.Exchange(ref _own, bytes));
            return bytes <= _all.FreeFor(bytes) ? null
                : $"The run is paused: it uses {InMegabytes(bytes)} of memory, and no more is available. "
                + "Go back in time, or start again with fewer nodes, a smaller fan-out or a longer interval.";
        }

        /// <inheritdoc/>
        public void Dispose()
        {
            Interlocked.Add(ref _all._used, -Interlocked.Exchange(ref _own, 0));
            Interlocked.Decrement(ref _all._labs);
        }
    }
}
