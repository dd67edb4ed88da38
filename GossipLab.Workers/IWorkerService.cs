using Orleans.Concurrency;
using Orleans.Services;

namespace GossipLab.Workers;

/// <summary>
/// The service of each process of the cluster. Orleans addresses it by process, so that a call never depends on a third
/// one. Its calls run at the same time.
/// </summary>
[Alias("gossiplab.worker")]
internal interface IWorkerService : IGrainService
{
    /// <summary>Describes the process. Also shows that it is alive.</summary>
    [Alias("describe")]
    [ResponseTimeout("00:00:10")]
    Task<WorkerDescription> DescribeAsync();

    /// <summary>
    /// Measures runs, one after the other. Callers choose their number so that a call takes about half a second; only
    /// one very long run takes longer. The timeout is for lost answers; a lost process ends its calls earlier.
    /// </summary>
    [Alias("measure")]
    [ResponseTimeout("00:10:00")]
    Task<RunAnswer> MeasureAsync(RunRequest request, CancellationToken cancel);
}

/// <summary>Describes a process of the cluster.</summary>
/// <param name="Machine">Name of the machine.</param>
/// <param name="Cores">Number of runs that it measures at the same time; 0 if it only distributes runs.</param>
/// <param name="Version">The version of its runs, see <see cref="Analysis.Sweeps.RunDefinition.Version"/>.</param>
[GenerateSerializer]
[Immutable]
[Alias("gossiplab.description")]
internal sealed record WorkerDescription(
    [property: Id(0)] string Machine, [property: Id(1)] int Cores, [property: Id(2)] string Version);

/// <summary>Runs to measure.</summary>
/// <param name="Version">The version that must measure them.</param>
/// <param name="Definition">The definition of the runs, as JSON.</param>
/// <param name="Points">The point of each run.</param>
/// <param name="Runs">The index of each run at its point.</param>
[GenerateSerializer]
[Immutable]
[Alias("gossiplab.request")]
internal sealed record RunRequest(
    [property: Id(0)] string Version, [property: Id(1)] string Definition,
    [property: Id(2)] int[] Points, [property: Id(3)] int[] Runs);

/// <summary>The results of runs, or why there are none.</summary>
/// <param name="Results">The results as JSON, in the order of the request.</param>
/// <param name="Refusal">Why the worker does not measure these runs; null if it does.</param>
/// <param name="Failure">The error of a run, which fails everywhere; null if all succeeded.</param>
[GenerateSerializer]
[Immutable]
[Alias("gossiplab.answer")]
internal sealed record RunAnswer(
    [property: Id(0)] string[] Results, [property: Id(1)] string? Refusal = null,
    [property: Id(2)] string? Failure = null);
