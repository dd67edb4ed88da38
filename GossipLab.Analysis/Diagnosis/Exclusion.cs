namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The time in which lines state that the others do not accept a member. What happens before or after it has another
/// cause.
/// </summary>
/// <param name="Member">Index of the member.</param>
/// <param name="From">Time of the first such line.</param>
/// <param name="AcceptedAt">Time of the first join after the last such line; null if there is none.</param>
internal sealed record Exclusion(int Member, TimeSpan From, TimeSpan? AcceptedAt)
{
    // The others miss a member from the start of the restart that changes its settings.
    private static readonly TimeSpan Restart = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Start = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Time of a start after the last such line, whose process has not joined at once; null if there is none. It can
    /// have other settings, so its problems need a cause of their own.
    /// </summary>
    public TimeSpan? RestartedAt { get; private init; }

    /// <summary>Returns the time of some lines about a member.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="member">Index of the member.</param>
    /// <param name="lines">At least one line, in the order of time.</param>
    public static Exclusion Of(LogFacts facts, int member, List<LogEvent> lines)
    {
        // A member at a new address lists the others, although they do not list it. Each pool has its own list.
        var isMutual = lines[0].Kind != LogEventKind.AddressConflict;
        var join = facts.Within(lines[^1].At, TimeSpan.MaxValue).FirstOf(found => found.Kind == LogEventKind.Joined
            && (isMutual || lines[^1].IsSecondPool || !found.IsSecondPool)
            && found.Author != found.Subject && OwnSideReturns.IsBack(facts, member, found.At)
            && ((isMutual && found.Author == member) || (found.Subject == member && !IsOfNewcomer(found)))
            && !(isMutual && StaysOutside(facts, member, found)));
        var accepted = join?.At ?? FindCorrection(facts, member, lines) ?? FindReturnToOldAddress(facts, lines[^1]);
        var restart = facts.Next(member, LogEventKind.Started, lines[^1].At)?.At;
        var isKeptOut = restart is { } at && (accepted is null || facts.By(member, at, accepted.Value - Start)
            .Any(found => found.IsJoin));
        return new Exclusion(member, lines[0].At, accepted) { RestartedAt = isKeptOut ? restart : null };

        // A process that starts copies the list of another, also while the member is not accepted.
        bool IsOfNewcomer(LogEvent found) => facts.By(found.Author, found.At - Start, found.At + Start)
            .Any(own => own.Kind == LogEventKind.Started) && !HaveAllListersRestarted(facts, member, found.At + Start);
    }

    /// <summary>Returns when a member that some lines reject for its data center had the right one; or null.</summary>
    /// <remarks>After a quick restart, nobody reports a join. The others take its new tags, or it registers.</remarks>
    public static TimeSpan? FindCorrection(LogFacts facts, int member, IReadOnlyList<LogEvent> lines)
    {
        var last = lines.LastOf(found => found.Kind == LogEventKind.OtherDatacenter)?.At;
        return facts.Log.Updates.Where(found => found.Subject == member && found.Author != member)
            .Concat(facts.Log.Side.Of(LogEventKind.Registered).Where(found => found.Author == member))
            .Where(found => found.At > last + Start).Min(found => (TimeSpan?)found.At);
    }

    private static bool HaveAllListersRestarted(LogFacts facts, int member, TimeSpan at) =>
        facts.OutagesOf(member).LastOrDefault(one => one.IsFailed && !one.First.IsSecondPool && one.From <= at)
            is { } outage
        && outage.Listers.All(lister => facts.Next(lister, LogEventKind.Started, outage.From)?.At <= at);

    // The others have listed it there all the time, so they report no join.
    private static TimeSpan? FindReturnToOldAddress(LogFacts facts, LogEvent last)
    {
        var listings = facts.About(last.Subject).Where(found => found is { IsAnnouncement: true, IsSecondPool: false })
            .ToLookup(found => found.Author == found.Subject);
        return last.Kind == LogEventKind.AddressConflict
            && listings[true].LastOrNull() is { Kind: LogEventKind.Joined } own && own.At > last.At
            && listings[false].LastOrNull() is { Kind: LogEventKind.Joined } listed && listed.Address == own.Address
                ? own.At : null;
    }

    /// <summary>Returns whether a join is no return: rejected members can still meet each other.</summary>
    public static bool StaysOutside(LogFacts facts, int member, LogEvent join) =>
        LacksServer(facts, member, join.At) || Outsiders.HaveMetEachOther(facts, join)
        || Outsiders.IsAloneWith(facts, member, join);

    private static bool LacksServer(LogFacts facts, int member, TimeSpan at) =>
        facts.Log.Members[member].Last >= at - Start && facts.Log.ServerSearches
            .LastOf(found => found.Author == member && found.At <= at + Start)?.Kind == LogEventKind.ServerMissing;

    /// <summary>Returns whether the last rejected process has registered, and only one member rejects it.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="others">The further members that the lines name.</param>
    /// <param name="last">The last of those lines.</param>
    public bool IsAdmitted(LogFacts facts, int[] others, LogEvent last) => others.Length == 1
        && EventIndex.Within(facts.Log.Side.Of(LogEventKind.Registered), From, last.At)
            .Any(found => found.Author == Member
                && !(facts.Next(Member, LogEventKind.Started, found.At)?.At < last.At));

    /// <summary>Returns a further sentence if it began with a start after a crash; otherwise empty.</summary>
    public string DescribeCrash(LogFacts facts)
    {
        var start = facts.By(Member, From - Restart, From + Start).LastOf(facts.Starts.IsAfterCrash);
        return start is not { } restart || facts.Starts.MayHideShutdown(restart) ? ""
            : $" It restarted at {facts.TimeOf(restart.At)}, with no shutdown in the logs: a crash or a kill.";
    }

    /// <summary>Returns whether a problem concerns the member in this time.</summary>
    public bool Contains(LogEvent found) => found.Concerns(Member) && !(found.At > AcceptedAt)
        && !(found.At >= RestartedAt) && found.At >= (IsMissOfMember(found) ? From - Restart : From);

    // A member with a wrong key names all others as senders, whatever becomes of these later.
    private bool IsMissOfMember(LogEvent found) =>
        found.Subject == Member && found.Kind is not (LogEventKind.KeyMismatch or LogEventKind.Unencrypted);
}
