using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// Statistics of past events that the present state of a run does not contain: the number of uses and the first use of
/// each rule, the spread of the newest value, and crashes. They go back in time with the run.
/// </summary>
public sealed class RunStatistics : IRewindable
{
    /// <summary>
    /// Maximum number of nodes for which events are counted per node; in larger clusters only totals are available.
    /// </summary>
    public const int MaxNodesWithDetails = 1_024;

    private Dictionary<int, Tally> _tallies = [];
    private Dictionary<int, Crash> _crashes = [];
    private List<Instant> _reached = [];
    private long _newest;

    /// <summary>The moment when the newest value was set; null until then.</summary>
    public Instant? NewestSince { get; private set; }

    /// <summary>The last node that learned a value; <see cref="NodeId.None"/> until then.</summary>
    public NodeId LastLearner { get; private set; } = NodeId.None;

    /// <summary>Returns the number of uses and the first use of a rule.</summary>
    /// <param name="rule">The rule.</param>
    public Tally Of(Rule rule) => _tallies.GetValueOrDefault(KeyOf(rule, -1, false));

    /// <summary>Returns the number of uses and the first use of a rule by a node.</summary>
    public Tally At(Rule rule, NodeId node) => _tallies.GetValueOrDefault(KeyOf(rule, node.Index, false));

    /// <summary>Returns the number of uses and the first use of a rule with a node as its subject.</summary>
    public Tally About(Rule rule, NodeId node) => _tallies.GetValueOrDefault(KeyOf(rule, node.Index, true));

    /// <summary>
    /// Returns the moment when a number of running nodes first held the newest generation; null if they have not.
    /// </summary>
    public Instant? ReachedAt(int nodes)
    {
        if (nodes <= 0)
        {
            return NewestSince;
        }

        return nodes <= _reached.Count ? _reached[nodes - 1] : null;
    }

    /// <summary>The moment when all running nodes first held the same newest value; null until then.</summary>
    public Instant? ConvergedAt { get; private set; }

    /// <summary>Returns the number of running nodes that held the newest generation before a moment.</summary>
    public int ReachedBefore(Instant moment)
    {
        var place = _reached.FindIndex(at => at >= moment);
        return place < 0 ? _reached.Count : place;
    }

    /// <summary>Returns the last crash of a node; null if it never crashed.</summary>
    public Crash? LastCrash(NodeId node) => _crashes.TryGetValue(node.Index, out var crash) ? crash : null;

    /// <inheritdoc/>
    public void OnStep(SimulatedCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var spread = cluster.Spread;
        if (spread.Write != _newest)
        {
            _newest = spread.Write;
            NewestSince = cluster.Now;
            _reached.Clear();
            ConvergedAt = null;
        }

        if (spread.IsWritten && spread.IsConverged)
        {
            ConvergedAt ??= cluster.Now;
        }

        while (spread.IsWritten && _reached.Count < spread.Informed)
        {
            _reached.Add(cluster.Now);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        Count(KeyOf(what.Rule, -1, false), stamp.At);
        var receivesItem = what is { Kind: NodeEventKind.ItemChanged, ItemState: not ItemState.Gone }
            && what.From != stamp.Node;
        if (receivesItem || what.Rule is Rule.ValueAccepted or Rule.ValueCaughtUp)
        {
            LastLearner = stamp.Node;
        }

        if (stamp.Node.Index < MaxNodesWithDetails)
        {
            Count(KeyOf(what.Rule, stamp.Node.Index, false), stamp.At);
        }

        if (what.Subject.IsValid && what.Subject.Index < MaxNodesWithDetails)
        {
            Count(KeyOf(what.Rule, what.Subject.Index, true), stamp.At);
        }

        if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead, Rule: not Rule.MemberReaped }
            && _crashes.TryGetValue(what.Subject.Index, out var crash) && crash is { IsDown: true, DetectedAt: null })
        {
            _crashes[what.Subject.Index] = crash with { DetectedAt = stamp.At };
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        // A command is reported even if it has no effect, such as killing a node that is down.
        if (command is KillNode kill && LastCrash(kill.Node) is not { IsDown: true })
        {
            _crashes[kill.Node.Index] = new Crash(stamp.At, IsDown: true, DetectedAt: null);
        }
        else if (command is RestartNode restart && LastCrash(restart.Node) is { } crash)
        {
            _crashes[restart.Node.Index] = crash with { IsDown = false };
        }
    }

    /// <inheritdoc/>
    public ObserverState Save() =>
        new State(new(_tallies), new(_crashes), [.. _reached], (_newest, NewestSince, ConvergedAt, LastLearner));

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        var saved = (State)state;
        _tallies = new(saved.Tallies);
        _crashes = new(saved.Crashes);
        _reached = [.. saved.Reached];
        (_newest, NewestSince, ConvergedAt, LastLearner) = saved.Last;
    }

    // Each event is counted three times, and a number is a much faster key than a tuple. Node -1 stands for all.
    private static int KeyOf(Rule rule, int node, bool isSubject) =>
        (Math.Min(node, MaxNodesWithDetails) + 1) << 17 | (int)rule << 1 | (isSubject ? 1 : 0);

    private void Count(int key, Instant at)
    {
        ref var tally = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(
            _tallies, key, out var exists);
        tally = exists ? tally with { Count = tally.Count + 1 } : new Tally(1, at);
    }

    /// <summary>The number of events, and the moment of the first one.</summary>
    /// <param name="Count">Number of events.</param>
    /// <param name="First">The moment of the first event; valid only if the count is not 0.</param>
    public readonly record struct Tally(long Count, Instant First);

    /// <summary>A crash of a node.</summary>
    /// <param name="At">The moment of the crash.</param>
    /// <param name="IsDown">Whether the node has not been restarted since.</param>
    /// <param name="DetectedAt">
    /// The moment when another node first believed the crashed node dead; null if none did before its restart.
    /// </param>
    public readonly record struct Crash(Instant At, bool IsDown, Instant? DetectedAt);

    private sealed record State(
        Dictionary<int, Tally> Tallies, Dictionary<int, Crash> Crashes,
        List<Instant> Reached, (long Newest, Instant? Since, Instant? ConvergedAt, NodeId Learner) Last)
        : ObserverState(200 + 48L * Tallies.Count + 40L * Crashes.Count + 8L * Reached.Count);
}
