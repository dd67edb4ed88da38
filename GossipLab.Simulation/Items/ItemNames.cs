using System.Globalization;

namespace GossipLab.Simulation.Items;

/// <summary>The names of items: <c>a</c> to <c>z</c> for the first 26, then <c>k26</c>, <c>k27</c> and so on.</summary>
public static class ItemNames
{
    /// <summary>Maximum number of items of a run. Events have 16 bits for an item.</summary>
    public const int MaxCount = 1 << 16;

    private const int Letters = 26;

    /// <summary>Returns the name of an item.</summary>
    /// <param name="item">The number of the item, from 0.</param>
    public static string Of(int item) =>
        item is >= 0 and < Letters ? $"{(char)('a' + item)}" : FormattableString.Invariant($"k{item}");

    /// <summary>Returns the number of an item; null if the text is neither a name nor a number.</summary>
    /// <param name="text">A name such as <c>f</c> or <c>k40</c>, or a number from 0.</param>
    public static int? Find(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text is [>= 'a' and <= 'z' and var letter])
        {
            return letter - 'a';
        }

        var digits = text.StartsWith('k') ? text[1..] : text;
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var item) ? item : null;
    }

    /// <summary>Returns the names of the first items, for example <c>a to p</c>.</summary>
    /// <param name="count">The number of items; at least 1.</param>
    public static string RangeOf(int count) => count == 1 ? Of(0) : $"{Of(0)} to {Of(count - 1)}";

    /// <summary>Returns a short list of names, for example <c>e, f, o, p</c> or <c>a, b, c and 9 more</c>.</summary>
    /// <param name="items">The numbers of the items, in any order and with repetitions.</param>
    /// <param name="max">Maximum number of names; at least 2. Default 4.</param>
    public static string ListOf(IEnumerable<int> items, int max = 4)
    {
        var all = items.Distinct().Order().ToList();
        if (all.Count <= max)
        {
            return string.Join(", ", all.Select(Of));
        }

        var names = string.Join(", ", all.Take(max - 1).Select(Of));
        return FormattableString.Invariant($"{names} and {all.Count - max + 1} more");
    }
}
