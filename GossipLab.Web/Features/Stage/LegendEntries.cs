using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Services.Clusters;
using GossipLab.Services.Labs.Frames;
using GossipLab.Simulation.Protocols;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Stage;

/// <summary>A symbol of the stage, its meaning, and the filter that is applied when it is selected.</summary>
public sealed record LegendEntry(string Mark, string Text, StageFilter? Filter = null)
{
    /// <summary>The symbol of a protocol's own message; null if the style sheet draws the symbol.</summary>
    public MessageMark? Shape { get; init; }

    /// <summary>The corners of <see cref="Shape"/> for an SVG polygon.</summary>
    public string Points => string.Join(' ', (Shape?.Points ?? []).Select(
        point => string.Create(CultureInfo.InvariantCulture, $"{point.X},{point.Y}")));
}

/// <summary>The legend entries for the current state of a cluster.</summary>
internal static class LegendEntries
{
    private const int StaleFill = 4;

    private static readonly string[] SlotMarks = ["none", "a", "b", "c"];

    private static readonly LegendEntry Suspect = new("suspect", StageText.Suspect, StageFilter.OfRing(2));

    private static readonly LegendEntry Unknown = new("unknown", UiText.Belief.Unknown, StageFilter.OfRing(6));

    private static readonly LegendEntry ValueMessages = new("push", StageText.Push, StageFilter.OfKinds(
        (int)MessageKind.Push, (int)MessageKind.PushFeedback, (int)MessageKind.Pull, (int)MessageKind.PullReply,
        (int)MessageKind.Exchange, (int)MessageKind.ExchangeReply));

    private static readonly LegendEntry[] Probes =
    [
        new("ping", StageText.Ping, StageFilter.OfKinds(
            (int)MessageKind.Ping, (int)MessageKind.PingRequest, (int)MessageKind.StreamPing)),
        new("ack", StageText.Ack, StageFilter.OfKinds(
            (int)MessageKind.Ack, (int)MessageKind.Nack, (int)MessageKind.StreamAck)),
        new("update", StageText.Update, StageFilter.OfKinds((int)MessageKind.Gossip)),
        new("sync", StageText.Sync, StageFilter.OfKinds((int)MessageKind.SyncRequest, (int)MessageKind.SyncReply)),
    ];

    /// <summary>Returns the entries. Messages are drawn only if the source knows them.</summary>
    public static IReadOnlyList<LegendEntry> Of(ClusterView view) =>
    [
        .. view.ExpectsValue ? Values(view) : [],
        .. view.Lens is null ? [new("down", StageText.Down)] : Beliefs,
        .. view.Lens is null && view.Membership.DetectsFailures ? Counts : NoEntries,
        .. view.Beliefs.Forgotten > 0
            ? [new("unknown", view.Lens is null ? StageText.Forgotten : UiText.Belief.Absent, StageFilter.OfRing(6))]
            : NoEntries,
        .. view.Capabilities.KnowsTruth ? Messages(view) : [Unknown],
        .. view.HasNeighbors && view.Nodes <= FrameBuilder.MaxLabelled
            ? [new("neighbors", StageText.Neighbors)] : NoEntries,
    ];

    private static LegendEntry[] NoEntries => [];

    private static LegendEntry[] Beliefs { get; } =
    [
        new("alive", StageText.Alive, StageFilter.OfRing(1)),
        Suspect,
        new("dead", StageText.Dead, StageFilter.OfRing(3)),
    ];

    // Without a selected observer, the rings show how many other nodes hold the belief.
    private static LegendEntry[] Counts { get; } =
        [Suspect, new("dead-to-some", StageText.DeadToSome, StageFilter.OfRing(3))];

    private static IEnumerable<LegendEntry> Messages(ClusterView view) =>
    [
        .. view.ExpectsValue ? [ValueMessages] : NoEntries,
        .. view.Membership == MembershipKind.Swim ? Probes : NoEntries,
        .. from type in (view.Membership as ProtocolDefinition)?.Messages ?? []
           select new LegendEntry($"own-{type.Number}", type.Name, StageFilter.OfKinds((int)type.Kind))
           {
               Shape = type.Mark,
           },
    ];

    private static IEnumerable<LegendEntry> Values(ClusterView view) =>
    [
        new("none", StageText.DoesNotKnow, StageFilter.OfSlot(0)),
        .. from held in view.IsWritten ? view.Values.DistinctBy(held => held.Slot) : []
           orderby held.Slot
           let value = held.Value.ToString(CultureInfo.InvariantCulture)
           let slot = Math.Clamp(held.Slot, 1, 3)
           select new LegendEntry(SlotMarks[slot], StageText.Holds(value), StageFilter.OfSlot(slot)),
        .. view.Newest.Number > 1
            ? [new LegendEntry("stale", StageText.Stale, StageFilter.OfSlot(StaleFill))] : NoEntries,
    ];
}

/// <summary>Selects the elements of the stage to highlight. The numbers are those of the frame format.</summary>
public sealed record StageFilter
{
    /// <summary>The fills to highlight, or null.</summary>
    public IReadOnlyList<int>? Slots { get; init; }

    /// <summary>The rings to highlight, or null.</summary>
    public IReadOnlyList<int>? Rings { get; init; }

    /// <summary>The kinds of messages to highlight, or null.</summary>
    public IReadOnlyList<int>? Kinds { get; init; }

    /// <summary>Creates a filter for nodes with a fill.</summary>
    public static StageFilter OfSlot(int slot) => new() { Slots = [slot] };

    /// <summary>Creates a filter for nodes with a ring.</summary>
    public static StageFilter OfRing(int ring) => new() { Rings = [ring] };

    /// <summary>Creates a filter for messages of the given kinds.</summary>
    public static StageFilter OfKinds(params int[] kinds) => new() { Kinds = kinds };
}
