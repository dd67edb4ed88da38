namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a single member that is cut off, and has yet to reach a verdict of its own. Nobody confirms its suspicions, so
/// with the defaults of Consul it lists the first of the others as failed only after 24 s. They need about 5 s.
/// </summary>
internal static class ShortCutOffs
{
    private const int MinAccusers = 2;
    private const int MinMissed = 3;

    // The member and the others need not miss each other in the same probe.
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(5);

    /// <summary>Returns the first such member.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        // Only a probe over TCP tells a machine that is not reached from a process that is slow.
        if (facts.Log.Program is not { ReportsProbes: true, Options.UseStreamPing: true })
        {
            return null;
        }

        return facts.Outages.Where(outage => IsCandidate(facts, outage)).Select(outage => FindIn(facts, outage))
            .FirstOrDefault(found => found is not null);
    }

    private static bool IsCandidate(LogFacts facts, LogOutage outage) =>
        outage is { IsFailed: true, IsListening: false, First.IsSecondPool: false, Accusers.Count: >= MinAccusers }
        && ImpairedObservers.WasReached(facts, outage.Member, outage.From)
        && !OneWayCuts.HasCompanion(facts, outage);

    private static Explanation? FindIn(LogFacts facts, LogOutage outage)
    {
        var member = outage.Member;
        var end = outage.IsOpen ? facts.End : outage.End;
        var missed = facts.By(member, outage.From - Lead, end).TakeWhile(found => !OwnLines.IsStartOrStop(found))
            .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => !OneWayCuts.IsMissedByOthers(facts, member, found)).ToList();
        if (missed.DistinctBy(found => found.Subject).Count() < MinMissed || missed[0].At > outage.From + Lead
            || facts.By(member, missed[0].At, missed[^1].At).Concat(facts.About(member, missed[0].At, missed[^1].At))
                .Any(ShowsContact))
        {
            return null;
        }

        var name = facts.NameOf(member);
        var others = facts.NamesOf([.. missed.Select(found => found.Subject).Distinct().Order()]);
        var cause = new LikelyCause(FaultKind.Partition, [member])
        {
            Title = $"{name} was cut off from the others.",
            Advice = Partitions.Advice,
            For =
            [
                facts.Cite($"{facts.NamesOf([.. outage.Accusers.Order()])} got no answer from it.",
                    found => found.Kind == LogEventKind.Suspicion && found.Subject == member && IsOfCut(found)),
                facts.Cite($"{name} got none from {others}, so its process was running.", missed.Contains),
            ],
            Against = [Partitions.Limits],
        };
        return new Explanation(cause, IsOfCut);

        bool IsOfCut(LogEvent found) => OneWayCuts.IsOfCut(facts, outage, found);
    }

    private static bool ShowsContact(LogEvent found) => found.Kind is LogEventKind.Refutation or LogEventKind.Joined
        or LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent or LogEventKind.ConnectionRefused;
}
