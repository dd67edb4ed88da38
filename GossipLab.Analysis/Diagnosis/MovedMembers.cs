namespace GossipLab.Analysis.Diagnosis;

/// <summary>The last start of a member, at another host than the one that it had before.</summary>
/// <param name="Start">The line in which its process lists itself.</param>
/// <param name="OldHost">The host at which it was listed before.</param>
/// <param name="NewHost">The host that it announces now.</param>
internal sealed record MemberMove(LogEvent Start, string OldHost, string NewHost)
{
    /// <summary>Index of the member.</summary>
    public int Member => Start.Author;
}

/// <summary>
/// Finds members of memberlist that start at a new address, as pods do. Others go on to use the old one until they
/// accept the new one, so what they report meanwhile is not about the new process. Seen with Consul 1.7.3.
/// </summary>
internal static class MovedMembers
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromMinutes(1);

    /// <summary>Returns the move of each member whose own log shows one.</summary>
    /// <remarks>A second agent with the same name leaves the same lines, but nobody loses the first one.</remarks>
    public static Dictionary<int, MemberMove> Find(LogFacts facts) => !facts.Log.Program.ReportsProbes ? []
        : facts.Authors.Select(member => FindMove(facts, member)).OfType<MemberMove>().ToDictionary(one => one.Member);

    /// <summary>Returns whether a line is about the address that its subject had before its move.</summary>
    public static bool IsOfOldAddress(LogFacts facts, LogEvent found) => found.Address >= 0
        && facts.MemberMoves.TryGetValue(found.Subject, out var move) && HostOf(facts, found) == move.OldHost;

    /// <summary>Returns whether the author of a line has since accepted another address for its subject.</summary>
    /// <remarks>That needs no log with the start at the new address.</remarks>
    public static bool IsOutdated(LogFacts facts, LogEvent found) => found.Address >= 0
        && facts.By(found.Author, found.At, facts.End).LastOf(join => join.Subject == found.Subject
            && join is { Kind: LogEventKind.Joined, IsSecondPool: false, Address: >= 0 }) is { } accepted
        && HostOf(facts, accepted) != HostOf(facts, found);

    /// <summary>Returns whether the last word of a log on a moved member is about its old address.</summary>
    public static bool IsUnknownTo(LogFacts facts, int author, int member) =>
        facts.By(author).LastOf(found => found.Subject == member && IsListing(found)) is not { } last
        || IsOfOldAddress(facts, last);

    /// <summary>Adds to a conflict that lasts what may have become of the old process and of the new one.</summary>
    public static LikelyCause WithFate(LogFacts facts, LikelyCause cause) =>
        cause is { Kind: FaultKind.NameConflict, Members: [var member], Period.Until: null }
        && facts.MemberMoves.TryGetValue(member, out var move)
            ? WithOldProcess(facts, WithNewProcess(facts, cause, move), move) : cause;

    // With Consul 1.7.3, a server whose machine had been paused took its place back from its replacement.
    private static LikelyCause WithOldProcess(LogFacts facts, LikelyCause cause, MemberMove move)
    {
        var outage = facts.OutagesOf(move.Member)
            .LastOrDefault(one => !one.First.IsSecondPool && one.From < move.Start.At);
        var isEndShown = outage is not { IsRefusing: false }
            || facts.By(move.Member, TimeSpan.MinValue, outage.To).LastOf(OwnLines.IsStartOrStop)?.Kind
                == LogEventKind.Stopped;
        var step = $"Make sure that the process at {move.OldHost} has ended: no known line shows that. If it only "
            + "hangs or its machine is paused, it can claim its name again when it wakes up.";
        return isEndShown ? cause : cause with { Advice = AdviceSteps.Join(cause.Advice, step) };
    }

    private static LikelyCause WithNewProcess(LogFacts facts, LikelyCause cause, MemberMove move)
    {
        var member = move.Member;
        var name = facts.NameOf(member);
        if (facts.Log.Side.Of(LogEventKind.NameLost).FirstOf(one => one.Author == member && one.At >= move.Start.At)
            is { } loss)
        {
            return cause with
            {
                Title = $"{cause.Title} It quit the gossip at {facts.TimeOf(loss.At)}, and does not try again.",
                Advice = $"Restart {name} once the old address has been listed as failed or left for 30 s (LAN "
                    + "default). Let it leave before a planned move.",
                For = [.. cause.For, new("It has lost the vote on its name.", facts.LinesOf([loss]))],
            };
        }

        if (FindAcceptance(facts, move) is { } join && cause.To - join.At > MaxSilence)
        {
            return cause with
            {
                Title = $"{name} started at the new address {move.NewHost} at {facts.TimeOf(move.Start.At)}, and was "
                    + $"accepted at {facts.TimeOf(join.At)}. Two addresses have claimed its name after that.",
                Advice = $"Keep the agent at {move.NewHost} running: the others list it.",
                Period = cause.Period with { LastSeen = cause.To },
            };
        }

        var last = facts.Log.Members[member].Last.GetValueOrDefault();
        return facts.End - last <= MaxSilence || facts.End - cause.To <= MaxSilence ? cause : cause with
        {
            Title = $"{cause.Title} Its log ends at {facts.TimeOf(last)}, so it may have ended since.",
            Advice = $"First look whether the process of {name} runs, and start it if not.\n{cause.Advice}",
        };
    }

    /// <summary>Returns a cut as "last seen" if the others have since heard of its member at a new address.</summary>
    public static LikelyCause AfterCut(LogFacts facts, LikelyCause cut)
    {
        if (cut is not { Kind: FaultKind.Partition, Members: [var member], Period.Until: null }
            || !facts.MemberMoves.TryGetValue(member, out var move) || move.Start.At < cut.Period.From
            || facts.About(member, move.Start.At, facts.End).FirstOf(IsHeard) is not { } contact)
        {
            return cut;
        }

        return cut with
        {
            Title = $"{cut.Title} The others heard from it at {facts.TimeOf(contact.At)}, at a new address, so the "
                + "cut seems to be over.",
            Period = cut.Period with { LastSeen = move.Start.At },
        };

        bool IsHeard(LogEvent found) => found.Kind == LogEventKind.AddressConflict && found.Author != member;
    }

    /// <summary>Finds the moved members that others seek only at their old addresses.</summary>
    /// <remarks>A process without its data knows only its contacts, and a member joins only at its start.</remarks>
    public static Explanation? FindUnknown(LogFacts facts) => Explain(facts, facts.MemberMoves.Values);

    /// <summary>Returns the same for members that were missed before their move, unless a cause lasts.</summary>
    public static List<LikelyCause> FindUnknown(LogFacts facts, List<LikelyCause> causes)
    {
        var lasting = causes.Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members).ToHashSet();
        var moves = facts.MemberMoves.Values.Where(move => !lasting.Contains(move.Member));
        return Explain(facts, moves) is { } found ? [found.Cause] : [];
    }

    private static Explanation? Explain(LogFacts facts, IEnumerable<MemberMove> all)
    {
        var moves = all.Where(move => FindSeekers(facts, move).Count > 0).OrderBy(move => move.Member).ToList();
        if (moves.Count == 0)
        {
            return null;
        }

        int[] members = [.. moves.Select(move => move.Member)];
        var seekers = facts.NamesOf([.. moves.SelectMany(move => FindSeekers(facts, move)).Distinct().Order()]);
        var from = moves.Min(move => move.Start.At);
        var addresses = LogFacts.List(moves.ConvertAll(move => $"{facts.NameOf(move.Member)} at {move.NewHost}"));
        var outages = facts.Outages.Where(outage => !outage.First.IsSecondPool && members.Contains(outage.Member))
            .Where(outage => outage.From >= from).ToList();
        var what = moves.Count == 1 ? "a new address" : "new addresses";
        var cause = new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{facts.NamesOf(members)} started at {what}, and no known line shows that {seekers} heard of "
                + "that. What is listed as failed there is the old address.",
            Advice = $"Do not restart {facts.NameOf(members[0])} if it answers. Tell {seekers} to join "
                + $"{moves[0].NewHost}. A member joins its contacts only at its start, and afterward tries only the "
                + "addresses that it knows.",
            IsStated = true,
            From = from,
            To = facts.End,
            Period = new IncidentPeriod(from, Until: null),
            For =
            [
                new($"Their own logs have {addresses}.", facts.LinesOf(moves.Select(one => one.Start))),
                facts.Cite("The verdicts name the old addresses.", facts.Log.Events, found => found.IsFailure
                    && !found.IsSecondPool && members.Contains(found.Subject) && IsOfOldAddress(facts, found)),
            ],
            Against = [new("A cut of the network, or another end of the new process, can hide behind this.", [])],
        };
        return new Explanation(cause, found => found.Author != found.Subject && found.At >= from
            && outages.Exists(outage => outage.Member == found.Subject && outage.Contains(found.At)));
    }

    private static MemberMove? FindMove(LogFacts facts, int member)
    {
        var last = facts.By(member).LastOf(found => found.Subject == member && IsListing(found));
        if (last is not { Kind: LogEventKind.Joined } start || facts.Log.Members[member].SecondLog?.Overlaps == true)
        {
            return null;
        }

        var host = HostOf(facts, start);
        var old = facts.About(member, TimeSpan.MinValue, start.At + MaxDetection)
            .LastOf(found => IsListing(found) && HostOf(facts, found) != host);
        return old is { } gone && (gone.Kind != LogEventKind.Joined || gone.Author == member)
            ? new MemberMove(start, HostOf(facts, gone), host) : null;
    }

    // The members that still run, list the old address as failed, and have had no contact with the new process.
    private static List<int> FindSeekers(LogFacts facts, MemberMove move)
    {
        var member = move.Member;
        if (facts.Log.IsFiltered || OwnLines.FindFinalShutdown(facts, member) is not null
            || facts.About(member, move.Start.At, facts.End).Any(IsAboutNewAddress))
        {
            return [];
        }

        var met = facts.By(member, move.Start.At, facts.End).Where(IsListing).Select(found => found.Subject);
        return [.. facts.Authors.Except(met).Where(Seeks)];

        bool IsAboutNewAddress(LogEvent found) => found.Kind == LogEventKind.AddressConflict
            || (IsListing(found) && found.Kind != LogEventKind.Joined && HostOf(facts, found) == move.NewHost);

        bool Seeks(int lister) => facts.Log.Members[lister].Last > move.Start.At + Settling
            && facts.By(lister).LastOf(found => OwnLines.IsStartOrStop(found)
                || (found.Subject == member && IsListing(found))) is { } last
            && last.Subject == member && IsOfOldAddress(facts, last) && (last.IsFailure || last.IsReconnect);
    }

    // The first join at the new address, if every other log ends with one.
    private static LogEvent? FindAcceptance(LogFacts facts, MemberMove move)
    {
        var listings = facts.About(move.Member).Where(found => IsListing(found) && found.Author != move.Member);
        var latest = listings.Reverse().DistinctBy(found => found.Author).ToList();
        var isAccepted = latest.Count > 1 && latest.TrueForAll(found =>
            found is { Kind: LogEventKind.Joined, Address: >= 0 } && HostOf(facts, found) == move.NewHost);
        return isAccepted ? latest[^1] : null;
    }

    private static bool IsListing(LogEvent found) => found is { IsAnnouncement: true, IsSecondPool: false };

    private static string HostOf(LogFacts facts, LogEvent found) => LogAddress.Host(facts.AddressOf(found));
}
