using System.Globalization;
using GossipLab.Services.Scheduling;
using GossipLab.Workers;

namespace GossipLab.Cli;

/// <summary>Lets other machines help with a sweep, and prints at the end what each has done.</summary>
internal sealed class MachineReports : IAsyncDisposable
{
    private readonly WorkerPool _pool;
    private readonly RunScheduler _scheduler;
    private readonly Terminal _terminal;

    private MachineReports(WorkerClusterOptions cluster, RunScheduler scheduler, Terminal terminal)
    {
        _scheduler = scheduler;
        _terminal = terminal;
        _pool = new WorkerPool(cluster, scheduler, TimeProvider.System, terminal.Notes.WriteLine);
    }

    /// <summary>Joins the cluster. Its machines help as soon as they are found.</summary>
    /// <param name="cluster">How the machines find and trust each other.</param>
    /// <param name="scheduler">The scheduler whose runs they simulate.</param>
    /// <param name="terminal">Receives messages and the table.</param>
    public static async Task<MachineReports> StartAsync(
        WorkerClusterOptions cluster, RunScheduler scheduler, Terminal terminal)
    {
        var reports = new MachineReports(cluster, scheduler, terminal);
        await reports._pool.StartAsync(CancellationToken.None);
        return reports;
    }

    /// <summary>Prints the table and leaves the cluster.</summary>
    public async ValueTask DisposeAsync()
    {
        Print();
        await _pool.StopAsync(CancellationToken.None);
        _pool.Dispose();
    }

    private void Print()
    {
        var machines = _scheduler.Machines;
        var runs = Math.Max(1, machines.Sum(machine => machine.Runs));
        foreach (var machine in machines)
        {
            _terminal.Notes.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{machine.Name}: {machine.Cores} cores, {100.0 * machine.Runs / runs:0} % of the runs, "
                + $"{machine.RunsPerSecond:0.#} runs/s, last heard of {machine.LastHeard.TotalSeconds:0} s ago, "
                + $"{machine.GivenBack} runs given back{(machine.IsLost ? ", lost" : "")}"));
        }
    }
}
