using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>What the messages of Redis and Valkey mean, for the reader of a diagnosis.</summary>
internal static class RedisMessageNotes
{
    private const string Source = "Redis and Valkey";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    /// <summary>The note on each known message.</summary>
    public static MessageNote[] All =>
    [
        new(Source, "Marking node <id> as failing (quorum reached)", ActOnIt,
            "A majority of the primaries has not heard from that node for cluster-node-timeout. Only its own log tells "
            + "whether it crashed, stood still or was cut off."),
        new(Source, "FAIL message received from <id> about <id>", ActOnIt,
            "Another node has found that majority, and tells all. The failed node is the second id."),
        new(Source, "Clear FAIL state for node <id>", Harmless,
            "The node answers again. A primary that was replaced returns as a replica."),
        new(Source, "Cluster state changed: fail", ActOnIt,
            "This node refuses commands with CLUSTERDOWN: some slots have no primary, or it cannot reach a majority of "
            + "the primaries."),
        new(Source, "Failover election won", Harmless,
            "This replica is now a primary. Writes that the old primary had not yet sent to it are lost, unless the "
            + "failover was requested without FORCE or TAKEOVER."),
        new(Source, "Currently unable to failover: Disconnected from <reason>", ActOnIt,
            "This replica has had no connection to its primary for too long, or never had one, so it does not take "
            + "over. See cluster-replica-validity-factor."),
        new(Source, "Currently unable to failover: Failover attempt expired", ActOnIt,
            "This replica got too few votes, another one was faster, or it waits after an earlier election. It needs "
            + "the votes of a majority of all primaries, and tries again."),
        new(Source, "Unable to AUTH to <primary>", ActOnIt,
            "The primary refuses the password of this replica, which therefore gets no data. Check masterauth."),
        new(Source, "Unexpected reply to PSYNC from <primary>", ActOnIt,
            "The primary runs, but answers this replica with an error. With NOAUTH, check masterauth."),
        new(Source, "Error condition on socket for SYNC: <reason>", ActOnIt,
            "This replica cannot connect to its primary, and tries again each second. \"Connection refused\", "
            + "\"reset by peer\" and \"Broken pipe\" mean that the process there has ended or restarts; \"No route to "
            + "host\" and \"timed out\" point to the machine, the network or an old address; \"certificate\" points "
            + "to TLS."),
        new(Source, "<primary> timeout: no data nor PING received", ActOnIt,
            "This replica has heard nothing from its primary for repl-timeout, and connects again. One of the two "
            + "stood still or was cut off."),
        new(Source, "Disconnecting timedout replica", ActOnIt,
            "This primary has heard nothing from a replica for repl-timeout. One of the two stood still or was cut "
            + "off."),
        new(Source, "for overcoming of output buffer limits", ActOnIt,
            "The node closed a connection that read too slowly. With flags=S it was a replica, which then needs a new "
            + "synchronization, and can fail again at the same limit. See client-output-buffer-limit."),
        new(Source, "Address updated for node <id>", Harmless,
            "That node announces a new address. If nobody can reach it there, it may still count as healthy, because "
            + "its own connections to the others work."),
        new(Source, "=== <program> BUG REPORT <start or end>", ActOnIt,
            "A process has crashed. The lines between START and END have the reason and a stack trace."),
        new(Source, "<program> crashed by signal: <number>", ActOnIt,
            "The process ends. If \"Killed by PID\" follows, the signal may have come from that process. Otherwise "
            + "look for a bug in the server or in a module, or for faulty memory."),
        new(Source, "Slow script detected: <details>", ActOnIt,
            "A script has run for longer than busy-reply-threshold. The node answers its clients with BUSY until the "
            + "script ends. It still answers the other nodes, so no replica takes over. It misses no node "
            + "meanwhile, which can prevent the failover of another shard."),
    ];
}
