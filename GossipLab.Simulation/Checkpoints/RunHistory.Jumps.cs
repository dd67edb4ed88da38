using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Checkpoints;

/// <content>
/// Jumps in time: the run continues from the last checkpoint before the destination, or from its current position.
/// </content>
public sealed partial class RunHistory
{
    private Destination? _to;
    private RunPosition _from;
    private long _fromEvent;

    // Cost of the checkpoint from which the jump continues, if it may be too close to the destination.
    private long? _restoredAt;

    /// <summary>Whether a jump is in progress. The cluster is then at an intermediate position.</summary>
    public bool IsJumping => _to is not null;

    /// <summary>Progress of the jump, 0 to 1, in the unit of its destination (steps, events or time).</summary>
    public double Progress => _to switch
    {
        null => 1,
        { Step: < long.MaxValue } to => Share(_step - _from.Step, to.Step - _from.Step),
        { Event: < long.MaxValue } to => Share(Cluster.EventCount - _fromEvent, to.Event - _fromEvent),
        { } to => Share((Cluster.Now - _from.At).Ticks, (to.At - _from.At).Ticks),
    };

    /// <summary>Jumps to a destination and returns after reaching it.</summary>
    /// <param name="branch">The branch to go to.</param>
    /// <param name="to">The destination; if it is beyond the end of the branch, the branch is extended.</param>
    public void JumpTo(Branch branch, Destination to)
    {
        BeginJump(branch, to);
        ContinueJump(static () => true);
    }

    /// <summary>
    /// Starts a jump to a destination; <see cref="ContinueJump"/> continues it. An earlier jump is canceled.
    /// </summary>
    /// <param name="branch">The branch to go to.</param>
    /// <param name="to">The destination; if it is beyond the end of the branch, the branch is extended.</param>
    public void BeginJump(Branch branch, Destination to)
    {
        ArgumentNullException.ThrowIfNull(branch);
        CheckOwn(branch);
        SaveEdge();
        var best = _checkpoints.Find(branch, to);
        var isOnWay = branch.Shares(Branch, Position) && to.IsReachableFrom(Position, Cluster.EventCount)
            && (best is null || Position >= best.Position);
        var isNear = branch == Branch && best == _checkpoints.Find(branch, Destination.To(Position.At));
        Branch = branch;
        _checkpointInterval = CostBetween;
        if (!isOnWay)
        {
            _restoredAt = best?.Cost;
        }

        if (!isOnWay)
        {
            ReturnTo(best);
        }

        Cluster.Commands.Replace(branch.Commands);
        if (_checkpoints.CostAfter(branch, to) is { } cost)
        {
            // Checkpoints cost time and replace others. Only a short jump is likely to be followed by more nearby.
            _checkpointInterval = Math.Max(CostBetween, (cost - _cost) / (isNear ? CheckpointsPerJump : 1));
            _nextCheckpointAt = _cost + _checkpointInterval;
        }

        _to = to;
        _from = Position;
        _fromEvent = Cluster.EventCount;
    }

    /// <summary>Continues the current jump.</summary>
    /// <param name="goesOn">Called before each step; the method returns when it returns false.</param>
    /// <returns>Whether the jump is finished: the destination is reached or no event is left.</returns>
    public bool ContinueJump(Func<bool> goesOn)
    {
        ArgumentNullException.ThrowIfNull(goesOn);
        if (_to is not { } to)
        {
            return true;
        }

        while (_step < to.Step && Cluster.EventCount < to.Event && Cluster.NextDue is var next && next <= to.At
            && next < Instant.Max)
        {
            if (!goesOn())
            {
                return false;
            }

            Step(next);
        }

        if (_restoredAt is { } start && _cost - start < Lookback)
        {
            _restoredAt = null;
            ReturnTo(_checkpoints.Find(Branch, to, _cost - Lookback));
            Cluster.Commands.Replace(Branch.Commands);
            _from = Position;
            _fromEvent = Cluster.EventCount;
            return ContinueJump(goesOn);
        }

        if (to.At < Instant.Max)
        {
            AdvanceTo(to.At);
        }

        EndJump();
        return true;
    }

    /// <summary>Ends a jump at its current position, which is a valid position of the branch.</summary>
    public void EndJump()
    {
        _to = null;
        _restoredAt = null;
        _checkpointInterval = CostBetween;
        _nextCheckpointAt = Math.Min(_nextCheckpointAt, _cost + CostBetween);
    }

    private void ReturnTo(Checkpoint? checkpoint)
    {
        if (checkpoint is null)
        {
            ReturnToStart(Branch);
        }
        else
        {
            RestoreCheckpoint(checkpoint);
        }
    }

    private static double Share(double done, double all) => all <= 0 ? 1 : Math.Clamp(done / all, 0, 1);

    // Creates a checkpoint at the end of the branch, so that a later return is fast.
    private void SaveEdge()
    {
        if (IsAtEdge && _cost - _keptAt > CostBetween / 8)
        {
            SaveCheckpoint();
        }
    }
}
