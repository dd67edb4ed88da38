namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds members whose encryption key or label differs. A line shows that only for two processes: after a restart of
/// either, it tells nothing. So a new key that is rolled out by restarts gives one incident for each restart.
/// </summary>
internal static class KeyMismatches
{
    private const string Advice = "Compare the keys (encrypt, keyring file) and labels of these members; one side may "
        + "have none. If an address is not a member's, another cluster or a port scanner sends to the gossip port.";

    private const int MaxAttempts = 100;

    // Both ends of a connection write their lines within this time, also if their clocks differ a little.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // An agent tries to join every 30 s.
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(35);

    /// <summary>Adds to a mismatch that lasts which of its members have ignored their configured key.</summary>
    public static LikelyCause WithIgnoredKey(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.KeyMismatch, Period.Until: null })
        {
            return cause;
        }

        var lines = facts.Log.Side.Of(LogEventKind.KeyIgnored).Where(found => cause.Members.Contains(found.Author))
            .Where(found => facts.Next(found.Author, LogEventKind.Started, found.At + Starting) is null)
            .DistinctBy(found => found.Author).ToList();
        return lines.Count == 0 ? cause : cause with
        {
            Advice = $"{facts.NamesOf(lines.ConvertAll(line => line.Author))} ignored the configured key, because a "
                + "keyring file exists. If that key is the right one, remove serf/*.keyring from the data folder, and "
                + $"restart.\n{cause.Advice}",
            For = [.. cause.For, new("The keyring file has priority.", facts.LinesOf(lines))],
        };
    }

    /// <summary>Keeps a mismatch open if the second pool still reports it after the first has accepted.</summary>
    /// <remarks>Each pool has a keyring file of its own.</remarks>
    public static LikelyCause WithSecondPool(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.KeyMismatch, Members: [var member], Period.Until: { } end })
        {
            return cause;
        }

        // A later line that repeats no fault of the first pool has an incident of its own.
        var lines = facts.Echoes.Concat(facts.Within(end, end + MaxRetry)).Where(found => found.IsSecondPool
            && IsMismatch(found) && found.Concerns(member) && found.At > end + Starting
            && cause.Problems.Any(earlier => earlier.Concerns(PeerOf(member, found))));
        if (lines.Max(found => (TimeSpan?)found.At) is not { } last
            || facts.Restarts.Any(start => start.At > end + Starting && facts.Servers.Contains(start.Author)))
        {
            return cause;
        }

        return cause with
        {
            Title = $"{cause.Title} The LAN pool had accepted it by {facts.TimeOf(end)}, but the WAN pool still "
                + $"reported another key at {facts.TimeOf(last)}.",
            Advice = "Look at \"consul members -wan\". If a server is missing there, compare the files "
                + "serf/remote.keyring in the data folders.",
            Period = cause.Period with { Until = null, LastSeen = last, MayEndEarlier = false },
        };
    }

    /// <summary>Explains a failure without a cause that only members with another key have reported.</summary>
    public static LikelyCause WithAccusers(LogFacts facts, List<LikelyCause> causes, LikelyCause incident)
    {
        if (incident.Outages is not [var outage])
        {
            return incident;
        }

        var outsiders = causes.Where(cause => cause.Kind == FaultKind.KeyMismatch)
            .Where(cause => cause.Period.From <= outage.From && !(cause.Period.Until < outage.From))
            .SelectMany(cause => cause.Members).ToHashSet();
        int[] accusers = [.. outage.Listers.Union(outage.Accusers).Order()];
        return outsiders.Contains(outage.Member) || !outsiders.IsSupersetOf(accusers) ? incident : incident with
        {
            Title = $"{facts.NameOf(outage.Member)} was listed as failed only by {facts.NamesOf(accusers)}, which had "
                + "another key then. So it may be healthy.",
            Advice = $"Repair the key of {facts.NamesOf(accusers)}, if that is not done yet.",
        };
    }

    /// <summary>Ties the lines about a sender to the member whose joins fail at the same times.</summary>
    /// <remarks>The receivers name only an address, and a log without its start does not tell its own.</remarks>
    public static ClusterLog TieSenders(ClusterLog log)
    {
        LogEvent[] lines = [.. log.Events.Where(IsMismatch)];
        var senders = lines.Where(found => found.IsJoin && log.Members[found.Author].Addresses.Count == 0)
            .TakeLast(MaxAttempts).GroupBy(found => found.Author)
            .Select(attempts => (Member: attempts.Key, Addresses: FindSenders(log, lines, attempts)))
            .ToList();
        var owners = senders.SelectMany(one => one.Addresses, (one, address) => (address, one))
            .GroupBy(pair => pair.address, pair => pair.one)
            .Where(same => same.ToList() is [{ Addresses.Count: 1 }])
            .ToDictionary(same => same.Key, same => same.First().Member);
        return owners.Count == 0 ? log : log with { Events = log.Events.Select(WithOwner).ToArray() };

        LogEvent WithOwner(LogEvent found) =>
            owners.TryGetValue(found.Subject, out var owner) ? found with { Subject = owner } : found;
    }

    /// <summary>Finds the member that the first of the remaining lines are about.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var refused = FirstOccurrence.UntilAccepted(facts, facts.Problems.FindAll(IsMismatch));
        if (refused.Count == 0)
        {
            return null;
        }

        var member = Outsiders.Find(facts, refused);
        var own = WithoutLaterPeers(facts, member, refused.FindAll(found => found.Concerns(member)));
        var lastLines = own.LatestFirst().DistinctBy(found => PeerOf(member, found)).ToList();
        var peers = lastLines.Select(found => PeerOf(member, found)).ToHashSet();
        var isRefused = own.Exists(found => found.Subject == member);
        var name = ReusedAddresses.NameSender(facts, member, refused[0].At);
        var exclusion = Exclusion.Of(facts, member, own);
        var remarks = Outsiders.DescribeDoubt(facts, member, own) + exclusion.DescribeCrash(facts);
        var unchanged = lastLines.Select(last => (Peer: PeerOf(member, last), last.At))
            .Where(one => facts.Next(one.Peer, LogEventKind.Started, one.At + Moment) is null).Select(one => one.Peer);
        var period = FindPeriod(facts, exclusion, lastLines);
        var parties = WithoutVisitors(facts, peers, own);
        if (parties.Count > 1)
        {
            parties.Remove(member); // Further agents can send from its address.
        }

        var lasting = unchanged.Intersect(parties).ToList();
        var present = DescribePeers(facts, lasting.Count > 0 ? lasting : parties);
        var past = period.Status == IncidentStatus.Unknown ? present : DescribePeers(facts, parties);
        return new Explanation(new LikelyCause(FaultKind.KeyMismatch, [member])
        {
            Title = $"{name} has another encryption key or label than {present}{remarks}",
            Advice = Advice,
            Period = period,
            For =
            [
                facts.Cite($"A wrong or missing key or label is reported in {LogFacts.Count(own.Count, "line")}.",
                    found => IsMismatch(found) && Concerns(found) && found.At >= refused[0].At),
            ],
        }, found => Concerns(found) && exclusion.Contains(found))
        {
            Recurrence = new(Recovery.Join, $"{name} had another encryption key or label than {past}{remarks}"),
        };

        // Other problems of a member that only received such packets have another cause.
        bool Concerns(LogEvent found) => (found.Subject == member && (isRefused || peers.Contains(found.Author)))
            || (found.Author == member && peers.Contains(found.Subject));
    }

    /// <summary>Returns whether the process of a start has met a member with another key or label.</summary>
    public static bool HasFollowed(LogFacts facts, LogEvent start) => facts.By(start.Author, start.At, facts.End)
        .Concat(facts.About(start.Author, start.At, facts.End)).Any(IsMismatch);

    private static bool IsMismatch(LogEvent found) =>
        found.Kind is LogEventKind.KeyMismatch or LogEventKind.Unencrypted;

    private static int PeerOf(int member, LogEvent line) => line.Author == member ? line.Subject : line.Author;

    // Returns the addresses without a member from which others got a connection at each of the attempts.
    private static List<int> FindSenders(ClusterLog log, LogEvent[] lines, IEnumerable<LogEvent> attempts)
    {
        var received = attempts.Select(attempt => EventIndex.Within(lines, attempt.At - Moment, attempt.At + Moment)
                .Where(found => !found.IsJoin && found.Author != attempt.Author).Select(found => found.Subject))
            .Where(senders => senders.Any()).DefaultIfEmpty([]);
        var common = received.Aggregate((earlier, later) => [.. earlier.Intersect(later)]);
        return [.. common.Distinct().Where(sender => log.Members[sender].IsAddress)];
    }

    // A member that has got the key of the others meets those that still have its old one. They are the outsiders then.
    private static List<LogEvent> WithoutLaterPeers(LogFacts facts, int member, List<LogEvent> lines)
    {
        if (facts.Next(member, LogEventKind.Started, lines[0].At + Moment) is not { } restart)
        {
            return lines;
        }

        var peers = lines.Where(found => found.At < restart.At - Moment).Select(found => PeerOf(member, found))
            .ToHashSet();
        var isAccepted = facts.About(member, restart.At - Moment, restart.At + MaxRetry).Any(found =>
            found is { Kind: LogEventKind.Joined, IsSecondPool: false } && peers.Contains(found.Author));
        return isAccepted ? lines.FindAll(found => peers.Contains(PeerOf(member, found))) : lines;
    }

    // Members with the same key accept one that the others refuse in the same attempt, or go on to miss. That does not
    // end the mismatch. Returns the default in all other cases.
    private static IncidentPeriod FindPeriod(LogFacts facts, Exclusion exclusion, List<LogEvent> lastLines)
    {
        if (FindReadMessage(facts, exclusion.Member, lastLines[0]) is { } read && !(exclusion.AcceptedAt < read.At))
        {
            return new IncidentPeriod(exclusion.From, read.At) { MayEndEarlier = true };
        }

        if (lastLines.Exists(last => LastsInSecondPool(facts, exclusion.Member, last)))
        {
            return new IncidentPeriod(exclusion.From, Until: null);
        }

        if (exclusion is not { Member: var member, AcceptedAt: { } accepted })
        {
            // No line need tie the return of an agent to an address that has never joined.
            var isSilent = facts.Log.Members[exclusion.Member].IsAddress && facts.End - lastLines[0].At > MaxRetry;
            return isSilent ? new IncidentPeriod(exclusion.From, Until: null) { LastSeen = lastLines[0].At } : default;
        }

        var refusals = lastLines.FindAll(last =>
            accepted - last.At <= Moment || OwnSideReturns.StillMisses(facts, PeerOf(member, last), member, accepted));
        var ends = refusals.ConvertAll(last => FindEnd(facts, member, last));
        if (ends.Contains(null))
        {
            return new IncidentPeriod(exclusion.From, Until: null) { LastSeen = lastLines[0].At };
        }

        return ends.Max() > accepted + Moment
            ? new IncidentPeriod(exclusion.From, ends.Max()) { MayEndEarlier = true } : default;
    }

    // The first pool removes a server within seconds. The second goes on to try it.
    private static bool LastsInSecondPool(LogFacts facts, int member, LogEvent last)
    {
        var peer = PeerOf(member, last);
        return !facts.Restarts.Any(start => start.At > last.At && (start.Author == member || start.Author == peer))
            && facts.Echoes.Any(found => IsMismatch(found) && found.Concerns(member) && found.Concerns(peer)
                && facts.End - found.At <= MaxRetry);
    }

    // A rejection for another reason shows that the message was decrypted.
    private static LogEvent? FindReadMessage(LogFacts facts, int member, LogEvent last) =>
        facts.Next(member, LogEventKind.Started, last.At) is not { } start ? null
            : facts.About(member, start.At - Moment, facts.End).Where(found => found.At > last.At)
                .FirstOf(found => found.Kind is LogEventKind.OtherDatacenter or LogEventKind.SameId);

    // A member lists all that its contact does. So its own line counts only if the log of the peer is missing.
    private static TimeSpan? FindEnd(LogFacts facts, int member, LogEvent last)
    {
        var peer = PeerOf(member, last);
        var isWitness = facts.Log.Members[peer].HasLog;
        return facts.Within(last.At, facts.End).FirstOf(found => found.Kind switch
        {
            LogEventKind.Started => found.Author == member || found.Author == peer,
            LogEventKind.Joined when isWitness => found.Author == peer && found.Subject == member,
            LogEventKind.Joined => found.Author == member
                && (found.Subject == peer || facts.Log.Members[peer].IsAddress),
            _ => false,
        })?.At;
    }

    // In logs without their start, no line ties the names of the members to their addresses.
    // Beside members, an address with a single line can be that of a scanner, or of "gossiplab watch".
    private static List<int> WithoutVisitors(LogFacts facts, HashSet<int> peers, List<LogEvent> lines)
    {
        var addresses = peers.Where(peer => facts.Log.Members[peer].IsAddress).ToList();
        var visitors = addresses.Where(peer => lines.Count(found => found.Concerns(peer)) == 1);
        return [.. peers.Count > addresses.Count ? peers.Except(visitors) : peers];
    }

    private static string DescribePeers(LogFacts facts, IEnumerable<int> peers)
    {
        var byForm = peers.Order().ToLookup(peer => facts.Log.Members[peer].IsAddress);
        int[] named = [.. byForm[false]];
        int[] addresses = [.. byForm[true]];
        if (addresses.Length == 0 || Array.TrueForAll(named, peer => facts.Log.Members[peer].Addresses.Count > 0))
        {
            return $"{facts.NamesOf([.. named, .. addresses])}.";
        }

        return $"{facts.NamesOf(named)}. The lines also name {facts.NamesOf(addresses)}, which can be among these "
            + "peers.";
    }
}
