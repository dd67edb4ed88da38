using System.Globalization;
using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Texts;

/// <summary>Formats numbers in the same way for all cultures.</summary>
internal static class Numbers
{
    /// <summary>Formats a count with thousands separators, for example <c>4,312</c>.</summary>
    public static string Of(long count) => Quantity.Of(count);

    /// <summary>Formats a size, for example <c>1.4 KB</c>.</summary>
    public static string Bytes(long bytes) => bytes switch
    {
        < 1_000 => string.Create(CultureInfo.InvariantCulture, $"{bytes} B"),
        < 1_000_000 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e3:0.0} KB"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.0} MB"),
    };

    /// <summary>Formats a share from 0 to 1, for example <c>62 %</c>.</summary>
    public static string Percent(double share) =>
        string.Create(CultureInfo.InvariantCulture, $"{100 * share:0.#} %");

    /// <summary>Formats a part of a whole as a percentage, for example <c>62 %</c>; a dash if the whole is 0.</summary>
    public static string Share(long part, long whole) => whole == 0
        ? "–" : string.Create(CultureInfo.InvariantCulture, $"{100.0 * part / whole:0.#} %");
}
