using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Causes;

/// <summary>
/// Computes how likely it is that a node has not received the newest value yet: at each interval, each informed node
/// sends it to <c>FanOut</c> others, drawn without replacement, and each message is lost with the probability of the
/// network. The simulation does not use this result.
/// </summary>
internal static class IgnoranceModel
{
    /// <summary>
    /// Returns the probability and a description of the model; null and an empty text if the model does not cover the
    /// dissemination mode.
    /// </summary>
    public static (double? None, string Words) Of(Inquiry inquiry, Generation newest)
    {
        var options = inquiry.Scenario.Node.Dissemination;
        var others = inquiry.Cluster.NodeCount - 1;
        if (options.Mode != DisseminationMode.Push || options.Peers != PeerSelection.Uniform || others < 1)
        {
            return (null, "");
        }

        var rounds = Rounds(inquiry, newest);
        var share = Math.Min(1.0, (double)options.FanOut / others) * (1 - inquiry.Cluster.Network.Loss.Value);
        var none = Math.Pow(1 - share, rounds);
        var sent = FormattableString.Invariant(
            $"informed nodes have sent it {rounds} times, each time to {options.FanOut} of {others}");
        if (options.Stop != StopRule.Never)
        {
            return (none, $"{sent}; because of the stop rule, it may never arrive");
        }

        var informed = inquiry.Cluster.Census.Informed;
        var perInterval = informed * Math.Log(1 - Math.Min(share, 0.999999));
        var wait = perInterval < 0 ? Math.Log(0.05) / perInterval * options.Interval.TotalSeconds : 0;
        var by = inquiry.At.Seconds + wait;
        return (none, FormattableString.Invariant(
            $"{sent}; with {informed} informed, 95 % of the uninformed nodes would know it by {by:0.0} s"));
    }

    // Several messages sent by a node at the same time count as one round.
    private static int Rounds(Inquiry inquiry, Generation newest)
    {
        var told = new HashSet<(NodeId, long)>();
        foreach (var entry in inquiry.Record.Entries)
        {
            if (entry is { Kind: TraceKind.Sent, Message.Kind: MessageKind.Push }
                && entry.Message.Value.Generation == newest)
            {
                told.Add((entry.Flight.From, entry.Stamp.At.Microseconds));
            }
        }

        return told.Count;
    }
}
