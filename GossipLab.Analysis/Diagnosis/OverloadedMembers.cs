namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members that answer late again and again, and that accuse other members.</summary>
internal static class OverloadedMembers
{
    private const int MinSuspicions = 3;
    private const int MinSilent = 2;
    private const int MinSilentWithoutLog = 6; // One or two freezes cause fewer.
    private const int MinReturns = 3;
    private const double Most = 0.6;
    private static readonly TimeSpan UntilVerdict = TimeSpan.FromSeconds(8);

    /// <summary>Returns the fewest members that explain most of the problems; at most a quarter of all.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var (made, received, silent) = Count(facts);

        // A slow member comes and goes. One that failed only once was frozen, or a proxy accepts in its place.
        var unsteady = facts.Outages.Where(outage => outage is { Next: null, IsListening: true })
            .GroupBy(outage => outage.Member).Where(own => !HasFailedOnce(facts, [.. own]))
            .Select(own => own.Key).ToHashSet();

        // The machine accepts a connection, but the process does not answer. If packets were lost, connections would
        // fail, too.
        int[] slow =
        [
            .. Enumerable.Range(0, facts.MemberCount).Where(member => member != facts.OnlyAuthor
                    && silent[member] >= MinSilent && silent[member] >= Most * received[member]
                    && (silent[member] >= MinSilentWithoutLog || IsHeard(facts, member))
                    && unsteady.Contains(member))
                .OrderByDescending(member => made[member] + received[member]).Take(Math.Max(1, facts.Size / 4)),
        ];
        var added = CountAddedProblems(facts, slow);
        var suspicions = 0;
        var problems = 0;
        foreach (var (rank, member) in slow.Index())
        {
            suspicions += made[member] + received[member];
            problems += added[rank];
            if (suspicions >= MinSuspicions && IsMost(facts, rank + 1, problems))
            {
                return Describe(facts, [.. slow.Take(rank + 1).Order()]);
            }
        }

        return IsOnlyAuthorLate(facts) ? Describe(facts, [facts.OnlyAuthor]) : null;
    }

    /// <summary>Returns an overload without the lasting failure that follows it, if that has another cause.</summary>
    /// <remarks>The machine of a slow process accepts connections, and the process goes on to write.</remarks>
    public static LikelyCause WithoutEnd(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.OverloadedMember, Members: [var member] }
            || cause.Outages.LastOrDefault(one => one.Member == member && !one.First.IsSecondPool)
                is not { IsOpen: true, IsListening: false } end
            || facts.Log.Members[member].Last > end.From
            || cause.Problems.Where(found => found.At < end.From).ToList() is not [.., var last] before)
        {
            return cause;
        }

        return cause with { To = last.At, Problems = before, Outages = [.. cause.Outages.Except([end])] };
    }

    // Without its log, only its accusations or many returns show that a member ran between the missed probes.
    private static bool IsHeard(LogFacts facts, int member) => facts.Log.Members[member].HasLog
        || facts.About(member).Any(found => found.Kind == LogEventKind.Refutation)
        || facts.OutagesOf(member).Count(outage => outage.ReturnedAt is not null) >= MinReturns;

    // A frozen member that wakes up only to shut down fails twice. Without its log, nothing shows that shutdown.
    // One that has written nothing since it was first missed has not come back.
    private static bool HasFailedOnce(LogFacts facts, List<LogOutage> outages) => outages switch
    {
        [var only] => only.IsFailed || ShowsNoLife(facts, only),
        [var first, ..] when facts.Log.Members[first.Member].Last < first.From => true,
        [var first, ..] when facts.Log.Members[first.Member].HasLog
            && outages.TrueForAll(outage => outage.IsFailed && ShowsNoLife(facts, outage)) => true,
        [{ IsFailed: true } first, { ReturnedAt: null }] => !facts.Log.Members[first.Member].HasLog,
        [.., { IsOpen: true }] => outages.TrueForAll(outage => outage.ReturnedAt is null),
        _ => false,
    };

    // A slow member writes while it is suspected. If its log is missing, several members suspect it, and no
    // verdict follows.
    private static bool ShowsNoLife(LogFacts facts, LogOutage outage) => facts.Log.Members[outage.Member].HasFile
        ? !facts.By(outage.Member, outage.From, outage.To).Any()
        : (facts.OnlyAuthor < 0 && outage.Accusers.Count == 1) || facts.End - outage.From < UntilVerdict;

    // In a single log, accusations in both directions could also come from a bad connection. A late write cannot.
    private static bool IsOnlyAuthorLate(LogFacts facts) => facts.OnlyAuthor >= 0
        && facts.Events.Any(found => found.Kind == LogEventKind.LateWrite)
        && facts.Events.Count(found => found.Kind == LogEventKind.Refutation) >= MinSuspicions
        && facts.Problems.Where(found => found.Kind == LogEventKind.Suspicion)
            .DistinctBy(found => found.Subject).Count() >= MinSuspicions;

    private static (int[] Made, int[] Received, int[] Silent) Count(LogFacts facts)
    {
        var made = new int[facts.Log.Members.Count];
        var received = new int[facts.Log.Members.Count];
        var silent = new int[facts.Log.Members.Count];
        foreach (var found in facts.Problems.Where(found => found.Kind == LogEventKind.Suspicion))
        {
            made[found.Author]++;
            received[found.Subject]++;
        }

        foreach (var found in facts.Events.Where(found => found.Kind == LogEventKind.ConnectionSilent))
        {
            silent[found.Subject]++;
        }

        return (made, received, silent);
    }

    // Returns for each member the number of problems that concern it, but none of the members before it.
    private static int[] CountAddedProblems(LogFacts facts, int[] members)
    {
        var ranks = members.Index().ToDictionary(member => member.Item, member => member.Index);
        var added = new int[members.Length + 1];
        foreach (var found in facts.Problems)
        {
            added[Math.Min(ranks.GetValueOrDefault(found.Author, members.Length),
                ranks.GetValueOrDefault(found.Subject, members.Length))]++;
        }

        return added;
    }

    // Clearly more problems concern the members than if these were spread evenly over all pairs.
    private static bool IsMost(LogFacts facts, int memberCount, int problemCount)
    {
        var share = (double)problemCount / facts.Problems.Count;
        var others = (double)(facts.MemberCount - memberCount) / facts.MemberCount;
        var byChance = 1 - others * others;
        return share >= byChance + Most * (1 - byChance);
    }

    // A connection that cannot be made while nobody is accused belongs to a fault of the network.
    private static bool IsLoneTimeout(LogFacts facts, LogEvent found, int[] members) =>
        found.Kind == LogEventKind.ConnectionTimeout
        && !facts.Within(found.At - 2 * UntilVerdict, found.At + UntilVerdict).Any(other =>
            other.Kind is LogEventKind.Suspicion or LogEventKind.Refutation && Concerns(other, members));

    private static bool Concerns(LogEvent found, int[] members) =>
        members.Contains(found.Subject) || members.Contains(found.Author);

    private static Explanation Describe(LogFacts facts, int[] members)
    {
        var names = facts.NamesOf(members);
        var isOne = members.Length == 1;
        var was = isOne ? "was" : "were";
        var asAccuser = Observe(facts, times => $"As accuser: {names} suspected others {times}.",
            found => FindAccusation(facts, found) is var (by, of) && members.Contains(by) && !members.Contains(of)
                && !IsSharedAccusation(facts, found, of, members));
        var asAccused = Observe(facts, times => $"As accused: {names} {was} suspected {times}.",
            found => FindAccusation(facts, found) is var (by, of) && members.Contains(of) && by != of);
        int[] missing = [.. members.Where(member => !facts.Log.Members[member].HasLog)];

        // A process that stands still for seconds at a time also answers late, but it accuses nobody.
        var mayFreeze = asAccuser is [];
        var state = mayFreeze ? "overloaded, or frozen at times" : "overloaded";
        var (subject, s) = isOne ? ($"{names} is {state}: it", "s") : ($"{names} are {state}: they", "");
        var cause = new LikelyCause(FaultKind.OverloadedMember, members)
        {
            Title = (asAccuser, asAccused) switch
            {
                ([], _) => $"{subject} answer{s} too late and {(isOne ? "is" : "are")} accused by other members.",
                (_, []) => $"{subject} read{s} answers too late and accuse{s} other members.",
                _ => $"{subject} answer{s} too late, and also accuse{s} other members.",
            },
            Advice = $"Look at the CPU of {names} and at its limits (cgroup quota, throttled time, steal time of the "
                + "virtual machine). Give it more CPU or less work; longer timeouts only hide it. Also look for "
                + "pauses of its machine, and for swapping.",
            Rivals = facts.Events.Any(found => found.Kind == LogEventKind.LateWrite
                && members.Contains(found.Author))
                ? [FaultKind.FrozenProcess] : [FaultKind.PacketLoss, FaultKind.FrozenProcess],
            For = [.. asAccused, .. asAccuser, .. SignsOfDelay(facts, members)],
            Against = missing switch
            {
                _ when members.Contains(facts.OnlyAuthor) =>
                    [new LogEvidence($"Only the log of {names} was read. Other members may have problems, too.", [])],
                [] => [],
                _ => [new LogEvidence($"The log of {facts.NamesOf(missing)} is missing: it may have accusations.", [])],
            },
        };
        return new Explanation(cause, found => Concerns(found, members) && !IsLoneTimeout(facts, found, members))
        {
            Recurrence = new(Recovery.Silence, $"{names} {was} {state}, and handled probes too late."),
        };
    }

    // If others miss the same member then, that has a fault of its own.
    private static bool IsSharedAccusation(LogFacts facts, LogEvent accusation, int accused, int[] members) => facts
        .About(accused, accusation.At - UntilVerdict, accusation.At + UntilVerdict)
        .Any(found => found.Kind == LogEventKind.Suspicion && !members.Contains(found.Author));

    // If the log of the accuser is missing, the refutation of the accused one tells.
    private static (int Accuser, int Accused)? FindAccusation(LogFacts facts, LogEvent found) => found.Kind switch
    {
        LogEventKind.Suspicion => (found.Author, found.Subject),
        LogEventKind.Refutation when !facts.Log.Members[found.Subject].HasLog => (found.Subject, found.Author),
        _ => null,
    };

    private static LogEvidence[] SignsOfDelay(LogFacts facts, int[] members) =>
    [
        .. Observe(facts, times => $"{times} the machine accepted a connection, but the process did not answer in "
                + "time.",
            found => found.Kind == LogEventKind.ConnectionSilent && members.Contains(found.Subject)),
        .. Observe(facts, times => $"{times} the process had a connection, but was too late to write its ping.",
            found => found.Kind == LogEventKind.LateWrite && members.Contains(found.Author)),
        .. Observe(facts, times => $"{times} the process refuted a suspicion: it was running.",
            found => found.Kind == LogEventKind.Refutation && members.Contains(found.Author)),
    ];

    private static LogEvidence[] Observe(LogFacts facts, Func<string, string> text, Func<LogEvent, bool> which)
    {
        return facts.Events.Count(IsSign) is > 0 and var count
            ? [facts.Cite(text(LogFacts.Count(count, "time")), IsSign)] : [];

        bool IsSign(LogEvent found) => which(found) && !IsOfShutdown(facts, found);
    }

    // A member that has just been shut down is missed whatever its load, and refutes that when it starts.
    private static bool IsOfShutdown(LogFacts facts, LogEvent found)
    {
        var member = found.Kind == LogEventKind.Refutation ? found.Author : found.Subject;
        return facts.Next(member, LogEventKind.Stopped, found.At - 2 * UntilVerdict)?.At <= found.At;
    }
}
