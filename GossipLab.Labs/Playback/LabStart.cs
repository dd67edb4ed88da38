using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;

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

/// <summary>The initial playback settings of a run.</summary>
public sealed record LabStart
{
    /// <summary>Whether time runs from the beginning.</summary>
    public bool IsPlaying { get; init; } = true;

    /// <summary>
    /// Whether time waits until a stage shows the lab's first frame, so that nobody misses the start. It applies when
    /// the lab is opened; a later run in the same lab does not wait again.
    /// </summary>
    public bool WaitsForStage { get; init; }

    /// <summary>The pace of the run.</summary>
    public Pace Pace { get; init; } = Pace.Watchable;

    /// <summary>Whether time advances by steps only.</summary>
    public bool IsManual { get; init; }

    /// <summary>The moment to run to immediately and pause at; null to start at the beginning.</summary>
    public Instant? PauseAt { get; init; }

    /// <summary>Whether the run plays on from <see cref="PauseAt"/> instead of pausing there.</summary>
    public bool PlaysOn { get; init; }

    /// <summary>The moment at which a playing run pauses; null to play without end.</summary>
    public Instant? PlaysTo { get; init; }

    /// <summary>
    /// The number of the last event that has happened at <see cref="PauseAt"/>; null for all events of that moment.
    /// Many events can share a microsecond.
    /// </summary>
    public long? PauseAtEvent { get; init; }

    /// <summary>The saved lab to continue; null for a new run. It replaces the other settings of the player.</summary>
    public SavedLab? Saved { get; init; }

    /// <summary>The subject of the stage for the whole run; null to follow the commands.</summary>
    public StageSubject? Subject { get; init; }

    /// <summary>The index of a node to highlight.</summary>
    public int? Cue { get; init; }

    /// <summary>
    /// The moment after which the run starts again automatically; null for a run that its visitors control.
    /// </summary>
    public Instant? RepeatsAfter { get; init; }
}
