using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.UserNodes;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Stage;

/// <summary>A symbol of the stage, its meaning, and the filter that is applied when it is selected.</summary>
public sealed record LegendEntry(string Mark, string Text, StageFilter? Filter = null)
{
    /// <summary>The symbol of a protocol's own message; null if the style sheet draws the symbol.</summary>
    public MessageMark? Shape { get; init; }

    /// <summary>The marks that the stage reports while it draws the symbol; one of them is enough.</summary>
    public IEnumerable<string> Marks =>
        (Filter?.Kinds ?? []).Select(kind => FormattableString.Invariant($"kind-{kind}")).Prepend(Mark);

    /// <summary>Returns the entry for the badge of a belief.</summary>
    public static LegendEntry Of(MemberState belief, string text) => new($"believes-{(int)belief}", text);

    /// <summary>The corners of <see cref="Shape"/> for an SVG polygon.</summary>
    public string Points => string.Join(' ', (Shape?.Points ?? []).Select(
        point => string.Create(CultureInfo.InvariantCulture, $"{point.X},{point.Y}")));
}

/// <summary>
/// The entries of the legend. The stage reports which marks it draws (js/stage/legend-marks.mjs); marks that carry
/// their own words need no entry.
/// </summary>
internal static class LegendEntries
{
    private const int StaleFill = 4;

    private static readonly string[] SlotMarks = ["none", "a", "b", "c"];

    private static readonly LegendEntry[] Messages =
    [
        Of("push", StageText.Push,
            MessageKind.Push, MessageKind.PullReply, MessageKind.Exchange, MessageKind.ExchangeReply),
        Of("pull", StageText.Pull, MessageKind.Pull, MessageKind.PushFeedback),
        Of("ping", StageText.Ping, MessageKind.Ping, MessageKind.PingRequest, MessageKind.StreamPing),
        Of("ack", StageText.Ack, MessageKind.Ack, MessageKind.Nack, MessageKind.StreamAck),
        Of("update", StageText.Update, MessageKind.Gossip),
        Of("sync", StageText.Sync, MessageKind.SyncRequest, MessageKind.SyncReply),
    ];

    private static readonly LegendEntry[] Others =
    [
        new("tree", StageText.Tree), new("told", StageText.Tree), new("probe", StageText.Probe),
        new("redundant", StageText.Redundant), new("lost", StageText.LostMessage),
        new("silent", StageText.Silent), new("down", StageText.Down), new("gone", StageText.Gone),
        new("paused", StageText.Paused), new("slow", StageText.Slow), new("lossy", StageText.Lossy),
        new("partition", StageText.Partition), new("cut-off", StageText.CutOff),
        new("groups", StageText.Groups), new("cut", StageText.Cut),
        new("sampled", StageText.Sampled), new("observer", StageText.Observer),
    ];

    /// <summary>Returns the entries for the marks that the stage draws.</summary>
    public static IReadOnlyList<LegendEntry> Of(ClusterView view, IReadOnlyCollection<string> marks) =>
        [.. Of(view).Where(entry => entry.Marks.Any(marks.Contains))];

    /// <summary>Returns the entries for all marks that the stage of a cluster could draw now.</summary>
    public static IReadOnlyList<LegendEntry> Of(ClusterView view)
    {
        var protocol = view.Membership as ProtocolDefinition;

        // A phone shows only the first entries, so those about the subject come first.
        return
        [
            .. Beliefs(view, view.WatchedWords ?? protocol?.Words ?? MemberWords.Default),
            .. Holdings(view), .. Rings(view),
            .. Gauges(view, protocol?.Gauges ?? []), .. Messages,
            .. from type in new ProtocolStack(protocol, PayloadOf(view)).Messages
               select Of($"own-{type.Number}", type.Name, type.Kind) with { Shape = type.Mark },
            .. Others,
            new("neighbors", protocol is UserNodeProtocol ? StageText.SuggestedNeighbors : StageText.Neighbors),
        ];
    }

    private static LegendEntry Of(string mark, string text, params MessageKind[] kinds) =>
        new(mark, text, StageFilter.OfKinds([.. kinds.Select(kind => (int)kind)]));

    private static IEnumerable<LegendEntry> Holdings(ClusterView view) => view switch
    {
        { Items: { } items } => Keys(view, items),
        { Broadcast: { } broadcast } => BroadcastText.Legend(broadcast),
        { Estimates: not null } => FigureText.LegendOfEstimates,
        { Links: { } links } => ValuesAndLinks(view, links),
        _ => Values(view),
    };

    private static PayloadDefinition? PayloadOf(ClusterView view) =>
        view.Items?.Payload ?? view.Broadcast?.Payload ?? (view as LabView)?.Scenario.Payload;

    // A phone shows only the first entries, and the plain disc says least.
    private static IEnumerable<LegendEntry> ValuesAndLinks(ClusterView view, LinkSummary links)
    {
        var selected = view.Selected is { } node ? view.Names.Of(node.Id) : StageText.ThisNode;
        return [.. Values(view).Skip(1), .. FigureText.LegendOf(links, selected), Values(view).First()];
    }

    private static IEnumerable<LegendEntry> Gauges(ClusterView view, IReadOnlyList<Gauge> gauges)
    {
        var observer = view.Lens is { } lens ? view.Names.Of(lens) : null;
        var subject = view is { Lens: null, Subject.Member: { } member } ? view.Names.Of(member) : StageText.ThisNode;
        return gauges.Select(
            (gauge, place) => new LegendEntry($"gauge-{place}", StageText.Gauge(gauge, subject, observer)));
    }

    private static LegendEntry[] Rings(ClusterView view) =>
    [
        new("alive", StageText.Alive, StageFilter.OfRing(1)),
        new("suspect", StageText.Suspect, StageFilter.OfRing(2)),
        new("timer", StageText.Timer),
        view.Lens is null
            ? new("dead-to-some", StageText.DeadToSome, StageFilter.OfRing(3))
            : new("dead", StageText.Dead, StageFilter.OfRing(3)),
        new("left", StageText.Left, StageFilter.OfRing(4)),
        new("unknown", NameOfUnknown(view), StageFilter.OfRing(6)),
    ];

    private static string NameOfUnknown(ClusterView view) => view switch
    {
        { Capabilities.KnowsTruth: false } => UiText.Belief.Unknown,
        { Lens: null } => StageText.Forgotten,
        _ => UiText.Belief.Absent,
    };

    // Labeled discs have badges; in a cloud or grid they are dots.
    private static IEnumerable<LegendEntry> Beliefs(ClusterView view, MemberWords words)
    {
        if (view.Subject.Member is not { } member)
        {
            yield break;
        }

        var name = view.Names.Of(member);
        foreach (var state in Enum.GetValues<MemberState>().OrderDescending())
        {
            var text = words.Of(state).Verb(1, name);
            yield return LegendEntry.Of(state, text);
            if (state != MemberState.Alive)
            {
                yield return new($"heard-{(int)state}", text);
            }
        }

        yield return new("believes-nothing", StageText.DoesNotList(name));
    }

    // A phone shows only the first entries, so those of the work that is left come first.
    private static IEnumerable<LegendEntry> Keys(ClusterView view, ItemsView items)
    {
        var same = view.Running < view.Nodes ? KeyText.SameWhereRunning : KeyText.Same;
        LegendEntry[] discs = view.Subject.Key is { } key
            ?
            [
                new("a", KeyText.NewestOf(key)), new("stale", KeyText.Stale), new("lacks-key", KeyText.Missing),
                new("b", KeyText.Returned), new("none", KeyText.UnwrittenOf(key)),
            ]
            : [new("a", KeyText.AllCurrent), new("level", KeyText.ShareCurrent), new("none", same)];
        return
        [
            .. discs, new("cell-newest", KeyText.Newest), new("cell-stale", KeyText.Stale),
            new("cell-missing", KeyText.Missing), new("cell-returned", KeyText.Returned),
            new("cell-new-siblings", KeyText.NewSiblings), new("cell-some-siblings", KeyText.SomeSiblings),
            new("cell-siblings", KeyText.Siblings), new("cell-new-tombstone", KeyText.NewTombstone),
            new("cell-old-tombstone", KeyText.OldTombstone), new("cell-tombstone", KeyText.Tombstone),
            new("cell-same", same), new("cell-empty", KeyText.Empty),
            new("ranges", KeyText.Ranges((items.Count + ItemCells.MaxCount - 1) / ItemCells.MaxCount)),
            new("place-different", KeyText.Different), new("place-equal", KeyText.Equal),
            new("place-open", KeyText.OnItsWay), new("place-unsent", KeyText.NotSent), new("cell-sent", KeyText.Sent),
            new("cell-gap", KeyText.Gap),
        ];
    }

    private static IEnumerable<LegendEntry> Values(ClusterView view) =>
    [
        new("none", view.Capabilities.HasValues && view.HasInitialValue
            ? StageText.Initial : StageText.Member, StageFilter.OfSlot(0)),
        .. from held in view.IsWritten ? view.Values.DistinctBy(held => held.Slot) : []
           orderby held.Slot
           let slot = Math.Clamp(held.Slot, 1, 3)
           let text = StageText.Holds(held.Name()) + view.Names.WriterOf(held, view.Values)
           select new LegendEntry(SlotMarks[slot], text, StageFilter.OfSlot(slot)),
        new("stale", StageText.Stale, StageFilter.OfSlot(StaleFill)),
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
