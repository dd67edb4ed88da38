using GossipLab.Analysis.Configuration;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What logs report about a cluster: its members and their events in the order of time.</summary>
public sealed record ClusterLog
{
    /// <summary>
    /// The members in the order of their names, then the addresses without a member. Events refer to them by index.
    /// </summary>
    public IReadOnlyList<LogMember> Members { get; init; } = [];

    /// <summary>The events, in the order of time.</summary>
    public IReadOnlyList<LogEvent> Events { get; init; } = [];

    /// <summary>The known lines that are not among the events.</summary>
    internal SideEvents Side { get; init; } = new([]);

    /// <summary>The lines about the leader of the servers. They are no events of the gossip.</summary>
    internal IReadOnlyList<LogEvent> Elections { get; init; } = [];

    /// <summary>The last report of an election, if it may be about an old one; otherwise null.</summary>
    internal LogEvent? DoubtfulElection { get; init; }

    /// <summary>The lines of servers that name their leader, but report no election.</summary>
    internal IReadOnlyList<LogEvent> KnownLeaders => Side.Of(LogEventKind.LeaderKnown);

    /// <summary>The lines of clients that miss or find a server. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> ServerSearches { get; init; } = [];

    /// <summary>The lines in which clients remove a server. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> ServerRemovals => Side.Of(LogEventKind.ServerRemoved);

    /// <summary>The lines in which nodes write their own host. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> OwnHosts => Side.Of(LogEventKind.OwnHost);

    /// <summary>The refused connections to the port of Raft. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> RaftRefusals => Side.Of(LogEventKind.RaftRefused);

    /// <summary>The connections to the port of Raft that timed out. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> RaftTimeouts => Side.Of(LogEventKind.RaftTimeout);

    /// <summary>The exchanges of Raft that timed out on an open connection. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> RaftStalls => Side.Of(LogEventKind.RaftStalled);

    /// <summary>The lines in which a leader adds a server to Raft, with a vote or without.</summary>
    internal IReadOnlyList<LogEvent> VoteChanges { get; init; } = [];

    /// <summary>The requests to forget a node.</summary>
    internal IReadOnlyList<LogEvent> ForgetRequests => Side.Of(LogEventKind.Forgotten);

    /// <summary>The lines with which a primary drops a replica at the limit of its output buffer.</summary>
    internal IReadOnlyList<LogEvent> FullReplicaBuffers => Side.Of(LogEventKind.ReplicaBufferFull);

    /// <summary>The lines with which a member reports that it has no file descriptor left.</summary>
    internal IReadOnlyList<LogEvent> OpenFileErrors => Side.Of(LogEventKind.OutOfFiles);

    /// <summary>The lines with which a server reports that it could not write the log of Raft.</summary>
    internal IReadOnlyList<LogEvent> StoreErrors => Side.Of(LogEventKind.StoreFailed);

    /// <summary>The connections for Raft or for requests that failed because of TLS.</summary>
    internal IReadOnlyList<LogEvent> TlsErrors => Side.Of(LogEventKind.TlsFailed);

    /// <summary>The lines in which nodes begin to load a snapshot. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> LoadStarts => Side.Of(LogEventKind.Loading);

    /// <summary>The lines in which nodes miss a connection from another. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> MissingLinks => Side.Of(LogEventKind.NoInboundLink);

    /// <summary>The first lines of panics, with the time of the line before each.</summary>
    internal IReadOnlyList<LogEvent> Panics => Side.Of(LogEventKind.Panic);

    /// <summary>Which programs have written the lines, as sentences; null unless there are several.</summary>
    internal string? SeveralPrograms { get; init; }

    /// <summary>Why the times of the lines do not tell the order of the events; null if they do.</summary>
    internal string? ClockChange { get; init; }

    /// <summary>A log within which the clock was set; null if there is none.</summary>
    internal UnusableLog? SteppedLog { get; init; }

    /// <summary>A sentence about logs whose clocks may differ from the others; null if there are none.</summary>
    internal string? ClockDoubt { get; init; }

    /// <summary>The connections to the port of Raft over which a leader has begun to replicate.</summary>
    internal IReadOnlyList<LogEvent> RaftConnections => Side.Of(LogEventKind.RaftReached);

    /// <summary>The requests that got no connection to a server, or no answer. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> FailedRequests { get; init; } = [];

    /// <summary>The lines in which servers say that they are not among the voters of Raft.</summary>
    internal IReadOnlyList<LogEvent> RaftExclusions => Side.Of(LogEventKind.RaftExcluded);

    /// <summary>The lines in which processes start without cluster mode. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> StandaloneStarts => Side.Of(LogEventKind.Standalone);

    /// <summary>The lines in which replicas wait for votes. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Candidacies => Side.Of(LogEventKind.VotesAwaited);

    /// <summary>The lines in which replicas get an answer from their primary. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> PrimaryReplies { get; init; } = [];

    /// <summary>The lines in which nodes give up a silent replication. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> ReplicationDrops => Side.Of(LogEventKind.ReplicationDropped);

    /// <summary>The lines in which nodes report slots without a primary. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> UnservedSlots => Side.Of(LogEventKind.SlotsUnserved);

    /// <summary>The results of the attempts of agents to register. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Registrations { get; init; } = [];

    /// <summary>The lines in which processes give up their shutdown. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> AbortedShutdowns => Side.Of(LogEventKind.ShutdownAborted);

    /// <summary>The results of the attempts to write a snapshot. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Saves { get; init; } = [];

    /// <summary>The lines in which nodes have loaded their saved data. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> DiskLoads { get; init; } = [];

    /// <summary>The lines about new tags of a member. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Updates => Side.Of(LogEventKind.Updated);

    /// <summary>The name or address that a line has beside the id of its subject, by the index of its text.</summary>
    internal IReadOnlyDictionary<int, string> Labels { get; init; } = new Dictionary<int, string>();

    /// <summary>The lines in which processes reject their configuration. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> RejectedConfigurations => Side.Of(LogEventKind.ConfigurationRejected);

    /// <summary>The starts that failed beside a process that hangs. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> BlockedStarts { get; init; } = [];

    /// <summary>The lines in which processes try their saved members. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Rejoins => Side.Of(LogEventKind.Rejoining);

    /// <summary>The names in those lines, by host.</summary>
    internal IReadOnlyDictionary<string, string> FormerNames { get; init; } = new Dictionary<string, string>();

    /// <summary>Sentences about the logs that were not used, because they have several authors.</summary>
    internal IReadOnlyList<string> SetAside { get; init; } = [];

    /// <summary>The lines of the second pool that repeat a fault of the first. They are not among the events.</summary>
    internal IReadOnlyList<LogEvent> Echoes { get; init; } = [];

    /// <summary>Whether all lines are about trouble, so that the others seem to have been left out.</summary>
    internal bool IsFiltered { get; init; }

    /// <summary>Whether the logs count as filtered because a file marks the lines that were left out.</summary>
    internal bool HasGaps { get; init; }

    /// <summary>How an answer writes its times: with their dates if the logs cover more than one day.</summary>
    public TimeFormat Times { get; init; }

    /// <summary>Texts of lines. Events refer to them by index.</summary>
    public IReadOnlyList<string> Texts { get; init; } = [];

    /// <summary>Number of lines that were read.</summary>
    public long Lines { get; init; }

    /// <summary>Number of lines with a known message.</summary>
    public long KnownLines { get; init; }

    /// <summary>Addresses, with a port if the line has one. Events refer to them by index.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    /// <summary>Number of members, without the addresses that belong to none.</summary>
    public int MemberCount => Members.Count(member => !member.IsAddress);

    /// <summary>That number in words. A log that does not tell its author can be that of another member.</summary>
    public string DescribeMemberCount()
    {
        var mayOverlap = Members.Any(member => member.IsAnonymous)
            && Members.Any(member => member is { HasFile: false, IsAddress: false });
        var count = LogFacts.Count(MemberCount, "member");
        return mayOverlap ? $"{count} (some may be counted twice)" : count;
    }

    /// <summary>The messages that have an explanation, those to act on first.</summary>
    public IReadOnlyList<SeenMessage> Messages { get; init; } = [];

    /// <summary>Name of a program with another protocol that wrote the text; null if none was recognized.</summary>
    public string? OtherProgram { get; init; }

    /// <summary>Whether structured lines are kept in the text form of their program.</summary>
    internal bool IsConverted { get; init; }

    /// <summary>Whether the lines have no level, so that unknown errors cannot be recognized.</summary>
    internal bool LacksLevels { get; init; }

    /// <summary>A sentence about the other programs in a journal; null if there are none.</summary>
    internal string? OtherServices { get; init; }

    /// <summary>The configuration among the files; null if there is none.</summary>
    public GossipConfiguration? Configuration { get; init; }

    /// <summary>The warnings and errors of memberlist with an unknown message; null if there are none.</summary>
    public LogEvidence? UnknownWarnings { get; init; }

    /// <summary>The program that wrote the logs.</summary>
    public LogProgram Program { get; init; } = LogProgram.Memberlist;

    /// <summary>Number of known messages that were skipped because a limit was reached.</summary>
    public long SkippedEvents { get; init; }

    /// <summary>The time before which all events were dropped at that limit; null if none was.</summary>
    internal TimeSpan? KeptFrom { get; init; }

    /// <summary>The rows of the lists of members among the files.</summary>
    public IReadOnlyList<MemberListRow> Listed { get; init; } = [];

    /// <summary>Sentences about files and lines that were not read.</summary>
    public IReadOnlyList<string> Omissions { get; init; } = [];

    /// <summary>Sentences about files whose author is a guess.</summary>
    internal IReadOnlyList<string> Assumptions { get; init; } = [];

    /// <summary>The files with text that were not used: they have no time, and are not the configuration.</summary>
    public IReadOnlyList<string> UnusedFiles { get; init; } = [];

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

    /// <summary>The addresses that it announces, with a port if a line has one.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    /// <summary>Whether it is only an address or a DNS name, which no line links to a member.</summary>
    public bool IsAddress { get; init; }

    /// <summary>Whether it has only the name of its log, so that other logs may know it by another name.</summary>
    public bool IsAnonymous { get; init; }

    /// <summary>Whether its log has lines of level DEBUG.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>What was added to the times of its log, because it is in another time zone. Default zero.</summary>
    public TimeSpan Shift { get; init; }

    /// <summary>Whether the log of this member was read and has lines.</summary>
    public bool HasLog => First is not null;

    /// <summary>Whether a file of this member was read, also an empty one.</summary>
    public bool HasFile { get; init; }

    /// <summary>Whether it had another name after a restart. Its old name then fails while it runs.</summary>
    public bool IsRenamed { get; init; }

    /// <summary>Whether no line has its id, so that its log was recognized as the one that never names it.</summary>
    public bool IsInferred { get; init; }

    /// <summary>When the file with its last line was last written, in UTC; null if that is not known.</summary>
    internal TimeSpan? Saved { get; init; }

    /// <summary>The gossip port that it has reported at its last start; null if its log lacks that.</summary>
    internal string? GossipPort { get; init; }

    /// <summary>The id that it has reported at its last start; null if its log lacks that.</summary>
    internal string? NodeId { get; init; }

    /// <summary>The error in its configuration, if its log has that and no line with a time; otherwise null.</summary>
    internal string? Rejection { get; init; }

    /// <summary>What shows that its log has more than one author, as part of a sentence; null if nothing.</summary>
    internal string? SignOfOthers { get; init; }

    /// <summary>The warnings and errors that it has repeated, and that no rule reads.</summary>
    internal IReadOnlyList<RepeatedWarning> Warnings { get; init; } = [];

    /// <summary>Its errors and warnings that no rule reads.</summary>
    internal IReadOnlyList<UnexplainedLine> Unexplained { get; init; } = [];

    /// <summary>The times at which its lines begin to have the id of another process.</summary>
    internal IReadOnlyList<TimeSpan> NewProcesses { get; init; } = [];

    /// <summary>Whether its log has a line that a filter for trouble would have dropped.</summary>
    internal bool IsUnfiltered { get; init; }

    /// <summary>The names or ids under which its log shows a start.</summary>
    internal IReadOnlyList<string> OwnNames { get; init; } = [];

    /// <summary>The later of two logs that both start under its name; null without such.</summary>
    internal SecondLog? SecondLog { get; init; }

    /// <summary>Its start under the name of another agent, which nobody has listed; null without such.</summary>
    internal Namesake? Namesake { get; init; }

    /// <summary>Index of the running node whose id it has started with, and when; null if it has not.</summary>
    internal (int Original, TimeSpan At)? CopyStart { get; init; }

    /// <summary>The ends of its processes that systemd reports, in the order of time.</summary>
    internal IReadOnlyList<ServiceExit> Exits { get; init; } = [];

    /// <summary>The boots of its machine before which its journal shows no end of its process.</summary>
    internal IReadOnlyList<TimeSpan> Resets { get; init; } = [];

    /// <summary>The numbers of its logs.</summary>
    internal IReadOnlyList<int> Sources { get; init; } = [];

    /// <summary>The paths of its logs.</summary>
    internal IReadOnlyList<string> Paths { get; init; } = [];

    /// <summary>Returns the start of its silence at a time; if it is not silent then, its last line of all.</summary>
    internal TimeSpan? FindSilenceStart(TimeSpan time) =>
        FindSilenceBefore(time) is { } silence && silence.To >= time ? silence.From : Last;

    /// <summary>Returns the last silence that begins at a time or before it; null if there is none.</summary>
    internal LogSilence? FindSilenceBefore(TimeSpan time)
    {
        var low = 0;
        var high = Silences.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (Silences[middle].From <= time)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low > 0 ? Silences[low - 1] : null;
    }
}
