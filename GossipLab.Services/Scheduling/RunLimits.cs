using System.ComponentModel.DataAnnotations;

namespace GossipLab.Services.Scheduling;

/// <summary>Limits of the runs that this server measures apart from labs: answers, sweeps and searches.</summary>
public sealed record RunLimits
{
    /// <summary>Limits for a public server.</summary>
    public static RunLimits Public => new()
    {
        MaxJobs = 300,
        MaxJobsPerVisitor = 3,
        MaxJobsPerAddress = 90,
        MaxAnswerTime = TimeSpan.FromMinutes(2),
    };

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

    /// <summary>
    /// Maximum processor time of something that a visitor waits for, such as a check or a diagnosis. Default 10 min.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan MaxAnswerTime { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Maximum processor time of a sweep or a search of a visitor who is not a teacher. It can then be continued.
    /// Default 1 h.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "30.00:00:00")]
    public TimeSpan MaxSweepTime { get; init; } = TimeSpan.FromHours(1);

    /// <summary>
    /// Memory of the server's objects above which runs that have allocated more than 64 MB are stopped, in megabytes.
    /// Default 0: 85 % of the machine's memory.
    /// </summary>
    [Range(0, 10_000_000)]
    public int MaxMegabytes { get; init; }

    /// <summary><see cref="MaxMegabytes"/> in bytes, with its default resolved.</summary>
    internal long MaxBytes =>
        MaxMegabytes > 0 ? (long)MaxMegabytes << 20 : GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 100 * 85;

    /// <summary>Number of runs that have a turn at the same time.</summary>
    internal int Threads => MaxParallel > 0 ? MaxParallel : Math.Clamp(Environment.ProcessorCount, 1, 64);

    /// <summary>
    /// Number of threads that work for waiting visitors at the same time: half of all, so that labs and sweeps keep
    /// their speed. Each further address can borrow one that no sweep wants.
    /// </summary>
    internal int ThreadsForAnswers => Math.Max(1, Threads / 2);

    /// <summary>Returns the processor time that a job may use; null for the sweeps and searches of teachers.</summary>
    internal TimeSpan? MaxTimeOf(RunJob job) => job switch
    {
        { IsAnswer: true } => MaxAnswerTime,
        { IsOfTeacher: true } => null,
        _ => MaxSweepTime,
    };
}
