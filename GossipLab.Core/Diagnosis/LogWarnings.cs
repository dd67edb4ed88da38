using System.Buffers;

namespace GossipLab.Core.Diagnosis;

/// <summary>Counts the warnings and errors of memberlist, and keeps examples of those that are not known.</summary>
internal sealed class LogWarnings
{
    private const int MaxExamples = 3;
    private const int MaxLength = 300;

    private static readonly SearchValues<string> Levels = SearchValues.Create(
        ["[WARN]", "[ERR]", "[ERROR]", "level=warn", "level=error", "level\":\"warn", "level\":\"error"],
        StringComparison.OrdinalIgnoreCase);

    private readonly List<string> _examples = [];
    private int _unknownCount;

    /// <summary>Number of warnings and errors with a known message.</summary>
    public int KnownCount { get; private set; }

    /// <summary>The number of the others as a sentence, with the first lines; null if there are none.</summary>
    public LogEvidence? Unknown => _unknownCount == 0 ? null : new LogEvidence(
        $"The diagnosis does not use {LogFacts.Count(_unknownCount, "line")} with a warning or error of memberlist: "
            + "the message is unknown or names no member.",
        _examples);

    /// <summary>Counts a line if it is a warning or an error of memberlist.</summary>
    public void Add(ReadOnlySpan<char> line, bool isKnown)
    {
        if (!line.ContainsAny(Levels) || !line.Contains("memberlist", StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        if (isKnown)
        {
            KnownCount++;
        }
        else if (++_unknownCount <= MaxExamples)
        {
            _examples.Add(line[..Math.Min(line.Length, MaxLength)].Trim().ToString());
        }
    }
}
