namespace GossipLab.Analysis.Diagnosis;

/// <summary>What logs report about a cluster: its members and their events in the order of time.</summary>
public sealed record ClusterLog
{
    /// <summary>The members, in the order of their names. Events refer to them by index.</summary>
    public IReadOnlyList<LogMember> Members { get; init; } = [];

    /// <summary>The events, in the order of time.</summary>
    public IReadOnlyList<LogEvent> Events { get; init; } = [];

    /// <summary>Texts of lines. Events refer to them by index.</summary>
    public IReadOnlyList<string> Texts { get; init; } = [];

    /// <summary>Number of lines that were read.</summary>
    public long Lines { get; init; }

    /// <summary>Number of lines with a known message.</summary>
    public long KnownLines { get; init; }

    /// <summary>Number of warnings and errors of memberlist with a known message.</summary>
    public int KnownWarnings { get; init; }

    /// <summary>The warnings and errors of memberlist with an unknown message; null if there are none.</summary>
    public LogEvidence? UnknownWarnings { get; init; }

    /// <summary>The program that wrote the logs.</summary>
    public LogProgram Program { get; init; } = LogProgram.Memberlist;

    /// <summary>Number of known messages that were skipped because a limit was reached.</summary>
    public long SkippedEvents { get; init; }

    /// <summary>Number of known messages without a time. They were skipped.</summary>
    public long UntimedEvents { get; init; }
}

/// <summary>A member that the logs mention.</summary>
/// <param name="Name">Name of the member.</param>
public sealed record LogMember(string Name)
{
    /// <summary>Time of the first line that the member wrote; null if its log is not there.</summary>
    public TimeSpan? First { get; init; }

    /// <summary>Time of the last line that the member wrote; null if its log is not there.</summary>
    public TimeSpan? Last { get; init; }

    /// <summary>The times in which the member wrote nothing.</summary>
    public IReadOnlyList<LogSilence> Silences { get; init; } = [];

    /// <summary>Whether the log of this member was read.</summary>
    public bool HasLog => First is not null;
}
