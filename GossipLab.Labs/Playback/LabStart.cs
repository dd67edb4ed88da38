using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Playback;

/// <summary>How a lab begins to show its first <see cref="Scene"/>.</summary>
public sealed record LabStart
{
    /// <summary>A lab that waits at the start of its scene.</summary>
    public static readonly LabStart Paused = new() { IsPlaying = false };

    /// <summary>Whether time runs from the start of the scene. Default true.</summary>
    public bool IsPlaying { get; init; } = true;

    /// <summary>
    /// Whether time waits until a stage shows the lab's first frame, so that nobody misses the start. It applies when
    /// the lab is opened; a later run in the same lab does not wait again. A visible page waits at most 8 s.
    /// </summary>
    public bool WaitsForStage { get; init; }

    /// <summary>Whether time advances by steps only.</summary>
    public bool IsManual { get; init; }

    /// <summary>The saved lab to continue; null for a new run. It replaces position, pace and selection.</summary>
    public SavedLab? Saved { get; init; }

    /// <summary>Whether the scene starts again at its end, for visitors who can only watch it.</summary>
    public bool Repeats { get; init; }

    /// <summary>Whether the lab has shown another run, which stays in view until this one is at its start.</summary>
    internal bool ReplacesRun { get; init; }

    /// <summary>The visitor who opens the lab; null where it belongs to no visitor.</summary>
    internal VisitorId? Owner { get; init; }

    /// <summary>Whether even a run that costs little stands still while its owner is away.</summary>
    internal bool WaitsForOwner { get; init; }
}
