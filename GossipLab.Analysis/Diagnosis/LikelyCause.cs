namespace GossipLab.Analysis.Diagnosis;

/// <summary>What can make members believe that healthy members failed, or make members fail.</summary>
public enum FaultKind
{
    /// <summary>A process was stopped for a while and then continued.</summary>
    FrozenProcess,

    /// <summary>A process crashed, was killed, or ended otherwise.</summary>
    StoppedProcess,

    /// <summary>Several processes ended or restarted at about the same time.</summary>
    MassRestart,

    /// <summary>A member has too little CPU time, so it answers late and accuses others.</summary>
    OverloadedMember,

    /// <summary>The network was divided into two sides.</summary>
    Partition,

    /// <summary>Two sides do not reach each other, but their gossip finds a way around the cut.</summary>
    PartialPartition,

    /// <summary>A firewall lets TCP through, but not UDP.</summary>
    BlockedUdp,

    /// <summary>Two members cannot reach each other, but the others can reach both.</summary>
    FaultyLink,

    /// <summary>The whole network loses packets.</summary>
    PacketLoss,

    /// <summary>A member returned at a new address under its old name, or two have the same name or id.</summary>
    NameConflict,

    /// <summary>Members have different encryption keys or labels.</summary>
    KeyMismatch,

    /// <summary>A member announces an address at which the others cannot reach it.</summary>
    WrongAddress,

    /// <summary>A member cannot reach its contacts, so it is not in their cluster.</summary>
    NeverJoined,

    /// <summary>Two clusters became one, because a member of one got an old address of the other.</summary>
    MergedClusters,

    /// <summary>The operating system of a member refuses to send its packets.</summary>
    SendRefused,

    /// <summary>Serf's queue of joins and leaves overflows.</summary>
    IntentQueueFull,

    /// <summary>A health check or a scanner connects to the gossip port. That is harmless.</summary>
    StrayTraffic,

    /// <summary>A replica of Redis or Valkey became primary on request. That is harmless.</summary>
    PlannedFailover,

    /// <summary>A process ended or hangs. The logs cannot tell which.</summary>
    StoppedOrHung,

    /// <summary>A process was shut down on request, without telling the others.</summary>
    Shutdown,

    /// <summary>A process ended and started again several times.</summary>
    CrashLoop,

    /// <summary>Members refuse one that has the id of another, or is of another data center.</summary>
    Rejected,

    /// <summary>A firewall lets UDP through, but not TCP.</summary>
    BlockedTcp,

    /// <summary>Servers reach each other by gossip, but not at the port of Raft.</summary>
    BlockedRaft,

    /// <summary>Small packets arrive, and large ones do not.</summary>
    LargePackets,

    /// <summary>Only the pool between data centers fails.</summary>
    SecondPool,

    /// <summary>An instance that has ended is still in the ring of the application.</summary>
    LeftInRing,

    /// <summary>A member without peers warns that it cannot spread its updates. That is harmless.</summary>
    SingleInstance,

    /// <summary>Members restarted at new addresses, and the old ones are still tried.</summary>
    OldAddresses,

    /// <summary>A node started at the address of a primary of another shard.</summary>
    TakenAddress,

    /// <summary>A replica cannot take over from its failed primary.</summary>
    FailoverBlocked,

    /// <summary>A replica gets no data from its primary, although both run.</summary>
    ReplicationBroken,

    /// <summary>A script keeps a node from serving its clients.</summary>
    SlowScript,

    /// <summary>A primary drops a replica that does not read its writes fast enough.</summary>
    ReplicaBufferFull,

    /// <summary>A process has reached its limit of open files.</summary>
    OpenFileLimit,

    /// <summary>A server cannot write the log of Raft, for example because its disk is full.</summary>
    DiskWriteFailed,

    /// <summary>Members have settings or certificates for TLS that do not fit each other, or have expired.</summary>
    TlsMismatch,

    /// <summary>A node loads its data for longer than the others wait for it.</summary>
    SlowLoad,

    /// <summary>A node was told to forget its cluster.</summary>
    NodeReset,

    /// <summary>Some slots belong to no node, so that commands are refused while all nodes run.</summary>
    UnassignedSlots,

    /// <summary>Two servers led at the same time, each with its own data.</summary>
    SplitBrain,

    /// <summary>A server was started again as a client, so it no longer votes.</summary>
    DemotedServer,

    /// <summary>The servers deny the own requests of an agent, because its token is missing or unknown.</summary>
    AccessDenied,

    /// <summary>The pool between data centers still lists a server under a data center that it has left.</summary>
    StalePoolEntry,

    /// <summary>A member was taken for failed, and no cause was found.</summary>
    Unknown,
}

/// <summary>An incident: what the logs report in some time, and the cause that explains it.</summary>
/// <param name="Kind">The kind of the cause.</param>
/// <param name="Members">The members concerned, by index; for a partition its smaller side; empty for all.</param>
public sealed record LikelyCause(FaultKind Kind, IReadOnlyList<int> Members)
{
    /// <summary>The cause as a sentence, with the names of the members.</summary>
    public required string Title { get; init; }

    /// <summary>What to check or change next, with one step on each line.</summary>
    public required string Advice { get; init; }

    /// <summary>The steps of the advice, in the order in which to take them. Each has one or more sentences.</summary>
    public IReadOnlyList<string> Steps => AdviceSteps.Split(Advice);

    /// <summary>Time of the first event that the cause explains.</summary>
    public TimeSpan From { get; init; }

    /// <summary>Time of the last event that the cause explains.</summary>
    public TimeSpan To { get; init; }

    /// <summary>When the incident began and ended, as far as the logs tell.</summary>
    public IncidentPeriod Period { get; init; }

    /// <summary>Those of its members that are back, although it is still going on for others.</summary>
    public IReadOnlyList<int> Returned { get; init; } = [];

    /// <summary>The members for which it is still going on; empty if it is not known to last.</summary>
    public IReadOnlyList<int> Affected => Period.Status switch
    {
        IncidentStatus.Ongoing when Returned.Count == 0 => Members,
        IncidentStatus.Ongoing => [.. Members.Except(Returned)],
        _ => [],
    };

    /// <summary>Whether it is no fault.</summary>
    public bool IsHarmless => Kind is FaultKind.StrayTraffic or FaultKind.PlannedFailover or FaultKind.SingleInstance;

    /// <summary>Whether the others refuse its member, for its key, its id or its data center.</summary>
    internal bool IsRejection => Kind is FaultKind.KeyMismatch or FaultKind.Rejected;

    /// <summary>Whether it may be planned. A shutdown that costs service has other advice.</summary>
    internal bool MayBePlanned => Advice is StoppedProcesses.ShutdownAdvice or Removals.RetirementAdvice;

    /// <summary>Share of the reported problems that the cause explains; 0 to 1.</summary>
    public double Share { get; init; }

    /// <summary>Estimated share of lost packets; 0 if the cause is not packet loss.</summary>
    public double Loss { get; init; }

    /// <summary>Observations that speak for the cause.</summary>
    public IReadOnlyList<LogEvidence> For { get; init; } = [];

    /// <summary>Observations that speak against the cause, or that are missing.</summary>
    public IReadOnlyList<LogEvidence> Against { get; init; } = [];

    /// <summary>For processes that ended: when each was first missed, and when it was started again.</summary>
    internal IReadOnlyList<(int Member, TimeSpan From, TimeSpan? Restart)> Downtimes { get; init; } = [];

    /// <summary>Other faults that can cause the same figures, and that no line rules out.</summary>
    internal IReadOnlyList<FaultKind> Rivals { get; init; } = [];

    /// <summary>Whether lines state the cause, so that it does not rest on the figures.</summary>
    internal bool IsStated { get; init; }

    /// <summary>Whether it is the timeout of a replication between two nodes that nobody misses.</summary>
    internal bool IsStalledReplication { get; init; }

    /// <summary>For a partition: which side has most servers, or else most members.</summary>
    internal PartitionSide Majority { get; init; }

    /// <summary>For a partition whose members are not back: the first sign of a repair; null if none.</summary>
    internal TimeSpan? RepairedAt { get; init; }

    /// <summary>For a partition: whether its one member was cut off from all others.</summary>
    internal bool IsAlone { get; init; }

    /// <summary>For a partition into two sides: the members that its title puts on the larger one.</summary>
    internal IReadOnlyList<int> LargerSide { get; init; } = [];

    /// <summary>For a partition: the members whose side no line tells.</summary>
    internal IReadOnlyList<int> Unplaced { get; init; } = [];

    /// <summary>Whether its members are those of all sides of a partition, and not those of one.</summary>
    internal bool HasManySides { get; init; }

    /// <summary>Whether a replay would show another fault: its partition has two sides, and cuts both ways.</summary>
    internal bool HasNoReplay { get; init; }

    /// <summary>The problems that it explains.</summary>
    internal IReadOnlyList<LogEvent> Problems { get; init; } = [];

    /// <summary>The outages that it explains.</summary>
    internal IReadOnlyList<LogOutage> Outages { get; init; } = [];

    /// <summary>Returns whether it has no cause, while a later cause tells why its member is missing now.</summary>
    internal bool IsOvertakenBy(IEnumerable<LikelyCause> causes) =>
        this is { Kind: FaultKind.Unknown, Members: [var member] }
        && causes.Any(cause => cause.Affected.Contains(member) && cause.Period.From > Period.From);
}

/// <summary>A side of a partition.</summary>
internal enum PartitionSide
{
    /// <summary>The members that the cause does not name.</summary>
    Other,

    /// <summary>The members of the cause.</summary>
    Named,

    /// <summary>Neither side has a majority.</summary>
    Neither,

    /// <summary>Each side has a majority of the primaries that it knows.</summary>
    Both,

    /// <summary>The members without a known side or a log can give either one the majority.</summary>
    Unknown,
}

/// <summary>What the logs tell about an incident at their end.</summary>
public enum IncidentStatus
{
    /// <summary>It is still going on.</summary>
    Ongoing,

    /// <summary>The logs show its end.</summary>
    Over,

    /// <summary>The logs show neither.</summary>
    Unknown,
}

/// <summary>The time of an incident.</summary>
/// <param name="From">Time of its first sign, since the start of year 1.</param>
/// <param name="Until">Time of its end; null if the logs show none. See <see cref="Status"/>.</param>
public readonly record struct IncidentPeriod(TimeSpan From, TimeSpan? Until)
{
    /// <summary>Time of its end, never before its start; null if the logs show none.</summary>
    public TimeSpan? Until { get => NotBeforeStart(field); init; } = Until;

    /// <summary>What <see cref="From"/> tells about the real start.</summary>
    public TimeBasis Basis { get; init; }

    /// <summary>The start with its basis.</summary>
    public StatedTime Start => new(From, Basis);

    /// <summary>Whether the fault can have ended long before <see cref="Until"/>, when members met again.</summary>
    public bool MayEndEarlier { get; init; }

    /// <summary>Whether its member is back at <see cref="Until"/>, but nodes still flag it as failed.</summary>
    public bool IsFlagHeld { get; init; }

    /// <summary>Time of its last sign, if the logs show neither its end nor that it lasts; otherwise null.</summary>
    public TimeSpan? LastSeen { get => Until is null ? NotBeforeStart(field) : null; init; }

    /// <summary>Whether it lasts at the end of the logs.</summary>
    public IncidentStatus Status => (Until, LastSeen) switch
    {
        _ when IsFlagHeld => IncidentStatus.Ongoing,
        (not null, _) => IncidentStatus.Over,
        (_, not null) => IncidentStatus.Unknown,
        _ => IncidentStatus.Ongoing,
    };

    private string Bound => MayEndEarlier ? " at the latest" : "";

    /// <summary>Returns a time as in ISO 8601, without a date if its line had no year.</summary>
    public static string Write(TimeSpan time) => new TimeFormat(LogTime.HasYear(time)).Write(time).Replace(' ', 'T');

    /// <summary>Returns the period, with dates only if it spans several days. An answer uses its own format.</summary>
    public override string ToString() => Describe(new TimeFormat((Until ?? LastSeen ?? From).Days != From.Days));

    /// <summary>Returns the period as text, such as "16:23:45 to 16:24:24, now over".</summary>
    internal string Describe(TimeFormat times)
    {
        var start = Start.Write(times);
        return Until switch
        {
            null when LastSeen is { } last => $"{start}, last seen at {times.Write(last)}, not known to be over",
            null => $"{start}, still going on",
            { } end when IsFlagHeld => $"{start}, back by {times.Write(end)}, but still flagged as failed",
            { } end when times.Write(end) != times.Write(From) || Basis == TimeBasis.Open =>
                $"{Start.Until(end, times)}{Bound}, now over",
            _ when Basis == TimeBasis.Exact => $"at {times.Write(From)}",
            _ => $"{start}, now over",
        };
    }

    // The first sign of an incident is a sign of it too.
    private TimeSpan? NotBeforeStart(TimeSpan? time) => time < From ? From : time;
}

/// <summary>An observation in the logs.</summary>
/// <param name="Text">The observation as a sentence.</param>
/// <param name="Lines">Examples of lines that show it; may be empty.</param>
public sealed record LogEvidence(string Text, IReadOnlyList<string> Lines);
