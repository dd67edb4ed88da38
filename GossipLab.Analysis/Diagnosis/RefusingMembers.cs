namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a member that refuses connections, and yet accuses others. A firewall that rejects all that arrives has that
/// effect: the member gets no answer to its probes, but its gossip still leaves. Seen with Consul 1.7.3.
/// </summary>
internal static class RefusingMembers
{
    // An accusation is passed on for some seconds after the end of its author.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(10);

    /// <summary>Turns an end that only refused connections show into a cut, if the member has run on.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (!StoppedProcesses.RestsOnRefusals(cause) || cause.Members is not [var member])
        {
            return cause;
        }

        var accusations = facts.About(member, cause.Period.From + Spreading, facts.End)
            .Where(found => found.Kind == LogEventKind.Refutation && found.Author != member)
            .Where(found => !MayBeLate(facts, found)).ToList();
        if (accusations.Count == 0)
        {
            return cause;
        }

        var name = facts.NameOf(member);
        return cause with
        {
            Kind = FaultKind.Partition,
            Title = $"{name} refuses connections, but it still ran at about {facts.TimeOf(accusations[^1].At)}. That "
                + "points at a firewall that rejects what arrives there.",
            Advice = $"Check the inbound firewall of {name}, and add its log. Look whether it still runs.",
            HasNoReplay = true,
            Downtimes = [],
            For =
            [
                new LogEvidence("It accused a member long after the first refusal.", facts.LinesOf(accusations)),
            ],
            Against = [],
        };
    }

    // A member that was frozen or cut off reads old accusations.
    private static bool MayBeLate(LogFacts facts, LogEvent refutation) => facts.OutagesOf(refutation.Author)
        .Any(outage => outage.From < refutation.At && (outage.IsOpen || outage.End > refutation.At - Spreading));
}
