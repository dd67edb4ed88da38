namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members with an address that changed, a rejected identity, or errors of their own.</summary>
internal static class MemberCauses
{
    private const int MinRefusals = 2;
    private const int MinEmptyConnections = 3;
    private static readonly TimeSpan Skew = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(30);

    /// <summary>Finds a member that returned at a new address under its old name.</summary>
    public static Explanation? NameConflict(LogFacts facts)
    {
        var conflicts = facts.Problems.Where(found => found.Kind == LogEventKind.AddressConflict).ToList();
        if (conflicts.Count == 0)
        {
            return null;
        }

        var member = conflicts.CountBy(found => found.Subject).MaxBy(one => one.Value).Key;
        var name = facts.NameOf(member);
        conflicts = FirstOccurrence.UntilAccepted(facts, conflicts.FindAll(found => found.Subject == member));
        var exclusion = Exclusion.Of(facts, member, conflicts);
        LogEvent[] lines = [.. conflicts];

        // The old address fails within moments. Whom the member itself misses has nothing to do with its name.
        bool IsNear(LogEvent found) => found.Subject == member && exclusion.Contains(found)
            && EventIndex.Within(lines, found.At - 2 * Aftermath, found.At + Aftermath).Any();

        // The end of the process that had the old address is an incident of its own, if that was declared failed.
        var start = facts.Restarts.Where(one => one.Author == member && one.At <= lines[0].At + Skew)
            .Where(one => facts.Outages.Any(outage => outage.Member == member && outage.FirstFailure?.At < one.At
                && (outage.IsOpen || outage.End >= one.At)))
            .Select(one => (TimeSpan?)one.At).LastOrDefault();
        bool Explains(LogEvent found) =>
            IsNear(found) && (found.Kind == LogEventKind.AddressConflict || !(found.At <= start));

        var crash = facts.Problems.FirstOf(found => found.Kind == LogEventKind.Started && Explains(found));
        var move = facts.MemberMoves.GetValueOrDefault(member);
        var isMove = move is not null && (move.Start.At - lines[0].At).Duration() <= Aftermath;
        var opening = isMove ? "A" : "If it returned, a";
        var restart = crash is not { } after || facts.Starts.MayHideShutdown(after) ? ""
            : $" {opening} crash or a kill came first: no shutdown precedes its start at {facts.TimeOf(after.At)}.";
        var (title, pastTitle) = DescribeConflict(facts, name, isMove ? move : null);
        var isListed = facts.Outages.Any(one => one is { IsOpen: true, FirstFailure: { } first } && IsNear(first));
        return new Explanation(new LikelyCause(FaultKind.NameConflict, [member])
        {
            IsStated = true,
            Period = isListed || exclusion.AcceptedAt is not null
                ? new IncidentPeriod(exclusion.From, exclusion.AcceptedAt) : default,
            Title = title + restart,
            Advice = "After a crash or a shutdown without a leave, the others accept a new address after 30 s at the "
                + "earliest (LAN default). An agent that writes \"minority in name conflict resolution\" has quit the "
                + $"gossip, and returns only if you restart it after that time. Let {name} leave before a planned "
                + "move, and check that the others can reach its new address."
                + (isMove ? "" : " If two members have the name, give each its own."),
            For =
            [
                facts.Cite($"{LogFacts.Count(conflicts.Count, "message")} about a conflicting address.",
                    found => found.Kind == LogEventKind.AddressConflict && found.Subject == member
                        && found.At >= exclusion.From),
            ],
        }, Explains)
        {
            Recurrence = new(Recovery.Join, pastTitle + restart),
        };
    }

    private static (string Present, string Past) DescribeConflict(LogFacts facts, string name, MemberMove? move)
    {
        if (move is null)
        {
            return ($"Two addresses claim the name {name}: it returned at a new address, or the name is used twice.",
                $"Two addresses claimed the name {name}: it returned at a new address, or the name was used twice.");
        }

        var start = $"{name} started at the new address {move.NewHost} at {facts.TimeOf(move.Start.At)}";
        return ($"{start}. Others refuse it while they remember {move.OldHost}.",
            $"{start}. Others refused it while they remembered {move.OldHost}.");
    }

    /// <summary>Finds a member that the others refuse, because of its id or its data center.</summary>
    public static Explanation? Rejected(LogFacts facts)
    {
        var all = facts.Problems.Where(found => found.Kind is LogEventKind.SameId or LogEventKind.OtherDatacenter)
            .ToList();
        if (all is not [{ Kind: var kind }, ..])
        {
            return null;
        }

        var lines = FirstOccurrence.UntilAccepted(facts, all.FindAll(found => found.Kind == kind));
        var member = FindNewcomer(facts, lines);
        var concerning = lines.FindAll(found => found.Concerns(member));
        var own = concerning.FindAll(found => !SharedIds.IsOfBystander(facts, found));
        if (own.Count == 0)
        {
            return SharedIds.ExplainBystander(facts, member, concerning);
        }

        var changed = FindChanged(facts, member, all).Append(member);
        int[] others = [.. own.SelectMany(one => new[] { one.Author, one.Subject }).Except(changed).Order()];
        int[] named = [.. own.Where(found => found.Author == member).Select(found => found.Subject).Distinct().Order()];
        var clone = facts.By(member).LastOf(found => found.Kind == kind && found.Subject != member)?.Subject;
        string Reason(string has, string runs, string @is) => (kind, named) switch
        {
            (LogEventKind.SameId, []) => $"it {has} the node id of another member",
            (LogEventKind.SameId, [var only]) when only == member && clone is { } other =>
                $"its name {@is} still listed with the same node id as {facts.NameOf(other)}",
            (LogEventKind.SameId, [var only]) when only == member =>
                $"it {runs} under a new name, with the node id of the old one",
            (LogEventKind.SameId, _) => $"it {has} the node id of {facts.NamesOf([.. named.Except([member])])}",
            _ when others.Length == 0 => $"it {@is} of another data center",
            _ => $"it {@is} of another data center than {facts.NamesOf(others)}",
        };
        var exclusion = Exclusion.Of(facts, member, concerning);
        var former = kind == LogEventKind.SameId ? FindFormerName(facts, member, named, own[0].At) : null;
        var who = former is { } old
            ? $"The agent at the address of {facts.NameOf(old)}, which started as {facts.NameOf(member)},"
            : facts.NameOf(member);
        var remarks = Outsiders.DescribeDoubt(facts, member, own)
            + (former is null ? exclusion.DescribeCrash(facts) : "");
        var admission = kind == LogEventKind.SameId && former is null
            ? SharedIds.DescribeAdmission(facts, exclusion, others, own[^1]) : "";
        var byWhom = admission.Length > 0 ? $" by {facts.NamesOf(others)}" : "";

        // An agent that is accepted under the name of another leaves its own one failed.
        var hasOtherName = facts.Log.Members[member].Namesake is not null
            && facts.Next(member, LogEventKind.AddressConflict, own[^1].At) is not null;
        return new Explanation(new LikelyCause(FaultKind.Rejected, [member])
        {
            Title = $"{who} is rejected{byWhom}: {Reason("has", "runs", "is")}.{admission}{remarks}",
            Advice = kind switch
            {
                _ when former is not null => "If its new name is a mistake, start it under the old one. Otherwise "
                    + "delete the file node-id in its data folder. Another agent with the new name needs no change.",
                LogEventKind.SameId => SharedIds.Advise(facts, exclusion),
                _ => "Give it the data center of the cluster, or the contacts of its own data center.",
            },
            IsStated = true,
            Period = hasOtherName && exclusion.AcceptedAt is not null
                ? new IncidentPeriod(exclusion.From, exclusion.AcceptedAt) { MayEndEarlier = true } : default,
            For = [facts.Cite($"{LogFacts.Count(own.Count, "line")} with this reason.", own.ToHashSet().Contains)],
        }, found => exclusion.Contains(found) || (SharedIds.IsOfThirdParty(found) && others.Contains(found.Subject)
            && found.At >= own[0].At && found.At <= own[^1].At))
        {
            Recurrence = new(Recovery.Join, $"{who} was rejected{byWhom}: {Reason("had", "ran", "was")}.{remarks}"),
        };
    }

    // A member that has changed its data center rejects its own old entry, and those of others that have changed it.
    private static IEnumerable<int> FindChanged(LogFacts facts, int member, List<LogEvent> all)
    {
        var lines = all.FindAll(one => one.Kind == LogEventKind.OtherDatacenter);
        var first = lines.FirstOf(one => one.Concerns(member))?.At;
        var ofOthers = lines.FindAll(one => !one.Concerns(member) && !one.IsJoin && one.At <= first + Skew);
        return ofOthers.Select(one => one.Subject).Distinct()
            .Where(other => Outsiders.IsNewcomer(facts, other, ofOthers))
            .Concat(lines.Where(one => one.Author == one.Subject).Select(one => one.Author));
    }

    // It is the one whose join fails, or that rejects others since its start. Without its log, the others name it.
    private static int FindNewcomer(LogFacts facts, List<LogEvent> lines)
    {
        var joins = lines.Where(found => found.IsJoin).DistinctBy(found => found.Author);
        if (joins.FirstOf(found => !Outsiders.IsAccepted(facts, found.Author, lines)) is { } join)
        {
            return join.Author;
        }

        var outsider = Outsiders.Find(facts, lines);
        var ofPairs = lines.FindAll(found => !SharedIds.IsOfThirdParty(found));
        if (Outsiders.IsNewcomer(facts, outsider, ofPairs) && !Outsiders.IsAccepted(facts, outsider, lines))
        {
            return outsider;
        }

        // An agent that has a new name reports the conflict with its old one.
        var named = lines.CountBy(found => found.Subject).MaxBy(one => one.Value).Key;
        var newName = RenamedAgents.FindNewName(facts, named)?.Subject;
        return lines.FirstOf(found => found.Author == newName)?.Author ?? named;
    }

    // A process with the id and the address of a member that has ended is that member under a new name.
    private static int? FindFormerName(LogFacts facts, int member, int[] holders, TimeSpan at)
    {
        var ended = holders.Where(holder => holder != member && !(facts.Log.Members[holder].Last > at)
            && (facts.OutagesOf(holder).Any() || facts.HasLeft(holder)));
        return ended.Where(holder => HostsOf(holder).Intersect(HostsOf(member)).Any()).Cast<int?>().FirstOrDefault();

        IEnumerable<string> HostsOf(int one) => facts.Log.Members[one].Addresses.Select(LogAddress.Host);
    }

    /// <summary>Finds an instance that stays in the ring. For a moment that is normal during a restart.</summary>
    public static Explanation? LeftInRing(LogFacts facts)
    {
        var lines = facts.Problems.Where(found => found.Kind == LogEventKind.UnhealthyInRing)
            .GroupBy(found => found.Subject).FirstOrDefault(own => own.Last().At - own.First().At >= 2 * Aftermath);
        return lines is null ? null : new Explanation(new LikelyCause(FaultKind.LeftInRing, [lines.Key])
        {
            Title = $"{facts.NameOf(lines.Key)} is unhealthy in the ring: it is still listed, but no longer reports.",
            Advice = "If the instance is gone, forget it on the page /ring, or set autoforget_unhealthy. Gossip does "
                + "not remove it from the ring. If it runs, check that it is in the same gossip cluster.",
            IsStated = true,
            For = [facts.Cite($"{LogFacts.Count(lines.Count(), "line")} say so.", lines.ToHashSet().Contains)],
        }, lines.ToHashSet().Contains)
        {
            Recurrence = new(Recovery.Silence,
                $"{facts.NameOf(lines.Key)} was unhealthy in the ring: it was still listed, but no longer reported."),
        };
    }

    /// <summary>Finds a member that has no peers and looks for none, so that its updates pile up.</summary>
    public static Explanation? SingleInstance(LogFacts facts)
    {
        var events = facts.Log.Events;
        if (facts.OnlyAuthor < 0 || !facts.Problems.All(IsDropped) || events.Any(FailedJoins.IsCompany)
            || events.Any(found => found.IsJoin) || !events.Any(IsAlone))
        {
            return null;
        }

        return new Explanation(new LikelyCause(FaultKind.SingleInstance, [facts.OnlyAuthor])
        {
            Title = "This is a single instance without peers, so nobody takes its gossip messages. That is harmless.",
            Advice = "If it should have no peers, turn its cluster off.",
            IsStated = true,
            For =
            [
                facts.Cite("It lists only itself, and reports no failed join.", events, IsAlone),
                facts.Cite("It drops the messages that wait.", IsDropped),
            ],
        }, IsDropped)
        {
            Recurrence = new(Recovery.Silence,
                "This was a single instance without peers, so nobody took its gossip messages. That is harmless."),
        };

        static bool IsDropped(LogEvent found) => found.Kind == LogEventKind.BroadcastsDropped;

        static bool IsAlone(LogEvent found) => found is { Kind: LogEventKind.Counted, Number: 1 };
    }

    /// <summary>Finds members whose operating system refuses to send.</summary>
    public static Explanation? SendRefused(LogFacts facts)
    {
        var all = facts.Problems.FindAll(found => found.Kind == LogEventKind.SendRefused);
        var refusals = FirstOccurrence.UntilPause(all);
        if (refusals.Count < MinRefusals)
        {
            return null;
        }

        // A member sends at least once per probe interval, so what comes long before has another cause.
        var lead = 2 * facts.ProbeInterval;
        var times = refusals.GroupBy(found => found.Author)
            .ToDictionary(own => own.Key, own => (From: own.First().At - lead, To: own.Last().At + Aftermath));
        int[] members = [.. times.Keys.Order()];
        var next = all.Skip(refusals.Count).FirstOrNull()?.At;
        var targets = SendErrors.DescribeTargets(facts, refusals);
        var later = facts.Outages.Where(IsLaterFault).ToLookup(outage => outage.Member);
        return new Explanation(new LikelyCause(FaultKind.SendRefused, members)
        {
            Title = $"The operating system of {facts.NamesOf(members)} refuses to send packets.{targets}",
            Advice = SendErrors.Advise(facts, refusals),
            For =
            [
                facts.Cite($"{LogFacts.Count(refusals.Count, "packet")} did not leave the machine.",
                    found => found.Kind == LogEventKind.SendRefused && found.At >= refusals[0].At),
            ],
        }, found => (IsDuring(found.Author, found.At) || IsDuring(found.Subject, found.At)) && !(found.At >= next)
            && !later[found.Subject].Concat(later[found.Author])
                .Any(outage => found.At >= outage.From - lead && found.Author != found.Subject))
        {
            Recurrence = new(Recovery.ReturnOrSilence,
                $"The operating system of {facts.NamesOf(members)} refused to send packets.{targets}"),
        };

        bool IsDuring(int member, TimeSpan at) => times.TryGetValue(member, out var time) && at >= time.From
            && at <= time.To;

        // It begins after the last refusal, others see it too, and it does not continue an outage of that time.
        bool IsLaterFault(LogOutage outage) => outage.From > refusals[^1].At + lead
            && (outage.IsOpen || outage.End - outage.From > Aftermath / 3)
            && outage.Accusers.Except(members).Any() && (!members.Contains(outage.Member)
                || facts.OutagesOf(outage.Member).Any(earlier => earlier.IsFailed && earlier.ReturnedAt < outage.From));
    }

    /// <summary>Finds members whose queue of joins and leaves overflows.</summary>
    public static Explanation? IntentQueue(LogFacts facts)
    {
        int[] members = [.. facts.Problems.Where(IsDropped).Select(found => found.Author).Distinct().Order()];
        return members.Length == 0 ? null : new Explanation(new LikelyCause(FaultKind.IntentQueueFull, members)
        {
            Title = $"Serf's queue of joins and leaves overflows on {facts.NamesOf(members)}.",
            Advice = "Look for members that join and leave in a loop, for mass removals, and for old leaves that "
                + "circulate (\"messageLeaveType\" at level DEBUG). Before Serf 0.9.3, as in Consul 1.7.3, two leaves "
                + "of one member can do so forever (Serf's pull request 606): upgrade. Members that miss a leave list "
                + "it as a failure.",
            For = [facts.Cite("The queue is above its limit, and messages are dropped.", IsDropped)],
        }, IsDropped)
        {
            Recurrence = new(Recovery.Silence,
                $"Serf's queue of joins and leaves overflowed on {facts.NamesOf(members)}."),
        };

        static bool IsDropped(LogEvent found) => found.Kind == LogEventKind.IntentsDropped;
    }

    /// <summary>Finds health checks and scanners. It is for logs without problems.</summary>
    public static LikelyCause? StrayTraffic(LogFacts facts)
    {
        var strays = facts.Log.Events.Where(IsStray).ToList();
        var isHttp = strays.Exists(found => found.Kind == LogEventKind.HttpRequest);
        if ((!isHttp && strays.Count < MinEmptyConnections) || LogHealth.HasWarnings(facts.Log))
        {
            return null;
        }

        int[] senders = [.. strays.Select(found => found.Subject).Distinct().Order()];
        var what = isHttp ? "sends HTTP to a port of the cluster" : "opens and closes connections to the gossip port";
        return new LikelyCause(FaultKind.StrayTraffic, senders)
        {
            Title = $"A health check or scanner at {facts.NamesOf(senders)} {what}. That is harmless.",
            Advice = "To end the messages, point the check at the HTTP port of the program, or exclude the gossip port "
                + "from scraping and scanning.",
            From = strays[0].At,
            To = strays[^1].At,
            Period = new IncidentPeriod(strays[0].At, strays[^1].At),
            Share = 1,
            For =
            [
                facts.Cite($"{LogFacts.Count(strays.Count, "connection")} had no message of the protocol"
                    + (isHttp ? "; byte 71 is the G of GET." : "."), IsStray),
            ],
        };

        static bool IsStray(LogEvent found) => found.Kind is LogEventKind.HttpRequest or LogEventKind.EmptyConnection;
    }
}
