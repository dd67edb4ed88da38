using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Simulation.Causes.CausePhrases;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Explains an estimate by what has disturbed its epoch, because nearly every message of the epoch is a cause.
/// </summary>
internal sealed class EstimateExplainer(Inquiry inquiry, CauseGraphBuilder graph, AggregateCensus census)
{
    // Of each kind, only this many commands are listed.
    private const int MaxCommands = 8;

    // With less than this weight for each running node, a change of a value counts visibly too much.
    private const double MinUsualWeight = 0.9;

    // For this many rounds, the age of an epoch is the first reason for an estimate that is off.
    private const int EarlyRounds = 8;

    // A rule that changes the sum by less has only rounded.
    private const double MaxRounding = 1e-6;

    private readonly NodeId _node = inquiry.Question.Node;
    private readonly List<string> _summary = [];
    private readonly List<RunChange> _trials = [];

    private readonly CauseNode _root = graph.Add(null, new CauseNode
    {
        Form = CauseForm.Effect, Key = "estimate", Text = TextOf(inquiry.Question.Node, census), At = inquiry.At,
        Node = inquiry.Question.Node,
    }, null);

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    public static string DescribeState(NodeId node, AggregateCensus census) => census.IsClose(census.StateOf(node))
        ? $"the estimate of {node} is within 1 % of the truth" : $"{node} has no estimate within 1 % of the truth";

    /// <summary>Returns why the node of the question has its estimate.</summary>
    public CauseGraph Explain(EpochHistories epochs)
    {
        switch (census.StateOf(_node))
        {
            case null:
                AddCommands(FaultsOf(MachineFaultKind.Down, inquiry.At).Where(fault => fault.Node == _node));
                break;
            case { Epoch: < 0 }:
                _summary.Add($"{_node} has started late, and no message has told it of the running epoch");
                AddCommands(FindStarts([_node]));
                break;
            case { } state:
                ExplainEpoch(state, epochs[state.Epoch]);
                break;
        }

        return graph.Graph() with { Summary = _summary, Trials = _trials, Related = [] };
    }

    private static string TextOf(NodeId node, AggregateCensus census) => census.EstimateOf(node) switch
    {
        _ when census.StateOf(node) is null => $"{node} is not running",
        { } estimate => $"{node} estimates {Amount(estimate)}, and the truth is {Amount(census.Truth ?? 0)}",
        _ => $"{node} has no estimate: it holds no share of the sum",
    };

    private static string ListOf(IEnumerable<NodeId> nodes) =>
        ItemPhrases.List([.. nodes.Distinct().Select(node => node.ToString())]);

    private static string DescribeLoss(LossReason reason, int count)
    {
        var messages = ItemPhrases.Count(count, "message");
        return reason switch
        {
            LossReason.Partition => $"{messages} at a partition",
            LossReason.Cut => $"{messages} on a cut link",
            LossReason.Network => $"{messages} by chance in the network",
            LossReason.ReceiverDown => $"{messages} to a node that was not running",
            LossReason.BufferFull => $"{messages} at a full receive buffer",
            LossReason.Dropped => $"{messages} by a command",
            LossReason.UplinkFull or LossReason.SenderDown => $"{messages} in an uplink",
            _ => $"{messages} to an address without a node",
        };
    }

    private void ExplainEpoch(AggregateState state, EpochHistory epoch)
    {
        graph.AddLeaf(_root, CauseForm.Start, $"epoch {Number(state.Epoch)} began at {Time(epoch.BeganAt)}");
        var isNewest = state.Epoch == census.Epoch;
        if (!isNewest)
        {
            _summary.Add($"{_node} is still in epoch {Number(state.Epoch)}, while epoch {Number(census.Epoch)} "
                + "has begun elsewhere");
        }

        var age = inquiry.At - epoch.BeganAt;
        var isEarly = age < EarlyRounds * inquiry.Scenario.Rounds.Interval && !census.IsClose(state);
        if (isEarly)
        {
            _summary.Add($"the nodes began from their own values only {Amount(Math.Round(age.TotalSeconds, 2))} s ago, "
                + "and need some rounds to come close");
        }

        AddStalls(epoch);
        AddChanges(epoch, isNewest);
        AddStops(epoch);
        AddLateNodes(state.Epoch);
        AddLosses(epoch);
        if (isNewest)
        {
            AddBalance(inquiry.Cluster.Balance().GetValueOrDefault());
            AddDissent();
        }

        AddRatio(state);
    }

    private void AddStalls(EpochHistory epoch)
    {
        foreach (var (kind, word) in new[] { (MachineFaultKind.Paused, "paused"), (MachineFaultKind.Slow, "slow") })
        {
            var faults = FaultsOf(kind, epoch.BeganAt).ToList();
            if (faults.Count > 0)
            {
                var nodes = faults.Select(fault => fault.Node).Distinct().ToList();
                _summary.Add($"{ListOf(nodes)} {(nodes.Count == 1 ? "was" : "were")} {word} during this epoch");
                AddCommands(faults);
            }
        }
    }

    private void AddChanges(EpochHistory epoch, bool isNewest)
    {
        if (epoch.Changes is not [.., var last])
        {
            return;
        }

        var stamp = last.Command.Stamp;
        _summary.Add(epoch.Changes.Count == 1
            ? $"at {Time(stamp.At)} a client changed the value of {stamp.Node}, and {stamp.Node} added the whole "
                + "difference to its sum"
            : $"clients changed {Number(epoch.Changes.Count)} values, the last at {Time(stamp.At)}, and each node "
                + "added the whole difference to its sum");
        if (isNewest && last.WeightLeft < MinUsualWeight * last.Running)
        {
            _summary.Add($"the {Number(last.Running)} nodes had a weight of only {Amount(last.WeightLeft)} then, so "
                + "that difference counts too much");
        }

        var sets = epoch.Changes.Select(change => change.Command)
            .ToLookup(set => set.Command is SetValue { IsOfLoad: true });
        AddCommands(sets[false].Reverse());
        if (sets[true].FirstOrDefault() is { } write)
        {
            AddCommands(inquiry.Record.Commands.Where(entry => entry.Command is ApplyLoad load
                && entry.Stamp.At + load.Duration >= write.Stamp.At));
        }
    }

    private void AddStops(EpochHistory epoch)
    {
        if (epoch.Stops.Count == 0)
        {
            return;
        }

        var nodes = epoch.Stops.Select(stop => stop.Stamp.Node).Distinct().ToList();
        _summary.Add($"{ListOf(nodes)} stopped, and took along what {(nodes.Count == 1 ? "it" : "they")} held");
        var down = nodes.FindAll(node => census.StateOf(node) is null);
        if (down.Count > 0)
        {
            _summary.Add($"the truth no longer counts {ListOf(down)}, but what {(down.Count == 1 ? "it" : "they")} "
                + "had passed on stays in the estimates of this epoch");
        }

        // The end of a process that leaves is no command of the scenario.
        AddCommands(epoch.Stops.Select(stop =>
            graph.MachineFaultHistory.Find(stop.Stamp.Node, MachineFaultKind.Down, stop.Stamp.At)?.Command ?? stop));
    }

    private void AddLateNodes(int epoch)
    {
        var late = Enumerable.Range(0, census.NodeCount).Select(index => new NodeId(index))
            .Where(node => census.StateOf(node) is { Start.Weight: var weight } state && weight == 0
                && state.Epoch <= epoch)
            .ToList();
        if (late.Count > 0)
        {
            var verb = late.Count == 1 ? "puts its value" : "put their values";
            _summary.Add($"{ListOf(late)} started late, and {verb} only into a later epoch");
            AddCommands(FindStarts(late));
        }
    }

    private void AddLosses(EpochHistory epoch)
    {
        var byReason = epoch.Losses.GroupBy(lost => lost.Reason)
            .Select(alike => (Reason: alike.Key, Count: alike.Sum(lost => lost.Count)))
            .OrderByDescending(alike => alike.Count).ToList();
        if (byReason.Count == 0)
        {
            return;
        }

        var parts = byReason.ConvertAll(alike => DescribeLoss(alike.Reason, alike.Count));
        _summary.Add($"this epoch has lost {ItemPhrases.List(parts)}");
        var commands = epoch.Losses
            .ToLookup(lost => graph.FindObstacle(lost.First, long.MaxValue, inquiry.At)?.Command);
        AddCommands(commands.Select(alike => alike.Key).OfType<TraceEntry>());
        var loss = inquiry.Scenario.Network.Loss;
        if (loss != Ratio.Zero && commands[null].Any(lost => lost.Reason == LossReason.Network))
        {
            graph.AddLeaf(_root, CauseForm.Setting, $"the network began with a loss of {Amount(100 * loss.Value)} %");
            _trials.Add(new RunChange("if the network had begun without loss")
            {
                Network = inquiry.Scenario.Network with { Loss = Ratio.Zero },
            });
        }
    }

    private void AddBalance(MassBalance balance)
    {
        if (balance.Lost.Weight != 0)
        {
            _summary.Add($"in all, {Amount(balance.Lost.SumValue)} of the sum of {Amount(balance.Start.SumValue)} and "
                + $"{Amount(balance.Lost.WeightValue)} of the weight of {Amount(balance.Start.WeightValue)} are lost, "
                + "which moves the result unless both fall alike");
        }
        else if (balance.Lost.Sum != 0)
        {
            _summary.Add($"the losses have changed the sum by {Amount(-balance.Lost.SumValue)}");
        }

        if (balance.Duplicated != default)
        {
            _summary.Add($"duplicated messages have added {Amount(balance.Duplicated.SumValue)} to the sum");
        }

        var rest = balance.Unexplained.SumValue;
        if (Math.Abs(rest) > MaxRounding)
        {
            var change = rest < 0 ? $"taken {Amount(-rest)} from" : $"added {Amount(rest)} to";
            _summary.Add($"the rule of the exchange has {change} the sum of {Amount(balance.Start.SumValue)}: it does "
                + "not keep the sum if exchanges overlap or break off");
            graph.AddLeaf(_root, CauseForm.Setting, "the rule of the exchange does not keep the sum");
        }
    }

    private void AddDissent()
    {
        var estimates = Enumerable.Range(0, census.NodeCount).Select(index => census.StateOf(new NodeId(index)))
            .Where(state => state?.Epoch == census.Epoch).Select(state => state?.EstimateOf(census.Function))
            .OfType<double>().ToList();
        if (estimates.Count == 0)
        {
            return;
        }

        if (estimates.Max() - estimates.Min() > AggregateCensus.Tolerance * Math.Abs(census.Truth ?? 0))
        {
            _summary.Add(
                $"the estimates of this epoch range from {Amount(estimates.Min())} to {Amount(estimates.Max())}");
        }
        else if (_summary.Count == 0)
        {
            _summary.Add("the exchanges have mixed the values of the nodes, and nothing of their sum is lost");
        }
    }

    private void AddRatio(AggregateState state)
    {
        var sum = $"its sum of {Amount(state.Held.SumValue)}";
        var weight = $"its weight of {Amount(state.Held.WeightValue)}";
        if (state.EstimateOf(census.Function) is not null)
        {
            _summary.Add(census.Function == AggregateFunction.Count
                ? $"{_node} divides {weight} by {sum}" : $"{_node} divides {sum} by {weight}");
        }
    }

    private IEnumerable<MachineFaultPeriod> FaultsOf(MachineFaultKind kind, Instant since) =>
        graph.MachineFaultHistory.Periods.Where(period => period.Kind == kind && period.Until > since);

    // Added nodes get the numbers after those of the scenario, in the order of their commands.
    private IEnumerable<TraceEntry> FindStarts(IEnumerable<NodeId> nodes)
    {
        var commands = inquiry.Record.Commands;
        var additions = commands.Where(entry => entry.Command is AddNode).ToList();
        return nodes.Select(node =>
                commands.LastOrDefault(entry => entry.Command is RestartNode restart && restart.Node == node)
                ?? additions.ElementAtOrDefault(node.Index - inquiry.Scenario.Nodes))
            .OfType<TraceEntry>();
    }

    private void AddCommands(IEnumerable<MachineFaultPeriod> faults) => AddCommands(faults.Select(one => one.Command));

    private void AddCommands(IEnumerable<TraceEntry> commands)
    {
        var all = commands.ToList();
        foreach (var command in all.Take(MaxCommands))
        {
            graph.AddCommand(_root, command);
            _trials.Add(RunChange.Without(command));
        }

        if (all.Count > MaxCommands)
        {
            graph.AddMore(_root);
        }
    }
}
