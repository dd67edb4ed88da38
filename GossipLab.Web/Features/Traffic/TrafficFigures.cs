using GossipLab.Web.Labs;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Traffic;

/// <summary>A measurement with its name.</summary>
internal sealed record TrafficFigure(string Name, string Text, string? Hint = null, bool IsBad = false);

/// <summary>The traffic of a run and the errors of its failure detector.</summary>
internal static class TrafficFigures
{
    /// <summary>Returns all measurements of a view, in display order.</summary>
    public static IReadOnlyList<TrafficFigure> Of(LabView view)
    {
        var counters = view.Counters;
        return
        [
            new(UiText.Traffic.Sent, Numbers.Of(counters.Sent)),
            new(UiText.Traffic.Delivered, Numbers.Of(counters.Delivered)),
            new(UiText.Traffic.Lost, Numbers.Of(counters.Lost)),
            new(UiText.Traffic.Pending, Numbers.Of(counters.InFlight), UiText.Traffic.PendingHint),
            new(UiText.Traffic.Bytes, Numbers.Bytes(counters.Bytes)),
            new(UiText.Traffic.PerNode, BytesPerNodeAndSecond(view), UiText.Traffic.PerNodeHint),
            new(UiText.Traffic.Useful, Numbers.Of(counters.Useful)),
            new(UiText.Traffic.Wasted, Numbers.Share(counters.Wasted, counters.Wasted + counters.Useful),
                UiText.Traffic.WastedHint),
            new(UiText.Traffic.Suspected, Numbers.Of(view.Beliefs.Suspected), UiText.Traffic.SuspectedHint),
            new(UiText.Traffic.BelievedDead, Numbers.Of(view.Beliefs.BelievedDead), UiText.Traffic.BelievedDeadHint),
            new(UiText.Traffic.Forgotten, Numbers.Of(view.Beliefs.Forgotten), UiText.Traffic.ForgottenHint,
                view.Beliefs.Forgotten > 0),
            new(UiText.Traffic.NotRunning, Numbers.Of(view.Nodes - view.Running), UiText.Traffic.NotRunningHint),
            new(UiText.Traffic.FalseSuspicions, Numbers.Of(view.FalseSuspicions), UiText.Traffic.FalseSuspicionsHint,
                view.FalseSuspicions > 0),
            new(UiText.Traffic.FalseDeaths, Numbers.Of(view.FalseDeaths), UiText.Traffic.FalseDeathsHint,
                view.FalseDeaths > 0),
            new(UiText.Traffic.Refutations, Numbers.Of(view.Refutations), UiText.Traffic.RefutationsHint),
        ];
    }

    private static string BytesPerNodeAndSecond(LabView view) => view.Now.Seconds <= 0
        ? "–" : UiText.Traffic.PerSecond(Numbers.Bytes((long)Math.Round(view.BytesPerNodeSecond)));
}
