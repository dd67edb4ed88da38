using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Broadcasts;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>The phases of a message that have a moment on the timeline.</summary>
internal enum BroadcastPhase
{
    Other,
    Lost,
    CutOff,
    Asking,
    Complete,
    Tree,
}

/// <summary>The state of the shown message in words.</summary>
internal sealed record BroadcastState(BroadcastPhase Phase, StageSentence Sentence);

/// <summary>Describes the present state of a broadcast. It reads the censuses, and knows no rule.</summary>
internal static class BroadcastSentences
{
    public const string OneAtATime = "The stage follows one message at a time.";

    private const string Waiting = "Those with a ring have heard of the message, and wait for it.";

    /// <summary>Returns the state of the shown message.</summary>
    /// <param name="shown">The message.</param>
    /// <param name="facts">The cluster.</param>
    /// <param name="wasCutOff">Whether nodes have been cut off from this message.</param>
    public static BroadcastState Of(ShownBroadcast shown, IClusterFacts facts, bool wasCutOff)
    {
        if (shown.Census.Running == 0)
        {
            return Plain("No node runs.");
        }

        if (shown.Spread is not { } spread)
        {
            return Plain("No message has been sent yet.");
        }

        if (shown.Informed == 0)
        {
            return new(BroadcastPhase.Lost, new($"No running node has {NameOf(shown.Number)}.", Tone.Plain));
        }

        return shown.IsComplete ? OfComplete(shown, spread, wasCutOff) : OfIncomplete(shown, spread, facts, wasCutOff);
    }

    // After a line break, the number would seem to begin a list.
    public static string NameOf(int message) => $"message\u00A0{Quantity.Of(message)}";

    private static BroadcastState Plain(string text) => new(BroadcastPhase.Other, new(text, Tone.Plain));

    // Where all links are strong, a tree would be chance.
    private static int? CountTrees(ShownBroadcast shown, BroadcastSpread spread) =>
        shown.Links.Styles.Any(style => style.IsFaint) ? StrongLinks.CountTrees(shown, spread.Message.Author) : null;

    private static BroadcastState OfComplete(ShownBroadcast shown, BroadcastSpread spread, bool wasCutOff)
    {
        var census = shown.Census;
        var nodes = census.Running < census.NodeCount ? "running node" : "node";
        var lead = census.Running switch
        {
            1 => $"The only {nodes} has {NameOf(shown.Number)}.",
            2 => $"Both {nodes}s have {NameOf(shown.Number)}.",
            var count => $"All {Quantity.Of(count)} {nodes}s have {NameOf(shown.Number)}.",
        };
        if (shown.Number < census.Messages.Count)
        {
            return new(BroadcastPhase.Other, new(lead, Tone.Value, OneAtATime));
        }

        var asked = NodesOf(shown).Count(spread.CameOnRequest);
        var requests = asked == 0 ? null : $"Of them, {Quantity.Of(asked)} got it on request.";
        if (!shown.IsDone || spread.CopiesPerDelivery is not { } copies)
        {
            return new(BroadcastPhase.Other, new(lead, Tone.Value, requests ?? PruningOf(shown)));
        }

        var cost = spread.Copies == spread.Deliveries
            ? "None got it twice." : $"They got {Quantity.Copies(copies)} copies each.";
        if (CountTrees(shown, spread) != 1)
        {
            return new(BroadcastPhase.Complete, new(lead, Tone.Value, requests ?? cost));
        }

        var tree = wasCutOff && NodesOf(shown).Any(node => IsRepaired(shown, spread, node))
            ? "Requests have repaired the tree."
            : $"{requests ?? cost} The {shown.Links.Styles[0].Name}s form a tree.";
        return new(BroadcastPhase.Tree, new(lead, Tone.Value, tree));
    }

    private static BroadcastState OfIncomplete(
        ShownBroadcast shown, BroadcastSpread spread, IClusterFacts facts, bool wasCutOff)
    {
        var others = NodesOf(shown).Where(node => shown.Cluster.Condition(node).IsUp && !shown.Has(node)).ToList();
        if (shown.IsDone && others.TrueForAll(node => shown.Census.StartedAfter(spread, node)))
        {
            var late = others is [var only] ? $"{only} has" : "The others have";
            var start = $"{late} started since, without earlier messages.";
            return new(BroadcastPhase.Other, new(CountOf(shown), Tone.Value, start));
        }

        if (StrongLinks.CountReachable(shown, spread.Message.Author) == shown.Informed)
        {
            var whole = CountTrees(shown, spread) is null ? "" : " from the tree";
            var cut = $"{Quantity.Of(others.Count, "node is", "nodes are")} cut off{whole}.";
            if (RequestOf(shown, spread) is { } request)
            {
                return new(BroadcastPhase.Asking, new(cut, Tone.Suspect, request));
            }

            var author = spread.Message.Author;
            var isPartitioned = others.TrueForAll(node => facts.AreSeparated(author, node));
            var cause = isPartitioned ? PartitionOf(author, "that part") : ReasonOfCut(shown, others);
            return new(BroadcastPhase.CutOff, new(cut, Tone.Suspect, cause));
        }

        // A number in the caption would lag behind the counter on the stage, which changes with each frame.
        var hasCounter = shown.Census.NodeCount <= FrameBuilder.MaxWithFlights;
        var lead = shown.IsDone || !hasCounter
            ? CountOf(shown) : $"Message\u00A0{Quantity.Of(shown.Number)} is on its way.";
        var detail = ObstacleOf(shown, spread, facts, others) ?? ProgressOf(shown, spread, wasCutOff);
        return new(BroadcastPhase.Other, new(lead, Tone.Value, detail));
    }

    // Where not even a faint link is left, no request will bring the message.
    private static string ReasonOfCut(ShownBroadcast shown, List<NodeId> others)
    {
        if (shown.Waiting.Any())
        {
            return Waiting;
        }

        var hasLink = others.Exists(
            node => shown.Links.Of(node).Any(link => shown.Links.IsRunning(link.Peer) && shown.Has(link.Peer)));
        return hasLink
            ? $"No {shown.Links.Styles[0].Name} leads there from a node that has {NameOf(shown.Number)}."
            : $"No link at all is left to a node that has {NameOf(shown.Number)}.";
    }

    private static IEnumerable<NodeId> NodesOf(ShownBroadcast shown) =>
        Enumerable.Range(0, shown.Census.NodeCount).Select(index => new NodeId(index));

    private static string CountOf(ShownBroadcast shown)
    {
        var verb = shown.Informed == 1 ? "has" : "have";
        var running = Quantity.Of(shown.Census.Running);
        return $"{Quantity.Of(shown.Informed)} of {running} nodes {verb} {NameOf(shown.Number)}.";
    }

    // The link over which a node has asked carries whole messages now.
    private static bool IsRepaired(ShownBroadcast shown, BroadcastSpread spread, NodeId node) =>
        spread.CameOnRequest(node) && shown.ReceiptOf(node) is { } receipt
        && StrongLinks.Leads(shown.Links, receipt.From, node, spread.Message.Author);

    // The oldest open request.
    private static string? RequestOf(ShownBroadcast shown, BroadcastSpread spread)
    {
        var asker = shown.Waiting.Where(node => shown.WaitOf(node) is { HasAsked: true })
            .OrderBy(node => shown.WaitOf(node)?.Since).ThenBy(node => node.Index).FirstOrDefault(NodeId.None);
        if (shown.WaitOf(asker) is not { Peer: var peer })
        {
            return null;
        }

        var joins = StrongLinks.Leads(shown.Links, asker, peer, spread.Message.Author)
            && CountTrees(shown, spread) is not null;
        return joins
            ? $"{asker} asks {peer} for the message, and for a link in the tree."
            : $"{asker} asks {peer} for the message.";
    }

    private static string? ObstacleOf(
        ShownBroadcast shown, BroadcastSpread spread, IClusterFacts facts, List<NodeId> others)
    {
        var cluster = shown.Cluster;
        var author = spread.Message.Author;
        if (others.TrueForAll(node => cluster.Condition(node).IsPaused))
        {
            return "Only paused nodes lack it.";
        }

        var separated = others.Count(node => facts.AreSeparated(author, node));
        if (separated > 0)
        {
            return PartitionOf(author, separated == others.Count ? "the rest" : "some nodes");
        }

        if (shown.HasStalled)
        {
            return "Packet loss has stalled a copy.";
        }

        if (!shown.IsDone && !cluster.Network.Loss.IsZero)
        {
            return $"{cluster.Network.Loss} of all packets are lost and must be repeated.";
        }

        var queued = cluster.UplinkOf(author).Count(transfer => shown.IsCopy(transfer.Message));
        if (shown.TransferTime is not null && queued > 1)
        {
            return $"{Quantity.Of(queued)} copies share the uplink of {author}.";
        }

        return shown.Number < shown.Census.Messages.Count ? OneAtATime : null;
    }

    // In a whole mesh nodes ask too, but the copy that is on its way comes first.
    private static string ProgressOf(ShownBroadcast shown, BroadcastSpread spread, bool wasCutOff)
    {
        if (shown.IsDone)
        {
            // A copy can wait at a paused node.
            var hasPaused = NodesOf(shown).Any(node => shown.Cluster.Condition(node).IsPaused && !shown.Has(node));
            return hasPaused ? "" : "No copy is on its way to the others.";
        }

        if (!shown.HasFlights && shown.Waiting.Any(node => shown.WaitOf(node) is { HasAsked: false }))
        {
            return Waiting;
        }

        var needsRequests = wasCutOff || NodesOf(shown).Any(spread.CameOnRequest);
        return needsRequests && RequestsOf(shown, spread) is { } requests ? requests : PruningOf(shown);
    }

    private static string PartitionOf(NodeId author, string whom) => $"A partition separates {whom} from {author}.";

    private static string PruningOf(ShownBroadcast shown) =>
        shown.HasPruned && shown.Links.Styles.FirstOrDefault(style => style.IsFaint) is { } faint
            ? $"A link that brings a duplicate becomes a {faint.Name}." : "";

    private static string? RequestsOf(ShownBroadcast shown, BroadcastSpread spread) =>
        NodesOf(shown).Where(node => spread.WaitOf(node) is { HasAsked: true }).Take(2).ToList() switch
        {
            [] => null,
            [var only] => $"{only} has asked {spread.WaitOf(only)?.Peer} for it.",
            _ => "Several nodes have asked for it.",
        };
}
