using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Enters the causes of a late or missing message into the graph, the summary and the trials.</summary>
/// <param name="inquiry">The repeated run.</param>
/// <param name="graph">The graph to fill.</param>
internal sealed class BroadcastFindings(Inquiry inquiry, CauseGraphBuilder graph)
{
    /// <summary>Maximum number of causes of one kind that an effect has in the graph.</summary>
    public const int MaxReasons = 4;

    private readonly List<RunChange> _trials = [];
    private bool _hasLoss;

    /// <summary>The answer in a few sentences.</summary>
    public BroadcastSummary Summary { get; } = new(inquiry.Question.Node);

    /// <summary>The changes that verify the answer.</summary>
    public IReadOnlyList<RunChange> Trials => _trials;

    /// <summary>Returns the periods between two times in which a node was stopped, paused or slow.</summary>
    public IEnumerable<MachineFaultPeriod> StallsOf(NodeId node, Instant from, Instant until) =>
        graph.MachineFaultHistory.Periods.Where(period => period.Node == node
            && period.Kind != MachineFaultKind.Left && period.From <= until && period.Until > from && from < until);

    /// <summary>Adds these periods as causes of an effect.</summary>
    public void AddStall(CauseNode effect, NodeId node, Instant from, Instant until) =>
        AddStalls(effect, StallsOf(node, from, until));

    /// <summary>Adds the last of some periods as causes of an effect.</summary>
    public void AddStalls(CauseNode effect, IEnumerable<MachineFaultPeriod> periods)
    {
        foreach (var period in periods.TakeLast(MaxReasons))
        {
            var node = period.Node;
            var state = period.Kind switch
            {
                MachineFaultKind.Down => "not running",
                MachineFaultKind.Paused => "paused",
                _ => "slow",
            };
            var time = CausePhrases.Time(period.From);
            Summary.AddCause(period.From == period.Until
                ? $"{node} was {state} for an instant at {time}"
                : $"{node} was {state} from {time}{CausePhrases.Until(period.Until)}");
            AddFault(effect, period.Command);
        }
    }

    /// <summary>Adds a command as a cause, and a run without it; nothing for null.</summary>
    public void AddFault(CauseNode effect, TraceEntry? command)
    {
        if (command is not null)
        {
            graph.AddCommand(effect, command);
            TryWithout(command);
        }
    }

    /// <summary>Adds a run without a command.</summary>
    public void TryWithout(TraceEntry command) => _trials.Add(RunChange.Without(command));

    /// <summary>Adds what has made the link of a copy lose packets, and a run without that.</summary>
    public void AddLoss(CauseNode effect, MessageHistory way) =>
        AddLoss(effect, ConnectionLosses.FindCommand(inquiry.Record, way.Sent.Flight, way.Sent.Stamp.Id));

    /// <summary>Adds the present loss of the network beside other faults, because it can hide their effect.</summary>
    public void AddStandingLoss(CauseNode effect)
    {
        var loss = inquiry.Cluster.Network.Loss;
        if (loss.IsZero || _hasLoss || _trials.Count == 0)
        {
            return;
        }

        Summary.AddRemark($"the network also loses {loss} of all packets, which can delay any message");
        AddLoss(effect, inquiry.Record.Commands.LastOrDefault(entry => entry.Command is SetNetwork { Loss: not null }));
    }

    /// <summary>Adds what has limited the uplink of a node at a time, and runs in which less has to wait.</summary>
    public void AddUplink(CauseNode effect, NodeId sender, Instant at)
    {
        var network = inquiry.Scenario.Network;
        var last = inquiry.Record.Commands.LastOrDefault(entry => entry.Stamp.At <= at
            && (entry.Command is HealNetwork || (entry.Command is SetUplink uplink && uplink.Node == sender)));
        if (last is { Command: SetUplink { Kbit: > 0 } })
        {
            AddFault(effect, last);
        }
        else if (network.UplinkKbit > 0)
        {
            graph.AddLeaf(effect, CauseForm.Setting,
                $"uplinks are limited to {CausePhrases.Number(network.UplinkKbit)} kbit/s");
            _trials.Add(new RunChange("if the uplinks had had no limit") { Network = network with { UplinkKbit = 0 } });
        }

        TryRemedies(BroadcastProblem.UplinkQueue);
    }

    /// <summary>Adds runs with the settings that the payload proposes for a problem.</summary>
    public void TryRemedies(BroadcastProblem problem)
    {
        var node = inquiry.Scenario.Node;
        _trials.AddRange(
            from remedy in inquiry.Scenario.Payload?.Remedies ?? []
            where remedy.Problem == problem && !remedy.Setting.Get(node).Equals(remedy.Value)
            select RunChange.OfSetting(node, remedy.Setting, remedy.Value));
    }

    private void AddLoss(CauseNode effect, TraceEntry? command)
    {
        _hasLoss = true;
        var network = inquiry.Scenario.Network;
        if (command is not null)
        {
            AddFault(effect, command);
        }
        else if (!network.Loss.IsZero)
        {
            graph.AddLeaf(effect, CauseForm.Setting, $"the network loses {network.Loss} of all packets");
            _trials.Add(new RunChange("if no packet had been lost") { Network = network with { Loss = Ratio.Zero } });
        }
    }
}
