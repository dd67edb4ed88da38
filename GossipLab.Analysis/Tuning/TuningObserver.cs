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
    private readonly Instant _countFrom;
    private readonly BeliefCensus _beliefs;
    private CrashDetectionTimes? _crash;
    private int _crashed = -1;

    /// <param name="cluster">The cluster; it determines which nodes are overloaded.</param>
    /// <param name="countFrom">Time from which false deaths and suspicions are counted.</param>
    public TuningObserver(TuningCluster cluster, Instant countFrom)
    {
        _isSlow = [.. Enumerable.Range(0, cluster.Nodes).Select(cluster.IsSlow)];
        _observers = cluster.Nodes - cluster.SlowNodes - 1; // Healthy nodes that run after the crash.
        _countFrom = countFrom;
        _beliefs = new BeliefCensus(member => member.Index != _crashed);
    }

    /// <inheritdoc/>
    public bool UsesEventNumbers => false;

    public TimeSpan? ToFirst => _crash?.ToFirst;

    public TimeSpan? ToAll => _crash?.ToAll;

    public int FalseDeaths { get; private set; }

    public TimeSpan? FirstFalseDeathAt { get; private set; }

    public int FalseSuspicions { get; private set; }

    public int SlowDeaths { get; private set; }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind != NodeEventKind.BeliefChanged || _isSlow[stamp.Node.Index])
        {
            return;
        }

        var (deaths, suspicions) = (_beliefs.FalseDeaths, _beliefs.FalseSuspicions);
        _beliefs.OnReported(stamp, what);
        _crash?.Update(stamp.At, _observers);
        if (stamp.At >= _countFrom)
        {
            Count(stamp.At, _isSlow[what.Subject.Index],
                _beliefs.FalseDeaths > deaths, _beliefs.FalseSuspicions > suspicions);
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

    private void Count(Instant at, bool isSlow, bool isDeath, bool isSuspicion)
    {
        SlowDeaths += isDeath && isSlow ? 1 : 0;
        FalseSuspicions += isSuspicion && !isSlow ? 1 : 0;
        if (isDeath && !isSlow)
        {
            FalseDeaths++;
            FirstFalseDeathAt ??= at - Instant.Zero;
        }
    }
}
