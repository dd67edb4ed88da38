namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A cut between a node and only some others, in logs that have only verdicts. All get the verdict, but those that
/// reach the node clear it at once, while it goes on to miss the majority of the primaries.
/// </summary>
/// <param name="Reaching">The nodes that have cleared its flag.</param>
/// <param name="Holders">The nodes that have kept it.</param>
/// <param name="Until">When the node served again, or was restarted; null if no line shows that.</param>
internal sealed record CutLinks(int[] Reaching, int[] Holders, TimeSpan? Until)
{
    private static readonly TimeSpan Together = MajorityLosses.Together;

    /// <summary>Returns such a cut if it has led to an outage; otherwise null.</summary>
    public static CutLinks? Find(LogFacts facts, LogOutage outage)
    {
        if (FindLoss(facts, outage) is not { } loss)
        {
            return null;
        }

        var settled = outage.From + Recoveries.Spreading;
        var until = facts.By(outage.Member, loss.At, facts.End)
            .FirstOf(found => found.Kind == LogEventKind.Available || OwnLines.IsStartOrStop(found))?.At;
        var byFlag = outage.Listers.Order().Where(lister => !facts.OutagesOf(lister).Any(own => own.Contains(settled)))
            .ToLookup(lister => MajorityLosses.ListsAsFailed(
                facts.By(lister, outage.From, outage.From + Together), outage.Member));
        var isPartial = !outage.IsOpen && outage.End <= settled && byFlag[false].Any() && byFlag[true].Count() > 1;
        return isPartial && !(until < outage.From + Together)
            ? new CutLinks([.. byFlag[false]], [.. byFlag[true]], until) : null;
    }

    /// <summary>Returns the nodes that still flag a member because of such a cut; empty if there are none.</summary>
    public static int[] FindHolders(LogFacts facts, int member) =>
        facts.OutagesOf(member).LastOrDefault() is { } outage && Find(facts, outage) is { Until: null } links
            ? Array.FindAll(links.Holders, holder => MajorityLosses.ListsAsFailed(facts.By(holder), member)) : [];

    /// <summary>Returns the line with which a node missed the majority when it was flagged; or null.</summary>
    public static LogEvent? FindLoss(LogFacts facts, LogOutage outage) => facts
        .By(outage.Member, outage.From - Together, outage.From + Together)
        .FirstOf(found => found.Kind == LogEventKind.LostMajority && outage.First.Kind != LogEventKind.Unheard);

    /// <summary>Names the links in the incident of a cut, and leaves its end open if one can remain cut.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cut, EndState state)
    {
        if (cut.Kind != FaultKind.Partition || facts.Log.Program.ReportsProbes)
        {
            return cut;
        }

        if (cut is { Members: [var member], Outages: [var outage, ..] } && Find(facts, outage) is { } links)
        {
            return cut with
            {
                Title = $"{cut.Title} {facts.NamesOf(links.Reaching)} reached {facts.NameOf(member)} within seconds "
                    + $"of the verdict, so check its links to {facts.NamesOf(links.Holders)} first.",
            };
        }

        // A node whose address refuses connections has ended, so its silence is no sign of the cut.
        var uncleared = state.Absent
            .Where(one => one.Kind == Absence.Silent && !LastEvidence.StillRefuses(facts, one.Member))
            .SelectMany(one => SilentMembers.FindUncleared(facts, one.Member))
            .Select(flagged => facts.OutagesOf(flagged).LastOrDefault());
        return cut.Period.Status == IncidentStatus.Over && uncleared.Intersect(cut.Outages).Any()
            ? cut with { Period = cut.Period with { Until = null, LastSeen = cut.To } } : cut;
    }
}
