using static GossipLab.Analysis.Diagnosis.RefusedConnections;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: whatever the last lines about it speak against is named in the state at the end.
/// A cause can add a reservation to a verdict, a suspicion or a refused connection, but cannot take it back.
/// </summary>
internal static class LastEvidence
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // With a majority, a suspicion that lasts becomes a verdict within this time.
    private static readonly TimeSpan MaxSuspicion = TimeSpan.FromSeconds(60);

    /// <summary>Returns the other members that a member which takes part still lists as failed.</summary>
    /// <remarks>That tells more than the silence of a log, so silent members count among the others.</remarks>
    public static List<AbsentMember> FindListed(LogFacts facts, List<AbsentMember> absent)
    {
        var named = absent.Select(one => one.Member).ToHashSet();
        return
        [
            .. FindVerdicts(facts, [.. absent.Where(one => one.Kind != Absence.Silent).Select(one => one.Member)])
                .Where(outage => outage.Listers.Except(named).Any(lister => !HasTakenBack(facts, lister, outage)))
                .DistinctBy(outage => outage.Member)
                .Select(outage => new AbsentMember(
                    outage.Member, Absence.ListedAsFailed, Onsets.OfAbsence(facts, outage))),
        ];
    }

    /// <summary>Returns the other members that one which takes part has just suspected.</summary>
    /// <remarks>They have no log, or a side that is cut off lists them as failed, which hides the suspicion.</remarks>
    public static List<AbsentMember> FindSuspected(LogFacts facts, List<AbsentMember> absent)
    {
        var named = absent.Select(one => one.Member).ToHashSet();
        return
        [
            .. facts.AllOutages.Where(outage => outage is { IsFailed: false, ReturnedAt: null })
                .Where(outage => !outage.First.IsSecondPool && !named.Contains(outage.Member))
                .Where(outage => !outage.Accusers.All(named.Contains) && SilentMembers.MayBeSuspected(facts, outage))
                .Where(outage => !facts.Log.Members[outage.Member].HasFile
                    || facts.OutagesOf(outage.Member).Any(other => other.IsOpen))
                .DistinctBy(outage => outage.Member)
                .Select(outage => new AbsentMember(outage.Member, Absence.Suspected, Onsets.OfAbsence(facts, outage))),
        ];
    }

    /// <summary>Returns parts of a sentence for the addresses that refuse, and the suspicions that may last.</summary>
    public static IEnumerable<string> DescribeUnnamed(LogFacts facts, List<AbsentMember> absent)
    {
        var refusals = FindRefusals(facts, absent).OrderBy(one => one.Address, StringComparer.Ordinal).ToList();

        // An address is not told as a further node while the nodes that are named can have all such addresses.
        var stopped = absent
            .FindAll(one => one is { AsOf: null, Kind: Absence.Down or Absence.Left or Absence.Silent });
        var shared = refusals.FindAll(refusal => stopped.Exists(one => CanHave(facts, one, refusal, absent)));
        if (shared.Count > stopped.Count(one => shared.Exists(refusal => CanHave(facts, one, refusal, absent))))
        {
            shared.Clear();
        }

        var groups = refusals.GroupBy(one => (IsShared: shared.Contains(one), Lasts: Lasts(facts, one)));
        foreach (var same in groups)
        {
            yield return same.Key.IsShared
                ? DescribeAddresses(facts, [.. same]) : DescribePrimaries(facts, [.. same], absent);
        }

        if (DescribeSuspicions(facts, absent, isOld: false) is { } suspicions)
        {
            yield return suspicions;
        }
    }

    /// <summary>Says whose addresses those that refuse can be, and which older suspicions may last.</summary>
    public static IEnumerable<string> DescribeUnnamedDetails(LogFacts facts, List<AbsentMember> absent)
    {
        var refusals = FindRefusals(facts, absent)
            .Where(refusal => absent.Exists(one => CanHave(facts, one, refusal, absent))).ToList();
        if (refusals.Count > 0)
        {
            var named = absent.FindAll(one => refusals.Exists(refusal => CanHave(facts, one, refusal, absent)));
            var owners = named.ConvertAll(one => facts.NameOf(one.Member));

            // Nodes that are only silent are no likelier than any other primary that has written nothing since.
            if (named.TrueForAll(one => one.Kind == Absence.Silent))
            {
                owners.AddRange(FindRefusing(facts).Distinct().Except(absent.Select(one => one.Member))
                    .Where(author => ReplicaCauses.IsPrimary(facts, author)).Select(facts.NameOf));
            }

            var addresses = refusals.Select(refusal => refusal.Address).Order(StringComparer.Ordinal).ToList();
            var what = LogFacts.List(addresses, addresses.Count > owners.Count ? "or" : "and");
            var whom = LogFacts.List(owners, owners.Count > addresses.Count ? "or" : "and");
            yield return $"{what} can belong to {whom}.";
        }

        if (DescribeSuspicions(facts, absent, isOld: true) is { } suspicions)
        {
            yield return $"Before the majority was back, {suspicions}.";
        }
    }

    /// <summary>Says why a suspicion that may last rules out health; null if there is none.</summary>
    public static string? DescribeSuspicion(LogFacts facts) => FindSuspicions(facts, [])
        .Select(found => $"{facts.NameOf(found.Author)} missed {facts.NameOf(found.Subject)} at "
            + $"{facts.TimeOf(found.At)}, and no majority has agreed. If both run, check the network between the two."
            + (StaleReplicas.FindPrimary(facts, found.Author, found.At) == found.Subject
                ? " That is its primary, so its replication may stall, and a failover would lose writes." : ""))
        .FirstOrDefault();

    /// <summary>Returns the reservations for verdicts that a fault of their authors can explain.</summary>
    public static IEnumerable<string> DescribeDoubts(
        LogFacts facts, List<AbsentMember> absent, List<AbsentMember> listed)
    {
        if (listed.Count > 0)
        {
            var names = facts.NamesOf([.. listed.Select(one => one.Member).Order()]);
            yield return $"The failure of {names} can be a result of another fault, but no known line takes it back.";
        }

        var unseen = FindVerdicts(facts, [.. absent.Select(one => one.Member)])
            .Where(outage => !facts.Log.Members[outage.Member].HasFile).ToList();
        if (unseen.Count > 0)
        {
            var names = facts.NamesOf([.. unseen.Select(outage => outage.Member).Distinct().Order()]);
            var listers = facts.NamesOf([.. unseen.SelectMany(outage => outage.Listers).Distinct().Order()]);
            yield return $"{listers} also took {names} for failed. That can be a result of the same fault, but no "
                + "known line takes it back.";
        }
    }

    /// <summary>Returns an incident for each address that still refuses, if no other one can stand for it.</summary>
    public static List<LikelyCause> FindIncidents(LogFacts facts, EndState state, List<LikelyCause> incidents)
    {
        if (incidents.Count == 0)
        {
            return [];
        }

        var ongoing = incidents.FindAll(one => one.Period.Status == IncidentStatus.Ongoing);
        var lasting = FindLastingRefusals(facts, state.Absent).Where(refusal => ongoing.Count == 0
            || (refusal.Owner is { } owner && IsUnnamed(owner))
            || (state.Absent.Count > 0 && state.Absent.All(one => HadEndedBefore(facts, one, refusal))));
        return [.. lasting.Select(refusal => Describe(facts, refusal))];

        // An id without a log can be the node that an incident names by its file.
        bool IsUnnamed(int owner) =>
            facts.Log.Members[owner].HasFile && !ongoing.Exists(one => one.Affected.Contains(owner));
    }

    /// <summary>Returns the members not yet known as down whose address refuses connections up to the end.</summary>
    public static IEnumerable<int> FindEnded(LogFacts facts, IReadOnlyList<AbsentMember> absent) =>
        FindLastingRefusals(facts, absent).Select(refusal => refusal.Owner).OfType<int>();

    /// <summary>Returns whether an address refuses connections that is not that of a member known as down.</summary>
    public static bool HasRefusingAddress(LogFacts facts, IReadOnlyList<AbsentMember> absent) =>
        FindRefusals(facts, absent).Any();

    /// <summary>Returns whether a replica is refused at the address of a member at the end of the logs.</summary>
    public static bool StillRefuses(LogFacts facts, int member) => FindStillRefusing(facts, []).Contains(member);

    /// <summary>Returns whether an address refuses that this member had, or that only it is left to have.</summary>
    public static bool IsLikelyRefusing(LogFacts facts, int member)
    {
        if (AddressOf(facts, member) is not null)
        {
            return false;
        }

        var isOnlyFlagged = facts.AllOutages.All(outage => !outage.IsOpen || outage.Member == member);
        return FindLastingRefusals(facts, []).Where(refusal => refusal.Owner is null).Any(refusal =>
            (isOnlyFlagged && refusal.Last - refusal.First.At > UsualDetection) || HasAnswered(facts, member, refusal));
    }

    /// <summary>Returns whether as many addresses still refuse as there are ended members that can have them.</summary>
    public static bool IsAmongRefusing(LogFacts facts, AbsentMember member, List<AbsentMember> absent)
    {
        var refusals = FindRefusals(facts, absent)
            .Where(refusal => Lasts(facts, refusal) && CanHave(facts, member, refusal, absent)).ToList();
        var owners = absent.FindAll(one => refusals.Exists(refusal => CanHave(facts, one, refusal, absent)));
        return owners.Count > 1 && owners.Count == refusals.Count && owners.TrueForAll(one => one.Kind == Absence.Down
            && refusals.TrueForAll(refusal => facts.Log.Members[one.Member].Last < refusal.First.At));
    }

    /// <summary>Returns the members not yet known as down at whose address a replica is refused at the end.</summary>
    public static IEnumerable<int> FindStillRefusing(LogFacts facts, IReadOnlyList<AbsentMember> absent) =>
        FindRefusals(facts, absent).Where(refusal => Lasts(facts, refusal)).Select(one => one.Owner).OfType<int>();

    /// <summary>Returns the authors that may have ended, as an address that is or can be theirs refuses.</summary>
    public static IEnumerable<int> FindRefusing(LogFacts facts) =>
        from refusal in FindRefusals(facts, [])
        from author in facts.Authors
        where refusal.Owner == author || (refusal.Owner is null && AddressOf(facts, author) is null
            && facts.Log.Members[author].Last < refusal.First.At)
        select author;

    /// <summary>Returns the effect of the primaries that refuse connections while the other nodes serve.</summary>
    public static IEnumerable<Interruption> FindUnservedShards(LogFacts facts, EndState state) =>
        from refusal in FindLastingRefusals(facts, [])
        let replica = refusal.First.Author
        where !state.MayLackMembers || (state.Refusing.SequenceEqual([replica]) && facts.OnlyAuthor < 0)
            || (!state.Refusing.Contains(replica) && MajorityLosses.IsRegained(facts))
        where facts.Next(replica, LogEventKind.Promoted, refusal.Last) is null
        where !TotalOutages.FindLasting(facts).Any()
        let what = OwnLines.FindFinalShutdown(facts, replica) is null
            ? "has not replaced" : "was shut down before it had replaced"
        select new Interruption([replica], refusal.First.At, Until: null, IsOngoing: true)
        {
            Basis = TimeBasis.Latest,
            Text = $"{facts.NameOf(replica)} {what} its primary at {refusal.Address}, which has refused its "
                + $"connections {SinceOf(facts, [refusal])}. If clients are refused too, requests to that shard fail.",
        };

    /// <summary>Returns whether a replica is refused by a primary that ran on after the first refusal.</summary>
    public static bool IsRefusedByRunning(LogFacts facts, int replica) =>
        FindRefusal(facts, replica) is { } refusal && FindLaterLine(facts, refusal) is not null;

    // No line ties the address to another node that has a log or is named, and this member has been silent since.
    private static bool CanHave(LogFacts facts, AbsentMember one, RefusedConnection refusal, List<AbsentMember> absent)
    {
        var member = facts.Log.Members[one.Member];
        if (one.Member == refusal.First.Author || member.Last > refusal.Last + Moment
            || AddressOf(facts, one.Member) is not null || HadEndedBefore(facts, one, refusal)
            || ReplicationPeers.HasOtherHost(facts.Log, facts.By(one.Member), refusal.Address))
        {
            return false;
        }

        return refusal.Owner is not { } owner ? one.AsOf is null || member.HasFile
            : AbsenceSentences.CanBeSame(facts, one, owner) && absent.TrueForAll(other => other.Member != owner);
    }

    // The replica has last reached this member at the address that refuses it.
    private static bool HasAnswered(LogFacts facts, int member, RefusedConnection refusal) =>
        facts.Log.PrimaryReplies.LastOf(found => found.Author == refusal.First.Author) is { } reply
        && facts.By(reply.Author, TimeSpan.MinValue, reply.At)
            .LastOf(found => found is { Kind: LogEventKind.Following, Address: >= 0 }) is { } request
        && facts.AddressOf(request) == refusal.Address && ReplicationPeers.FindFollowed(facts, request) == member;

    // A process that ends closes all its connections at once.
    private static bool HadEndedBefore(LogFacts facts, AbsentMember one, RefusedConnection refusal) =>
        (one is { Kind: Absence.Down, Since.Basis: TimeBasis.Latest } && refusal.First.At - one.Since.At > 2 * MaxPause
            || WasFlaggedBefore(facts, one, refusal))
        && !facts.OutagesOf(refusal.First.Author).Any(outage => outage.IsOpen || outage.End > one.Since.At)
        && facts.By(refusal.First.Author, refusal.First.At - Moment, refusal.First.At)
            .Any(found => found.Kind == LogEventKind.PrimaryLost);

    // A replica refuses commands at once if the flagged node is its primary.
    private static bool WasFlaggedBefore(LogFacts facts, AbsentMember one, RefusedConnection refusal) =>
        one.Kind == Absence.ListedAsFailed && one.Since.At < refusal.First.At + Moment
        && !MajorityLosses.WasUnavailable(facts.By(refusal.First.Author), refusal.First.At + 2 * Moment);

    private static string DescribeAddresses(LogFacts facts, List<RefusedConnection> same)
    {
        var addresses = LogFacts.List(same.ConvertAll(refusal => refusal.Address));
        return Lasts(facts, same[0]) ? $"connections to {addresses} are refused ({SinceOf(facts, same)})"
            : $"connections to {addresses} were refused {DescribeLastAttempt(facts, same)}";
    }

    private static string DescribePrimaries(LogFacts facts, List<RefusedConnection> same, List<AbsentMember> absent)
    {
        var names = same.ConvertAll(refusal => absent.Find(one => one.Member == refusal.Owner) is { } named
            ? facts.NameOf(named.Member) : NameOf(facts, refusal));
        var what = (Lasts(facts, same[0]), same.Count) switch
        {
            (true, 1) when facts.UnconfirmedAddresses.Exists(one => facts.AddressOf(one) == same[0].Address) =>
                "refuses connections at this address, which it has newly announced: check that setting before you "
                + "take it for down",
            (true, 1) when FindLaterLine(facts, same[0]) is { } ran =>
                $"refuses connections, but still ran at {facts.TimeOf(ran)}: a firewall seems to reject them",
            (true, 1) when IsUnflagged(facts, same[0]) && IsFlagUnlikely(facts, same[0]) =>
                "refuses connections, but is not flagged as failed: a firewall may reject them, or it is down",
            (true, 1) when IsUnflagged(facts, same[0]) =>
                "refuses connections, but is not flagged so far: it is down, or a firewall rejects them",
            (true, 1) => "seems to be down: it refuses connections",
            (true, _) => "seem to be down: each refuses connections",
            (false, 1) => $"may be down: it refused connections {DescribeLastAttempt(facts, same)}",
            _ => $"may be down: each refused connections {DescribeLastAttempt(facts, same)}",
        };
        var ids = AbsenceSentences.DescribeSame(facts, absent.Where(one => one.Kind == Absence.ListedAsFailed
            && same.Exists(refusal => CanHave(facts, one, refusal, absent))));
        return $"{LogFacts.List(names)}{ids} {what} ({SinceOf(facts, same)})";
    }

    // The process at that address wrote on after the first refusal, and nobody has missed it since.
    private static TimeSpan? FindLaterLine(LogFacts facts, RefusedConnection refusal) => refusal.Owner is { } owner
        && facts.Log.Members[owner].Last is { } last && last > refusal.First.At + 2 * Moment
        && !facts.By(owner, refusal.First.At - MaxPause, last).Any(one => OwnLines.IsStartOrStop(one) || one.IsCrash)
        && !facts.OutagesOf(owner).Any(outage => outage.IsOpen) ? last : null;

    private static bool IsFlagUnlikely(LogFacts facts, RefusedConnection refusal) =>
        refusal.Last - refusal.First.At > UsualDetection
        || (refusal.Owner is { } owner && SwappedAddresses.FindWhoLost(facts, owner).Count > 0);

    // A primary that has ended is flagged after a timeout, or the majority is lost.
    private static bool IsUnflagged(LogFacts facts, RefusedConnection refusal) => HasFirstRefusal(facts, refusal)
        && !facts.Within(refusal.First.At, facts.End).Any(found => found.IsFailure || MajorityLosses.IsRefusal(found)
            || found.Kind == LogEventKind.PossiblyFailing)
        && !facts.AllOutages.Any(outage => outage.IsOpen)
        && !MajorityLosses.WasUnavailable(facts.By(refusal.First.Author), TimeSpan.MaxValue);

    private static string SinceOf(LogFacts facts, List<RefusedConnection> same) =>
        new StatedTime(same.Max(one => one.First.At), TimeBasis.Latest).Write(facts.Log.Times);

    private static string DescribeLastAttempt(LogFacts facts, List<RefusedConnection> same) =>
        $"up to the last attempt {facts.Between(same.Min(one => one.Last), same.Max(one => one.Last))}";

    // A suspicion is old if its author has lost the majority with it, and has regained that since.
    private static string? DescribeSuspicions(LogFacts facts, List<AbsentMember> absent, bool isOld)
    {
        var refusing = FindRefusals(facts, absent).Select(refusal => refusal.Owner).ToList();
        var suspicions = FindSuspicions(facts, absent)
            .FindAll(found => !refusing.Contains(found.Subject) && IsOld(found) == isOld);
        if (suspicions.Count == 0)
        {
            return null;
        }

        var names = facts.NamesOf(suspicions.ConvertAll(found => found.Subject));
        var same = AbsenceSentences.DescribeSame(facts, absent.Where(one =>
            suspicions.Exists(found => AbsenceSentences.CanBeSame(facts, one, found.Subject))));
        var at = facts.Between(suspicions.Min(found => found.At), suspicions.Max(found => found.At));
        var was = suspicions.Count == 1 ? "was" : "were last";
        return $"{names}{same} {was} called \"possibly failing\" {at}, which can last or end without a line";

        // Only a node that hears the majority reaches a verdict, and it sends that to those that it reaches.
        bool IsOld(LogEvent suspicion) =>
            facts.Next(suspicion.Author, LogEventKind.LostMajority, suspicion.At) is { } loss
            && (!MajorityLosses.WasUnavailable(facts.By(loss.Author), TimeSpan.MaxValue)
                || facts.By(loss.Author).Last(found => found.IsFailure || found.Kind == LogEventKind.LostMajority)
                    .IsFailure);
    }

    private static IEnumerable<LogOutage> FindVerdicts(LogFacts facts, HashSet<int> named) => facts.AllOutages
        .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false } && !named.Contains(outage.Member))
        .Where(outage => outage.Member < facts.MemberCount && !facts.Log.Members[outage.Member].IsRenamed)
        .Where(outage => outage.Listers.Any(lister => MajorityLosses.ListsAsFailed(
            facts.About(outage.Member).Where(found => found.Author == lister && !found.IsSecondPool), outage.Member)))
        .Where(outage => !StaleVerdicts.IsStale(facts, outage));

    // A member that is cut off suspects all others. No line is written when a suspicion ends.
    private static List<LogEvent> FindSuspicions(LogFacts facts, List<AbsentMember> absent)
    {
        var named = absent.Select(one => one.Member).ToHashSet();
        return
        [
            .. facts.Log.Events.Where(found => found.Kind == LogEventKind.PossiblyFailing)
                .Where(found => !named.Contains(found.Subject) && !named.Contains(found.Author))
                .Reverse().DistinctBy(found => found.Subject).Where(found => MayLast(facts, found))
                .OrderBy(found => found.Subject),
        ];
    }

    private static bool MayLast(LogFacts facts, LogEvent suspicion)
    {
        // A node that gets a vote, or that another one begins to follow, runs.
        if (facts.Log.Members[suspicion.Subject].Last > suspicion.At - Moment
            || facts.About(suspicion.Subject, suspicion.At, facts.End)
                .Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Mentioned))
        {
            return false;
        }

        var later = facts.By(suspicion.Author, suspicion.At, facts.End);
        var dialed = later.LastOf(found => found.Kind == LogEventKind.Following);
        if (dialed is { } attempt && facts.AddressOf(attempt) == AddressOf(facts, suspicion.Subject)
            && facts.Next(attempt.Author, LogEventKind.Synchronized, attempt.At) is not null)
        {
            return false;
        }

        var served = later.LastOf(found => found.Kind == LogEventKind.Available) ?? suspicion;
        return facts.End - served.At <= MaxSuspicion
            || MajorityLosses.WasUnavailable(facts.By(suspicion.Author), TimeSpan.MaxValue);
    }

    private static string NameOf(LogFacts facts, RefusedConnection refusal)
    {
        var isReplaced = facts.Next(refusal.First.Author, LogEventKind.Promoted, refusal.First.At) is not null;
        var role = isReplaced ? "former primary" : "primary";
        var primary = $"the {role} of {facts.NameOf(refusal.First.Author)} at {refusal.Address}";
        return refusal.Owner is { } owner ? $"{primary} ({facts.NameOf(owner).Split(' ')[0]})" : primary;
    }

    private static LikelyCause Describe(LogFacts facts, RefusedConnection refusal) => new(FaultKind.Unknown, [])
    {
        Title = $"Connections to {NameOf(facts, refusal)} are refused" + (FindLaterLine(facts, refusal) is null
            ? ": no process listens there, unless a firewall rejects them."
            : ", although its process ran on after the first refusal. So a firewall seems to reject them."),
        Advice = $"Look whether the process at {refusal.Address} runs. If it does, check its firewall and its bind "
            + "address; if not, the last lines of its log.",
        From = refusal.First.At,
        To = refusal.Last,
        Period = new IncidentPeriod(refusal.First.At, Until: null),
        For = [facts.Cite("Its replica tries every second.", found => found == refusal.First)],
    };

    private static bool HasTakenBack(LogFacts facts, int lister, LogOutage outage) =>
        facts.About(outage.Member, outage.From, facts.End).LastOf(found => found.Author == lister
            && !found.IsSecondPool && (found.IsFailure || found is { Kind: LogEventKind.Joined, IsInferred: false }))
            is { Kind: LogEventKind.Joined };
}
