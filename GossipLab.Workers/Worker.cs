using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;

namespace GossipLab.Workers;

/// <summary>Another process of the cluster that measures runs for this one.</summary>
public sealed class Worker
{
    private readonly IWorkerService _service;
    private readonly Action<string> _report;
    private string? _refusal;

    internal Worker(IWorkerService service, WorkerDescription description, string address, Action<string> report)
    {
        _service = service;
        _report = report;
        Address = address;
        Machine = description.Machine;
        Cores = description.Cores;
        Problem = description.Version == RunDefinition.Version ? null
            : VersionText.Mismatch(description.Machine, description.Version, RunDefinition.Version);
    }

    /// <summary>Name of the machine.</summary>
    public string Machine { get; }

    /// <summary>IP address and port of the process.</summary>
    public string Address { get; }

    /// <summary>Number of runs that the process measures at the same time.</summary>
    public int Cores { get; }

    /// <summary>Why the process gets no runs, with advice; null if it does.</summary>
    public string? Problem { get; }

    /// <summary>Measures runs, one after the other.</summary>
    /// <param name="definition">The definition of the runs, as JSON.</param>
    /// <param name="cells">The runs to measure.</param>
    /// <param name="cancel">Cancels the runs; the call returns at once.</param>
    /// <returns>
    /// The results as JSON, in the same order; null if the process was lost or the call was canceled.
    /// </returns>
    /// <exception cref="InvalidOperationException">A run failed. It would also fail elsewhere.</exception>
    public async Task<IReadOnlyList<string>?> MeasureAsync(
        string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel)
    {
        RunAnswer answer;
        try
        {
            var request = new RunRequest(RunDefinition.Version, definition,
                [.. cells.Select(cell => cell.Point)], [.. cells.Select(cell => cell.Run)]);
            answer = await _service.MeasureAsync(request, cancel).WaitAsync(cancel);
        }
        catch (Exception lost) when (lost is not OutOfMemoryException)
        {
            // Whatever broke the call, the runs are measured elsewhere.
            return null;
        }

        if (answer.Refusal is { } refusal)
        {
            if (Interlocked.Exchange(ref _refusal, refusal) != refusal)
            {
                _report(refusal); // Each processor tries again every second.
            }

            return null;
        }

        return answer.Failure is { } failure ? throw new InvalidOperationException(failure) : answer.Results;
    }

    /// <summary>Returns whether the process answers.</summary>
    /// <param name="limit">Maximum time to wait.</param>
    /// <param name="cancel">Ends the wait.</param>
    public async Task<bool> IsAliveAsync(TimeSpan limit, CancellationToken cancel)
    {
        try
        {
            await _service.DescribeAsync().WaitAsync(limit, cancel);
            return true;
        }
        catch (Exception lost) when (lost is not OutOfMemoryException)
        {
            // Orleans has many exceptions for a lost process.
            return false;
        }
    }
}
