using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>The contacts that a joining node asks in turn until one answers.</summary>
public struct JoinAttempts
{
    /// <summary>Maximum number of contacts; further contacts are ignored.</summary>
    public const int MaxContacts = 16;

    private static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(30);

    // While the name of the node is taken.
    private static readonly TimeSpan MaxDelayWhenBlocked = TimeSpan.FromSeconds(5);

    private List<NodeId>? _contacts;
    private int _next;

    /// <summary>Whether the node still waits for an answer.</summary>
    public readonly bool IsTrying => _contacts is { Count: > 0 };

    /// <summary>Distinguishes the current retry timer from those of earlier attempts.</summary>
    public uint Token { get; private set; }

    /// <summary>Time to wait for an answer before the next contact is asked.</summary>
    public TimeSpan Delay { get; private set; }

    /// <summary>Why the last contact that answered refuses the node; null if none did.</summary>
    public NameConflict? Conflict { get; set; }

    /// <summary>Returns whether a node is one of the contacts.</summary>
    public readonly bool Has(NodeId contact) => _contacts?.Contains(contact) ?? false;

    /// <summary>Adds a contact; returns false if it is known or the list is full.</summary>
    public bool TryAdd(NodeId contact)
    {
        _contacts ??= [];
        if (_contacts.Contains(contact) || _contacts.Count == MaxContacts)
        {
            return false;
        }

        _contacts.Add(contact);
        return true;
    }

    /// <summary>Starts with a new contact and resets the delay to its first value.</summary>
    public void Begin()
    {
        Token++;
        Delay = FirstDelay;
    }

    /// <summary>
    /// Returns the next contact in turn and doubles the delay. If the name of the node is about to become free, the
    /// next attempt follows right after that time.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="maxDelay">The limit of the delay; null for 30 s.</param>
    public NodeId Next(Instant now, TimeSpan? maxDelay = null)
    {
        Token++;
        var limit = maxDelay ?? MaxDelay;
        var left = Conflict is { } conflict ? conflict.FreeAt - now : TimeSpan.MinValue;
        if (left > MaxDelayWhenBlocked)
        {
            Delay = MaxDelayWhenBlocked;
        }
        else if (left > FirstDelay)
        {
            Delay = left;
        }
        else if (left > -MaxDelayWhenBlocked)
        {
            Delay = FirstDelay;
        }
        else if (2 * Delay < limit)
        {
            Delay = 2 * Delay;
        }
        else
        {
            Delay = limit;
        }

        _next = (_next + 1) % _contacts!.Count;
        return _contacts[_next];
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        _next = state.Sync(_next);
        Token = state.Sync(Token);
        Delay = state.Sync(Delay);
        _contacts = state.Sync(IsTrying ? _contacts : null, static contacts => [.. contacts]);
        Conflict = state.Sync(Conflict, static conflict => conflict);
    }

    /// <summary>Ends the join and removes all contacts.</summary>
    public void Stop()
    {
        _contacts?.Clear();
        _next = 0;
        Conflict = null;
    }
}
