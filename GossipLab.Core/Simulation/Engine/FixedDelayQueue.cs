using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// The timers of one kind that all have the same delay. They come due in the order in which they were scheduled,
/// because time never goes back, so a ring buffer is enough. The queue also knows for which nodes these timers are
/// inactive.
/// </summary>
/// <param name="kind">Kind of the timers.</param>
/// <param name="delay">Time from scheduling a timer until it is due.</param>
/// <param name="isPeriodic">Whether each timer is scheduled again when it fires.</param>
internal sealed class FixedDelayQueue(TimerKind kind, TimeSpan delay, bool isPeriodic)
{
    private FixedDelayTimer[] _ring = new FixedDelayTimer[64];
    private NumberSet _inactiveNodes;
    private int _first;

    public TimerKind Kind { get; } = kind;

    public TimeSpan Delay { get; } = delay;

    /// <summary>The delay in microseconds.</summary>
    public long Interval { get; } = delay.Ticks / TimeSpan.TicksPerMicrosecond;

    public bool IsPeriodic { get; } = isPeriodic;

    public int Count { get; private set; }

    /// <summary>Index of the first timer in the ring. It moves by one with each timer removed.</summary>
    public int Place => _first;

    /// <summary>The first timer. Valid only if the queue is not empty.</summary>
    public ref FixedDelayTimer First => ref _ring[_first];

    /// <summary>
    /// Time of the first timer in microseconds; <see cref="long.MaxValue"/> if the queue is empty. Valid after
    /// <see cref="NoteFirst"/>.
    /// </summary>
    public long FirstDue { get; private set; } = long.MaxValue;

    /// <summary>Updates <see cref="FirstDue"/>. Call when the first timer has changed.</summary>
    public void NoteFirst() => FirstDue = Count == 0 ? long.MaxValue : _ring[_first].Due;

    /// <summary>Returns the timer at a distance after the first. If there are fewer timers, it is an old one.</summary>
    public ref readonly FixedDelayTimer PeekAt(int places) => ref _ring[PlaceOf(places)];

    /// <summary>Time of the last timer in microseconds; <see cref="long.MinValue"/> if the queue is empty.</summary>
    public long LastDue => Count == 0 ? long.MinValue : Last.Due;

    private ref FixedDelayTimer Last => ref _ring[PlaceOf(Count - 1)];

    /// <summary>
    /// Makes room for one timer for each node and no more. A periodic timer then reuses its own place, which is still
    /// in the cache.
    /// </summary>
    public void MakeRoomFor(int nodes) => Array.Resize(ref _ring, Math.Max(_ring.Length, nodes));

    /// <summary>
    /// Sorts timers that were added out of order: the first timers of all nodes, which are due at random phases. Call
    /// before the first removal.
    /// </summary>
    public void Sort()
    {
        var (from, to) = (long.MaxValue, 0L);
        var isSorted = true;
        for (var place = 0; place < Count; place++)
        {
            (from, to) = (Math.Min(from, _ring[place].Due), Math.Max(to, _ring[place].Due));
            isSorted &= place == 0 || _ring[place - 1].IsBefore(_ring[place]);
        }

        if (!isSorted)
        {
            Group(from, to - from + 1);
            SortNearlySorted(_ring.AsSpan(0, Count));
        }
    }

    // Counting sort with one group for each timer: the phases are spread evenly.
    private void Group(long from, long span)
    {
        var timers = _ring.AsSpan(0, Count);
        var starts = new int[Count + 1];
        foreach (ref readonly var timer in timers)
        {
            starts[(timer.Due - from) * Count / span + 1]++;
        }

        for (var group = 1; group < starts.Length; group++)
        {
            starts[group] += starts[group - 1];
        }

        var ring = new FixedDelayTimer[_ring.Length];
        foreach (ref readonly var timer in timers)
        {
            ring[starts[(timer.Due - from) * Count / span]++] = timer;
        }

        _ring = ring;
    }

    /// <summary>Adds a timer at the end.</summary>
    /// <returns>Whether the timer was added; false if it is due before the last one.</returns>
    public bool TryAdd(in FixedDelayTimer timer)
    {
        if (Count > 0 && timer.IsBefore(Last))
        {
            return false;
        }

        AddLast() = timer;
        return true;
    }

    /// <summary>Adds a timer before those that are due later. They are moved, so there should be few.</summary>
    public void Insert(in FixedDelayTimer timer)
    {
        AddLast();
        var place = Count - 1;
        for (; place > 0 && timer.IsBefore(_ring[PlaceOf(place - 1)]); place--)
        {
            _ring[PlaceOf(place)] = _ring[PlaceOf(place - 1)];
        }

        _ring[PlaceOf(place)] = timer;
    }

    /// <summary>Adds a place at the end for a timer that is due after all others.</summary>
    /// <returns>The timer's place, to be filled by the caller.</returns>
    public ref FixedDelayTimer AddLast()
    {
        if (Count == _ring.Length)
        {
            Grow();
        }

        Count++;
        return ref Last;
    }

    /// <summary>Moves the first timer to the end with a new time, which must be after that of all others.</summary>
    public void RepeatFirst(long due, uint ordinal)
    {
        ref var first = ref First;
        RemoveFirst();
        ref var last = ref AddLast();
        (last.Cause, last.Target, last.Life) = (first.Cause, first.Target, first.Life);
        (last.Token, last.Subject) = (first.Token, first.Subject);
        (last.Due, last.Ordinal) = (due, ordinal);
    }

    /// <summary>Moves periodic timers to their first repetition after a time by which all of them are due.</summary>
    public void PostponeUntilAfter(long end)
    {
        var delay = ((end - LastDue) / Interval + 1) * Interval;
        for (var place = 0; place < Count; place++)
        {
            _ring[PlaceOf(place)].Due += delay;
        }

        while (First.Due <= end)
        {
            RepeatFirst(First.Due + Interval, First.Ordinal);
        }
    }

    /// <summary>Gives all timers the same ordinal. Each must belong to another node.</summary>
    public void SetOrdinals(uint ordinal)
    {
        for (var place = 0; place < Count; place++)
        {
            _ring[PlaceOf(place)].Ordinal = ordinal;
        }
    }

    public void RemoveFirst()
    {
        _first = PlaceOf(1);
        Count--;
    }

    /// <summary>
    /// Sets whether these timers are active for a node. An inactive timer would do nothing when it fires.
    /// </summary>
    public void SetTimerActive(int node, bool heeds)
    {
        if (heeds)
        {
            _inactiveNodes.Remove(node);
        }
        else
        {
            _inactiveNodes.Add(node);
        }
    }

    public bool IsTimerActive(int node) => !_inactiveNodes.Contains(node);

    /// <summary>Returns all timers as events, for views.</summary>
    public IEnumerable<ScheduledEvent> Waiting()
    {
        for (var place = 0; place < Count; place++)
        {
            yield return ToEvent(_ring[PlaceOf(place)]);
        }
    }

    /// <summary>Converts a timer of this queue to an event.</summary>
    public ScheduledEvent ToEvent(in FixedDelayTimer timer) => new()
    {
        Due = new Instant(timer.Due),
        Target = timer.Target,
        Source = timer.Target,
        Ordinal = timer.Ordinal,
        Cause = timer.Cause,
        Life = timer.Life,
        Timer = new Timer(Kind, timer.Token, timer.Subject),
    };

    /// <summary>Returns an independent copy of the queue.</summary>
    public FixedDelayQueue Copy()
    {
        var copy = (FixedDelayQueue)MemberwiseClone();
        (copy._ring, copy._inactiveNodes) = ([.. _ring], _inactiveNodes.Copy());
        return copy;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PlaceOf(int place)
    {
        place += _first;
        return place < _ring.Length ? place : place - _ring.Length;
    }

    // Insertion sort: each timer is at most a few places away from its sorted position.
    private static void SortNearlySorted(Span<FixedDelayTimer> timers)
    {
        for (var index = 1; index < timers.Length; index++)
        {
            for (var place = index; place > 0 && timers[place].IsBefore(timers[place - 1]); place--)
            {
                (timers[place], timers[place - 1]) = (timers[place - 1], timers[place]);
            }
        }
    }

    private void Grow()
    {
        var ring = new FixedDelayTimer[_ring.Length + _ring.Length / 2];
        var tail = _ring.AsSpan(_first);
        tail.CopyTo(ring);
        _ring.AsSpan(0, _first).CopyTo(ring.AsSpan(tail.Length));
        (_ring, _first) = (ring, 0);
    }
}
