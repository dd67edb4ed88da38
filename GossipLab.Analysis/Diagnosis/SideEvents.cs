namespace GossipLab.Analysis.Diagnosis;

/// <summary>The lines that are not about the membership, which the rules that read all events must not see.</summary>
/// <param name="events">The lines, in the order of time.</param>
internal sealed class SideEvents(IEnumerable<LogEvent> events)
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private static readonly HashSet<LogEventKind> Kinds =
    [
        LogEventKind.AppendFailed, LogEventKind.AppendFileLoaded, LogEventKind.AppendRecovered,
        LogEventKind.ConfigurationRejected, LogEventKind.ElectedAlone, LogEventKind.FailoverTimedOut,
        LogEventKind.Forgotten, LogEventKind.LeaderElected, LogEventKind.LeaderKnown, LogEventKind.LeaderMissing,
        LogEventKind.LeadershipAcquired, LogEventKind.LeadershipLost, LogEventKind.Loading, LogEventKind.NameTaken,
        LogEventKind.NoInboundLink, LogEventKind.NonVoterAdded, LogEventKind.OutOfFiles, LogEventKind.OwnHost,
        LogEventKind.Panic, LogEventKind.PeerRemoved, LogEventKind.PeersRecovered, LogEventKind.PrimaryReplied,
        LogEventKind.RaftExcluded, LogEventKind.RaftReached, LogEventKind.RaftRefused, LogEventKind.RaftStalled,
        LogEventKind.RaftTimeout, LogEventKind.Reaped, LogEventKind.Registered, LogEventKind.Rejoining,
        LogEventKind.ReplicaBufferFull, LogEventKind.ReplicaLagging, LogEventKind.ReplicationDropped,
        LogEventKind.RequestRefused, LogEventKind.RequestStalled, LogEventKind.RequestTimeout, LogEventKind.SaveFailed,
        LogEventKind.Saved, LogEventKind.ServerFound, LogEventKind.ServerMissing, LogEventKind.ServerRemoved,
        LogEventKind.ShutdownAborted, LogEventKind.SlotsUnserved, LogEventKind.SnapshotLoaded, LogEventKind.Standalone,
        LogEventKind.StoreFailed, LogEventKind.TlsFailed, LogEventKind.Updated, LogEventKind.VoterAdded,
        LogEventKind.VoterRemoved, LogEventKind.VotesAwaited, LogEventKind.NameRefused, LogEventKind.CopyNeeded,
        LogEventKind.ReachedItself, LogEventKind.PrimaryBusy, LogEventKind.AppendFileCreated,
        LogEventKind.LeaveTimedOut, LogEventKind.ReplicaAhead, LogEventKind.AppendFileWritten,
        LogEventKind.SnapshotRestored, LogEventKind.Bootstrapped, LogEventKind.FirstEntries,
        LogEventKind.EntriesDropped, LogEventKind.AppendFileTruncated, LogEventKind.VoteRejected,
        LogEventKind.ReplicasCompared, LogEventKind.SnapshotInstalled, LogEventKind.ReplicaAssigned,
        LogEventKind.ReplicaMayBeAhead, LogEventKind.CopyDelayed, LogEventKind.CopySent, LogEventKind.FollowerEmpty,
        LogEventKind.HandedOver, LogEventKind.Pruned, LogEventKind.ReplicasAwaited, LogEventKind.SlotClaimed,
        LogEventKind.BindFailed, LogEventKind.NameLost, LogEventKind.PrimaryProtected, LogEventKind.KeyIgnored,
        LogEventKind.SlotEmptied, LogEventKind.SlotExported, LogEventKind.SnapshotFormatUnknown,
        LogEventKind.VoteDenied, LogEventKind.RaftProhibited, LogEventKind.BootstrapFailed,
        LogEventKind.SlotsDiffer, LogEventKind.AgentDenied, LogEventKind.CopyFailed, LogEventKind.OwnPort,
    ];

    private readonly Dictionary<LogEventKind, LogEvent[]> _byKind =
        events.GroupBy(found => found.Kind).ToDictionary(same => same.Key, same => same.ToArray());

    /// <summary>Returns the log with these lines taken out of its events.</summary>
    public static ClusterLog SetApart(ClusterLog log)
    {
        LogEvent[] side = [.. log.Events.Where(found => Kinds.Contains(found.Kind))];
        return side.Length == 0 ? log : log with
        {
            Side = new SideEvents(side.Where(found => !IsFailedBootstrap(found))),
            Elections = OfAny(LogEventKind.LeaderElected, LogEventKind.LeadershipAcquired, LogEventKind.LeaderMissing,
                LogEventKind.LeadershipLost),
            ServerSearches = KnownServers.FindSearches(log.Events),
            FailedRequests = Array.FindAll(side, found => FailedRequests.IsSign(found.Kind)),
            Registrations = OfAny(LogEventKind.NameTaken, LogEventKind.Registered),
            PrimaryReplies =
                OfAny(LogEventKind.PrimaryReplied, LogEventKind.PrimaryBusy, LogEventKind.PrimaryProtected),
            Saves = OfAny(LogEventKind.SaveFailed, LogEventKind.Saved),
            DiskLoads = OfAny(LogEventKind.SnapshotLoaded, LogEventKind.AppendFileLoaded),
            VoteChanges = OfAny(LogEventKind.NonVoterAdded, LogEventKind.VoterAdded, LogEventKind.PeerRemoved),
            Events = log.Events.Where(found => !Kinds.Contains(found.Kind)).ToArray(),
        };

        // A server that has had no answer from another tries to form the cluster, also long after it has joined one.
        bool IsFailedBootstrap(LogEvent found) => found.Kind == LogEventKind.Bootstrapped
            && EventIndex.Within(side, found.At, found.At + Moment)
                .Any(next => next.Kind == LogEventKind.BootstrapFailed && next.Author == found.Author);

        LogEvent[] OfAny(params LogEventKind[] kinds) => Array.FindAll(side, found => kinds.Contains(found.Kind));
    }

    /// <summary>Returns the lines of one kind, in the order of time.</summary>
    public LogEvent[] Of(LogEventKind kind) => _byKind.GetValueOrDefault(kind, []);
}
