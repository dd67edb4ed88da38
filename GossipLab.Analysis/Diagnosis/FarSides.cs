namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Follows the other side of a lasting partition, with probes. Those who are cut off miss it whether it runs or not, so
/// its end and a repair can both go unreported.
/// </summary>
internal static class FarSides
{
    // Serf tries a failed member 30 s after its last attempt, which takes up to 10 s.
    private static readonly TimeSpan MaxQuiet = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan DialTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns an incident for each of its servers that is reached again, and refuses connections.</summary>
    public static List<LikelyCause> FindStopped(LogFacts facts, List<LikelyCause> causes)
    {
        var told = causes.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members).ToHashSet();
        return
        [
            .. causes.SelectMany(cut => FindRefusals(facts, cut))
                .GroupBy(found => found.Subject).OrderBy(same => same.Key)
                .Where(same => !told.Contains(same.Key) && RaftPort.StillRefuses(facts, same.Key))
                .Where(same => OwnLines.FindFinalShutdown(facts, same.Key) is null)
                .Select(same => RaftPort.DescribeEnd(facts, same.Key, [.. same])),
            .. causes.SelectMany(cut => FindRefusalsOfOwnSide(facts, cut))
                .GroupBy(found => found.Subject).OrderBy(same => same.Key)
                .Where(same => !causes.Exists(cause => IsLastingEnd(cause) && cause.Members.Contains(same.Key)))
                .Where(same => OwnLines.FindFinalShutdown(facts, same.Key) is null)
                .Select(same => RaftPort.DescribeEnd(facts, same.Key, [.. same])),
        ];

        static bool IsLastingEnd(LikelyCause cause) => cause.Period.Until is null && Consistency.IsEnd(cause);
    }

    /// <summary>Returns a partition as "last seen" if the machines of its other side answer again.</summary>
    public static LikelyCause WithRepair(LogFacts facts, LikelyCause cut)
    {
        if (FindMeeting(facts, cut) is { } join)
        {
            var lastMiss = FindMisses(facts, cut).Last(miss => miss.At < join.At);
            var name = facts.NameOf(cut.Members.Contains(join.Author) ? join.Author : join.Subject);
            return cut with
            {
                Title = $"{cut.Title} At {facts.TimeOf(join.At)} {name} met another server in the WAN pool, so the "
                    + "network seems to be repaired. It has not joined the LAN pool again.",
                Advice = AdviseJoin(name, cut),
                Period = cut.Period with { LastSeen = lastMiss.At },
                RepairedAt = join.At,
                For = [.. cut.For, new LogEvidence("It reaches the other side again.", facts.LinesOf([join]))],
            };
        }

        if (FindVoteRequest(facts, cut) is { } request)
        {
            var name = facts.NameOf(cut.Members.Contains(request.Author) ? request.Author : request.Subject);
            return cut with
            {
                Title = $"{cut.Title} At {facts.TimeOf(request.At)} a request of {facts.NameOf(request.Subject)} for a "
                    + $"vote reached {facts.NameOf(request.Author)}, so the network seems to be repaired.",
                Advice = AdviseJoin(name, cut),
                Period = cut.Period with { LastSeen = FindTimeouts(facts, cut).Last(one => one.At < request.At).At },
                RepairedAt = request.At,
                For = [.. cut.For, new LogEvidence("The two sides reach each other again.", facts.LinesOf([request]))],
            };
        }

        List<LogEvent> refusals =
            [.. FindRefusals(facts, cut).Concat(FindRefusalsOfOwnSide(facts, cut)).OrderBy(found => found.At)];
        if (!IsLasting(facts, cut) || refusals is not [var first, ..])
        {
            return cut;
        }

        var names = facts.NamesOf([.. refusals.Select(found => found.Subject).Distinct().Order()]);
        return cut with
        {
            Title = $"{cut.Title} From {facts.TimeOf(first.At)} on, connections to {names} were refused and no longer "
                + "timed out, so the network may be repaired.",
            Period = cut.Period with { LastSeen = first.At },
            RepairedAt = first.At,
        };
    }

    /// <summary>Returns the state with the members of such a side if all of its logs end early.</summary>
    public static EndState WithSilence(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        if (causes.FindLast(cause => IsLasting(facts, cause)) is not { } cut)
        {
            return state;
        }

        var side = facts.Authors.Except(cut.Members).ToList();
        var last = side.Max(member => facts.Log.Members[member].Last);
        int[] unnamed = [.. side.Except(state.Absent.Select(one => one.Member)).Order()];
        if (unnamed.Length == 0 || last is not { } at || facts.End - at <= MaxQuiet)
        {
            return state;
        }

        var doubt = $"Nothing shows the state of {facts.NamesOf(unnamed)}: no log of that side goes beyond "
            + $"{facts.TimeOf(at)}.";
        return state.WithHeadline(doubt) with { MayLackMembers = true, Unseen = unnamed };
    }

    private static bool IsLasting(LogFacts facts, LikelyCause cause) =>
        cause is { Kind: FaultKind.Partition, Period.Until: null } && facts.Log.Program.ReportsProbes;

    private static string AdviseJoin(string name, LikelyCause cut) =>
        $"Tell {name} to join, or restart it. If that fails, the cut lasts.\n{cut.Advice}";

    // A server without a leader asks for votes every few seconds, also those that the gossip lists as failed. A cut
    // of the gossip alone lets these requests pass all the time, so connections must have timed out before.
    private static LogEvent? FindVoteRequest(LogFacts facts, LikelyCause cut)
    {
        if (!IsLasting(facts, cut) || FindTimeouts(facts, cut) is not [var first, .., var last]
            || FindAcross(facts, cut).Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }))
        {
            return null;
        }

        return facts.Log.Side.Of(LogEventKind.VoteRejected).FirstOf(found => Crosses(facts, cut, found)
            && found.At > first.At && found.At >= last.At - DialTimeout);
    }

    private static List<LogEvent> FindTimeouts(LogFacts facts, LikelyCause cut) =>
        [.. facts.Log.RaftTimeouts.Where(found => Crosses(facts, cut, found))];

    private static bool Crosses(LogFacts facts, LikelyCause cut, LogEvent found) =>
        found.At > cut.From && found.Subject < facts.MemberCount
        && cut.Members.Contains(found.Author) != cut.Members.Contains(found.Subject);

    // Each pool tries its failed members on its own, at random. A server that starts behind a cut and is among its own
    // contacts joins itself, and never tries the first pool again.
    private static LogEvent? FindMeeting(LogFacts facts, LikelyCause cut)
    {
        if (!IsLasting(facts, cut)
            || FindAcross(facts, cut).LastOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: true })
                is not { } join)
        {
            return null;
        }

        if (FindAcross(facts, cut).Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
            && found.At > join.At - MaxQuiet))
        {
            return null;
        }

        // Attempts from before a repair still fail after it.
        return FindMisses(facts, cut) is [var first, ..] misses && first.At < join.At - DialTimeout
            && misses[^1].At <= join.At + DialTimeout ? join : null;
    }

    private static List<LogEvent> FindMisses(LogFacts facts, LikelyCause cut) =>
    [
        .. FindAcross(facts, cut).Where(found => found.Kind == LogEventKind.RaftTimeout
            || (found.IsSecondPool && (found.Kind == LogEventKind.Suspicion || found.IsFailure))),
    ];

    private static IEnumerable<LogEvent> FindAcross(LogFacts facts, LikelyCause cut) => facts
        .Within(cut.From, facts.End).Concat(facts.Echoes).Concat(facts.Log.RaftTimeouts)
        .Where(found => Crosses(facts, cut, found)).OrderBy(found => found.At);

    // A server that runs behind a cut writes every few seconds. One that is started again would do so too.
    private static IEnumerable<LogEvent> FindRefusalsOfOwnSide(LogFacts facts, LikelyCause cut) =>
        from member in IsLasting(facts, cut) && !facts.Log.IsFiltered ? cut.Affected : []
        let last = facts.Log.Members[member].Last
        let refusals = facts.Log.RaftRefusals
            .Where(found => found.Subject == member && found.At >= cut.From && !cut.Members.Contains(found.Author))
        where last > cut.From && facts.End - last > DialTimeout && refusals.All(found => found.At > last)
        from refusal in refusals
        select refusal;

    // A firewall that rejects connections does so from the start of the cut. The return of one member ends the cut,
    // while the others of its side can have ended.
    private static List<LogEvent> FindRefusals(LogFacts facts, LikelyCause cut)
    {
        if (cut.Kind != FaultKind.Partition
            || facts.Log.RaftTimeouts.Where(GoesOut).ToList() is not [.., var last] timeouts)
        {
            return [];
        }

        var unreached = timeouts.Select(found => found.Subject).ToHashSet();
        return
        [
            .. facts.Log.RaftRefusals.Where(found => GoesOut(found) && unreached.Contains(found.Subject))
                .Where(found => found.At > last.At - DialTimeout && facts.Log.Members[found.Subject].Last < found.At),
        ];

        bool GoesOut(LogEvent found) => found.At >= cut.From && found.Subject < facts.MemberCount
            && cut.Members.Contains(found.Author) && !cut.Members.Contains(found.Subject);
    }
}
