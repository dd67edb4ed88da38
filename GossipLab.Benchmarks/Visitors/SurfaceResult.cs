using static System.FormattableString;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>One row of the table. A figure is null if it could not be measured.</summary>
/// <param name="Name">The name of the surface.</param>
internal sealed record SurfaceResult(string Name)
{
    public const string Heading = """
        | surface | alone | beside | ratio (limit 3) | refused | cores under attack | cores 5 s later (limit 0.1) | |
        |---|--:|--:|--:|---|--:|--:|---|
        """;

    private const double MaxRatio = 3, MaxIdleCores = 0.1;

    /// <summary>The median time of the honest task without the hostile visitor.</summary>
    public TimeSpan? Alone { get; init; }

    /// <summary>The median time of the honest task beside the hostile visitor.</summary>
    public TimeSpan? Beside { get; init; }

    /// <summary>Why the honest visitor got no result; null if that never happened.</summary>
    public string? Refusal { get; init; }

    /// <summary>The processors that the server and its children used for the hostile visitor alone.</summary>
    public double? BusyCores { get; init; }

    /// <summary>The processors that they used 5 s after the hostile visitor had gone.</summary>
    public double? IdleCores { get; init; }

    public bool IsIdle => IdleCores <= MaxIdleCores;

    public bool Holds => Refusal is null && Beside / Alone <= MaxRatio && IsIdle;

    public override string ToString() =>
        Invariant($"| {Name} | {Alone?.TotalSeconds:0.000 s} | {Beside?.TotalSeconds:0.000 s} | {Beside / Alone:0.0} ")
        + Invariant($"| {Refusal ?? "never"} | {BusyCores:0.00} | {IdleCores:0.00} | {(Holds ? "ok" : "MISS")} |");
}
