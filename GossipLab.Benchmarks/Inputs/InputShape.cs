using System.Globalization;
using System.Text;

namespace GossipLab.Benchmarks.Inputs;

/// <summary>A text that can be made at any length.</summary>
/// <param name="Name">A short description on one line.</param>
/// <param name="Make">Returns the text with about the given number of characters.</param>
public sealed record InputShape(string Name, Func<int, string> Make)
{
    private const int MaxNameLength = 90;

    /// <summary>Returns a shape whose parts are in turn written once and repeated.</summary>
    /// <param name="parts">
    /// The first, third and fifth part are written once. The others are repeated equally often, an even number of
    /// times; § in them stands for the number of the repetition.
    /// </param>
    public static InputShape Of(params string[] parts)
    {
        var name = string.Concat(parts.Select((part, index) => index % 2 == 1 ? $"({part})*" : part))
            .ReplaceLineEndings(@"\n");
        return new(name.Length <= MaxNameLength ? name : "…" + name[^MaxNameLength..], length => Repeat(parts, length));
    }

    private static string Repeat(string[] parts, int length)
    {
        var unit = parts.Where((_, index) => index % 2 == 1)
            .Sum(part => part.Length + 3 * part.AsSpan().Count('§'));
        var text = new StringBuilder();
        foreach (var (index, part) in parts.Index())
        {
            for (var count = 0; count < (index % 2 == 0 ? 1 : length / unit / 2 * 2); count++)
            {
                text.Append(part.Contains('§', StringComparison.Ordinal)
                    ? part.Replace("§", count.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal) : part);
            }
        }

        return text.ToString();
    }
}
