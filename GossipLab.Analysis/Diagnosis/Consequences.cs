namespace GossipLab.Analysis.Diagnosis;

/// <summary>What an incident meant for a cluster of primaries and replicas.</summary>
internal static class Consequences
{
    private const int MaxTold = 6;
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
                var flagged = facts.Within(from, down.At)
                    .FirstOf(found => IsVerdict(found) && ReasonsOf(facts, down).Contains(found.Subject))?.At ?? from;
                yield return facts.Cite(DescribeFailover(facts, won, flagged), found => found == won);
            }

            if (!HasOtherPrimaryFailed(facts, members, from, ok?.At ?? facts.End))
            {
                var what = ok is { } end ? $"refused commands for {LogFacts.Duration(end.At - down.At)}"
                    : "began to refuse commands. No known line shows that it served again";
                yield return facts.Cite(
                    $"At {facts.TimeOf(down.At)}, {facts.NameOf(down.Author)} {what}.", found => found == down);
            }
        }

        var restarts = facts.Restarts.Where(one => one.At == from && members.Contains(one.Author));
        foreach (var evidence in restarts.SelectMany(restart => OfUnnoticedRestart(facts, restart)))
        {
            yield return evidence;
        }

        if (FindEmptied(facts, members, from, from) is { } emptied)
        {
            yield return facts.Cite(LossOf(facts, emptied), found => found == emptied);
        }
    }

    /// <summary>Returns a note on the replicas that took over, unless an incident quotes them.</summary>
    public static IEnumerable<string> DescribeUntoldFailovers(LogFacts facts, List<LikelyCause> incidents)
    {
        var quoted = incidents.SelectMany(one => one.For).SelectMany(evidence => evidence.Lines).ToList();

        // A list without those that an incident tells would seem to end with the latest.
        var latest = facts.Log.Events.Where(found => found is { Kind: LogEventKind.Promoted, Line: >= 0 })
            .TakeLast(MaxTold).ToList();
        if (!latest.TrueForAll(IsTold) && incidents.Count > 0)
        {
            var total = facts.Log.Events.Count(found => found.Kind == LogEventKind.Promoted);
            var others = total > latest.Count ? $" In all, there were at least {total} failovers." : "";
            yield return $"Took over as a primary: {DataLosses.ListWithTimes(facts, latest)}.{others}";
        }

        bool IsTold(LogEvent won) =>
            quoted.Exists(line => line.EndsWith(facts.Log.Texts[won.Line], StringComparison.Ordinal))
            || incidents.Exists(one => one.Kind is FaultKind.PlannedFailover or FaultKind.FailoverBlocked
                && one.Members.Contains(won.Author) && one.Period.From <= won.At
                && won.At <= one.Period.Until + Soon);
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
        $"The replica {facts.NameOf(emptied.Author)} flushed its data and loaded 0 keys at "
        + $"{facts.TimeOf(emptied.At)}.";

    // The verdict comes a timeout after the failure, and much later if there was no majority.
    private static string DescribeFailover(LogFacts facts, LogEvent won, TimeSpan flagged)
    {
        var text = $"Failover: the replica {facts.NameOf(won.Author)} took over at {facts.TimeOf(won.At)}, "
            + $"{LogFacts.Duration(won.At - flagged)} after its primary was flagged";
        if (facts.By(won.Author, flagged, won.At).Any(found => found.Kind == LogEventKind.Synchronized))
        {
            return $"{text}. It had replicated again in between.";
        }

        var first = facts.By(won.Author, TimeSpan.MinValue, flagged).LatestFirst()
            .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Promoted))
            .LastOf(found => found.Kind is LogEventKind.PrimaryLost or LogEventKind.PrimaryRefused);
        if (first is not { } loss || ShardChanges.FindUnfinished(facts, won) is not null)
        {
            // Valkey flags an id at once if another one answers at its address.
            return facts.Within(flagged - Reload, flagged).Any(found => found.Kind == LogEventKind.Identified)
                ? $"{text}." : $"{text}. A node is flagged only after it has been silent for cluster-node-timeout.";
        }

        var delay = won.At - loss.At;
        var time = loss.Kind == LogEventKind.PrimaryLost ? LogFacts.Duration(delay) : LogFacts.AtLeast(delay);
        return ReplicationPeers.IsDropped(facts.Log, loss)
            ? $"{text}, and {time} after it had given up a connection to it that had long been silent."
            : $"{text}, and {time} after it had lost the connection to it.";
    }

    // A primary can be away for longer than a timeout before a majority agrees. Then only its replica shows the time.
    private static IEnumerable<LogEvidence> OfUnnoticedRestart(LogFacts facts, LogEvent restart)
    {
        var name = facts.NameOf(restart.Author);
        if (FindLossByReplica(facts, restart) is { } loss && restart.At - loss.At > Soon / 2)
        {
            yield return facts.Cite($"Its replica {facts.NameOf(loss.Author)} had lost {name} at "
                + $"{facts.TimeOf(loss.At)}, {LogFacts.Duration(restart.At - loss.At)} before the start, and did not "
                + "take over meanwhile.", found => found == loss);
        }

        // A node that finds itself at the old address of another can report that one as new there.
        if (facts.About(restart.Author, restart.At, restart.At + Soon)
            .Where(found => found is { Kind: LogEventKind.AddressChanged, IsOfOldId: false })
            .OrderBy(found => facts.Addresses.NodeAt(facts.AddressOf(found), found.At) is { } owner
                && owner != restart.Author).FirstOrNull() is { } change)
        {
            var place = NewAddresses.DescribeChange(facts, change);
            yield return facts.Cite($"{name} returned at {place}.", found => found == change);
        }
    }

    /// <summary>Returns the line with which a replica lost the primary that starts again; null if unknown.</summary>
    /// <remarks>No line names the primary. But it alone has just started, and both ends report one request.</remarks>
    public static LogEvent? FindLossByReplica(LogFacts facts, LogEvent restart)
    {
        var served = facts.By(restart.Author, restart.At, restart.At + Soon / 2)
            .FirstOf(found => found.Kind == LogEventKind.ReplicaConnected);
        if (served is not { At: var at }
            || facts.Restarts.Any(other => other != restart && (other.At - restart.At).Duration() < Soon))
        {
            return null;
        }

        var requests = facts.Within(at - Moment, at + Moment)
            .Where(found => found.Kind is LogEventKind.ReplicationResumed or LogEventKind.ReplicationBegun).ToList();
        if (requests is not [var request])
        {
            return null;
        }

        var last = facts.By(request.Author, TimeSpan.MinValue, restart.At).LastOf(found => found.Kind
            is LogEventKind.PrimaryLost or LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Started);
        return last is { Kind: LogEventKind.PrimaryLost } loss
            && ReplicationPeers.CanBeAbout(facts, loss, restart.Author) ? last : null;
    }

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
