namespace GossipLab.Analysis.Diagnosis;

/// <summary>A symptom that one member has with nearly all others points at that member, not at any of them.</summary>
internal static class ImpairedObservers
{
    private const int MinPeers = 3;
    private const int ManyPeers = 10;
    private const int MinAnswers = 10;
    private const int MinWitnesses = 2;
    private const double Most = 0.75;
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AfterStart = TimeSpan.FromSeconds(10);

    /// <summary>Returns what to check if the pings of just one member fail with nearly all others; or null.</summary>
    public static string? Describe(LogFacts facts)
    {
        var pings = facts.Problems
            .Where(found => found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.FailedPing);
        if (FindOnlyObserver(facts, pings) is not [var first, ..] own)
        {
            return null;
        }

        // A member that has failed since matters more.
        if (facts.AllOutages.Any(outage =>
            outage.IsOpen && outage.Member != first.Author && outage.FirstFailure?.At > own[^1].At))
        {
            return null;
        }

        var name = facts.NameOf(first.Author);
        var what = own.Exists(found => found.Kind == LogEventKind.OnlyTcpAnswered)
            ? "got answers over TCP only" : "missed answers";
        var peers = LogFacts.Count(own.DistinctBy(found => found.Subject).Count(), "member");
        var more = facts.OnlyAuthor < 0 ? ""
            : " The log of another member from the same time shows whether the whole network has the fault.";
        var end = facts.End - own[^1].At > MaxPause / 2 ? $" That was last seen at {facts.TimeOf(own[^1].At)}." : "";
        return $"{name} {what} from {peers}, which points at {name} itself.{end} Check its inbound firewall, the "
            + $"address that it announces, and its CPU.{more}";
    }

    /// <summary>Returns what to check if all failed probes are from or to one member, without a verdict.</summary>
    public static string? DescribeCommonEnd(LogFacts facts)
    {
        if (facts.AllOutages.Any(outage => outage.IsFailed))
        {
            return null;
        }

        var probes = facts.Log.Events.Where(found => found.Subject != found.Author && found.Kind
            is LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent).ToList();
        var ends = probes.Take(1).SelectMany(found => new[] { found.Author, found.Subject });
        return ends.Where(IsCommonEnd).ToList() is not [var member] ? null
            : $"Each failed probe is from or to {facts.NameOf(member)}, which points at {facts.NameOf(member)} itself. "
                + "Check whether its connection loses packets, and its CPU.";

        bool IsCommonEnd(int end) => probes.TrueForAll(found => found.Concerns(end))
            && probes.Where(found => found.Author == end).DistinctBy(found => found.Subject).Count() >= MinWitnesses
            && probes.Where(found => found.Subject == end).DistinctBy(found => found.Author).Count() >= MinWitnesses;
    }

    /// <summary>Finds a member that was reached before, and of which only its own connections work now.</summary>
    public static Explanation? FindBlocked(LogFacts facts)
    {
        var all = FindOnlyObserver(facts, facts.Problems.Where(found => found.Kind == LogEventKind.OnlyTcpAnswered));
        if (LogFacts.Split(all, MaxPause).Find(part => part.Count >= MinAnswers) is not { } answers)
        {
            return null;
        }

        var member = answers[0].Author;
        var from = answers[0].At - Margin;
        var to = answers[^1].At + Margin;
        if (!IsUnreached(facts, member, from, to) || !HasOnlySuchAnswers(facts, answers)
            || !WasReached(facts, member, answers[0].At))
        {
            return null;
        }

        var name = facts.NameOf(member);
        var cause = new LikelyCause(FaultKind.Partition, [member])
        {
            Title = $"{name} is cut off in one direction: its own connections work, but no other gossip reaches it.",
            Advice = $"Check the inbound firewall of {name}: its gossip port must be open for UDP and TCP.",
            IsStated = true,
            HasNoReplay = true,
            For =
            [
                facts.Cite("The others answer it over TCP only.", answers.ToHashSet().Contains),
                facts.Cite("They get no answer from it at all.", found => found.Kind == LogEventKind.Suspicion
                    && found.Subject == member && IsOfBlock(found)),
            ],
            Against = [new("An announced address that no longer leads to it causes the same lines.", [])],
        };
        return new Explanation(cause, IsOfBlock)
        {
            Recurrence = new(Recovery.ReturnOrSilence,
                $"{name} was cut off in one direction: its own connections worked, but no other gossip reached it."),
        };

        bool IsOfBlock(LogEvent found) => found.At >= from && found.At <= to && found.Kind != LogEventKind.Started
            && (found.Subject == member
                || (found.Author == member && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.FailedPing));
    }

    /// <summary>Returns the last time at which a member behind a cut got an answer over TCP only; or null.</summary>
    /// <remarks>Such a member joins over its own connections while the cut lasts, so a join is no repair.</remarks>
    public static TimeSpan? FindLastMiss(LikelyCause cause, int member) => cause.Kind != FaultKind.Partition ? null
        : cause.Problems.LastOf(found => found.Kind == LogEventKind.OnlyTcpAnswered && found.Author == member)?.At;

    /// <summary>Returns whether a member ran undisturbed before a time. One with a wrong address never does.</summary>
    public static bool WasReached(LogFacts facts, int member, TimeSpan before) =>
        facts.Log.Members[member].First < before - AfterStart && !WrongAddresses.IsNeverReached(facts, member)
        && !facts.By(member, before - AfterStart, before).Any(found => found.Kind == LogEventKind.Started);

    // Returns the lines of that member; none if no member, or more than one, has them about nearly all others.
    private static List<LogEvent> FindOnlyObserver(LogFacts facts, IEnumerable<LogEvent> symptoms)
    {
        var needed = Math.Clamp(Most * (facts.Size - 1), MinPeers, ManyPeers);
        var observers = symptoms.Where(found => !found.IsSecondPool).GroupBy(found => found.Author)
            .Where(own => own.CountBy(found => found.Subject).ToList() is var peers && peers.Count >= needed
                && 2 * peers.Max(peer => peer.Value) <= own.Count());
        return observers.Take(2).ToList() is [var only] ? [.. only] : [];
    }

    private static bool IsUnreached(LogFacts facts, int member, TimeSpan from, TimeSpan to)
    {
        var about = facts.About(member, from, to).Where(found => found.Author != member).ToList();
        return about.Where(found => found.IsFailure).DistinctBy(found => found.Author).Count() >= MinWitnesses
            && !about.Exists(found => found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent);
    }

    // A block makes each probe end so. A member that is overloaded gets some answers in time, and others never.
    private static bool HasOnlySuchAnswers(LogFacts facts, List<LogEvent> answers)
    {
        var probes = (answers[^1].At - answers[0].At) / facts.ProbeInterval;
        var suspicions = facts.Problems.Count(found => found.Kind == LogEventKind.Suspicion
            && found.Author == answers[0].Author && found.At >= answers[0].At && found.At <= answers[^1].At);
        return 2 * answers.Count >= probes && suspicions <= (1 - Most) * answers.Count;
    }
}
