using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The data of one node: at most one value, in memory only. Replication is asynchronous.</summary>
/// <param name="empty">The value of a node that has none.</param>
internal sealed class ShardCopy(VersionedValue empty)
{
    // The default of repl-diskless-sync-delay.
    private static readonly TimeSpan FullCopyDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private Instant _requestAt = Instant.Max;
    private Instant _takenSentAt;
    private bool _hasDiverged;

    public VersionedValue Value { get; private set; } = empty;

    /// <summary>The acknowledged value that the present one has overwritten; null if it has not.</summary>
    public long? Lost { get; private set; }

    /// <summary>Whether the node has copied its present primary. Otherwise it may not take over.</summary>
    public bool IsAttached { get; private set; } = true;

    public ShardCopy Copy() => (ShardCopy)MemberwiseClone();

    public void Write(long value, NodeId self)
    {
        Value = new VersionedValue(value, Value.Generation.Next, self);
        Lost = null;
    }

    /// <summary>Plans the first copy of a new process.</summary>
    public void Restart(Instant now)
    {
        IsAttached = false;
        _requestAt = now + FullCopyDelay;
    }

    /// <summary>Turns to a new primary. Writes that it has not inherited make a full copy necessary.</summary>
    public void Follow(in ShardClaim claim, Instant now)
    {
        IsAttached = false;
        _hasDiverged |= Value.Generation > claim.Inherited;
        _requestAt = _hasDiverged ? now + FullCopyDelay : now;
    }

    /// <summary>Plans a copy if the primary has another offset, as after a broken connection.</summary>
    public void Compare(Generation offset, Instant now)
    {
        if (offset != Value.Generation && _requestAt == Instant.Max)
        {
            _requestAt = now;
        }
    }

    /// <summary>Returns whether a request is due. The next one is then planned, in case no answer comes.</summary>
    public bool TryRequest(Instant now)
    {
        if (now < _requestAt)
        {
            return false;
        }

        _requestAt = now + RetryDelay;
        return true;
    }

    /// <summary>Takes what the primary has sent, even if it is older than the own value.</summary>
    public void Take(RedisCopy copy)
    {
        if (copy.SentAt < _takenSentAt || (!IsAttached && !copy.IsRequested))
        {
            return;
        }

        var isBehind = copy.Value.Generation <= Value.Generation;
        if (isBehind && copy.SentAt == _takenSentAt)
        {
            return; // The earlier of two writes of one moment.
        }

        if (copy.Value != Value)
        {
            Lost = _hasDiverged || isBehind ? Value.Value : null;
            Value = copy.Value;
        }

        IsAttached = true;
        _hasDiverged = false;
        _takenSentAt = copy.SentAt;
        _requestAt = Instant.Max;
    }
}
