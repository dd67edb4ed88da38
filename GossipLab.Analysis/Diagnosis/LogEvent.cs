namespace GossipLab.Analysis.Diagnosis;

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
}

/// <summary>A time in which a member wrote nothing to its log.</summary>
/// <param name="From">Time of the last line before it.</param>
/// <param name="To">Time of the first line after it.</param>
public readonly record struct LogSilence(TimeSpan From, TimeSpan To)
{
    /// <summary>Duration of the silence.</summary>
    public TimeSpan Duration => To - From;
}

/// <summary>What a line of a log reports about the cluster.</summary>
public enum LogEventKind
{
    /// <summary>The subject did not answer a ping in time. Logged at level DEBUG.</summary>
    FailedPing,

    /// <summary>The subject answered over TCP, but not over UDP.</summary>
    OnlyTcpAnswered,

    /// <summary>The subject answered no ping at all, so the author suspects it.</summary>
    Suspicion,

    /// <summary>The author, still running, refutes that the subject suspects it or calls it dead.</summary>
    Refutation,

    /// <summary>The author declares the subject failed, because nobody refuted the suspicion in time.</summary>
    DeclaredFailed,

    /// <summary>The author now lists the subject as failed.</summary>
    Failed,

    /// <summary>The author now lists the subject as alive.</summary>
    Joined,

    /// <summary>The subject left the cluster on purpose.</summary>
    Left,

    /// <summary>The author's process starts.</summary>
    Started,

    /// <summary>The author's process ends on purpose.</summary>
    Stopped,

    /// <summary>Two addresses claim the name of the subject.</summary>
    AddressConflict,

    /// <summary>The host of the subject refused a TCP connection: no process listens there.</summary>
    ConnectionRefused,

    /// <summary>The subject accepted a TCP connection, but sent no answer.</summary>
    ConnectionSilent,

    /// <summary>No TCP connection to the subject could be made in time.</summary>
    ConnectionTimeout,

    /// <summary>The author and the subject have different encryption keys or labels.</summary>
    KeyMismatch,

    /// <summary>The author received messages faster than it could handle them, and dropped some.</summary>
    QueueFull,

    /// <summary>The author had a TCP connection for a ping, but the time was over before it wrote the ping.</summary>
    LateWrite,

    /// <summary>The author's health score. Agents write it only with their metrics, after the signal USR1.</summary>
    HealthScore,
}
