using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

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
    // Longer than the distance at which timers are prefetched.
    private const int MinLength = 64;

    private ScheduledEvent[] _ring = [];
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
    public ref ScheduledEvent First => ref _ring[_first];

    /// <summary>
    /// Time of the first timer in microseconds; <see cref="long.MaxValue"/> if the queue is empty. Valid after
    /// <see cref="NoteFirst"/>.
    /// </summary>
    public long FirstDue { get; private set; } = long.MaxValue;

    /// <summary>Updates <see cref="FirstDue"/>. Call when the first timer has changed.</summary>
    public void NoteFirst() => FirstDue = Count == 0 ? long.MaxValue : _ring[_first].Due;

    /// <summary>Returns the timer at a distance after the first. If there are fewer timers, it is an old one.</summary>
    public ref readonly ScheduledEvent PeekAt(int places) => ref _ring[PlaceOf(places)];

    /// <summary>The last timer. Valid only if the queue is not empty.</summary>
    public ref ScheduledEvent Last => ref _ring[PlaceOf(Count - 1)];

    /// <summary>Uses the memory of a queue that is no longer needed. This queue must be empty.</summary>
    public void TakeMemoryOf(FixedDelayQueue old)
    {
        _ring = old._ring;
        _inactiveNodes = old._inactiveNodes;
        Array.Clear(_ring);
        _inactiveNodes.Clear();
    }

    /// <summary>
    /// Makes room for one timer for each node and no more. A periodic timer then reuses its own place, which is still
    /// in the cache.
    /// </summary>
    public void MakeRoomFor(int nodes) => Array.Resize(ref _ring, Math.Max(_ring.Length, Math.Max(MinLength, nodes)));

    /// <summary>
    /// Sorts timers that were added out of order: the first timers of all nodes, which are due at random phases. Call
    /// before the first removal.
    /// </summary>
    public void Sort(EventSorter sorter) => sorter.Sort(_ring.AsSpan(0, Count));

    /// <summary>Adds a timer before those that are due later. They are moved, so there should be few.</summary>
    public void Insert(in ScheduledEvent timer)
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
    public ref ScheduledEvent AddLast()
    {
        if (Count == _ring.Length)
        {
            Grow();
        }

        Count++;
        return ref Last;
    }

    /// <summary>
    /// Whether the next repetition of the first timer comes after all timers. It then holds for the following ones too.
    /// </summary>
    public bool CanRepeatFirst => First.Due + Interval is var due
        && (due > Last.Due || (due == Last.Due && First.Target > Last.Target));

    /// <summary>Replaces the first timer by its next repetition, at the end of the queue.</summary>
    /// <param name="first">The value of <see cref="First"/>.</param>
    /// <param name="ordinal">The ordinal of the repetition.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void RepeatFirst(ref ScheduledEvent first, uint ordinal)
    {
        ref var timer = ref first;
        if (Count < _ring.Length)
        {
            timer = ref _ring[PlaceOf(Count)];
            timer = first;
        }

        timer.Due += Interval;
        timer.Ordinal = ordinal;
        _first = PlaceOf(1);
    }

    public void RemoveFirst()
    {
        _first = PlaceOf(1);
        Count--;
    }

    /// <summary>
    /// Sets whether these timers are active for a node. An inactive timer would do nothing when it fires.
    /// </summary>
    public void SetTimerActive(int node, bool isActive)
    {
        if (isActive)
        {
            _inactiveNodes.Remove(node);
        }
        else
        {
            _inactiveNodes.Add(node);
        }
    }

    public bool IsTimerActive(int node) => !_inactiveNodes.Contains(node);

    /// <summary>Returns all timers in order.</summary>
    public IEnumerable<ScheduledEvent> Waiting()
    {
        for (var place = 0; place < Count; place++)
        {
            yield return _ring[PlaceOf(place)];
        }
    }

    /// <summary>Writes the timers to a serializer, or reads them from one into an empty queue.</summary>
    public void SyncState(StateSerializer state)
    {
        _inactiveNodes.SyncState(state);
        Count = state.Sync(Count);
        MakeRoomFor(Count);
        for (var place = 0; place < Count; place++)
        {
            _ring[PlaceOf(place)] = _ring[PlaceOf(place)].SyncState(state);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PlaceOf(int place)
    {
        place += _first;
        return place < _ring.Length ? place : place - _ring.Length;
    }

    private void Grow()
    {
        var ring = new ScheduledEvent[Math.Max(MinLength, _ring.Length + _ring.Length / 4)];
        var tail = _ring.AsSpan(_first);
        tail.CopyTo(ring);
        _ring.AsSpan(0, _first).CopyTo(ring.AsSpan(tail.Length));
        _ring = ring;
        _first = 0;
    }
}
