using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Stage;

/// <summary>A moment on the bar.</summary>
/// <param name="Moment">The moment.</param>
/// <param name="Share">Its position, 0 to 1.</param>
/// <param name="Fits">The index of the narrowest of <see cref="MomentLabels.Widths"/> with its label, or null.</param>
internal sealed record MomentPlace(Moment Moment, double Share, int? Fits)
{
    /// <summary>Whether the point is drawn higher, because a point of another color would hide it.</summary>
    public bool IsRaised { get; init; }

    /// <summary>Half the length of a stretch, 0 to 0.5, whose middle is <see cref="Share"/>; 0 for a point.</summary>
    public double Reach { get; init; }

    /// <summary>The room for the label, in em.</summary>
    public double Width => 0.58 * Moment.Label.Length + 0.9;

    /// <summary>Returns the center of the label on a bar of a width, both in em. Labels stay inside.</summary>
    public double CenterOn(double bar) => Math.Max(Width / 2, Math.Min(bar - Width / 2, Share * bar));

    /// <summary>Returns whether two labels overlap on a bar of a width in em.</summary>
    public bool Overlaps(MomentPlace other, double bar) =>
        Math.Abs(other.CenterOn(bar) - CenterOn(bar)) < (other.Width + Width) / 2;
}

/// <summary>
/// Chooses the labels of a bar of moments that do not overlap. The server does not know the width of the bar, so it
/// chooses for several widths, and the style sheet picks one.
/// </summary>
internal static class MomentLabels
{
    /// <summary>The widths in em from which MomentBar.razor.css shows more labels.</summary>
    public static readonly double[] Widths = [14, 22, 40, 60, 78];

    // Half of a point on the narrowest bar.
    private const double HiddenWithin = 0.03;

    private static readonly TimeSpan SamePoint = TimeSpan.FromMilliseconds(1);

    /// <summary>Places the moments between two times. Major moments get their labels first.</summary>
    public static IReadOnlyList<MomentPlace> Place(IEnumerable<Moment> moments, double fromSeconds, double toSeconds)
    {
        var inside = moments.Where(one => (one.Until ?? one.At).Seconds >= fromSeconds && one.At.Seconds <= toSeconds)
            .ToList();

        // The ending of one step and the command of the next can share a point. It belongs to the later one.
        var places = inside.Where((moment, index) => index == inside.Count - 1 || inside[index + 1].IsMinor
                || (moment.Until ?? inside[index + 1].Until) is not null
                || inside[index + 1].At - moment.At > SamePoint)
            .Select(moment => PlaceOf(moment, fromSeconds, toSeconds))
            .ToArray();
        RaiseHidden(places);
        AddLabels(places, isMinor: false);
        AddLabels(places, isMinor: true);
        return places;
    }

    private static MomentPlace PlaceOf(Moment moment, double fromSeconds, double toSeconds)
    {
        var start = Math.Max(0, (moment.At.Seconds - fromSeconds) / (toSeconds - fromSeconds));
        var end = Math.Min(1, ((moment.Until ?? moment.At).Seconds - fromSeconds) / (toSeconds - fromSeconds));
        return new MomentPlace(moment, (start + end) / 2, Fits: null) { Reach = (end - start) / 2 };
    }

    // A false verdict that is taken back at once must not vanish under the good news.
    private static void RaiseHidden(MomentPlace[] places)
    {
        foreach (var (index, place) in places.Index().Where(one => one.Item.Moment.Tone == Tone.Dead))
        {
            var isHidden = places.Skip(index + 1).Any(later => later.Share - place.Share < HiddenWithin
                && later.Moment is { IsMinor: false, Tone: not Tone.Dead });
            places[index] = place with { IsRaised = isHidden };
        }
    }

    private static void AddLabels(MomentPlace[] places, bool isMinor)
    {
        for (var size = 0; size < Widths.Length; size++)
        {
            foreach (var (index, place) in places.Index())
            {
                if (place.Fits is null && place.Moment.IsMinor == isMinor && HasRoom(place, size, places)
                    && !EndsUnlabeledCut(index, size, places))
                {
                    places[index] = place with { Fits = size };
                }
            }
        }
    }

    // Without the label of its own cut, "heal" would seem to end an earlier one.
    private static bool EndsUnlabeledCut(int index, int size, MomentPlace[] places) =>
        places[index].Moment.Network == NetworkChange.Heal
        && places.Take(index).LastOrDefault(place => place.Moment.Network == NetworkChange.Cut) is { } cut
        && !(cut.Fits <= size);

    // Two labels are closest on the narrowest bar that shows both.
    private static bool HasRoom(MomentPlace place, int size, MomentPlace[] places) => place.Width <= Widths[size]
        && !places.Any(other => other.Fits is { } from && place.Overlaps(other, Widths[Math.Max(size, from)]));
}
