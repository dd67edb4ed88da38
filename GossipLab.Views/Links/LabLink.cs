using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Links;

/// <summary>
/// The content of a link to the lab. Invalid parts are replaced by defaults and reported in <see cref="Errors"/>.
/// </summary>
public sealed record LabLink
{
    /// <summary>The id of the lab that was open under this link, or null.</summary>
    public string? LabId { get; init; }

    /// <summary>The scenario; always valid.</summary>
    public required Scenario Scenario { get; init; }

    /// <summary>The initial speed in virtual seconds per real second; null for the watchable speed.</summary>
    public double? Speed { get; init; }

    /// <summary>The initially displayed moment; null for the start.</summary>
    public Instant? StandAt { get; init; }

    /// <summary>The last event before the displayed moment; null for all events up to that microsecond.</summary>
    public long? StandAtEvent { get; init; }

    /// <summary>The node whose view is shown; null for the actual state.</summary>
    public NodeId? Lens { get; init; }

    /// <summary>The selected node, or null.</summary>
    public NodeId? Selected { get; init; }

    /// <summary>The open panels, separated by dots, for example "log.traffic"; null for the defaults.</summary>
    public string? Tab { get; init; }

    /// <summary>Whether time advances only by steps.</summary>
    public bool IsManual { get; init; }

    /// <summary>Whether the run plays immediately. Default true.</summary>
    public bool Plays { get; init; } = true;

    /// <summary>Whether the run plays on from the initially displayed moment. Default false: it pauses there.</summary>
    public bool PlaysOn { get; init; }

    /// <summary>Whether animations are off.</summary>
    public bool IsStill { get; init; }

    /// <summary>The errors of the link: sentences with the allowed range and the value used instead.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>What a lab for this link shows.</summary>
    public Scene Scene => new(Scenario)
    {
        Start = StandAt,
        StartEvent = StandAtEvent,
        Pace = Speed is { } speed ? Pace.At(speed) : Pace.Watchable,
        Lens = Lens,
        Selected = Selected,
    };

    /// <summary>How a lab for this link begins.</summary>
    public LabStart Start => new()
    {
        IsPlaying = Plays && !IsManual && (StandAt is null || PlaysOn),
        IsManual = IsManual,
        WaitsForStage = true,
    };
}
