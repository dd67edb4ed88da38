namespace GossipLab.Analysis.Diagnosis;

/// <summary>What a single line of an agent's log reports about the cluster.</summary>
/// <param name="Kind">What the line reports.</param>
/// <param name="Subject">
/// Name of the member that the line is about, or its address without port; empty if it is the author.
/// </param>
public readonly record struct LogLine(LogEventKind Kind, string Subject)
{
    /// <summary>Reads a line, such as one that a running agent has just written.</summary>
    /// <param name="text">The line.</param>
    /// <returns>What it reports; null if it reports nothing about the cluster.</returns>
    public static LogLine? TryRead(ReadOnlySpan<char> text)
    {
        if (!KnownPhrases.TryFind(text, out var message))
        {
            return null;
        }

        var subject = message.Form == SubjectForm.Name ? message.Subject : LogAddress.HostOf(message.Subject);
        return new LogLine(message.Kind, subject.ToString());
    }
}
