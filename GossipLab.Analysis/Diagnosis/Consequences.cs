namespace GossipLab.Analysis.Diagnosis;

/// <summary>What an incident meant for a cluster of primaries and replicas.</summary>
internal static class Consequences
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Reload = TimeSpan.FromSeconds(12);

    /// <summary>Returns the failover, the refused commands and the lost data that followed.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="members">The members that failed.</param>
    /// <param name="from">Time at which the first of them was declared failed or restarted.</param>
    public static IEnumerable<LogEvidence> Of(LogFacts facts, IReadOnlyList<int> members, TimeSpan from)
    {
        if (facts.Log.Program.ReportsProbes)
        {
            yield break;
        }

        var later = facts.Within(from, from + Soon).Where(found => !members.Contains(found.Author)).ToList();
        if (later.Find(found => found.Kind == LogEventKind.Unavailable) is { Kind: LogEventKind.Unavailable } down
            && down.At - from < Soon / 5 && ReasonsOf(facts, down).All(members.Contains))
        {
            var ok = facts.Next(down.Author, LogEventKind.Available, down.At);
            if (later.Find(found => found.Kind == LogEventKind.Promoted) is { Kind: LogEventKind.Promoted } won
                && !(won.At > ok?.At + Moment) && !HasOtherPrimaryFailed(facts, members, from, won.At))
            {
                yield return facts.Cite($"Failover: the replica {facts.NameOf(won.Author)} took over at "
                    + $"{LogTime.Write(won.At)}, {LogFacts.Seconds(won.At - from)} after the failure was noticed. "
                    + "Clients also waited until it was noticed.", found => found == won);
            }

            if (!HasOtherPrimaryFailed(facts, members, from, ok?.At ?? facts.End))
            {
                var duration = ok is { } end ? $"for {LogFacts.Seconds(end.At - down.At)}" : "from then on";
                yield return facts.Cite($"At {LogTime.Write(down.At)}, {facts.NameOf(down.Author)} refused commands "
                    + $"{duration}.", found => found == down);
            }
        }

        if (FindEmptied(facts, members, from, from) is { } emptied)
        {
            yield return facts.Cite(LossOf(facts, emptied), found => found == emptied);
        }
    }

    /// <summary>Returns the line of a replica that copied an empty primary after its restart; null for none.</summary>
    public static LogEvent? FindEmptied(LogFacts facts, IReadOnlyList<int> members, TimeSpan from, TimeSpan to)
    {
        var restarts = facts.Restarts.Where(one => members.Contains(one.Author) && one.At >= from && one.At <= to);
        return restarts.SelectMany(restart => facts.Authors.Except(members)
                .SelectMany(other => facts.By(other, restart.At, restart.At + Reload)))
            .Where(found => found.Kind == LogEventKind.LoadedNothing && IsFromPrimary(facts, found))
            .Where(load => facts.Restarts.All(other =>
                members.Contains(other.Author) || other.At > load.At || other.At < load.At - Reload))
            .FirstOrNull();
    }

    /// <summary>Returns the sentence for the result of <see cref="FindEmptied"/>.</summary>
    public static string LossOf(LogFacts facts, LogEvent emptied) =>
        $"The replica {facts.NameOf(emptied.Author)} then flushed its data and loaded 0 keys.";

    private static bool IsVerdict(LogEvent found) => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed;

    // A node refuses commands right after the verdict on a primary. It can learn of several failures in one step.
    private static IEnumerable<int> ReasonsOf(LogFacts facts, LogEvent refusal)
    {
        var verdicts = facts.By(refusal.Author, refusal.At - Moment, refusal.At).Where(IsVerdict).ToList();
        return verdicts.Where(found => verdicts[^1].At - found.At <= Step).Select(found => found.Subject);
    }

    // The lines do not name the shard. So with two failed primaries, a consequence can be that of either.
    private static bool HasOtherPrimaryFailed(LogFacts facts, IReadOnlyList<int> members, TimeSpan from, TimeSpan to) =>
        facts.Within(from - Moment, to).Where(found => IsVerdict(found) && !members.Contains(found.Subject))
            .DistinctBy(found => found.Subject).Any(verdict => !IsOfReplica(facts, verdict));

    private static bool IsOfReplica(LogFacts facts, LogEvent verdict) =>
        !MajorityLosses.WasUnavailable(facts.By(verdict.Author), verdict.At)
        && !facts.By(verdict.Author, verdict.At, verdict.At + Moment).Any(found =>
            found.Kind == LogEventKind.Unavailable && ReasonsOf(facts, found).Contains(verdict.Subject));

    // A process that starts writes the same line about its disk, and has no data that it could lose.
    private static bool IsFromPrimary(LogFacts facts, LogEvent load) => facts
        .By(load.Author, load.At - 2 * Reload, load.At)
        .LastOrDefault(found => found.Kind is LogEventKind.PrimaryLost or LogEventKind.Started)
        .Kind == LogEventKind.PrimaryLost;
}
