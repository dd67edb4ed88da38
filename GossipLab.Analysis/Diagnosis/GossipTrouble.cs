namespace GossipLab.Analysis.Diagnosis;

/// <summary>Looks for trouble of the gossip in all lines of both pools, also those that a cause explains.</summary>
internal static class GossipTrouble
{
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Returns whether a line near an event shows trouble of the gossip at one of its two ends. Trouble with a third
    /// member that both ends miss is that member's, and says nothing about the way between them.
    /// </summary>
    public static bool IsNear(LogFacts facts, LogEvent center, TimeSpan margin) => FindNear(facts, center, margin)
        .Select(found => ThirdOf(found, center)).Distinct().Any(third => third is not { } member
            || !Misses(facts, center.Author, member, center.At) || !Misses(facts, center.Subject, member, center.At));

    /// <summary>Returns whether a line near an event shows trouble of the gossip without a third member.</summary>
    /// <remarks>A failed exchange of lists does not count: one firewall can block it and other ports alike.</remarks>
    public static bool IsBetween(LogFacts facts, LogEvent center, TimeSpan margin, TimeSpan? since = null) =>
        FindNear(facts, center, margin)
            .Any(found => !found.IsSync && !(found.At < since) && ThirdOf(found, center) is null);

    /// <summary>Returns whether any line suspects a member or takes it for failed.</summary>
    public static bool HasAccusation(LogFacts facts) => facts.Log.Events.Concat(facts.Echoes)
        .Any(found => IsAccusation(found) || found.Kind == LogEventKind.PossiblyFailing);

    /// <summary>Returns the members that lines of the second pool accuse, although no leave explains that.</summary>
    public static int[] FindAccusedInEchoes(LogFacts facts)
    {
        var leavers = FindLeavers(facts);
        var accusations = facts.Echoes.Where(found => IsAccusation(found) && !leavers.Contains(found.Author));
        return [.. accusations.Select(found => found.Subject).Except(leavers).Order()];
    }

    /// <summary>Returns the members that were removed after a failure, and have not left on purpose.</summary>
    public static int[] FindRemoved(LogFacts facts) =>
    [
        .. facts.Log.Events.Where(found => found is { Kind: LogEventKind.Left, IsForced: true })
            .Select(found => found.Subject).Except(FindLeavers(facts)).Order(),
    ];

    /// <summary>
    /// Returns the reservation for a few logs that miss a member together with others whose logs are not there: their
    /// authors can be on the wrong side of a cut. Returns null in other cases.
    /// </summary>
    public static string? FindDoubtOfAuthors(LogFacts facts, int member)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Log.Members[member].HasFile
            || 2 * facts.Authors.Count > facts.Size)
        {
            return null;
        }

        var outages = facts.AllOutages.Where(outage => !facts.Log.Members[outage.Member].HasFile)
            .Where(outage => !LoneVerdicts.IsConfirmed(facts, outage)).ToLookup(outage => outage.Member == member);
        if (!outages[true].Any(own => outages[false].Any(other => (own.From - other.From).Duration() <= Together)))
        {
            return null;
        }

        var who = facts.OnlyAuthor >= 0 ? "its author may itself be the one that was"
            : "their authors may themselves be the ones that were";
        var logs = facts.OnlyAuthor >= 0 ? "This log accuses" : "These logs accuse";
        return $"{logs} several members within a minute, so these may have failed together, or {who} cut off or slow.";
    }

    private static IEnumerable<LogEvent> FindNear(LogFacts facts, LogEvent center, TimeSpan margin)
    {
        var from = center.At - margin;
        var to = center.At + margin;
        int[] ends = [center.Author, center.Subject];
        var echoes = EventIndex.Within(facts.Echoes, from, to).Where(found => ends.Any(found.Concerns));
        return ends.SelectMany(end => facts.By(end, from, to).Concat(facts.About(end, from, to))).Concat(echoes)
            .Where(IsTrouble);
    }

    private static int? ThirdOf(LogEvent found, LogEvent center)
    {
        var other = center.Concerns(found.Author) ? found.Subject : found.Author;
        return center.Concerns(other) ? null : other;
    }

    // It lists the member as gone at that time, or gets no answer from it over UDP at about that time.
    private static bool Misses(LogFacts facts, int author, int member, TimeSpan at)
    {
        var lines = facts.About(member, TimeSpan.MinValue, at + Together)
            .Where(found => found.Author == author && !found.IsSecondPool
                && (IsAccusation(found)
                    || found.Kind is LogEventKind.Left or LogEventKind.Joined or LogEventKind.OnlyTcpAnswered))
            .ToList();
        return lines.Exists(found => found.Kind != LogEventKind.Joined && found.At >= at - Together)
            || lines.LastOf(found => found.At <= at) is { Kind: LogEventKind.Failed or LogEventKind.Left };
    }

    private static HashSet<int> FindLeavers(LogFacts facts) =>
    [
        .. facts.Log.Events
            .Where(found => found is { Kind: LogEventKind.Left or LogEventKind.Stopped, IsForced: false })
            .Select(found => found.Subject),
    ];

    private static bool IsAccusation(LogEvent found) => found.IsFailure || found.Kind == LogEventKind.Suspicion;

    private static bool IsTrouble(LogEvent found) => IsAccusation(found) || found.IsConnectionError || found.Kind
        is LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered or LogEventKind.SendRefused
        or LogEventKind.Refutation or LogEventKind.ReconnectFailed or LogEventKind.KeyMismatch;
}
