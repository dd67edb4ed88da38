using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks;

/// <summary>Compares a start that a diagnosis states with the times at which faults were really injected.</summary>
public static class TimeJudge
{
    private static readonly TimeSpan MaxError = TimeSpan.FromSeconds(3);

    // The time of an action is taken just before or after it.
    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(1);

    /// <summary>Returns whether an exact time is near one of the actions, or another time not before all.</summary>
    /// <param name="stated">The start in the diagnosis.</param>
    /// <param name="actions">The times of the actions that it can be about.</param>
    public static bool Fits(StatedTime stated, IEnumerable<TimeSpan> actions) =>
        stated.Basis is TimeBasis.Exact or TimeBasis.Latest
            ? actions.Any(at => (stated.At - at).Duration() <= MaxError)
            : actions.Any(at => at <= stated.At + Precision);
}
