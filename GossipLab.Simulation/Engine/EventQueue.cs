using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// The scheduled events in their total order. The order of insertion does not matter, so any data structure gives the
/// same run. This one combines a timing wheel with a queue for each timer of constant delay; the next event is the
/// earliest of their first events.
/// </summary>
internal sealed class EventQueue
{
    private readonly TimingWheel _wheel = new();
    private readonly FixedDelayQueue?[] _queueOfKind = new FixedDelayQueue?[byte.MaxValue + 1];
    private FixedDelayQueue[] _queues = [];

    // Index of the fixed-delay queue with the earliest timer, and the time of that timer.
    private int _earliest;
    private long _earliestDue;

    /// <inheritdoc cref="Reset"/>
    public EventQueue(int slotBits, params FixedDelayQueue[] queues) => Reset(slotBits, queues);

    /// <summary>Number of waiting events.</summary>
    public int Count => _wheel.Count + _queues.Sum(static queue => queue.Count);

    /// <summary>Counts all messages sent and all timers set. It orders events with the same time and nodes.</summary>
    public uint LastOrdinal { get; set; }

    /// <summary>The events that are not in fixed-delay queues.</summary>
    public TimingWheel Wheel => _wheel;

    /// <summary>Time of the next event; <see cref="Instant.Max"/> if the queue is empty.</summary>
    public Instant NextDue => new(NextDueWithin(long.MaxValue));

    /// <summary>Starts without events at time zero.</summary>
    /// <param name="slotBits">See <see cref="TimingWheel.Reset"/>.</param>
    /// <param name="queues">Empty queues for timers of constant delay. They get the memory of the old ones.</param>
    public void Reset(int slotBits, FixedDelayQueue[] queues)
    {
        for (var index = 0; index < Math.Min(queues.Length, _queues.Length); index++)
        {
            queues[index].TakeMemoryOf(_queues[index]);
        }

        Array.ForEach(_queues, queue => _queueOfKind[(int)queue.Kind] = null);
        Array.ForEach(queues, queue => _queueOfKind[(int)queue.Kind] = queue);
        _queues = queues;
        _earliestDue = long.MaxValue;
        LastOrdinal = 0;
        _wheel.Reset(slotBits);
    }

    /// <summary>Returns the fixed-delay queue for a kind of timer; null if it has none.</summary>
    public FixedDelayQueue? FindQueue(TimerKind kind) => _queueOfKind[(int)kind];

    /// <summary>Makes room for one timer of each node in the queues of periodic timers.</summary>
    public void MakeRoomForTicks(int nodes)
    {
        foreach (var queue in _queues.Where(queue => queue.IsPeriodic))
        {
            queue.MakeRoomFor(nodes);
        }
    }

    /// <summary>Sorts timers that were added to the fixed-delay queues out of order.</summary>
    public void SortQueues(EventSorter sorter)
    {
        Array.ForEach(_queues, queue => queue.Sort(sorter));
        RefreshQueues();
    }

    /// <inheritdoc cref="TimingWheel.NextDue"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long NextDueWithin(long limit) => Math.Min(_earliestDue, _wheel.NextDue(Math.Min(limit, _earliestDue)));

    /// <summary>Returns the fixed-delay queue that holds the next event; null if the wheel holds it.</summary>
    /// <param name="due">The time of the next event.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public FixedDelayQueue? QueueOfFirst(long due) =>
        due >= _earliestDue && (_wheel.NextDue(due) > due || _queues[_earliest].First.IsBefore(_wheel.First))
            ? _queues[_earliest]
            : null;

    /// <summary>Returns the time of the first timer in the other fixed-delay queues.</summary>
    public long FirstDueExcept(FixedDelayQueue one)
    {
        var due = long.MaxValue;
        foreach (var queue in _queues)
        {
            if (queue != one)
            {
                due = Math.Min(due, queue.FirstDue);
            }
        }

        return due;
    }

    /// <summary>Adds a message or a timer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(in ScheduledEvent scheduled) => _wheel.Add(scheduled);

    /// <summary>Adds a timer to its fixed-delay queue; to the wheel if it is due before the last timer there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(FixedDelayQueue queue, in ScheduledEvent timer)
    {
        if (queue.Count > 0 && !timer.IsBefore(queue.Last))
        {
            queue.AddLast().Assign(timer);
        }
        else if (queue.Count > 0)
        {
            _wheel.Add(timer);
        }
        else
        {
            Insert(queue, timer);
        }
    }

    /// <inheritdoc cref="FixedDelayQueue.Insert"/>
    public void Insert(FixedDelayQueue queue, in ScheduledEvent timer)
    {
        queue.Insert(timer);
        Refresh(queue);
    }

    /// <summary>Updates the next event after the fixed-delay queues were changed from outside.</summary>
    public void RefreshQueues()
    {
        foreach (var queue in _queues)
        {
            Refresh(queue);
        }
    }

    /// <summary>Removes the next event.</summary>
    /// <param name="queue">The result of <see cref="QueueOfFirst"/>.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void RemoveFirst(FixedDelayQueue queue)
    {
        queue.RemoveFirst();
        Refresh(queue);
    }

    /// <summary>Removes and returns the next event.</summary>
    /// <exception cref="InvalidOperationException">The queue is empty.</exception>
    public ScheduledEvent Take()
    {
        if (NextDue == Instant.Max)
        {
            throw new InvalidOperationException("the queue is empty");
        }

        var queue = QueueOfFirst(NextDue.Microseconds);
        var first = queue?.First ?? _wheel.First;
        if (queue is null)
        {
            _wheel.RemoveFirst();
        }
        else
        {
            RemoveFirst(queue);
        }

        return first;
    }

    /// <summary>Returns all waiting events in no particular order. The queue must not change meanwhile.</summary>
    public IEnumerable<ScheduledEvent> Waiting() =>
        _wheel.Waiting().Concat(_queues.SelectMany(static queue => queue.Waiting()));

    /// <summary>Writes the events to a serializer, or reads them from one into an empty queue.</summary>
    /// <param name="state">The serializer.</param>
    /// <param name="isNeeded">Returns whether to write an event of the wheel.</param>
    public void SyncState(StateSerializer state, Func<ScheduledEvent, bool> isNeeded)
    {
        foreach (var waiting in _wheel.Waiting().Where(isNeeded))
        {
            state.Sync(true);
            waiting.SyncState(state);
        }

        while (state.Sync(false))
        {
            Add(default(ScheduledEvent).SyncState(state));
        }

        Array.ForEach(_queues, queue => queue.SyncState(state));
        RefreshQueues();
    }

    /// <summary>Updates the next event after one fixed-delay queue was changed.</summary>
    public void Refresh(FixedDelayQueue changed)
    {
        changed.NoteFirst();
        var queues = _queues;
        var first = 0;
        var firstDue = _queues[0].FirstDue;
        for (var index = 1; index < queues.Length; index++)
        {
            var due = queues[index].FirstDue;
            if (due < firstDue
                || (due == firstDue && due < long.MaxValue && queues[index].First.IsBefore(queues[first].First)))
            {
                first = index;
                firstDue = due;
            }
        }

        _earliest = first;
        _earliestDue = firstDue;
    }
}
