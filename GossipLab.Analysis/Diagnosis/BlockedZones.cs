namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a part of a cluster that answers the rest over TCP only, as behind the firewall of a zone. Each member probes
/// all others in turn, so those outside name the same ones. With loss at random they would not. Seen with Consul 1.7.3.
/// </summary>
internal static class BlockedZones
{
    private const int MaxAuthors = 12;
    private const double Most = 0.8;

    /// <summary>Returns its members in their order; empty unless two logs agree on several.</summary>
    /// <param name="answers">The lines about members that have answered over TCP only.</param>
    public static int[] Find(List<LogEvent> answers)
    {
        var views = answers.Where(found => !found.IsSecondPool).GroupBy(found => found.Author)
            .Select(own => (Author: own.Key, Missed: own.Select(found => found.Subject).ToHashSet()))
            .Where(view => view.Missed.Count >= MassFailures.MinMembers).OrderBy(view => view.Missed.Count)
            .Take(MaxAuthors).ToList();
        var zones =
            from one in views
            from other in views
            where one.Author < other.Author && !one.Missed.Contains(other.Author) && !other.Missed.Contains(one.Author)
            let zone = one.Missed.Union(other.Missed).ToHashSet()
            where one.Missed.Intersect(other.Missed).Count() >= Most * zone.Count
            where answers.Count(found => zone.Contains(found.Author) != zone.Contains(found.Subject))
                >= Most * answers.Count
            select zone;
        return [.. zones.MinBy(zone => zone.Count)?.Order() ?? Enumerable.Empty<int>()];
    }
}
