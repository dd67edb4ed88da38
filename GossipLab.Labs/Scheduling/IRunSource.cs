namespace GossipLab.Labs.Scheduling;

/// <summary>
/// Runs to measure, such as those of a sweep. The results must not depend on the thread or the time of the measurement.
/// Several threads call it.
/// </summary>
public interface IRunSource
{
    /// <summary>Whether all runs are complete, so that no further run will become available.</summary>
    bool IsComplete { get; }

    /// <summary>Measures the next open run and keeps its result.</summary>
    /// <param name="isCancelled">
    /// Called often during the run. When it returns true, the result is discarded, and the run is open again.
    /// </param>
    /// <returns>False if no run is open, because all are complete or others must end first.</returns>
    bool MeasureNext(Func<bool> isCancelled);
}
