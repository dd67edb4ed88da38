using System.Text;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The files of a folder that a Consul agent reads with <c>-config-dir</c>.</summary>
public static class ConsulFolder
{
    /// <summary>Maximum number of files.</summary>
    public const int MaxFiles = 100;

    private const string Top = "";

    private static readonly string[] Endings = [".hcl", ".json"];

    // The settings that GossipConfiguration reads outside of the blocks of the pools.
    private static readonly string[] Keys = ["reconnect_timeout", "reconnect_timeout_wan"];

    /// <summary>
    /// Merges the gossip settings of several files as an agent does: in the order of the file names, key by key, and
    /// the last value counts. Other files than .hcl and .json are skipped.
    /// </summary>
    /// <param name="files">Names and texts of the files, at most <see cref="MaxFiles"/>.</param>
    /// <param name="error">The first error with the name of its file; null if there is none.</param>
    /// <returns>
    /// A configuration with the merged settings, for a further file that the agent reads last; null after an error.
    /// </returns>
    public static string? Merge(IReadOnlyCollection<(string Name, string Text)> files, out string? error)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(files.Count, MaxFiles);
        var read = files.Where(file => IsRead(file.Name))
            .OrderBy(file => file.Name, StringComparer.Ordinal).ToList();
        error = read.Count == 0 ? "Consul reads only files that end with .hcl or .json"
            : read.Select(FindError).FirstOrDefault(found => found is not null);
        if (error is not null)
        {
            return null;
        }

        var settings = new SortedDictionary<(string Block, string Key), string>();
        read.ForEach(file => Take(file.Text, settings));
        return Write(read.Select(file => file.Name), settings);
    }

    /// <summary>Returns whether an agent reads a file with some name.</summary>
    internal static bool IsRead(string name) => Endings.Any(name.EndsWith);

    private static string? FindError((string Name, string Text) file)
    {
        var choice = new ProgramChoice(ConsulFormat.Instance, IsOwnFile: true);
        var read = GossipConfiguration.Read(file.Text, GossipPool.Lan, choice);
        var note = read.Notes.FirstOrDefault(note => note.Kind == ConfigurationNoteKind.Error);
        return note is null ? read.FindNameError(file.Name)
            : $"{file.Name}, line {note.Line}: {$"{note.Key} {note.Text}".Trim()}";
    }

    private static void Take(string text, SortedDictionary<(string Block, string Key), string> settings)
    {
        foreach (var entry in ConfigurationParser.Read(text, out _).Entries.Where(entry => !entry.IsNull))
        {
            var key = entry.Key.ToLowerInvariant();
            if (Keys.Contains(key))
            {
                settings[(Top, key)] = LiteralOf(entry, text);
            }

            var isGossip = ConsulFormat.Blocks.Contains(key);
            foreach (var inner in isGossip ? entry.Settings.Where(inner => !inner.IsNull) : [])
            {
                settings[(key, inner.Key.ToLowerInvariant())] = LiteralOf(inner, text);
            }
        }
    }

    private static string LiteralOf(ConfigurationEntry entry, string text) => text.Substring(entry.Start, entry.Length);

    private static string Write(
        IEnumerable<string> names, SortedDictionary<(string Block, string Key), string> settings)
    {
        var text = new StringBuilder();
        text.Append("# The gossip settings of ").AppendJoin(", ", names).Append(".\n")
            .Append("# Save the result in the same folder, as a file that comes last: zz-gossip.hcl\n");
        foreach (var block in settings.GroupBy(setting => setting.Key.Block))
        {
            var (start, margin, end) = block.Key.Length == 0 ? ("", "", "") : ($"{block.Key} {{\n", "  ", "}\n");
            text.Append(start)
                .AppendJoin("", block.Select(setting => $"{margin}{setting.Key.Key} = {setting.Value}\n")).Append(end);
        }

        return text.ToString();
    }
}
