using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>A span of a run, and how the stage shows it.</summary>
/// <param name="Scenario">The run.</param>
public sealed record Scene(Scenario Scenario)
{
    /// <summary>The moment that is shown first. Default: the start of the run, before any event.</summary>
    public Instant? Start { get; init; }

    /// <summary>
    /// The number of the last event that has happened at <see cref="Start"/>; null for all events of that moment. Many
    /// events can share a microsecond.
    /// </summary>
    public long? StartEvent { get; init; }

    /// <summary>The moment at which playing stops; null to play without end.</summary>
    public Instant? End { get; init; }

    /// <summary>The pace. Default: watchable.</summary>
    public Pace Pace { get; init; } = Pace.Watchable;

    /// <summary>The subject of the stage for the whole run; null to follow the commands.</summary>
    public StageSubject? Subject { get; init; }

    /// <summary>Whether one exchange of a payload is shown large. Default true.</summary>
    public bool ShowsExchange { get; init; } = true;

    /// <summary>The node whose view is shown; null for the actual state.</summary>
    public NodeId? Lens { get; init; }

    /// <summary>The node that is selected for the inspector, or null.</summary>
    public NodeId? Selected { get; init; }

    /// <summary>The index of a node to highlight until the first command, or null.</summary>
    public int? Cue { get; init; }

    /// <summary>Virtual time from the start to the end; null if the scene has no end.</summary>
    public TimeSpan? Length => End - (Start ?? Instant.Zero);

    /// <summary>Returns the whole run at a watchable pace.</summary>
    public static implicit operator Scene(Scenario scenario) => new(scenario);
}
