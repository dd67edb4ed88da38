using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>Two messages that spread at the same time, and of which one pruned a link that the other used.</summary>
/// <param name="Pruning">The message whose duplicate pruned the link.</param>
/// <param name="Other">The message whose first copy passed over the link.</param>
internal sealed record MessageOverlap(BroadcastMessage Pruning, BroadcastMessage Other)
{
    /// <summary>The overlap as a sentence without its period.</summary>
    public string Text => $"{NameOf(Pruning)} had overlapped with {NameOf(Other)} at {CausePhrases.Time(Begin)}, "
        + "and its duplicates had pruned a link that the other one used";

    private Instant Begin => Pruning.At > Other.At ? Pruning.At : Other.At;

    /// <summary>Returns the overlap that has pruned a link; null if the record shows none.</summary>
    /// <param name="record">The record of the run.</param>
    /// <param name="census">Its messages.</param>
    /// <param name="end">The event with which a link ceased to carry whole messages at one of its nodes.</param>
    public static MessageOverlap? Find(RunRecord record, BroadcastCensus census, TraceEntry end)
    {
        var one = end.Stamp.Node;
        var other = end.What.Subject;
        var isClosed = end.What.Number == 0;
        if (isClosed || record.LastBefore(end.Stamp.Id, entry => IsPrune(record, entry, one, other)) is not { } prune)
        {
            return null;
        }

        var pruning = census.Messages[(int)prune.What.Number - 1];
        var isSharedTree = end.What.Value == NodeId.None.Index;
        var overlaps =
            from spread in census.Messages
            where spread != pruning && (isSharedTree || spread.Message.Author == pruning.Message.Author)
            where spread.Message.At <= pruning.LastDeliveryAt && pruning.Message.At <= spread.LastDeliveryAt
            where spread.Message.At <= prune.Stamp.At
            where CameOver(spread, one, other) || CameOver(spread, other, one)
            select new MessageOverlap(pruning.Message, spread.Message);
        return overlaps.FirstOrDefault();
    }

    private static string NameOf(BroadcastMessage message) =>
        $"message {CausePhrases.Number(message.Number)} of {message.Author}";

    // A duplicate between two nodes that was followed at once by a change of their link.
    private static bool IsPrune(RunRecord record, TraceEntry entry, NodeId one, NodeId other) =>
        entry.Kind == TraceKind.Reported
        && BroadcastEvent.Of(entry.What) is { Step: BroadcastStep.Duplicate, Peer: var peer }
        && ((entry.Stamp.Node == one && peer == other) || (entry.Stamp.Node == other && peer == one))
        && record.Find(entry.Stamp.Id + 1) is { Kind: TraceKind.Reported, What.Kind: NodeEventKind.LinkChanged } next
        && next.Stamp.Cause == entry.Stamp.Cause;

    private static bool CameOver(BroadcastSpread spread, NodeId from, NodeId to) =>
        spread.ReceiptOf(to) is { WasRequested: false } receipt && receipt.From == from;
}
