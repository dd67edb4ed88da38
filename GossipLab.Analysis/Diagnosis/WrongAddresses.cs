namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members that run, but that announce an address at which the others cannot reach them.</summary>
internal static class WrongAddresses
{
    private const string SetAddress = "Set the advertise address (-advertise, advertise_addr, "
        + "--cluster.advertise-address) to one that all members can reach.";

    private const string CheckAddress = "Check the announced address and port first: behind a container bridge or a "
        + $"NAT they must be those of the host. {SetAddress} If they are right, check the inbound firewall.";

    private const int MinAnswers = 3;

    // A new member is probed by somebody within a few intervals, and declared failed some intervals later.
    private const int ProbesToFail = 12;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the members with the same mistake.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var involved = facts.Problems.Select(found => found.Author).Union(facts.Accused())
            .Where(member => member < facts.MemberCount).Order().ToList();
        var answered = facts.Problems.Where(found => found.Kind == LogEventKind.OnlyTcpAnswered)
            .Select(found => found.Author).Intersect(involved).Order();
        return Loopback(facts, involved) ?? Warned(facts) ?? Shared(facts) ?? Unreachable(facts, involved)
            ?? Misdirected(facts) ?? Scattered(facts)
            ?? answered.Select(member => Changed(facts, member)).FirstOrDefault(found => found is not null);
    }

    /// <summary>Returns whether a member runs while others miss it from the moment of its join.</summary>
    public static bool IsNeverReached(LogFacts facts, int member)
    {
        if (facts.About(member).Any(found => found.Author != member
            && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent))
        {
            return false;
        }

        var about = facts.About(member).Where(found => found.Author != member).ToList();
        var missed = about.FindIndex(IsMissed);
        if (missed < 0)
        {
            return false;
        }

        var since = about[missed].At;
        var isOverTcp = facts.Log.Program.SendsOverTcp;
        var joins = facts.About(member)
            .Where(found => found.Kind == LogEventKind.Joined || (isOverTcp && found.Kind == LogEventKind.Started))
            .ToList();
        var isAtOnce = joins.Exists(found => found.At <= since
            && since - found.At <= ProbesToFail * facts.ProbeInterval);
        var returns = about.Where(found => found.Kind == LogEventKind.Joined && found.At > since).ToList();
        var own = facts.By(member, since - 2 * facts.ProbeInterval, TimeSpan.MaxValue)
            .TakeWhile(found => found.Kind != LogEventKind.Started || found.At <= since);
        var isRunning = facts.Log.Members[member].HasLog switch
        {
            false => Returns(about, missed) >= 2,
            true when isOverTcp => SendsInVain(own, about),
            true => own.Any(found => found.Kind == LogEventKind.OnlyTcpAnswered),
        };
        return isAtOnce && isRunning && 2 * returns.Count(found => IsReconnect(facts, found)) <= returns.Count;
    }

    /// <summary>Says what to check if only the connections of a failed member work; otherwise null.</summary>
    public static string? Advise(LogFacts facts, LogOutage outage)
    {
        var until = outage.IsOpen ? facts.End : outage.End;
        if (!ReachesOnlyOutward(facts, outage.Member, outage.From, until)
            || facts.Next(outage.Member, LogEventKind.Started, outage.From + Moment)?.At < until
            || facts.About(outage.Member, outage.From, until).FirstOf(found => found.IsAnnouncement) is not { } listing)
        {
            return null;
        }

        return $"It reached the others over TCP, but they did not reach it at {facts.AddressOf(listing)}. Check that "
            + "this is its address, and then its inbound firewall.";
    }

    /// <summary>Returns whether a join is the result of a connection to the member's address.</summary>
    public static bool IsReconnect(LogFacts facts, LogEvent join) =>
        facts.About(join.Subject, join.At - Moment, join.At + Moment).Take(64)
            .Any(found => found.Kind == LogEventKind.Reconnecting);

    /// <summary>Returns the address that a member announces, with its port if that is known.</summary>
    public static string AddressOf(LogFacts facts, int member) =>
        facts.Log.Members[member].Addresses.MaxBy(address => address.Length) ?? "";

    private static bool IsMissed(LogEvent found) => found.Kind == LogEventKind.Suspicion || found.IsFailure;

    // Its connections succeed, but the answers of several members do not arrive, and these get none either.
    private static bool SendsInVain(IEnumerable<LogEvent> own, List<LogEvent> about)
    {
        var events = own.ToList();
        return !events.Exists(found => found.IsConnectionError && !found.IsJoin)
            && events.Where(IsSuspicion).DistinctBy(found => found.Subject).Count() >= 2
            && about.Where(IsSuspicion).DistinctBy(found => found.Author).Count() >= 2;

        static bool IsSuspicion(LogEvent found) => found.Kind == LogEventKind.Suspicion;
    }

    // The number of times that one author lists the member again after its failure.
    private static int Returns(List<LogEvent> about, int missed) => about.Skip(missed)
        .Where(found => found.Kind == LogEventKind.Joined).CountBy(found => found.Author)
        .Select(one => one.Value).DefaultIfEmpty().Max();

    // All members of a test cluster on one machine announce a loopback address, and rightly so.
    private static Explanation? Loopback(LogFacts facts, List<int> involved)
    {
        var isSpread = facts.Log.Members.Any(member => member.Addresses.Any(address => !LogAddress.IsLocal(address)));
        int[] members =
        [
            .. involved.Where(member => facts.Log.Members[member].Addresses is [_, ..] addresses
                && addresses.All(address => LogAddress.IsLocal(address)) && isSpread),
        ];
        return members.Length == 0 ? null : Describe(facts, members,
            $"{Announce(facts, members)}, which leads every other machine to itself.", SetAddress);
    }

    private static Explanation? Warned(LogFacts facts) =>
        facts.Problems.Where(found => found.Kind == LogEventKind.Unroutable).Select(found => found.Author).Distinct()
            .Order().ToArray() is [_, ..] members
                ? Describe(facts, members, LeadsToItself(facts, members), SetAddress) : null;

    private static string LeadsToItself(LogFacts facts, int[] members) =>
        $"The address that {facts.NamesOf(members)} announce{(members.Length == 1 ? "s" : "")} leads every other "
            + $"machine to itself.";

    // Members on one machine can share an address if their ports differ. Then no ping reaches the wrong one.
    private static Explanation? Shared(LogFacts facts)
    {
        var hosts =
            facts.Log.Members.Select(member => member.Addresses.Select(LogAddress.Host).Distinct().Take(2).ToList()
            is [var only] ? only : null).ToList();
        var misdirected = facts.Problems.Where(found => found.Kind == LogEventKind.UnexpectedPing
                && hosts[found.Subject] is { } host && found.Address >= 0 && facts.AddressOf(found) == host
                && (hosts[found.Author] == host || facts.Log.Members[found.Author].Addresses.Count == 0))
            .DistinctBy(found => found.Subject).Where(found => IsRunningAfter(facts, found))
            .Where(found => !IsRenamed(found.Subject)).ToList();
        if (misdirected.Count == 0)
        {
            return null;
        }

        var shared = hosts[misdirected[0].Subject];
        int[] members = [.. Enumerable.Range(0, facts.MemberCount).Where(member => hosts[member] == shared)];
        return members.Length < 2 ? null : Describe(facts, members,
            $"{facts.NamesOf(members)} announce the same address, {shared}, so each gets its own pings.",
            "The address belongs to a NAT, a container bridge or the loopback interface. " + SetAddress);

        bool IsRenamed(int member) => facts.Log.Members[member].Addresses is [.., var address]
            && facts.MembersAtHostOf(address).Any(one => RenamedAgents.FindNewName(facts, one) is not null);
    }

    // After a restart under a new name, pings for the old one arrive too. But the old one writes and joins no more.
    private static bool IsRunningAfter(LogFacts facts, LogEvent ping) => facts.Log.Members[ping.Subject].HasLog
        ? facts.By(ping.Subject, ping.At + Moment, TimeSpan.MaxValue).FirstOrDefault() is
            { At.Ticks: > 0, Kind: not LogEventKind.Started }
        : facts.About(ping.Subject, ping.At - ProbesToFail * facts.ProbeInterval, TimeSpan.MaxValue)
            .Any(found => found.Kind == LogEventKind.Joined && !LogName.IsRandom(facts.NameOf(ping.Subject)));

    // An inbound firewall causes the same lines, so the address itself must stand out.
    private static Explanation? Unreachable(LogFacts facts, List<int> involved)
    {
        var unreached = involved.Where(member => IsNeverReached(facts, member) || IsOnlyOutbound(facts, member))
            .ToHashSet();
        if (unreached.Count == 0)
        {
            return null;
        }

        var others = Enumerable.Range(0, facts.MemberCount).Where(member => !unreached.Contains(member))
            .SelectMany(member => facts.Log.Members[member].Addresses).ToList();
        var networks = others.Select(LogAddress.NetworkOf).Distinct().ToList();
        var ports = facts.Log.Events.Where(found => found.Address >= 0 && !unreached.Contains(found.Subject))
            .Where(found => found.Kind != LogEventKind.SendRefused)
            .Select(found => LogAddress.Port(facts.AddressOf(found))).Where(port => port.Length > 0).ToHashSet();
        int[] members = [.. unreached.Where(member => IsOdd(AddressOf(facts, member))).Order()];
        return members.Length == 0 ? null : Describe(facts, members,
            $"{Announce(facts, members)}, where the others get no answer, neither over UDP nor over TCP.",
            CheckAddress);

        bool IsOdd(string address) => address.Length > 0 && (
            (!networks.Contains(LogAddress.NetworkOf(address))
                && (LogAddress.IsOfBridge(address) || (networks.Count == 1 && others.Count > 1)))
            || (!LogAddress.IsLocal(address) && LogAddress.Port(address) is { Length: > 0 } port
                && !ports.Contains(port) && !IsUsualPort(port) && ports.Count <= 1));
    }

    // The answers to its pings go to the address that it announces. Only its own connections still work.
    private static Explanation? Changed(LogFacts facts, int member)
    {
        if (facts.Problems.LastOf(found => found.Kind == LogEventKind.OnlyTcpAnswered && found.Author == member)
            is not { } answer || FindChangeOfHost(facts, member, answer.At) is not { } change)
        {
            return null;
        }

        var until = facts.Next(member, LogEventKind.Started, answer.At)?.At ?? facts.End;

        // After a crash, the others accept the new address only when they have forgotten the old one.
        var listedAt = facts.About(member, change.At, until).Where(found => found.Author != member)
            .FirstOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })?.At;
        var isMissedAtOnce = listedAt is { } at && facts.About(member, at, at + ProbesToFail * facts.ProbeInterval)
            .Any(found => found.Author != member && IsMissed(found));

        // After a quick restart they keep the old one, and reach it there. But a ping names where its answer is to go.
        var news = facts.About(member, change.At + ProbesToFail * facts.ProbeInterval / 2, until);
        var isAtOldAddress = listedAt is null && !news.Any(IsMissed)
            && facts.About(member, change.At, until).Any(found => found.Kind == LogEventKind.AddressConflict);

        // The logs end before the others can have missed it there.
        var isJustListed = answer.At > listedAt && facts.End - listedAt < ProbesToFail * facts.ProbeInterval / 2;
        if (!(isMissedAtOnce || isAtOldAddress || isJustListed) || !ReachesOnlyOutward(facts, member, change.At, until))
        {
            return null;
        }

        var result = (isAtOldAddress, isMissedAtOnce) switch
        {
            (true, _) => "the answers to its pings do not arrive. The others still list its old address",
            (_, true) => "the others get no answer, neither over UDP nor over TCP",
            _ => "the answers to its pings do not arrive",
        };
        var title = $"{facts.NameOf(member)} announces the new address {LogAddress.Host(facts.AddressOf(change))}, "
            + $"where {result}.";
        return Describe(facts, [member], title, CheckAddress, found => found.At <= until
            && found.At >= (found.Kind == LogEventKind.OnlyTcpAnswered ? change.At : listedAt ?? change.At));
    }

    private static bool ReachesOnlyOutward(LogFacts facts, int member, TimeSpan from, TimeSpan until) =>
        facts.By(member, from, until).Count(found => found.Kind == LogEventKind.OnlyTcpAnswered) >= MinAnswers
        && !facts.About(member, from, until).Any(found => found.Author != member
            && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent);

    // Returns the join with which a member has moved to the host that it announces at a time.
    private static LogEvent? FindChangeOfHost(LogFacts facts, int member, TimeSpan at)
    {
        var joins = facts.About(member, TimeSpan.MinValue, at)
            .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false, Address: >= 0 }).ToList();
        var lastElsewhere = joins.FindLastIndex(join => HostOf(join) != HostOf(joins[^1]));
        return lastElsewhere < 0 ? null : joins[lastElsewhere + 1];

        string HostOf(LogEvent join) => LogAddress.Host(facts.AddressOf(join));
    }

    private static bool IsUsualPort(string port) => port is "7946" or "8301" or "8302" or "4648" or "9094";

    // The log of the member alone: it reaches the others over TCP, but they suspect it, so TCP does not reach it.
    private static bool IsOnlyOutbound(LogFacts facts, int member) => facts.OnlyAuthor == member
        && facts.By(member).Any(found => found.Kind == LogEventKind.Refutation)
        && facts.By(member).Count(found => found.Kind == LogEventKind.OnlyTcpAnswered)
            > 2 * facts.By(member).Count(found => found.Kind == LogEventKind.Suspicion) + 1;

    // Without lines about joins: a member gets its own pings for several others.
    private static Explanation? Misdirected(LogFacts facts)
    {
        var pings = facts.Problems.Where(found => found.Kind == LogEventKind.UnexpectedPing && found.Address >= 0
            && LogAddress.IsLocal(facts.AddressOf(found))).ToList();
        var isUnspecified = pings.Exists(found => LogAddress.IsUnspecified(facts.AddressOf(found)));
        int[] members =
        [
            .. pings.Select(found => found.Subject).Distinct()
                .Where(member => facts.Log.Members[member].Addresses.Count == 0).Order(),
        ];
        var minMembers = isUnspecified ? 1 : 2;
        return members.Length < minMembers ? null : Describe(facts, members, LeadsToItself(facts, members), SetAddress);
    }

    // The pings for a running member arrive at several others at the same time. An old address has only one new owner.
    private static Explanation? Scattered(LogFacts facts)
    {
        int[] members =
        [
            .. from ping in facts.Problems
               where ping.Kind == LogEventKind.UnexpectedPing && facts.Log.Members[ping.Subject].HasLog
               group ping by ping.Subject into pings
               let first = pings.First()
               where IsRunningAfter(facts, first) && pings.Any(other => other.Author != first.Author
                   && other.At - first.At <= ProbesToFail * facts.ProbeInterval)
               orderby pings.Key
               select pings.Key,
        ];
        return members.Length == 0 ? null : Describe(facts, members, LeadsToItself(facts, members), SetAddress);
    }

    private static string Announce(LogFacts facts, int[] members) =>
        $"{facts.NamesOf(members)} announce{(members.Length == 1 ? "s" : "")} "
        + LogFacts.List([.. members.Select(member => AddressOf(facts, member)).Distinct()]);

    private static Explanation Describe(
        LogFacts facts, int[] members, string title, string advice, Func<LogEvent, bool>? isInTime = null)
    {
        var named = members.ToHashSet();
        var lines = isInTime is null ? facts.Events : [.. facts.Events.Where(isInTime)];
        LogEvidence[] evidence =
        [
            facts.Cite("The lines about joins have the announced address.", lines,
                found => found.IsAnnouncement && named.Contains(found.Subject)),
            facts.Cite("The program warns of it.", lines,
                found => found.Kind == LogEventKind.Unroutable && named.Contains(found.Author)),
            facts.Cite("Pings arrive at the wrong member.", lines,
                found => found.Kind == LogEventKind.UnexpectedPing && named.Contains(found.Subject)),
            facts.Cite("Others get no answer.", lines, found => IsMissed(found) && named.Contains(found.Subject)),
            facts.Cite("The process runs: it reaches others over TCP, or refutes their suspicions.", lines, found =>
                found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.Refutation && named.Contains(found.Author)),
        ];
        return new Explanation(new LikelyCause(FaultKind.WrongAddress, members)
        {
            Title = title,
            Advice = advice,
            For = [.. evidence.Where(one => one.Lines.Count > 0)],
        }, found => (named.Contains(found.Subject) || named.Contains(found.Author)) && isInTime?.Invoke(found) != false)
        {
            Recurrence = new(Recovery.NewAddress,
                $"{facts.NamesOf(members)} announced an address at which the others got no answer."),
        };
    }
}
