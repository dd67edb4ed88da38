namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Puts the start of a process before its other events. An agent of Consul reports its start while it already joins, so
/// the order of these lines is chance.
/// </summary>
internal static class LateStarts
{
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    /// <summary>Returns the log with each such start at the line in which its process first lists itself.</summary>
    public static ClusterLog DateBack(ClusterLog log)
    {
        var events = EventIndex.AsArray(log.Events);
        var ownJoins = new int?[log.Members.Count];
        var moved = new Dictionary<int, int>(); // From the place of the join to that of the start.
        for (var place = 0; place < events.Length; place++)
        {
            var found = events[place];
            if (found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author == found.Subject)
            {
                ownJoins[found.Author] = place;
            }
            else if (found.IsLateStart && ownJoins[found.Author] is { } join
                && found.At - events[join].At <= StartDuration)
            {
                moved[join] = place;
                ownJoins[found.Author] = null;
            }
        }

        return moved.Count == 0 ? log : log with { Events = Move(events, moved) };
    }

    private static LogEvent[] Move(LogEvent[] events, Dictionary<int, int> moved)
    {
        var starts = moved.Values.ToHashSet();
        var result = new LogEvent[events.Length];
        var count = 0;
        for (var place = 0; place < events.Length; place++)
        {
            if (moved.TryGetValue(place, out var start))
            {
                result[count++] = events[start] with { At = events[place].At };
            }

            if (!starts.Contains(place))
            {
                result[count++] = events[place];
            }
        }

        return result;
    }
}
