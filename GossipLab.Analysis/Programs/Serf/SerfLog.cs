using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Membership;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Serf;

/// <summary>The lines of Serf 0.8 to 0.10: of its agent, and of the library in Consul and Nomad.</summary>
internal static class SerfLog
{
    private const string Source = "Serf and Consul";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    public static LogVocabulary Format { get; } = new()
    {
        Libraries = ["serf: "],
        RoutineWarnings = ["agent: Join failed: ", "agent: error joining: "], // Joins are judged by their results.
        Programs =
        [
            new("Serf agent, WAN", MembershipOptions.Wan, ["Profile: wan"]),
            new("Serf agent, local", MembershipOptions.Local, ["Profile: local"]),
            new("Serf agent", MembershipOptions.Lan, ["Serf agent starting"]),
        ],
        Phrases =
        [
            new("EventMemberFailed: ", LogEventKind.Failed) { IsOnce = true },
            new("EventMemberJoin: ", LogEventKind.Joined) { IsOnce = true },
            new("EventMemberUpdate: ", LogEventKind.Updated),
            new("EventMemberLeave: ", LogEventKind.Left),
            new("EventMemberLeave (forced): ", LogEventKind.Left) { IsForced = true },
            new("EventMemberReap (forced): ", LogEventKind.Pruned),
            new("attempting reconnect to ", LogEventKind.Reconnecting),
            OfJoin("Join failed: dial "),
            OfJoin("Error joining the cluster: dial "),
            OfAuthor("Intent queue depth (", LogEventKind.IntentsDropped),
            OfAuthor("minority in name conflict resolution", LogEventKind.NameLost),
            OfAuthor("Join completed", LogEventKind.JoinSucceeded),
            OfAuthor("Serf agent starting", LogEventKind.Started),
            OfAuthor("requesting serf shutdown", LogEventKind.Stopped),
            OfAuthor("requesting shutdown", LogEventKind.Stopped),
        ],
        Messages = Messages,
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "EventMemberJoin: <member>", Harmless,
            "The member is now listed as alive, with the address that it announces. All others must be able to "
            + "reach that address."),
        new(Source, "EventMemberFailed: <member>", ActOnIt,
            "The member is now listed as failed: it stopped answering without leaving. If it joins again and "
            + "again, it runs but cannot be reached."),
        new(Source, "EventMemberLeave: <member>", Harmless,
            "The member left on purpose, or was removed after a failure: by force-leave or automatically."),
        new(Source, "EventMemberReap: <member>", Harmless,
            "A member that failed or left long ago is removed from the list."),
        new(Source, "EventMemberUpdate: <member>", Harmless,
            "The tags of the member changed."),
        new(Source, "attempting reconnect to <member>", Harmless,
            "Serf tries the last address of a failed member, by default every 30 s for a day or more. If another "
            + "cluster gets that address, the two can merge."),
        new(Source, "Intent queue depth", ActOnIt,
            "Joins and leaves wait to be sent, and above the limit they are dropped. Look for members that join "
            + "and leave in a loop, or for old leaves that circulate."),
        new(Source, "Event queue depth", ActOnIt,
            "User events are created faster than gossip spreads them. Send fewer, or smaller ones."),
        new(Source, "Query queue depth", ActOnIt,
            "Queries are created faster than gossip spreads them. Send fewer."),
        new(Source, "Name conflict for <member>", ActOnIt,
            "One name has two addresses. Unless a member has just moved, two have that name: give each its own."),
        new(Source, "Node name conflicts with another node at <address>", ActOnIt,
            "Another member has the name of this one. The one that the minority knows shuts down."),
        new(Source, "minority in name conflict resolution", ActOnIt,
            "Most members know this name at another address, so this agent shuts down. Give it another name, or "
            + "let the old one leave first."),
        new(Source, "Failed to re-join any previously known node", Harmless,
            "No member of the last run answered. That is normal if all restarted with new addresses. The agent "
            + "then depends on its configured contacts, and stays alone if it has reached none but itself."),
        new(Source, "Shutdown without a Leave", Harmless,
            "The agent ends without telling the others, so they will list it as failed. Servers of Consul do that "
            + "by default."),
        new(Source, "timeout while waiting for graceful leave", Harmless,
            "The leave was not confirmed as sent in time. Some members may list this one as failed instead of "
            + "left."),
        new(Source, "timeout waiting for leave broadcast", Harmless,
            "The leave was not confirmed as sent in time. Some members may list this one as failed instead of "
            + "left."),
        new(Source, "Rejected coordinate from <member>", Harmless,
            "A measured round trip was implausible and is not used for network coordinates. Membership is not "
            + "affected."),
        new(Source, "serf: received old event <name>", Harmless,
            "An event arrived too late to be told from a repetition, and is dropped."),
        new(Source, "Failed to update snapshot: <error>", ActOnIt,
            "The list of members cannot be written to disk. Check free space and permissions of the data folder."),
        new(Source, "unrecognized RPC byte: <number>", Harmless,
            "Something that is no agent connected to the RPC port. 71 is the G of an HTTP GET."),
    ];
}
