namespace GossipLab.Analysis.Diagnosis;

/// <summary>Explanations for the messages of Serf, dskit, Alertmanager and libnetwork.</summary>
internal static class ProgramMessages
{
    private const bool Harmless = true, ActOnIt = false;
    private const string Serf = "Serf and Consul";
    private const string Dskit = "Loki, Mimir, Tempo and Cortex";
    private const string Alertmanager = "Alertmanager";
    private const string Docker = "Docker Swarm";

    public static IReadOnlyList<MessageNote> All { get; } =
    [
        new(Serf, "EventMemberJoin: <member>", Harmless,
            "The member is now listed as alive, with the address that it announces. All others must be able to "
            + "reach that address."),
        new(Serf, "EventMemberFailed: <member>", ActOnIt,
            "The member is now listed as failed: it stopped answering without leaving. If it joins again and "
            + "again, it runs but cannot be reached."),
        new(Serf, "EventMemberLeave: <member>", Harmless,
            "The member left on purpose, or was removed by force-leave."),
        new(Serf, "EventMemberReap: <member>", Harmless,
            "A member that failed or left long ago is removed from the list."),
        new(Serf, "EventMemberUpdate: <member>", Harmless,
            "The tags of the member changed."),
        new(Serf, "attempting reconnect to <member>", Harmless,
            "Serf tries the last address of a failed member, by default every 30 s for a day or more. If another "
            + "cluster gets that address, the two can merge."),
        new(Serf, "Intent queue depth", ActOnIt,
            "Joins and leaves wait to be sent, and above the limit they are dropped. Look for members that join "
            + "and leave in a loop, or for old leaves that circulate."),
        new(Serf, "Event queue depth", ActOnIt,
            "User events are created faster than gossip spreads them. Send fewer, or smaller ones."),
        new(Serf, "Query queue depth", ActOnIt,
            "Queries are created faster than gossip spreads them. Send fewer."),
        new(Serf, "Name conflict for <member>", ActOnIt,
            "Two running members have the same name. Give each its own."),
        new(Serf, "Node name conflicts with another node at <address>", ActOnIt,
            "Another member has the name of this one. The one that the minority knows shuts down."),
        new(Serf, "minority in name conflict resolution", ActOnIt,
            "Most members know this name at another address, so this agent shuts down. Give it another name, or "
            + "let the old one leave first."),
        new(Serf, "Failed to re-join any previously known node", Harmless,
            "No member of the last run answered. That is normal if all restarted with new addresses; the "
            + "configured contacts are tried next."),
        new(Serf, "Shutdown without a Leave", Harmless,
            "The agent ends without telling the others, so they will list it as failed. Servers of Consul do that "
            + "by default."),
        new(Serf, "timeout while waiting for graceful leave", Harmless,
            "The leave was not confirmed as sent in time. Some members may list this one as failed instead of "
            + "left."),
        new(Serf, "timeout waiting for leave broadcast", Harmless,
            "The leave was not confirmed as sent in time. Some members may list this one as failed instead of "
            + "left."),
        new(Serf, "Rejected coordinate from <member>", Harmless,
            "A measured round trip was implausible and is not used for network coordinates. Membership is not "
            + "affected."),
        new(Serf, "serf: received old event <name>", Harmless,
            "An event arrived too late to be told from a repetition, and is dropped."),
        new(Serf, "Failed to update snapshot: <error>", ActOnIt,
            "The list of members cannot be written to disk. Check free space and permissions of the data folder."),
        new(Serf, "unrecognized RPC byte: <number>", Harmless,
            "Something that is no agent connected to the RPC port. 71 is the G of an HTTP GET."),
        new(Dskit, "WriteTo failed to acquire a writer", ActOnIt,
            "Only three packets are sent at a time, and all three wait for a connection. So a member that cannot be "
            + "reached also costs packets to healthy ones. The other lines with WriteTo have its address."),
        new(Dskit, "WriteTo failed", ActOnIt,
            "A gossip packet, which these programs send over TCP, did not arrive. For a minute after a pod ended "
            + "that is normal. If it lasts, check network policies, the service mesh and the announced address."),
        new(Dskit, "joining memberlist cluster: failed to reach any nodes", ActOnIt,
            "No contact in join_members answered. The member tries again, and until then has a ring of its own."),
        new(Dskit, "re-joining memberlist cluster failed", ActOnIt,
            "The periodic attempt to join reached no contact. The member keeps its cluster, but could not heal a "
            + "split. Check join_members."),
        new(Dskit, "joining memberlist cluster failed", ActOnIt,
            "All attempts to join failed. Check join_members, and that the service lists pods that are not ready."),
        new(Dskit, "failed to fast-join the memberlist cluster", ActOnIt,
            "The first attempt to join failed. That is normal for the first pod; a later line tells whether the "
            + "next attempt worked."),
        new(Dskit, "fast-join failed to reach minimum required seed nodes", ActOnIt,
            "The first attempt to join failed. That is normal for the first pod; a later line tells whether the "
            + "next attempt worked."),
        new(Dskit, "joining memberlist cluster succeeded", Harmless,
            "The member reached its contacts. With reached_nodes=1 that may be only itself."),
        new(Dskit, "joined memberlist cluster", Harmless,
            "The member reached its contacts. With reached_nodes=1 that may be only itself."),
        new(Dskit, "memberlist fast-join finished", Harmless,
            "The member fetched the state from some contacts before it starts its work."),
        new(Dskit, "Using memberlist cluster label and node name", Harmless,
            "The member starts. Its name has a random suffix. With an empty label it can merge with another "
            + "cluster that reuses an address."),
        new(Dskit, "failed to read message type", Harmless,
            "A connection was closed before it carried a message. That is what a TCP health check or a service "
            + "mesh does."),
        new(Dskit, "unknown message type", ActOnIt,
            "The sender speaks another protocol: HTTP (71), TLS (22), or a proxy is in between. Compare the TLS "
            + "settings of the members."),
        new(Dskit, "packet digest mismatch", ActOnIt,
            "A packet was cut off or changed on its way, usually by a timeout of the sender or by a proxy."),
        new(Dskit, "unknown codec", ActOnIt,
            "The state has data of another program. Two clusters have merged: give each its own cluster_label."),
        new(Dskit, "notify queue full, dropping message", ActOnIt,
            "Updates of the ring arrive faster than this member applies them. Give it more CPU."),
        new(Dskit, "broadcast messages left", Harmless,
            "The member ended before it had sent all its updates. Others may list it in the ring for a while."),
        new(Dskit, "configured Transport is not a NodeAwareTransport", Harmless,
            "These programs write this at every start. It has no effect."),
        new(Alertmanager, "unable to join gossip mesh", ActOnIt,
            "No peer answered at the start. Alertmanager runs alone and keeps trying; until it succeeds, each "
            + "instance sends its own notifications."),
        new(Alertmanager, "Found conflicting peer IDs", ActOnIt,
            "Two members have the same name. Give each its own --cluster.peer-name, or leave the flag out."),
        new(Alertmanager, "unknown state key", ActOnIt,
            "A member sent data that this one has no use for. Two clusters may have merged: give each its own "
            + "--cluster.label."),
        new(Alertmanager, "msg=refresh result=failure", ActOnIt,
            "A peer of the command line is not in the cluster and does not answer. Check that it runs, and that "
            + "its port is open for TCP and UDP."),
        new(Alertmanager, "gossip not settled", Harmless,
            "Alertmanager waits until the number of members stops changing. The field now is that number, itself "
            + "included."),
        new(Alertmanager, "gossip settled; proceeding", Harmless,
            "The number of members stopped changing. This also appears if Alertmanager is alone."),
        new(Alertmanager, "NotifyJoin", Harmless,
            "A member is now listed. The first one after a start is this Alertmanager itself."),
        new(Alertmanager, "NotifyLeave", Harmless,
            "A member is no longer listed. It left, or it failed if a suspicion came before."),
        new(Alertmanager, "couldn't deduce an advertise address", ActOnIt,
            "The machine has no private address. Set --cluster.advertise-address."),
        new(Alertmanager, "this node advertises itself on an unroutable address", ActOnIt,
            "Other machines cannot reach the announced address. Set --cluster.advertise-address."),
        new(Alertmanager, "this node will be unreachable in the cluster", Harmless,
            "This belongs to the warning about an unroutable address in the line before."),
        new(Alertmanager, "provide --cluster.advertise-address as a routable IP address", Harmless,
            "This belongs to the warning about an unroutable address in the lines before."),
        new(Alertmanager, "dropping messages because too many are queued", ActOnIt,
            "Silences and notifications change faster than gossip spreads them, or no peer can be reached."),
        new(Docker, "Bulk sync to node <id> timed out", ActOnIt,
            "The exchange of overlay network tables over TCP port 7946 got no answer. The node is overloaded or "
            + "cannot connect back."),
        new(Docker, "bulk sync to node <id> failed", ActOnIt,
            "The exchange of overlay network tables could not connect. The node is down, or TCP port 7946 is closed."),
        new(Docker, "Error in joining gossip cluster", ActOnIt,
            "The engine is in the swarm, but not in its gossip cluster, so overlay networks do not reach it. Open "
            + "port 7946 for TCP and UDP. At the default level, later attempts are not reported."),
        new(Docker, "node: <id> is unknown to memberlist", Harmless,
            "News of a node arrived before the node was listed, or after it was removed."),
        new(Docker, "Node <id>, is the new incarnation of the <state> node", Harmless,
            "An engine has restarted. It has a new id at the same address, and replaces the old entry."),
        new(Docker, "healthscore:<number> (connectivity issues)", ActOnIt,
            "Pings of this node stay without an answer. Check port 7946 for TCP and UDP, and the load of the "
            + "machine."),
        new(Docker, "NetworkDB stats <host>", Harmless,
            "Statistics of an overlay network, written every five minutes. netPeers is the number of nodes that "
            + "have it."),
        new(Docker, "change state NodeActive --> NodeFailed", ActOnIt,
            "The node counts as failed, so its service addresses are removed until it returns."),
        new(Docker, "Node <id>, joined gossip cluster", Harmless,
            "The node is now listed for overlay networks."),
        new(Docker, "Node <id>, left gossip cluster", Harmless,
            "The node is no longer listed. It left, or it failed if a suspicion came before."),
    ];
}
