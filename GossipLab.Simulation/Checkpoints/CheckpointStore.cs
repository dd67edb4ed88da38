namespace GossipLab.Simulation.Checkpoints;

/// <summary>
/// The checkpoints of all branches of a run, within a memory limit. Above the limit, the least useful checkpoint is
/// evicted: the one whose removal leaves a small gap relative to its distance from the newest. So checkpoints are dense
/// near the newest one. Farther away than a sixteenth of the run they are evenly spaced, so that every time is about
/// equally close to a checkpoint. Evicted checkpoints can be recomputed from the one before.
/// </summary>
internal sealed class CheckpointStore(long mostBytes)
{
    // The part of the run that counts as near: one sixteenth.
    private const int NearPart = 16;

    private readonly List<Checkpoint> _checkpoints = [];

    // Cost of the farthest checkpoint that was ever kept in each branch. The part after the last remaining checkpoint
    // must be computed again too.
    private readonly Dictionary<Branch, long> _farthest = [];

    /// <summary>Approximate memory use of all checkpoints, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>
    /// Maximum memory for the checkpoints, in bytes. Lowering it evicts checkpoints at once. One checkpoint is always
    /// kept.
    /// </summary>
    public long MaxBytes
    {
        get;
        set
        {
            field = value;
            Trim(newest: null);
        }
    } = mostBytes;

    /// <summary>Number of checkpoints in the store.</summary>
    public int Count => _checkpoints.Count;

    /// <summary>Adds a checkpoint. It replaces one at the same position of the same branch.</summary>
    public void Add(Checkpoint checkpoint)
    {
        Remove(other => other.Branch == checkpoint.Branch && other.Position == checkpoint.Position);
        var place = _checkpoints.FindIndex(other => other.Branch.Id > checkpoint.Branch.Id
            || (other.Branch == checkpoint.Branch && other.Position > checkpoint.Position));
        _checkpoints.Insert(place < 0 ? _checkpoints.Count : place, checkpoint);
        Bytes += checkpoint.Bytes;
        _farthest[checkpoint.Branch] = Math.Max(checkpoint.Cost, _farthest.GetValueOrDefault(checkpoint.Branch));
        Trim(checkpoint);
    }

    /// <summary>
    /// Returns the last checkpoint on the way to a destination in a branch, including the parts shared with its
    /// ancestors.
    /// </summary>
    /// <param name="branch">The branch of the destination.</param>
    /// <param name="to">The destination to reach.</param>
    /// <param name="mostCost">Maximum cost from the start to the checkpoint.</param>
    public Checkpoint? Find(Branch branch, Destination to, long mostCost = long.MaxValue)
    {
        Checkpoint? best = null;
        foreach (var checkpoint in _checkpoints)
        {
            if (to.IsReachableFrom(checkpoint.Position, checkpoint.Events)
                && checkpoint.Cost <= mostCost && (best is null || checkpoint.Position > best.Position)
                && branch.Shares(checkpoint.Branch, checkpoint.Position))
            {
                best = checkpoint;
            }
        }

        return best;
    }

    /// <summary>
    /// Returns the cost from the start to the first checkpoint of a branch after a destination, or null if there is
    /// none.
    /// </summary>
    /// <param name="branch">The branch to search.</param>
    /// <param name="to">The destination that the checkpoint must be after.</param>
    public long? CostAfter(Branch branch, Destination to)
    {
        long? least = null;
        foreach (var checkpoint in _checkpoints)
        {
            if (checkpoint.Branch == branch && !to.IsReachableFrom(checkpoint.Position, checkpoint.Events)
                && checkpoint.Cost < (least ?? long.MaxValue))
            {
                least = checkpoint.Cost;
            }
        }

        return least;
    }

    /// <summary>Removes all checkpoints of a branch.</summary>
    public void Forget(Branch branch)
    {
        Remove(checkpoint => checkpoint.Branch == branch);
        _farthest.Remove(branch);
    }

    private void Remove(Predicate<Checkpoint> match)
    {
        for (var index = _checkpoints.Count - 1; index >= 0; index--)
        {
            if (match(_checkpoints[index]))
            {
                RemoveAt(index);
            }
        }
    }

    private void RemoveAt(int index)
    {
        Bytes -= _checkpoints[index].Bytes;
        _checkpoints.RemoveAt(index);
    }

    private void Trim(Checkpoint? newest)
    {
        while (Bytes > MaxBytes && _checkpoints.Count > 1)
        {
            newest ??= _checkpoints.MaxBy(checkpoint => checkpoint.Cost)!; // The list is not empty.
            Evict(newest);
        }
    }

    private void Evict(Checkpoint newest)
    {
        var worst = -1;
        var least = double.MaxValue;
        var near = _checkpoints.Max(checkpoint => checkpoint.Cost) / NearPart;
        for (var index = 0; index < _checkpoints.Count; index++)
        {
            var checkpoint = _checkpoints[index];
            if (checkpoint == newest)
            {
                continue;
            }

            var distance = Math.Min(near, Math.Abs(newest.Cost - checkpoint.Cost));
            var value = GapWithout(index) / (1.0 + distance);
            if (checkpoint.Branch != newest.Branch)
            {
                value = value / 2;
            }

            if (value * (1L << 20) / (1 + checkpoint.Bytes) < least)
            {
                worst = index;
                least = value * (1L << 20) / (1 + checkpoint.Bytes);
            }
        }

        RemoveAt(worst);
    }

    // The cost of the gap that remains without a checkpoint. The gap at the end of a branch counts double, because
    // jumps go there more often.
    private long GapWithout(int index)
    {
        var branch = _checkpoints[index].Branch;
        var cost = _checkpoints[index].Cost;
        var before = index > 0 && _checkpoints[index - 1].Branch == branch ? _checkpoints[index - 1].Cost : 0;
        if (index + 1 < _checkpoints.Count && _checkpoints[index + 1].Branch == branch)
        {
            return _checkpoints[index + 1].Cost - before;
        }

        var end = _farthest[branch];
        return cost == end ? 2 * (end - before) : end - before;
    }
}
