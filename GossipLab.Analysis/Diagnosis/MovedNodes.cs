namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Nodes that all restarted at new addresses, and were then told these with CLUSTER MEET. At that moment their old
/// suspicions become verdicts on running nodes. And a replica that learns the address of its primary from a third node
/// goes on to dial the old one, while CLUSTER NODES looks right. That happened in 6 of 8 clusters of Redis 8.8.0, where
/// CLUSTER REPLICATE ended it, and in none of 6 of Valkey 9.1.0.
/// </summary>
/// <param name="Starts">The line of each node that it has loaded its saved members.</param>
/// <param name="Changes">The lines with which they learned of new addresses, in the order of time.</param>
internal sealed record MovedNodes(List<LogEvent> Starts, List<LogEvent> Changes)
{
    private const int MinNodes = 3;
    private const int MaxMoves = 8;
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(2);

    // A primary keeps its flag for two timeouts, and until its next answer.
    private static readonly TimeSpan FlagDuration = TimeSpan.FromSeconds(45);

    private TimeSpan From => Starts.Min(start => start.At);

    private TimeSpan Until => Changes[^1].At;

    /// <summary>Returns the last such moves.</summary>
    public static List<MovedNodes> Find(LogFacts facts)
    {
        var changes = facts.Log.Program.ReportsProbes
            ? [] : facts.Log.Events.Where(found => found.Kind == LogEventKind.AddressChanged);
        return [.. LogFacts.Split(changes, MaxPause).TakeLast(MaxMoves).SelectMany(same => Find(facts, same))];
    }

    /// <summary>Finds the time until the nodes met, the nodes that have not, or a replica that is stuck.</summary>
    public static Explanation? FindIncident(LogFacts facts) => facts.Moves.SelectMany(move => move.Explain(facts))
        .FirstOrDefault(found => facts.Problems.Any(found.Explains));

    /// <summary>Returns whether an incident is one of these, which have advice of their own.</summary>
    public static bool IsAfterRepair(LogFacts facts, LikelyCause cause) => cause.Kind == FaultKind.OldAddresses
        && (cause.Period.Until is not null || facts.Moves.Exists(move => cause.Period.From == move.Until));

    /// <summary>Says what to do with a replica that dials the old address of its primary.</summary>
    public static string AdviseReplica(LogFacts facts, int replica) =>
        $"Run CLUSTER NODES on {facts.NameOf(replica)}. If it lists its primary at the new address, run CLUSTER "
        + "REPLICATE there with that id; if not, CLUSTER MEET. Check first that the primary runs and has its keys.";

    /// <summary>Returns whether old suspicions became verdicts at a time.</summary>
    public bool IsMeeting(TimeSpan time) => Changes.Exists(change => (time - change.At).Duration() <= Spreading);

    private static IEnumerable<MovedNodes> Find(LogFacts facts, List<LogEvent> changes)
    {
        var first = changes[0].At;
        var starts = facts.Authors.Select(member => FindLoneStart(facts, member, first)).OfType<LogEvent>().ToList();

        // A node that moves again is another matter.
        var own = changes.FindAll(change => starts.Exists(start => start.Author == change.Author)
            && !(facts.Next(change.Subject, LogEventKind.Started, first)?.At < change.At));
        if (starts.Count >= MinNodes && 2 * starts.Count > facts.Authors.Count
            && own.DistinctBy(change => change.Subject).Count() > 1)
        {
            yield return new MovedNodes(starts, own);
        }
    }

    // The node has met nobody since, and has missed the majority.
    private static LogEvent? FindLoneStart(LogFacts facts, int member, TimeSpan until) => facts
        .By(member, TimeSpan.MinValue, until - Spreading).LastOf(found => found.Kind is LogEventKind.Resumed
            or LogEventKind.Synchronized or LogEventKind.ReplicaConnected or LogEventKind.Stopped)
        is { Kind: LogEventKind.Resumed } start && facts.By(member, start.At, until).Any(MajorityLosses.IsRefusal)
            ? start : null;

    private static bool IsFailedAttempt(LogEvent found) =>
        found.Kind is LogEventKind.PrimaryUnreachable or LogEventKind.PrimaryRefused;

    private IEnumerable<Explanation> Explain(LogFacts facts)
    {
        var met = Starts.FindAll(start => HasMet(facts, start.Author));
        return met.Select(start => ExplainReplica(facts, start)).OfType<Explanation>()
            .Prepend(ExplainMet(facts, [.. met.Select(start => start.Author)]))
            .Concat(Starts.Except(met).Select(start => ExplainApart(facts, start)));
    }

    // A node can also learn an address from a third one, which leaves no line.
    private bool HasMet(LogFacts facts, int member) => Changes.Exists(change => change.Concerns(member))
        || facts.By(member, Changes[0].At, Until + FlagDuration).Any(found => found.Kind == LogEventKind.Available);

    private Explanation ExplainApart(LogFacts facts, LogEvent start)
    {
        var end = facts.About(start.Author, Until, facts.End).FirstOf(found =>
            found.Kind is LogEventKind.AddressChanged or LogEventKind.Joined or LogEventKind.Available);
        var cause = new LikelyCause(FaultKind.OldAddresses, [start.Author])
        {
            Title = $"{facts.NameOf(start.Author)} restarted with the others, and no known line shows that it was "
                + "among those that then met at new addresses.",
            Advice = "If it is a replica, check its master_link_status: it can go on to dial the old address.",
            IsStated = true,
            Period = new IncidentPeriod(start.At, end?.At),
            For = [facts.Cite("It started with its saved members.", found => found == start)],
        };
        return new Explanation(cause, found => found.Subject == start.Author && found.At >= start.At
            && found.Kind != LogEventKind.Started && !(found.At > end?.At));
    }

    private Explanation ExplainMet(LogFacts facts, int[] members)
    {
        var flags = facts.Within(From, Until + Spreading).Any(found => found.IsFailure && IsResult(found))
            ? " Running nodes were then flagged because of old suspicions." : "";
        var cause = new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{facts.NamesOf(members)} restarted, and did not find each other at the addresses that they had "
                + $"saved. New ones were learned {facts.Between(Changes[0].At, Until)}.{flags}",
            Advice = "A flag on a running primary ends by itself after two timeouts. Check master_link_status on "
                + "each replica: one can go on to dial the old address.",
            IsStated = true,
            Period = new IncidentPeriod(From, Until),
            For =
            [
                facts.Cite("They started with their saved members.", Starts.Contains),
                facts.Cite("They had missed the majority until they learned new addresses.", Changes.Contains),
            ],
        };
        return new Explanation(cause, IsResult);

        bool IsResult(LogEvent found) => found.At >= From && members.Contains(found.Subject) && found.Kind switch
        {
            LogEventKind.Started => false,
            LogEventKind.TooOldToTakeOver or LogEventKind.ElectionLost => found.At <= Until + FlagDuration,
            _ => found.At <= Until + Spreading,
        };
    }

    private Explanation? ExplainReplica(LogFacts facts, LogEvent start)
    {
        var replica = start.Author;
        if (facts.Next(replica, LogEventKind.Following, start.At) is not { Address: >= 0 } old
            || Changes.Exists(change => change.Address == old.Address))
        {
            return null;
        }

        var end = facts.By(replica, old.At, facts.End).FirstOf(found => found.Kind is LogEventKind.Synchronized
            or LogEventKind.Promoted || (found.Kind == LogEventKind.Following && found.Address != old.Address));
        var attempts = facts.By(replica, Until + Spreading, end?.At ?? facts.End).Where(IsFailedAttempt).ToHashSet();
        var verb = end is null ? "still dials" : "went on to dial";
        var cause = new LikelyCause(FaultKind.OldAddresses, [replica])
        {
            Title = $"{facts.NameOf(replica)} {verb} {facts.AddressOf(old)}, the saved address of its primary, after "
                + "the nodes have met again. Such a replica gets no data, and does not take over.",
            Advice = end is null ? AdviseReplica(facts, replica) : "That is over. Check master_link_status there.",
            IsStated = true,
            Period = new IncidentPeriod(Until, end?.At),
            For = [facts.Cite("It says so itself.", attempts.Contains)],
        };
        return new Explanation(cause, attempts.Contains);
    }
}
