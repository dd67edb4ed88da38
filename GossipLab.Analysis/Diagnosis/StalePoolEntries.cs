namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds what a server leaves in the pool between data centers if it has run in a wrong one. Its name there has the
/// data center, so after the correction the others miss the old name at its address. Seen with Consul 1.7.3,
/// whose force-leave does not find such a name.
/// </summary>
internal static class StalePoolEntries
{
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    /// <summary>Returns the first such entry that problems are about.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var entries =
            from member in facts.Problems.Where(found => found.IsSecondPool).Select(found => found.Subject).Distinct()
            let server = FindServer(facts, member)
            where server is not null
            select Explain(facts, member, server.Value);
        return entries.FirstOrDefault();
    }

    // A server of a federated data center can have the same name, but not the same address.
    private static int? FindServer(LogFacts facts, int entry)
    {
        if (DataCenterNames.Split(facts.NameOf(entry)) is not { } name)
        {
            return null;
        }

        return facts.Log.Members[entry].Addresses.SelectMany(facts.MembersAtHostOf)
            .Where(member => facts.NameOf(member) == name.Server && IsBackIn(facts, member, entry))
            .Select(member => (int?)member).FirstOrDefault();
    }

    // The first pool admits it only with the right data center. It can fail later for another reason.
    private static bool IsBackIn(LogFacts facts, int server, int entry)
    {
        var start = facts.About(entry).FirstOf(found => found.Kind == LogEventKind.Joined)?.At;
        var changes = facts.About(server).Where(found => found.Author != server && !found.IsSecondPool
            && (found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left)).ToList();
        if (changes.LastOf(found => found.Kind == LogEventKind.Joined) is not { } join)
        {
            return false;
        }

        var hasStayed = changes[^1] == join
            || (join.At > start && facts.Next(server, LogEventKind.Started, join.At + Starting) is null);
        return hasStayed && !facts.About(entry, join.At, facts.End).Any(found => found.Kind == LogEventKind.Refutation);
    }

    private static Explanation Explain(LogFacts facts, int entry, int server)
    {
        var (name, dataCenter) = DataCenterNames.Split(facts.NameOf(entry)).GetValueOrDefault();
        var first = facts.Problems.First(found => found.Subject == entry);
        var removal = facts.About(entry, first.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Left or LogEventKind.Removed);
        var cause = new LikelyCause(FaultKind.StalePoolEntry, [entry])
        {
            Title = $"{facts.NameOf(entry)} is an old entry of the WAN pool: {name} had run in that data center, and "
                + "is back in its own at the same address.",
            Advice = removal is not null ? "The entry was removed, so nothing is left to do."
                : "No server is missing for it. The servers drop the entry after reconnect_timeout_wan, by default 72 "
                    + $"hours. If your force-leave has the option -wan, it can remove {name}.{dataCenter} sooner.",
            IsStated = true,
            Period = new IncidentPeriod(first.At, removal?.At),
            For =
            [
                facts.Cite("Both names have one address.", facts.Log.Events, found =>
                    found is { Kind: LogEventKind.Joined, IsSecondPool: true }
                    && (found.Subject == entry || found.Subject == server)),
            ],
        };
        return new Explanation(cause, found => found.Subject == entry);
    }
}
