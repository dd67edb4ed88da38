using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Playback;

/// <summary>The playback controls: play, steps, run until all nodes are informed, and speed.</summary>
public sealed partial class TransportBar
{
    private static readonly StepButton[] Steps =
    [
        new(StepKind.Event, UiText.Playback.Event, PlaybackText.EventHint, PlaybackTestIds.StepEvent),
        new(StepKind.Belief, UiText.Playback.Belief, PlaybackText.BeliefHint, PlaybackTestIds.StepBelief),
        new(StepKind.Round, UiText.Playback.Round, PlaybackText.RoundHint, PlaybackTestIds.StepRound),
        new(StepKind.Period, PlaybackText.Period, PlaybackText.PeriodHint, PlaybackTestIds.StepPeriod),
    ];

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    private bool IsLive => View.Status is LabStatus.Live or LabStatus.Parked;

    private bool IsSeeking => View.Status == LabStatus.Seeking;

    private bool CanRunUntil => !View.IsManual && !View.IsConverged && (View.Newest != Generation.Zero || WillBeSet);

    // Without a value no node can become informed.
    private bool WillBeSet => View.Scenario.Commands.Any(timed => timed.Command is SetValue && timed.At >= View.Now);

    private async Task ToggleAsync()
    {
        await (IsLive ? Lab.PauseAsync() : Lab.PlayAsync());
    }

    private async Task StepAsync(StepKind kind) => await Lab.StepAsync(kind);

    private async Task RunUntilAsync() => await Lab.RunUntilInformedAsync();

    private async Task CancelAsync() => await Lab.CancelRunAsync();

    private sealed record StepButton(StepKind Kind, string Text, string Hint, string TestId);
}
