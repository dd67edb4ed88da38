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

    // With these, a reader who divides gets the estimate.
    private const int DigitsOfRatio = 5;

    // A bias below this share of the truth is not given as a number.
    private const double MinShift = 0.000_5;

    private readonly NodeId _node = inquiry.Question.Node;
    private readonly List<string> _summary = [];
    private readonly List<string> _contributions = [];
    private readonly List<RunChange> _trials = [];

    private readonly CauseNode _root = graph.Add(null, new CauseNode
    {
        Form = CauseForm.Effect, Key = "estimate", Text = DescribeState(inquiry.Question.Node, census),
        At = inquiry.At, Node = inquiry.Question.Node,
    }, null);

    private IEnumerable<NodeId> Nodes => Enumerable.Range(0, census.NodeCount).Select(index => new NodeId(index));

    // Whether a node of an earlier epoch has yet to enter the newest one.
    private bool IsEntering => Nodes.Any(node => census.StateOf(node) is { } state && state.Start.Weight > 0
        && state.Epoch < census.Epoch);

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    public static string DescribeState(NodeId node, AggregateCensus census) => census.EstimateOf(node) switch
    {
        _ when census.StateOf(node) is null => $"{node} is not running",
        { } estimate => $"{node} estimates {Amount(estimate)}, and the truth is {Amount(census.Truth ?? 0)}",
        _ => $"{node} has no estimate: it holds no share of the sum",
    };

    /// <summary>Returns why the node of the question has its estimate.</summary>
    public CauseGraph Explain(EpochHistories epochs)
    {
        switch (census.StateOf(_node))
        {
            case null:
                AddCommands(FaultsOf(MachineFaultKind.Down, inquiry.At).Where(fault => fault.Node == _node));
                break;
            case { Epoch: < 0 }:
                _summary.Add($"{_node} started during a running epoch, so it began without a share");
                _summary.Add("a new epoch would give it one");
                AddCommands(FindStarts([_node]));
                break;
            case { } state:
                ExplainEpoch(state, epochs[state.Epoch]);
                break;
        }

        return graph.Graph() with
        {
            Summary = _summary, Contributions = _contributions, Trials = _trials, Related = [],
            HasPossibleCauses = true,
        };
    }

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

    private static string DescribeBriefly(EstimateBias bias) => bias.Source switch
    {
        BiasSource.OldValue => $"this epoch keeps what {ListOf(bias.Nodes)} had put in before a restart",
        BiasSource.StoppedNode => $"the truth no longer counts {ListOf(bias.Nodes)}",
        BiasSource.MissingNode => $"the truth counts {ListOf(bias.Nodes)}, and this epoch does not",
        BiasSource.Loss => "of what this epoch has lost",
        BiasSource.Duplication => "messages were delivered twice",
        _ => "the exchanges have changed the sum",
    };

    private static string DescribeLostMass(MassBalance balance) => balance.Lost.Weight == 0
        ? $", which has changed the sum by {Amount(-balance.Lost.SumValue)}"
        : $": {Amount(balance.Lost.SumValue)} of the sum of {Amount(balance.Start.SumValue)}, and "
            + $"{Amount(balance.Lost.WeightValue)} of the weight of {Amount(balance.Start.WeightValue)}";

    private void ExplainEpoch(AggregateState state, EpochHistory epoch)
    {
        graph.AddLeaf(_root, CauseForm.Start, $"epoch {Number(state.Epoch)} began at {Time(epoch.BeganAt)}");
        var isNewest = state.Epoch == census.Epoch;
        var isEarly = inquiry.At - epoch.BeganAt < EarlyRounds * inquiry.Scenario.Rounds.Interval
            && !census.IsClose(state);
        _summary.Add(isNewest ? DescribeMainReason(state, epoch, isEarly)
            : $"{_node} is still in epoch {Number(state.Epoch)}, while epoch {Number(census.Epoch)} has begun "
                + "elsewhere");
        if (isNewest && graph.MachineFaultHistory.Find(_node, MachineFaultKind.Paused, inquiry.At) is { } pause)
        {
            _summary.Insert(0, $"{_node} is paused, so its estimate has not changed since {Time(pause.From)}");
        }

        AddSide();
        AddStalls(epoch, isEarly);
        AddChanges(epoch, isNewest);
        if (isNewest)
        {
            AddWaiting();
            AddBiases(epoch);
            AddDissent();
        }
        else if (ListLosses(epoch) is { Length: > 0 } losses)
        {
            _contributions.Add($"that epoch has lost {losses}");
        }

        AddRatio(state);
    }

    // The error of an estimate is the sum of the biases and of its distance from the result of the whole epoch.
    private string DescribeMainReason(AggregateState state, EpochHistory epoch, bool isEarly)
    {
        if (census.IsClose(state))
        {
            return $"the estimate is within {Amount(100 * AggregateCensus.Tolerance)} % of the truth";
        }

        var biases = EstimateBias.Of(census, inquiry.Cluster.Balance().GetValueOrDefault());
        if (state.EstimateOf(census.Function) - census.Truth is not { } error)
        {
            return $"{_node} is in the newest epoch, which began at {Time(epoch.BeganAt)}";
        }

        var unmixed = error - biases.Sum(bias => bias.Shift);
        var sign = Math.Sign(error);
        var verdict = error > 0 ? "the estimate is too high" : "the estimate is too low";
        if (!double.IsFinite(unmixed))
        {
            return verdict;
        }

        // Across a partition, the biases of the whole epoch do not explain the estimate of one side.
        if (FindSide() is var side && side.Count < census.Running)
        {
            return $"{verdict}; a partition lets {_node} mix only with its own side, which has {Number(side.Count)} of "
                + $"the {Number(census.Running)} running nodes";
        }

        // Values are always missing from an epoch that has just begun.
        var main = biases.MaxBy(bias => sign * bias.Shift);
        var isStarting = isEarly && IsEntering && main?.Source == BiasSource.MissingNode;
        if (main is not null && !isStarting && sign * main.Shift > sign * unmixed)
        {
            return $"{verdict}, mainly because {DescribeBriefly(main)}";
        }

        var age = Amount(Math.Round((inquiry.At - epoch.BeganAt).TotalSeconds, 2));
        return isEarly ? $"the nodes began from their own values only {age} s ago, and have not mixed them yet"
            : $"{verdict}, mainly because the values of the nodes are not fully mixed";
    }

    // The running nodes that no partition separates from the node, and the node itself.
    private List<NodeId> FindSide() =>
    [
        .. Nodes.Where(node => census.StateOf(node) is not null && inquiry.Cluster.Network.Partitions.All(
            partition => partition.Side.Contains(node.Index) == partition.Side.Contains(_node.Index))),
    ];

    private void AddSide()
    {
        var side = FindSide();
        if (side.Count == census.Running)
        {
            return;
        }

        if (census.Function == AggregateFunction.Average)
        {
            var mean = side.Average(node => (double)census.StateOf(node).GetValueOrDefault().Input);
            _contributions.Add($"the own values on the side of {_node} have the mean {Amount(mean)}");
        }

        AddCommands(Outages.Of(inquiry.Record.Commands, graph.MachineFaultHistory)
            .Where(outage => outage.Machine is null && outage.Covers(inquiry.At)).Select(outage => outage.Command));
    }

    // In the first rounds, the stall of another node has hardly had an effect.
    private void AddStalls(EpochHistory epoch, bool isEarly)
    {
        foreach (var (kind, word) in new[] { (MachineFaultKind.Paused, "paused"), (MachineFaultKind.Slow, "slow") })
        {
            var faults = FaultsOf(kind, epoch.BeganAt).Where(fault => !isEarly || fault.Node == _node).ToList();
            if (faults.Count > 0)
            {
                var nodes = faults.Select(fault => fault.Node).Distinct().ToList();
                _contributions.Add($"{ListOf(nodes)} {(nodes.Count == 1 ? "was" : "were")} {word} during this epoch");
                AddCommands(faults);
            }
        }
    }

    private void AddWaiting()
    {
        if (census.WaitingIn(inquiry.Cluster) is { SumValue: not 0 and var sum })
        {
            _contributions.Add($"messages with a sum of {Amount(sum)} are queued, and no node has added them yet");
        }
    }

    private void AddChanges(EpochHistory epoch, bool isNewest)
    {
        if (epoch.Changes is not [.., var last])
        {
            return;
        }

        var stamp = last.Command.Stamp;
        _contributions.Add(epoch.Changes.Count == 1
            ? $"at {Time(stamp.At)} a client changed the value of {stamp.Node}, and {stamp.Node} added the whole "
                + "difference to its sum"
            : $"clients changed {Number(epoch.Changes.Count)} values, the last at {Time(stamp.At)}, and each node "
                + "added the whole difference to its sum");
        if (isNewest && last.WeightLeft < MinUsualWeight * last.Running)
        {
            _contributions.Add($"the {Number(last.Running)} nodes had a weight of only {Amount(last.WeightLeft)} "
                + "then, so that difference counts too much");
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

    private void AddBiases(EpochHistory epoch)
    {
        var balance = inquiry.Cluster.Balance().GetValueOrDefault();
        var biases = EstimateBias.Of(census, balance);
        var losses = ListLosses(epoch);
        foreach (var bias in biases)
        {
            var cause = bias.Source switch
            {
                BiasSource.OldValue => AddOldValues(bias.Nodes, epoch),
                BiasSource.StoppedNode => $"{ListOf(bias.Nodes)} took part in this epoch, but the truth counts only "
                    + "running nodes",
                BiasSource.MissingNode => AddMissing(bias.Nodes),
                BiasSource.Loss => $"this epoch has lost {losses}{DescribeLostMass(balance)}",
                BiasSource.Duplication => "the network has delivered messages twice",
                _ => AddRule(balance),
            };
            _contributions.Add(cause + DescribeShift(bias));
        }

        if (losses.Length > 0 && !biases.Any(bias => bias.Source == BiasSource.Loss))
        {
            _contributions.Add($"this epoch has lost {losses}, but nothing of its sum");
        }
    }

    // While nodes still enter the epoch its sum is not complete, and in a partition each side has its own result.
    private string DescribeShift(EstimateBias bias)
    {
        if (IsEntering || inquiry.Cluster.Network.Partitions.Count > 0 || !double.IsFinite(bias.Shift))
        {
            return "";
        }

        // A node that stops, starts or returns with another value moves the truth. The epoch does not notice it.
        var movesTruth = bias.Source is BiasSource.OldValue or BiasSource.StoppedNode or BiasSource.MissingNode;
        var subject = movesTruth ? "the truth" : "the result";
        var shift = movesTruth ? -bias.Shift : bias.Shift;
        if (Math.Abs(shift) < MinShift * Math.Abs(census.Truth ?? 0) || shift == 0)
        {
            return $"; that hardly moves {subject}";
        }

        var verb = shift > 0 ? "raises" : "lowers";
        var rest = movesTruth ? ", but not the result" : "";
        return $"; that {verb} {subject} by {Amount(Math.Abs(shift))}{rest}";
    }

    private string AddOldValues(IReadOnlyList<NodeId> nodes, EpochHistory epoch)
    {
        AddCommands(inquiry.Record.Commands.Where(entry => entry.Command is SetValue { IsOfLoad: false } set
            && nodes.Contains(set.Node) && entry.Stamp.At >= epoch.BeganAt).Reverse());
        AddCommands(FindStarts(nodes));
        return nodes is [var only]
            ? $"{only} has restarted, so this epoch keeps its old value of {Number(census.ValuePutInBy(only) ?? 0)} in "
                + $"place of {Number(census.StateOf(only)?.Input ?? 0)}"
            : $"{ListOf(nodes)} have restarted, so this epoch keeps their old values in place of the new ones";
    }

    private string AddMissing(IReadOnlyList<NodeId> nodes)
    {
        var late = nodes.Where(node => census.StateOf(node)?.Start.Weight == 0).ToList();
        AddCommands(FindStarts(late));
        AddCommands(inquiry.Record.Commands.Where(entry => entry.Command is SetValue { IsOfLoad: false } set
            && late.Contains(set.Node) && entry.Stamp.At >= census.EpochBeganAt).Reverse());
        var (values, have) = nodes.Count == 1 ? ("its value", "has") : ("their values", "have");
        return late.Count == nodes.Count
            ? $"{ListOf(nodes)} started too late to put {values} into this epoch"
            : $"{ListOf(nodes)} {have} not put {values} into this epoch so far";
    }

    private string AddRule(MassBalance balance)
    {
        graph.AddLeaf(_root, CauseForm.Setting, "the rule of the exchange does not keep the sum");
        var rest = balance.Unexplained.SumValue;
        var change = rest < 0 ? $"taken {Amount(-rest)} from" : $"added {Amount(rest)} to";
        return $"exchanges that overlapped or broke off have {change} the sum of {Amount(balance.Start.SumValue)}";
    }

    // Enters the causes of the losses into the graph, and returns the losses as a list; empty if there are none.
    private string ListLosses(EpochHistory epoch)
    {
        var stopped = epoch.Stops.Select(stop => stop.Stamp.Node).Distinct().ToList();
        var held = stopped.Count == 0 ? [] : new[] { $"what {ListOf(stopped)} held" };
        var messages = epoch.Losses.GroupBy(lost => lost.Reason)
            .Select(alike => (Reason: alike.Key, Count: alike.Sum(lost => lost.Count)))
            .OrderByDescending(alike => alike.Count).Select(alike => DescribeLoss(alike.Reason, alike.Count));

        // The end of a process that leaves is no command of the scenario.
        AddCommands(epoch.Stops.Select(stop =>
            graph.MachineFaultHistory.Find(stop.Stamp.Node, MachineFaultKind.Down, stop.Stamp.At)?.Command ?? stop));
        var commands = epoch.Losses
            .ToLookup(lost => graph.FindObstacle(lost.First, long.MaxValue, inquiry.At)?.Command);
        AddCommands(commands.Select(alike => alike.Key).OfType<TraceEntry>());
        var network = inquiry.Scenario.Network;
        if (!network.Loss.IsZero && commands[null].Any(lost => lost.Reason == LossReason.Network))
        {
            graph.AddLeaf(
                _root, CauseForm.Setting, $"the network began with a loss of {Amount(100 * network.Loss.Value)} %");
            _trials.Add(new RunChange("if the network had begun without loss")
            {
                Network = network with { Loss = Ratio.Zero },
            });
        }

        return ItemPhrases.List([.. held, .. messages]);
    }

    private void AddDissent()
    {
        var estimates = Nodes.Where(node => census.StateOf(node)?.Epoch == census.Epoch).Select(census.EstimateOf)
            .OfType<double>().ToList();
        if (estimates.Count == 0)
        {
            return;
        }

        if (estimates.Max() - estimates.Min() > AggregateCensus.Tolerance * Math.Abs(census.Truth ?? 0))
        {
            _contributions.Add(
                $"the estimates of this epoch range from {Amount(estimates.Min())} to {Amount(estimates.Max())}");
        }
        else if (_contributions.Count == 0)
        {
            _contributions.Add("the exchanges have mixed the values of the nodes, and nothing of their sum is lost");
        }
    }

    private void AddRatio(AggregateState state)
    {
        var sum = $"its sum of {Amount(state.Held.SumValue, DigitsOfRatio)}";
        var weight = $"its weight of {Amount(state.Held.WeightValue, DigitsOfRatio)}";
        if (state.EstimateOf(census.Function) is not null)
        {
            _contributions.Add(census.Function == AggregateFunction.Count
                ? $"{_node} divides {weight} by {sum}" : $"{_node} divides {sum} by {weight}");
        }
    }

    private IEnumerable<MachineFaultPeriod> FaultsOf(MachineFaultKind kind, Instant since) =>
        graph.MachineFaultHistory.Periods.Where(period => period.Kind == kind && period.Until > since);

    // Added nodes get the numbers after those of the scenario, in the order of their commands.
    private IEnumerable<TraceEntry> FindStarts(IEnumerable<NodeId> nodes)
    {
        var additions = inquiry.Record.Commands.Where(entry => entry.Command is AddNode).ToList();
        return nodes.Select(node => graph.MachineFaultHistory.LastRestarted(node)?.End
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
