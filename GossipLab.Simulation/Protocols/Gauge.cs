namespace GossipLab.Simulation.Protocols;

/// <summary>What a gauge measures, which decides how it is drawn.</summary>
public enum GaugeKind
{
    /// <summary>Seconds that have passed, toward a timeout.</summary>
    Timer,

    /// <summary>A whole number, toward a threshold.</summary>
    Count,

    /// <summary>A number without a unit, toward a threshold.</summary>
    Level,
}

/// <summary>
/// A quantity by which a node decides: it acts when the value has reached a limit. The stage draws it in the disc of
/// the node. A protocol lists its gauges in <see cref="ProtocolDefinition.Gauges"/>.
/// </summary>
/// <param name="Kind">What it measures.</param>
/// <param name="Name">A word on the disc, in up to 6 characters, for example <c>votes</c>.</param>
/// <param name="Meaning">The words of the legend; <c>{subject}</c> stands for the observed member.</param>
public sealed record Gauge(GaugeKind Kind, string Name, string Meaning)
{
    /// <summary>Returns a reading of a count or a level.</summary>
    /// <param name="value">The present value; at least 0. It may exceed the limit.</param>
    /// <param name="limit">The threshold; above 0.</param>
    public GaugeReading Read(double value, double limit) => new(this, value, limit);

    /// <summary>Returns a reading of a timer, in seconds.</summary>
    /// <param name="elapsed">The time that has passed. It may exceed the timeout.</param>
    /// <param name="timeout">The timeout; above 0.</param>
    public GaugeReading Read(TimeSpan elapsed, TimeSpan timeout) => Read(elapsed.TotalSeconds, timeout.TotalSeconds);
}

/// <summary>The value of a gauge at one node and moment.</summary>
/// <param name="Gauge">The gauge.</param>
/// <param name="Value">The value; for a timer in seconds.</param>
/// <param name="Limit">The value at which the node acts, in the same unit.</param>
public readonly record struct GaugeReading(Gauge Gauge, double Value, double Limit);
