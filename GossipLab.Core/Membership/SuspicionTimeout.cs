using GossipLab.Core.Primitives;

namespace GossipLab.Core.Membership;

/// <summary>
/// The suspicion timeout, which depends on the number of confirmations. It decreases from the maximum to the minimum
/// with the logarithm of this number (Lifeguard, LHA-Suspicion; memberlist's suspicion.go).
/// </summary>
/// <param name="Min">The timeout after <paramref name="Wanted"/> confirmations.</param>
/// <param name="Max">The timeout without confirmations.</param>
/// <param name="Wanted">
/// The number of confirmations that shorten the timeout to the minimum; with 0 or less, the minimum always applies.
/// </param>
internal readonly record struct SuspicionTimeout(TimeSpan Min, TimeSpan Max, int Wanted)
{
    /// <summary>Returns the timeouts for a cluster.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="members">The number of known members.</param>
    public static SuspicionTimeout For(MembershipOptions options, int members) =>
        Of(options, ScaleFor(members), WantedFor(options, members));

    /// <summary>Returns the timeouts for results of <see cref="ScaleFor"/> and <see cref="WantedFor"/>.</summary>
    public static SuspicionTimeout Of(MembershipOptions options, int scale, int wanted)
    {
        var shortest = new TimeSpan(options.SuspicionMultiplier * scale * options.ProbeInterval.Ticks / 1000);
        return new SuspicionTimeout(shortest, new TimeSpan(shortest.Ticks * options.SuspicionMaxMultiplier), wanted);
    }

    /// <summary>Returns log10 of the number of members in thousandths, rounded down; at least 1000.</summary>
    public static int ScaleFor(int members) =>
        (int)Math.Max(1000, 1000 * FixedMath.Log2((ulong)Math.Max(1, members)) / FixedMath.Log2(10));

    /// <summary>Returns the number of confirmations that shorten the timeout to the minimum.</summary>
    public static int WantedFor(MembershipOptions options, int members) =>
        options.DynamicSuspicion && members >= options.SuspicionMultiplier
            ? Math.Max(0, options.SuspicionMultiplier - 2) : 0;

    /// <summary>Returns the timeout, counted from the start of the suspicion.</summary>
    /// <param name="confirmations">The number of confirmations by other members.</param>
    public TimeSpan After(int confirmations)
    {
        if (confirmations >= Wanted)
        {
            return Min;
        }

        var cut = confirmations == 0 ? 0 : (Int128)(Max - Min).Ticks * FixedMath.Log2((ulong)confirmations + 1)
            / FixedMath.Log2((ulong)Wanted + 1);
        var milliseconds = (Max.Ticks - (long)cut) / TimeSpan.TicksPerMillisecond;
        var span = TimeSpan.FromMilliseconds(milliseconds);
        return span < Min ? Min : span;
    }
}
