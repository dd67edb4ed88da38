using System.Globalization;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Topology;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>The data of the stage that changes rarely.</summary>
/// <param name="Nodes">Number of nodes.</param>
/// <param name="Epoch">Number of the run on this stage, counted from 1.</param>
public sealed record StageScene(int Nodes, int Epoch)
{
    /// <summary>The names that the cluster gives its members.</summary>
    public MemberNames Names { get; init; } = MemberNames.None;

    /// <summary>The zone of each node; null if there is only one zone.</summary>
    public IReadOnlyList<int>? Zones { get; init; }

    /// <summary>The network at the start of the run, with the names and links of the zones.</summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>Where the nodes and zones were drawn.</summary>
    public DrawnLayout Layout { get; init; } = new();

    /// <summary>The neighbors of each node; null if every node may contact every other.</summary>
    public Overlay? Overlay { get; init; }

    /// <summary>The active partitions: a name and the nodes on one side.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<int> Side)> Partitions { get; init; } = [];

    /// <summary>The links that deliver no messages, from one node to another.</summary>
    public IReadOnlyList<(int From, int To)> Cuts { get; init; } = [];

    /// <summary>The links with loss or latency of their own, sorted; empty for a large cluster.</summary>
    public IReadOnlyList<(int From, int To, Ratio Loss, TimeSpan Latency)> Links { get; init; } = [];

    /// <summary>The node whose view is shown; null for the actual state.</summary>
    public NodeId? Lens { get; init; }

    /// <summary>The color slots of the newest values, and what a message in each color carries.</summary>
    public IReadOnlyList<(int Slot, string Text)> Values { get; init; } = [];

    /// <summary>The text of each disc that holds several values, such as <c>7&amp;5</c>; else empty.</summary>
    public IReadOnlyList<string> Siblings { get; init; } = [];

    /// <summary>The protocol whose own messages need symbols; null if there is none.</summary>
    public ProtocolDefinition? Protocol { get; init; }

    /// <summary>The index of a node to highlight.</summary>
    public int? Cue { get; init; }

    /// <summary>What the stage is about.</summary>
    public StageSubject Subject { get; init; }

    /// <summary>The generation of <see cref="Values"/>.</summary>
    public long Generation { get; init; }

    /// <summary>Whether generations belong to the protocol, and do not only order the colors. Default true.</summary>
    public bool HasGenerations { get; init; } = true;

    /// <summary>The messages that stay as arrows besides the infection tree.</summary>
    public IReadOnlyList<PastMessage> PastMessages { get; init; } = [];

    /// <summary>The labels of the messages of user nodes; see <see cref="MessageTypeNames"/>.</summary>
    public IReadOnlyList<string> MessageTypes { get; init; } = [];

    /// <summary>The state of each user node, the role in a cluster with replicas, or a wrong clock.</summary>
    public IReadOnlyList<string> States { get; init; } = [];

    /// <summary>How the items of a payload are drawn; null with the one value.</summary>
    public ItemScene? Items { get; init; }

    /// <summary>The payload, if it is a broadcast; otherwise null.</summary>
    public PayloadDefinition? Broadcast { get; init; }

    /// <summary>What the stage draws besides its nodes.</summary>
    public FigureKind Figure { get; init; }

    /// <summary>The payload, whose messages need symbols; null with the one value.</summary>
    public PayloadDefinition? Payload { get; init; }

    /// <summary>Returns the scene of a run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="epoch">Number of the run on this stage, counted from 1.</param>
    public static StageScene Of(LabRun run, int epoch)
    {
        ArgumentNullException.ThrowIfNull(run);
        var network = run.Cluster.Network;
        return new StageScene(run.Cluster.NodeCount, epoch)
        {
            Zones = run.Options.Network.Zones < 2 ? null
                : [.. Enumerable.Range(0, run.Cluster.NodeCount).Select(index => network.ZoneOf(new NodeId(index)))],
            Network = run.Options.Network,
            Layout = run.Layout,
            Names = run.Names,
            Overlay = run is { Broadcast: null, Cluster.ViewLinks: null } ? run.Cluster.Overlay : null,
            Partitions =
            [
                .. network.Partitions.Select(
                    partition => (partition.Name, (IReadOnlyList<int>)[.. partition.Side.Order()]))
            ],
            Cuts = [.. network.Links.Where(link => link.Value.IsCut).Select(link => link.Key).Order()],
            Links = run.Cluster.NodeCount > FrameBuilder.MaxLabelled ? [] :
            [
                .. from link in network.Links
                   let state = link.Value
                   where !state.IsCut && !(state.Loss.IsZero && state.ExtraLatency == TimeSpan.Zero)
                   orderby link.Key
                   select (link.Key.From, link.Key.To, state.Loss, state.ExtraLatency),
            ],
            Lens = run.Lens,
            Values = [.. run.Cluster.Census.Values.Select(held => (held.Slot, held.Name(" or ")))],
            Siblings = SiblingsOf(run),
            Protocol = run.Options.Protocol,
            Cue = run.Cue,
            Subject = run.Narrator.Subject,
            Generation = run.Cluster.Census.Newest.Number,
            HasGenerations = run.Narration is { HasGenerations: true, Storage: ValueStorage.DiskOfEveryNode },
            Items = ItemScene.Of(run),
            Broadcast = run.Broadcast is null ? null : run.Options.Payload,
            Figure = IStageFigure.KindOf(run.Options),
            Payload = run.Options.Payload,
            PastMessages = [.. run.Narrator.PastMessages],
            MessageTypes = run.Flights.Types.All,
            States = run.Options switch
            {
                { UserCode: not null } => StatesOf(run),
                { HasKeys: true } => ClocksOf(run),
                _ => RolesOf(run),
            },
        };
    }

    /// <summary>
    /// Returns whether two scenes are equal. Lists are compared by their elements, except those that a run never
    /// changes.
    /// </summary>
    /// <param name="other">The other scene.</param>
    public bool Equals(StageScene? other) => other is not null
        && (Nodes, Epoch, Lens, Cue) == (other.Nodes, other.Epoch, other.Lens, other.Cue)
        && ReferenceEquals(Names, other.Names) && ReferenceEquals(Overlay, other.Overlay)
        && Layout == other.Layout && Network == other.Network && Protocol == other.Protocol && Items == other.Items
        && Links.SequenceEqual(other.Links) && PastMessages.SequenceEqual(other.PastMessages)
        && MessageTypes.SequenceEqual(other.MessageTypes) && States.SequenceEqual(other.States)
        && (Subject, Generation, HasGenerations) == (other.Subject, other.Generation, other.HasGenerations)
        && (Zones ?? []).SequenceEqual(other.Zones ?? [])
        && Cuts.SequenceEqual(other.Cuts) && Values.SequenceEqual(other.Values)
        && Siblings.SequenceEqual(other.Siblings) && Broadcast == other.Broadcast
        && Figure == other.Figure && Payload == other.Payload
        && Partitions.Count == other.Partitions.Count
        && Partitions.Zip(other.Partitions).All(pair => pair.First.Name == pair.Second.Name
            && pair.First.Side.SequenceEqual(pair.Second.Side));

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Nodes, Epoch, Lens, Cue);

    private static string[] SiblingsOf(LabRun run)
    {
        if (run.Cluster.NodeCount > FrameBuilder.MaxLabelled || run.Options.Node.Value.TieBreak != TieBreak.KeepBoth)
        {
            return [];
        }

        return [.. Enumerable.Range(0, run.Cluster.NodeCount).Select(index => TextOf(new NodeId(index)))];

        // More does not fit into a disc.
        string TextOf(NodeId id)
        {
            const int MaxLength = 7;
            var store = run.Cluster.Node(id).Store;
            var numbers = store.OtherNumbers().Prepend(store.Current.Value).ToList();
            var all = string.Join('&', numbers.Select(number => number.ToString(CultureInfo.InvariantCulture)));
            return numbers.Count switch
            {
                1 => "",
                _ when all.Length <= MaxLength => all,
                var count => $"{count} kept",
            };
        }
    }

    private static string[] ClocksOf(LabRun run)
    {
        if (run.Cluster.NodeCount > FrameBuilder.MaxLabelled)
        {
            return [];
        }

        return
        [
            .. from index in Enumerable.Range(0, run.Cluster.NodeCount)
               let offset = run.Cluster.ClockOffsetOf(new NodeId(index))
               select offset == TimeSpan.Zero ? "" : $"clock {Quantity.Offset(offset)}",
        ];
    }

    private static string[] RolesOf(LabRun run)
    {
        if (run.Cluster.NodeCount > FrameBuilder.MaxLabelled || ReplicaModel.CountOf(run.Options.Node) == 0)
        {
            return [];
        }

        return
        [
            .. from index in Enumerable.Range(0, run.Cluster.NodeCount)
               let id = new NodeId(index)
               let node = run.Cluster.Condition(id).IsUp ? run.Cluster.Node(id).Protocol : null
               select run.Names.In((node as FailureDetectorNode)?.Role ?? ""),
        ];
    }

    // The inspector has the whole text.
    private static string[] StatesOf(LabRun run)
    {
        const int MaxLength = 24;
        return
        [
            .. from index in Enumerable.Range(0, run.Cluster.NodeCount)
               let id = new NodeId(index)
               let node = run.Cluster.Condition(id).IsUp ? UserNode.Of(run.Cluster.Node(id)) : null
               select NodeLine.Shorten(node?.State ?? "", MaxLength),
        ];
    }
}
