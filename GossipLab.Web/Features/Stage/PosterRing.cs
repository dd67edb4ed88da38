using System.Globalization;

namespace GossipLab.Web.Features.Stage;

/// <summary>
/// The positions of the nodes in the placeholder: a ring as large as the later one on the stage.
/// </summary>
internal static class PosterRing
{
    public const int Size = 600;
    private const double Ring = 230;

    /// <summary>The position of a node, formatted for SVG.</summary>
    public readonly record struct Place(int Index, string X, string Y);

    /// <summary>Returns the positions of the given number of nodes, clockwise from the top.</summary>
    public static IReadOnlyList<Place> Places(int count)
    {
        var places = new Place[count];
        for (var index = 0; index < count; index++)
        {
            var angle = 2 * Math.PI * index / count;
            places[index] = new Place(
                index, Text(Size / 2.0 + Ring * Math.Sin(angle)), Text(Size / 2.0 - Ring * Math.Cos(angle)));
        }

        return places;
    }

    /// <summary>Returns the radius of a disc, formatted for SVG.</summary>
    public static string RadiusOf(int count) => Text(Math.Min(46, 2.2 * Ring / Math.Max(1, count)));

    private static string Text(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);
}
