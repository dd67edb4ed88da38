namespace GossipLab.Analysis.Diagnosis;

/// <summary>Tells whether a problem is in the time of an end, with one search in the ends of its subject.</summary>
internal sealed class ProcessEnds(List<ProcessEnd> ends, TimeSpan before)
{
    private readonly Dictionary<int, (TimeSpan[] From, TimeSpan[] To)> _byMember = ends.GroupBy(end => end.Member)
        .ToDictionary(own => own.Key, own => (own.Select(end => EarliestOf(end, before)).ToArray(), Latest(own)));

    // A member that answers over TCP runs, and one that reports a fault does too.
    public static bool CanExplain(LogEvent found) =>
        found.Kind == LogEventKind.Started
        || (found.Kind != LogEventKind.OnlyTcpAnswered && found.Subject != found.Author);

    public bool Explain(LogEvent found)
    {
        if (!CanExplain(found) || !_byMember.TryGetValue(found.Subject, out var times))
        {
            return false;
        }

        var next = Array.BinarySearch(times.From, found.At + TimeSpan.FromTicks(1));
        if (next < 0)
        {
            next = ~next;
        }

        return next > 0 && found.At <= times.To[next - 1];
    }

    // An end explains nothing from the time in which its process still ran.
    private static TimeSpan EarliestOf(ProcessEnd end, TimeSpan before) =>
        end.RanAt > end.From - before ? end.RanAt.Value : end.From - before;

    private static TimeSpan[] Latest(IEnumerable<ProcessEnd> own)
    {
        var latest = own.Select(end => end.To).ToArray();
        for (var place = 1; place < latest.Length; place++)
        {
            if (latest[place] < latest[place - 1])
            {
                latest[place] = latest[place - 1];
            }
        }

        return latest;
    }
}
