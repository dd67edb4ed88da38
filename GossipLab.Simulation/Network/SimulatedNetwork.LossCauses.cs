using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Network;

/// <content>The random draw that lost a message, for explanations.</content>
public sealed partial class SimulatedNetwork
{
    /// <summary>
    /// Returns the draw that lost a message at random; null if the network with its current settings would not lose it.
    /// </summary>
    internal LossDraw? DrawOf(NodeId from, NodeId to, Instant sentAt, int placeInTurn)
    {
        var key = KeyOf(from, to, placeInTurn);
        _links.TryGetValue((from.Index, to.Index), out var link);
        return Hit(sentAt, key, Loss, LossSource.Network) ?? Hit(sentAt, ~key, link.Loss, LossSource.Link)
            ?? Hit(sentAt, key ^ NodeSalt, LossOf(from), LossSource.Sender)
            ?? Hit(sentAt, (key + 1) ^ NodeSalt, LossOf(to), LossSource.Receiver)
            ?? Hit(sentAt, key ^ ZoneSalt, ZoneLoss(from, to), LossSource.Zones);
    }

    private Ratio LossOf(NodeId node) => _nodeLoss.TryGetValue(node.Index, out var loss) ? loss : Ratio.Zero;

    private LossDraw? Hit(Instant sentAt, ulong key, Ratio chance, LossSource source) =>
        Rolls(DrawPurpose.Loss, sentAt, key, chance)
            ? new LossDraw(_random.Draw(DrawPurpose.Loss, sentAt, key).Next() / Math.Pow(2, 64), chance, source) : null;

    /// <summary>A random draw that lost a message.</summary>
    /// <param name="Roll">The number drawn, 0 to 1. The message is lost because it is below the chance.</param>
    /// <param name="Chance">The probability of losing the message.</param>
    /// <param name="Source">The setting that the probability comes from.</param>
    internal readonly record struct LossDraw(double Roll, Ratio Chance, LossSource Source);

    /// <summary>The setting that made a message get lost at random.</summary>
    internal enum LossSource : byte
    {
        Network,
        Link,
        Sender,
        Receiver,
        Zones,
    }
}
