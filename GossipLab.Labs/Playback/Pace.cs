namespace GossipLab.Labs.Playback;

/// <summary>The kinds of pace at which a lab can play.</summary>
public enum PaceKind
{
    /// <summary>A fixed number of seconds of virtual time per second of wall-clock time.</summary>
    Fixed,

    /// <summary>Slow at what matters, fast while waiting for it, and normal when nothing is expected.</summary>
    Watchable,

    /// <summary>As fast as the machine allows.</summary>
    Max,

    /// <summary>As a fixed pace, but time waits for the caption and skips silence before what is expected.</summary>
    Narrated,
}

/// <summary>The pace of a lab.</summary>
/// <param name="Kind">The kind of pace.</param>
/// <param name="Speed">Seconds of virtual time per second of wall-clock time, for a fixed pace; 0.01 to 100.</param>
public sealed record Pace(PaceKind Kind, double Speed)
{
    /// <summary>The slowest fixed pace, in seconds of virtual time per second of wall-clock time.</summary>
    public const double Slowest = 0.01;

    /// <summary>The fastest fixed pace, in seconds of virtual time per second of wall-clock time.</summary>
    public const double Fastest = 100;

    /// <summary>The pace at which the flight of a message takes about 0.9 s on the screen.</summary>
    public static readonly Pace Watchable = new(PaceKind.Watchable, 1);

    /// <summary>The pace that only the machine limits.</summary>
    public static readonly Pace Max = new(PaceKind.Max, Fastest);

    /// <summary>Returns a fixed pace; the speed is limited to the allowed range.</summary>
    public static Pace At(double speed) =>
        new(PaceKind.Fixed, double.IsFinite(speed) ? Math.Clamp(speed, Slowest, Fastest) : 1);

    /// <summary>Returns a narrated pace with a usual speed, which is limited to the allowed range.</summary>
    public static Pace Narrated(double speed) => At(speed) with { Kind = PaceKind.Narrated };
}

/// <summary>The kinds of step.</summary>
public enum StepKind
{
    /// <summary>To the next event of any kind.</summary>
    Event,

    /// <summary>Until every node has had one more opportunity to spread the value.</summary>
    Round,

    /// <summary>Until the selected node (or n0) starts its next probe.</summary>
    Period,

    /// <summary>Until the value or a belief of any node changes.</summary>
    Belief,
}
