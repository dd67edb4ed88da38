using GossipLab.Core.Primitives;

namespace GossipLab.Labs.Playback;

/// <summary>What the time of a run does. A <see cref="LabPlayer"/> is in exactly one of these states.</summary>
internal abstract record PlaybackState
{
    /// <summary>Time stands still.</summary>
    public sealed record Paused : PlaybackState;

    /// <summary>Time runs at the player's pace.</summary>
    /// <param name="Until">The moment at which it pauses.</param>
    public sealed record Playing(Instant Until) : PlaybackState;

    /// <summary>The run moves to a known destination.</summary>
    /// <param name="Jump">The way there.</param>
    /// <param name="Then">The state at the destination: paused or playing.</param>
    public sealed record Jumping(Jump Jump, PlaybackState Then) : PlaybackState;

    /// <summary>The run moves forward as fast as it can to a moment that is not known yet, and pauses there.</summary>
    /// <param name="Limit">The latest moment.</param>
    /// <param name="GoesOn">Returns whether the moment is still ahead.</param>
    /// <param name="Arrived">Called at the moment, unless the step was canceled.</param>
    public sealed record Stepping(Instant Limit, Func<bool> GoesOn, Action? Arrived) : PlaybackState
    {
        /// <summary>Whether this is a run to a condition, which a visitor watches like a run at top speed.</summary>
        public bool IsRun { get; init; }
    }
}
