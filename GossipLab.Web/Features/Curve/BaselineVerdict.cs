using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Curve;

/// <summary>Describes whether and where the real curve left the simulated band.</summary>
internal static class BaselineVerdict
{
    /// <summary>Returns the description as a sentence.</summary>
    public static string Of(CurveWithBaseline curve) => curve switch
    {
        { Plan: null, Comparison: null } => BaselineText.TooFewNodes,
        { Band: null } => BaselineText.Progress(curve.CompletedRuns, curve.PlannedRuns),
        { Comparison: { } found, Band: { } band } => Of(found, band),
        _ => BaselineText.WaitingForValue,
    };

    private static string Of(BaselineComparison found, BaselineBand band)
    {
        if (found.Deviations is [var first, ..])
        {
            var at = TimeText.Of(first.From);
            return first.IsAhead
                ? BaselineText.Ahead(at, first.Real, first.Band.High)
                : BaselineText.Behind(at, first.Real, first.Band.Low);
        }

        return found.Compared < band.Points.Count ? BaselineText.InsideSoFar : BaselineText.Inside;
    }
}
