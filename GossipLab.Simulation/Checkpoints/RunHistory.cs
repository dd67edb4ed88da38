using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>
/// A run that can be moved to any time in any of its branches. The cluster and its observers then have exactly the
/// state of a fresh run to that position, bit for bit. Not thread-safe, like the cluster.
/// </summary>
public sealed partial class RunHistory
{
    /// <summary>Default memory limit for checkpoints: 64 MB.</summary>
    public const long DefaultCheckpointBytes = 64L << 20;

    // A step or an event takes about half a microsecond, so checkpoints are 8 ms of computing time apart.
    private const long CostBetween = 16_000;

    // Large clusters get a checkpoint after one step or event for this many of its bytes. Copying 200 bytes takes about
    // as long as a step, so checkpoints add a fifth to the time of a run.
    private const int BytesPerInput = 40;

    // Approximate number of checkpoints made during a jump, so that steps back from its destination are fast.
    private const int CheckpointsPerJump = 8;

    // Minimum cost that is replayed before the destination of a jump, so that observers without a saved state receive
    // recent events again.
    private const long Lookback = 8_000;

    private readonly Scenario _scenario;
    private readonly IRewindable[] _observers;
    private readonly ObserverState[] _initialStates;
    private readonly StepTargets _stepTargets = new();
    private readonly CheckpointStore _checkpoints;
    private long _step;
    private long _cost;
    private long _checkpointInterval = CostBetween;
    private long _nextCheckpointAt = CostBetween;
    private long _keptAt;

    /// <summary>Starts a run at time zero.</summary>
    /// <param name="scenario">The scenario to run, with its branches.</param>
    /// <param name="observers">
    /// The observers. They are called from the first event on and go back in time with the cluster.
    /// </param>
    /// <param name="mostBytes">Maximum memory for checkpoints, in bytes.</param>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public RunHistory(Scenario scenario, IReadOnlyList<IRewindable> observers, long mostBytes = DefaultCheckpointBytes)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(observers);
        _scenario = scenario;
        _observers = [.. observers, _stepTargets];
        _initialStates = Array.ConvertAll(_observers, observer => observer.Save());
        _checkpoints = new CheckpointStore(mostBytes);
        Branch = new Branch(0, "main", null, Instant.Zero) { Commands = scenario.Commands, ScenarioNumber = 0 };
        _branches = [Branch];
        foreach (var branch in scenario.Branches)
        {
            AddUnopened(branch);
        }

        SetParents(0, Branch);
        Cluster = new SimulatedCluster(ScenarioOf(Branch), _observers);
        AttachObservers();
    }

    /// <summary>The simulated cluster. A jump may replace it by another object.</summary>
    public SimulatedCluster Cluster { get; private set; }

    /// <summary>The branch that the cluster is currently in.</summary>
    public Branch Branch { get; private set; }

    /// <summary>Current position in the branch.</summary>
    public RunPosition Position => new(_step, Cluster.Now);

    /// <summary>Whether the run is at the end of the current branch.</summary>
    public bool IsAtEdge => Position >= Branch.Edge;

    /// <summary>Number of checkpoints in memory.</summary>
    public int CheckpointCount => _checkpoints.Count;

    /// <summary>Approximate memory use of the checkpoints, in bytes.</summary>
    public long CheckpointBytes => _checkpoints.Bytes;

    /// <summary>
    /// Maximum memory for checkpoints, in bytes. A lower limit makes jumps slower and has no other effect.
    /// </summary>
    public long MaxCheckpointBytes
    {
        get => _checkpoints.MaxBytes;
        set => _checkpoints.MaxBytes = value;
    }

    /// <summary>Number of changes of values and beliefs so far.</summary>
    public long Changes => _stepTargets.Changes;

    /// <summary>Returns the number of probes that a node has started so far.</summary>
    /// <param name="node">The node that probes.</param>
    public long ProbesOf(NodeId node) => _stepTargets.ProbesOf(node);

    /// <summary>Handles the next message, timer or command.</summary>
    /// <returns>Whether there was anything to handle.</returns>
    public bool Step() => Step(Cluster.NextDue);

    private bool Step(Instant next)
    {
        OpenBranches(next);
        var events = Cluster.EventCount;
        if (!Cluster.Step(next))
        {
            return false;
        }

        _step++;
        _cost += 1 + Cluster.EventCount - events;
        var here = Position;
        _stepTargets.Note(here, Cluster.EventCount);
        foreach (var observer in _observers)
        {
            observer.OnStep(Cluster);
        }

        if (here > Branch.Edge)
        {
            Branch.Edge = here;
        }

        if (_cost >= _nextCheckpointAt)
        {
            SaveCheckpoint();
        }

        return true;
    }

    /// <summary>Handles everything due up to and including the given time, and advances the clock to it.</summary>
    /// <param name="at">The time to run to; a time in the past changes nothing.</param>
    public void RunUntil(Instant at)
    {
        while (Cluster.NextDue is var next && next <= at)
        {
            Step(next);
        }

        AdvanceTo(at);
    }

    /// <summary>
    /// Returns the last position before the current one at which an event had just happened, or the start.
    /// </summary>
    public RunPosition EventBefore() => _stepTargets.EventBefore(Position);

    /// <summary>
    /// Returns the last position before the current one at which a value or a belief had just changed.
    /// </summary>
    public RunPosition ChangeBefore() => _stepTargets.ChangeBefore(Position);

    /// <summary>Returns the last position before the current one at which a node had just started a probe.</summary>
    /// <param name="node">The node that probes.</param>
    public RunPosition ProbeBefore(NodeId node) => _stepTargets.ProbeBefore(node, Position);

    // Advances the clock to a time before which nothing is due.
    private void AdvanceTo(Instant at)
    {
        OpenBranches(at + TimeSpan.FromMicroseconds(1));
        Cluster.RunUntil(at, budget: 0);
        if (Position > Branch.Edge)
        {
            Branch.Edge = Position;
        }
    }

    private void SaveCheckpoint()
    {
        _nextCheckpointAt = _cost + _checkpointInterval;
        _keptAt = _cost;
        if (ClusterCopier.Save(Cluster) is not var (copy, bytes))
        {
            return;
        }

        var states = Array.ConvertAll(_observers, observer => observer.Save());
        bytes += states.Sum(state => state.Bytes);
        _nextCheckpointAt = _cost + Math.Max(_checkpointInterval, bytes / BytesPerInput);
        _checkpoints.Add(new Checkpoint
        {
            Branch = Branch,
            Position = Position,
            Events = Cluster.EventCount,
            Cost = _cost,
            Cluster = copy,
            Observers = states,
            Bytes = bytes,
        });
    }

    private void RestoreCheckpoint(Checkpoint checkpoint)
    {
        ClusterCopier.Restore(Cluster, checkpoint.Cluster);
        _step = checkpoint.Position.Step;
        _cost = checkpoint.Cost;
        _keptAt = checkpoint.Cost;
        _nextCheckpointAt = _cost + _checkpointInterval;
        for (var index = 0; index < _observers.Length; index++)
        {
            _observers[index].Restore(checkpoint.Observers[index]);
        }

        AttachObservers();
    }

    private void ReturnToStart(Branch branch)
    {
        for (var index = 0; index < _observers.Length; index++)
        {
            _observers[index].Restore(_initialStates[index]);
        }

        _step = 0;
        _cost = 0;
        _keptAt = 0;
        _nextCheckpointAt = _checkpointInterval;
        Cluster = new SimulatedCluster(ScenarioOf(branch), _observers);
        AttachObservers();
    }

    private void AttachObservers() => Array.ForEach(_observers, observer => observer.OnAttached(Cluster));
}
