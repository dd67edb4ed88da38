using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The disagreement index (<see cref="MemberBeliefs"/>) over time. The view of each node is stored as a sum of hashes,
/// with one hash for each member that is not simply believed alive. The cost of an update is therefore proportional to
/// the number of changed beliefs.
/// </summary>
/// <param name="nodes">
/// Number of nodes at the start of the run. Above <see cref="MaxNodes"/> nothing is recorded.
/// </param>
public sealed class Disagreement(int nodes) : IRewindable
{
    /// <summary>Maximum number of nodes for which the index is recorded.</summary>
    public const int MaxNodes = 1_000;

    private readonly bool _isOn = nodes <= MaxNodes;
    private readonly HashSet<(int Observer, int Subject)> _changed = [];
    private readonly HashSet<int> _restarted = [];
    private Dictionary<(int Observer, int Subject), byte> _exceptions = [];
    private List<View> _views = [];
    private Dictionary<ulong, int> _sizes = [];
    private long _agreeing;
    private int _observers;
    private SharePoints _points = new();

    /// <summary>The present index: the share of pairs of running nodes whose views differ, 0 to 1.</summary>
    public double Now => MemberBeliefs.Disagreement(_observers, _agreeing);

    /// <summary>
    /// Returns the recorded points, the present one last; empty where the nodes have no membership tables.
    /// </summary>
    /// <param name="now">The present moment.</param>
    /// <param name="maxCount">Maximum number of points.</param>
    public IReadOnlyList<SharePoint> Points(Instant now, int maxCount) =>
        _views.Count == 0 ? [] : [.. _points.Sample(maxCount - 1), new SharePoint(now, Now)];

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (_isOn && what.Kind == NodeEventKind.BeliefChanged)
        {
            _changed.Add((stamp.Node.Index, what.Subject.Index));
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (_isOn && command is KillNode or RestartNode or AddNode)
        {
            _restarted.Add(stamp.Node.Index);
        }
    }

    /// <inheritdoc/>
    public void OnStep(SimulatedCluster cluster)
    {
        if (!_isOn || !MemberBeliefs.HasFailureDetector(cluster))
        {
            return;
        }

        var before = Now;
        var had = _views.Count;
        if (_views.Count != cluster.NodeCount || _observers != cluster.Census.Running || _restarted.Count > 0)
        {
            Recount(cluster);
        }

        foreach (var (observer, subject) in _changed)
        {
            Read(cluster, observer, subject);
        }

        _changed.Clear();
        _restarted.Clear();
        if (had == 0 || before != Now)
        {
            _points.Add(new SharePoint(cluster.Now, Now));
        }
    }

    /// <inheritdoc/>
    public ObserverState Save() => new State(
        new(_exceptions), [.. _views], new(_sizes), (_agreeing, _observers), _points.Copy());

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        var saved = (State)state;
        _exceptions = new(saved.Exceptions);
        _views = [.. saved.Views];
        _sizes = new(saved.Sizes);
        (_agreeing, _observers) = saved.Totals;
        _points = saved.Points.Copy();
        _changed.Clear();
        _restarted.Clear();
    }

    // Recomputes the whole view of new nodes and of nodes whose process started or stopped.
    private void Recount(SimulatedCluster cluster)
    {
        var known = _views.Count;
        for (var node = known; node < cluster.NodeCount; node++)
        {
            _views.Add(default);
            _restarted.Add(node);
        }

        for (var observer = 0; observer < _views.Count; observer++)
        {
            var isUp = cluster.Condition(new NodeId(observer)).IsUp;
            if (isUp != _views[observer].IsCounted || _restarted.Contains(observer))
            {
                Count(observer, isUp);
                for (var subject = 0; subject < _views.Count; subject++)
                {
                    Read(cluster, observer, subject);
                }
            }
            else if (isUp)
            {
                for (var subject = known; subject < _views.Count; subject++)
                {
                    Read(cluster, observer, subject);
                }
            }
        }
    }

    private void Read(SimulatedCluster cluster, int observer, int subject)
    {
        var state = MemberBeliefs.Mark(cluster, observer, subject);
        _exceptions.TryGetValue((observer, subject), out var before);
        if (state == before)
        {
            return;
        }

        var view = _views[observer];
        Leave(view);
        view = view with
        {
            Hash = view.Hash - MemberBeliefs.Hash(subject, before) + MemberBeliefs.Hash(subject, state),
        };
        _views[observer] = view;
        Join(view);
        if (state == 0)
        {
            _exceptions.Remove((observer, subject));
        }
        else
        {
            _exceptions[(observer, subject)] = state;
        }
    }

    private void Count(int observer, bool isCounted)
    {
        var view = _views[observer];
        Leave(view);
        _observers += (isCounted ? 1 : 0) - (view.IsCounted ? 1 : 0);
        view = view with { IsCounted = isCounted };
        _views[observer] = view;
        Join(view);
    }

    private void Leave(View view)
    {
        if (view.IsCounted)
        {
            var size = _sizes[view.Hash] - 1;
            _agreeing -= size;
            _sizes[view.Hash] = size;
            if (size == 0)
            {
                _sizes.Remove(view.Hash);
            }
        }
    }

    private void Join(View view)
    {
        if (view.IsCounted)
        {
            var size = _sizes.GetValueOrDefault(view.Hash);
            _agreeing += size;
            _sizes[view.Hash] = size + 1;
        }
    }

    private readonly record struct View(ulong Hash, bool IsCounted);

    private sealed record State(
        Dictionary<(int Observer, int Subject), byte> Exceptions, View[] Views, Dictionary<ulong, int> Sizes,
        (long Agreeing, int Observers) Totals, SharePoints Points)
        : ObserverState(128 + 28L * Exceptions.Count + 16L * Views.Length + 24L * Sizes.Count + 16L * Points.Count);
}
