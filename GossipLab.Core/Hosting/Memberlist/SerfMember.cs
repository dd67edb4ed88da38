using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// What Serf adds to the membership of a node: announcements of joins and leaves, which tell a leave from a failure,
/// and events and queries of users. All are ordered by Lamport times and passed on by every member.
/// </summary>
/// <param name="self">The name of the node.</param>
internal sealed class SerfMember(string self)
{
    /// <summary>
    /// Maximum size of name and payload of an event together, in bytes: the highest limit that Serf allows.
    /// </summary>
    public const int MaxEventBytes = 9 * 1024;

    // An announcement can arrive before its member. This many are kept beside those of known members.
    private const int MaxUnknown = 1024;

    private readonly Dictionary<string, (long Time, Intent Intent)> _statuses = new(StringComparer.Ordinal);
    private readonly RecentMessages<SerfUserEvent> _events = new();
    private readonly RecentMessages<uint> _queries = new();
    private LamportClock _time = new();
    private LamportClock _eventTime = new();
    private LamportClock _queryTime = new();
    private long _minEventTime = 1;
    private long _checkedEventTime;
    private bool _hasReceivedEvent;
    private int _cleanAt = MaxUnknown;
    private UserMessage? _leave;

    private enum Intent : byte
    {
        Join,
        Leave,
        Prune,
    }

    /// <summary>The messages that the node passes on.</summary>
    public SerfQueue Queue { get; } = new();

    /// <summary>Called with each event of a user once, and whether the node itself sent it.</summary>
    public Action<SerfUserEvent, bool>? EventReceived { get; set; }

    /// <summary>
    /// Called when a member announced that it leaves or was removed by a user, and whether that was known before.
    /// </summary>
    public Action<string, bool>? LeaveAnnounced { get; set; }

    /// <summary>Returns whether the node lists a member, or remembers it as failed. Default: all names.</summary>
    public Predicate<string> IsKnown { get; init; } = static _ => true;

    /// <summary>Called with each refusal or loss.</summary>
    public Action<DropReason, string>? Dropped
    {
        get => Queue.Dropped;
        init => Queue.Dropped = value;
    }

    /// <summary>The Lamport time for the next query of the node.</summary>
    public long QueryTime => _queryTime.Time;

    /// <summary>Whether the node has announced that it leaves.</summary>
    public bool HasAnnouncedLeave => _leave is not null;

    /// <summary>Returns whether a member announced that it leaves. Its death is then no failure.</summary>
    public bool IsLeaving(string member) => _statuses.GetValueOrDefault(member).Intent != Intent.Join;

    /// <summary>Returns whether a member is to be removed from the list as soon as it has left.</summary>
    public bool IsPruned(string member) => _statuses.GetValueOrDefault(member).Intent == Intent.Prune;

    /// <summary>Announces that the node joined the cluster.</summary>
    public void Join() => Announce(_time.Time, Intent.Join);

    /// <summary>Announces that the node leaves the cluster, and returns the announcement.</summary>
    public UserMessage Leave() => _leave = Announce(_time.Next(), Intent.Leave);

    /// <summary>Announces that another member has left, and returns the announcement.</summary>
    public UserMessage ForceLeave(string member, bool isPruned)
    {
        var leave = new SerfLeave(_time.Next(), member, isPruned);
        Receive(leave);
        return new UserMessage(SerfCodec.Write(leave));
    }

    /// <summary>Whether the node announced its leave often enough.</summary>
    public bool IsLeaveSpread => _leave is not null && !Queue.Contains(_leave);

    /// <summary>Sends an event to all members, and returns it as it is sent.</summary>
    public UserMessage Send(string name, ReadOnlyMemory<byte> payload, bool isCoalesced)
    {
        var sent = new SerfUserEvent(_eventTime.Time, name, payload, isCoalesced);
        Take(sent, isOwn: true);
        return Queue.Add(sent);
    }

    /// <summary>Handles a message of another member, and passes it on if it is new.</summary>
    /// <returns>Whether the message is new.</returns>
    public bool Receive(SerfMessage message)
    {
        var isNew = message switch
        {
            SerfJoin join => Take(join.Node, join.Time, Intent.Join),
            SerfLeave leave => Take(leave.Node, leave.Time, leave.IsPruned is true ? Intent.Prune : Intent.Leave),
            SerfUserEvent sent => Take(sent),
            SerfQuery query => Take(query),
            _ => false,
        };
        if (isNew && message is not SerfQuery { IsPassedOn: false })
        {
            Queue.Add(message);
        }

        return isNew;
    }

    /// <summary>Returns what the node knows, to be sent with its member list.</summary>
    /// <param name="left">The members that left and are still listed.</param>
    public SerfState State(IReadOnlyList<string> left) => new(_time.Time, _eventTime.Time, _queryTime.Time)
    {
        StatusTimes = [.. _statuses.Where(one => IsKnown(one.Key)).Select(one => (one.Key, one.Value.Time))],
        LeftMembers = left,
        Events = [.. _events.All],
        EventCapacity = RecentMessages<SerfUserEvent>.Capacity,
    };

    /// <summary>Takes over what another member knows.</summary>
    /// <param name="state">The state that came with its member list.</param>
    /// <param name="isFirst">
    /// Whether the node meets the cluster with this list. Earlier events are then skipped, unless it has received some.
    /// </param>
    public void Merge(SerfState state, bool isFirst)
    {
        // The clocks of the other member are one ahead of its last message.
        _time.Witness(state.Time - 1);
        _eventTime.Witness(state.EventTime - 1);
        _queryTime.Witness(state.QueryTime - 1);
        if (isFirst && !_hasReceivedEvent)
        {
            _minEventTime = Math.Max(_minEventTime, state.EventTime);
        }

        var left = state.LeftMembers.ToHashSet(StringComparer.Ordinal);
        foreach (var (node, time) in state.StatusTimes.Where(status => IsKnown(status.Node)))
        {
            Take(node, time, left.Contains(node) ? Intent.Leave : Intent.Join);
        }

        CountMissedEvents();
        foreach (var sent in state.Events.OrderBy(sent => sent.Time))
        {
            Take(sent);
        }
    }

    /// <summary>Notes that a member returned, whatever it announced before.</summary>
    public void NoteAlive(string member)
    {
        if (_statuses.TryGetValue(member, out var status))
        {
            _statuses[member] = (status.Time, Intent.Join);
        }
    }

    private UserMessage Announce(long time, Intent intent)
    {
        _statuses[self] = (time, intent);
        _time.Witness(time);
        return Queue.Add(
            intent == Intent.Join ? new SerfJoin(time, self) : new SerfLeave(time, self, IsPruned: false),
            isFirst: true);
    }

    private bool Take(string node, long time, Intent intent)
    {
        _time.Witness(time);
        var known = _statuses.GetValueOrDefault(node);
        if (time <= known.Time)
        {
            return false;
        }

        if (node == self)
        {
            // Another member believes that the node left, for example before its restart.
            if (intent != Intent.Join && !HasAnnouncedLeave)
            {
                Announce(_time.Next(), Intent.Join);
            }

            return false;
        }

        RemoveUnknown();
        _statuses[node] = (time, intent == Intent.Leave && known.Intent == Intent.Prune ? Intent.Prune : intent);
        if (intent > known.Intent)
        {
            LeaveAnnounced?.Invoke(node, known.Intent != Intent.Join);
        }

        return true;
    }

    // The newest announcements stay: they may still be spreading, and would be passed on again.
    private void RemoveUnknown()
    {
        if (_statuses.Count >= _cleanAt)
        {
            var unknown = _statuses.Where(one => !IsKnown(one.Key)).OrderByDescending(one => one.Value.Time);
            unknown.Skip(MaxUnknown).ToList().ForEach(one => _statuses.Remove(one.Key));
            _cleanAt = _statuses.Count + MaxUnknown;
        }
    }

    private bool Take(SerfUserEvent sent, bool isOwn = false)
    {
        _eventTime.Witness(sent.Time);
        CountMissedEvents();
        if (sent.Name.Length + sent.Payload.Length > MaxEventBytes)
        {
            Dropped?.Invoke(DropReason.SerfMessageRefused, $"an event has more than {MaxEventBytes} bytes");
            return false;
        }

        sent = sent with { Payload = sent.Payload.ToArray() }; // Without the rest of the received message.
        var isNew = sent.Time >= _minEventTime && _events.TryAdd(sent.Time, _eventTime.Time, sent,
            known => known.Name == sent.Name && known.Payload.Span.SequenceEqual(sent.Payload.Span), Dropped);
        if (isNew)
        {
            _hasReceivedEvent |= !isOwn;
            EventReceived?.Invoke(sent, isOwn);
        }

        return isNew;
    }

    // The clock advances only with an event, so each earlier time has at least one.
    private void CountMissedEvents()
    {
        var first = Math.Max(_checkedEventTime, _minEventTime);
        var end = _eventTime.Time - RecentMessages<SerfUserEvent>.Capacity;
        if (end > first && end - first - _events.CountTimes(first, end) is > 0 and var missed)
        {
            Dropped?.Invoke(DropReason.EventsMissed, $"at least {missed} events did not arrive");
        }

        _checkedEventTime = Math.Max(first, end);
    }

    private bool Take(SerfQuery query)
    {
        _queryTime.Witness(query.Time);
        return _queries.TryAdd(query.Time, _queryTime.Time, query.Id, known => known == query.Id, Dropped);
    }
}

/// <summary>A logical clock: it is always ahead of all times that the node has received.</summary>
internal struct LamportClock()
{
    /// <summary>The current time. Starts with 1.</summary>
    public long Time { get; private set; } = 1;

    /// <summary>Advances the clock and returns the new time.</summary>
    public long Next() => ++Time;

    /// <summary>Advances the clock beyond a received time.</summary>
    public void Witness(long time)
    {
        if (time >= Time && time < long.MaxValue)
        {
            Time = time + 1;
        }
    }
}

/// <summary>
/// The messages of the last <see cref="Capacity"/> Lamport times, to recognize those that arrive again. Older messages
/// count as known.
/// </summary>
/// <typeparam name="T">The type of the messages; compared by value.</typeparam>
internal sealed class RecentMessages<T>
{
    /// <summary>Number of Lamport times for which messages are kept, as in Serf.</summary>
    public const int Capacity = 512;

    /// <summary>Maximum number of messages of one Lamport time; further ones are ignored.</summary>
    public const int MaxAtOneTime = 64;

    private readonly (long Time, List<T> Messages)[] _slots = new (long, List<T>)[Capacity];

    /// <summary>All kept messages. Those of one Lamport time are neighbors.</summary>
    public IEnumerable<T> All => _slots.SelectMany(slot => slot.Messages ?? []);

    /// <summary>Returns the number of times from one up to before another that have a kept message.</summary>
    public int CountTimes(long first, long end) => Enumerable.Range(0, (int)Math.Min(end - first, Capacity))
        .Count(offset => _slots[(first + offset) % Capacity].Time == first + offset);

    /// <summary>Adds a message. Returns false if it is known or too old.</summary>
    /// <param name="time">The Lamport time of the message.</param>
    /// <param name="now">The current Lamport time.</param>
    /// <param name="message">The message.</param>
    /// <param name="isSame">Returns whether a kept message is equal to the new one.</param>
    /// <param name="dropped">Called if the time has too many messages.</param>
    public bool TryAdd(long time, long now, T message, Predicate<T> isSame, Action<DropReason, string>? dropped)
    {
        if (time < 0 || time < now - Capacity)
        {
            return false;
        }

        ref var slot = ref _slots[time % Capacity];
        if (slot.Messages is null || slot.Time < time)
        {
            slot = (time, []);
        }

        if (slot.Time > time || slot.Messages.Exists(isSame))
        {
            return false;
        }

        if (slot.Messages.Count == MaxAtOneTime)
        {
            dropped?.Invoke(DropReason.SerfMessageRefused, $"more than {MaxAtOneTime} messages have one Lamport time");
            return false;
        }

        slot.Messages.Add(message);
        return true;
    }
}
