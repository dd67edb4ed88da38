using System.Text.RegularExpressions;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>The conditions of a <see cref="SerfQuery"/> on the members that answer it.</summary>
public static class SerfFilter
{
    private const byte ByName = 0;
    private const byte ByTag = 1;
    private const int MaxPatternLength = 512;

    /// <summary>Returns the condition that a member has one of several names.</summary>
    /// <param name="names">The names.</param>
    public static byte[] OfNames(IEnumerable<string> names) =>
        [ByName, .. MsgpackValue.Array([.. names.Select(name => (MsgpackValue)name)]).ToBytes()];

    /// <summary>Returns the condition that a tag of a member matches a pattern.</summary>
    /// <param name="tag">The name of the tag.</param>
    /// <param name="pattern">A regular expression in the syntax of Go.</param>
    public static byte[] OfTag(string tag, string pattern) =>
        [ByTag, .. MsgpackValue.Map(("Expr", pattern), ("Tag", tag)).ToBytes()];

    /// <summary>Returns whether a member satisfies a condition; null if the condition is invalid.</summary>
    /// <param name="filter">The condition as Serf encodes it.</param>
    /// <param name="name">The name of the member.</param>
    /// <param name="tags">The tags of the member.</param>
    public static bool? Matches(
        ReadOnlyMemory<byte> filter, string name, IReadOnlyList<(string Name, string Value)> tags)
    {
        if (filter.IsEmpty)
        {
            return null;
        }

        var reader = new MsgpackReader(filter[1..]);
        var value = reader.Read();
        return reader.Error != MemberlistError.None ? null : filter.Span[0] switch
        {
            ByName when value.Kind == MsgpackKind.Array => HasName(value.Items.Span, name),
            ByTag => MatchesTag(new MsgpackFields(value), tags),
            _ => null,
        };
    }

    private static bool HasName(ReadOnlySpan<MsgpackValue> names, string name)
    {
        foreach (var item in names)
        {
            if (item.Text == name)
            {
                return true;
            }
        }

        return false;
    }

    private static bool? MatchesTag(MsgpackFields fields, IReadOnlyList<(string Name, string Value)> tags)
    {
        var tag = fields.Text("Tag");
        var pattern = fields.Text("Expr");
        var value = tags.FirstOrDefault(one => one.Name == tag).Value ?? "";
        try
        {
            // Other members choose the pattern, so the time must not depend on it.
            return !fields.IsValid || pattern.Length > MaxPatternLength ? null : Regex.IsMatch(
                value, GoPattern.Translate(pattern), RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);
        }
        catch (Exception invalid) when (invalid is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }
}
