namespace GossipLab.Core.Diagnosis;

/// <summary>Something that a line of a log reports about the cluster.</summary>
/// <param name="At">Time of the line, since the start of year 1.</param>
/// <param name="Kind">What the line reports.</param>
/// <param name="Author">Index of the member that wrote the line.</param>
/// <param name="Subject">Index of the member that the line is about; the author itself for its own events.</param>
/// <param name="Line">Index of the stored text of the line; -1 if the text was not stored.</param>
public readonly record struct LogEvent(TimeSpan At, LogEventKind Kind, int Author, int Subject, int Line)
{
    /// <summary>The peer confirmations of a declared failure, or a health score; null if the line has none.</summary>
    public byte? Number { get; init; }

    /// <summary>Whether the author had a problem with the subject.</summary>
    public bool IsComplaint => Kind is LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered
        or LogEventKind.Suspicion or LogEventKind.DeclaredFailed or LogEventKind.Failed;
}

/// <summary>A time in which a member wrote nothing to its log.</summary>
/// <param name="From">Time of the last line before it.</param>
/// <param name="To">Time of the first line after it.</param>
public readonly record struct LogSilence(TimeSpan From, TimeSpan To)
{
    /// <summary>Duration of the silence.</summary>
    public TimeSpan Duration => To - From;
}
