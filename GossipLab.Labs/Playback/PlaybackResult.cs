using GossipLab.Labs.Clusters;

namespace GossipLab.Labs.Playback;

/// <summary>How a list of requests to a lab has ended.</summary>
public sealed record PlaybackResult
{
    /// <summary>All requests were carried out, and the lab has arrived.</summary>
    public static readonly PlaybackResult Done = new();

    /// <summary>A later request has replaced or canceled these before the lab arrived.</summary>
    public static readonly PlaybackResult Superseded = new() { IsSuperseded = true };

    private PlaybackResult()
    {
    }

    /// <summary>Whether this is <see cref="Superseded"/>.</summary>
    public bool IsSuperseded { get; private init; }

    /// <summary>Why a request was refused; null if none was. The requests after it were left out.</summary>
    public Refusal? Refusal { get; private init; }

    /// <summary>Whether this is <see cref="Done"/>.</summary>
    public bool IsDone => !IsSuperseded && Refusal is null;

    /// <summary>Returns the result of a refused request.</summary>
    public static PlaybackResult Refused(Refusal refusal) => new() { Refusal = refusal };
}
