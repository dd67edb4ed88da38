using GossipLab.Analysis.Sweeps;
using Microsoft.Extensions.Logging;
using Orleans.Runtime;
using Orleans.Runtime.Services;

namespace GossipLab.Workers;

/// <summary>Measures runs on the processors of this machine.</summary>
internal sealed class WorkerService(GrainId id, Silo silo, ILoggerFactory loggers, WorkerCapacity capacity)
    : GrainService(id, silo, loggers), IWorkerService
{
    private readonly RunMeasurer _measurer = new();

    public Task<WorkerDescription> DescribeAsync() =>
        Task.FromResult(new WorkerDescription(Environment.MachineName, capacity.Cores, RunDefinition.Version));

    public async Task<RunAnswer> MeasureAsync(RunRequest request, CancellationToken cancel)
    {
        // Several dashboards can use one worker.
        await capacity.Free.WaitAsync(cancel);
        try
        {
            return await Task.Factory.StartNew(() => _measurer.Measure(request, cancel), cancel,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        finally
        {
            capacity.Free.Release();
        }
    }
}

/// <summary>The processors that a process offers to the cluster.</summary>
/// <param name="Cores">Number of runs that are measured at the same time; 0 for none.</param>
#pragma warning disable CA1001 // A semaphore without a wait handle needs no disposal.
internal sealed record WorkerCapacity(int Cores)
#pragma warning restore CA1001
{
    /// <summary>The free processors.</summary>
    public SemaphoreSlim Free { get; } = new(Math.Max(1, Cores));
}

/// <summary>Calls the services of other processes.</summary>
internal sealed class WorkerClient(IServiceProvider services) : GrainServiceClient<IWorkerService>(services)
{
    /// <summary>Returns the service of a process.</summary>
    /// <param name="process">The address of the process.</param>
    public IWorkerService Of(SiloAddress process) => GetGrainService(process);
}
