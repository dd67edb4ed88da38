namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds agents whose own requests the ACLs deny. The gossip does not use them, so all members stay alive. Requests of
/// applications do not count: a protected cluster denies some of those every day. Seen with Consul 1.7.3.
/// </summary>
internal static class DeniedAgents
{
    // An agent sends its coordinates every 15 to 30 s.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);

    /// <summary>Returns one incident for the agents that are denied until the end, in two lines or more.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts)
    {
        if (FindLasting(facts) is not [var first, .., var last] denials)
        {
            yield break;
        }

        int[] members = [.. denials.Select(found => found.Author).Distinct().Order()];
        yield return new LikelyCause(FaultKind.AccessDenied, members)
        {
            Title = $"The ACLs deny internal requests of {facts.NamesOf(members)}. Such an agent stays alive in the "
                + "gossip, but cannot update its node in the catalog.",
            Advice = "Give each an agent token that the servers know (acl.tokens.agent), with write access to its "
                + "node. If ACLs were just turned on, applications need tokens too.",
            IsStated = true,
            From = first.At,
            To = last.At,
            Period = new IncidentPeriod(first.At, Until: null) { LastSeen = last.At },
            For = [new($"{LogFacts.Count(denials.Count, "line")} say so.", facts.LinesOf(denials))],
        };
    }

    private static List<LogEvent> FindLasting(LogFacts facts) =>
    [
        .. from own in facts.Log.Side.Of(LogEventKind.AgentDenied).GroupBy(found => found.Author)
           let run = LogFacts.Split(own, MaxPause)[^1]
           where facts.End - run[^1].At <= MaxPause
           where !facts.Log.Side.Of(LogEventKind.Registered).Any(one => one.Author == own.Key && one.At > run[^1].At)
           from denial in run
           orderby denial.At
           select denial,
    ];
}
