namespace GossipLab.Core.Diagnosis;

/// <summary>How a message names the member that it is about.</summary>
internal enum SubjectForm
{
    /// <summary>The name of the member follows the phrase.</summary>
    Name,

    /// <summary>The address of the member is in the rest of the message.</summary>
    Address,

    /// <summary>The address of the member follows the phrase.</summary>
    Contact,

    /// <summary>The message is about the author itself.</summary>
    Author,
}

/// <summary>A known message in a line of a log.</summary>
internal readonly ref struct LogMessage
{
    /// <summary>What the message reports.</summary>
    public LogEventKind Kind { get; init; }

    /// <summary>How the message names its subject.</summary>
    public SubjectForm Form { get; init; }

    /// <summary>Name or address of the member that the message is about; empty if it is the author.</summary>
    public ReadOnlySpan<char> Subject { get; init; }

    /// <summary>The peer confirmations of a declared failure, or a health score; null if the line has none.</summary>
    public byte? Number { get; init; }

    /// <summary>The text after the name.</summary>
    public ReadOnlySpan<char> Rest { get; init; }
}
