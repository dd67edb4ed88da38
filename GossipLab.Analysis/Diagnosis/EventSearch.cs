namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds single events. For none it returns null, since the default event is a failed ping.</summary>
internal static class EventSearch
{
    /// <summary>Returns the first event that fits; null if there is none.</summary>
    public static LogEvent? FirstOf(this IEnumerable<LogEvent> events, Func<LogEvent, bool> which) =>
        events.Where(which).Cast<LogEvent?>().FirstOrDefault();

    /// <summary>Returns the first event; null if there is none.</summary>
    public static LogEvent? FirstOrNull(this IEnumerable<LogEvent> events) => events.FirstOf(_ => true);

    /// <summary>Returns the last event that fits; null if there is none.</summary>
    public static LogEvent? LastOf(this IEnumerable<LogEvent> events, Func<LogEvent, bool> which) =>
        events.Where(which).Cast<LogEvent?>().LastOrDefault();
}
