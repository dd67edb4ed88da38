namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The one rule for lines that show a failed member alive. It can start, wake up or be joined within its side of a
/// cut. That shows that its process runs, but it is back only when it meets those that have missed it.
/// </summary>
/// <param name="log">The events.</param>
internal sealed class OwnSideReturns(ClusterLog log)
{
    private const int MaxComplete = 12; // Of more members that report a join, not all are kept.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(2);

    // A member that starts takes over the list of its contact, and then finds out whom it does not reach.
    private static readonly TimeSpan Probing = TimeSpan.FromSeconds(15);

    private readonly EventIndex _about = new(log, found => found.Subject, IsOfMembership);
    private readonly EventIndex _by = new(log, found => found.Author, IsOfMembership);

    /// <summary>Returns whether a member is back at a time, as half of the logs or more no longer miss it.</summary>
    public static bool IsBack(LogFacts facts, int member, TimeSpan at) => !facts.OutagesOf(member).Any(outage =>
        outage.OwnSideReturn <= at + Spreading && (outage.IsOpen || outage.End > at + Spreading)
        && 2 * outage.Listers.Count >= facts.Authors.Count - 1);

    /// <summary>Returns those that saw a member leave before its return, and write on without seeing that.</summary>
    /// <remarks>The last lines of their logs can have that removal, and lack the verdict before it.</remarks>
    public static int[] FindUnconvinced(LogFacts facts, int member, TimeSpan back) =>
    [
        .. from last in facts.About(member).LatestFirst()
               .Where(found => found is { Kind: LogEventKind.Left or LogEventKind.Joined, IsSecondPool: false })
               .DistinctBy(found => found.Author)
           where last.Kind == LogEventKind.Left && last.At < back && last.Author != member
           where WouldReport(facts, last.Author, back)
           where facts.Next(last.Author, LogEventKind.Started, last.At) is null
           orderby last.Author
           select last.Author,
    ];

    /// <summary>Returns whether a member writes on well after the return of another, and still misses it.</summary>
    public static bool StillMisses(LogFacts facts, int author, int member, TimeSpan back) =>
        WouldReport(facts, author, back) && facts.About(member, TimeSpan.MinValue, back + Probing).LastOf(found =>
                found.Author == author && found is { IsAnnouncement: true, IsReconnect: false, IsSecondPool: false })
            is { Kind: not LogEventKind.Joined };

    /// <summary>
    /// Returns the members across a cut that keep their verdict, if only the own side reports the end of an outage.
    /// Otherwise it returns none.
    /// </summary>
    public List<int> FindHolders(LogOutage outage)
    {
        var at = outage.End;
        var holders = outage.Listers.Where(lister => Lists(lister, outage.Member, at + Spreading)).ToList();
        var convinced = outage.Listers.Except(holders).ToList();
        if (convinced.Count == 0)
        {
            return CompanyOf(outage).Any(one => holders.Exists(holder => AreApart(outage, one, holder))) ? holders : [];
        }

        // Both sides have missed it. A few members that are cut off themselves do not outweigh the others.
        holders.RemoveAll(holder => !convinced.TrueForAll(one => Lists(holder, one, at)));
        return holders.Count > convinced.Count ? holders : [];
    }

    /// <summary>Returns when a failed member first meets the side of some others; null if it never does.</summary>
    public TimeSpan? FindMeeting(LogOutage outage, List<int> holders)
    {
        var from = outage.End - Spreading;
        var theirs = _about.Of(outage.Member, from, TimeSpan.MaxValue)
            .FirstOf(found => found.Kind == LogEventKind.Joined && holders.Contains(found.Author));

        // Their logs can end before the meeting. Only then does the word of its company count too.
        var ended = holders.Max(holder => log.Members[holder].Last);
        return theirs?.At ?? CompanyOf(outage).SelectMany(one => _by.Of(one, from, TimeSpan.MaxValue))
            .Where(found => found.Kind == LogEventKind.Joined && (found.Author == outage.Member || found.At > ended))
            .Where(join => (holders.Contains(join.Subject) || IsWithTheirSide(join)) && !IsFollowedByMiss(join))
            .Min(join => (TimeSpan?)join.At);

        bool IsWithTheirSide(LogEvent join) => join.Subject != outage.Member && Lists(join.Author, join.Subject, from)
            && !holders.Exists(holder => Lists(holder, join.Subject, TimeSpan.MaxValue));

        bool IsFollowedByMiss(LogEvent join) => _by.Of(join.Author, join.At + Spreading, join.At + Probing)
            .Any(found => found.Kind != LogEventKind.Joined && found.Subject == join.Subject);
    }

    private static bool WouldReport(LogFacts facts, int author, TimeSpan back) =>
        facts.Log.Members[author].Last > back + Probing && facts.Authors.Count <= MaxComplete && !facts.Log.IsFiltered;

    private static bool IsOfMembership(LogEvent found) =>
        !found.IsSecondPool && (found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Suspicion);

    private bool Lists(int author, int member, TimeSpan at) => _about.Of(member, TimeSpan.MinValue, at)
        .LastOf(found => found.Author == author && found.Kind != LogEventKind.Suspicion)?.IsFailure == true;

    // The member itself, and those that it meets at the end of the outage.
    private IEnumerable<int> CompanyOf(LogOutage outage)
    {
        var from = outage.End - Moment;
        var to = outage.End + Moment;
        return _about.Of(outage.Member, from, to).Concat(_by.Of(outage.Member, from, to))
            .Where(found => found.Kind == LogEventKind.Joined)
            .SelectMany(found => new[] { found.Author, found.Subject })
            .Append(outage.Member).Except(outage.Listers);
    }

    // A member that wakes up suspects others for a moment, and all miss a holder that has ended. Neither shows a cut.
    private bool AreApart(LogOutage outage, int one, int holder) =>
        (one != outage.Member && Lists(holder, one, outage.End))
        || _by.Of(one, outage.From, outage.End + Probing)
            .Any(found => found.Subject == holder && found.Kind != LogEventKind.Joined
                && (found.At - outage.End).Duration() > Spreading && log.Members[holder].Last > found.At);
}
