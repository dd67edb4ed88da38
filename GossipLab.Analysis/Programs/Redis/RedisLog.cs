using System.Buffers;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Membership;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>The lines of Redis 7 and 8 and of Valkey, at the default log level.</summary>
internal static class RedisLog
{
    private const string BeforeAge = "RDB age ";
    private const int IdLetters = 40;
    private const int MaxProcessDigits = 10;
    private const int MaxDigitsInContainer = 2;

    private static readonly SearchValues<char> Hex = SearchValues.Create("0123456789abcdef");

    // Valkey writes "primary" where Redis writes "master".
    private static readonly string[] Primary = ["master", "primary"];

    private static readonly string[] SnapshotErrors =
    [
        "Short read or OOM loading DB", "Wrong RDB checksum", "Wrong signature trying to load DB",
        "Internal error in RDB reading", "Fatal error loading the DB",
    ];

    private static readonly string[] AppendFileErrors =
        ["reading the append only file", "Error reading the RDB base file", "Reading the manifest file, at line"];

    private const string LowMemoryLimit = "is smaller than the current memory usage";
    private const string UnreadableState = "corrupted cluster config file";

    private static readonly SearchValues<string> ServerRoles =
        SearchValues.Create([":M ", ":S "], StringComparison.Ordinal);

    private static readonly SearchValues<string> OfServerInSyslog = SearchValues.Create(
        ["]: Cluster state changed", "]: FAIL message", "]: Clear FAIL", "]: Marking node"], StringComparison.Ordinal);

    private static readonly string[] Crashes = [" crashed by signal: ", "=== ASSERTION FAILED", "# Guru Meditation: "];

    // The first and the last line of a crash report stand for these.
    private static readonly PhraseSearch CrashDetails = new(
    [
        "# Accessing address: ", "# Killed by PID: ", "# Crashed running the instruction", "# (0000",
        "# Bio worker thread #", "# dump of function",
    ]);

    // A failover or a restart has some of these.
    private static readonly string[] Passing =
    [
        "Failed to read response", "did not respond to command during SYNC", "Failover auth denied",
        "Cluster is currently down", "replication handshake", "Needed quorum", "Waiting for votes",
    ];

    // Lines with the level "warning" that every cluster writes. Redis 7.0 gives that level to most lines.
    private static readonly PhraseSearch Routine = new(
    [
        "WARNING", "just started", "Configuration loaded", "Server initialized", "configEpoch set to", "open files",
        "IP address for this node", "Start of election", "Starting a failover", "replication ID", "Diskless rdb",
        "manual failover", "ready to exit", "maxclients", "Waiting the delay", "Connection with replica",
        "Cluster state changed", .. Passing,
    ]);

    public static LogVocabulary Format { get; } = new()
    {
        IsWarning = IsWarning,
        IsOwnLine = line => RoleOf(line) is not null,
        PassingWarnings = Passing,
        DamagedMembersMarks = ["corrupted cluster config file"],
        InUseMarks = ["Failed listening on port", "Address already in use", "is already used by a different"],
        ReadMember = ReadMember,
        ReadProcess = ReadProcess,
        ToText = ValkeyLogFormats.ToText,
        Programs =
        [
            new("Redis or Valkey", MembershipOptions.Lan,
            [
                "Cluster state changed", "as failing (quorum", "FAIL message received", "Clear FAIL state",
                "configuration found, I'm", "configuration loaded, I'm", "Failover election won",
                "Currently unable to failover", "corrupted cluster config file", " possibly failing",
            ])
            {
                ReportsProbes = false,
                IsTunable = false,
                FailedWord = "flagged as failed",
                UnknownNode = "Redis writes its id only when it starts: add the logs of all nodes, or put the first 8 "
                    + "letters of the id into the name of that node's file. "
                    + "CLUSTER NODES lists the address of each id.",
                UnseenRemoval = "A node that was removed with CLUSTER FORGET after its failure still counts as failed "
                    + "here. CLUSTER NODES shows whether it is listed.",
                UnflaggedOldId = "If it was a member before, the others can keep its old id as \"noaddr\" without ever "
                    + "flagging it. Then no replica takes over, and the slots of a primary stay down while "
                    + "cluster_state is ok. Check with gossiplab watch or CLUSTER NODES. If the old id has slots, "
                    + "stop the new node, so that nothing copies it, and run "
                    + "CLUSTER FAILOVER FORCE on its replica. Then run CLUSTER FORGET with the old id on every node, "
                    + "and add the node with CLUSTER MEET and CLUSTER REPLICATE.",
                IsOfReplica = line => RoleOf(line) is { } role ? role == 'S' : null,
                IsReturnOfReplica = line => line.Contains("replica is reachable again", StringComparison.Ordinal),
                EpochOfVote = ReadEpochOfVote,
                IsDemotion = line => line.Contains("Reconfiguring myself as a replica", StringComparison.Ordinal),
                SnapshotAge = ReadAge,
                IsPartialResync = line => line.Contains("Partial Resynchronization", StringComparison.Ordinal),
                Advice = Advice,
            },
            new("Redis or Valkey without a cluster", MembershipOptions.Lan, [" is starting oO0O", "REPLICA sync"])
            {
                HasCluster = false,
                ReportsProbes = false,
                IsTunable = false,
                Advice = Advice,
            },
        ],
        Phrases =
        [
            OfAuthor(" is starting oO0O", LogEventKind.Started),
            OfAuthor("User requested shutdown", LogEventKind.Stopped),
            OfAuthor("Errors trying to shut down the server", LogEventKind.ShutdownAborted),
            OfAuthor("but errors trying to shut down the server", LogEventKind.ShutdownAborted),
            OfAuthor("Shutdown manually aborted", LogEventKind.ShutdownAborted),
            OfAuthor("Background saving error", LogEventKind.SaveFailed),
            OfAuthor("Background saving terminated by signal 9", LogEventKind.SaveFailed),
            OfAuthor("Write error while saving DB to the disk", LogEventKind.SaveFailed),
            OfAuthor("Error writing to the AOF file", LogEventKind.AppendFailed),
            OfAuthor("Short write while writing to the AOF file", LogEventKind.AppendFailed),
            OfAuthor("AOF write error looks solved", LogEventKind.AppendRecovered),
            OfAuthor("DB saved on disk", LogEventKind.Saved),
            OfAuthor(" is now ready to exit", LogEventKind.Exited),
            .. Crashes.Select(text => OfAuthor(text, LogEventKind.Crashed) with
            {
                Read = ReadCrash,
                Condition = reason => !reason.Contains(UnreadableState, StringComparison.Ordinal),
            }),
            OfAuthor(" BUG REPORT END. ", LogEventKind.CrashReportEnded),
            OfAuthor("Fatal: can't update cluster config file", LogEventKind.WriteFailed),
            OfAuthor(" when the AOF fsync policy is 'always'", LogEventKind.WriteFailed),
            OfAuthor("Slow script detected: ", LogEventKind.SlowScript),
            OfAuthor("script killed by user", LogEventKind.ScriptKilled),
            OfAuthor("Could not create server TCP listening socket", LogEventKind.BindFailed),
            OfAuthor("Failed listening on port", LogEventKind.StartFailed),
            OfAuthor(" in order to acquire a lock: ", LogEventKind.StartFailed),
            OfAuthor(UnreadableState, LogEventKind.StartFailed),
            OfAuthor("is already used by a different", LogEventKind.StartFailed),
            OfAuthor("Unresolved Configuration(s) Detected", LogEventKind.StartFailed),
            OfAuthor("FATAL CONFIG FILE ERROR", LogEventKind.ConfigurationRejected),
            OfAuthor("configuration found, I'm ", LogEventKind.Identified) with { Read = ReadOwnId },
            OfAuthor("Node hard reset, now I'm ", LogEventKind.Identified) with { Read = ReadOwnId },
            OfAuthor("configuration loaded, I'm ", LogEventKind.Resumed) with { Read = ReadOwnId },
            OfId(" as failing (quorum", LogEventKind.DeclaredFailed) with { IsOnce = true },
            OfId("FAIL message received from", LogEventKind.Failed) with { IsOnce = true },
            OfId("Clear FAIL state for node", LogEventKind.Joined) with { IsOnce = true },
            OfId("Failover auth granted to", LogEventKind.Mentioned),
            OfAuthor(") > reqEpoch (", LogEventKind.VoteDenied),
            OfAuthor(") > reqConfigEpoch (", LogEventKind.VoteDenied),
            .. Primary.Select(word => OfAuthor($"I don't know its {word}", LogEventKind.VoteDenied) with
            {
                Read = (message, _, _) => message with { Number = DeniedVotes.PrimaryUnknown },
            }),
            OfId("myself as a replica of", LogEventKind.Mentioned),
            new(" is now a replica of node ", LogEventKind.RoleLearned)
            {
                Read = (message, before, _) => ReadId(message, before, after: []),
            },
            OfId(" possibly failing", LogEventKind.PossiblyFailing),
            OfId("mismatching sender ID. About node", LogEventKind.Mentioned),
            new("Address updated for node", LogEventKind.AddressChanged) { Read = ReadNewAddress },
            OfAuthor("IP address for this node updated to ", LogEventKind.OwnHost) with { Read = ReadAddress },
            OfAuthor("Cluster state changed: fail", LogEventKind.Unavailable) with { IsOnce = true },
            OfAuthor("Cluster state changed: ok", LogEventKind.Available) with { IsOnce = true },
            OfAuthor("there is no inbound link for it", LogEventKind.NoInboundLink),
            OfAuthor("I am part of a minority partition", LogEventKind.InMinority),
            OfAuthor("At least one hash slot is not served", LogEventKind.SlotsUnserved),
            OfAuthor("Mismatch in topology information for sender node ", LogEventKind.SlotsDiffer) with
            {
                Read = (message, before, after) => ReadAddress(message, before, after[(after.IndexOf('(') + 1)..]),
            },
            OfAuthor("I have keys for unassigned slot", LogEventKind.SlotClaimed),
            OfAuthor("Deleting keys in dirty slot", LogEventKind.SlotEmptied),
            OfAuthor("slots are now owned by target node", LogEventKind.SlotExported),
            OfAuthor("via CLUSTER RESET", LogEventKind.Reset),
            OfAuthor("Cluster reset (user request", LogEventKind.Reset) with { Read = ReadOwnHost },
            OfAuthor("Forced failover user request", LogEventKind.FailoverRequested) with { IsForced = true },
            .. Primary.Select(word =>
                OfAuthor($"Taking over the {word} (user request", LogEventKind.Promoted) with { IsForced = true }),
            OfAuthor("failover user request accepted", LogEventKind.FailoverRequested),
            OfAuthor("failover primary request accepted", LogEventKind.FailoverRequested),
            OfAuthor("Manual failover timed out", LogEventKind.FailoverTimedOut),
            OfAuthor("Waiting for replicas before shutting down", LogEventKind.ReplicasAwaited),
            OfAuthor("Lagging replica ", LogEventKind.ReplicaLagging) with { Read = ReadLag },
            OfAuthor("Perform auto failover to replica ", LogEventKind.HandedOver),
            OfAuthor("replicas are in sync when shutting down", LogEventKind.ReplicasCompared),
            OfAuthor("removed all 0 slot(s) it used to own", LogEventKind.ReplicaAssigned),
            new("Cluster forget ", LogEventKind.Forgotten) { Read = ReadForgotten },
            OfAuthor("Failover election won", LogEventKind.Promoted),
            OfAuthor("unable to failover: Disconnected from", LogEventKind.TooOldToTakeOver),
            OfAuthor("unable to failover: Failover attempt expired", LogEventKind.ElectionLost),
            OfAuthor("Migrating to orphaned", LogEventKind.CopyNeeded),
            OfAuthor("not possible (no cached primary", LogEventKind.CopyNeeded),
            OfAuthor("Starting a failover election", LogEventKind.VotesAwaited),
            OfAuthor("unable to failover: Waiting for votes", LogEventKind.VotesAwaited),
            .. Primary.Select(word => OfAuthor($"Connection with {word} lost", LogEventKind.PrimaryLost)),
            .. Primary.Select(word =>
                OfAuthor($"connecting to {word} ", LogEventKind.Following) with { Read = ReadPrimary }),
            .. Primary.Select(word => OfAuthor($"Timeout connecting to the {word}", LogEventKind.PrimaryUnreachable)),
            .. Primary.Select(word => OfAuthor($"Unable to AUTH to {word}", LogEventKind.ReplicationRefused)),
            OfAuthor("aborted replication with an error: NOAUTH", LogEventKind.ReplicationRefused),
            OfAuthor("aborted replication with an error: NOPERM", LogEventKind.CopyFailed),
            OfAuthor("short write writing to the DB dump file", LogEventKind.CopyFailed),
            OfAuthor(" replied to PING, replication can", LogEventKind.PrimaryReplied),
            .. Primary.Select(word => OfAuthor($"Error reply to PING from {word}: '-BUSY", LogEventKind.PrimaryBusy)),
            .. Primary.Select(word =>
                OfAuthor($"Error reply to PING from {word}: '-DENIED", LogEventKind.PrimaryProtected)),
            OfAuthor("Error reply to PING from ", LogEventKind.PrimaryReplied),
            OfAuthor("for SYNC: Connection refused", LogEventKind.PrimaryRefused),
            OfAuthor("for SYNC: No route to host", LogEventKind.PrimaryUnreachable),
            OfAuthor("for SYNC: Connection timed out", LogEventKind.PrimaryUnreachable),
            OfAuthor("for SYNC: error:", LogEventKind.TlsFailed),
            OfAuthor("Connection with replica ", LogEventKind.ReplicaLost) with
            {
                Read = ReadReplicaLost,

                // A client that fetches a snapshot, such as redis-cli --rdb, announces no port.
                Condition = rest => !rest.Contains("<unknown-replica-port>", StringComparison.Ordinal),
            },
            OfAuthor(" flags=S", LogEventKind.ReplicaBufferFull) with
            {
                Condition = rest => rest.Contains("overcoming of output buffer limits", StringComparison.Ordinal),
            },
            OfAuthor("Disconnecting timedout replica", LogEventKind.ReplicationDropped),
            OfAuthor(" timeout: no data nor PING received", LogEventKind.ReplicationDropped),
            OfAuthor(" asks for synchronization", LogEventKind.ReplicaConnected) with { Read = ReadAddressBefore },
            OfAuthor("Delay next BGSAVE for diskless SYNC", LogEventKind.CopyDelayed),
            OfAuthor("Synchronization with replica ", LogEventKind.CopySent),
            OfAuthor("Synchronization with slave ", LogEventKind.CopySent),
            OfAuthor("Trying a partial resynchronization", LogEventKind.ReplicationResumed) with { Read = ReadOffset },
            OfAuthor("Requested offset for second ID was ", LogEventKind.ReplicaAhead) with { Read = ReadLead },
            OfAuthor("sync: Finished with success", LogEventKind.Synchronized),
            OfAuthor("accepted a Partial Resynchronization", LogEventKind.Synchronized),
            OfAuthor("Loading RDB produced by", LogEventKind.Loading),
            OfAuthor(BeforeAge, LogEventKind.Loading),
            OfAuthor("Done loading RDB, keys loaded: 0,", LogEventKind.LoadedNothing),
            OfAuthor("Done loading RDB, keys loaded: ", LogEventKind.LoadedKeys),
            OfAuthor("Running mode=standalone", LogEventKind.Standalone),
            OfAuthor("Running mode=cluster, port=", LogEventKind.OwnPort) with { Read = ReadPort },
            OfAuthor("DB loaded from disk", LogEventKind.SnapshotLoaded),
            OfAuthor("short read while loading the AOF file", LogEventKind.AppendFileTruncated),
            OfAuthor("DB loaded from append only file", LogEventKind.AppendFileLoaded),
            OfAuthor("Creating AOF base file ", LogEventKind.AppendFileCreated),
            OfAuthor("Calling fsync() on the AOF file", LogEventKind.AppendFileWritten),
            OfAuthor("AOF rewrite finished successfully", LogEventKind.AppendFileWritten),
            OfAuthor("Can't handle RDB format version", LogEventKind.SnapshotFormatUnknown),
            .. SnapshotErrors.Select(text => OfAuthor(text, LogEventKind.SnapshotUnreadable)),
            .. AppendFileErrors.Select(text => OfAuthor(text, LogEventKind.AppendFileUnreadable)),
        ],
        Messages = RedisMessageNotes.All,
    };

    private static Dictionary<FaultKind, string> Advice => new()
    {
        [FaultKind.Partition] = "Check the network and the firewalls between the sides, also for the port of the "
            + "cluster bus: by default the client port plus 10000. If a replica took over, the last writes to the old "
            + "primary can be lost.",
        [FaultKind.FrozenProcess] = "Look for a slow command (SLOWLOG GET), a slow fork (latest_fork_usec), swapping "
            + "or a paused machine. To survive such pauses, raise cluster-node-timeout; \"Tune\" finds the value for "
            + "your redis.conf. A primary that was replaced meanwhile loses the writes that it takes as it wakes up.",
        [FaultKind.StoppedOrHung] = "Look whether the process still exists. If it answers PING, check the way to its "
            + "port of the cluster bus. If it is silent, it hangs or its machine stands still, and a kill loses the "
            + "keys that it has only in memory. If it is gone, look at its exit code, and for a kill when memory ran "
            + "out.",
        [FaultKind.Shutdown] =
            "Redis tells nobody of a shutdown. Before you stop a primary, run CLUSTER FAILOVER on its replica.",
        [FaultKind.CrashLoop] = "Find out why the process ends, for example at a memory limit. If it is a primary, "
            + "delay its restart until a replica has taken over. That can take twice cluster-node-timeout, and some "
            + "seconds more. Without appendonly it can return empty, which makes its replicas drop their data.",
        [FaultKind.WrongAddress] = "Check cluster-announce-ip, cluster-announce-port and cluster-announce-bus-port of "
            + "that node. All nodes and clients must reach them.",
        [FaultKind.OldAddresses] = "The addresses in nodes.conf are out of date. CLUSTER NODES on a node that "
            + "restarted shows whom it misses. Run CLUSTER MEET there with the new address of each of those, and "
            + "once the other way: a node learns its own new address only when it is met. Then check "
            + "master_link_status on each replica.",
        [FaultKind.FailoverBlocked] = "If the primary hangs or runs behind a cut, bring it back: it can have the only "
            + "copy of the last writes. Also start it if it has its append-only file, and appendonly in its "
            + "configuration file.\nOtherwise it has only its last snapshot. Find out whether that or the replica is "
            + $"newer, since the other will be dropped. {ShardRepairs.NewerCopy}\nIf the snapshot is newer, start the "
            + "primary. Otherwise run CLUSTER FAILOVER FORCE on the replica. That needs the votes of most primaries: "
            + "if it cannot get them, use TAKEOVER. What it has not replicated is lost.",
        [FaultKind.ReplicationBroken] = "Set masterauth (and masteruser) of the replica to what its primary requires. "
            + "Until then it gets no data, so a failover either does not come, or loses writes. Compare INFO keyspace "
            + "on both before: the replica then drops its keys, also if its primary has restarted with fewer.",
        [FaultKind.PlannedFailover] =
            "If nobody of you ran CLUSTER FAILOVER, or a shutdown with a failover, look for an operator or a "
            + "maintenance job that does.",
    };

    private static LogPhrase OfId(string text, LogEventKind kind) => new(text, kind) { Read = ReadId };

    // "Failover auth granted to <id> for epoch 8". A long line is kept without its end.
    private static string? ReadEpochOfVote(string line) =>
        line.Contains("Failover auth granted", StringComparison.Ordinal)
            ? line.Split(" for epoch ").ElementAtOrDefault(1) ?? "" : null;

    // "12:00:00.000 # text". Valkey can write the time in other forms.
    private static bool IsWarning(ReadOnlySpan<char> line) => line.IndexOf(" # ") is >= 7 and var mark
        && char.IsAsciiDigit(line[mark - 1]) && RoleOf(line[..mark]) is not null && !line[(mark + 2)..].IsWhiteSpace()
        && (!Routine.IsIn(line[mark..]) || line.Contains(LowMemoryLimit, StringComparison.Ordinal))
        && !CrashDetails.IsIn(line[mark..]);

    // "1234:M 02 Jan", also after the prefix of a collector.
    private static char? RoleOf(ReadOnlySpan<char> line)
    {
        while (line.IndexOf(':') is >= 0 and var colon)
        {
            if (colon > 0 && line[(colon - 1)..] is [>= '0' and <= '9', ':', 'M' or 'S' or 'C', ' ', ..])
            {
                return line[colon + 1];
            }

            line = line[(colon + 1)..];
        }

        return null;
    }

    private static LogMessage ReadPort(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Address = after.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? after[..end] : after };

    // "RDB age 19 seconds", counted from the start of the save.
    private static TimeSpan? ReadAge(string line) =>
        line.Split(BeforeAge) is [_, var rest] && int.TryParse(rest.Split(' ')[0], out var seconds)
            ? TimeSpan.FromSeconds(seconds) : null;

    // A child that saves the data writes the same report.
    private static LogMessage ReadCrash(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        RoleOf(before) == 'C' ? message with { Kind = LogEventKind.ChildCrashed } : message;

    // "1234:M 02 Jan": the id of the process, and M for a primary or S for a replica. Children write C.
    // Only in containers do several nodes have the same id, so only there does the role help to tell them apart.
    private static ReadOnlySpan<char> ReadProcess(ReadOnlySpan<char> line)
    {
        // A collector can have written a prefix.
        var end = line.IndexOfAny(ServerRoles);
        if (end < 0)
        {
            return ReadProcessInSyslog(line);
        }

        var start = line[..end].LastIndexOfAnyExceptInRange('0', '9') + 1;
        if (end - start is <= 0 or > MaxProcessDigits || line[..start] is not ([] or [.., ' ']))
        {
            return default;
        }

        return end - start <= MaxDigitsInContainer ? line[start..(end + 2)] : line[start..end];
    }

    // "redis[1234]: text". Only the text tells the server from its children.
    private static ReadOnlySpan<char> ReadProcessInSyslog(ReadOnlySpan<char> line)
    {
        if (!line.Contains("]: ", StringComparison.Ordinal))
        {
            return default; // That search is several times faster, and most lines end here.
        }

        var header = line[..Math.Max(0, line.IndexOfAny(OfServerInSyslog))];
        return header[(header.LastIndexOfAnyExceptInRange('0', '9') + 1)..];
    }

    // "FAIL message received from ID about ID": the subject is the last id. Valkey can add that of its shard.
    private static LogMessage ReadId(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var ofNode = after.IndexOf(" in shard ") is >= 0 and var shard ? after[..shard] : after;
        var text = LastIdOf(ofNode).IsEmpty ? before : ofNode;
        var id = LastIdOf(text);
        return message with { Subject = id, Label = id.IsEmpty ? default : LabelAfter(text, id) };
    }

    // The parentheses after this id describe the client.
    private static LogMessage ReadForgotten(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        ReadOwnHost(message, before, after) with
        {
            Subject = LastIdOf(after.IndexOf(' ') is >= 0 and var end ? after[..end] : after),
        };

    // Valkey describes the connection of a request. After a rotation, no other line may have its own address.
    private static LogMessage ReadOwnHost(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        const string Field = " laddr=";
        return after.IndexOf(Field) is >= 0 and var place
            ? message with { OwnAddress = LogAddress.At(after[(place + Field.Length)..]) } : message;
    }

    // "ID (label)": Valkey writes the address of the node there, and both write its name if it has one.
    private static ReadOnlySpan<char> LabelAfter(ReadOnlySpan<char> text, ReadOnlySpan<char> id)
    {
        var rest = text[text.LastIndexOf(id)..].TrimStart("0123456789abcdef");
        return rest.StartsWith(" (") && rest.IndexOf(')') is > 0 and var end ? rest[2..end] : default;
    }

    private static LogMessage ReadOwnId(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { OwnName = LastIdOf(after) };

    private static LogMessage ReadNewAddress(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Subject = LastIdOf(after), Address = EndpointAt(after[(after.LastIndexOf(' ') + 1)..]) };

    private static LogMessage ReadPrimary(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Address = EndpointAt(after) };

    // A replica writes its primary as fd00::1:6379, where all other nodes write [fd00::1]:6379.
    private static ReadOnlySpan<char> EndpointAt(ReadOnlySpan<char> text)
    {
        var address = LogAddress.At(text);
        var port = address.LastIndexOf(':');
        return address is ['[', ..] || address.Count(':') < 2 ? address : $"[{address[..port]}]{address[port..]}";
    }

    private static LogMessage ReadAddress(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Address = LogAddress.At(after) };

    private static LogMessage ReadLag(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Address = LogAddress.At(after), Number = RedisOffsets.LagsByChanges(after) ? (byte)1 : null };

    private static LogMessage ReadAddressBefore(
        LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Address = before[(before.LastIndexOf(' ') + 1)..] };

    // The second connection of a full synchronization ends each time.
    private static LogMessage ReadReplicaLost(
        LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        if (after.StartsWith("(rdbchannel)"))
        {
            return message with { Kind = LogEventKind.ReplicaConnected };
        }

        var address = LogAddress.At(after);
        return address.Contains(':') ? message with { Address = address } : message;
    }

    private static LogMessage ReadLead(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        RedisOffsets.DifferByChanges(after) ? message : message with { Kind = LogEventKind.ReplicaMayBeAhead };

    // A node that has neither got nor made any change asks for the offset 1.
    private static LogMessage ReadOffset(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        after.Contains(":1)", StringComparison.Ordinal)
            ? message with { Kind = LogEventKind.ReplicationBegun } : message;

    private static ReadOnlySpan<char> LastIdOf(ReadOnlySpan<char> text)
    {
        for (var end = text.LastIndexOfAny(Hex) + 1; end >= IdLetters; end = text.LastIndexOfAny(Hex) + 1)
        {
            var start = text[..end].LastIndexOfAnyExcept(Hex) + 1;
            if (end - start == IdLetters)
            {
                return text.Slice(start, LogName.NodeIdLength);
            }

            text = text[..start];
        }

        return default;
    }

    // A line of CLUSTER NODES: id, ip:port@bus,host, flags, and at least five more words.
    private static MemberListRow? ReadMember(string[] words)
    {
        if (words is not [{ Length: IdLetters } id, var place, var flags, _, _, _, _, _, ..]
            || id.AsSpan().ContainsAnyExcept(Hex))
        {
            return null;
        }

        var address = place.StartsWith(":0", StringComparison.Ordinal) ? "" : place.Split('@')[0];
        var trouble = flags.Split(',').FirstOrDefault(flag => flag is "fail" or "fail?" or "noaddr");
        return new MemberListRow(id[..LogName.NodeIdLength], address, trouble)
        {
            HostName = place.Split(',').ElementAtOrDefault(1) ?? "",
        };
    }
}
