using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds two clusters that became one, because a member of one got the address of a failed member.</summary>
internal static class MergedClusters
{
    private const int MaxCandidates = 20;
    private const string Advice = "Give each cluster its own encryption key or label (cluster_label), then restart "
        + "the members of one. Let members leave before their address is released.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinAge = TimeSpan.FromSeconds(10);
    private static readonly string[] Products = [.. ProgramCatalog.Logs.SelectMany(log => log.Products)];

    /// <summary>Returns the member whose address was used again, and its successor.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var left = facts.Accused();
        string[] hosts = [.. facts.Log.Addresses.Select(LogAddress.Host)];
        var failedAt = new Dictionary<(int Author, string Host), int>();
        var seen = new HashSet<(int Author, int Subject)>();
        var firstJoins = new List<LogEvent>();
        var reuses = new List<(int Failed, LogEvent Join)>();
        foreach (var found in facts.Log.Events.Where(found => found.IsAnnouncement))
        {
            var place = (found.Author, hosts[found.Address]);
            var isNew = seen.Add((found.Author, found.Subject));
            if (found.Kind == LogEventKind.Failed && left.Contains(found.Subject))
            {
                failedAt[place] = found.Subject;
            }
            else if (failedAt.GetValueOrDefault(place, -1) == found.Subject && !found.IsForced)
            {
                failedAt.Remove(place); // It is back or has left, so nobody tries its address.
            }
            else if (found.Kind == LogEventKind.Joined && isNew)
            {
                firstJoins.Add(found);
                reuses.AddRange(failedAt.TryGetValue(place, out var failed) ? [(failed, found)] : []);
            }
        }

        return reuses.Take(MaxCandidates).Select(reuse => Describe(facts, reuse.Failed, reuse.Join, firstJoins))
            .FirstOrDefault(found => found is not null) ?? OfProducts(facts);
    }

    // One new member at an old address is a replacement. A merge brings several at once: by a connection to the old
    // address, or with logs that show them in another cluster before.
    private static Explanation? Describe(LogFacts facts, int failed, LogEvent join, List<LogEvent> firstJoins)
    {
        var joins = firstJoins.FindAll(found => found.Author == join.Author
            && (found.At - join.At).Duration() <= Moment);
        var isReconnect = facts.About(failed, join.At - Moment, join.At + Moment)
            .Any(found => found.Kind == LogEventKind.Reconnecting);
        var wereElsewhere = joins.Exists(found =>
            facts.By(found.Subject, TimeSpan.MinValue, join.At - MinAge).Any(FailedJoins.IsCompany));
        var areNew = joins.TrueForAll(found =>
            facts.By(found.Subject, join.At - MinAge, join.At + Moment).Any(one => one.Kind == LogEventKind.Started));
        if (joins.Count < 2 || areNew || !(isReconnect || wereElsewhere))
        {
            return null;
        }

        int[] added = [.. joins.Select(found => found.Subject).Order()];
        return new Explanation(new LikelyCause(FaultKind.MergedClusters, [failed, join.Subject])
        {
            Title = $"Two clusters merged: {facts.NameOf(join.Subject)} of another cluster got the address of "
                + $"{facts.NameOf(failed)}, {facts.AddressOf(join)}.",
            Period = new IncidentPeriod(join.At, Until: null) { LastSeen = joins[^1].At }, // No line reports a split.
            Advice = Advice,
            For =
            [
                facts.Cite($"{facts.NameOf(failed)} failed, and the others kept trying its address.",
                    found => found.Subject == failed && found.Kind is LogEventKind.Failed or LogEventKind.Reconnecting),
                facts.Cite($"{facts.NamesOf(added)} appeared at once at {facts.TimeOf(join.At)}.", joins.ToHashSet()
                    .Contains),
            ],
        }, found => found.Subject == failed);
    }

    // These programs write no lines about joins, but their members are named after them.
    private static Explanation? OfProducts(LogFacts facts)
    {
        var products = facts.Log.Members.Select(member =>
            Array.FindAll(Products, name => member.Name.Contains(name, StringComparison.Ordinal)) is [var only]
            && LogName.WithoutSuffix(member.Name) != member.Name ? only : null).ToList();
        var probes = facts.Problems.Where(found => found.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing
            && products[found.Subject] is not null).ToList();
        if (probes.GroupBy(found => found.Author)
            .Select(own => own.SelectMany(found => new[] { found.Subject, found.Author })
            .Where(member => products[member] is not null).DistinctBy(member => products[member]).Order().ToArray())
            .FirstOrDefault(members => members.Length > 1) is not { } mixed)
        {
            return null;
        }

        return new Explanation(new LikelyCause(FaultKind.MergedClusters, mixed)
        {
            Title = $"Clusters of different programs merged: {facts.NamesOf(mixed)} are in one list of members.",
            Period = new IncidentPeriod(probes[0].At, Until: null) { LastSeen = probes[^1].At },
            Advice = Advice,
            For = [facts.Cite("One member probes members of another program.", probes.ToHashSet().Contains)],
        }, found => products[found.Subject] is not null);
    }
}
