namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The connections between primaries and replicas that ended for no reason in the logs. The end of a process closes its
/// connections at once, and a process that hangs keeps them. The lines name the other end at most by its address.
/// </summary>
internal sealed class LostConnections(LogFacts facts)
{
    private const int MaxLosses = 200;
    private const int MaxCompared = 20;

    // From the end of a process until it is declared failed.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    private List<LogEvent> Losses => field ??= [.. FindLosses()];

    // The first refusal of each time in which a replica is without its primary.
    private List<LogEvent> Refusals => field ??=
        [.. facts.Authors.SelectMany(FindFirstRefusals).OrderBy(found => found.At).TakeLast(MaxLosses)];

    /// <summary>Returns whether the logs of others show the end of a failed member, where its own log cannot.</summary>
    /// <remarks>A node that refuses commands writes nothing more, whether it runs or not.</remarks>
    public bool ShowsEnd(LogOutage outage) => outage.IsOpen && (facts.Log.Members[outage.Member].HasFile
        ? MajorityLosses.WasUnavailable(facts.By(outage.Member), TimeSpan.MaxValue) && IsIdentified(outage)
        : FindCertainRefusal(outage) is not null);

    /// <summary>Returns whether the end of a process rests on its address or its role, not on times alone.</summary>
    public bool IsIdentified(LogOutage outage) => FindIdentified(outage) is not null;

    /// <summary>Returns when it ended; null unless a loss names it, or each outage of that time has one.</summary>
    public TimeSpan? FindEndOf(LogOutage outage)
    {
        if (FindIdentified(outage) is { } identified)
        {
            return RejectedReplicas.IsSharedBy(facts, identified, outage.Member) ? null : identified.At;
        }

        // One node alone does not take the majority, nor does one that was replaced before. The loss may be that of a
        // second one, whose log is missing.
        if (outage.First.Kind == LogEventKind.Unheard && !facts.AllOutages.Any(other =>
            other.Member != outage.Member && other.Contains(outage.From) && !WasReplaced(other, outage.From)))
        {
            return null;
        }

        var last = facts.Log.Members[outage.Member].Last;
        var losses = Losses.FindAll(loss => IsBefore(loss, outage) && !(last > loss.At)
            && ReplicationPeers.CanBeAbout(facts, loss, outage.Member) && !IgnoresVerdict(loss, outage));
        var outages = facts.AllOutages.Count(other => (other.IsOpen || IsWithoutLogDuring(other, losses))
            && losses.Exists(loss => (IsBefore(loss, other) || MayHaveEndedAt(other, loss))
                && (loss.Author == other.Member || ReplicationPeers.CanBeAbout(facts, loss, other.Member))));
        var restarts = facts.Restarts.Count(restart =>
            restart.Author != outage.Member && losses.Exists(loss => MayHaveCaused(restart, loss)));

        // A process may also have ended so late that nobody has missed it yet.
        var silent = facts.Authors.Except(facts.AllOutages.Where(other => other.IsOpen).Select(other => other.Member))
            .Count(other => losses.Exists(loss => facts.Log.Members[other].Last < loss.At));
        return losses.Count > 0 && losses.Count >= outages + restarts + silent ? losses[^1].At : null;
    }

    /// <summary>Returns the line with which a replica lost a process that has ended; null if there is none.</summary>
    public LogEvent? FindFirstLoss(ProcessEnd end)
    {
        var loss = end switch
        {
            { Shutdown: not null } => null,
            { Restart: not null, Outage: { } outage } when FindRefusalOfSuccessor(outage) is { } refusal =>
                FindLossBeforeRefusal(facts, refusal.At) is { } lost && !HasReply(lost, refusal.At) ? lost : refusal,
            { Restart: { } restart } => FindLossBeforeRestart(facts, restart) ?? FindNamedLoss(end.Outage),
            { EndedAt: { } at } => FindLossBeforeRefusal(facts, at) ?? FindEarlierRefusal(end.Member, at),
            _ => null,
        };

        if (loss is { } early && (HasReply(early, end.Start) || !ReplicationPeers.CanBeAbout(facts, early, end.Member)))
        {
            return null;
        }

        // A process that writes after that had not ended.
        return loss is { At: var lostAt } && lostAt < end.Start && !(end.From - lostAt > MaxDetection)
            && !facts.By(end.Member, lostAt + Moment, end.Start - Moment).Any()
            && !RejectedReplicas.IsSharedBy(facts, loss.Value, end.Member) ? loss : null;
    }

    /// <summary>Returns the longest time from an end to its flag among the other outages; null if unknown.</summary>
    /// <remarks>A replica that was not connected is refused only at its next attempt, which dates no end.</remarks>
    public TimeSpan? FindLongestDetection(LogOutage except) => (
        from outage in facts.AllOutages.TakeLast(MaxCompared)
        where outage != except && outage.First.Kind != LogEventKind.Unheard
        let sign = FindRefusalOfSuccessor(outage) ?? FindNamedLoss(outage)
        where sign is not { Kind: LogEventKind.PrimaryRefused } refusal
            || facts.Next(refusal.Author, LogEventKind.PrimaryLost, refusal.At - Moment)?.At <= refusal.At
        select outage.From - sign?.At).Max();

    /// <summary>Tells where the last dead primaries ran that the answer can name only by their ids.</summary>
    public IEnumerable<string> DescribeAddresses() =>
        from outage in facts.AllOutages.Where(one => one.IsOpen).TakeLast(MaxCompared)
        where LogName.IsNodeId(facts.NameOf(outage.Member)) && facts.Addresses.Of(outage.Member) is null
        from refusal in new[] { FindRefusalOfSuccessor(outage) }.OfType<LogEvent>()
        let address = ReplicationPeers.AddressIn(facts, refusal)
        where address is not null
        select $"{facts.NameOf(outage.Member)} was the primary of {facts.AuthorOf(refusal)}, at {address}.";

    /// <summary>Tells of each refusing primary that is one of several ids without a log and without a cause.</summary>
    /// <remarks>A lost machine takes several nodes with it, and their logs too.</remarks>
    public IEnumerable<string> DescribeUnnamed(List<LikelyCause> incidents)
    {
        var unexplained = incidents.Where(one => one is { Kind: FaultKind.Unknown, Period.Until: null })
            .SelectMany(one => one.Members).Where(member => !facts.Log.Members[member].HasFile).ToHashSet();
        return unexplained.Count < 2 ? [] :
            from refusal in Refusals.TakeLast(MaxCompared)
            where LastsUntilTakeover(refusal)
            let won = facts.Next(refusal.Author, LogEventKind.Promoted, refusal.At).GetValueOrDefault()
            let flagged = FindFlagged(won)
            let address = ReplicationPeers.AddressIn(facts, refusal)
            where address is not null && !won.IsForced && flagged.Count > 1 && flagged.TrueForAll(unexplained.Contains)
            select $"The primary at {address} refused its replica {facts.AuthorOf(refusal)} from "
                + $"{facts.TimeOf(refusal.At)} on, so its process had stopped, unless a firewall rejects connections. "
                + $"Its id is {LogFacts.List(flagged.ConvertAll(facts.NameOf), "or")}.";
    }

    // A replica whose own primary is flagged refuses commands, or holds an election.
    private bool IgnoresVerdict(LogEvent loss, LogOutage outage) => loss.Kind == LogEventKind.PrimaryRefused
        && outage.First.Kind != LogEventKind.Unheard && outage.Listers.Contains(loss.Author)
        && facts.By(loss.Author, loss.At, outage.From + MaxDetection / 4).All(found => found.IsFailure
            || found.Kind is LogEventKind.PrimaryRefused or LogEventKind.Following or LogEventKind.PossiblyFailing)
        && facts.Next(loss.Author, LogEventKind.PrimaryRefused, outage.From + MaxDetection / 4) is not null
        && !MajorityLosses.WasUnavailable(facts.By(loss.Author), outage.From);

    // A log that begins with the loss can lack the reason, which is in the line before.
    private LogEvent? FindIdentified(LogOutage outage) => FindCertainRefusal(outage) ?? Losses.LastOf(loss =>
        IsBefore(loss, outage) && !(facts.Log.Members[outage.Member].Last > loss.At)
        && (loss.Kind == LogEventKind.PrimaryRefused || facts.Log.Members[loss.Author].First < loss.At)
        && ReplicationPeers.Names(facts, loss, outage.Member));

    // Without a majority, the verdict on a node without a log comes only with the repair, however late that is.
    private LogEvent? FindCertainRefusal(LogOutage outage) => FindRefusalOfSuccessor(outage) ?? Refusals.LastOf(first =>
        !facts.Log.Members[outage.Member].HasFile && ReplicationPeers.Names(facts, first, outage.Member)
        && outage.From - first.At > Moment && LastsUntilTakeover(first)
        && !HasReturnedSince(first, outage));

    private bool HasReturnedSince(LogEvent refusal, LogOutage outage) =>
        facts.About(outage.Member, refusal.At, outage.From).Any(found => found.Kind == LogEventKind.Joined);

    private bool LastsUntilTakeover(LogEvent refusal) =>
        facts.Next(refusal.Author, LogEventKind.Promoted, refusal.At) is { } won
        && !facts.By(won.Author, refusal.At, won.At).Any(found => found.Kind == LogEventKind.Synchronized)
        && facts.By(won.Author, won.At - Moment, won.At).Any(found => found.Kind == LogEventKind.PrimaryRefused);

    // As a lasting end has it, so that the start of an incident stays the same once its member is back.
    private LogEvent? FindNamedLoss(LogOutage? outage) => outage is null ? null : Losses.LastOf(loss =>
        IsBefore(loss, outage) && IsSilentSince(loss, outage) && facts.Log.Members[loss.Author].First < loss.At
        && ReplicationPeers.NamedThen(facts, loss, outage.Member));

    // After a cut, the old connection is closed only when a packet is sent again. A new one is refused at once.
    private LogEvent? FindEarlierRefusal(int member, TimeSpan closed) =>
        RefusingPrimaries.FindRefusals(facts, member).FirstOf(refusal => closed - refusal.At <= MaxDetection / 4);

    // A primary that answers runs, also if its answer is an error.
    private bool HasReply(LogEvent loss, TimeSpan until) =>
        facts.By(loss.Author, loss.At, until).Any(found => found.Kind == LogEventKind.ReplicationRefused)
        || facts.Log.PrimaryReplies.Any(found => found.Author == loss.Author && found.At > loss.At && found.At < until);

    private static LogEvent? FindLossBeforeRestart(LogFacts facts, LogEvent restart) =>
        Consequences.FindLossByReplica(facts, restart) is { } loss
        && facts.By(loss.Author, loss.At, loss.At + Moment).Any(found => found.Kind == LogEventKind.PrimaryRefused)
            ? loss : null;

    // A replica that is down itself is refused only after its restart.
    private static LogEvent? FindLossBeforeRefusal(LogFacts facts, TimeSpan at)
    {
        if (facts.Within(at, at).FirstOf(found => found.Kind == LogEventKind.PrimaryRefused) is not { } refusal)
        {
            return null;
        }

        var last = facts.By(refusal.Author, at - MaxDetection, at).LastOf(found => found.Kind
            is LogEventKind.PrimaryLost or LogEventKind.Synchronized or LogEventKind.Promoted);
        return last?.Kind == LogEventKind.PrimaryLost ? last : null;
    }

    // A replica is elected only if its primary is flagged. So if it knows of just one flag, that one refused it.
    private LogEvent? FindRefusalOfSuccessor(LogOutage outage) => Refusals.LastOf(refusal =>
        IsBefore(refusal, outage) && IsSilentSince(refusal, outage) && IsSuccessor(refusal, outage.Member)
        && ReplicationPeers.CanBeAbout(facts, refusal, outage.Member)
        && !HasReturnedSince(refusal, outage));

    // Its next line, if it has one, is that of a new process.
    private bool IsSilentSince(LogEvent refusal, LogOutage outage) =>
        !(facts.Log.Members[outage.Member].Last > refusal.At)
        || (facts.By(outage.Member, refusal.At, facts.End).FirstOrNull() is { Kind: LogEventKind.Started } start
            && start.At > outage.From);

    private IEnumerable<LogEvent> FindFirstRefusals(int member)
    {
        TimeSpan? previous = null;
        foreach (var found in facts.By(member))
        {
            if (found.Kind == LogEventKind.Synchronized)
            {
                previous = null;
            }
            else if (found.Kind == LogEventKind.PrimaryRefused)
            {
                if (!(found.At - previous <= MaxDetection / 4))
                {
                    yield return found;
                }

                previous = found.At;
            }
        }
    }

    private bool IsSuccessor(LogEvent refusal, int member)
    {
        if (facts.Next(refusal.Author, LogEventKind.Promoted, refusal.At) is not { IsForced: false } won)
        {
            return false;
        }

        return FindFlagged(won).SequenceEqual([member]) && !facts.By(refusal.Author, refusal.At, won.At).Any(found =>
            found.Kind is LogEventKind.Synchronized or LogEventKind.FailoverRequested or LogEventKind.Started);
    }

    // The nodes that the author of a line lists as failed at that time.
    private List<int> FindFlagged(LogEvent line) =>
    [
        .. facts.By(line.Author, TimeSpan.MinValue, line.At).Where(found => found.IsFailure)
            .Where(found => found.Kind != LogEventKind.Unheard).Select(found => found.Subject).Distinct()
            .Where(other => MajorityLosses.ListsAsFailed(facts.By(line.Author, TimeSpan.MinValue, line.At), other)),
    ];

    private static bool IsBefore(LogEvent loss, LogOutage outage) =>
        outage.From - loss.At > Moment && outage.From - loss.At <= MaxDetection;

    // No log has the restart with which such an outage can have ended.
    private bool IsWithoutLogDuring(LogOutage outage, List<LogEvent> losses) =>
        !facts.Log.Members[outage.Member].HasFile && losses.Exists(loss => outage.Contains(loss.At));

    private bool WasReplaced(LogOutage outage, TimeSpan before) =>
        facts.Within(outage.From, before).Any(found => found.Kind == LogEventKind.Promoted);

    // A process that hung may have been killed later. Refusals that begin with a log can be of an earlier shutdown.
    private bool MayHaveEndedAt(LogOutage outage, LogEvent loss) => outage.From <= loss.At + Moment
        && (!facts.HasLeft(outage.Member) || loss.At - facts.Log.Members[loss.Author].First <= Moment)
        && !Losses.Exists(earlier => IsBefore(earlier, outage));

    // The process that was started again may be the one that ended then.
    private bool MayHaveCaused(LogEvent restart, LogEvent loss) => restart.At >= loss.At
        && restart.Author != loss.Author
        && facts.By(restart.Author, loss.At + Moment, restart.At).All(found => found.At == restart.At);

    private IEnumerable<LogEvent> FindLosses()
    {
        var reasons = new EventIndex(facts.Log, _ => 0, found => found.Kind is LogEventKind.Stopped
            or LogEventKind.Promoted or LogEventKind.ReplicationRefused or LogEventKind.Joined);
        var closed = facts.Log.Events.Where(found => found.Kind == LogEventKind.ReplicaLost);
        return
            from loss in Refusals.Concat(closed).OrderBy(one => one.At).TakeLast(MaxLosses)
            where !reasons.Of(0, loss.At - Moment, loss.At + Moment).Any(reason => IsReason(reason, loss))
                && !facts.By(loss.Author, loss.At, loss.At + MaxDetection / 3).Any(next => IsRepair(next, loss))
                && !ReplicationPeers.IsClosedByAuthor(facts.Log, loss) && !IsTimeout(loss) && !IsOfOwnPrimary(loss)
            select loss;

        // A spare replica moves to a primary that has lost all of its own.
        bool IsRepair(LogEvent next, LogEvent loss) => next.Kind == LogEventKind.Synchronized
            || (next.Kind == LogEventKind.ReplicaConnected && !IsOfOtherReplica(next, loss));

        bool IsOfOtherReplica(LogEvent next, LogEvent loss) => loss is { Kind: LogEventKind.ReplicaLost, Address: >= 0 }
            && next.Address >= 0 && next.Address != loss.Address
            && facts.Addresses.NodeAt(facts.AddressOf(next)) is { } other
            && facts.Addresses.NodeAt(facts.AddressOf(loss)) is { } lost && other != lost;

        static bool IsReason(LogEvent reason, LogEvent loss) =>
            loss.Kind == LogEventKind.ReplicaLost || reason.Kind == LogEventKind.Stopped;
    }

    // A replica closes its connection as it takes over. After a cut, the old primary can notice that much later.
    private bool IsOfOwnPrimary(LogEvent loss) => loss is { Kind: LogEventKind.ReplicaLost, Address: >= 0 }
        && facts.By(loss.Author, TimeSpan.MinValue, loss.At)
            .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Started)
            is { Kind: LogEventKind.Following } request && request.Address == loss.Address;

    // A primary also drops a replica that has been silent for a minute. The line that says so can be missing.
    private bool IsTimeout(LogEvent loss) => loss.Kind == LogEventKind.ReplicaLost && facts.AllOutages.Any(outage =>
        outage.Contains(loss.At) && loss.At - outage.From is { TotalSeconds: > 30 and < 60 });
}
