using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The events of a log by member, to find those of a period without reading all.</summary>
internal sealed class EventIndex
{
    private readonly LogEvent[][] _events; // Copies, because those of a member are read together.
    private readonly Dictionary<(int Member, LogEventKind Kind), LogEvent[]> _byKind = [];

    public EventIndex(ClusterLog log, Func<LogEvent, int> member, Func<LogEvent, bool>? which = null)
    {
        var all = log.Events is List<LogEvent> list ? CollectionsMarshal.AsSpan(list) : AsArray(log.Events);
        var counts = new int[log.Members.Count];
        var places = new List<(int Index, int Owner)>(which is null ? all.Length : 0);
        for (var index = 0; index < all.Length; index++)
        {
            if (which is null || which(all[index]))
            {
                var owner = member(all[index]);
                places.Add((index, owner));
                counts[owner]++;
            }
        }

        _events = Array.ConvertAll(counts, count => new LogEvent[count]);
        Array.Clear(counts);
        foreach (var (index, owner) in places)
        {
            _events[owner][counts[owner]++] = all[index];
        }
    }

    /// <summary>Returns events as an array, without a copy if they are one.</summary>
    public static LogEvent[] AsArray(IReadOnlyList<LogEvent> events) => events as LogEvent[] ?? [.. events];

    /// <summary>Returns those of some events in the order of time that lie in a period, with both its ends.</summary>
    public static IEnumerable<LogEvent> Within(LogEvent[] events, TimeSpan from, TimeSpan to)
    {
        var start = CountBefore(events, from);
        var end = to == TimeSpan.MaxValue ? events.Length : CountBefore(events, to + TimeSpan.FromTicks(1));
        if (end <= start)
        {
            return [];
        }

        if (end - start == events.Length)
        {
            return events;
        }

        return new ArraySegment<LogEvent>(events, start, end - start);
    }

    /// <summary>Returns whether a member has events.</summary>
    public bool Has(int member) => _events[member].Length > 0;

    /// <summary>Returns the events of a member from one time to another, both included.</summary>
    public IEnumerable<LogEvent> Of(int member, TimeSpan from, TimeSpan to) => Within(_events[member], from, to);

    /// <summary>Returns the first event of a member and a kind from a time on; null if there is none.</summary>
    /// <remarks>A node that retries without a pause writes thousands of lines a second, which are not read.</remarks>
    public LogEvent? Next(int member, LogEventKind kind, TimeSpan from)
    {
        if (!_byKind.TryGetValue((member, kind), out var events))
        {
            events = Array.FindAll(_events[member], found => found.Kind == kind);
            _byKind[(member, kind)] = events;
        }

        var index = CountBefore(events, from);
        return index < events.Length ? events[index] : null;
    }

    private static int CountBefore(LogEvent[] events, TimeSpan time)
    {
        var low = 0;
        var high = events.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (events[middle].At < time)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }
}
