using System.ComponentModel.DataAnnotations;

namespace GossipLab.Services.Scheduling;

/// <summary>Limits of sweeps and searches on this server.</summary>
public sealed record RunLimits
{
    /// <summary>Limits for a public server.</summary>
    public static RunLimits Public => new() { MaxJobs = 300, MaxJobsPerVisitor = 3, MaxJobsPerAddress = 90 };

    /// <summary>
    /// Maximum number of runs that are measured at the same time; 0 for one per processor. Default 0.
    /// </summary>
    [Range(0, 256)]
    public int MaxParallel { get; init; }

    /// <summary>Maximum number of unfinished jobs, each a sweep or a search. Default 100.</summary>
    [Range(1, 1_000)]
    public int MaxJobs { get; init; } = 100;

    /// <summary>Maximum number of unfinished jobs of one visitor. Default 8.</summary>
    [Range(1, 1_000)]
    public int MaxJobsPerVisitor { get; init; } = 8;

    /// <summary>
    /// Maximum number of unfinished jobs of all visitors with the same IP address, except teachers. It still holds when
    /// a visitor drops the cookie, and must be enough for a class behind one router. Default 60.
    /// </summary>
    [Range(1, 1_000)]
    public int MaxJobsPerAddress { get; init; } = 60;

    /// <summary>Time for which a job continues after its last page was closed. Default 1 min.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan StopAfter { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Number of threads that measure runs.</summary>
    internal int Threads => MaxParallel > 0 ? MaxParallel : Math.Clamp(Environment.ProcessorCount, 1, 64);

    /// <summary>
    /// Number of threads that work for waiting visitors at the same time: half of all, so that labs keep their speed.
    /// </summary>
    internal int ThreadsForAnswers => Math.Max(1, Threads / 2);
}
