namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The moments at which a new process is known to have reached others. A probe of the old process that was under way
/// still fails after that, and tells nothing about a later failure.
/// </summary>
internal sealed class FreshStarts
{
    private static readonly TimeSpan MaxProbe = TimeSpan.FromSeconds(3);

    private readonly EventIndex _signs;

    public FreshStarts(ClusterLog log)
    {
        var signs = log.Updates.Where(found => !found.IsSecondPool && found.Author != found.Subject).ToList();
        var started = new TimeSpan?[log.Members.Count];
        foreach (var found in log.Program.ReportsProbes ? log.Events : [])
        {
            if (found.Kind == LogEventKind.Started)
            {
                started[found.Author] = found.At;
            }
            else if (found is { Kind: LogEventKind.Joined, IsInferred: false } && found.Subject != found.Author
                && found.At - started[found.Author] <= MaxProbe)
            {
                signs.Add(found with { Subject = found.Author });
                started[found.Author] = null;
            }
        }

        _signs = new EventIndex(log with { Events = [.. signs.OrderBy(found => found.At)] }, found => found.Subject);
    }

    /// <summary>Returns the start that ended the suspicions of an outage well before a time; null if none.</summary>
    public TimeSpan? FindEndOf(LogOutage outage, TimeSpan now) => outage.IsFailed || now - outage.To <= MaxProbe
        ? null : _signs.Of(outage.Member, outage.To - MaxProbe, now - MaxProbe).FirstOrNull()?.At;
}
