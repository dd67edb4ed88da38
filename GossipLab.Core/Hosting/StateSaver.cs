using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>Saves the state of a hosted node after each batch. A change that cannot be saved is undone.</summary>
/// <param name="hosted">The node.</param>
/// <param name="catchUp">Tells whether the node has a value that may be saved.</param>
/// <param name="store">The disk; null for none.</param>
/// <param name="found">What the disk had at the start.</param>
internal sealed class StateSaver(HostedNode hosted, CatchUp catchUp, INodeStore? store, StoreLoadResult found)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    // The state on the disk; null if the next save is required even without a change.
    private NodeDisk? _disk = found.Damage is null ? hosted.LoadedDisk : null;
    private Instant _triedAt;

    /// <summary>Called when <see cref="Error"/> appears or disappears.</summary>
    public required Action<string?> ErrorChanged { get; init; }

    /// <summary>The damage that the disk had at the start; null if there was none.</summary>
    public string? Damage => found.Damage;

    /// <summary>Why the last attempt to save has failed; null if it has not.</summary>
    public string? Error { get; private set; }

    /// <summary>The value that was saved last.</summary>
    public VersionedValue Value { get; private set; } = hosted.Node.Store.Current;

    /// <summary>False if the changes of the last batch were undone.</summary>
    public bool IsSaved { get; private set; } = true;

    /// <summary>The highest generation that an earlier run of the node may have used.</summary>
    public long UsedGeneration { get; private set; } = found.State?.HighestGeneration ?? 0;

    public void Save()
    {
        if (catchUp.Status == OwnValueStatus.Lost && catchUp.WasTold)
        {
            EndLoss();
        }

        IsSaved = !MustSave() || TrySave();
    }

    // Each lost state may contain writes by this node that no other node has received yet.
    private void EndLoss()
    {
        var value = hosted.Node.Store.Current;
        var lostSets = Math.Min(
            (long)found.LostStates * HostLoop.MaxPerBatch, hosted.Options.Node.Value.MaxGenerationJump / 2);
        UsedGeneration = Math.Max(UsedGeneration, value.Generation.Number + lostSets);
        if (value == Value)
        {
            hosted.Output.Events.Add(NodeEvent.OfValue(
                NodeEventKind.ValueChanged, Rule.ValueAccepted, hosted.Node.Store.LearnedFrom, value));
        }
    }

    // After a failure, saving is retried with each change of the value, and periodically without one.
    private bool MustSave()
    {
        if (catchUp.Status == OwnValueStatus.Lost)
        {
            return catchUp.WasTold;
        }

        var disk = hosted.Node.Disk;
        return disk.Value != Value || (disk != _disk && (Error is null || hosted.Now >= _triedAt + RetryInterval));
    }

    private bool TrySave()
    {
        var disk = hosted.Node.Disk;
        var generation = disk.Value.Generation.Number;
        _triedAt = hosted.Now;
        try
        {
            store?.Save(new PersistedState(
                disk.Value.Value, generation, hosted.Book.NameOf(disk.Value.Writer), disk.Incarnation.Number)
            {
                HighestGeneration = Math.Max(generation, UsedGeneration),
            });
            _disk = disk;
            Value = disk.Value;
            NoteError(null);
            return true;
        }
        catch (IOException error)
        {
            _disk = null;
            hosted.Node.Restore(Value);
            hosted.Output.RemoveValueChanges();
            hosted.Counters.StoreFailures++;
            NoteError(error.Message);
            return false;
        }
    }

    private void NoteError(string? error)
    {
        if ((error is null) != (Error is null))
        {
            ErrorChanged(error);
        }

        Error = error;
    }
}
