namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds slots that belong to no node, as after CLUSTER DELSLOTS, or CLUSTER FORGET of a primary. Valkey 9.1.0 gives
/// that as its reason to refuse commands. Redis 8.8.0 writes the same line as without a majority, so there it follows
/// only from who writes that line.
/// </summary>
internal static class UnassignedSlots
{
    private const string Reservation = "Slots without an owner, as after CLUSTER FORGET of a primary or DELSLOTS, "
        + "cause the same lines while all nodes run: CLUSTER INFO then shows fewer than 16384 slots assigned.";

    private const int MaxIncidents = 10;
    private const int MaxOutages = 100;
    private const string Advice = "CLUSTER NODES on a node that refuses commands shows which slots it lacks. If their "
        + "primary runs and was forgotten, wait a minute, then run CLUSTER MEET there with its address. Otherwise run "
        + "CLUSTER ADDSLOTS on the primary that has their keys.";

    private static readonly TimeSpan MismatchPause = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan SameStep = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns a sentence if nodes differ about the slots of another until the end; otherwise null.</summary>
    /// <remarks>Valkey 9.1.0 writes that for each ping. After a failover or a move of slots, it ends at once.</remarks>
    public static string? FindLastingMismatch(LogFacts facts)
    {
        var lines = facts.Log.Side.Of(LogEventKind.SlotsDiffer).Where(found => found.Line >= 0).ToList();
        var ofLast = lines.Where(found => found.Address == lines[^1].Address);
        return LogFacts.Split(ofLast, MismatchPause) is [.., [var first, .., var last]]
            && last.At - first.At > MismatchPause && facts.End - last.At <= MismatchPause
                ? $"From {facts.TimeOf(first.At)} on, a node has reported other slots than the others have for it, as "
                    + "after a reset. Those slots may not be served. Compare CLUSTER NODES there and on another node: "
                    + $"\"{facts.Log.Texts[last.Line]}\"."
                : null;
    }

    /// <summary>Returns the refusals for slots that are not served, although their author knows no failure.</summary>
    public static HashSet<LogEvent> FindRefusals(ClusterLog log)
    {
        if (log.UnservedSlots.Count == 0)
        {
            return [.. FindWithMajority(log)];
        }

        var written = new EventIndex(log, found => found.Author);
        var outages = LogOutage.Find(log);
        return
        [
            .. from reason in log.UnservedSlots
               where written.Of(reason.Author, TimeSpan.MinValue, reason.At - Moment).Any(IsAtLevelOfVerdicts)
               where !outages.Any(one => one.From <= reason.At + Moment && (one.IsOpen || one.End >= reason.At))
               where !written.Of(reason.Author, reason.At - Moment, reason.At).Any(IsOtherReason)
               from refusal in written.Of(reason.Author, reason.At - SameStep, reason.At)
               where refusal.Kind == LogEventKind.Unavailable
               select refusal,
        ];

        // A log with only warnings has the refusal, but not the verdict before it.
        static bool IsAtLevelOfVerdicts(LogEvent found) => found.Kind
            is LogEventKind.Available or LogEventKind.Synchronized or LogEventKind.ReplicaConnected;

        static bool IsOtherReason(LogEvent found) => found.Kind is LogEventKind.Reset or LogEventKind.LateVerdict;
    }

    /// <summary>Returns an incident for each time with such refusals.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts)
    {
        var times = new List<List<LogEvent>>();
        foreach (var refusal in facts.Log.Events.Where(found => found.IsForSlots))
        {
            if (times.Count == 0 || FindEnd(facts, times[^1]) < refusal.At)
            {
                times.Add([]);
            }

            times[^1].Add(refusal);
        }

        return times.TakeLast(MaxIncidents).Select(same => Describe(facts, same));
    }

    /// <summary>Returns the reservation if nothing but the refusals of some members shows a fault.</summary>
    public static IEnumerable<string> FindReservations(LogFacts facts, IEnumerable<int> refusing)
    {
        var last = refusing.Select(member => facts.By(member).Last(MajorityLosses.IsRefusal)).ToList();
        if (!last.TrueForAll(found => found.Kind == LogEventKind.LostMajority))
        {
            yield break;
        }

        var from = last.Min(found => found.At);
        if (CanExplain(facts, from))
        {
            yield return Reservation;
        }
        else if (last.Count > 1 && FollowsEndAtOnce(facts, from))
        {
            yield return "The refusals began just as a primary ended, before any timeout. If it was removed with "
                + "CLUSTER FORGET, its slots have no owner: CLUSTER INFO then shows fewer than 16384 slots assigned.";
        }
    }

    /// <summary>Returns whether no line from shortly before a time on points to a node or to the network.</summary>
    public static bool CanExplain(LogFacts facts, TimeSpan from) =>
        !facts.Within(from - MajorityLosses.Together, facts.End).Any(IsOfFault);

    /// <summary>Warns of failed primaries without which the others serve again, although nobody took over.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) =>
        facts.Log.Program.ReportsProbes || facts.Log.IsFiltered ? []
            : facts.AllOutages.TakeLast(MaxOutages).Select(outage => DescribeLoss(facts, outage))
                .OfType<DataWarning>().Take(MaxIncidents);

    /// <summary>Returns whether the others serve without a failed primary, which they may have forgotten.</summary>
    public static bool IsLeftOut(LogFacts facts, int member) => !facts.Log.Program.ReportsProbes
        && facts.OutagesOf(member).LastOrDefault() is { IsOpen: true } last && DescribeLoss(facts, last) is not null;

    // All nodes but one shard refuse at once, and flag nobody. Their primaries are a majority, which would do that.
    private static IEnumerable<LogEvent> FindWithMajority(ClusterLog log)
    {
        var refusals = log.Events.Where(found => found.Kind == LogEventKind.Unavailable).TakeLast(MaxOutages).ToList();
        if (refusals.Count == 0 || log.IsFiltered || log.Members.Take(log.MemberCount).Any(member => !member.HasLog))
        {
            return [];
        }

        var written = new EventIndex(log, found => found.Author);
        var outages = LogOutage.Find(log);
        return LogFacts.Split(refusals, MajorityLosses.Together).Where(LeavesOutOneShard).SelectMany(burst => burst);

        bool LeavesOutOneShard(List<LogEvent> burst)
        {
            var from = burst[0].At;
            var refusing = burst.Select(found => found.Author).ToHashSet();
            var roles = Enumerable.Range(0, log.MemberCount).ToLookup(refusing.Contains, one => RoleOf(one, from));
            var near = EventIndex.Within(
                EventIndex.AsArray(log.Events), from - MajorityLosses.Together, from + MajorityLosses.Together);
            return burst[^1].At - from <= Moment / 2 && !near.Any(IsOfFault)
                && !outages.Any(outage => outage.Contains(from))
                && roles[true].Count(role => role == LogEventKind.ReplicaConnected) > 1
                && roles[false].Count(role => role == LogEventKind.ReplicaConnected) == 1
                && roles[false].Count() > 1 && !roles[false].Contains(null);
        }

        // Only a node that served until then would have reported the change.
        LogEventKind? RoleOf(int member, TimeSpan at)
        {
            var own = written.Of(member, TimeSpan.MinValue, at - SameStep).ToList();
            var state = own.LastOf(found => OwnLines.IsStartOrStop(found) || found.Kind
                is LogEventKind.Available or LogEventKind.Unavailable);
            return state?.Kind != LogEventKind.Available ? null
                : own.LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.ReplicaConnected)?.Kind;
        }
    }

    private static bool IsOfFault(LogEvent found) => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed
        or LogEventKind.PossiblyFailing or LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
        or LogEventKind.PrimaryLost or LogEventKind.ReplicaLost or LogEventKind.Stopped or LogEventKind.Reset;

    private static DataWarning? DescribeLoss(LogFacts facts, LogOutage outage)
    {
        var name = facts.NameOf(outage.Member);
        var until = outage.IsOpen ? facts.End : outage.End - Moment;
        var served = facts.About(outage.Member, outage.From, outage.To)
            .Select(verdict => FindServiceWithout(facts, verdict)).OfType<LogEvent>().FirstOf(one => one.At <= until);
        if ((served ?? FindDesertion(facts, outage, until)) is not { } sign
            || WipedShards.IsWiped(facts, outage.Member)
            || facts.By(outage.Member, TimeSpan.MinValue, outage.From).LastOf(found => found.Kind
                is LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Identified)
                is { Kind: LogEventKind.Synchronized })
        {
            return null;
        }

        var what = served is null
            ? $"{facts.NameOf(sign.Author)} left its failed primary {name} for another at {facts.TimeOf(sign.At)}"
            : $"the cluster served again at {facts.TimeOf(sign.At)} without {name}";
        var start = $"Data may be lost: {what}, and these logs have no failover. If its slots were given to another "
            + "node (CLUSTER ADDSLOTS, --cluster fix), their keys";

        // It has lost its slots, so it becomes a replica.
        var shard = facts.Authors.Where(one => StaleReplicas.FindPrimary(facts, one, outage.From) == outage.Member)
            .Prepend(outage.Member).ToList();
        List<LogEvent> copies =
            [.. shard.Select(one => facts.Next(one, LogEventKind.Synchronized, sign.At)).OfType<LogEvent>()];
        var own = copies.FirstOf(copy => copy.Author == outage.Member);
        if (own is { } drop && copies.Count == shard.Count)
        {
            return new DataWarning(sign.At, $"{start} were only on {name} and its replicas. {name} dropped them with "
                + $"the copy that it got at {facts.TimeOf(drop.At)}: look for a backup.")
            { Extent = LossExtent.PerhapsAll };
        }

        var drops = copies.Count == 0 ? "" : $" That has happened to {DataLosses.ListWithTimes(facts, copies)}.";
        var text = $"{start} are only on {name} and its replicas. Each drops them once it follows that node, which can "
            + $"be seconds after its return, also after CLUSTER FORGET.{drops} Before you start one, wake it or repair "
            + "a cut, copy the data files of those that are missing. Then run SAVE on each that still runs, and keep "
            + "that file too. If one only hangs, cut it off from all other nodes before you wake it for that.";
        return outage.IsOpen || own is not null
            ? new DataWarning(sign.At, text) { Extent = LossExtent.PerhapsAll, HasRescue = true } : null;
    }

    // Without full coverage, no primary refuses commands. But a replica follows the node that has got the slots.
    private static LogEvent? FindDesertion(LogFacts facts, LogOutage outage, TimeSpan until) => facts
        .Within(outage.From - MajorityLosses.Together, until).TakeWhile(found => found.Kind != LogEventKind.Promoted)
        .Where(found => found is { Kind: LogEventKind.Mentioned, Line: >= 0 } && found.At > outage.From)
        .Where(found => facts.Log.Program.IsDemotion?.Invoke(facts.Log.Texts[found.Line]) == true)
        .FirstOf(turn => StaleReplicas.FindPrimary(facts, turn.Author, turn.At - SameStep) == outage.Member
            && facts.By(turn.Subject, TimeSpan.MinValue, outage.From).LastOrNull() is { } before
            && StaleReplicas.IsOfPrimary(facts, before)
            && facts.Next(turn.Subject, LogEventKind.Promoted, before.At) is null);

    // A primary writes its vote for a successor, also if the log of that one is missing.
    private static LogEvent? FindServiceWithout(LogFacts facts, LogEvent verdict)
    {
        if (verdict.Kind is not (LogEventKind.Failed or LogEventKind.DeclaredFailed)
            || !StaleReplicas.IsOfPrimary(facts, verdict)
            || !(facts.Next(verdict.Author, LogEventKind.Unavailable, verdict.At)?.At <= verdict.At + SameStep)
            || facts.Next(verdict.Author, LogEventKind.Available, verdict.At + SameStep) is not { } served)
        {
            return null;
        }

        var hasOtherReason = served.At - verdict.At <= Moment || facts.Within(verdict.At - Moment, served.At + Moment)
            .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned or LogEventKind.Resumed
                || found is { Kind: LogEventKind.Joined, IsInferred: false });
        return hasOtherReason ? null : served;
    }

    // A replica that is removed loses its primary too, but is not refused by it.
    private static bool FollowsEndAtOnce(LogFacts facts, TimeSpan from) => facts
        .Within(from - MajorityLosses.Together, from).FirstOf(found => found.Kind == LogEventKind.PrimaryLost)
        is { } loss && from - loss.At <= Moment / 2
        && facts.Next(loss.Author, LogEventKind.PrimaryRefused, loss.At)?.At - loss.At <= Moment;

    private static TimeSpan? FindEnd(LogFacts facts, List<LogEvent> refusals)
    {
        var ends = refusals.ConvertAll(refusal => facts.Next(refusal.Author, LogEventKind.Available, refusal.At)?.At);
        return ends.Contains(null) ? null : ends.Max();
    }

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> refusals)
    {
        int[] members = [.. refusals.Select(found => found.Author).Distinct().Order()];
        var until = FindEnd(facts, refusals);
        var from = refusals[0].At;
        var forgotten = facts.Log.ForgetRequests.Where(found => found.At >= from - Moment && found.At <= from)
            .Select(found => $" CLUSTER FORGET had just been run for {facts.NameOf(found.Subject)}.");
        var reasons = facts.Log.UnservedSlots.Where(found => found.At >= from && members.Contains(found.Author));
        var cause = new LikelyCause(FaultKind.UnassignedSlots, members)
        {
            Title = $"{facts.NamesOf(members)} refused commands because some slots had no primary, although no known "
                + $"line flags a node as failed then.{forgotten.FirstOrDefault()}",
            Advice = until is null ? Advice : "Look for a CLUSTER DELSLOTS, FORGET or SETSLOT at that time.",
            IsStated = true,
            From = from,
            To = refusals[^1].At,
            Period = new IncidentPeriod(from, until) { Basis = TimeBasis.Exact },
            Returned = [.. members.Where(one => !MajorityLosses.WasUnavailable(facts.By(one), TimeSpan.MaxValue))],
            For = [new LogEvidence("That is the reason in the logs.", facts.LinesOf(reasons))],
        };
        if (reasons.Any())
        {
            return cause;
        }

        var others = facts.NamesOf([.. facts.Authors.Except(members).Order()]);
        return cause with
        {
            Title = $"{facts.NamesOf(members)} refused commands, probably because they knew no primary for the slots "
                + $"of {others}, as after CLUSTER FORGET. A failure of {others} looks the same if the other primaries "
                + "missed each other too, or if further ones failed whose logs are missing.",
            Advice = until is null ? $"Ask {others} with PING. If they answer: {Advice}" : cause.Advice,
            IsStated = false,
            For = [new("They flagged nobody, although most of the primaries ran.", facts.LinesOf(refusals))],
        };
    }
}
