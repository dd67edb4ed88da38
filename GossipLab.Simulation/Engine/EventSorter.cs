using System.Numerics;

namespace GossipLab.Simulation.Engine;

/// <summary>Sorts events in linear time if their times are spread evenly.</summary>
internal sealed class EventSorter
{
    // Insertion sort is quadratic, but fastest for up to this number of events.
    private const int FewEvents = 12;
    private const long MaxMovesPerEvent = 16;

    private ScheduledEvent[] _unsorted = [];
    private int[] _starts = [];

    public void Sort(Span<ScheduledEvent> events)
    {
        if (events.Length > FewEvents)
        {
            Group(events);
        }

        SortNearlySorted(events);
    }

    // Counting sort by time, with about one group for each event. Nodes in lockstep have one time for all events,
    // which are then sorted by target.
    private void Group(Span<ScheduledEvent> events)
    {
        if (events.Length > _unsorted.Length)
        {
            _unsorted = new ScheduledEvent[Math.Max(events.Length, 2 * _unsorted.Length)];
            _starts = new int[2 * _unsorted.Length];
        }

        var from = long.MaxValue;
        var to = 0L;
        var targets = 0;
        foreach (ref readonly var one in events)
        {
            from = Math.Min(from, one.Due);
            to = Math.Max(to, one.Due);
            targets |= one.Target;
        }

        var targetMask = from == to ? targets : 0;
        var range = to - from + targetMask;
        var shift = BitOperations.Log2((ulong)(range / events.Length));
        var starts = _starts.AsSpan(0, (int)(range >> shift) + 1);
        starts.Clear();
        foreach (ref readonly var one in events)
        {
            starts[(int)((one.Due - from + (one.Target & targetMask)) >> shift)]++;
        }

        var start = 0;
        foreach (ref var entry in starts)
        {
            var size = entry;
            entry = start;
            start += size;
        }

        events.CopyTo(_unsorted);
        foreach (ref readonly var one in _unsorted.AsSpan(0, events.Length))
        {
            events[starts[(int)((one.Due - from + (one.Target & targetMask)) >> shift)]++] = one;
        }
    }

    // The events within a group are unordered, and uneven times can put thousands into one group.
    private static void SortNearlySorted(Span<ScheduledEvent> events)
    {
        var moves = 0L;
        for (var index = 1; index < events.Length; index++)
        {
            for (var place = index; place > 0 && events[place].IsBefore(events[place - 1]); place--, moves++)
            {
                (events[place], events[place - 1]) = (events[place - 1], events[place]);
            }

            if (moves > MaxMovesPerEvent * events.Length)
            {
                events.Sort(static (one, other) => Compare(one, other));
                return;
            }
        }
    }

    private static int Compare(in ScheduledEvent one, in ScheduledEvent other)
    {
        if (one.IsBefore(other))
        {
            return -1;
        }

        return other.IsBefore(one) ? 1 : 0;
    }
}
