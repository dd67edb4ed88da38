using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The lines of Consul, apart from those of Serf and memberlist.</summary>
internal static class ConsulLog
{
    private const string Source = "Consul";
    private const bool ActOnIt = false;

    private const string BeforeName = "Member '";
    private const string BeforeServer = "(Addr: tcp/";

    private static readonly string[] WanMarks = ["memberlist.wan", "serf.wan"];

    // Consul 1.7.3 writes these without a time, and ends.
    private static readonly string[] ConfigurationErrors =
    [
        "Error parsing ", "config: ", "data_dir cannot be empty", "encrypt has invalid key", "'bootstrap_expect > 0'",
        "Multiple private IPv4 addresses",
    ];

    public static LogVocabulary Format { get; } = new()
    {
        ReadMember = ReadMember,
        ReadProcess = ReadProcess,
        ToText = ConsulJsonLog.ToText,
        IsOwnLine = line => line.Contains("]  agent", StringComparison.Ordinal)
            || line.Contains("[ERROR] agent", StringComparison.Ordinal),
        SecondPoolMarks = [".wan: ", ".wan\""],
        BeforeOwnPort = [" (LAN: "],
        InUseMarks = ["address already in use"],
        WholeLogMarks = [" from=1 ", " from=2 "], // The first entry lists the servers.
        ForwardedMarks = ["rpc error making call: rpc error"],
        ClientMarks = ["agent.client.", "agent.client:"],
        ServerMarks = ["agent.server."],
        EarlyStartMarks = ["agent.server."],

        // A client has yet to find a server, and a new server has yet to get the log of Raft. Attempts to join are
        // judged by their results.
        RoutineWarnings =
        [
            "No servers available", "failed to get previous log", "rejected, sending older logs",
            "Join cluster failed, will retry", "couldn't join: ",
        ],
        ResultsOfOutages =
        [
            "stream closed", "keepalive ", "session shutdown", "lead thread didn't get", "No cluster leader",
            "leadership lost", "not the leader", "No known Consul servers", "unable to get address for",
            "failed to contact", "rejecting vote request", "newer term", "aborting election", "clearing log suffix",
            "log term mis-match", "Shutdown without a Leave", "Failed to re-join", "failed to make requestVote",
            "join failed",
        ],
        NameRefusals = ["Error while renaming Node ID"],
        RejectedEntryMarks = ["rejected, sending older logs"],
        StoreErrorMarks = ["/raft.db: "],
        DamagedStoreMarks = ["Failed to start Raft: invalid database"],
        TlsErrorMarks = ["remote error: tls: ", "x509: "],
        ClosedConnections = ["stream closed"],
        UnrelatedWarnings =
        [
            "Failed to check for updates", "Check is now critical", "Check is now warning",
            "Check socket connection failed", "Check missed TTL",
        ],
        Programs =
        [
            new("Consul, LAN", ConsulFormat.Instance.DefaultsOf(),
                ["memberlist.lan", "serf.lan", "Consul agent running"]) { Advice = Advice },
            new("Consul, WAN", ConsulFormat.Instance.DefaultsOf(GossipPool.Wan), WanMarks)
            {
                IsSecondPool = true,
                Advice = Advice,
            },
        ],
        Phrases =
        [
            new("' has conflicting node ID", LogEventKind.SameId) { Read = ReadRejected },
            new("' part of wrong datacenter", LogEventKind.OtherDatacenter) { Read = ReadRejected },
            OfAddress("unrecognized RPC byte: ", LogEventKind.HttpRequest),
            OfAuthor("Join cluster completed", LogEventKind.JoinSucceeded),
            OfAuthor("Join LAN completed", LogEventKind.JoinSucceeded),
            OfAuthor("Attempting re-join to previously known node: ", LogEventKind.Rejoining)
                with { Read = ReadFormer },
            OfAuthor("Re-joined to previously known node: ", LogEventKind.Rejoining) with { Read = ReadFormer },
            OfAuthor("keyring doesn't include key provided with -encrypt", LogEventKind.KeyIgnored),
            OfAuthor("agent: Endpoints down", LogEventKind.Exited),
            OfAuthor("Error starting agent", LogEventKind.StartFailed),
            OfAuthor("Error creating agent", LogEventKind.StartFailed),
            .. ConfigurationErrors.Select(text => OfAuthor($"==> {text}", LogEventKind.ConfigurationRejected)),
            OfAddress("failed to appendEntries to", LogEventKind.RaftRefused),
            OfAddress("failed to make requestVote RPC", LogEventKind.RaftRefused),
            OfAddress("pipelining replication", LogEventKind.RaftReached) with { Read = ReadPeer },
            OfAddress("rejecting vote request", LogEventKind.VoteRejected) with { Read = ReadCandidate },
            OfAddress("command=AddNonvoter", LogEventKind.NonVoterAdded) with { Read = ReadAdded },
            OfAddress("command=AddStaging", LogEventKind.VoterAdded) with { Read = ReadAdded },
            OfAddress("command=AddVoter", LogEventKind.VoterAdded) with { Read = ReadAdded },
            OfAuthor("command=RemoveServer", LogEventKind.VoterRemoved) with { Read = ReadVoters },
            OfAddress("Removed Raft peer: peer=", LogEventKind.PeerRemoved) with { Read = ReadPeerAfter },

            // Without the quote, it can be the error of a server that has passed the request on.
            OfAddress("\"rpc error getting client: failed to get conn: dial", LogEventKind.RequestTimeout),
            OfAuthor("rpc error making call: EOF", LogEventKind.RequestStalled),
            OfAddress("rejected, sending older logs", LogEventKind.FollowerEmpty) with
            {
                Condition = rest => rest.TrimEnd().EndsWith(" next=1", StringComparison.Ordinal),
                Read = ReadPeer,
            },
            OfAuthor("lead thread didn't get connection", LogEventKind.RequestStalled),
            OfAuthor("error getting server health", LogEventKind.RequestStalled)
                with { Condition = text => text.Contains("deadline exceeded", StringComparison.Ordinal) },
            OfAddress("Non-TLS connection attempted", LogEventKind.TlsFailed),
            OfAddress("failed to read byte", LogEventKind.TlsFailed),
            OfAddress("RPC failed to server", LogEventKind.TlsFailed),
            OfAuthor("failed to append to logs", LogEventKind.StoreFailed),
            OfAuthor("failed to commit logs", LogEventKind.StoreFailed),
            OfAuthor("not part of stable configuration", LogEventKind.RaftExcluded),
            OfAuthor("Syncing node info failed", LogEventKind.NameTaken)
                with { Condition = text => text.Contains("is reserved by node", StringComparison.Ordinal) },
            new("EnsureRegistration failed", LogEventKind.NameRefused) { Read = ReadReservedName },
            OfAuthor("update blocked by ACLs", LogEventKind.AgentDenied),
            OfAuthor("failed to sync remote state", LogEventKind.AgentDenied) with { Condition = HasUnknownToken },
            OfAuthor("Coordinate update error", LogEventKind.AgentDenied) with { Condition = HasUnknownToken },
            OfAuthor("Synced node info", LogEventKind.Registered),
            OfAuthor("Synced service", LogEventKind.Registered),
            OfAuthor("No cluster leader", LogEventKind.LeaderMissing),
            OfAuthor("failed to contact quorum of nodes", LogEventKind.LeaderMissing),
            OfAuthor("reached, starting election", LogEventKind.LeaderMissing),
            OfAuthor("Election timeout reached", LogEventKind.LeaderMissing),
            OfAuthor("No known Consul servers", LogEventKind.ServerMissing),
            OfAuthor("adding server", LogEventKind.ServerFound) with { Read = ReadServer },
            new("removing server", LogEventKind.ServerRemoved) { Read = ReadRemoved, Condition = NamesServer },
            OfAuthor("New leader elected", LogEventKind.LeaderElected),
            OfAuthor("election won", LogEventKind.ElectedAlone) with { Condition = HasOneVote },
            OfAuthor("failed to leave raft configuration gracefully", LogEventKind.LeaveTimedOut),
            OfAuthor("peers.json file after successful recovery", LogEventKind.PeersRecovered),
            OfAuthor("restored user snapshot", LogEventKind.SnapshotRestored),
            OfAuthor("Installed remote snapshot", LogEventKind.SnapshotInstalled),
            OfAuthor("attempting bootstrap", LogEventKind.Bootstrapped),
            OfAuthor("bootstrap only works on new clusters", LogEventKind.BootstrapFailed),
            OfAuthor("failed to get previous log", LogEventKind.FirstEntries) with { Condition = IsOfFirstTerm },
            OfAuthor("clearing log suffix", LogEventKind.EntriesDropped) with { Read = ReadDropped },
            new("deregistering member", LogEventKind.Reaped)
            {
                Field = "member",
                Condition = text => LogName.FindField(text, "reason") is "reaped",
            },
            OfAuthor("cluster leadership acquired", LogEventKind.LeadershipAcquired),
            OfAuthor("cluster leadership lost", LogEventKind.LeadershipLost),
            OfAuthor("entering follower state", LogEventKind.LeaderKnown) with { Condition = NamesLeader },

            // The greeting has no time, or is missing. Servers, also those of Nomad, begin with Raft.
            OfAuthor("raft: initial configuration: ", LogEventKind.Started) with { Read = ReadIndex },
            OfAuthor("raft: Initial configuration (", LogEventKind.Started),
            OfAuthor("\"initial configuration\"", LogEventKind.Started),
            OfAuthor("started state syncer", LogEventKind.Started) with { IsLateStart = true },
        ],
        Messages = Messages,
    };

    private static Dictionary<FaultKind, string> Advice => new()
    {
        [FaultKind.SecondPool] = "Open port 8302 (ports.serf_wan) between the servers, for TCP and UDP. With a single "
            + "data center you can turn the pool off: ports.serf_wan = -1.",
        [FaultKind.BlockedTcp] = "Open the gossip port for TCP too, in both directions: in firewalls, security groups "
            + "and network policies. At a server, check 8300 and 8302 as well as 8301: a firewall that keeps open "
            + "connections can block them unnoticed until a restart or an election.",
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "Member <member> has conflicting node ID <id>", ActOnIt,
            "Two agents have the same node id, often from a copied data folder or machine image. They reject each "
            + "other. Delete the file node-id in the data folder of one, and restart it.") { HasPriority = true },
        new(Source, "Member <member> part of wrong datacenter <name>", ActOnIt,
            "Two agents have different values of \"datacenter\", and reject each other. Correct the setting, or the "
            + "list of contacts.") { HasPriority = true },
    ];

    private static bool HasOneVote(ReadOnlySpan<char> text) => LogName.FindField(text, "tally") is "1";

    // The first leader of a cluster has one entry before its own: the list of the servers.
    private static bool IsOfFirstTerm(ReadOnlySpan<char> text) =>
        LogName.FindField(text, "previous-index") is "1" && LogName.FindField(text, "last-index") is "0";

    private static bool NamesServer(ReadOnlySpan<char> text) => text.Contains(BeforeServer, StringComparison.Ordinal);

    private static LogMessage ReadReservedName(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var start = after[..Math.Max(0, after.IndexOf(" is reserved by node"))];
        return message with { Subject = start[(start.LastIndexOf(' ') + 1)..] };
    }

    private static LogMessage ReadServer(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        after.IndexOf(BeforeServer) is >= 0 and var at
            ? message with { Address = LogAddress.At(after[(at + BeforeServer.Length)..]) } : message;

    // The address ends the peer: {Voter 06fd4e67-96d1-e6fc-3067-584374ebb95a 10.0.0.2:8300}.
    private static LogMessage ReadPeer(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var peer = after[..Math.Max(0, after.IndexOf('}'))];
        var address = LogAddress.At(peer[(peer.LastIndexOf(' ') + 1)..]);
        return message with { Subject = address, Address = address };
    }

    private static LogMessage ReadCandidate(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var field = LogName.FindField(after, "from") is { Length: > 0 } from
            ? from : LogName.FindField(after, "candidate");
        return message with { Subject = LogAddress.At(field), Address = LogAddress.At(field) };
    }

    private static LogMessage ReadAdded(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var address = LogAddress.At(LogName.FindField(after, "server-addr"));
        return ReadVoters(message, before, after) with { Subject = address, Address = address };
    }

    private static LogMessage ReadVoters(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Number = byte.CreateSaturating(after.Count("Suffrage:Voter")) };

    private static LogMessage ReadDropped(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        long.TryParse(LogName.FindField(after, "from"), out var first)
        && long.TryParse(LogName.FindField(after, "to"), out var last)
            ? message with { Number = byte.CreateSaturating(last - first + 1) } : message;

    private static LogMessage ReadPeerAfter(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { Subject = LogAddress.At(after), Address = LogAddress.At(after) };

    // The name stands before the address: server="n1 (Addr: tcp/10.0.0.1:8300) (DC: dc1)".
    private static LogMessage ReadRemoved(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var text = after[..after.IndexOf(BeforeServer)].TrimEnd();
        return ReadServer(message, before, after) with { Subject = text[(text.LastIndexOfAny('"', ' ') + 1)..] };
    }

    private static bool HasUnknownToken(ReadOnlySpan<char> after) =>
        after.Contains("ACL not found", StringComparison.Ordinal);

    // Both sides write the line, and each names the other. A rejected join names a member of the cluster.
    private static LogMessage ReadRejected(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with
        {
            Subject = before.LastIndexOf(BeforeName) is >= 0 and var at ? before[(at + BeforeName.Length)..] : default,
            IsJoin = before.Contains("Failed to join", StringComparison.OrdinalIgnoreCase),
            Number = after.Contains("' with member '", StringComparison.Ordinal) ? SharedIds.ListedTwice : null,
        };

    // The field is empty if the server knows no leader. Its form depends on the version and on the format of the log.
    private static bool NamesLeader(ReadOnlySpan<char> after)
    {
        foreach (var field in (string[])[" leader=", " leader-address=", "(Leader: ", "\"leader\":"])
        {
            if (after.IndexOf(field) is >= 0 and var at)
            {
                var value = after[(at + field.Length)..].TrimStart('"');
                return value is [var first, ..] && (first == '[' || char.IsAsciiLetterOrDigit(first));
            }
        }

        return false;
    }

    // Only a server without a saved state starts at 0, or in bootstrap mode at 1 with itself as the only voter.
    private static LogMessage ReadIndex(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        after switch
        {
            _ when after.StartsWith("index=0 ") => message with { Number = 0 },
            _ when after.StartsWith("index=1 ") && after.Count("Suffrage:") == 1 && after.Contains(']') =>
                message with { Number = 1 },
            _ => message,
        };

    // "name: address"
    private static LogMessage ReadFormer(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        after.IndexOf(": ") is > 0 and var end
            ? message with { Label = after[..end], Address = LogAddress.At(after[(end + 2)..]) } : message;

    // The name of the logger tells whether the agent is a server or a client.
    private static ReadOnlySpan<char> ReadProcess(ReadOnlySpan<char> line)
    {
        var logger = line.IndexOf(" agent.") is >= 0 and var start ? line[(start + 1)..] : default;
        if (logger.StartsWith("agent.server"))
        {
            return "agent.server";
        }

        return logger.StartsWith("agent.client") ? "agent.client" : default;
    }

    // A line of "consul members". That of "serf members" begins in the same way.
    private static MemberListRow? ReadMember(string[] words)
    {
        if (words is not [var name, var address, ("alive" or "leaving" or "left" or "failed") and var status, ..]
            || LogAddress.Port(address).Length == 0)
        {
            return null;
        }

        return new MemberListRow(name, address, status is "failed" ? status : null);
    }
}
