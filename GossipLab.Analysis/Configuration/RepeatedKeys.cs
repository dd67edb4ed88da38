using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>Compose and some programs refuse YAML with a repeated key. Helm and others take the last one.</summary>
internal static class RepeatedKeys
{
    /// <summary>Returns the line of a repeated key for which the whole text is refused; null for none.</summary>
    /// <param name="found">A configuration in the text.</param>
    public static int? Find(FoundConfiguration found)
    {
        var whole = found.Text.Whole;

        // The reader joins documents, and the items of a list whose dashes have lines of their own.
        var lines = CommentMask.Apply(whole).Trim().Split('\n');
        if (lines.Skip(1).Any(line => line.Trim() is "-" or "---") || ChartValues.RootOf(found) is not { } root)
        {
            return null;
        }

        var isStrict = root.Named("services").Any() || (found.Format is GossipFormat { RefusesRepeatedKeys: true }
            && found.Format.FindProof([found]) == SettingsProof.OwnFile);
        return isStrict && FindIn(root) is { } repeated ? EmbeddedText.Of(whole).PlaceOf(repeated.KeyAt).Line : null;
    }

    /// <summary>Returns a later entry with the key of one around a position; null if there is none.</summary>
    /// <param name="block">The block that has the position.</param>
    /// <param name="position">The position in its text.</param>
    public static ConfigurationEntry? FindAround(ConfigurationEntry block, int position)
    {
        if (block.Entries.LastOrDefault(entry => entry.KeyAt <= position) is not { } inner)
        {
            return null;
        }

        var last = inner.Key.Length > 0 ? block.Named(inner.Key).Last() : inner;
        return last == inner ? FindAround(inner, position) : last;
    }

    private static ConfigurationEntry? FindIn(ConfigurationEntry block) =>
        block.Entries.FirstOrDefault(entry => entry.Key.Length > 0 && block.Named(entry.Key).First() != entry)
        ?? block.Entries.Where(IsCollection).Select(FindIn).FirstOrDefault(entry => entry is not null);

    // The lines of a text after an anchor are read as entries too.
    private static bool IsCollection(ConfigurationEntry entry) =>
        entry.Value is "" or ['&', ..] && !entry.Value.Contains(' ');
}
