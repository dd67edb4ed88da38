using static GossipLab.Analysis.Diagnosis.InterruptionReport;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the times in which nodes refused commands, and whether that held for the whole cluster.</summary>
internal static class RefusalSearch
{
    private const string OwnView = "That is the view of this node alone. It misses several others, so it may be the "
        + "one that is cut off: ask another node with CLUSTER INFO.";

    private const string MayBeLate = "The majority was missed just before. If that was a cut, the other nodes can have "
        + "refused commands for much longer: only their logs tell.";

    private const int MinWitnesses = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    /// <summary>Returns these times, in any order.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="state">Who is missing at its end.</param>
    /// <param name="silent">Those of the missing members whose logs end early.</param>
    /// <param name="doubted">The members that may have ended.</param>
    public static IEnumerable<Interruption> Find(
        LogFacts facts, EndState state, List<AbsentMember> silent, HashSet<int> doubted)
    {
        var refusals = facts.Authors.SelectMany(member => RefusalsOf(facts, member))
            .Where(report => report.Until is not null || !doubted.Contains(report.First.Author));
        var outages = Longest(facts, Join(facts, Group(refusals.Where(one => one.IsTelling(facts, state)), IsSame)));
        var described = outages.Select(same => Summarize(same) with
        {
            Text = DescribeRefusal(facts, same, silent),
            Basis = TimeBasis.Exact,
            IsUneven = !IsShared(same),
            UsualLength = same.Select(report => report.Last - report.First.At).Order().ElementAt(same.Count / 2),
        });
        return RefusalPeriods.Merge(facts, described)
            .Concat(FindLastRefusals(facts, doubted))
            .Concat(RefusalPeriods.FindEarlier(facts))
            .Concat(RefusalPeriods.FindBeforeRestarts(facts))
            .Concat(RefusalPeriods.FindAroundSilences(facts))
            .Concat(RefusalPeriods.FindSinceStarts(facts, state));
    }

    private static IEnumerable<InterruptionReport> RefusalsOf(LogFacts facts, int member)
    {
        LogEvent? first = null;
        foreach (var found in facts.By(member))
        {
            if (found.Kind is LogEventKind.Unavailable or LogEventKind.LostMajority)
            {
                first ??= found;
            }
            else if (found.Kind == LogEventKind.Started && first is not null)
            {
                first = found; // The time before is told apart: the node was down for a part of it.
            }
            else if (found.Kind == LogEventKind.Available && first is { } start)
            {
                var isTold = start.Kind == LogEventKind.Started
                    ? found.At - start.At > SameEnd : RefusalPeriods.FindSilence(facts, start, found.At) is null;
                if (isTold)
                {
                    yield return WithCut(facts, new InterruptionReport(start, found.At, found.At, IsOngoing: false));
                }

                first = null;
            }
        }

        if (first is { } open)
        {
            yield return WithCut(facts, new InterruptionReport(open, facts.End, Until: null, IsOngoing: true));
        }
    }

    private static InterruptionReport WithCut(LogFacts facts, InterruptionReport refusal) => refusal with
    {
        IsCutOff = facts.By(refusal.First.Author, refusal.First.At + Moment, refusal.Last)
            .TakeWhile(found => found.Kind != LogEventKind.Started)
            .Any(found => found.Kind == LogEventKind.LostMajority),
    };

    // These nodes are missed and write nothing more, so no line tells whether their refusal lasts.
    private static IEnumerable<Interruption> FindLastRefusals(LogFacts facts, HashSet<int> doubted)
    {
        var open = doubted.Order().SelectMany(member => RefusalsOf(facts, member)).Where(one => one.IsOngoing).ToList();
        if (open.Count > 0)
        {
            var all = Summarize(open);
            var later = open.Count == 1 ? "" : " or later";
            yield return all with
            {
                IsOngoing = false,
                Basis = TimeBasis.Exact,
                Text = $"{facts.NamesOf(all.Members)} began to refuse commands at {facts.TimeOf(all.From)}"
                    + $"{later}, and no known line ends that. It may last, or the process may hang or have ended.",
            };
        }
    }

    // Nodes regain the majority at different times, and a failover that had to wait for it follows at once.
    private static List<List<InterruptionReport>> Join(LogFacts facts, List<List<InterruptionReport>> groups)
    {
        var joined = new List<List<InterruptionReport>>();
        foreach (var group in groups)
        {
            if (joined.TakeLast(MaxListed).LastOrDefault(earlier => Continues(facts, earlier, group)) is { } outage)
            {
                outage.AddRange(group);
            }
            else
            {
                joined.Add(group);
            }
        }

        return joined;
    }

    private static bool Continues(LogFacts facts, List<InterruptionReport> earlier, List<InterruptionReport> later)
    {
        var start = later[0].First.At;
        if (start > EndOf(earlier) + Moment || EndOf(later) < EndOf(earlier) - 2 * SameEnd)
        {
            return false;
        }

        // One node that refuses throughout does not tie together two outages of those that served in between.
        var own = earlier.FindAll(report => later.Exists(next => next.First.Author == report.First.Author));
        if (own.Count > 0 && start > EndOf(own) + SameStart)
        {
            return false;
        }

        if (IsEndOf(facts, earlier, later))
        {
            return true;
        }

        var isTogether = start - earlier[0].First.At <= SameStart && EndOf(later) <= EndOf(earlier) + 2 * SameEnd
            && earlier[0].IsOngoing == later[0].IsOngoing && !earlier.Concat(later).Any(IsForAll);
        return isTogether ? IsWide(facts, [.. earlier, .. later]) : IsWide(facts, earlier) && IsWide(facts, later);
    }

    // A primary that returns restores the majority, which then flags and replaces another within a moment.
    private static bool IsEndOf(LogFacts facts, List<InterruptionReport> earlier, List<InterruptionReport> later) =>
        !earlier.Concat(later).Any(report => report.IsOngoing) && (EndOf(later) - EndOf(earlier)).Duration() <= SameEnd
        && IsWide(facts, later) && earlier.TrueForAll(report => !facts
            .About(report.First.Author, report.First.At - SameStart, report.Last)
            .Any(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed));

    // A node that has just learned of a failure refuses commands for a reason that holds for all.
    private static bool IsForAll(InterruptionReport report) => !report.IsCutOff
        && report.First is { Kind: LogEventKind.Unavailable, IsForSlots: false, IsForOldFlag: false };

    // Nodes that are declared failed meanwhile are on the side without the majority.
    private static bool IsWide(LogFacts facts, List<InterruptionReport> same)
    {
        var members = same.Select(report => report.First.Author).ToHashSet();
        return same.Exists(one => IsForAll(one) && !HaveOthersIgnored(facts, one.First)
                && !FollowsLateVerdict(facts, one.First)
                && !(one.IsOngoing && MajorityLosses.OthersServeOn(facts, one.First)))
            || (members.Count >= MinWitnesses && 2 * members.Count >= facts.Authors.Count
            && !facts.Within(same[0].First.At - SameStart, same[0].First.At + SameStart).Any(found =>
                found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed && members.Contains(found.Subject)));
    }

    private static bool IsOfWholeCluster(LogFacts facts, List<InterruptionReport> same) =>
        IsWide(facts, same) && !same.Where(IsForAll).Take(1).Any(report => HasPrimaryServedOn(facts, report));

    // A primary that requires full coverage begins to refuse commands with the verdict.
    private static bool HasPrimaryServedOn(LogFacts facts, InterruptionReport report)
    {
        var at = report.First.At;
        if ((!report.IsOngoing && report.Last - at < Moment / 2)
            || facts.By(report.First.Author, at - Moment, at).LastOf(found => found.IsFailure) is not { } verdict
            || facts.OutagesOf(verdict.Subject).LastOrDefault(one => one.Contains(verdict.At)) is not { } outage)
        {
            return false;
        }

        return facts.About(outage.Member, outage.From, at + Moment / 4)
            .Where(heard => heard.IsFailure && facts.IsOfReplica(heard) == false)
            .Where(heard => !facts.OutagesOf(heard.Author).Any(own => own.Contains(at))).Any(HasServedSince);

        bool HasServedSince(LogEvent heard) => facts.By(heard.Author, TimeSpan.MinValue, at + Moment)
            .LastOf(found => found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found))
            is not { } state || (state.Kind == LogEventKind.Available && state.At < heard.At);
    }

    // A node that wakes up reads the verdicts that wait in its connections, also those that all others have cleared.
    private static bool FollowsLateVerdict(LogFacts facts, LogEvent refusal)
    {
        var verdict = facts.By(refusal.Author, refusal.At - Moment, refusal.At)
            .LastOf(found => found.IsFailure || found.Kind == LogEventKind.LateVerdict);
        var others = facts.Authors.Except([refusal.Author]).ToList();
        return verdict?.Kind == LogEventKind.LateVerdict
            && 2 * others.Count(other => MajorityLosses.WasUnavailable(facts.By(other), refusal.At)) < others.Count;
    }

    // Nodes can differ in cluster-require-full-coverage, as after a restart that has undone a CONFIG SET.
    private static bool HaveOthersIgnored(LogFacts facts, LogEvent refusal)
    {
        if (facts.By(refusal.Author, refusal.At - Moment, refusal.At).LastOf(one => one.IsFailure) is not { } verdict
            || facts.OutagesOf(verdict.Subject).LastOrDefault(one => one.Contains(verdict.At)) is not { } outage)
        {
            return false;
        }

        var states = outage.Listers.Except([refusal.Author])
            .Select(lister => facts.By(lister, TimeSpan.MinValue, outage.To + SameEnd)
                .LastOf(one => one.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(one)))
            .OfType<LogEvent>().ToList();
        if (states.Count == 0)
        {
            // A tail can lack every line about the state. But a new refusal would follow their verdict at once.
            return outage.Listers.Except([refusal.Author]).Count() >= MinWitnesses;
        }

        var serving = states.Count(state => state.Kind == LogEventKind.Available && state.At < outage.From);
        return 2 * serving > facts.Authors.Count || (serving >= MinWitnesses && serving == states.Count);
    }

    private static string DescribeRefusal(LogFacts facts, List<InterruptionReport> same, List<AbsentMember> silent)
    {
        var lasting = same.FindAll(report => report.IsOngoing);
        var text = lasting.Count > 0 ? DescribeLasting(facts, lasting, silent) : DescribeEnded(facts, same);
        if (lasting.Count > 0 && lasting.Count < same.Count)
        {
            var ended = same.FindAll(report => !report.IsOngoing);
            var names = facts.NamesOf(Summarize(ended).Members);
            var isAgain = ended.Exists(one => lasting.Exists(later => later.First.Author == one.First.Author));
            text += isAgain ? $" Before that, {names} could not serve commands {DescribeTime(facts, ended)}."
                : $" {names} also could not serve commands {DescribeTime(facts, ended)}; those refusals have ended.";
        }

        return text;
    }

    private static string DescribeLasting(LogFacts facts, List<InterruptionReport> lasting, List<AbsentMember> silent)
    {
        var all = Summarize(lasting);
        var isServed = facts.Within(all.From, facts.End).Any(found => found.Kind == LogEventKind.Available
            && !MajorityLosses.WasUnavailable(facts.By(found.Author), TimeSpan.MaxValue));
        var isAlone = facts.OnlyAuthor >= 0 && MayBeCutOff(facts, all.From);
        var isWhole = IsOfWholeCluster(facts, lasting) && !isServed && !isAlone;
        var condition = MayBeSmallerSide(facts, all) ? ", unless the flagged nodes serve behind a cut"
            : ConditionOf(lasting);
        var whole = isWhole ? $"The cluster is unavailable{condition}: " : "";
        var latest = lasting.Max(report => report.First.At);
        var have = all.Members.Count == 1 ? "has" : "have";
        var process = all.Members.Count == 1 ? "its process has" : "their processes have";
        var limit = all.Members.All(member => silent.Exists(one => one.Member == member))
            ? $" unless {process} ended" : LastLines.AsOf(facts, all.Members);
        var since = facts.TimeOf(all.From);
        if (latest - all.From > Moment)
        {
            return $"{whole}{facts.NamesOf(all.Members)} have been unable to serve commands, still going on{limit}. "
                + $"The first began at {since}, the last at {facts.TimeOf(latest)}.";
        }

        // A node that freezes meanwhile refuses nothing, but does not serve either.
        var text = $"{whole}{facts.NamesOf(all.Members)} {have} been unable to serve commands since {since}, "
            + $"still going on{limit}.";
        return isAlone ? $"{text} {OwnView}" : text;
    }

    // Nodes that are flagged can take over on their own side, and only their logs would tell.
    private static bool MayBeSmallerSide(LogFacts facts, Interruption refusal) => facts.AllOutages
        .Where(outage => outage.IsOpen && !facts.Log.Members[outage.Member].HasLog)
        .DistinctBy(outage => outage.Member).Count() > Math.Max(refusal.Members.Count, 2);

    // A node that already refuses commands shows a cut only by missing several others.
    private static bool MayBeCutOff(LogFacts facts, TimeSpan from) => facts.Within(from, facts.End)
        .Where(found => found.Kind == LogEventKind.PossiblyFailing).DistinctBy(found => found.Subject).Count() > 1;

    private static string DescribeEnded(LogFacts facts, List<InterruptionReport> same)
    {
        var all = Summarize(same);
        var isOfOldVerdict = same is [var only] && Recoveries.FollowsOldVerdict(facts, only.First);
        var isWhole = IsOfWholeCluster(facts, same) && !isOfOldVerdict && !MajorityLosses.HaveMostServed(facts, all);
        var mayBeLate = isWhole && IsCertain(same) && facts.Authors.Count <= MinWitnesses
            && same.TrueForAll(report => HadJustLostMajority(facts, report));
        var whole = isWhole && !mayBeLate ? $"The cluster was unavailable{ConditionOf(same)}: " : "";
        var others = mayBeLate ? $" {MayBeLate}" : "";

        // A primary that is flagged because of old suspicions has served all the time.
        var mayBeHealthy = isOfOldVerdict || facts.AllOutages.Any(outage =>
            (outage.From - all.From).Duration() <= SameEnd && Recoveries.FindLossBefore(facts, outage) is not null);
        var before = IsCertain(same) && !mayBeHealthy
            ? RefusalPeriods.DescribeTimeBefore(facts, same.First(IsForAll).First)
            : RefusalPeriods.DescribeRefusedReplicas(facts, all.From);

        // A node can also freeze while it refuses commands, and without a majority no line shows that.
        return $"{whole}{facts.NamesOf(all.Members)} could not serve commands {DescribeTime(facts, same)}{before}."
            + others;
    }

    // A node that was cut off has missed the verdict of the others, and reaches its own only a timeout later.
    private static bool HadJustLostMajority(LogFacts facts, InterruptionReport refusal) =>
        RefusalsOf(facts, refusal.First.Author).LastOrDefault(one => one.Last < refusal.First.At) is { } before
        && before.First.Kind == LogEventKind.LostMajority && refusal.First.At - before.Last <= MaxDetection;

    // One duration stands for several nodes only if they began together and ended together.
    private static string DescribeTime(LogFacts facts, List<InterruptionReport> ended)
    {
        var from = ended.Min(report => report.First.At);
        var until = EndOf(ended);
        var length = LogFacts.Duration(until - from);
        var when = facts.TimeOf(until) == facts.TimeOf(from)
            ? $"at {facts.TimeOf(from)}" : $"from {facts.TimeOf(from)} to {facts.TimeOf(until)}";
        var most = ended.Select(report => report.Last).Order().ElementAt(ended.Count / 2);
        var starts = ended.GroupBy(report => report.First.Author).Select(own => own.Min(report => report.First.At));
        var usual = starts.Order().ElementAt((starts.Count() - 1) / 2);
        var margin = Math.Clamp((until - from).TotalSeconds / 3, 2 * Moment.TotalSeconds, SameStart.TotalSeconds / 2);
        var part = ((usual - from).TotalSeconds > margin, (until - most).TotalSeconds > margin) switch
        {
            (true, true) => $" (most only from {facts.TimeOf(usual)} to {facts.TimeOf(most)})",
            (true, false) => $" (most only from {facts.TimeOf(usual)} on)",
            (false, true) => $" (most only until {facts.TimeOf(most)})",
            _ => "",
        };
        return IsShared(ended) ? $"for {length}, {when}" : $"for some or all of the {length} {when}{part}";
    }

    private static bool IsShared(List<InterruptionReport> same)
    {
        var from = same.Min(report => report.First.At);
        var until = EndOf(same);
        return same.TrueForAll(report => report.First.At - from <= Moment && until - report.Last <= Moment);
    }

    private static bool IsCertain(List<InterruptionReport> same)
    {
        var from = same.Min(report => report.First.At);
        return same.Exists(report => IsForAll(report) && report.First.At - from <= SameEnd);
    }

    // No line tells how many nodes there are, so those without a majority may be a small part.
    private static string ConditionOf(List<InterruptionReport> same) =>
        IsCertain(same) ? "" : ", if these are the logs of all nodes";
}
