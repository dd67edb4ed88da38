namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides whether the outages of a member can be counted. A verdict that others pass on can arrive after the return of
/// the member, and then looks like a further outage.
/// </summary>
internal static class Episodes
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(15);

    /// <summary>Returns whether there are several outages, and first-hand lines separate them all.</summary>
    public static bool AreCountable(LogFacts facts, IEnumerable<LogOutage> outages)
    {
        var all = outages.OrderBy(outage => outage.From).ToList();
        return all.Count > 1 && all.Zip(all.Skip(1))
            .All(pair => !pair.First.IsOpen && pair.First.End < pair.Second.From && IsFirstHand(facts, pair.Second));
    }

    /// <summary>Returns how often, as words that follow a verb; empty if the outages can be one.</summary>
    public static string DescribeCount(LogFacts facts, List<LogOutage> outages)
    {
        if (AreCountable(facts, outages))
        {
            return $" {outages.Count} times";
        }

        var areApart = outages.Zip(outages.Skip(1)).Any(pair => pair.Second.From - pair.First.End > MaxDelay);
        return areApart ? " more than once" : "";
    }

    // A witness that has just been away itself acts on old messages.
    private static bool IsFirstHand(LogFacts facts, LogOutage outage) =>
        facts.About(outage.Member, outage.From, outage.To).Any(found =>
            found.Kind is LogEventKind.Suspicion or LogEventKind.DeclaredFailed or LogEventKind.Unheard
            && !facts.OutagesOf(found.Author).Any(own => own.From < found.At && (own.End - found.At).Duration() < Moment
                && !own.IsOpen));
}
