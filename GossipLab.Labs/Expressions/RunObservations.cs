using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// The observable state of a run at its present moment. It is the only data source of rules, "run until" conditions and
/// lessons.
/// </summary>
/// <param name="cluster">Returns the present state of the cluster.</param>
/// <param name="beliefs">The beliefs of the nodes.</param>
/// <param name="chronicle">The statistics of past events.</param>
public sealed class RunObservations(
    Func<SimulatedCluster> cluster, BeliefCensus beliefs, RunStatistics chronicle)
{
    /// <summary>The present state of the cluster.</summary>
    public SimulatedCluster Cluster => cluster();

    /// <summary>The counts of the nodes' beliefs about each other.</summary>
    public BeliefCensus Beliefs => beliefs;

    /// <summary>The statistics of past events.</summary>
    public RunStatistics Statistics => chronicle;

    /// <summary>
    /// Returns the moment when an invariant, given by its name, was first violated; null while it holds or is not
    /// checked.
    /// </summary>
    public Func<string, Instant?> ViolatedAt { get; init; } = static _ => null;

    /// <summary>Number of entries of nodes and member tables that queries have read. It measures their cost.</summary>
    public long EntriesRead { get; private set; }

    /// <summary>Number of running nodes that hold the newest value; 0 until a value is set.</summary>
    public int Informed => Cluster.Spread.Informed;

    /// <summary>Number of running nodes.</summary>
    public int Running => Cluster.Census.Running;

    /// <summary>Share of running nodes that hold the newest value, 0 to 1.</summary>
    public double Share => Running == 0 ? 0 : (double)Informed / Running;

    /// <summary>Number of different values of the newest generation on running nodes; 0 until a value is set.</summary>
    public int DistinctValues => IsWritten ? Cluster.Census.Values.Count : 0;

    /// <summary>
    /// Number of the present round. A round has the length of one gossip interval, and the first round is 0.
    /// </summary>
    public long Rounds => Cluster.Now.Microseconds / Interval;

    /// <inheritdoc cref="MemberBeliefs.Disagreement(SimulatedCluster)"/>
    public double Disagreement
    {
        get
        {
            CountPairs();
            return MemberBeliefs.Disagreement(Cluster);
        }
    }

    /// <summary>Share of pairs (running node, other node) with a false belief, 0 to 1.</summary>
    public double FalseBeliefs
    {
        get
        {
            CountPairs();
            long pairs = 0;
            long wrong = 0;
            for (var observer = 0; observer < Cluster.NodeCount; observer++)
            {
                if (Cluster.Condition(new NodeId(observer)).IsUp)
                {
                    pairs += Cluster.NodeCount - 1;
                    wrong += WrongOf(new NodeId(observer));
                }
            }

            return pairs == 0 ? 0 : (double)wrong / pairs;
        }
    }

    /// <summary>
    /// Number of different leaders. Each running node regards the node with the lowest id that it believes alive as
    /// leader.
    /// </summary>
    public int Leaders
    {
        get
        {
            CountPairs();
            var leaders = new HashSet<int>();
            for (var observer = 0; observer < Cluster.NodeCount; observer++)
            {
                if (Cluster.Condition(new NodeId(observer)).IsUp)
                {
                    leaders.Add(LeaderOf(Cluster.Node(new NodeId(observer)).Roster));
                }
            }

            leaders.Remove(int.MaxValue);
            return leaders.Count;
        }
    }

    private bool IsWritten => Cluster.Census.Newest != Generation.Zero;

    private long Interval => (long)Cluster.Scenario.Rounds.Interval.TotalMicroseconds;

    /// <summary>Returns the number of running nodes that hold a value, of any generation.</summary>
    public int Holders(double value)
    {
        EntriesRead += Cluster.NodeCount;
        var holders = 0;
        for (var index = 0; index < Cluster.NodeCount; index++)
        {
            var id = new NodeId(index);
            if (Cluster.Condition(id).IsUp)
            {
                foreach (ref readonly var held in Cluster.Node(id).Store.Siblings)
                {
                    if (held.Generation != Generation.Zero && held.Value == value)
                    {
                        holders++;
                    }
                }
            }
        }

        return holders;
    }

    /// <summary>
    /// Returns the number of rounds from the set of the newest value until a share of the running nodes held it.
    /// </summary>
    /// <exception cref="ExpressionException">The value has not reached this share yet.</exception>
    public double RoundsTo(double share)
    {
        var (since, at) = SpreadTo(share);
        return new GossipRounds(Cluster.Scenario.Rounds, since).CountUntil(at);
    }

    /// <summary>
    /// Returns the seconds from the set of the newest value until a share of the running nodes held it.
    /// </summary>
    /// <exception cref="ExpressionException">The value has not reached this share yet.</exception>
    public double TimeTo(double share)
    {
        var (since, at) = SpreadTo(share);
        return (at - since).TotalSeconds;
    }

    /// <summary>
    /// Returns the number of running nodes that held the newest value a number of rounds after it was set.
    /// </summary>
    /// <exception cref="ExpressionException">No value was set, or the run has not reached that round yet.</exception>
    public int InformedAfter(int rounds)
    {
        if (chronicle.NewestSince is not { } since)
        {
            throw new ExpressionException("no value has been set yet");
        }

        var end = new GossipRounds(Cluster.Scenario.Rounds, since).EndOf(rounds);
        return Cluster.Now >= end || Informed == Running ? chronicle.ReachedBefore(end)
            : throw new ExpressionException("the run has not reached this round yet");
    }

    /// <summary>
    /// Returns the belief of a node about another node: "alive", "suspect", "dead", "left" or "unknown".
    /// </summary>
    public string Belief(NodeId observer, NodeId subject) =>
        MemberBeliefs.StateOf(Cluster.Node(observer), subject) switch
        {
            MemberState.Alive => "alive",
            MemberState.Suspect => "suspect",
            MemberState.Dead => "dead",
            MemberState.Left => "left",
            _ => "unknown",
        };

    /// <summary>
    /// Returns the seconds from the last crash of a node until another node first believed it dead; 0 if all nodes
    /// already did at the crash.
    /// </summary>
    /// <exception cref="ExpressionException">
    /// The node never crashed, or its last crash has not been detected.
    /// </exception>
    public double DetectionTime(NodeId node) => chronicle.LastCrash(node) switch
    {
        null => throw new ExpressionException($"{node} never crashed"),
        { DetectedAt: { } at } crash => (at - crash.At).TotalSeconds,
        { IsDown: true } when beliefs.BelievingDead(node) > 0 => 0,
        _ => throw new ExpressionException($"no node believes {node} dead yet"),
    };

    /// <summary>Returns the id of a node from its index.</summary>
    /// <exception cref="ExpressionException">The node does not exist.</exception>
    public NodeId Node(ExpressionValue number) => number.Number >= 0 && number.Number < Cluster.NodeCount
        ? new NodeId((int)number.Number)
        : throw new ExpressionException($"there is no n{number.Number}: nodes are n0 to n{Cluster.NodeCount - 1}");

    /// <summary>Adds to <see cref="EntriesRead"/>.</summary>
    internal void CountEntries(long count) => EntriesRead += count;

    private void CountPairs() => CountEntries((long)Cluster.NodeCount * Cluster.NodeCount);

    private (Instant Since, Instant At) SpreadTo(double share)
    {
        // For a share of 1, all nodes must hold the same value: of two values that were set at the same time, nodes may
        // hold either one.
        var reached = share == 1 ? chronicle.ConvergedAt : chronicle.ReachedAt((int)Math.Ceiling(share * Running));
        return reached is { } at && chronicle.NewestSince is { } since
            ? (since, at)
            : throw new ExpressionException("the newest value has not reached this share of the nodes yet");
    }

    private int WrongOf(NodeId observer)
    {
        var roster = Cluster.Node(observer).Roster;
        var wrong = 0;
        for (var index = 0; index < Cluster.NodeCount; index++)
        {
            var subject = new NodeId(index);
            var isMember = Cluster.Condition(subject) is { IsUp: true, HasLeft: false };
            if (index != observer.Index && roster.IsLive(subject) != isMember)
            {
                wrong++;
            }
        }

        return wrong;
    }

    private static int LeaderOf(IRoster roster)
    {
        var lowest = int.MaxValue;
        for (var place = 0; place < roster.PlaceCount; place++)
        {
            if (roster[place] is { IsValid: true } id && id.Index < lowest && roster.IsLive(id))
            {
                lowest = id.Index;
            }
        }

        return lowest;
    }
}
