using System.Text;
using GossipLab.Analysis.Configuration;
using GossipLab.Operations.Tuning;

namespace GossipLab.Cli;

/// <summary>A file with a valid gossip configuration.</summary>
/// <param name="Path">Path of the file.</param>
/// <param name="Configuration">The configuration in it.</param>
internal sealed record ConfigurationFile(string Path, GossipConfiguration Configuration)
{
    /// <summary>Checks the configuration of a file, and prints the warnings about it.</summary>
    /// <exception cref="FormatException">The file has an error; the message names the line.</exception>
    public static ConfigurationFile Check(string path, GossipConfiguration configuration, Terminal terminal)
    {
        if (configuration.Notes.FirstOrDefault(note => note.Kind == ConfigurationNoteKind.Error) is { } error)
        {
            throw new FormatException(Describe(error));
        }

        if (configuration.FindNameError(path) is { } misnamed)
        {
            throw new FormatException(misnamed);
        }

        if (configuration is { Pool: GossipPool.Wan, Program.HasPools: false })
        {
            throw new FormatException($"--wan: {path} is for {configuration.Program.Title}, which has only one pool");
        }

        foreach (var warning in configuration.Notes.Where(note => note.Kind == ConfigurationNoteKind.Warning))
        {
            terminal.Notes.WriteLine($"warning: {Describe(warning)}");
        }

        return new(path, configuration);

        string Describe(ConfigurationNote note) =>
            $"{path}{(note.Line > 0 ? $":{note.Line}" : "")}: {$"{note.Key} {note.Text}".TrimStart()}";
    }

    /// <summary>Writes other settings into the file, and returns a message about that.</summary>
    /// <exception cref="FormatException">That would change more than the settings; nothing is written.</exception>
    public string Write(ConfigurationChange change)
    {
        var text = change.Text ?? throw Unwritable(Path, Configuration.FindUnwritable(change.Options));
        return $"{Replace(Path, Configuration.Text, text)}; restart all members with it";
    }

    /// <summary>Returns the error for settings that cannot be written, with the member if it is known.</summary>
    public static FormatException Unwritable(string path, string? member) => new(
        $"{path}: the settings cannot be written for {member ?? "every member"} without changing other parts. "
        + "Nothing was written; enter them by hand");

    /// <summary>Replaces the text of a file, and returns a message about that.</summary>
    /// <exception cref="FormatException">The file no longer has the old text.</exception>
    public static string Replace(string path, string before, string after)
    {
        // A new file in its place would lose the owner, the rights and the links.
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);
        var mark = Encoding.UTF8.GetPreamble();
        var expected = Encoding.UTF8.GetBytes(before);
        var present = new byte[Math.Min(file.Length, mark.Length + expected.Length + 1)];
        file.ReadExactly(present);
        var start = present.AsSpan().StartsWith(mark) ? mark.Length : 0;
        if (!present.AsSpan(start).SequenceEqual(expected))
        {
            var reason = before.Contains(Rune.ReplacementChar.ToString(), StringComparison.Ordinal)
                || present is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..]
                    ? "is not UTF-8: convert it, or enter the settings by hand" : "was changed during the search";
            throw new FormatException($"{path}: {reason}; nothing was written");
        }

        OutputFile.Overwrite(file, [.. mark.AsSpan(0, start), .. Encoding.UTF8.GetBytes(after)]);
        return $"{path} was changed";
    }
}
