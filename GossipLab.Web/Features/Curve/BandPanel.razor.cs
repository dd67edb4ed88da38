using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters;
using GossipLab.Views.Texts;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Curve;

/// <summary>The curve of a real cluster beside the band of its simulated baseline.</summary>
public sealed partial class BandPanel
{
    private const int TableStep = 4;

    private CurvePlot _plot = null!; // Set before the first render.
    private (Instant? Set, Instant? Died) _lastChange;
    private bool _isDeath;

    [Parameter, EditorRequired]
    public RealClusterView View { get; set; } = null!;

    private CurveWithBaseline Shown => _isDeath && View.Death is { } death ? death : View.Spread;

    private IReadOnlyList<Choice<bool>> Charts =>
    [
        new(false, BaselineText.Spread, CurveTestIds.Spread) { Hint = BaselineText.SpreadHint },
        .. View.Death is { Victim: { } victim }
            ? [new Choice<bool>(true, BaselineText.Death(victim.ToString()), CurveTestIds.Death)
                { Hint = BaselineText.DeathHint(victim.ToString()) }]
            : Array.Empty<Choice<bool>>(),
    ];

    protected override void OnParametersSet()
    {
        // The chart of the most recent event is selected automatically; the visitor can switch back.
        var updates = (View.Spread.Start, View.Death?.Start);
        if (updates != _lastChange)
        {
            _isDeath = View.Death is not null && (View.Spread.Start is not { } set || View.Death.Start > set);
            _lastChange = updates;
        }

        _plot = CurvePlot.Of(Shown, View.Now, View.Nodes - (_isDeath ? 1 : 0));
    }

    private string RealAt(TimeSpan after) =>
        Shown.Start is { } start && start + after <= Shown.Points[^1].At
            ? Numbers.Of(Shown.Points.LastOrDefault(point => point.At <= start + after).Informed) : "";
}
