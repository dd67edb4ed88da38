using GossipLab.Core.Wire;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// What Serf adds to the membership of a node: announcements of joins and leaves, which tell a leave from a failure,
/// and events and queries of users. All are ordered by Lamport times and passed on by every member.
/// </summary>
/// <param name="self">The name of the node.</param>
internal sealed class SerfMember(string self)
{
    /// <summary>Maximum number of members whose joins and leaves are remembered.</summary>
    public const int MaxMembers = 2 * MemberlistCodec.MaxMembers;

    /// <summary>
    /// Maximum size of name and payload of an event together, in bytes: the highest limit that Serf allows.
    /// </summary>
    public const int MaxEventBytes = 9 * 1024;

    private readonly Dictionary<string, long> _statusTimes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _leaving = new(StringComparer.Ordinal);
    private readonly RecentMessages<SerfUserEvent> _events = new();
    private readonly RecentMessages<uint> _queries = new();
    private LamportClock _time = new();
    private LamportClock _eventTime = new();
    private LamportClock _queryTime = new();
    private long _minEventTime;
    private UserMessage? _leave;

    /// <summary>The messages that the node passes on.</summary>
    public SerfQueue Queue { get; } = new();

    /// <summary>Called with each event of a user once, and whether the node itself sent it.</summary>
    public Action<SerfUserEvent, bool>? EventReceived { get; set; }

    /// <summary>Called when a member announced that it leaves, or was removed by a user.</summary>
    public Action<string>? LeaveAnnounced { get; set; }

    /// <summary>Returns whether a member announced that it leaves. Its death is then no failure.</summary>
    public bool IsLeaving(string member) => _leaving.Contains(member);

    /// <summary>Announces that the node joined the cluster.</summary>
    public void Join() => Announce(new SerfJoin(_time.Time, self));

    /// <summary>Announces that the node leaves the cluster, and returns the announcement.</summary>
    public UserMessage Leave() => _leave = Announce(new SerfLeave(_time.Next(), self, IsPruned: false));

    /// <summary>Whether the node announced its leave often enough.</summary>
    public bool IsLeaveSpread => _leave is not null && !Queue.Contains(_leave);

    /// <summary>Sends an event to all members.</summary>
    public void Send(string name, ReadOnlyMemory<byte> payload, bool isCoalesced)
    {
        var sent = new SerfUserEvent(_eventTime.Time, name, payload, isCoalesced);
        _eventTime.Next();
        if (Take(sent, isOwn: true))
        {
            Queue.Add(sent);
        }
    }

    /// <summary>Handles a message of another member, and passes it on if it is new.</summary>
    /// <returns>Whether the message is new.</returns>
    public bool Receive(SerfMessage message)
    {
        var isNew = message switch
        {
            SerfJoin join => Take(join.Node, join.Time, isLeaving: false),
            SerfLeave leave => Take(leave.Node, leave.Time, isLeaving: true),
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
        StatusTimes = [.. _statusTimes.Select(status => (status.Key, status.Value))],
        LeftMembers = left,
        Events = [.. _events.All],
        EventCapacity = RecentMessages<SerfUserEvent>.Capacity,
    };

    /// <summary>Takes over what another member knows.</summary>
    /// <param name="state">The state that came with its member list.</param>
    /// <param name="isFirst">Whether the node joined with this list. Events from before the join are skipped.</param>
    public void Merge(SerfState state, bool isFirst)
    {
        // The clocks of the other member are one ahead of its last message.
        _time.Witness(state.Time - 1);
        _eventTime.Witness(state.EventTime - 1);
        _queryTime.Witness(state.QueryTime - 1);
        _minEventTime = isFirst ? Math.Max(_minEventTime, state.EventTime) : _minEventTime;
        var left = state.LeftMembers.ToHashSet(StringComparer.Ordinal);
        foreach (var (node, time) in state.StatusTimes)
        {
            Take(node, time, left.Contains(node));
        }

        foreach (var sent in state.Events)
        {
            Take(sent);
        }
    }

    /// <summary>Forgets members that are no longer listed, if there are many.</summary>
    public void RemoveUnused(Predicate<string> isListed)
    {
        if (_statusTimes.Count >= MaxMembers)
        {
            foreach (var node in _statusTimes.Keys.Where(node => node != self && !isListed(node)).ToList())
            {
                _statusTimes.Remove(node);
                _leaving.Remove(node);
            }
        }
    }

    /// <summary>Notes that a member returned, whatever it announced before.</summary>
    public void NoteAlive(string member) => _leaving.Remove(member);

    private UserMessage Announce(SerfMessage message)
    {
        _statusTimes[self] = message is SerfLeave leave ? leave.Time : ((SerfJoin)message).Time;
        _time.Witness(_statusTimes[self]);
        if (message is SerfLeave)
        {
            _leaving.Add(self);
        }

        return Queue.Add(message);
    }

    private bool Take(string node, long time, bool isLeaving)
    {
        _time.Witness(time);
        if (time <= _statusTimes.GetValueOrDefault(node) || _statusTimes.Count >= MaxMembers
            || node.Length > WireCodec.MaxNameBytes)
        {
            return false;
        }

        if (isLeaving && node == self)
        {
            // Another member believes that the node left, for example before its restart.
            if (!IsLeaving(self))
            {
                Announce(new SerfJoin(_time.Next(), self));
            }

            return false;
        }

        _statusTimes[node] = time;
        if (!isLeaving)
        {
            _leaving.Remove(node);
        }
        else if (_leaving.Add(node))
        {
            LeaveAnnounced?.Invoke(node);
        }

        return true;
    }

    private bool Take(SerfUserEvent sent, bool isOwn = false)
    {
        _eventTime.Witness(sent.Time);
        if (sent.Name.Length + sent.Payload.Length > MaxEventBytes)
        {
            return false;
        }

        sent = sent with { Payload = sent.Payload.ToArray() }; // Without the rest of the received message.
        var isNew = sent.Time >= _minEventTime && _events.TryAdd(sent.Time, _eventTime.Time, sent,
            known => known.Name == sent.Name && known.Payload.Span.SequenceEqual(sent.Payload.Span));
        if (isNew)
        {
            EventReceived?.Invoke(sent, isOwn);
        }

        return isNew;
    }

    private bool Take(SerfQuery query)
    {
        _queryTime.Witness(query.Time);
        return _queries.TryAdd(query.Time, _queryTime.Time, query.Id, known => known == query.Id);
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
    public void Witness(long time) => Time = time >= Time && time < long.MaxValue ? time + 1 : Time;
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

    /// <summary>Adds a message. Returns false if it is known or too old.</summary>
    /// <param name="time">The Lamport time of the message.</param>
    /// <param name="now">The current Lamport time.</param>
    /// <param name="message">The message.</param>
    /// <param name="isSame">Returns whether a kept message is equal to the new one.</param>
    public bool TryAdd(long time, long now, T message, Predicate<T> isSame)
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

        if (slot.Time > time || slot.Messages.Count == MaxAtOneTime || slot.Messages.Exists(isSame))
        {
            return false;
        }

        slot.Messages.Add(message);
        return true;
    }
}
