namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>Reads an INI file, such as grafana.ini: sections in brackets, and lines with <c>key = value</c>.</summary>
internal static class IniReader
{
    /// <summary>Reads a whole text.</summary>
    /// <returns>A block with the keys before the first section, and one block for each section.</returns>
    /// <exception cref="ConfigurationError">A line is neither a section, nor a key, nor a comment.</exception>
    public static ConfigurationEntry Read(string text)
    {
        var root = new ConfigurationEntry("", 0) { Kind = ConfigurationKind.Block, Length = text.Length };
        var plain = CommentMask.Apply(text);
        var section = root;
        var count = 0;
        foreach (var range in plain.AsSpan().Split('\n'))
        {
            var line = plain.AsSpan(range).TrimEnd();
            var end = range.Start.Value + line.Length;
            line = line.TrimStart();
            var equals = line.IndexOf('=');
            if (line.Length == 0)
            {
                continue;
            }

            if (++count > ConfigurationParser.MaxEntries || (equals <= 0 && line is not ['[', .., ']']))
            {
                throw new ConfigurationError(end - line.Length, "expected a section or a key with a value");
            }

            var value = line[0] == '[' ? default : line[(equals + 1)..].TrimStart();
            var isQuoted = value is ['"', .., '"'];
            var entry = new ConfigurationEntry((line[0] == '[' ? line[1..^1] : line[..equals]).Trim().ToString(),
                end - line.Length)
            {
                Kind = line[0] == '[' ? ConfigurationKind.Block : ConfigurationKind.Text,
                Start = end - value.Length,
                Length = value.Length,
                Value = (isQuoted ? value[1..^1] : value).ToString(),
            };
            (line[0] == '[' ? root : section).Add(entry);
            if (line[0] == '[')
            {
                section = entry;
            }
        }

        return root;
    }
}
