using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Aggregates;

/// <summary>How good the estimates of the running nodes are. Both numbers are shares of the truth.</summary>
/// <param name="Error">The mean distance of an estimate from the truth.</param>
/// <param name="Spread">The highest estimate minus the lowest one.</param>
public readonly record struct EstimateAccuracy(double Error, double Spread);

/// <summary>Compares the estimates of the nodes with the truth, and keeps the books of the newest epoch.</summary>
public sealed class AggregateCensus
{
    /// <summary>An estimate is close if it misses the truth by at most this share of the truth: 1 %.</summary>
    public const double Tolerance = 0.01;

    // Null for a node that does not run, or has not reported yet.
    private List<AggregateState?> _nodes;

    // The last state with which each node took part in an epoch. It outlives the node's process.
    private List<AggregateState?> _parts;
    private Int128 _inputs;
    private MassBalance _books;
    private long _writes;

    // Null after the truth has changed.
    private int? _close;

    /// <summary>Creates the census of nodes that have not started.</summary>
    internal AggregateCensus(int nodes, AggregateFunction function)
    {
        _nodes = [.. new AggregateState?[nodes]];
        _parts = [.. _nodes];
        Function = function;
    }

    /// <summary>What the nodes compute.</summary>
    public AggregateFunction Function { get; }

    /// <summary>Number of nodes, running or not.</summary>
    public int NodeCount => _nodes.Count;

    /// <summary>Number of running nodes.</summary>
    public int Running { get; private set; }

    /// <summary>The highest epoch that a node has begun, from 0.</summary>
    public int Epoch { get; private set; }

    /// <summary>The time at which the first node began the newest epoch.</summary>
    public Instant EpochBeganAt { get; private set; }

    /// <summary>How good the estimates were when the newest epoch began; null in the first one.</summary>
    public EstimateAccuracy? LastEpoch { get; private set; }

    /// <summary>How good the estimates are now; null if there are none, or if the truth is 0.</summary>
    public EstimateAccuracy? Accuracy => Truth is { } truth and not 0 && Estimates.ToList() is [_, ..] all
        ? new(all.Average(one => Math.Abs(one / truth - 1)), (all.Max() - all.Min()) / Math.Abs(truth)) : null;

    /// <summary>Counts the changes of the census, so that a reader can tell that nothing has changed.</summary>
    public long Revision { get; private set; }

    /// <summary>The aggregate over the running nodes, which no node can see; null if none runs.</summary>
    public double? Truth => Function switch
    {
        _ when Running == 0 => null,
        AggregateFunction.Count => Running,
        _ => (double)_inputs / Running,
    };

    /// <summary>The estimates of the running nodes that have one, in the order of the nodes.</summary>
    public IEnumerable<double> Estimates => _nodes.Select(state => state?.EstimateOf(Function)).OfType<double>();

    /// <summary>Number of running nodes whose estimate is within <see cref="Tolerance"/> of the truth.</summary>
    public int CloseCount => _close ??= _nodes.Count(IsClose);

    /// <summary>How many nodes are close to the truth. The start counts as the first write.</summary>
    internal SpreadProgress Progress => new(1 + _writes, CloseCount, Running, Running > 0 && CloseCount == Running);

    /// <summary>The weight of the newest epoch that running nodes and messages have.</summary>
    internal double WeightLeft => (_books.Start + _books.Duplicated - _books.Lost).WeightValue;

    /// <summary>Returns a node's part; null if it does not run.</summary>
    /// <param name="node">The node.</param>
    public AggregateState? StateOf(NodeId node) => _nodes[node.Index];

    /// <summary>Returns what a node takes the aggregate to be; null if it does not run or has no estimate.</summary>
    /// <param name="node">The node.</param>
    public double? EstimateOf(NodeId node) => StateOf(node)?.EstimateOf(Function);

    /// <summary>
    /// Returns the part of <see cref="MassBalance.InFlight"/> that waits at a paused or slow node, or in an uplink.
    /// </summary>
    /// <param name="cluster">The cluster of this census.</param>
    public Mass WaitingIn(SimulatedCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var moving = cluster.InFlight().Aggregate(default(Mass), (sum, one) => sum + MassOf(one.Message));
        return cluster.Balance().GetValueOrDefault().InFlight - moving;
    }

    /// <summary>Returns the value that a process of a node has put into the newest epoch; null if none has.</summary>
    internal long? ValuePutInBy(NodeId node) =>
        _parts[node.Index] is { } part && part.Epoch == Epoch ? part.Input : null;

    /// <summary>Returns an independent copy of the census.</summary>
    internal AggregateCensus Copy()
    {
        var copy = (AggregateCensus)MemberwiseClone();
        copy._nodes = [.. _nodes];
        copy._parts = [.. _parts];
        return copy;
    }

    /// <summary>Returns the books, completed by the messages on their way.</summary>
    internal MassBalance BalanceWith(MessageStore messages)
    {
        var inFlight = default(Mass);
        foreach (ref readonly var envelope in messages.Places)
        {
            inFlight += MassOf(envelope.Message);
        }

        return _books with { InFlight = inFlight };
    }

    /// <summary>Returns whether a state has an estimate within <see cref="Tolerance"/> of the truth.</summary>
    internal bool IsClose(AggregateState? state) => state?.EstimateOf(Function) is { } estimate && Truth is { } truth
        && Math.Abs(estimate - truth) <= Tolerance * Math.Abs(truth);

    internal void NoteWrite() => _writes++;

    internal void NoteLoss(in Message message) => _books = _books with { Lost = _books.Lost + MassOf(message) };

    internal void NoteDuplicate(in Message message) =>
        _books = _books with { Duplicated = _books.Duplicated + MassOf(message) };

    /// <summary>Takes the new state of a running node.</summary>
    internal void Change(int node, in AggregateState state, Instant now)
    {
        if (state.Epoch > Epoch)
        {
            LastEpoch = Accuracy;
            EpochBeganAt = now;
            Epoch = state.Epoch;
            _books = default;
        }

        var before = InNewestEpoch(_nodes[node]);
        var after = InNewestEpoch(state);
        _books = _books with
        {
            Start = _books.Start + after.Start - before.Start,
            Held = _books.Held + after.Held - before.Held,
        };
        Replace(node, state);
        if (state.Start.Weight > 0)
        {
            _parts[node] = state;
        }
    }

    /// <summary>Makes room for a node that was added. It counts from its first report on.</summary>
    internal void Start(int node)
    {
        if (node == NodeCount)
        {
            _nodes.Add(null);
            _parts.Add(null);
        }
    }

    /// <summary>Stops counting a node. What it held is lost.</summary>
    internal void Stop(int node)
    {
        var held = InNewestEpoch(_nodes[node]).Held;
        _books = _books with { Held = _books.Held - held, Lost = _books.Lost + held };
        Replace(node, null);
    }

    private AggregateState InNewestEpoch(AggregateState? state) => state?.Epoch == Epoch ? state.Value : default;

    private Mass MassOf(in Message message) =>
        message.Body is MassMessage { IsMoved: true } body && body.Epoch == Epoch ? body.Mass : default;

    private void Replace(int node, AggregateState? state)
    {
        var before = _nodes[node];
        _nodes[node] = state;
        Revision++;
        if (before?.Input == state?.Input)
        {
            _close += Convert.ToInt32(IsClose(state)) - Convert.ToInt32(IsClose(before));
            return;
        }

        Running += Convert.ToInt32(state is not null) - Convert.ToInt32(before is not null);
        _inputs += (Int128)(state?.Input ?? 0) - (before?.Input ?? 0);
        _close = null;
    }
}
