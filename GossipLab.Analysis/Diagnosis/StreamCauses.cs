namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members that answer pings, while the exchange of member lists over TCP fails.</summary>
internal static class StreamCauses
{
    /// <summary>The advice if only two members are concerned. A ping that others pass on leaves no line.</summary>
    public const string LinkAdvice = "Check the routes and firewall rules between these two members, in both "
        + "directions. Either the gossip port is closed for TCP, or all traffic between them is cut: that gives the "
        + "same lines, because others pass on their pings.";

    private const string Prohibited = "\"no route to host\". A firewall that answers so often closes UDP too, and can "
        + "be on each member that is dialed in the quoted lines.";

    private const int MinFailures = 2;
    private const double Most = 0.8;
    private static readonly TimeSpan Near = TimeSpan.FromSeconds(30);

    /// <summary>Names the member with most failed exchanges of state that no incident concerns.</summary>
    public static IEnumerable<string> DescribeBeside(LogFacts facts, List<LikelyCause> incidents)
    {
        var named = incidents.SelectMany(incident => incident.Members)
            .Union(facts.AllOutages.Select(outage => outage.Member)).ToHashSet();
        var failures = facts.Log.Events.Where(found => found is { IsSync: true, Kind: LogEventKind.ConnectionTimeout })
            .Except(incidents.SelectMany(incident => incident.Problems).Where(found => found.IsSync))
            .Where(found => !named.Contains(found.Author) && !named.Contains(found.Subject))
            .GroupBy(found => found.Subject).MaxBy(same => same.Count())?.ToList();
        if (incidents.Count > 0 && failures is [var first, .., var last])
        {
            yield return $"Beside the incidents, {failures.Count} exchanges of state with {facts.NameOf(last.Subject)} "
                + $"failed {facts.Between(first.At, last.At)}. Check that its gossip port is open for TCP.";
        }
    }

    /// <summary>Finds a member to which no TCP connection can be made.</summary>
    public static Explanation? BlockedTcp(LogFacts facts)
    {
        if (FindMember(facts, LogEventKind.ConnectionTimeout) is not var (member, failures))
        {
            return null;
        }

        var direction = failures.Count(found => found.Author == member) switch
        {
            0 => "to",
            var own when own == failures.Count => "from",
            _ => "to and from",
        };
        var connections = $"TCP connections {direction} {facts.NameOf(member)}";
        var isProhibited = facts.HaveNoRoute(failures);
        var past = isProhibited ? $"{connections} got {Prohibited}" : $"{connections} timed out.";
        return Describe(facts, failures, past, new LikelyCause(FaultKind.BlockedTcp, [member])
        {
            Title = isProhibited ? $"{connections} get {Prohibited}" : $"{connections} time out.",
            Advice = FindOtherEnds(failures, member) is [_] ? LinkAdvice
                : "Open the gossip port for TCP too, in both directions: in firewalls, security groups and network "
                    + "policies. Without it, members cannot join there and miss updates.",
        });
    }

    /// <summary>Finds a member with which connections are made, and then stall.</summary>
    public static Explanation? LargePackets(LogFacts facts)
    {
        if (FindMember(facts, LogEventKind.ConnectionSilent) is not var (member, failures)
            || facts.Log.Side.Of(LogEventKind.OutOfFiles).Any(found => found.Author == member))
        {
            return null;
        }

        var hasLog = facts.Log.Members[member].HasLog;
        var past = $"Large packets from or to {facts.NameOf(member)} seem to have been lost: connections "
            + "were made, but the exchange of member lists stalled.";
        return Describe(facts, failures, past, new LikelyCause(FaultKind.LargePackets, [member])
        {
            Title = $"Large packets from or to {facts.NameOf(member)} seem to be lost: connections are made, "
                + "but the exchange of member lists stalls."
                + (hasLog ? "" : " A member that is out of file descriptors causes the same lines."),
            Advice = (hasLog ? "" : $"Add the log of {facts.NameOf(member)}, and look for \"too many open files\".\n")
                + "Compare the MTU of its interface with that of the path, which tunnels and overlay networks "
                + "lower: ping -M do -s 1400. Allow the ICMP message \"fragmentation needed\".",
            Against = [new LogEvidence("A proxy that accepts connections in its place causes the same lines.", [])],
        });
    }

    private static (int Member, List<LogEvent> Failures)? FindMember(LogFacts facts, LogEventKind kind)
    {
        var all = facts.Problems.Where(found => found.IsSync && found.Kind == kind && !IsSuspected(facts, found))
            .Where(found => !CannotSend(facts, found)).ToList();
        var failures = FirstOccurrence.UntilOtherMember(all);
        if (facts.Log.Program.SendsOverTcp || failures.Count < MinFailures)
        {
            return null;
        }

        // Of two members that are concerned equally often, the one that does not answer is named.
        var member = failures.Select(found => found.Subject).Concat(failures.Select(found => found.Author))
            .CountBy(one => one).MaxBy(one => one.Value).Key;
        var own = failures.FindAll(found => found.Concerns(member));
        return own.Count >= MinFailures && own.Count >= Most * failures.Count / 2 ? (member, own) : null;
    }

    private static List<int> FindOtherEnds(List<LogEvent> failures, int member) =>
        [.. failures.SelectMany(found => new[] { found.Author, found.Subject }).Except([member])];

    // A ping that does not leave the machine causes no suspicion.
    private static bool CannotSend(LogFacts facts, LogEvent failure) => facts
        .By(failure.Author, failure.At - Near, failure.At + Near)
        .Concat(facts.By(failure.Subject, failure.At - Near, failure.At + Near))
        .Any(found => found.Kind == LogEventKind.SendRefused);

    private static bool IsSuspected(LogFacts facts, LogEvent failure) => facts
        .About(failure.Subject, failure.At - Near, failure.At + Near)
        .Any(found => (!found.IsSecondPool || (failure.IsSecondPool && found.Author == failure.Author))
            && (found.IsFailure || found.Kind == LogEventKind.Suspicion));

    private static Explanation Describe(LogFacts facts, List<LogEvent> failures, string pastTitle, LikelyCause cause)
    {
        var lines = failures.ToHashSet();
        var text = $"{LogFacts.Count(failures.Count, "exchange")} over TCP failed.";
        cause = cause with { IsStated = true, For = [facts.Cite(text, lines.Contains)] };
        var doubt = FindOtherEnds(failures, cause.Members[0]) is [var other]
            ? $" The other end was always {facts.NameOf(other)}, so the fault can also be there." : "";
        if (failures[^1].IsSecondPool && !failures[0].IsSecondPool)
        {
            doubt += " The last of these was at the port of the WAN pool.";
        }

        return new Explanation(cause with { Title = cause.Title + doubt }, lines.Contains)
        {
            Recurrence = new(Recovery.Silence, pastTitle + doubt),
        };
    }
}
