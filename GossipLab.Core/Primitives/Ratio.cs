using System.Globalization;
using System.Text.Json.Serialization;

namespace GossipLab.Core.Primitives;

/// <summary>
/// A probability as an exact fraction, so that one third stays one third in an option, a log and a replay. Range: 0 to
/// 1. Stored in lowest terms: 5/100 and 1/20 are equal.
/// </summary>
public readonly record struct Ratio
{
    /// <summary>Probability 0: the event never happens.</summary>
    public static readonly Ratio Zero = new(0, 1);

    /// <summary>Probability 1: the event always happens.</summary>
    public static readonly Ratio One = new(1, 1);

    private readonly uint _denominatorLessOne;

    /// <summary>Creates a fraction in lowest terms.</summary>
    /// <param name="numerator">The numerator; 0 to <paramref name="denominator"/>.</param>
    /// <param name="denominator">The denominator; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The denominator is 0, or the fraction is more than 1.</exception>
    [JsonConstructor]
    public Ratio(uint numerator, uint denominator)
    {
        ArgumentOutOfRangeException.ThrowIfZero(denominator);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(numerator, denominator);
        var shared = CommonDivisor(denominator, numerator);
        Numerator = numerator / shared;
        _denominatorLessOne = denominator / shared - 1;
    }

    /// <summary>The numerator in lowest terms.</summary>
    public uint Numerator { get; }

    /// <summary>The denominator in lowest terms; at least 1, also for a default value.</summary>
    public uint Denominator => _denominatorLessOne + 1;

    /// <summary>Whether the probability is 0.</summary>
    public bool IsZero => Numerator == 0;

    /// <summary>The fraction as a floating-point number, for display only.</summary>
    public double Value => (double)Numerator / Denominator;

    /// <summary>Creates a probability from a percentage.</summary>
    /// <param name="percent">The percentage; 0 to 100.</param>
    public static Ratio Percent(uint percent) => new(percent, 100);

    /// <summary>Converts a decimal fraction such as <c>0.05</c>; exact to a millionth.</summary>
    /// <param name="value">The fraction; 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The value is outside 0 to 1.</exception>
    public static Ratio FromDecimal(decimal value)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(value);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value, 1m);
        return new Ratio((uint)Math.Round(value * 1_000_000m), 1_000_000);
    }

    /// <summary>Returns the fraction as a decimal number, rounded to a millionth.</summary>
    public decimal ToDecimal() => Math.Round((decimal)Numerator / Denominator, 6);

    /// <summary>Returns the fraction as a percentage, for example <c>2.5 %</c>.</summary>
    public override string ToString() => (Value * 100).ToString("0.####", CultureInfo.InvariantCulture) + " %";

    private static uint CommonDivisor(uint larger, uint smaller)
    {
        while (smaller != 0)
        {
            var remainder = larger % smaller;
            larger = smaller;
            smaller = remainder;
        }

        return larger;
    }
}
