using GossipLab.Services.Sweeps;

namespace GossipLab.Web.Features.Sweep;

/// <summary>Describes the results of a sweep in sentences.</summary>
internal static class SweepHints
{
    private const double MinError = 0.0005;

    /// <summary>
    /// Returns sentences about the knee, the error of the model, and the values within a budget; empty if none apply.
    /// </summary>
    /// <param name="picture">The results of the sweep.</param>
    /// <param name="budget">The budget in bytes per second and node, or null.</param>
    public static IReadOnlyList<string> Of(SweepPicture picture, double? budget)
    {
        var hints = new List<string>();
        var axis = picture.Plan.X;
        var name = axis.Parameter.LabelWithUnit;
        if (picture.Knee() is { } knee)
        {
            hints.Add(SweepText.Knee(name, axis.TextOf(knee), picture.IsDecreasing));
        }

        if (picture.ModelError is { } error)
        {
            var modeled = picture.Model.Count(value => value is not null);
            hints.Add(error.Share < MinError
                ? SweepText.ModelMeets(modeled, picture.Plan.Points)
                : SweepText.ModelError(error.Share, name, axis.TextOf(error.Point)));
        }

        if (budget is { } limit && picture.Plan.Y is null && !axis.HasWords)
        {
            var within = picture.Bytes.TakeWhile(bytes => bytes <= limit).Count();
            hints.Add(within == 0
                ? SweepText.Beyond(limit) : SweepText.Within(name, axis.TextOf(within - 1), limit));
        }

        return hints;
    }
}
