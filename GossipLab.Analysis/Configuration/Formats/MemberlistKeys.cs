namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>Keys of gossip blocks, and what to say about the others.</summary>
internal static class MemberlistKeys
{
    /// <summary>Returns the message for a key that a gossip block does not have.</summary>
    public static string WhyNot(string key, ProgramFormat format)
    {
        if (ProgramFormat.Known.FirstOrDefault(setting => setting.HasName(key)) is { } known)
        {
            return format.Keys.FirstOrDefault(other => other.Setting == known) is { } own
                ? $"has the name {own.Name} in this format"
                : "is a setting of memberlist that this program does not offer";
        }

        var nearest = format.Keys.Select(other => other.Name).MinBy(name => Distance(name, key));
        return nearest is not null && Distance(nearest, key) <= 3
            ? $"is not a known key; did you mean {nearest}?" : "is not a known gossip setting";
    }

    /// <summary>
    /// Returns the Levenshtein distance between two keys: the number of letters to insert, delete or replace. Keys
    /// longer than 64 characters are not compared.
    /// </summary>
    public static int Distance(string left, string right)
    {
        if (right.Length > 64)
        {
            return right.Length;
        }

        var row = Enumerable.Range(0, right.Length + 1).ToArray();
        for (var i = 1; i <= left.Length; i++)
        {
            var corner = row[0]++;
            for (var j = 1; j <= right.Length; j++)
            {
                var changed = corner + (left[i - 1] == right[j - 1] ? 0 : 1);
                corner = row[j];
                row[j] = Math.Min(changed, Math.Min(row[j], row[j - 1]) + 1);
            }
        }

        return row[^1];
    }
}
