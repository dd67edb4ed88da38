using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Follows what packet loss does to the ordered connections of a run.</summary>
internal sealed class ConnectionLosses
{
    // The messages behind a repeated one arrive a microsecond apart.
    private static readonly TimeSpan MaxGap = TimeSpan.FromMicroseconds(1);

    private readonly Dictionary<(NodeId From, NodeId To), Instant> _delayedUntil = [];
    private readonly Dictionary<(NodeId From, NodeId To), List<(TraceStamp Stamp, Flight Flight)>> _stalls = [];

    /// <summary>Returns the last command before an event that has made a link lose packets; null if none has.</summary>
    public static TraceEntry? FindCommand(RunRecord record, Flight flight, long before)
    {
        var seen = new HashSet<(Type Kind, NodeId Node)>();
        var isHealed = false;
        foreach (var entry in record.Commands.Where(entry => entry.Stamp.Id < before).Reverse())
        {
            isHealed |= entry.Command is HealNetwork;
            var (loss, node) = entry.Command switch
            {
                SetNetwork network => (network.Loss, NodeId.None),
                SetNodeLoss one when !isHealed && (one.Node == flight.From || one.Node == flight.To) =>
                    (one.Loss, one.Node),
                SetLink link when !isHealed && link.Covers(flight.From, flight.To) => (link.Loss, NodeId.None),
                _ => ((Ratio?)null, NodeId.None),
            };

            // A later command of the same kind has replaced an earlier one.
            if (loss is { } chance && entry.Command is { } command && seen.Add((command.GetType(), node))
                && !chance.IsZero)
            {
                return entry;
            }
        }

        return null;
    }

    /// <summary>Takes an ordered message, and returns whether it or one before it waits for repeated packets.</summary>
    public bool NoteSent(SimulatedNetwork network, in Flight flight)
    {
        var link = (flight.From, flight.To);
        var isDelayed = network.RepeatWaitOf(flight.From, flight.To, flight.SentAt) != TimeSpan.Zero
            || (_delayedUntil.TryGetValue(link, out var until) && flight.SentAt < until
                && flight.DueAt - until <= MaxGap);
        if (isDelayed)
        {
            _delayedUntil[link] = flight.DueAt;
        }

        return isDelayed;
    }

    /// <summary>Takes an ordered message whose packets did not pass.</summary>
    public void NoteStall(in TraceStamp stamp, in Flight flight)
    {
        var link = (flight.From, flight.To);
        _stalls.TryAdd(link, []);
        _stalls[link].Add((stamp, flight));
    }

    /// <summary>Returns the stalled message that has ended a connection at a time; null if none has.</summary>
    public (TraceStamp Stamp, Flight Flight)? FindStall(NodeId node, NodeId peer, Instant endedAt) =>
        StallsOf(node, peer).Concat(StallsOf(peer, node))
            .Where(stall => (endedAt - stall.Flight.SentAt - OrderedConnections.Timeout).Duration() <= MaxGap)
            .Cast<(TraceStamp, Flight)?>().FirstOrDefault();

    private List<(TraceStamp Stamp, Flight Flight)> StallsOf(NodeId from, NodeId to) =>
        _stalls.GetValueOrDefault((from, to)) ?? [];
}
