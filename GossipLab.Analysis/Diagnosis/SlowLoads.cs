namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that are flagged while they load their data after a start. A primary accepts no connection of the
/// cluster bus until then. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class SlowLoads
{
    private const string Advice = "Let it finish: INFO persistence shows its progress, and a restart begins again. "
        + "Before a planned restart of a primary, run CLUSTER FAILOVER on its replica.";

    private const string PastAdvice = "Before a planned restart of a primary, run CLUSTER FAILOVER on its replica. If "
        + "a replica took over, its data counts, and not that in the files of this node.";

    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(2);

    /// <summary>Returns the first failure that begins while its node loads.</summary>
    public static Explanation? Find(LogFacts facts) => (
        from outage in facts.Outages
        where outage.IsFailed && facts.Log.LoadStarts.Count > 0
        let load = FindLoad(facts, outage.Member, outage.From)
        where load is not null
        select Describe(facts, outage, load.Value.Start, load.Value.End)).FirstOrDefault();

    /// <summary>Returns whether any node loads its data after a start at a time.</summary>
    public static bool IsAnyAt(LogFacts facts, TimeSpan at) =>
        facts.Authors.Any(member => FindLoad(facts, member, at) is not null);

    // A process that has ended meanwhile, as when the memory runs out, writes no line either.
    private static (LogEvent Start, LogEvent? End)? FindLoad(LogFacts facts, int member, TimeSpan at)
    {
        var begin = facts.By(member, TimeSpan.MinValue, at).LastOf(found => found.Kind == LogEventKind.Started);
        if (begin is not { At: var since } || facts.By(member, since, at).Any(IsPastLoad)
            || facts.Log.LoadStarts.FirstOf(found => found.Author == member && found.At >= since) is not { } start
            || start.At > at)
        {
            return null;
        }

        var next = facts.By(member, at, facts.End).FirstOf(OwnLines.IsStartOrStop);
        var end = facts.Log.DiskLoads.FirstOf(found => found.Author == member && found.At >= start.At);
        if (end is not null && !(next?.At < end?.At))
        {
            return end?.At > at ? (start, end) : null;
        }

        var hasEnded = next is not null || facts.Within(start.At + Starting, facts.End).Any(found =>
            found.Kind == LogEventKind.PrimaryRefused && ReplicationPeers.CanBeAbout(facts, found, member));
        return hasEnded || facts.By(member, at, facts.End).Any(IsPastLoad) ? null : (start, null);
    }

    // The snapshot at the start of an append-only file is only a part of it.
    private static bool IsPastLoad(LogEvent found) => found.Kind is not (LogEventKind.Started or LogEventKind.Resumed
        or LogEventKind.LoadedKeys or LogEventKind.LoadedNothing);

    private static Explanation Describe(LogFacts facts, LogOutage outage, LogEvent start, LogEvent? end)
    {
        var member = outage.Member;
        var name = facts.NameOf(member);
        var cause = new LikelyCause(FaultKind.SlowLoad, [member])
        {
            Title = end is { } loaded
                ? $"{name} was flagged as failed while it loaded its data after a start, which took "
                    + $"{LogFacts.Duration(loaded.At - start.At)}."
                : $"{name} was flagged as failed after a start, and seems to be still loading its data.",
            Advice = end is null ? Advice : PastAdvice,
            IsStated = true,
            Period = new IncidentPeriod(start.At, outage.IsOpen ? end?.At : outage.End),
            For =
            [
                new("A primary answers no other node while it loads.", facts.LinesOf([start])),
                .. Consequences.Of(facts, [member], outage.From),
            ],
            Against = end is null ? [new("A process that hangs or was killed while it loads writes no line.", [])] : [],
        };
        return new Explanation(cause, found =>
            found.Subject == member && found.IsFailure && found.At >= outage.From && found.At <= outage.To);
    }
}
