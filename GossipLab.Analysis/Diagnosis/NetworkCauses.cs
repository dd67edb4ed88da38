namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds blocked UDP and single faulty links.</summary>
internal static class NetworkCauses
{
    private const int MinCount = 5;
    private const int MinProbes = 2;
    private const int MaxProbesOfPing = 8;
    private const int MaxPeriods = 20;
    private const int ProbesOfPause = 45;
    private const int ProbesOfMargin = 5;
    private const double Most = 0.8;
    private const double MaxSilent = 0.1; // More connections without an answer show a slow process.

    private const string OpenUdp = "Allow UDP on the gossip port in both directions: in firewalls, security groups and "
        + "network policies. In Docker and Kubernetes, publish the port for UDP too (8301:8301/udp, protocol: UDP).";

    private const string Conntrack = " After the restart of a container, stale conntrack entries on its host can "
        + "misdirect UDP: delete them with conntrack -D -p udp.";

    private static readonly TimeSpan AfterRestart = TimeSpan.FromSeconds(30);

    /// <summary>Finds members that answer over TCP only.</summary>
    public static Explanation? BlockedUdp(LogFacts facts)
    {
        var all = facts.Problems.Where(found => found.Kind == LogEventKind.OnlyTcpAnswered).ToList();
        if (all.Count < MinCount)
        {
            return null;
        }

        return LogFacts.Split(OfFirstMember(facts, all), ProbesOfPause * facts.ProbeInterval)
            .Select(answers => WithoutFaultBeforeZone(facts, WithoutEarlierFault(facts, answers)))
            .Where(answers => answers.Count >= MinCount && IsLasting(facts, answers)).Take(MaxPeriods)
            .Select(answers => BlockedIn(facts, answers)).FirstOrDefault(found => found is not null);
    }

    // A block leaves a line for almost each probe. A few lines well before that are those of a repaired cut.
    private static List<LogEvent> WithoutEarlierFault(LogFacts facts, List<LogEvent> answers)
    {
        var runs = LogFacts.Split(answers, MaxProbesOfPing * facts.ProbeInterval);
        var first = runs.FindIndex(run => run.Count >= 2 * MinCount && IsLasting(facts, run));
        return first > 0 && runs.Take(first).All(run => !IsLasting(facts, run))
            ? [.. runs.Skip(first).SelectMany(run => run)] : answers;
    }

    // Each member probes one of a zone every few seconds. So what comes before a pause is another fault.
    private static List<LogEvent> WithoutFaultBeforeZone(LogFacts facts, List<LogEvent> answers) =>
        LogFacts.Split(answers, 2 * MaxProbesOfPing * facts.ProbeInterval) is [_, .., var last]
        && BlockedZones.Find(last).Length > 0 ? last : answers;

    // When a cut is repaired, TCP repeats the pings that were under way, and UDP does not. Each member has one such
    // ping in each pool, which can wait for several probe intervals.
    private static bool IsLasting(LogFacts facts, List<LogEvent> answers)
    {
        var isRepeated = answers.CountBy(found => (found.Author, found.IsSecondPool)).Any(own => own.Value > 1);
        var probes = isRepeated ? MinProbes : MaxProbesOfPing;
        return answers[^1].At - answers[0].At > probes * facts.ProbeInterval;
    }

    // If two members without UDP account for all answers, each is an incident of its own.
    private static List<LogEvent> OfFirstMember(LogFacts facts, List<LogEvent> answers)
    {
        var first = MostConcerned(answers);
        var rest = answers.FindAll(found => !found.Concerns(first));
        if (rest.Count < MinCount || facts.Authors.Count <= 3)
        {
            return answers;
        }

        var second = MostConcerned(rest);
        return rest.Count(found => !found.Concerns(second)) > MaxSilent * rest.Count ? answers
            : answers.FindAll(found => found.Concerns(first) && !found.Concerns(second));
    }

    private static int MostConcerned(List<LogEvent> events) => events
        .SelectMany(found => new[] { found.Author, found.Subject }).CountBy(one => one).MaxBy(one => one.Value).Key;

    private static Explanation? BlockedIn(LogFacts facts, List<LogEvent> answers)
    {
        if (FindBlocked(facts, answers) is not { } members)
        {
            return null;
        }

        var margin = ProbesOfMargin * facts.ProbeInterval;
        var pings = facts.Problems.Count(found => found.Kind == LogEventKind.FailedPing && IsOfBlock(found));
        var suspicions = facts.Problems.Count(found => found.Kind == LogEventKind.Suspicion && IsOfBlock(found));
        var accused = facts.Problems.Where(found => found.Kind == LogEventKind.Suspicion).Select(one => one.Subject)
            .Union(members).ToHashSet();
        var silent = facts.Events.Count(found => found.Kind == LogEventKind.ConnectionSilent && IsOfBlock(found)
            && (members is [] || accused.Contains(found.Subject)));
        if (answers.Count < Most * pings || suspicions > (1 - Most) * answers.Count
            || silent > MaxSilent * answers.Count)
        {
            return null;
        }

        var isRestart = members is [var one] && facts.Restarts.Any(found => found.Author == one
            && found.At <= answers[0].At && answers[0].At - found.At <= AfterRestart);
        var advice = isRestart ? $"{Conntrack.TrimStart()} {OpenUdp}" : OpenUdp + Conntrack;
        var unreached = FindUnreachedAuthors(facts, answers);
        var rival = unreached.Length == 0 ? "" : " A wrong announced address causes the same lines.";
        var cause = new LikelyCause(FaultKind.BlockedUdp, members)
        {
            Title = Title("is", "answers") + rival,
            Advice = unreached.Length == 0 ? advice : AdviceSteps.Join(
                $"Check the address that {facts.NamesOf(unreached)} announced: answers to pings go there.", advice),
            Rivals = pings == 0 ? [FaultKind.PacketLoss] : [], // With loss, other members would answer some pings.
            IsStated = isRestart,
            HasNoReplay = members.Length > 2,
            For =
            [
                facts.Cite($"{LogFacts.Count(answers.Count, "time")} a member answered over TCP, but not over UDP.",
                    answers.ToHashSet().Contains),
            ],
            Against = DoubtsOfBlock(facts, members),
        };
        return new Explanation(cause, found => IsOfBlock(found) && !found.IsSync)
        {
            Recurrence = new(Recovery.Silence, Title("was", "answered") + rival),
        };

        string Title(string @is, string replies) => members switch
        {
            [] => $"UDP {@is} blocked between the members, while TCP {@is} open.",
            [_] when isRestart =>
                $"Since its restart, {facts.NamesOf(members)} {replies} over TCP only: UDP {@is} lost.",
            [var only] when only == facts.OnlyAuthor =>
                $"UDP {@is} blocked at {facts.NamesOf(members)}, or between all members, while TCP {@is} open.",
            [_] => $"UDP between {facts.NamesOf(members)} and the others {@is} blocked, while TCP {@is} open.",
            [_, _, _, ..] => $"UDP {@is} blocked between the others and at least {members.Length} members, "
                + $"while TCP {@is} open: {facts.NamesOf(members)}.",
            _ when facts.OnlyAuthor >= 0 => $"{facts.NameOf(answers[0].Subject)} {replies} over TCP only: UDP "
                + $"between it and the author of this log {@is} blocked.",
            [_, _] when !facts.Log.Members.Any(IsThirdWitness) =>
                $"UDP {@is} blocked between {facts.NamesOf(members)}, or at one of them, while TCP {@is} open.",
            _ => $"UDP between {facts.NamesOf(members)} {@is} blocked, while TCP {@is} open.",
        };

        bool IsThirdWitness(LogMember other) => other.HasLog && !LogCoverage.BeginsAfter(other, answers[0].At)
            && !members.Any(member => facts.Log.Members[member] == other);

        // The known members of a zone can be only a part of it.
        bool IsOfBlock(LogEvent found) => !found.IsJoin && (members is [] || members.Any(found.Concerns)
                || (members.Length > 2 && found.Kind == LogEventKind.OnlyTcpAnswered))
            && found.At >= answers[0].At - margin && found.At <= answers[^1].At + margin;
    }

    // Returns the authors if each writes such lines since its start, and nobody has reached it over TCP since.
    private static int[] FindUnreachedAuthors(LogFacts facts, List<LogEvent> answers)
    {
        int[] authors = [.. answers.Select(found => found.Author).Distinct().Order()];
        return Array.TrueForAll(authors, IsUnreached) ? authors : [];

        // A tail can lack the start.
        bool IsUnreached(int author) =>
            facts.By(author, TimeSpan.MinValue, answers[^1].At).LastOf(found => found.Kind == LogEventKind.Started)
                is { } start
            ? answers.Exists(found => found.Author == author && (found.At - start.At).Duration() <= AfterRestart)
                && !answers.Exists(found => found.Subject == author && found.At > start.At)
            : !answers.Exists(found => found.Subject == author)
                && answers.DistinctBy(found => found.Subject).Count() > 1;
    }

    private static LogEvidence[] DoubtsOfBlock(LogFacts facts, int[] members) => members switch
    {
        _ when members.Length == 2 || members.Contains(facts.OnlyAuthor) =>
            [new("These logs cannot tell which end blocks. The log of a third member can.", [])],
        [var only] when facts.Log.Members[only].Addresses.Count == 0 =>
            [new("No known line has the address that it announces. A wrong one can cause the same lines.", [])],
        _ => [],
    };

    /// <summary>Finds two members that cannot reach each other.</summary>
    public static Explanation? FaultyLink(LogFacts facts)
    {
        var pings = facts.Problems.Where(found => found.Kind == LogEventKind.FailedPing).ToList();
        if (facts.MemberCount < 3 || pings.Count < MinCount)
        {
            return null;
        }

        // If others reach both, they answer the indirect pings, and nobody is suspected.
        var worst = pings.GroupBy(PairOf).MaxBy(pair => pair.Count())!; // There are pings.
        var (left, right) = worst.Key;

        // Each end must be seen to reach others: in its own log, or in that of a third member.
        var witnesses = facts.Authors.Where(member => facts.Log.Members[member] is { IsVerbose: true } log
            && log.First <= worst.Last().At && !LogClocks.AreApart(log, facts.Log.Members[worst.First().Author]));
        if (worst.Count() < Most * facts.Problems.Count || witnesses.Count() < 2 || right >= facts.MemberCount)
        {
            return null;
        }

        var a = facts.NameOf(left);
        var b = facts.NameOf(right);
        return new Explanation(new LikelyCause(FaultKind.FaultyLink, [left, right])
        {
            Title = $"The connection between {a} and {b} is faulty.",
            Advice = $"Check routes, firewall rules and the path between the two machines: send pings from {a} to {b}.",
            Rivals = [FaultKind.PacketLoss],
            For =
            [
                facts.Cite($"{worst.Count()} of {pings.Count} pings without an answer are between these two.",
                    IsBetween),
            ],
        }, IsBetween)
        {
            Recurrence = new(Recovery.Silence, $"The connection between {a} and {b} was faulty."),
        };

        bool IsBetween(LogEvent found) => PairOf(found) == (left, right);
    }

    private static (int, int) PairOf(LogEvent found) =>
        (Math.Min(found.Author, found.Subject), Math.Max(found.Author, found.Subject));

    // Returns the member without UDP, the only pair, or none for all. Returns null if blocked UDP does not fit.
    private static int[]? FindBlocked(LogFacts facts, List<LogEvent> answers)
    {
        var counts = answers.SelectMany(found => new[] { found.Author, found.Subject }).CountBy(member => member)
            .OrderByDescending(one => one.Value).ThenBy(one => one.Key).Take(2).ToList();
        int[] ends = [.. counts.Where(one => one.Value >= Most * answers.Count).Select(one => one.Key).Order()];
        if (ends is [var left, var right])
        {
            // An indirect ping would pass a block between two members. So one of them has no UDP at all.
            int[] blocked =
                [.. ends.Where(end => !facts.Log.Members[end].HasLog || facts.Restarts.Any(one => one.Author == end))];
            ends = blocked.Length == 1 && facts.MemberCount > 2 ? blocked : [left, right];
        }

        // With TCP open in both directions, nobody fails and nobody has to refute.
        if (ends.Any(end => facts.By(end).Any(found => found.Kind == LogEventKind.OnlyTcpAnswered)
            && !facts.About(end).Any(found => found.Kind == LogEventKind.OnlyTcpAnswered)
            && (facts.Problems.Any(found => found.Subject == end && found.IsFailure) || IsOnBridge(facts, end)
                || facts.OutagesOf(end).Any(outage => outage.IsFailed && outage.Contains(answers[answers.Count / 2].At))
                || facts.By(end, answers[0].At + facts.ProbeInterval, TimeSpan.MaxValue)
                    .Any(found => found.Kind == LogEventKind.Refutation))))
        {
            return null;
        }

        if (ends.Length == 0 && BlockedZones.Find(answers) is [_, ..] zone)
        {
            return zone;
        }

        // A block makes every probe fail. Loss at random makes only some fail.
        var probes = answers.DistinctBy(found => found.Author)
            .Count() * ((answers[^1].At - answers[0].At) / facts.ProbeInterval);
        return ends.Length > 0 || answers.Count >= probes / 4 ? ends : null;
    }

    // In its own log, a member with a wrong address looks like one without UDP.
    private static bool IsOnBridge(LogFacts facts, int member) => facts.OnlyAuthor == member
        && LogAddress.IsOfBridge(WrongAddresses.AddressOf(facts, member))
        && facts.Log.Members.Any(other => other.Addresses.Any(address => !LogAddress.IsOfBridge(address)));
}
