using GossipLab.Analysis.Diagnosis;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Alertmanager;

/// <summary>The lines of the cluster of Alertmanager.</summary>
internal static class AlertmanagerLog
{
    private const string Source = "Alertmanager";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    public static LogVocabulary Format { get; } = new()
    {
        Libraries = ["component=cluster"],
        Programs =
        [
            new("Alertmanager", AlertmanagerFormat.Instance.DefaultsOf(),
                ["Starting Alertmanager", "component=cluster", "\"component\":\"cluster\""])
            {
                HidesJoinSuccess = true,
                ReconnectsToAll = true,
                QuietLevel = "At its default level, Alertmanager writes nothing about probes and failed members. "
                    + "Start it with --log.level=debug, or watch the metric alertmanager_cluster_members.",
                Advice = new Dictionary<FaultKind, string>
                {
                    [FaultKind.SingleInstance] = "If it should have no peers, turn the cluster off with an empty "
                        + "--cluster.listen-address=. If it should have some, name them with --cluster.peer.",
                },
            },
        ],
        Phrases =
        [
            new("NotifyJoin", LogEventKind.Joined) { Field = "node" },
            new("NotifyLeave", LogEventKind.Removed) { Field = "node" },
            new("reconnect result=success", LogEventKind.Reconnecting) { Field = "peer" },
            new("reconnect result=failure", LogEventKind.ReconnectFailed) { Field = "peer" },
            OfAuthor("advertises itself on an unroutable address", LogEventKind.Unroutable),
            OfAuthor("gossip not settled\"", LogEventKind.Counted) with { Field = "now" },
            OfAuthor("dropping messages because too many are queued", LogEventKind.BroadcastsDropped),
            OfAuthor("Starting Alertmanager", LogEventKind.Started),
            OfAuthor("Received SIGTERM, exiting gracefully", LogEventKind.Stopped),
            OfAuthor("\"leaving cluster\"", LogEventKind.Stopped),
        ],
        Messages = Messages,
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "unable to join gossip mesh", ActOnIt,
            "No peer answered at the start. Alertmanager runs alone and keeps trying; until it succeeds, each "
            + "instance sends its own notifications."),
        new(Source, "Found conflicting peer IDs", ActOnIt,
            "Two members have the same name. Give each its own --cluster.peer-name, or leave the flag out."),
        new(Source, "unknown state key", ActOnIt,
            "A member sent data that this one has no use for. Two clusters may have merged: give each its own "
            + "--cluster.label."),
        new(Source, "msg=refresh result=failure", ActOnIt,
            "A peer of the command line is not in the cluster and does not answer. Check that it runs, and that "
            + "its port is open for TCP and UDP."),
        new(Source, "gossip not settled", Harmless,
            "Alertmanager waits until the number of members stops changing. The field now is that number, itself "
            + "included."),
        new(Source, "gossip settled; proceeding", Harmless,
            "The number of members stopped changing. This also appears if Alertmanager is alone."),
        new(Source, "NotifyJoin", Harmless,
            "A member is now listed. The first one after a start is this Alertmanager itself."),
        new(Source, "NotifyLeave", Harmless,
            "A member is no longer listed. It left, or it failed if a suspicion came before."),
        new(Source, "couldn't deduce an advertise address", ActOnIt,
            "The machine has no private address. Set --cluster.advertise-address."),
        new(Source, "this node advertises itself on an unroutable address", ActOnIt,
            "Other machines cannot reach the announced address. Set --cluster.advertise-address."),
        new(Source, "this node will be unreachable in the cluster", Harmless,
            "This belongs to the warning about an unroutable address in the line before."),
        new(Source, "provide --cluster.advertise-address as a routable IP address", Harmless,
            "This belongs to the warning about an unroutable address in the lines before."),
        new(Source, "dropping messages because too many are queued", ActOnIt,
            "Silences and notifications change faster than gossip spreads them, or no peer can be reached. For a "
            + "single instance without peers it is harmless.") { IsHarmlessAlone = true },
    ];
}
