namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds processes that ended: one, or several at about the same time.</summary>
internal static class StoppedProcesses
{
    private const int ManyMembers = 3;
    private const int MaxCitedEnds = 8;
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(60);

    /// <summary>Returns the first processes that ended and that others missed.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var missed = facts.Problems.Select(found => found.Subject).ToHashSet();
        var ends = Ends(facts);
        if (ends.Find(end => missed.Contains(end.Member)) is not { } first)
        {
            return null;
        }

        var (start, end) = (first.At - Together, first.At + Together);
        int[] members = [.. ends.Where(one => one.At >= start && one.At <= end).Select(one => one.Member)
            .Distinct().Order()];
        var isRestart = facts.Restarts.Any(found => members.Contains(found.Author));
        var verb = isRestart ? "restarted" : "stopped";
        var cause = members.Length >= ManyMembers ? new LikelyCause(FaultKind.MassRestart, members)
        {
            Title = $"{members.Length} members {verb} at about the same time: {facts.NamesOf(members)}.",
            Advice = "Restart members one after the other, and wait until each is listed as alive. Do not "
                + "let Consul or Nomad servers leave for a restart: that removes them from the Raft peers.",
        }
        : new LikelyCause(FaultKind.StoppedProcess, members)
        {
            Title = $"{facts.NamesOf(members)} {verb}, so the others were right to suspect a failure.",
            Advice = "Find out why the process ended: look at the last lines of its log, at its exit code, and for a "
                + "kill by the operating system when memory ran out.",
        };
        var until = facts.Outages.Where(outage => members.Contains(outage.Member) && outage.From <= end
            && outage.Contains(first.At)).Select(outage => outage.ReturnedAt is null ? TimeSpan.MaxValue : outage.End)
            .DefaultIfEmpty(end).Max();
        return new Explanation(cause with { For = [.. Evidence(facts, members)] }, found => found.At >= start
            && (found.At <= end || found.At <= until)
            && (members.Contains(found.Subject) || members.Contains(found.Author)));
    }

    // A restart shows that a process ended before, a refused connection that none listens. While a cluster starts,
    // connections are refused, too, so they count only for members that others missed.
    private static List<ProcessEnd> Ends(LogFacts facts) =>
    [
        .. facts.Restarts.Select(found => new ProcessEnd(found.Author, found.At))
            .Concat(from outage in facts.Outages
                    where outage.IsRefusing || IsEndOfLog(facts, outage)
                    select new ProcessEnd(outage.Member, outage.From))
            .OrderBy(end => end.At),
    ];

    // The log of the member ends with the outage, while others continue. A process that hangs accepts connections.
    private static bool IsEndOfLog(LogFacts facts, LogOutage outage) => outage is { IsFailed: true, ReturnedAt: null }
        && facts.Log.Members[outage.Member].Last < outage.From && !outage.IsListening;

    private static IEnumerable<LogEvidence> Evidence(LogFacts facts, int[] members)
    {
        var refused = facts.Log.Events.Count(IsRefused);
        if (refused > 0)
        {
            yield return facts.Cite(
                $"{LogFacts.Count(refused, "connection")} refused: no process was listening.", IsRefused);
        }

        var restarts = facts.Restarts.Where(found => members.Contains(found.Author)).ToHashSet();
        if (restarts.Count > 0)
        {
            yield return facts.Cite($"{LogFacts.Count(restarts.Count, "restart")} in the logs.", restarts.Contains);
        }

        var ended = facts.Outages.Where(one => members.Contains(one.Member) && IsEndOfLog(facts, one)).ToList();
        foreach (var outage in ended.Take(MaxCitedEnds))
        {
            var last = facts.Log.Members[outage.Member].Last ?? TimeSpan.Zero; // There is a log, because it has an end.
            yield return facts.Cite($"The log of {facts.NameOf(outage.Member)} ends at {LogTime.Write(last)}; others "
                + "continue.", found => found.Subject == outage.Member && found.Kind == LogEventKind.Failed);
        }

        if (ended.Count > MaxCitedEnds)
        {
            yield return new LogEvidence(
                $"The same holds for {LogFacts.Count(ended.Count - MaxCitedEnds, "more log")}.", []);
        }

        bool IsRefused(LogEvent found) =>
            found.Kind == LogEventKind.ConnectionRefused && members.Contains(found.Subject);
    }

    private sealed record ProcessEnd(int Member, TimeSpan At);
}
