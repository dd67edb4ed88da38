using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The forms in which programs write their lines. The rules read only the default one of each.</summary>
internal static class LogForms
{
    private static readonly LogVocabulary[] Logs =
        [.. ProgramCatalog.Logs.Where(log => log.IsOwnLine is not null || log.ToText is not null)];

    /// <summary>Returns whether a line has the default form of a known program, whatever its message.</summary>
    public static bool IsKnown(ReadOnlySpan<char> line)
    {
        foreach (var log in Logs)
        {
            if (log.IsOwnLine?.Invoke(line) == true)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns a structured line as its program writes it by default; null for others.</summary>
    public static string? ToText(ReadOnlySpan<char> line)
    {
        foreach (var log in Logs)
        {
            if (log.ToText?.Invoke(line) is { } text)
            {
                return text;
            }
        }

        return null;
    }
}
