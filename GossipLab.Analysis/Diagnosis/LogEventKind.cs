namespace GossipLab.Analysis.Diagnosis;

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

    /// <summary>A process of the author gives up while it starts.</summary>
    StartFailed,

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

    /// <summary>The author no longer lists the subject, and does not say whether it left or failed.</summary>
    Removed,

    /// <summary>The author connects to the last address of a failed subject.</summary>
    Reconnecting,

    /// <summary>The author could not connect to the last address of a subject that failed or left.</summary>
    ReconnectFailed,

    /// <summary>The author received a ping that was meant for the subject.</summary>
    UnexpectedPing,

    /// <summary>The author found no address for the name of a contact.</summary>
    Unresolved,

    /// <summary>The author has joined, perhaps only itself.</summary>
    JoinSucceeded,

    /// <summary>The author reports how many members it lists, itself included.</summary>
    Counted,

    /// <summary>The author's operating system refused to send a packet.</summary>
    SendRefused,

    /// <summary>The author dropped joins and leaves, because its queue for them was full.</summary>
    IntentsDropped,

    /// <summary>The subject sent unencrypted data to an author that requires encryption.</summary>
    Unencrypted,

    /// <summary>The subject opened a connection and closed it without a message.</summary>
    EmptyConnection,

    /// <summary>The subject sent an HTTP request to a port of the cluster.</summary>
    HttpRequest,

    /// <summary>The author warns that it announces a loopback or unspecified address.</summary>
    Unroutable,

    /// <summary>The author and the subject have the same id, so they reject each other.</summary>
    SameId,

    /// <summary>The author and the subject are of different data centers, so they reject each other.</summary>
    OtherDatacenter,

    /// <summary>The subject is in the ring of the application, but no longer renews its entry.</summary>
    UnhealthyInRing,

    /// <summary>The author dropped updates, because too many waited to be spread.</summary>
    BroadcastsDropped,

    /// <summary>The author has noticed that it stood still; the number has the seconds.</summary>
    Paused,

    /// <summary>The author starts without a saved state, and writes its id or address.</summary>
    Identified,

    /// <summary>The author starts with the id and the members that it had before.</summary>
    Resumed,

    /// <summary>The author names the subject, which is therefore another node.</summary>
    Mentioned,

    /// <summary>The author takes over a verdict on the subject that others have already taken back.</summary>
    LateVerdict,

    /// <summary>The subject announces a new address.</summary>
    AddressChanged,

    /// <summary>The author serves requests.</summary>
    Available,

    /// <summary>The author refuses requests, because a primary has failed.</summary>
    Unavailable,

    /// <summary>The author refuses requests, because it cannot reach a majority.</summary>
    LostMajority,

    /// <summary>The author has lost the majority, and the subject is one of those that did not report that.</summary>
    Unheard,

    /// <summary>Somebody asked the author to take over from its primary.</summary>
    FailoverRequested,

    /// <summary>The author, a replica, has become a primary.</summary>
    Promoted,

    /// <summary>The author does not take over, because it has been without its primary for too long.</summary>
    TooOldToTakeOver,

    /// <summary>The author got too few votes to take over.</summary>
    ElectionLost,

    /// <summary>The author connects to its primary at the address.</summary>
    Following,

    /// <summary>The connection of the author to its primary has ended.</summary>
    PrimaryLost,

    /// <summary>The machine of the author's primary refuses connections.</summary>
    PrimaryRefused,

    /// <summary>The author finds no route to its primary, or gets no connection in time.</summary>
    PrimaryUnreachable,

    /// <summary>The primary refuses the password of the author.</summary>
    ReplicationRefused,

    /// <summary>The author has the data of its primary.</summary>
    Synchronized,

    /// <summary>The author has loaded a snapshot without any key, from its disk or from its primary.</summary>
    LoadedNothing,

    /// <summary>A replica has connected to the author, from the address if the line has one.</summary>
    ReplicaConnected,

    /// <summary>The connection of a replica to the author has ended; the address is that of the replica.</summary>
    ReplicaLost,

    /// <summary>The author finds no leader among the servers, or has stepped down for lack of a majority.</summary>
    LeaderMissing,

    /// <summary>The author has learned of a new leader.</summary>
    LeaderElected,

    /// <summary>The machine of the subject refuses connections to the port of Raft.</summary>
    RaftRefused,

    /// <summary>No connection to the port of Raft of the subject could be made in time.</summary>
    RaftTimeout,

    /// <summary>The author gets "no route to host" at the port of Raft: the machine is down, or prohibits it.</summary>
    RaftProhibited,

    /// <summary>A connection to the port of Raft of the subject was made, but an exchange on it timed out.</summary>
    RaftStalled,

    /// <summary>The author, a leader, has begun to replicate to the port of Raft of the subject.</summary>
    RaftReached,

    /// <summary>The author has got a request for its vote from the subject, and has rejected it.</summary>
    VoteRejected,

    /// <summary>The author, a leader, has added the subject to Raft without a vote.</summary>
    NonVoterAdded,

    /// <summary>The author, a leader, has given the subject a vote.</summary>
    VoterAdded,

    /// <summary>The author, a leader, was told to remove the subject from Raft.</summary>
    PeerRemoved,

    /// <summary>The author was told to forget the subject.</summary>
    Forgotten,

    /// <summary>The author was told to forget its cluster.</summary>
    Reset,

    /// <summary>The author, a client, knows no server to which it could pass a request.</summary>
    ServerMissing,

    /// <summary>The author, a client, has learned of a server.</summary>
    ServerFound,

    /// <summary>The author, a client, no longer passes requests to the subject, the server at the address.</summary>
    ServerRemoved,

    /// <summary>The author has loaded a snapshot with keys, from its disk or from its primary.</summary>
    LoadedKeys,

    /// <summary>The author has loaded a snapshot at its start. The line does not tell whether that had keys.</summary>
    SnapshotLoaded,

    /// <summary>The author has loaded its append-only file, which has nearly all writes up to its end.</summary>
    AppendFileLoaded,

    /// <summary>The author gives up while it starts, because it cannot load its snapshot.</summary>
    SnapshotUnreadable,

    /// <summary>The author gives up while it starts, because it cannot load its append-only file.</summary>
    AppendFileUnreadable,

    /// <summary>The author has become the leader of the servers.</summary>
    LeadershipAcquired,

    /// <summary>The author is no longer the leader of the servers.</summary>
    LeadershipLost,

    /// <summary>The author names the leader that it follows. That need not be a new one.</summary>
    LeaderKnown,

    /// <summary>The author asks its primary to continue a replication that has made progress before.</summary>
    ReplicationResumed,

    /// <summary>The author asks a primary for its data, and has not replicated any before.</summary>
    ReplicationBegun,

    /// <summary>The author's process ends with a crash report.</summary>
    Crashed,

    /// <summary>The author's process ends by itself, because it cannot write a file that it needs.</summary>
    WriteFailed,

    /// <summary>A child process of the author ends with a crash report. The author can run on.</summary>
    ChildCrashed,

    /// <summary>A script has kept the author from serving its clients for seconds, and still runs.</summary>
    SlowScript,

    /// <summary>Somebody has ended the script that blocked the author.</summary>
    ScriptKilled,

    /// <summary>The author has not heard from the subject for a timeout. No majority has agreed yet.</summary>
    PossiblyFailing,

    /// <summary>The author has learned the host at which another node reaches it.</summary>
    OwnHost,

    /// <summary>The author, a server, holds no election, because it is not among the voters of Raft.</summary>
    RaftExcluded,

    /// <summary>The primary of the author has answered it, perhaps with an error.</summary>
    PrimaryReplied,

    /// <summary>The author wants to replace its primary, and has too few votes so far. At first it has none.</summary>
    VotesAwaited,

    /// <summary>The author has started without cluster mode.</summary>
    Standalone,

    /// <summary>A process of the author rejects its configuration and ends. The line has no time of its own.</summary>
    ConfigurationRejected,

    /// <summary>The author has started with saved members, and tries one of them.</summary>
    Rejoining,

    /// <summary>A request of the author got no connection to the subject, a server, in time.</summary>
    RequestTimeout,

    /// <summary>The machine of the subject, a server, refused the connection for a request of the author.</summary>
    RequestRefused,

    /// <summary>A request of the author got no answer on a connection that was open.</summary>
    RequestStalled,

    /// <summary>The author's process has completed a shutdown.</summary>
    Exited,

    /// <summary>The author gives up its shutdown and keeps running, for example because it cannot save.</summary>
    ShutdownAborted,

    /// <summary>The author could not write a snapshot of its data, or the process that writes it was killed.</summary>
    SaveFailed,

    /// <summary>The author has written a snapshot of its data.</summary>
    Saved,

    /// <summary>The author gives the lack of a majority as its reason to refuse requests.</summary>
    InMinority,

    /// <summary>The author gives slots without a primary as its reason to refuse requests.</summary>
    SlotsUnserved,

    /// <summary>The author closes a connection to its primary or to a replica, which has been silent.</summary>
    ReplicationDropped,

    /// <summary>The author closes the connection to a replica, because too much data waits for it.</summary>
    ReplicaBufferFull,

    /// <summary>The author cannot accept a connection, because it has no file descriptor left.</summary>
    OutOfFiles,

    /// <summary>The author, a server, could not write new entries of Raft to its disk.</summary>
    StoreFailed,

    /// <summary>A connection between the author and the subject, or the primary of the author, failed at TLS.</summary>
    TlsFailed,

    /// <summary>The author has a connection of the cluster bus to a node, but none from it.</summary>
    NoInboundLink,

    /// <summary>The author begins to load a snapshot, from its disk or from its primary.</summary>
    Loading,

    /// <summary>The runtime of Go reports an error that ends the author. The line has no time of its own.</summary>
    Panic,

    /// <summary>The servers do not register the author, because its name belongs to another node ID.</summary>
    NameTaken,

    /// <summary>The author, a server, does not register the subject, whose name belongs to another node ID.</summary>
    NameRefused,

    /// <summary>The servers have registered the author.</summary>
    Registered,

    /// <summary>The author has got new tags of the subject, which therefore runs.</summary>
    Updated,

    /// <summary>The author has won an election with its own vote alone, so it is the only voter.</summary>
    ElectedAlone,

    /// <summary>The author replaces the peers of Raft with those of a file that an administrator has written.</summary>
    PeersRecovered,

    /// <summary>A node connects to the author with changes from the former primary that the author lacks.</summary>
    ReplicaAhead,

    /// <summary>The same, but the node is ahead by a number of bytes that pings can fill as well as changes.</summary>
    ReplicaMayBeAhead,

    /// <summary>The author, a leader, takes the subject out of the catalog, because the gossip lacks it.</summary>
    Reaped,

    /// <summary>The author, a server that leaves, has waited in vain for its removal from Raft.</summary>
    LeaveTimedOut,

    /// <summary>A failover that somebody asked for was not completed in time.</summary>
    FailoverTimedOut,

    /// <summary>The author ends, and its replica at the address is behind. The number is 1 for writes.</summary>
    ReplicaLagging,

    /// <summary>The author ends, and has compared the offsets of its connected replicas with its own.</summary>
    ReplicasCompared,

    /// <summary>The author learns that a primary without slots, as every new node is, has become a replica.</summary>
    ReplicaAssigned,

    /// <summary>The author cannot write to its append-only file.</summary>
    AppendFailed,

    /// <summary>The author can write to its append-only file again.</summary>
    AppendRecovered,

    /// <summary>The author, a leader, has removed a server from Raft; the number has the voters left.</summary>
    VoterRemoved,

    /// <summary>The author, a replica, has nothing to continue from, or changes its shard by itself.</summary>
    CopyNeeded,

    /// <summary>The author has reached itself at the address that the subject announces.</summary>
    ReachedItself,

    /// <summary>The author has learned that the subject is a replica. It is kept only as a return.</summary>
    RoleLearned,

    /// <summary>The primary of the author has answered that a script blocks it.</summary>
    PrimaryBusy,

    /// <summary>The author starts with a new, empty append-only file. It then does not load its snapshot.</summary>
    AppendFileCreated,

    /// <summary>The author has rewritten its append-only file, or has flushed it for a shutdown.</summary>
    AppendFileWritten,

    /// <summary>The author, a leader, has replaced the state of all servers with a snapshot, on request.</summary>
    SnapshotRestored,

    /// <summary>The author has found that no server has a state of Raft, and forms a new cluster.</summary>
    Bootstrapped,

    /// <summary>The author, a server without a state, gets the entries of the first leader of a cluster.</summary>
    FirstEntries,

    /// <summary>The author drops entries of its Raft log that its leader lacks; the number has how many.</summary>
    EntriesDropped,

    /// <summary>The author starts with an append-only file whose end is missing.</summary>
    AppendFileTruncated,

    /// <summary>The author, a server, has received the state of its leader as a snapshot.</summary>
    SnapshotInstalled,

    /// <summary>The author, a primary, waits for further replicas before it sends a whole copy.</summary>
    CopyDelayed,

    /// <summary>The author, a primary, has sent a whole copy to a replica.</summary>
    CopySent,

    /// <summary>The author, a leader, finds that the subject has no entries of Raft at all.</summary>
    FollowerEmpty,

    /// <summary>The author, a primary that shuts down, asks a replica that has all its writes to take over.</summary>
    HandedOver,

    /// <summary>The author erases the subject from its list on request, where it was listed as left.</summary>
    Pruned,

    /// <summary>The author shuts down, and takes no writes while it waits for its replicas.</summary>
    ReplicasAwaited,

    /// <summary>The author starts with keys of a slot for which it knows no owner, and takes that slot.</summary>
    SlotClaimed,

    /// <summary>The author cannot listen at an address. It goes on if that address is optional.</summary>
    BindFailed,

    /// <summary>The author ends its gossip for good, because most members know its name at another address.</summary>
    NameLost,

    /// <summary>The primary of the author answers that it accepts only connections from its own machine.</summary>
    PrimaryProtected,

    /// <summary>The author starts with the keys of its keyring file, and not with the configured one.</summary>
    KeyIgnored,

    /// <summary>The author deletes its keys of a slot that another node has got.</summary>
    SlotEmptied,

    /// <summary>The author has sent the keys of some slots to the node that now has them.</summary>
    SlotExported,

    /// <summary>The author cannot read a snapshot, because another program or a later version wrote it.</summary>
    SnapshotFormatUnknown,

    /// <summary>The author denies a replica its vote, for a config epoch or for an unknown primary.</summary>
    VoteDenied,

    /// <summary>The author has started in cluster mode. The address is its client port alone.</summary>
    OwnPort,

    /// <summary>The author cannot form a new cluster, because it is a member of one already.</summary>
    BootstrapFailed,

    /// <summary>A node reports other slots for itself than the author has stored for it.</summary>
    SlotsDiffer,

    /// <summary>The ACLs deny a request that the author has sent for itself.</summary>
    AgentDenied,

    /// <summary>The author gets no copy of its primary, and says why: an ACL, or its own disk.</summary>
    CopyFailed,

    /// <summary>The last line of a crash report. It counts only if the log has lost the first.</summary>
    CrashReportEnded,
}
