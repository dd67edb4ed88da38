using GossipLab.Membership;

namespace GossipLab.Node.Running;

/// <summary>
/// Decides which value is the newest: one that was set at the node, or one in an event of Serf. Events arrive in any
/// order, but have Lamport times. Of two with the same time, the higher value wins at all nodes.
/// </summary>
internal sealed class SerfValueOrder
{
    // The loop of the node and those of the sharing call the methods.
    private readonly Lock _gate = new();
    private (long Time, long Value) _newest = (-1, 0);
    private long? _received; // From an event. The node has to set it.
    private long? _setting; // From an event. The node is setting it.
    private long? _sending; // Set at the node. Its event will have a later time than all known ones.

    /// <summary>Notes an event that contains a value. An event of a node needs no set: nodes use gossip.</summary>
    /// <param name="sent">The event.</param>
    /// <param name="value">The value in the event.</param>
    /// <returns>Whether the node has to set the value.</returns>
    public bool OnEvent(GossipEvent sent, long value)
    {
        lock (_gate)
        {
            if (sent.IsOwn && value == _sending)
            {
                _sending = null;
            }

            if ((sent.Time, value).CompareTo(_newest) <= 0)
            {
                return false;
            }

            _newest = (sent.Time, value);
            _received = sent.IsOwn || SerfValue.IsFromNode(sent) || _sending is not null ? null : value;
            return _received is not null;
        }
    }

    /// <summary>Returns the newest value that the node has to set; null if there is none.</summary>
    /// <param name="current">The present value of the node.</param>
    public long? TakeReceived(long? current)
    {
        lock (_gate)
        {
            _setting = _received == current ? null : _received;
            _received = null;
            return _setting;
        }
    }

    /// <summary>Notes that the node could not set a value. It must try again unless there is a newer one.</summary>
    /// <param name="value">The value.</param>
    public void OnRefused(long value)
    {
        lock (_gate)
        {
            _received = _received ?? (_setting == value ? value : null);
            _setting = null;
        }
    }

    /// <summary>Notes that the node set a value.</summary>
    /// <param name="value">The value.</param>
    /// <returns>Whether the Serf cluster has to receive it: not if it came from there.</returns>
    public bool OnSet(long value)
    {
        lock (_gate)
        {
            if (value == _setting)
            {
                _setting = null;
                return false;
            }

            _received = null;
            _setting = null;
            _sending = value;
            return true;
        }
    }

    /// <summary>Notes that the node sends an event with a value.</summary>
    /// <param name="value">The value.</param>
    public void OnSending(long value)
    {
        lock (_gate)
        {
            _sending = value;
        }
    }
}
