using GossipLab.Simulation.Broadcasts;

namespace GossipLab.Analysis.Runs;

/// <summary>How some messages of a broadcast have spread. Those that reached nobody count only in the share.</summary>
/// <param name="Copies">Copies that have arrived for each delivery.</param>
/// <param name="MeanHop">The mean number of links that a first copy has passed.</param>
/// <param name="LastHop">The highest such number of a message, on average.</param>
/// <param name="Time">The median time from the publication of a message to its last delivery.</param>
/// <param name="Delivered">Share of the running nodes that have got a message, on average; 0 to 1.</param>
/// <param name="Requests">Number of times that a node has asked for a message, for each message.</param>
public sealed record BroadcastResult(
    double Copies, double MeanHop, double LastHop, TimeSpan Time, double Delivered, double Requests)
{
    /// <summary>Returns the results so far; null without a broadcast, and before the first delivery.</summary>
    /// <param name="census">The census of the run; or null.</param>
    /// <param name="messages">The places of the messages in the census. Default: all.</param>
    public static BroadcastResult? Of(BroadcastCensus? census, Range? messages = null)
    {
        var all = census?.Messages.Take(messages ?? Range.All).ToList() ?? [];
        var spread = all.FindAll(message => message.Deliveries > 0);
        if (census is null || spread.Count == 0)
        {
            return null;
        }

        var deliveries = spread.Sum(message => (double)message.Deliveries);
        var times = spread.Select(message => message.LastDeliveryAt - message.Message.At).Order().ToList();
        return new BroadcastResult(
            spread.Sum(message => (double)message.Copies) / deliveries,
            spread.Sum(message => message.Deliveries * message.MeanHop.GetValueOrDefault()) / deliveries,
            spread.Average(message => message.LastHop),
            times[times.Count / 2],
            all.Average(census.CountReached) / Math.Max(1, census.Running),
            all.Average(message => message.Requests));
    }
}
