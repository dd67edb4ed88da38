using GossipLab.Labs.Scheduling;

namespace GossipLab.Services.Scheduling;

/// <summary>Runs that other machines can measure, too.</summary>
public interface IRemoteRunSource : IRunSource
{
    /// <summary>Measures several open runs on another machine and keeps their results.</summary>
    /// <param name="core">The processor of the other machine.</param>
    /// <param name="cancel">Cancels the runs, which are then open again.</param>
    /// <returns>False if no run is open, because all are complete or others must end first.</returns>
    /// <exception cref="InvalidOperationException">A run failed. It would also fail elsewhere.</exception>
    Task<bool> MeasureNextAsync(RemoteCore core, CancellationToken cancel);
}
