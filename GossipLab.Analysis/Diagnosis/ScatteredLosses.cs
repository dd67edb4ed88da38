namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Notices probes that fail at random among many members. On such a network a member is silent, or a connection stalls,
/// by chance, so that neither shows a fault of that member.
/// </summary>
internal static class ScatteredLosses
{
    public const string Description = "Probes fail at random among many members, and these refute the suspicions. "
        + "The network loses many packets, or several machines are overloaded. ";

    private const int MinAnswers = 3;
    private const int MinRefuters = 2;
    private const double MinShareOfAnswers = 0.15;
    private const int MaxAnswersByChance = 10;
    private const int MaxCompared = 2_000;
    private static readonly TimeSpan Around = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan MaxByChance = TimeSpan.FromSeconds(30);

    // The repair of a cut causes the same lines, but only for a moment.
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(8);

    /// <summary>Returns whether the whole log is that of such a network.</summary>
    public static bool IsEverywhere(LogFacts facts) => IsIn(facts.Log.Events);

    /// <summary>Returns whether a cause rests on signs that chance can give at its time.</summary>
    public static bool CanImitate(LogFacts facts, LikelyCause cause) => cause.Kind switch
    {
        FaultKind.FrozenProcess => IsShort(facts, cause) && (IsAround(facts, cause) || DependsOnTcp(facts, cause)),
        FaultKind.OverloadedMember => LosesPackets(facts, cause),
        FaultKind.BlockedTcp or FaultKind.LargePackets or FaultKind.SecondPool or FaultKind.BlockedRaft
            or FaultKind.PartialPartition => IsAround(facts, cause),
        _ => false,
    };

    /// <summary>Names loss as a second possible cause where the logs neither show it nor rule it out.</summary>
    public static LikelyCause WithRival(LogFacts facts, LikelyCause cause)
    {
        var isPossible = cause.Kind switch
        {
            FaultKind.FrozenProcess => IsShort(facts, cause) && HasOtherLosses(facts, cause),
            FaultKind.BlockedTcp or FaultKind.LargePackets => HasOtherLosses(facts, cause),
            FaultKind.BlockedUdp => AreMostProbesAnswered(facts, cause),
            FaultKind.OverloadedMember => !cause.Members.Any(member => facts.By(member).Any(IsLate)),
            _ => false,
        };
        if (!isPossible || !facts.Log.Program.ReportsProbes)
        {
            return cause;
        }

        // Only the log of a member shows whether it ran while it was missed.
        var mayBeFrozen = cause.Kind == FaultKind.OverloadedMember
            && cause.Members.Any(member => !facts.Log.Members[member].HasLog);
        var freezes = mayBeFrozen ? ", and so can one or more freezes" : "";
        return cause with { Title = $"{cause.Title} A heavy loss of packets can cause the same lines{freezes}." };
    }

    private static bool IsLate(LogEvent found) => found.Kind is LogEventKind.LateWrite or LogEventKind.QueueFull;

    // A process that is late is so over TCP too.
    private static bool LosesPackets(LogFacts facts, LikelyCause cause) => cause.Members is [var member]
        && !facts.By(member).Any(IsLate) && cause.Problems.Count(IsOnlyTcp) is >= MinRefuters and var answers
        && answers >= MinShareOfAnswers * cause.Problems.Count;

    // A member that misses packets hears of no suspicion, so one slow connection is enough for a verdict.
    // If only UDP is blocked, each probe has such a line, and a connection that stalls still shows a freeze.
    private static bool DependsOnTcp(LogFacts facts, LikelyCause cause)
    {
        var answers = facts.Within(cause.From - 3 * Around, cause.From)
            .Where(found => IsOnlyTcp(found) && cause.Members.Any(found.Concerns)).ToList();
        var peers = answers.SelectMany(found => new[] { found.Author, found.Subject }).Except(cause.Members);
        var isLossy = answers.Count <= MaxAnswersByChance && cause.Period.Until - cause.From < MaxByChance / 2;
        return peers.Count() >= MinRefuters && (!cause.IsStated || isLossy);
    }

    private static bool IsOnlyTcp(LogEvent found) =>
        found is { Kind: LogEventKind.OnlyTcpAnswered, IsSecondPool: false };

    private static bool IsShort(LogFacts facts, LikelyCause cause) => cause.Outages
        .Where(outage => cause.Members.Contains(outage.Member))
        .All(outage => (outage.IsOpen ? facts.End : outage.End) - outage.From < MaxByChance);

    private static bool HasOtherLosses(LogFacts facts, LikelyCause cause) => facts
        .Within(cause.From - Around, cause.To + Around)
        .Count(found => IsSign(found) && !cause.Members.Any(found.Concerns)) >= MinRefuters;

    // A member without UDP reports each of its probes.
    private static bool AreMostProbesAnswered(LogFacts facts, LikelyCause cause) => cause.Members is [var member]
        && facts.Log.Members[member].HasLog
        && 3 * cause.Problems.Count(found => found.Author == member) < (cause.To - cause.From) / facts.ProbeInterval;

    private static bool IsSign(LogEvent found) =>
        !found.IsSecondPool && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.Refutation;

    private static bool IsAround(LogFacts facts, LikelyCause cause) =>
        IsIn(facts.Within(cause.From - Around, cause.To + Around));

    private static bool IsIn(IEnumerable<LogEvent> events)
    {
        var signs = events.Where(IsSign).Take(MaxCompared).ToList();
        var answers = signs.FindAll(found => found.Kind == LogEventKind.OnlyTcpAnswered);
        var refutations = signs.FindAll(found => found.Kind == LogEventKind.Refutation);
        if (answers.Count < MinAnswers || answers[^1].At - answers[0].At < MinSpan)
        {
            return false;
        }

        // The fault of one member concerns it in all lines.
        int[] ends = [answers[0].Author, answers[0].Subject];
        return !ends.Any(end => answers.TrueForAll(found => found.Concerns(end)))
            && refutations.DistinctBy(found => found.Author).Count() >= MinRefuters;
    }
}
