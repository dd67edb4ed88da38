using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <content>The state on the disk, and whether the node may serve the value that it loaded from there.</content>
public sealed partial class NodeHost
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private StoreLoadResult _found = new(null);
    private OwnValueStatus _status;

    // The state on the disk; null if the next save is required even without a change.
    private NodeDisk? _kept;
    private VersionedValue _keptValue;
    private bool _isKept = true;
    private string? _storeError;
    private Instant _triedAt;
    private long _usedGeneration;
    private bool _isTold;
    private volatile NamedValue? _published;

    /// <summary>Whether the node knows the current value.</summary>
    private enum OwnValueStatus
    {
        /// <summary>The node serves its value.</summary>
        Known,

        /// <summary>
        /// The node is new or was down, and members may have a newer value. A write at this time could get a generation
        /// that is already used up, and would be lost. Writes therefore wait.
        /// </summary>
        Unconfirmed,

        /// <summary>The disk lost acknowledged states. The node neither serves nor sends a value.</summary>
        Lost,
    }

    private NodeDisk? ReadStore()
    {
        _found = _store?.Load() ?? _found;
        var expectsMembers = _options.Contacts.Any(contact => contact != _options.Address);
        if (_found.LostStates > 0)
        {
            _status = OwnValueStatus.Lost;
        }
        else if (expectsMembers && _options.MaxCatchUp > TimeSpan.Zero)
        {
            _status = OwnValueStatus.Unconfirmed;
        }
        else
        {
            _status = OwnValueStatus.Known;
        }

        _usedGeneration = _found.State?.HighestGeneration ?? 0;
        return _found.State is { } state ? DiskOf(state) : null;
    }

    private void ShowFound(NodeDisk? disk)
    {
        _kept = _found.Damage is null ? disk : null;
        _keptValue = _node.Store.Current;
        Publish();
    }

    private void Receive(NodeId from, Message message)
    {
        RunTurn((in turn) => _node.Receive(turn, from, message));

        // A value that is out of bounds was not accepted. An initial value does not replace the lost state.
        var told = message.Value.Generation;
        var isTold = message.CarriesValue && told <= _node.Store.Current.Generation
            && (_status != OwnValueStatus.Lost || told > Generation.Zero);
        _isTold |= isTold;

        // Only an answer shows what a member holds now. Other messages may have waited in its queue during the restart.
        if (isTold && message.Kind == MessageKind.PullReply && _askAgainAt > Instant.Zero
            && _answered.Count < MaxAskedMembers)
        {
            _answered.Add(from);
        }
    }

    // A change is published only after it is saved. A change that cannot be saved is undone.
    private void SaveAndPublish()
    {
        if (_isTold && _status == OwnValueStatus.Lost)
        {
            EndLoss();
        }

        _isKept = !MustKeep() || TryKeep();
        if (!_isKept)
        {
            _answered.Clear(); // Their value was undone.
        }

        if (_status == OwnValueStatus.Lost && _isTold && _isKept)
        {
            _status = OwnValueStatus.Unconfirmed;
            _waitsSince = Now;
        }

        if (_status == OwnValueStatus.Unconfirmed && (HasWaited || HaveMembersAnswered()))
        {
            _status = OwnValueStatus.Known;
        }

        _isTold = false;
        Publish();
        AskMembers();
        if (_waitingSets.Count > 0 && CanDecideSets)
        {
            _loop.Wake();
        }
    }

    // Each lost state may contain writes by this node that no other node has received yet.
    private void EndLoss()
    {
        var value = _node.Store.Current;
        var lostSets = Math.Min(
            (long)_found.LostStates * HostLoop.MaxPerBatch, _options.Node.Value.MaxGenerationJump / 2);
        _usedGeneration = Math.Max(_usedGeneration, value.Generation.Number + lostSets);
        if (value == _keptValue)
        {
            _events.Add(NodeEvent.OfValue(
                NodeEventKind.ValueChanged, Rule.ValueAccepted, _node.Store.LearnedFrom, value));
        }
    }

    // After a failure, saving is retried with each change of the value, and periodically without one.
    private bool MustKeep()
    {
        var disk = _node.Disk;
        return _status == OwnValueStatus.Lost ? _isTold : disk.Value != _keptValue
            || (disk != _kept && (_storeError is null || Now >= _triedAt + RetryInterval));
    }

    private bool TryKeep()
    {
        var disk = _node.Disk;
        var generation = disk.Value.Generation.Number;
        _triedAt = Now;
        try
        {
            _store?.Save(new PersistedState(
                disk.Value.Value, generation, _book.NameOf(disk.Value.Writer), disk.Incarnation.Number)
            {
                HighestGeneration = Math.Max(generation, _usedGeneration),
            });
            _kept = disk;
            _keptValue = disk.Value;
            NoteStore(null);
            return true;
        }
        catch (IOException fault)
        {
            _kept = null;
            _node.Restore(_keptValue);
            _outbox.RemoveAll(sent => sent.Message.IsAboutValue);
            _events.RemoveAll(what => what.Kind == NodeEventKind.ValueChanged);
            Counters.StoreFailures++;
            NoteStore(fault.Message);
            return false;
        }
    }

    private void NoteStore(string? error)
    {
        if ((error is null) != (_storeError is null))
        {
            StoreChanged?.Invoke(error);
        }

        _storeError = error;
    }

    private void Publish()
    {
        var value = _node.Store.Current;
        var shown = _published;
        if (_status == OwnValueStatus.Lost)
        {
            _published = null;
        }
        else if (shown is null || value.Value != shown.Value || value.Generation.Number != shown.Generation
            || _book.NameOf(value.Writer) != shown.Writer)
        {
            _published = Named(value);
        }
    }

    private SetOutcome Set(long value, long? expected)
    {
        var before = _node.Store.Current;
        if (_status == OwnValueStatus.Lost || !CanDecideSets)
        {
            return new SetOutcome(SetResult.NotCaughtUp, Named(before));
        }

        if (expected is { } generation && generation != before.Generation.Number)
        {
            return new SetOutcome(SetResult.Changed, Named(before));
        }

        var isAhead = before.Generation.Number < _usedGeneration;
        if (isAhead)
        {
            _node.Restore(before with { Generation = new Generation(_usedGeneration) });
        }

        var rule = Rule.ValueSetRefused;
        RunTurn((in turn) => rule = _node.Set(turn, value));
        if (rule == Rule.ValueSet)
        {
            return new SetOutcome(SetResult.Set, Named(_node.Store.Current));
        }

        if (isAhead)
        {
            _node.Restore(before);
        }

        return new SetOutcome(
            rule == Rule.ValueSetBehind ? SetResult.NotCaughtUp : SetResult.OutOfBounds, Named(before));
    }

    // The result of a write is known only after the attempt to save it.
    private SetOutcome Kept(SetOutcome outcome)
    {
        if (outcome.Result != SetResult.Set)
        {
            return outcome;
        }

        if (_isKept)
        {
            Counters.Sets++;
        }

        return _isKept ? outcome : new SetOutcome(SetResult.NotKept, Named(_keptValue));
    }
}
