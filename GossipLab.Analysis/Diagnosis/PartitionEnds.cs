namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Tells when a partition has healed. A member that ends while it is cut off stays failed, as if the partition lasted.
/// </summary>
internal static class PartitionEnds
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns whether a member has met one that it had lost, and missed none since.</summary>
    public static bool HasMetOtherSide(LogFacts facts, LikelyCause cut, int member) => facts
        .By(member, cut.From, facts.End).Where(found => !found.IsSecondPool && !cut.Members.Contains(found.Subject))
        .LastOf(found => found.Kind is LogEventKind.Joined or LogEventKind.Suspicion)
        is { Kind: LogEventKind.Joined } join && cut.Outages.Any(outage => outage.Member == join.Subject);

    /// <summary>Returns whether only third members see a side again, and both sides keep their verdicts.</summary>
    /// <param name="cut">An incident.</param>
    /// <param name="own">The outages of its members.</param>
    public static bool HasOnlyNewCompany(LikelyCause cut, List<LogOutage> own) => cut.Kind == FaultKind.Partition
        && own.Count > 0 && own.TrueForAll(outage => outage.IsEndUnreported)
        && cut.Outages.Except(own).Where(outage => outage.IsListed).ToList() is [_, ..] across
        && across.TrueForAll(outage => outage.IsOpen);

    /// <summary>Returns the outages that can show the end; null if all those of its members can.</summary>
    public static List<LogOutage>? FindTelling(LogFacts facts, LikelyCause cause)
    {
        var ended = cause.Outages.Select(outage => outage.Member).Union(cause.Members)
            .Where(member => OwnLines.FindFinalShutdown(facts, member) is not null)
            .Union(cause.Outages.Where(outage => outage.Next is { IsOpen: true } next && !cause.Outages.Contains(next))
                .Select(outage => outage.Member))
            .ToHashSet();
        var count = cause.Members.Count(ended.Contains);
        return count == 0 || count == cause.Members.Count
            ? null : [.. cause.Outages.Where(outage => !ended.Contains(outage.Member))];
    }

    /// <summary>
    /// Returns whether a cause can be that of two outages of a member, which different sides report. The fault of a
    /// process is that of the later one. A partition is not that of one that lasts after the member was reached again.
    /// </summary>
    public static bool CanExplainBoth(LikelyCause cause, LogOutage earlier, LogOutage later) => cause.Kind switch
    {
        FaultKind.FrozenProcess or FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.Shutdown
            or FaultKind.MassRestart or FaultKind.CrashLoop => false,
        FaultKind.Partition => later.IsOpen || !earlier.IsOpen || !later.IsFailed
            || cause.Members.Contains(later.First.Author) == cause.Members.Contains(later.Member),
        _ => true,
    };

    /// <summary>
    /// Returns the outages of members that need not run any more: they have written nothing since their own side missed
    /// them, or since it returned without them.
    /// </summary>
    public static IEnumerable<LogOutage> FindDoubted(LogFacts facts, LikelyCause cause)
    {
        var returned = MemberReturns.Of(cause).Max(outage => (TimeSpan?)outage.End);
        return cause.Outages.Where(outage => IsSilentSince(outage, returned)
            || (outage.Next is { IsOpen: true } next && IsSilentSince(outage, next.From)));

        bool IsSilentSince(LogOutage outage, TimeSpan? time) =>
            time is not null && !(facts.Log.Members[outage.Member].Last > time + Moment);
    }

    /// <summary>Ends a partition before the next one of the same members, whose first lines it has taken.</summary>
    public static LikelyCause BeforeNext(List<LikelyCause> causes, LikelyCause cut)
    {
        if (cut.Kind != FaultKind.Partition)
        {
            return cut;
        }

        var next = causes.Where(other => other.Kind == cut.Kind && other.Members.SequenceEqual(cut.Members))
            .Where(other => other.From > cut.From && !(other.From > cut.Period.Until))
            .Min(other => (TimeSpan?)other.From);
        var own = cut.Outages.Where(outage => outage.FirstFailure?.At < next).ToList();
        return own.Count > 0 && own.TrueForAll(outage => !outage.IsOpen && outage.End <= next)
            ? cut with { Period = cut.Period with { Until = own.Max(outage => outage.End) } } : cut;
    }

    /// <summary>Marks the end of a partition as a bound. No line reports the repair, only the returns.</summary>
    public static LikelyCause WithBound(LikelyCause cause) => cause is { Kind: FaultKind.Partition, Period.Until: { } }
        ? cause with { Period = cause.Period with { MayEndEarlier = true } } : cause;
}
