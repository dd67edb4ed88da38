namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds members that can send, but receive nothing. The others refute its accusations, so its messages arrive. It does
/// not refute theirs.
/// </summary>
internal static class OneWayCuts
{
    private const int MinPeers = 2;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // The member and the others need not miss each other in the same probe.
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(5);

    /// <summary>Returns the first such member.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var candidates = facts.Outages.Where(outage => IsCandidate(facts, outage));
        foreach (var outage in candidates)
        {
            var refutations = FindRefutations(facts, outage);
            if (refutations.DistinctBy(found => found.Author).Count() >= MinPeers
                && !HasReceived(facts, outage, refutations[^1].At))
            {
                return Explain(facts, outage, refutations);
            }
        }

        return null;
    }

    private static bool IsCandidate(LogFacts facts, LogOutage outage) =>
        outage is { IsFailed: true, IsListening: false, First.IsSecondPool: false, Accusers.Count: >= MinPeers }
        && facts.Log.Members[outage.Member].HasLog
        && ImpairedObservers.WasReached(facts, outage.Member, outage.From)
        && !facts.By(outage.Member, outage.From, EndOf(facts, outage)).Any(OwnLines.IsStartOrStop)
        && !HasCompanion(facts, outage);

    /// <summary>Returns whether the others lose a further member then, which can be on the same side.</summary>
    public static bool HasCompanion(LogFacts facts, LogOutage outage) => facts.Outages.Any(other =>
        other is { IsFailed: true, First.IsSecondPool: false } && other.Member != outage.Member
        && (other.From - outage.From).Duration() <= 3 * Lead && other.Accusers.Overlaps(outage.Accusers));

    private static TimeSpan EndOf(LogFacts facts, LogOutage outage) => outage.IsOpen ? facts.End : outage.End;

    // An accusation that is refuted at once was not kept in a queue until a repair.
    private static List<LogEvent> FindRefutations(LogFacts facts, LogOutage outage) =>
    [
        .. facts.About(outage.Member, outage.From, outage.IsOpen ? facts.End : outage.End - Moment)
            .Where(found => found is { Kind: LogEventKind.Refutation, IsSecondPool: false })
            .Where(found => found.Author != outage.Member && facts.By(outage.Member, found.At - Moment, found.At)
                .Any(own => own.Kind == LogEventKind.Suspicion && own.Subject == found.Author)),
    ];

    private static bool HasReceived(LogFacts facts, LogOutage outage, TimeSpan until) =>
        facts.By(outage.Member, outage.From, until).Any(found => !found.IsSecondPool
            && found.Kind is LogEventKind.Refutation or LogEventKind.Joined or LogEventKind.OnlyTcpAnswered);

    private static Explanation Explain(LogFacts facts, LogOutage outage, List<LogEvent> refutations)
    {
        var member = outage.Member;
        var name = facts.NameOf(member);
        int[] refuters = [.. refutations.Select(found => found.Author).Distinct().Order()];
        var cause = new LikelyCause(FaultKind.Partition, [member])
        {
            Title = $"{name} was cut off in one direction: its messages arrived, but it received none.",
            Advice = $"Check the inbound firewall of {name}, and the route to it: its gossip port must be open for UDP "
                + "and TCP, and so must the other ports that the cluster uses, such as that of Raft on a server.",
            IsStated = true,
            HasNoReplay = true,
            For =
            [
                facts.Cite($"{name} and the others got no answer from each other.", found =>
                    found.Kind == LogEventKind.Suspicion && IsOfCut(facts, outage, found)),
                facts.Cite($"{facts.NamesOf(refuters)} refuted its accusations at once, the last at "
                    + $"{facts.TimeOf(refutations[^1].At)}. It refuted none of theirs in that time.",
                    refutations.Contains),
            ],
            Against = [new("An announced address that no longer leads to it causes the same lines.", [])],
        };
        return new Explanation(cause, found => IsOfCut(facts, outage, found));
    }

    /// <summary>Returns whether a line is a result of a cut between the member of an outage and all others.</summary>
    public static bool IsOfCut(LogFacts facts, LogOutage outage, LogEvent found) =>
        found.At >= outage.From - Lead && found.At <= EndOf(facts, outage) + Lead && !found.IsJoin
        && found.Kind is not (LogEventKind.Started or LogEventKind.OnlyTcpAnswered)
        && (found.Subject == outage.Member
            || (found.Author == outage.Member && !IsMissedByOthers(facts, outage.Member, found)));

    /// <summary>Returns whether others report the subject of a member's line too, which then has a fault.</summary>
    public static bool IsMissedByOthers(LogFacts facts, int member, LogEvent found) => facts.OutagesOf(found.Subject)
        .Any(other => other.Contains(found.At) && other.Accusers.Any(accuser => accuser != member));
}
