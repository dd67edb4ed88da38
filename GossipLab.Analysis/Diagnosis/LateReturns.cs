namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The incident of a process ends when it runs again. Keeps an invariant for all rules: the incident says so if the
/// member stayed out of the cluster for longer.
/// </summary>
internal static class LateReturns
{
    // A process that runs again finds the others within this time, and a primary serves again.
    private static readonly TimeSpan MaxReturn = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns an incident with a sentence on a member that returned long after its end.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Members: [var member], Period.Until: { } until }
            || !(Consistency.IsEnd(cause) || cause.Kind == FaultKind.FrozenProcess))
        {
            return cause;
        }

        var outage = cause.Outages.LastOrDefault(one => one.Member == member && one.From < until
            && one is { IsListed: true, IsOpen: false, IsEndUnreported: false, First.IsSecondPool: false });
        if (outage is null || outage.End - until <= MaxReturn
            || facts.By(member, until + Moment, outage.End).Any(OwnLines.IsStartOrStop))
        {
            return cause;
        }

        // The flag of a primary stays for two timeouts, so only its own loss of the majority shows that it was out.
        if (!facts.Log.Program.ReportsProbes && !LacksMajority(facts, member, until, outage.End))
        {
            return cause;
        }

        // A single witness can have a fault of its own.
        var witness = outage.Listers.Count == 1 ? $" by {facts.NameOf(outage.Listers.Single())}" : "";
        return cause with
        {
            Title = $"{cause.Title} It ran again at {facts.TimeOf(until)}, but stayed {facts.Log.Program.FailedWord}"
                + $"{witness} until {facts.TimeOf(outage.End)}.",
        };
    }

    private static bool LacksMajority(LogFacts facts, int member, TimeSpan from, TimeSpan to) =>
        facts.Next(member, LogEventKind.LostMajority, from) is { } loss && loss.At < to
        && !(facts.Next(member, LogEventKind.Available, loss.At)?.At <= loss.At + MaxReturn);
}
