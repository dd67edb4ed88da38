using GossipLab.Analysis.Diagnosis;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Memberlist;

/// <summary>The lines of memberlist 0.1 to 0.6, in all programs that use it.</summary>
internal static class MemberlistLog
{
    private const string Source = "memberlist";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    public static LogVocabulary Format { get; } = new()
    {
        Libraries = ["memberlist"],
        Phrases =
        [
            new("Failed UDP ping: ", LogEventKind.FailedPing, " (timeout reached)"),
            new("Failed ping: ", LogEventKind.FailedPing, " (timeout reached)"),
            new("Was able to connect to ", LogEventKind.OnlyTcpAnswered, " over TCP but"),
            new("Was able to connect to ", LogEventKind.OnlyTcpAnswered, " but other probes"),
            new("Was able to reach ", LogEventKind.OnlyTcpAnswered, " via TCP but"),
            new("Suspect ", LogEventKind.Suspicion, " has failed, no acks"),
            new("Refuting a suspect message (from: ", LogEventKind.Refutation, ")"),
            new("Refuting a dead message (from: ", LogEventKind.Refutation, ")"),
            new("Marking ", LogEventKind.DeclaredFailed, " as failed, suspect timeout"),
            new("Conflicting address for ", LogEventKind.AddressConflict, ". Mine:"),
            new("Got ping for unexpected node ", LogEventKind.UnexpectedPing),
            OfAddress("Failed to send ping: ", LogEventKind.FailedPing),
            OfAddress("Failed to send UDP ping: ", LogEventKind.FailedPing),
            OfAddress("compound ping and suspect message to ", LogEventKind.FailedPing),
            OfAuthor("sendto: ", LogEventKind.SendRefused),
            OfJoin("Failed to join "),
            OfJoin("Failed to join ") with { Form = SubjectForm.Contact },
            OfJoin("Failed to resolve ") with { Kind = LogEventKind.Unresolved, Form = SubjectForm.Lookup },
            OfAddress("Failed fallback TCP ping: ", LogEventKind.ConnectionTimeout),
            OfAddress("Failed TCP fallback ping: ", LogEventKind.ConnectionTimeout),
            OfAddress("Failed fallback ping: ", LogEventKind.ConnectionTimeout),
            new("Push/Pull with ", LogEventKind.ConnectionTimeout, " failed: ") { IsSync = true },
            .. KeyErrors.Select(text => OfAddress(text, LogEventKind.KeyMismatch)),
            OfAddress("Encryption is configured but remote", LogEventKind.Unencrypted),
            OfAddress("failed to receive: EOF", LogEventKind.EmptyConnection),
            OfAddress("Failed to receive remote state: EOF", LogEventKind.EmptyConnection),
            OfAddress("stream label header: EOF", LogEventKind.EmptyConnection),
            OfAddress("invalid msgType (", LogEventKind.HttpRequest),
            OfAuthor("accept4: too many open files", LogEventKind.OutOfFiles),
            OfAuthor("panic: ", LogEventKind.Panic),
            OfAuthor("memberlist.health.score", LogEventKind.HealthScore),
            OfAuthor("handler queue full, dropping message", LogEventKind.QueueFull),
        ],
        Messages = Messages,
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "sendto: operation not permitted", ActOnIt,
            "The machine of this member refuses to send. Look for a local firewall rule, a full conntrack table, "
            + "or a bind address on the wrong interface."),
        new(Source, "sendto: invalid argument", ActOnIt,
            "The machine of this member refuses to send. Its neighbor (ARP) table is full, or the member is bound "
            + "to a loopback address. Look for \"neighbour table overflow\" in dmesg."),
        new(Source, "sendto: network is unreachable", ActOnIt,
            "The machine of this member has no route to that address. Its interface is down, or has lost its "
            + "address or route."),
        new(Source, "sendto: no buffer space available", ActOnIt,
            "The machine of this member has no room for the packet. In large networks the neighbor (ARP) table is "
            + "full: raise net.ipv4.neigh.default.gc_thresh3."),
        new(Source, "Suspect <member> has failed, no acks received", ActOnIt,
            "The member answered no ping: not directly, not through others, not over TCP. It is declared failed "
            + "unless it refutes within seconds. It stopped, is overloaded, or cannot be reached at its address."),
        new(Source, "Marking <member> as failed, suspect timeout reached", ActOnIt,
            "The member did not refute a suspicion in time and now counts as failed. The reason is in the lines "
            + "before, or in its own log."),
        new(Source, "Refuting a suspect message (from: <member>)", ActOnIt,
            "Another member got no answer from this one, which runs and now says so. Once is harmless. If it "
            + "repeats, this member is overloaded, or packets to its announced address do not arrive."),
        new(Source, "Refuting a dead message (from: <member>)", ActOnIt,
            "Others declared this member failed, but it runs. That is normal after a restart. Otherwise it was "
            + "cut off or frozen."),
        new(Source, "Refuting an alive message", Harmless,
            "Others still spread the data of an earlier run of this member, and it corrects them. If this goes on "
            + "for minutes, two members have the same name."),
        new(Source, "Was able to connect to <member> but other probes failed, network may be misconfigured", ActOnIt,
            "The member answered over TCP, but not over UDP. Once can be a lost packet. If it repeats, open the gossip "
            + "port for UDP in both directions. In Docker, publish it with /udp too."),
        new(Source, "Was able to connect to <member> over TCP but UDP probes failed, network may be misconfigured",
            ActOnIt,
            "The member answered over TCP, but not over UDP. Once can be a lost packet. If it repeats, open the gossip "
            + "port for UDP in both directions. In Docker, publish it with /udp too."),
        new(Source, "Was able to reach <member> via TCP but not UDP", ActOnIt,
            "The member answered over TCP, but not over UDP. Once can be a lost packet. If it repeats, open the gossip "
            + "port for UDP in both directions."),
        new(Source, "Failed UDP ping: <member>", Harmless,
            "One ping had no answer in time, so other members are asked to try. Only many of these lines show a "
            + "problem."),
        new(Source, "Failed ping: <member>", Harmless,
            "One ping had no answer in time, so other members are asked to try. Only many of these lines show a "
            + "problem."),
        new(Source, "Got ping for unexpected node <member>", ActOnIt,
            "A ping for another member arrived here. For a minute after a restart under a new name that is "
            + "normal. If it lasts, members announce the same address or a loopback address."),
        new(Source, "Conflicting address for <member>", ActOnIt,
            "The name is known with another address. The member returned at a new address without leaving, or two "
            + "members have the same name."),
        new(Source, "Updating address for left or failed node <member>", Harmless,
            "A member that was gone has returned at a new address, which is accepted."),
        new(Source, "No installed keys could decrypt the message", ActOnIt,
            "The sender has another encryption key, or none. Compare the keys and the keyring files, which "
            + "override the configuration."),
        new(Source, "Encryption is configured but remote state is not encrypted", ActOnIt,
            "The sender does not encrypt. If it is a member, give it the key. If it is a health check or a "
            + "scanner, this is harmless."),
        new(Source, "Remote state is encrypted and encryption is not configured", ActOnIt,
            "The sender encrypts, and this member has no key. Give all members the same key."),
        new(Source, "Decrypt packet failed: <error>", ActOnIt,
            "A UDP packet could not be decrypted. Its sender has another key, belongs to another cluster, or is a "
            + "scanner."),
        new(Source, "discarding <packet or stream> with unacceptable label", ActOnIt,
            "The sender has another cluster label. If it belongs to another cluster that once had this address, "
            + "the label does its job. Otherwise give both the same label."),
        new(Source, "Failed to resolve <name>", ActOnIt,
            "The name of a contact is not in DNS. In Kubernetes that is normal for the first seconds. If it "
            + "lasts, check the name and the namespace, and set publishNotReadyAddresses on the headless service."),
        new(Source, "Failed to join <address>", ActOnIt,
            "A contact did not answer, which is normal while a cluster starts. If it lasts: \"refused\" means that "
            + "nothing listens at this port, a timeout means a firewall or an old address."),
        new(Source, "Push/Pull with <member> failed", ActOnIt,
            "The periodic exchange of the whole state over TCP failed. The member is down or overloaded, or its "
            + "TCP port is closed."),
        new(Source, "Failed fallback TCP ping: <error>", ActOnIt,
            "After a UDP ping, the ping over TCP failed too. A read timeout means a process that does not answer. "
            + "EOF means that another member has this address."),
        new(Source, "Failed fallback ping: <error>", ActOnIt,
            "After a UDP ping, the ping over TCP failed too. A read timeout means a process that does not answer. "
            + "EOF means that another member has this address."),
        new(Source, "Failed TCP fallback ping: <error>", ActOnIt,
            "After a UDP ping, the ping over TCP failed too. A read timeout means a process that does not answer. "
            + "EOF means that another member has this address."),
        new(Source, "Failed to send gossip to <address>", ActOnIt,
            "A packet could not be sent. The rest of the line has the error of the operating system, often a "
            + "missing route to the address."),
        new(Source, "Failed to send ping: <error>", ActOnIt,
            "A ping could not be sent. The rest of the line has the error of the operating system, often a "
            + "missing route to the address."),
        new(Source, "Failed to send UDP ping: <error>", ActOnIt,
            "A ping could not be sent. The rest of the line has the error of the operating system, often a "
            + "missing route to the address."),
        new(Source, "handler queue full, dropping message", ActOnIt,
            "Messages arrive faster than this member handles them. Give it more CPU, or find what causes so many "
            + "updates."),
        new(Source, "Failed to send error: <error>", ActOnIt,
            "The answer to a broken connection could not be sent. The line before has the first error."),
        new(Source, "Too many pending push/pull requests", ActOnIt,
            "More than 128 exchanges of state are open at once. Many members join through this one, or it is "
            + "overloaded."),
        new(Source, "Failed push/pull merge: <error>", ActOnIt,
            "The state of another member was rejected. It belongs to another data center or cluster, or has the "
            + "id of a known member."),
        new(Source, "ignoring alive message for <member>", ActOnIt,
            "The program rejected a member. The rest of the line says why: often another data center, or an id "
            + "that is used twice."),
        new(Source, "Rejected node <member>", ActOnIt,
            "The address of the member is outside of the allowed networks. Extend the allowed CIDRs, or correct "
            + "its address."),
        new(Source, "Received invalid msgType (71)", Harmless,
            "Something sent an HTTP request to the gossip port: 71 is the G of GET. Point the health check or the "
            + "scraper at the HTTP port."),
        new(Source, "Received invalid msgType (<number>)", ActOnIt,
            "The sender speaks another protocol. 22 is TLS, 244 a cluster label that this version does not know; "
            + "67, 72, 79 and 80 are HTTP and harmless."),
        new(Source, "failed to receive: EOF", Harmless,
            "A connection was closed before it carried a message. That is what a TCP health check or a port "
            + "scanner does."),
        new(Source, "Failed to receive remote state: EOF", Harmless,
            "A connection was closed before it carried a message. That is what a TCP health check or a port "
            + "scanner does."),
        new(Source, "failed to receive and remove the stream label header: EOF", Harmless,
            "A connection was closed before it carried a message. That is what a TCP health check or a port "
            + "scanner does."),
        new(Source, "failed to receive: read tcp <error>", ActOnIt,
            "A connection broke or stayed silent. If the sender is a member, it is overloaded or packets are "
            + "lost. Otherwise it is a health check."),
        new(Source, "Got invalid checksum for UDP packet", ActOnIt,
            "A packet was damaged on its way. Look at checksum offloading and at the MTU of tunnels."),
        new(Source, "UDP packet too short", Harmless,
            "An empty UDP packet arrived. Members send none; port scanners and health checks do."),
        new(Source, "memberlist: msg type (<number>) not supported", ActOnIt,
            "A UDP packet has an unknown format. Its sender encrypts while this member does not, or is no member."),
        new(Source, "Binding to public address without encryption", ActOnIt,
            "Anybody who reaches this port can join the cluster. Set an encryption key, or bind to a private "
            + "address."),
        new(Source, "Failed to get final advertise address", ActOnIt,
            "The machine has no address in a private range, so the member does not start. Set the advertise "
            + "address, in Kubernetes to the address of the pod."),
        new(Source, "Stream connection from=<address>", Harmless,
            "Another member opened a TCP connection, usually for the periodic exchange of state."),
        new(Source, "Initiating push/pull sync with: <member>", Harmless,
            "This member starts the periodic exchange of the whole state. The TCP connection works."),
    ];
}
