namespace GossipLab.Analysis.Diagnosis;

/// <summary>The lines that a program or a library writes, and the events that they stand for.</summary>
internal sealed record LogVocabulary
{
    /// <summary>The programs or profiles that can be told apart by their lines.</summary>
    public IReadOnlyList<LogProgram> Programs { get; init; } = [];

    /// <summary>The messages that are events.</summary>
    public IReadOnlyList<LogPhrase> Phrases { get; init; } = [];

    /// <summary>The messages that have an explanation.</summary>
    public IReadOnlyList<MessageNote> Messages { get; init; } = [];

    /// <summary>Texts in each line about gossip. With them, a usual level shows an unknown warning.</summary>
    public IReadOnlyList<string> Libraries { get; init; } = [];

    /// <summary>Recognizes a warning that is no routine, if the program has levels of its own; default none.</summary>
    public Func<ReadOnlySpan<char>, bool>? IsWarning { get; init; }

    /// <summary>Parts of warnings without a usual level that are routine, unless they are repeated.</summary>
    public IReadOnlyList<string> PassingWarnings { get; init; } = [];

    /// <summary>Parts of warnings and errors with a usual level that healthy clusters are known to write.</summary>
    public IReadOnlyList<string> RoutineWarnings { get; init; } = [];

    /// <summary>Parts of warnings and errors that are not about the cluster, however often they appear.</summary>
    public IReadOnlyList<string> UnrelatedWarnings { get; init; } = [];

    /// <summary>Parts of the warnings and errors that follow when a member or the leader is missing.</summary>
    public IReadOnlyList<string> ResultsOfOutages { get; init; } = [];

    /// <summary>Texts of the warnings that all members write when the name of one is refused.</summary>
    public IReadOnlyList<string> NameRefusals { get; init; } = [];

    /// <summary>Parts of the errors that pass on the failure of a server to write the log of Raft.</summary>
    public IReadOnlyList<string> StoreErrorMarks { get; init; } = [];

    /// <summary>Parts of the errors with which a server refuses to start from a damaged log of Raft.</summary>
    public IReadOnlyList<string> DamagedStoreMarks { get; init; } = [];

    /// <summary>Parts of the errors with which a node refuses to start from a damaged file of its members.</summary>
    public IReadOnlyList<string> DamagedMembersMarks { get; init; } = [];

    /// <summary>Texts before the gossip port in the greeting of a member.</summary>
    public IReadOnlyList<string> BeforeOwnPort { get; init; } = [];

    /// <summary>Parts of a leader's warning that a follower takes no entries. A few of these are routine.</summary>
    public IReadOnlyList<string> RejectedEntryMarks { get; init; } = [];

    /// <summary>Parts of the errors that follow from a connection which has failed because of TLS.</summary>
    public IReadOnlyList<string> TlsErrorMarks { get; init; } = [];

    /// <summary>Texts of errors about a connection whose other end has ended since its last use.</summary>
    public IReadOnlyList<string> ClosedConnections { get; init; } = [];

    /// <summary>Parts of the errors of a start that fails because another process has its port or its files.</summary>
    public IReadOnlyList<string> InUseMarks { get; init; } = [];

    /// <summary>Texts in a line about dropped entries of Raft that show that none of the old log is left.</summary>
    public IReadOnlyList<string> WholeLogMarks { get; init; } = [];

    /// <summary>Reads the words of a row in the program's list of members; default none.</summary>
    public Func<string[], MemberListRow?>? ReadMember { get; init; }

    /// <summary>Finds what a line tells about the process that wrote it, such as its role; default none.</summary>
    public ProcessReader? ReadProcess { get; init; }

    /// <summary>Tells by its form whether the program wrote a line with an unknown message; default none.</summary>
    public Func<ReadOnlySpan<char>, bool>? IsOwnLine { get; init; }

    /// <summary>Returns a structured line in the default form, or null for other lines; default none.</summary>
    public Func<ReadOnlySpan<char>, string?>? ToText { get; init; }

    /// <summary>Texts in the error of a request that has failed after a server had passed it on.</summary>
    public IReadOnlyList<string> ForwardedMarks { get; init; } = [];

    /// <summary>Texts in the lines of an agent that is no server.</summary>
    public IReadOnlyList<string> ClientMarks { get; init; } = [];

    /// <summary>Parts of the lines that only a server of Raft writes.</summary>
    public IReadOnlyList<string> ServerMarks { get; init; } = [];

    /// <summary>Texts in the lines of a second gossip pool, whose names end with the data center.</summary>
    public IReadOnlyList<string> SecondPoolMarks { get; init; } = [];

    /// <summary>Parts of the lines of a process that reports its start before it lists any member.</summary>
    public IReadOnlyList<string> EarlyStartMarks { get; init; } = [];

    /// <summary>Words in the names of members by which programs with these lines can be told apart.</summary>
    public IReadOnlyList<string> Products { get; init; } = [];
}

/// <summary>Returns the part of a line that is the same while its process runs in one role; empty if none is.</summary>
internal delegate ReadOnlySpan<char> ProcessReader(ReadOnlySpan<char> line);
