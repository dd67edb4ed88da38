namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides whose setting is the odd one. Both sides of a rejection write the same line about each other, so neither its
/// author nor its subject tells that.
/// </summary>
internal static class Outsiders
{
    // Both ends of a connection write their lines within this time, also if their clocks differ a little.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // An agent tries to join every 30 s.
    private static readonly TimeSpan FirstContact = TimeSpan.FromSeconds(35);

    /// <summary>Returns the member that differs from most others before any of them restarts.</summary>
    /// <remarks>It is none that most members accept. Of two, it is the one that has restarted last.</remarks>
    /// <param name="facts">The log.</param>
    /// <param name="lines">At least one rejection, in the order of time.</param>
    public static int Find(LogFacts facts, List<LogEvent> lines)
    {
        var inAll = CountPeers(lines);
        var restart = facts.Restarts
            .FirstOf(found => found.At > lines[0].At + Moment && inAll.ContainsKey(found.Author));
        var atFirst = CountPeers(lines.TakeWhile(found => !(found.At >= restart?.At)));
        return atFirst.MaxBy(one => (
            !IsAccepted(facts, one.Key, lines), one.Value, IsScanner(one.Key), inAll[one.Key], LastRestartOf(one.Key)))
            .Key;

        // A scanner sends to one member, which is not the outsider because it meets another key later.
        bool IsScanner(int member) => facts.Log.Members[member].IsAddress && inAll.Count > 2 && inAll[member] == 1
            && facts.Authors.All(author => facts.Log.Members[author].Addresses.Count > 0);

        TimeSpan? LastRestartOf(int member) =>
            facts.Restarts.LastOf(found => found.Author == member && found.At <= lines[0].At + Moment)?.At;
    }

    /// <summary>Returns whether a member is rejected since its start, and not only by a later newcomer.</summary>
    public static bool IsNewcomer(LogFacts facts, int member, List<LogEvent> lines)
    {
        if (lines.FirstOf(found => found.Concerns(member)) is not { } first
            || facts.By(member, first.At - FirstContact, first.At + Moment)
                .LastOf(found => found.Kind == LogEventKind.Started) is not { } start)
        {
            return false;
        }

        var known = facts.By(member, TimeSpan.MinValue, start.At - Moment)
            .Where(found => found.Kind == LogEventKind.Joined).Select(found => found.Subject).ToHashSet();
        return known.Count == 0 ? first.At - start.At <= 2 * Moment : known.Overlaps(PeersOf(member, lines));
    }

    /// <summary>Returns whether a member had more on its side than against it, at its first rejection.</summary>
    /// <remarks>That tells nothing about an id: a copy can be admitted too.</remarks>
    public static bool IsAccepted(LogFacts facts, int member, List<LogEvent> lines)
    {
        var own = facts.Log.Members[member].HasLog ? lines.FindAll(found => found.Concerns(member)) : [];
        if (own is [] or [{ Kind: LogEventKind.SameId }, ..])
        {
            return false;
        }

        var earlier = facts.By(member, TimeSpan.MinValue, own[0].At + Moment);
        var start = earlier.LastOf(found => found.Kind == LogEventKind.Started)?.At ?? TimeSpan.MinValue;
        var end = facts.Next(member, LogEventKind.Started, own[0].At + Moment)?.At ?? TimeSpan.MaxValue;
        var peers = PeersOf(member, own.Where(found => found.At < end));
        var company = facts.By(member, start, own[0].At + Moment).LatestFirst()
            .Where(found => found is { IsAnnouncement: true, IsSecondPool: false }).DistinctBy(found => found.Subject)
            .Count(found => found.Kind == LogEventKind.Joined && found.Subject != member
                && !peers.Contains(found.Subject));
        return company >= peers.Count;
    }

    /// <summary>Returns a further sentence if another member can be the odd one just as well.</summary>
    public static string DescribeDoubt(LogFacts facts, int member, List<LogEvent> lines)
    {
        var ofPairs = lines.FindAll(found => !SharedIds.IsOfThirdParty(found));
        var isOpen = (lines[0].Kind, PeersOf(member, ofPairs).ToList()) switch
        {
            _ when ofPairs.Count == 0 => true,
            (LogEventKind.SameId, [var peer]) => !lines.Exists(found => found.IsJoin)
                && !facts.By(member).Concat(facts.By(peer)).Any(found => found.Kind == LogEventKind.Started),
            (_, [var peer]) => !IsAccepted(facts, peer, lines),
            _ => false,
        };
        return isOpen && !facts.Log.Members[member].IsAddress
            ? " These lines do not tell which of the two has the wrong setting." : "";
    }

    /// <summary>Returns whether both parties of a join are of another data center than the same third.</summary>
    public static bool HaveMetEachOther(LogFacts facts, LogEvent join)
    {
        var lines = facts.Within(join.At - Moment, join.At + Moment)
            .Where(found => found.Kind == LogEventKind.OtherDatacenter).ToList();
        return PeersOf(join.Author, lines).Overlaps(PeersOf(join.Subject, lines));
    }

    /// <summary>Returns whether a member has met only another that is rejected for its id since its start.</summary>
    public static bool IsAloneWith(LogFacts facts, int member, LogEvent join)
    {
        var other = join.Author == member ? join.Subject : join.Author;
        return facts.By(other, TimeSpan.MinValue, join.At).LastOf(one => one.Kind == LogEventKind.Started) is { } start
            && facts.Within(start.At, join.At).Any(found => found.Kind == LogEventKind.SameId && found.Concerns(other))
            && facts.By(other, start.At, join.At + Moment).All(found => found.Subject == member
                || found.Subject == other || found is not { Kind: LogEventKind.Joined, IsSecondPool: false });
    }

    private static HashSet<int> PeersOf(int member, IEnumerable<LogEvent> lines) =>
    [
        .. lines.Where(found => found.Concerns(member) && found.Author != found.Subject)
            .Select(found => found.Author == member ? found.Subject : found.Author),
    ];

    private static Dictionary<int, int> CountPeers(IEnumerable<LogEvent> lines) => lines
        .SelectMany(found => new[] { (found.Subject, found.Author), (found.Author, found.Subject) })
        .Distinct().CountBy(pair => pair.Item1).ToDictionary();
}
