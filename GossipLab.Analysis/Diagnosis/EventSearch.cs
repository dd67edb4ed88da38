using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds single events. For none it returns null, since the default event is a failed ping.</summary>
internal static class EventSearch
{
    /// <summary>Returns the first event that fits; null if there is none.</summary>
    public static LogEvent? FirstOf(this IEnumerable<LogEvent> events, Func<LogEvent, bool> which)
    {
        foreach (var found in events)
        {
            if (which(found))
            {
                return found;
            }
        }

        return null;
    }

    /// <summary>Returns the first event; null if there is none.</summary>
    public static LogEvent? FirstOrNull(this IEnumerable<LogEvent> events) => events.FirstOf(_ => true);

    /// <summary>Returns the last event that fits; null if there is none.</summary>
    /// <remarks>A list is searched from its end, so the length of the log before the event costs nothing.</remarks>
    public static LogEvent? LastOf(this IEnumerable<LogEvent> events, Func<LogEvent, bool> which)
    {
        var all = events switch
        {
            LogEvent[] array => array,
            ArraySegment<LogEvent> segment => segment,
            List<LogEvent> list => CollectionsMarshal.AsSpan(list),
            _ => events.ToArray(),
        };
        for (var index = all.Length - 1; index >= 0; index--)
        {
            if (which(all[index]))
            {
                return all[index];
            }
        }

        return null;
    }

    /// <summary>Returns the last event; null if there is none.</summary>
    public static LogEvent? LastOrNull(this IEnumerable<LogEvent> events) => events.LastOf(_ => true);

    /// <summary>Returns events in reverse order, without a copy if they are a list.</summary>
    public static IEnumerable<LogEvent> LatestFirst(this IEnumerable<LogEvent> events)
    {
        var list = events as IReadOnlyList<LogEvent> ?? [.. events];
        for (var index = list.Count - 1; index >= 0; index--)
        {
            yield return list[index];
        }
    }
}
