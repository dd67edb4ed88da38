using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What a message of a log means.</summary>
/// <param name="Source">The library or program that writes it.</param>
/// <param name="Message">The message, with its variable parts in angle brackets.</param>
/// <param name="IsHarmless">Whether it needs no action.</param>
/// <param name="Meaning">What it means and what to do, in plain sentences.</param>
public sealed record MessageNote(string Source, string Message, bool IsHarmless, string Meaning)
{
    /// <summary>"harmless" or "act on it".</summary>
    public string Rating => IsHarmless ? "harmless" : "act on it";

    /// <summary>Whether it states the reason for another message in the same line, and is chosen instead.</summary>
    internal bool HasPriority { get; init; }

    /// <summary>Whether it needs no action if its author is the only member.</summary>
    internal bool IsHarmlessAlone { get; init; }

    /// <summary>The constant parts of the message, the longest first. A line must have all.</summary>
    internal string[] Parts { get; } =
        [.. Message.Split('<').Select(part => part[(part.IndexOf('>') + 1)..]).OrderByDescending(part => part.Length)];
}

/// <summary>A message that the logs contain.</summary>
/// <param name="Note">What it means.</param>
/// <param name="Count">Number of lines with it.</param>
public sealed record SeenMessage(MessageNote Note, long Count)
{
    /// <summary>Number of these lines that are no event, so that no cause can explain them.</summary>
    internal long Unused { get; init; }
}

/// <summary>Explains the common messages of all programs.</summary>
public static class MessageGuide
{
    /// <summary>All notes. If a line has several of the messages, the first of this list is chosen.</summary>
    public static IReadOnlyList<MessageNote> All { get; } = [.. ProgramCatalog.Logs.SelectMany(log => log.Messages)];

    private static readonly PhraseSearch Search = new(All.Select(note => note.Parts[0]));

    /// <summary>Returns the notes as a page in Markdown, one heading for each message.</summary>
    public static string ToMarkdown() => "# Messages of memberlist, Consul, Loki, Redis and others\n\n"
        + "What each message means, and whether it needs action. `gossiplab diagnose FILE` and the page `/diagnose`\n"
        + "show the same texts for the messages of your logs, and look for the cause.\n"
        + string.Concat(All.GroupBy(note => note.Source).Select(notes => $"\n## {notes.Key}\n"
            + string.Concat(notes.Select(note => $"\n### `{note.Message}`\n**{note.Rating}**: {note.Meaning}\n"))));

    /// <summary>Returns the index of the note for a line; -1 if there is none.</summary>
    internal static int Find(ReadOnlySpan<char> line)
    {
        var best = (Rank: int.MaxValue, Note: -1);
        foreach (var (note, _) in Search.In(line))
        {
            var rank = All[note].HasPriority ? -1 : note;
            if (rank < best.Rank && HasAll(line, All[note].Parts.AsSpan(1)))
            {
                best = (rank, note);
            }
        }

        return best.Note;
    }

    private static bool HasAll(ReadOnlySpan<char> line, ReadOnlySpan<string> parts) => parts.IsEmpty
        || (Has(line, parts[0]) && HasAll(line, parts[1..]));

    // The case is nearly always that of the note, and the exact search is several times faster.
    private static bool Has(ReadOnlySpan<char> line, string part) =>
        line.Contains(part, StringComparison.Ordinal) || line.Contains(part, StringComparison.OrdinalIgnoreCase);
}
