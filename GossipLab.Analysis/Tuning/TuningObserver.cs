using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Observes the beliefs of healthy nodes about the crashed node, about each other and about overloaded nodes. Beliefs
/// of overloaded nodes are not counted, but healthy nodes that adopt them are.
/// </summary>
internal sealed class TuningObserver : IClusterObserver
{
    private readonly bool[] _isSlow;
    private readonly int _observers;
    private readonly BeliefCensus _beliefs;
    private CrashDetectionTimes? _crash;
    private TimeSpan? _firstFalseDeathAt;
    private int _crashed = -1;
    private int _falseDeaths;
    private int _falseSuspicions;
    private int _slowDeaths;
    private int _refutations;
    private int _failedProbes;
    private int _heard;
    private int _confirmed;

    /// <param name="cluster">The cluster; it determines which nodes are overloaded.</param>
    /// <param name="countFrom">Time from which events are counted.</param>
    public TuningObserver(TuningCluster cluster, Instant countFrom)
    {
        _isSlow = [.. Enumerable.Range(0, cluster.Nodes).Select(cluster.IsSlow)];
        _observers = cluster.Nodes - cluster.SlowNodes - 1; // Healthy nodes that run after the crash.
        CountFrom = countFrom;
        _beliefs = new BeliefCensus(member => member.Index != _crashed);
    }

    /// <inheritdoc/>
    public bool UsesEventNumbers => false;

    public Instant CountFrom { get; }

    public TimeSpan? ToAll => _crash?.ToAll;

    /// <summary>Number of counted changes of beliefs. Most of the work of a run is proportional to it.</summary>
    public long BeliefChanges { get; private set; }

    /// <summary>Returns the results, without time and traffic.</summary>
    public TuningRun Read() => new()
    {
        ToFirst = _crash?.ToFirst,
        ToAll = ToAll,
        FalseDeaths = _falseDeaths,
        FirstFalseDeathAt = _firstFalseDeathAt,
        FalseSuspicions = _falseSuspicions,
        SlowDeaths = _slowDeaths,
        Refutations = _refutations,
        FailedProbes = _failedProbes,
        HeardSuspicions = _heard,
        ConfirmedSuspicions = _confirmed,
    };

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.BeliefChanged && !_isSlow[stamp.Node.Index])
        {
            NoteBelief(stamp, what);
        }

        if (what.Rule is Rule.SuspectAccepted or Rule.SuspectConfirmed or Rule.SelfRefuted or Rule.ProbeFailed
            && stamp.At >= CountFrom && IsHealthy(stamp.Node) && IsHealthy(what.Subject))
        {
            if (what.Rule == Rule.SuspectAccepted)
            {
                _heard++;
            }

            if (what is { Rule: Rule.SuspectConfirmed, Number: 1 })
            {
                _confirmed++;
            }

            if (what.Rule == Rule.SelfRefuted)
            {
                _refutations++;
            }

            if (what.Rule == Rule.ProbeFailed)
            {
                _failedProbes++;
            }
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        _beliefs.OnCommand(stamp, command);
        if (command is KillNode)
        {
            _crashed = stamp.Node.Index;
            _crash = new CrashDetectionTimes(_beliefs, stamp.Node, stamp.At);
            _crash.Update(stamp.At, _observers);
        }
    }

    private bool IsHealthy(NodeId node) => !_isSlow[node.Index] && node.Index != _crashed;

    private void NoteBelief(in TraceStamp stamp, in NodeEvent what)
    {
        var deaths = _beliefs.FalseDeaths;
        var suspicions = _beliefs.FalseSuspicions;
        _beliefs.OnReported(stamp, what);
        _crash?.Update(stamp.At, _observers);
        if (stamp.At < CountFrom)
        {
            return;
        }

        BeliefChanges++;
        var isSlow = _isSlow[what.Subject.Index];
        var isDeath = _beliefs.FalseDeaths > deaths;
        if (isDeath && isSlow)
        {
            _slowDeaths++;
        }

        if (_beliefs.FalseSuspicions > suspicions && !isSlow)
        {
            _falseSuspicions++;
        }

        if (isDeath && !isSlow)
        {
            _falseDeaths++;
            _firstFalseDeathAt ??= stamp.At - Instant.Zero;
        }
    }
}
