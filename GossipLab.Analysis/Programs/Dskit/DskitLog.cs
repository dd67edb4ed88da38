using GossipLab.Analysis.Diagnosis;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The lines of the library dskit, in Loki, Mimir, Tempo and Cortex.</summary>
internal static class DskitLog
{
    private const string Source = "Loki, Mimir, Tempo and Cortex";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    private static readonly LogProgram Loki = new("Loki, Mimir or Cortex", DskitFormat.Loki.DefaultsOf(),
        ["memberlist_logger.go", "memberlist_client.go", "tcp_transport.go", "[pod/loki-", "[pod/mimir-"])
    {
        SendsOverTcp = true,
    };

    public static LogVocabulary Format { get; } = new()
    {
        Products = ["loki", "mimir", "tempo", "pyroscope"],
        Programs =
        [
            new("Tempo", DskitFormat.Tempo.DefaultsOf(), ["Starting Tempo", "[pod/tempo-"])
            {
                SendsOverTcp = true,
                WritesLike = Loki,
            },
            Loki,
        ],
        Phrases =
        [
            OfAddress("WriteTo failed", LogEventKind.ConnectionTimeout),
            OfAddress("failed to read message type\" err=EOF", LogEventKind.EmptyConnection),
            OfAddress(" msgType=", LogEventKind.HttpRequest),
            OfAddress(" past heartbeat timeout", LogEventKind.UnhealthyInRing) with { Read = ReadInstanceBefore },
            OfAddress("unhealthy instances: ", LogEventKind.UnhealthyInRing) with { Form = SubjectForm.Contact },
            OfAuthor("joined memberlist cluster", LogEventKind.JoinSucceeded) with { Field = "reached_nodes" },
            OfAuthor("joining memberlist cluster succeeded", LogEventKind.JoinSucceeded)
                with { Field = "reached_nodes" },
            OfAuthor("fast-join finished", LogEventKind.JoinSucceeded) with { Field = "joined_nodes" },
            OfAuthor("Using memberlist cluster label and node name", LogEventKind.Started) with { Field = "node" },
            OfAuthor("Using memberlist cluster node name", LogEventKind.Started) with { Field = "name" },
            OfAuthor("FinalAdvertiseAddr", LogEventKind.Joined),
            OfAuthor("leaving memberlist cluster", LogEventKind.Stopped),
            OfAuthor("received SIGINT/SIGTERM", LogEventKind.Stopped),
        ],
        Messages = Messages,
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "WriteTo failed to acquire a writer", ActOnIt,
            "Only three packets are sent at a time, and all three wait for a connection. So a member that cannot be "
            + "reached also costs packets to healthy ones. The other lines with WriteTo have its address."),
        new(Source, "WriteTo failed", ActOnIt,
            "A gossip packet, which these programs send over TCP, did not arrive. For a minute after a pod ended "
            + "that is normal. If it lasts, check network policies, the service mesh and the announced address."),
        new(Source, "joining memberlist cluster: failed to reach any nodes", ActOnIt,
            "No contact in join_members answered. The member tries again, and until then has a ring of its own."),
        new(Source, "re-joining memberlist cluster failed", ActOnIt,
            "The periodic attempt to join reached no contact. The member keeps its cluster, but could not heal a "
            + "split. Check join_members."),
        new(Source, "joining memberlist cluster failed", ActOnIt,
            "All attempts to join failed. Check join_members, and that the service lists pods that are not ready."),
        new(Source, "failed to fast-join the memberlist cluster", ActOnIt,
            "The first attempt to join failed. That is normal for the first pod; a later line tells whether the "
            + "next attempt worked."),
        new(Source, "fast-join failed to reach minimum required seed nodes", ActOnIt,
            "The first attempt to join failed. That is normal for the first pod; a later line tells whether the "
            + "next attempt worked."),
        new(Source, "joining memberlist cluster succeeded", Harmless,
            "The member reached its contacts. With reached_nodes=1 that may be only itself."),
        new(Source, "joined memberlist cluster", Harmless,
            "The member reached its contacts. With reached_nodes=1 that may be only itself."),
        new(Source, "memberlist fast-join finished", Harmless,
            "The member fetched the state from some contacts before it starts its work."),
        new(Source, "Using memberlist cluster label and node name", Harmless,
            "The member starts. Its name has a random suffix. With an empty label it can merge with another "
            + "cluster that reuses an address."),
        new(Source, "failed to read message type", Harmless,
            "A connection was closed before it carried a message. That is what a TCP health check or a service "
            + "mesh does."),
        new(Source, "unknown message type", ActOnIt,
            "The sender speaks another protocol: HTTP (71), TLS (22), or a proxy is in between. Compare the TLS "
            + "settings of the members."),
        new(Source, "packet digest mismatch", ActOnIt,
            "A packet was cut off or changed on its way, usually by a timeout of the sender or by a proxy."),
        new(Source, "unknown codec", ActOnIt,
            "The state has data of another program. Two clusters have merged: give each its own cluster_label."),
        new(Source, "notify queue full, dropping message", ActOnIt,
            "Updates of the ring arrive faster than this member applies them. Give it more CPU."),
        new(Source, "broadcast messages left", Harmless,
            "The member ended before it had sent all its updates. Others may list it in the ring for a while."),
        new(Source, "configured Transport is not a NodeAwareTransport", Harmless,
            "These programs write this at every start. It has no effect."),
        new(Source, "instance <address> past heartbeat timeout", ActOnIt,
            "An instance is in the ring, but no longer writes its heartbeat. If it ended without leaving, it stays "
            + "until somebody forgets it on the page /ring."),
        new(Source, "live replicas required, could only find <number>", ActOnIt,
            "Too many instances of the ring are unhealthy, so requests fail. The page /ring lists them."),
        new(Source, "too many unhealthy instances in the ring", ActOnIt,
            "Too many instances of the ring are unhealthy, so requests fail. The page /ring lists them."),
    ];

    private static LogMessage ReadInstanceBefore(
        LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var address = before[(before.LastIndexOf(' ') + 1)..];
        return message with { Subject = address, Address = address };
    }
}
