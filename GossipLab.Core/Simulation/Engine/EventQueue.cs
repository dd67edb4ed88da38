using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// The scheduled events in one total order: by time, target, source, and the order in which the source scheduled them.
/// The order of insertion does not matter, so any data structure gives the same run. This one combines a timing wheel
/// with a queue for each timer of constant delay; the next event is the earliest of their first events.
/// </summary>
/// <param name="slotBits">See <see cref="TimingWheel(int)"/>.</param>
/// <param name="queues">The queues for timers of constant delay.</param>
internal sealed partial class EventQueue(int slotBits, params FixedDelayQueue[] queues)
{
    private readonly TimingWheel _wheel = new(slotBits);
    private readonly Slab<FlyingMessage> _messages = new();
    private readonly Slab<WaitingTimer> _timers = new();

    // The fixed-delay queue with the earliest timer, and the time of that timer. Null if all are empty.
    private FixedDelayQueue? _queue;
    private long _queueDue = long.MaxValue;

    /// <summary>Number of waiting events.</summary>
    public int Count
    {
        get
        {
            var count = _wheel.Count;
            foreach (var queue in queues)
            {
                count += queue.Count;
            }

            return count;
        }
    }

    /// <summary>Number of waiting timers that are not in fixed-delay queues.</summary>
    public int TimerCount { get; private set; }

    /// <summary>Time of the next event; <see cref="Instant.Max"/> if the queue is empty.</summary>
    public Instant NextDue => new(NextDueWithin(long.MaxValue));

    /// <summary>
    /// The fixed-delay queue that holds the next event; null if the next event is <see cref="First"/>. Valid only if
    /// the next event is known to be due.
    /// </summary>
    public FixedDelayQueue? QueueOfFirst(long due)
    {
        if (due < _queueDue)
        {
            return null;
        }

        var isFirst = _wheel.NextDue(_queueDue) > _queueDue || _queue!.First.Key.IsBefore(_wheel.First);
        return isFirst ? _queue : null; // not null: it has a timer that is due
    }

    /// <summary>Key of the next event if it is not in a fixed-delay queue.</summary>
    public ref readonly EventKey First => ref _wheel.First;

    /// <summary>
    /// The current slot of the wheel: the next events outside the fixed-delay queues, as far as they are sorted.
    /// </summary>
    public CurrentSlot Open => _wheel.Open;

    /// <summary>
    /// Returns the time of the next event in microseconds. If that is after the limit, the result may be any time after
    /// the limit.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long NextDueWithin(long limit) =>
        Math.Min(_queueDue, _wheel.NextDue(Math.Min(limit, _queueDue)));

    /// <summary>Returns the message of a key. It stays readable until it is freed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref FlyingMessage MessageOf(in EventKey key) => ref _messages[key.Body];

    /// <summary>Returns the timer of a key.</summary>
    public ref WaitingTimer TimerOf(in EventKey key) => ref _timers[~key.Body];

    /// <summary>Prefetches the message or timer of a key.</summary>
    public void Prefetch(in EventKey key)
    {
        if (key.IsMessage)
        {
            CacheLine.FetchAll(new ReadOnlySpan<FlyingMessage>(ref MessageOf(key)));
        }
        else
        {
            CacheLine.Fetch(ref TimerOf(key));
        }
    }

    /// <summary>Adds the arrival of a message.</summary>
    /// <returns>The message's place, to be filled by the caller.</returns>
    public ref FlyingMessage AddMessage(long due, int target, int source, uint ordinal)
    {
        var place = _messages.Rent();
        _wheel.Add(due, target, source, ordinal, place);
        return ref _messages[place];
    }

    /// <summary>Adds the expiry of a timer.</summary>
    /// <returns>The timer's place, to be filled by the caller.</returns>
    public ref WaitingTimer AddTimer(long due, int target, uint ordinal)
    {
        TimerCount++;
        var place = _timers.Rent();
        _wheel.Add(due, target, target, ordinal, ~place);
        return ref _timers[place];
    }

    /// <summary>Adds a timer to its fixed-delay queue, before those that are due later.</summary>
    public void Insert(FixedDelayQueue queue, in FixedDelayTimer timer)
    {
        queue.Insert(timer);
        ChooseQueue(queue);
    }

    /// <summary>
    /// Adds a timer to its fixed-delay queue; to the wheel if it is not due after the timers in that queue.
    /// </summary>
    public void Add(FixedDelayQueue queue, in FixedDelayTimer timer)
    {
        if (!queue.TryAdd(timer))
        {
            Add(queue.ToEvent(timer));
        }
        else if (queue.Count == 1)
        {
            ChooseQueue(queue);
        }
    }

    /// <summary>Adds a timer to its fixed-delay queue. It must be due after all timers there.</summary>
    /// <returns>The timer's place, to be filled by the caller except for time, target and ordinal.</returns>
    public ref FixedDelayTimer AddLast(FixedDelayQueue queue, in EventKey key)
    {
        ref var timer = ref queue.AddLast();
        (timer.Due, timer.Target, timer.Ordinal) = (key.Due, key.Target, key.Ordinal);
        if (queue.Count == 1)
        {
            ChooseQueue(queue);
        }

        return ref timer;
    }

    /// <summary>Updates the next event after the fixed-delay queues were changed from outside.</summary>
    public void RefreshQueues() => Array.ForEach(queues, ChooseQueue);

    /// <summary>Adds a message or a timer.</summary>
    public void Add(in ScheduledEvent scheduled)
    {
        var due = scheduled.Due.Microseconds;
        if (!scheduled.IsMessage)
        {
            ref var timer = ref AddTimer(due, scheduled.Target, scheduled.Ordinal);
            (timer.Cause, timer.Life, timer.Timer) = (scheduled.Cause, scheduled.Life, scheduled.Timer);
            return;
        }

        ref var message = ref AddMessage(due, scheduled.Target, scheduled.Source, scheduled.Ordinal);
        (message.Cause, message.FlightId, message.SentAt) = (scheduled.Cause, scheduled.FlightId, scheduled.SentAt);
        (message.Life, message.WasProcessed) = (scheduled.Life, scheduled.WasProcessed);
        message.Message = scheduled.Message;
    }

    /// <summary>
    /// Removes and returns the first key of the wheel. Its message or timer stays readable until <see cref="Free"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public EventKey TakeFirst()
    {
        var key = _wheel.First;
        _wheel.RemoveFirst();
        return key;
    }

    /// <summary>Frees the message or timer of a key that was removed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Free(in EventKey key)
    {
        if (!key.IsMessage)
        {
            TimerCount--;
            _timers.Return(~key.Body);
            return;
        }

        ref var message = ref _messages[key.Body];
        if (message.Message.Updates.Count > 0)
        {
            message.Message = default; // so that the updates can be garbage-collected
        }

        _messages.Return(key.Body);
    }

    /// <summary>Removes and returns the first timer of the fixed-delay queue that holds the next event.</summary>
    public FixedDelayTimer TakeFirst(FixedDelayQueue queue)
    {
        var timer = queue.First;
        queue.RemoveFirst();
        ChooseQueue(queue);
        return timer;
    }

    /// <summary>Schedules the first timer of a periodic queue again, one interval later.</summary>
    public void RepeatFirst(FixedDelayQueue queue, uint ordinal)
    {
        ref var first = ref queue.First;
        var due = first.Due + queue.Interval;
        if (due > queue.LastDue)
        {
            queue.RepeatFirst(due, ordinal);
        }
        else
        {
            var timer = first;
            (timer.Due, timer.Ordinal) = (due, ordinal);
            queue.RemoveFirst();
            if (!queue.TryAdd(timer))
            {
                Add(queue.ToEvent(timer));
            }
        }

        ChooseQueue(queue);
    }

    /// <summary>Removes and returns the next event.</summary>
    /// <exception cref="InvalidOperationException">The queue is empty.</exception>
    public ScheduledEvent Take()
    {
        if (NextDue == Instant.Max)
        {
            throw new InvalidOperationException("the queue is empty");
        }

        if (QueueOfFirst(NextDue.Microseconds) is { } queue)
        {
            return queue.ToEvent(TakeFirst(queue));
        }

        var key = TakeFirst();
        var first = ToEvent(key);
        Free(key);
        return first;
    }

    private ScheduledEvent ToEvent(in EventKey key) =>
        key.IsMessage ? MessageOf(key).ToEvent(key) : TimerOf(key).ToEvent(key);

    private void ChooseQueue(FixedDelayQueue changed)
    {
        changed.NoteFirst();
        FixedDelayQueue? first = null;
        var firstDue = long.MaxValue;
        foreach (var queue in queues)
        {
            var due = queue.FirstDue;
            if (due < firstDue || (due == firstDue && first is not null && queue.First.IsBefore(first.First)))
            {
                (first, firstDue) = (queue, due);
            }
        }

        (_queue, _queueDue) = (first, firstDue);
    }
}
