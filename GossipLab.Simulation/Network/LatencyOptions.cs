using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Network;

/// <summary>Distribution of the time that a message takes.</summary>
public enum LatencyKind : byte
{
    /// <summary>Always the base latency.</summary>
    Fixed,

    /// <summary>Uniformly distributed between the base and the base plus the spread.</summary>
    Uniform,

    /// <summary>The base plus an exponentially distributed time whose mean is the spread.</summary>
    Exponential,

    /// <summary>The base plus a log-normally distributed time whose median is the spread: a long tail.</summary>
    LogNormal,
}

/// <summary>The time that a message takes from one node to another.</summary>
public sealed record LatencyOptions
{
    /// <summary>Maximum latency of a message, whatever the distribution gives: 60 s.</summary>
    public static readonly TimeSpan Max = TimeSpan.FromSeconds(60);

    /// <summary>Distribution of the latency. Default uniform.</summary>
    public LatencyKind Kind { get; init; } = LatencyKind.Uniform;

    /// <summary>Minimum latency of a message. 0 to 60 s, default 10 ms.</summary>
    public TimeSpan Base { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>Time added to the base according to the distribution. 0 to 60 s, default 20 ms.</summary>
    public TimeSpan Spread { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Standard deviation of the logarithm, in hundredths. Only for log-normal latencies. 0 to 300, default 50.
    /// </summary>
    public int SigmaPercent { get; init; } = 50;

    /// <summary>Draws a random latency.</summary>
    /// <param name="rng">The source of random numbers.</param>
    public TimeSpan Sample(ref Rng rng)
    {
        var spread = Spread.Ticks / TimeSpan.TicksPerMicrosecond;
        var extra = Kind switch
        {
            LatencyKind.Fixed => 0,
            LatencyKind.Uniform => rng.Below(spread + 1),
            LatencyKind.Exponential => Exponential(ref rng, spread),
            _ => LogNormal(ref rng, spread),
        };
        var whole = Base + TimeSpan.FromMicroseconds(extra);
        return whole < Max ? whole : Max;
    }

    private static long Exponential(ref Rng rng, long mean)
    {
        // -ln(u) for u = bits / 2^40.
        var bits = (rng.Next() >> 24) + 1;
        var log2 = 40 * FixedMath.One - FixedMath.Log2(bits);
        return Scale(Scale(log2, FixedMath.Ln2), mean << 12) >> 12;
    }

    private long LogNormal(ref Rng rng, long median)
    {
        // Approximates a normal deviate by the sum of twelve uniform ones (Irwin-Hall), which is limited to six
        // deviations.
        long sum = 0;
        for (var draw = 0; draw < 12; draw++)
        {
            sum += (long)(rng.Next() >> 32);
        }

        var deviate = (sum - 6 * FixedMath.One) * SigmaPercent / 100;
        var power = (long)((Int128)deviate * FixedMath.One / FixedMath.Ln2);
        return Scale(FixedMath.Exp2(Math.Clamp(power, -30 * FixedMath.One, 30 * FixedMath.One)), median);
    }

    private static long Scale(long factor, long number) => (long)((Int128)factor * number >> 32);
}
