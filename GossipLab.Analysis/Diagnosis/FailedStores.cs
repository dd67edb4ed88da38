namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers that cannot write the log of Raft. Such a server stays in the gossip and answers its leader, which
/// therefore does not step down even if no write is completed. Seen with Consul 1.7.3 on a full disk.
/// </summary>
internal static class FailedStores
{
    private const int MaxIncidents = 8;

    // A follower is sent the entries again every 10 s. A leader steps down, and fails again when it is next elected.
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxRetries = TimeSpan.FromSeconds(22);
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(1);

    // A leader that has just failed to write still opens its pipelines.
    private static readonly TimeSpan SteppingDown = TimeSpan.FromSeconds(1);

    private static readonly PhraseSearch NoSpace = new(["no space left on device", "disk quota exceeded"]);

    /// <summary>Tells of further servers without a log that still reject entries, as those with the fault do.</summary>
    public static IEnumerable<string> DescribeUnlogged(LogFacts facts, List<LikelyCause> causes)
    {
        var rejections = facts.Log.Side.Of(LogEventKind.FollowerEmpty)
            .Where(found => facts.End - found.At <= MaxRetries).ToLookup(found => found.Subject);
        var unlogged = FindLasting(causes).Count == 0 ? [] : facts.Servers.FindAll(server =>
            !facts.Log.Members[server].HasLog && rejections[server].Count() > 1);
        if (unlogged.Count > 0)
        {
            yield return $"The leader's entries are also rejected by {facts.NamesOf(unlogged)}, whose log is missing. "
                + "Check the disk there too: writes hang unless most servers can store them.";
        }
    }

    /// <summary>Returns an incident for each time in which a server reports that.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => facts.Log.StoreErrors
        .GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, MaxPause))
        .OrderBy(errors => errors[^1].At).TakeLast(MaxIncidents).Select(errors => Describe(facts, errors));

    /// <summary>Returns the incidents of this kind that are still going on.</summary>
    public static List<LikelyCause> FindLasting(IEnumerable<LikelyCause> causes) =>
        [.. causes.Where(cause => cause is { Kind: FaultKind.DiskWriteFailed, Period.Status: IncidentStatus.Ongoing })];

    /// <summary>Returns a sentence on the servers that still cannot write; null if there are none.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes) =>
        FindLasting(causes).SelectMany(cause => cause.Members).Order().ToList() is [_, ..] servers
            ? $"{facts.NamesOf(servers)} cannot write the log of Raft." : null;

    /// <summary>Returns the last time in which such servers and missing ones left no majority, if it is over.</summary>
    public static IEnumerable<Interruption> FindPastOutage(LogFacts facts, List<LikelyCause> causes)
    {
        var disks = causes.FindAll(cause => cause.Kind == FaultKind.DiskWriteFailed);
        if (disks.Count == 0 || !facts.AreAllServersKnown)
        {
            return [];
        }

        // If only one server is missing, the others lack a majority with its removal as well as without it.
        var missing =
            from cause in causes
            where Consistency.IsEnd(cause) || cause.Kind == FaultKind.FrozenProcess
            where cause.Members is [var server] && facts.Servers.Contains(server)
            let member = cause.Members[0]
            let end = cause.Period.Until ?? cause.Period.LastSeen ?? facts.End
            let vote = RaftMembers.FindTimesOutside(facts, member)
                .Where(time => time.From >= cause.Period.From && time.From <= end + MaxPause).Select(time => time.To)
            select new Inability(member, cause.Period.From, vote.Append(end).Max(), IsDisk: false);
        var all = disks.Select(disk => new Inability(disk.Members[0], disk.From, disk.To, IsDisk: true))
            .Concat(missing).ToList();
        var lasting = FindLasting(disks).SelectMany(disk => disk.Members).ToList();
        var outages =
            from first in all.OrderBy(one => one.To)
            let same = all.Where(one => one.From <= first.To && first.To <= one.To)
                .DistinctBy(one => one.Server).ToList()
            let since = same.Max(one => one.From)
            where 2 * same.Count > facts.Servers.Count && same.Exists(one => one.IsDisk)
            where same.Count(one => !one.IsDisk) <= 1
            where first.To - since >= MinOutage && !(lasting.Count > 0 && facts.End - first.To <= MaxPause)
            select DescribeOutage(facts, same, since, first.To);
        return outages.TakeLast(1);
    }

    private static Interruption DescribeOutage(LogFacts facts, List<Inability> same, TimeSpan from, TimeSpan to)
    {
        int[] unable = [.. same.Where(one => one.IsDisk).Select(one => one.Server).Order()];
        int[] missing = [.. same.Where(one => !one.IsDisk).Select(one => one.Server).Order()];
        var others = missing.Length == 0 ? "" : $" without {facts.NamesOf(missing)}";
        return new Interruption([.. unable, .. missing], from, to, IsOngoing: false)
        {
            Text = $"Too few servers could store new entries for {LogFacts.AtLeast(to - from)}, "
                + $"{facts.Between(from, to)}: {facts.NamesOf(unable)} could not write the log of Raft, and there was "
                + $"no other majority{others}. So writes failed or hung.",
        };
    }

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> errors)
    {
        var member = errors[0].Author;
        var last = errors[^1].At;
        var accepted = FindRepair(facts, member, last);
        var repair = IsOfLastElection(facts, accepted) ? null : accepted;
        var isLasting = accepted is null && !HasRaftGoneOn(facts, last)
            && facts.End - last <= FindMaxPause(facts, errors)
            && !facts.By(member, last, facts.End).Any(OwnLines.IsStartOrStop)
            && !facts.OutagesOf(member).Any(outage => outage.IsOpen && outage.From >= last);
        var isFull = errors.Exists(found => found.Line >= 0 && NoSpace.IsIn(facts.Log.Texts[found.Line]));
        var what = (isLasting, isFull) switch
        {
            (true, true) => "cannot write the log of Raft: its disk is full",
            (true, false) => "cannot write the log of Raft to its disk",
            (false, true) => "could not write the log of Raft: its disk was full",
            (false, false) => "could not write the log of Raft to its disk",
        };
        var step = isFull ? "Free space on the volume of its data folder, or enlarge it."
            : "Check the volume of its data folder: the quoted line has the error.";
        return new LikelyCause(FaultKind.DiskWriteFailed, [member])
        {
            Title = $"{facts.NameOf(member)} {what}.",
            Advice = $"{step} Do not delete the files of Raft. Until it can write, it does not count toward the "
                + "majority that writes need, so stop no other server.",
            IsStated = true,
            From = errors[0].At,
            To = last,
            Period = new IncidentPeriod(errors[0].At, repair)
            {
                LastSeen = isLasting ? null : last,
                MayEndEarlier = true,
            },
            For = [new("It says so itself.", facts.LinesOf(errors))],
        };
    }

    // In tails, the leader replicates to an address that no line names, or changes the voters after the errors stop.
    private static bool HasRaftGoneOn(LogFacts facts, TimeSpan lastError)
    {
        var hasReachedUnnamed = facts.Log.RaftConnections
            .Any(found => found.At > lastError + SteppingDown && !facts.Log.Members[found.Subject].HasFile);
        var removals = EventIndex
            .Within(facts.Log.Side.Of(LogEventKind.VoterRemoved), lastError + MaxRetries / 2, facts.End);
        return hasReachedUnnamed || (facts.End - lastError > 3 * MaxRetries / 4 && removals.Any());
    }

    // The line that shows a repair is in the log of the leader, whose tail can lack it. But the errors then stop.
    private static TimeSpan FindMaxPause(LogFacts facts, List<LogEvent> errors)
    {
        var isFollower = errors is [.., var before, var last] && last.At - before.At <= MaxRetries / 2
            && !facts.Log.Elections.Any(found => found.At > before.At);
        var mayLackRepair = facts.Servers.Exists(server => facts.Log.Members[server].First > errors[^1].At);
        return isFollower || mayLackRepair ? MaxRetries : MaxPause;
    }

    // The empty entry of a new term fits on a full disk too. Only a calm time after it shows that others do.
    private static bool IsOfLastElection(LogFacts facts, TimeSpan? accepted) =>
        facts.End - accepted <= MaxPause && facts.Log.Elections.Any(found =>
            found.Kind == LogEventKind.LeadershipAcquired && (found.At - accepted)?.Duration() <= SteppingDown);

    // A leader resumes its pipeline after an entry was accepted. One that cannot write itself has sent none.
    private static TimeSpan? FindRepair(LogFacts facts, int member, TimeSpan last) => facts.Log.RaftConnections
        .FirstOf(found => found.Concerns(member) && found.At > last && !facts.Log.StoreErrors
            .Any(error => error.Author == found.Author && error.At >= found.At - SteppingDown
                && error.At - found.At <= MaxPause))?.At;

    // A time in which a voter stores no entries, because of its disk or because it is missing.
    private sealed record Inability(int Server, TimeSpan From, TimeSpan To, bool IsDisk);
}
