namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds faults of the network: unreachable machines, blocked UDP, single links, and loss
/// everywhere.</summary>
internal static class NetworkCauses
{
    private const int MinCount = 5;
    private const double Most = 0.8;
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(30);

    /// <summary>Finds members whose machines could not be reached, if their own logs are missing.</summary>
    public static Explanation? Unreachable(LogFacts facts)
    {
        var outages = facts.Outages
            .Where(outage => outage.IsFailed && !facts.Log.Members[outage.Member].HasLog).ToList();
        var unreachable = outages.Where(outage => outage.IsUnreachable).ToList();
        if (unreachable.Count == 0)
        {
            return null;
        }

        // Only some failed members are tried again, so those that failed at the same time belong to them.
        var (first, last) = (unreachable.Min(outage => outage.From), unreachable.Max(outage => outage.End));
        int[] members = [.. outages.Where(one => one.From <= last && one.End >= first - Detection)
            .Select(one => one.Member).Distinct().Order()];
        if (!facts.Problems.Any(found => members.Contains(found.Subject)))
        {
            return null;
        }

        return new Explanation(new LikelyCause(FaultKind.Partition, members)
        {
            Title = $"The network to {facts.NamesOf(members)} was interrupted, or the machine was down.",
            Advice = "Look at this time for changes of routes, firewall rules and switches, and for a restart of the "
                + "machine.",
            For = [facts.Cite("Connections failed, but were not refused: no machine answered.",
                found => found.Kind == LogEventKind.ConnectionTimeout && members.Contains(found.Subject))],
            Against =
            [
                new LogEvidence("Its own log is missing. If it reports failures of the others at this time, it was "
                    + "the network.",
                    []),
            ],
        }, found => members.Contains(found.Subject));
    }

    /// <summary>Finds members that answer over TCP only.</summary>
    public static Explanation? BlockedUdp(LogFacts facts)
    {
        var answers = facts.Problems.Count(found => found.Kind == LogEventKind.OnlyTcpAnswered);
        var pings = facts.Problems.Count(found => found.Kind == LogEventKind.FailedPing);
        var suspicions = facts.Problems.Count(found => found.Kind == LogEventKind.Suspicion);
        if (answers < MinCount || answers < Most * pings || suspicions > (1 - Most) * answers)
        {
            return null;
        }

        var (member, share) = facts.MostInvolved();
        (member, var isOne) = share >= Most && facts.MemberCount > 2 ? (member, true)
            : (facts.OnlyAuthor, facts.OnlyAuthor >= 0);
        var cause = new LikelyCause(FaultKind.BlockedUdp, isOne ? [member] : [])
        {
            Title = isOne ? $"UDP between {facts.NameOf(member)} and the others is blocked, while TCP is open."
                : "UDP is blocked between the members, while TCP is open.",
            Advice = "Allow UDP on the gossip port in both directions: in firewalls, security groups and network "
                + "policies.",
            For =
            [
                facts.Cite($"{LogFacts.Count(answers, "time")} a member answered over TCP, but not over UDP.",
                    found => found.Kind == LogEventKind.OnlyTcpAnswered),
            ],
        };
        return new Explanation(cause, found => !isOne || found.Subject == member || found.Author == member);
    }

    /// <summary>Finds two members that cannot reach each other.</summary>
    public static Explanation? FaultyLink(LogFacts facts)
    {
        var pings = facts.Problems.Where(found => found.Kind == LogEventKind.FailedPing).ToList();
        if (facts.MemberCount < 4 || pings.Count < MinCount)
        {
            return null;
        }

        // If others reach both, they answer the indirect pings, and nobody is suspected.
        var worst = pings.GroupBy(found =>
            (Math.Min(found.Author, found.Subject), Math.Max(found.Author, found.Subject)))
            .MaxBy(pair => pair.Count())!; // There are pings.
        if (worst.Count() < Most * facts.Problems.Count)
        {
            return null;
        }

        var (left, right) = worst.Key;
        var (a, b) = (facts.NameOf(left), facts.NameOf(right));
        return new Explanation(new LikelyCause(FaultKind.FaultyLink, [left, right])
        {
            Title = $"The connection between {a} and {b} is faulty.",
            Advice = $"Check routes, firewall rules and the path between the two machines: send pings from {a} to {b}.",
            For =
            [
                facts.Cite($"{worst.Count()} of {pings.Count} pings without an answer are between these two. Other "
                    + "members reached both, so nobody was suspected.",
                    found => IsBetween(found)),
            ],
        }, IsBetween);

        bool IsBetween(LogEvent found) => (found.Author, found.Subject) == (left, right)
            || (found.Author, found.Subject) == (right, left);
    }
}
