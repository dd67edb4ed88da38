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

    /// <summary>Returns whether others had just met a member when it failed, so that this is a new fault.</summary>
    /// <remarks>A process that runs refutes a suspicion that was meant for the one before it.</remarks>
    public static bool HasJustJoined(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && (outage.IsOpen ? facts.Log.Members[outage.Member].Last < outage.From : IsUnrefuted(outage))
        && facts.About(outage.Member, outage.From - StoppedProcesses.Ending, outage.From)
            .Where(found => found.Kind == LogEventKind.Joined)
            .Concat(facts.Log.Updates.Where(found => found.Subject == outage.Member && found.At <= outage.From
                && found.At >= outage.From - StoppedProcesses.Ending))
            .Any(found => found.Author != outage.Member);

    /// <summary>Returns whether a member left a suspicion unanswered until the verdict, and returned later.</summary>
    public static bool IsUnrefuted(LogOutage outage) => outage is { IsOpen: false, First.Kind: LogEventKind.Suspicion }
        && outage.FirstFailure?.At - outage.From > MaxProbe;

    /// <summary>Returns whether a further start follows the verdict on a member, which is then about its end.</summary>
    public static bool HasEndedAgain(LogFacts facts, LogOutage outage) => outage is { IsListed: true, IsOpen: false }
        && facts.Next(outage.Member, LogEventKind.Started, outage.To)?.At <= outage.End;

    /// <summary>Returns the start that ended the suspicions of an outage well before a time; null if none.</summary>
    public TimeSpan? FindEndOf(LogOutage outage, TimeSpan now) => outage.IsFailed || now - outage.To <= MaxProbe
        ? null : _signs.Of(outage.Member, outage.To - MaxProbe, now - MaxProbe).FirstOrNull()?.At;
}
