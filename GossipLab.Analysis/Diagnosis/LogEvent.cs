namespace GossipLab.Analysis.Diagnosis;

/// <summary>Something that a line of a log reports about the cluster.</summary>
/// <param name="At">Time of the line, since the start of year 1.</param>
/// <param name="Kind">What the line reports.</param>
/// <param name="Author">Index of the member that wrote the line.</param>
/// <param name="Subject">Index of the member that the line is about; the author itself for its own events.</param>
/// <param name="Line">Index of the stored text of the line; -1 if the text was not stored.</param>
public readonly record struct LogEvent(TimeSpan At, LogEventKind Kind, int Author, int Subject, int Line)
{
    /// <summary>Peer confirmations, a health score, members, seconds or an index of Raft; null for none.</summary>
    public byte? Number { get; init; }

    /// <summary>
    /// Index of the address in the line: the one that the subject announces, or the other end of a connection. -1 if
    /// the line has none.
    /// </summary>
    public int Address { get; init; } = -1;

    /// <summary>Whether the line is the result of an attempt to join.</summary>
    public bool IsJoin { get; init; }

    /// <summary>Whether the line is the result of the periodic exchange of all state over TCP.</summary>
    public bool IsSync { get; init; }

    /// <summary>Whether the line is from the pool between data centers of a program with two pools.</summary>
    public bool IsSecondPool { get; init; }

    /// <summary>Number of the data center in the name of the subject, from 1 on; 0 if the name has none.</summary>
    internal byte DataCenter { get; init; }

    /// <summary>Whether the line is a second report of a start, which some members write alone.</summary>
    internal bool IsLateStart { get; init; }

    /// <summary>Whether the line is a forced failover, or the leave of a member that was listed as failed.</summary>
    internal bool IsForced { get; init; }

    /// <summary>Whether the line names its subject by an id that the last process of that node does not have.</summary>
    internal bool IsOfOldId { get; init; }

    /// <summary>Whether the line is a loss of the majority that no other log confirms.</summary>
    internal bool IsUnconfirmed { get; init; }

    /// <summary>Whether the line is a refusal for slots without an owner. Others can still know an owner.</summary>
    internal bool IsForSlots { get; init; }

    /// <summary>Whether the line is a refusal because a node that is still flagged turns out to have slots.</summary>
    internal bool IsForOldFlag { get; init; }

    /// <summary>
    /// Whether it is a return that the author has not reported, and only the subject's log shows, a failover that only
    /// the voters show, or a shutdown of which the log has only the last line.
    /// </summary>
    internal bool IsInferred { get; init; }

    /// <summary>Whether the address is the one that the subject announces.</summary>
    internal bool IsAnnouncement => Address >= 0 && Kind is LogEventKind.Joined or LogEventKind.Failed
        or LogEventKind.Left or LogEventKind.Removed or LogEventKind.Reconnecting or LogEventKind.ReconnectFailed;

    /// <summary>Whether the author tries the address of a member that it no longer lists as alive.</summary>
    internal bool IsReconnect => Kind is LogEventKind.Reconnecting or LogEventKind.ReconnectFailed;

    /// <summary>Whether the author takes the subject for failed.</summary>
    internal bool IsFailure => Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed or LogEventKind.Unheard;

    /// <summary>Whether the line reports a TCP connection that failed.</summary>
    internal bool IsConnectionError =>
        Kind is LogEventKind.ConnectionRefused or LogEventKind.ConnectionSilent or LogEventKind.ConnectionTimeout;

    /// <summary>Whether the author cannot load its saved data.</summary>
    internal bool IsLoadFailure => Kind is LogEventKind.SnapshotUnreadable or LogEventKind.AppendFileUnreadable;

    /// <summary>Whether the author reports that its process ends with an error while it runs.</summary>
    internal bool IsCrash => Kind is LogEventKind.Crashed or LogEventKind.WriteFailed;

    /// <summary>Whether the author has learned of a new leader, or has become it.</summary>
    internal bool IsElection => Kind is LogEventKind.LeaderElected or LogEventKind.LeadershipAcquired;

    /// <summary>Returns whether a member is the author or the subject.</summary>
    internal bool Concerns(int member) => Author == member || Subject == member;
}
