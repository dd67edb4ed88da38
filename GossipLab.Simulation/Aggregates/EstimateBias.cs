using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Aggregates;

/// <summary>Why the number that the estimates of an epoch approach can differ from the truth.</summary>
public enum BiasSource
{
    /// <summary>A restarted node has another value than the one that its earlier process put in.</summary>
    OldValue,

    /// <summary>A node that has put its value in is not running.</summary>
    StoppedNode,

    /// <summary>A running node has not put a value in.</summary>
    MissingNode,

    /// <summary>Lost messages and ended processes took along a part of the sum or the weight.</summary>
    Loss,

    /// <summary>The network has delivered messages twice.</summary>
    Duplication,

    /// <summary>The rule of the exchange does not keep the sum.</summary>
    Exchange,
}

/// <summary>One part of the distance from the truth to the number that the estimates of an epoch approach.</summary>
/// <param name="Source">Where it comes from.</param>
/// <param name="Shift">
/// By how much it raises that number, in the unit of the estimates; negative if it lowers it. It is not finite if no
/// sum or no weight is left.
/// </param>
/// <param name="Nodes">The nodes that it is about; empty for a loss, a duplication and the exchange.</param>
public sealed record EstimateBias(BiasSource Source, double Shift, IReadOnlyList<NodeId> Nodes)
{
    // A rule that changes the sum by less has only rounded.
    private const double MaxRounding = 1e-6;

    /// <summary>
    /// Returns the biases of the newest epoch, the largest first; none if no node runs. They are applied to the truth
    /// in the order of <see cref="BiasSource"/>, so their shifts add up to the whole distance.
    /// </summary>
    /// <param name="census">The nodes.</param>
    /// <param name="balance">The balance of the newest epoch at the same moment.</param>
    public static IReadOnlyList<EstimateBias> Of(AggregateCensus census, MassBalance balance)
    {
        ArgumentNullException.ThrowIfNull(census);
        if (census.Running == 0)
        {
            return [];
        }

        var isCount = census.Function == AggregateFunction.Count;
        var nodes = Enumerable.Range(0, census.NodeCount).Select(index => new NodeId(index)).ToList();
        var running = nodes.FindAll(node => census.StateOf(node) is not null);
        var stopped = nodes.FindAll(node => census.StateOf(node) is null && census.ValuePutInBy(node) is not null);
        var missing = running.FindAll(node => census.ValuePutInBy(node) is null);
        var changed = running.FindAll(node => census.ValuePutInBy(node) is { } value && value != InputOf(node));

        // A count has the sum 1, whichever nodes run.
        var mass = isCount ? Mass.Of(1, running.Count) : MassOf(running, InputOf);
        var biases = new List<EstimateBias>();
        Apply(BiasSource.OldValue, MassOf(changed, PutInBy) - MassOf(changed, InputOf), changed);
        Apply(BiasSource.StoppedNode, MassOf(stopped, PutInBy), stopped);
        Apply(BiasSource.MissingNode, default(Mass) - MassOf(missing, InputOf), missing);
        mass = balance.Start;
        Apply(BiasSource.Loss, default(Mass) - balance.Lost, []);
        Apply(BiasSource.Duplication, balance.Duplicated, []);
        if (Math.Abs(balance.Unexplained.SumValue) > MaxRounding)
        {
            Apply(BiasSource.Exchange, balance.Unexplained, []);
        }

        return [.. biases.OrderByDescending(bias => Math.Abs(bias.Shift))];

        long InputOf(NodeId node) => census.StateOf(node).GetValueOrDefault().Input;

        long PutInBy(NodeId node) => census.ValuePutInBy(node).GetValueOrDefault();

        Mass MassOf(List<NodeId> some, Func<NodeId, long> valueOf) =>
            some.Aggregate(default(Mass), (sum, node) => sum + Mass.Of(isCount ? 0 : valueOf(node), weight: 1));

        double ResultOf(Mass all) => isCount ? all.WeightValue / all.SumValue : all.SumValue / all.WeightValue;

        void Apply(BiasSource source, Mass change, List<NodeId> about)
        {
            if (change != default)
            {
                biases.Add(new EstimateBias(source, ResultOf(mass + change) - ResultOf(mass), about));
                mass += change;
            }
        }
    }
}
