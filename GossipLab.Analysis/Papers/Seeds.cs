namespace GossipLab.Analysis.Papers;

/// <summary>Repeats a run with many seeds in parallel. The results are in the order of the seeds.</summary>
internal static class Seeds
{
    /// <summary>Simulates a run with the seeds 1 to <paramref name="count"/>.</summary>
    /// <param name="count">Number of seeds; at least 1.</param>
    /// <param name="play">Simulates the run with a seed.</param>
    public static T[] Play<T>(int count, Func<ulong, T> play) =>
        [.. Enumerable.Range(1, count).AsParallel().AsOrdered().Select(seed => play((ulong)seed))];
}
