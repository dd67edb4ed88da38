namespace GossipLab.Benchmarks.Inputs;

/// <summary>The processor time for a short and a long text of the same shape.</summary>
/// <param name="Small">The time for the short text.</param>
/// <param name="Large">The time for the long text.</param>
public sealed record InputGrowth(TimeSpan Small, TimeSpan Large)
{
    /// <summary>The time for the long text as a multiple of that for the short one.</summary>
    public double Ratio => Large / Small;

    /// <summary>
    /// Measures both texts in turns and keeps the lowest time of each. Other programs, the compiler and garbage
    /// collections only add time, so the lowest one is steady on a busy machine.
    /// </summary>
    /// <param name="read">Reads a text on the calling thread.</param>
    /// <param name="small">The short text.</param>
    /// <param name="large">The long text.</param>
    /// <param name="repeats">
    /// Number of readings of the short text whose mean is taken. A single one often ends before its garbage is
    /// collected, and so looks cheaper than it is.
    /// </param>
    /// <returns>The result after each round, without end.</returns>
    public static IEnumerable<InputGrowth> Rounds(Action<string> read, string small, string large, int repeats = 1)
    {
        ArgumentNullException.ThrowIfNull(read);
        read(small); // Compiles the code and builds the patterns.
        var best = new InputGrowth(TimeSpan.MaxValue, TimeSpan.MaxValue);
        while (true)
        {
            best = new(Lower(best.Small, read, small, repeats), Lower(best.Large, read, large, 1));
            yield return best;
        }
    }

    private static TimeSpan Lower(TimeSpan best, Action<string> read, string text, int repeats)
    {
        var start = ThreadClock.Now;
        for (var count = 0; count < repeats; count++)
        {
            read(text);
        }

        return TimeSpan.FromTicks(Math.Clamp((ThreadClock.Now - start).Ticks / repeats, 1, best.Ticks));
    }
}
