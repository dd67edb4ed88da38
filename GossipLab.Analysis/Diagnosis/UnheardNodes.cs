using static GossipLab.Analysis.Diagnosis.MajorityLosses;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the nodes that are absent when others lose the majority: they do not report the loss.</summary>
internal sealed class UnheardNodes(ClusterLog log)
{
    /// <summary>A node whose own connections work can write nothing, while others get no answer from it.</summary>
    public const string MayBeBlocked =
        "or the others do not get through on the cluster bus; these logs cannot tell which.";

    private const int MaxLosses = 200;
    private const int MinMajority = 3;
    private const int MinMissing = 2;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongSilence = TimeSpan.FromMinutes(10);

    // Nodes notice a loss up to half of a usual timeout apart, and a primary reports its end 5 s late.
    private static readonly TimeSpan Noticing = TimeSpan.FromSeconds(12.5);

    private readonly EventIndex _written = new(log, found => found.Author);
    private readonly EventIndex _failures = new(log, _ => 0, found => found.IsFailure);
    private readonly ILookup<int, LogOutage> _outages = LogOutage.Find(log).ToLookup(outage => outage.Member);
    private TimeSpan _until = TimeSpan.MinValue; // End of the last loss that was looked at.

    /// <summary>Returns when such a node was missing. Logs with only warnings lack all verdicts.</summary>
    public static string DescribeTime(LogFacts facts) =>
        facts.Log.IsFiltered ? "while others refused commands" : "while there was no majority";

    /// <summary>Returns an event for each such node, and one for its return.</summary>
    public IEnumerable<LogEvent> Find()
    {
        var files = log.Members.Count(member => member.HasFile);
        var lastLine = log.Members.Max(member => member.Last);
        foreach (var loss in log.Events.Where(found => found.Kind == LogEventKind.LostMajority).TakeLast(MaxLosses))
        {
            if (loss.IsUnconfirmed || loss.At <= _until || HasMajorityElsewhere(loss) || IsStillListed(loss)
                || MayBeListedById(loss) || IsFlaggedAlone(loss) || IsFlaggedLate(loss) || IsDuringScript(loss)
                || _outages[loss.Author].Any(outage => outage.Contains(loss.At) || outage.Contains(loss.At + Together)))
            {
                continue;
            }

            var end = FindEnd(loss) ?? FindEndElsewhere(loss);
            if (end?.At - loss.At < Moment)
            {
                continue; // The others have had no time to report the same.
            }

            _until = end?.At ?? TimeSpan.MaxValue;
            int[] silent =
            [
                .. Enumerable.Range(0, log.MemberCount)
                    .Where(member => IsSilent(member, loss.At) && !MayRefuseAlready(member, loss))
                    .Where(member => !IsTooYoung(member, loss.At, end?.At ?? lastLine)),
            ];

            silent = WithoutLongSilent(silent, loss.At);

            // If the logs end here, a majority that still runs has had no time to name this node. Then only those
            // count that have reported their end, if they can have taken the majority. Nodes without a log can
            // belong to that majority.
            var mayBeMajority = silent.Length >= MinMajority || log.MemberCount > files;
            if (mayBeMajority && 2 * silent.Length > files && lastLine - loss.At < Together / 2)
            {
                silent = Array.FindAll(silent, member => HasJustEnded(member, loss.At) && !IsReplica(member, loss.At));
                if (silent.Length < MinMissing)
                {
                    continue;
                }
            }

            // One node cannot take the majority. The author may have started cut off, also just before the logs begin.
            // With two logs, the quiet one can be that of the majority.
            if (silent is [var only] && (HasJustResumed(loss) || !log.Members[only].HasLog || files < MinMajority)
                && !IsSharedByOthers(loss))
            {
                continue;
            }

            // Replicas do not make the majority. They stay silent also if only the primaries miss each other.
            if (Array.TrueForAll(silent, member => IsReplica(member, loss.At)))
            {
                continue;
            }

            // The majority can be back before a running replica has missed it.
            var isShort = end?.At - loss.At < Noticing;
            foreach (var member in silent.Where(member => !(isShort && IsReplica(member, loss.At))))
            {
                yield return loss with { Kind = LogEventKind.Unheard, Subject = member };
                if (end is { } back && !StaysRefused(member, silent, loss.At, back.At)
                    && FindReturn(member, loss.At, back) is { } join)
                {
                    yield return join with { Kind = LogEventKind.Joined, Subject = member };
                }
            }
        }
    }

    // A log that stayed empty while all others grew tells nothing about this moment, and the others can explain it.
    private int[] WithoutLongSilent(int[] silent, TimeSpan at)
    {
        var active = Array.FindAll(silent, member => log.Members[member].HasLog);
        var haveAllWritten = log.Members.Where(member => member.HasLog).All(member => at - member.First > LongSilence);
        return haveAllWritten && active.Length >= MinMissing ? active : silent;
    }

    // A node misses others only a timeout after its own start.
    private bool IsTooYoung(int member, TimeSpan lostAt, TimeSpan? until) =>
        _written.Of(member, lostAt - Together, lostAt).LastOf(OwnLines.IsStartOrStop)
            is { Kind: LogEventKind.Started } start && until - start.At < Together
        && !_written.Of(member, start.At, lostAt).Any(found => found.IsCrash || found.IsLoadFailure
            || found.Kind == LogEventKind.StartFailed);

    private LogEvent? FindEnd(LogEvent loss) =>
        _written.Of(loss.Author, loss.At, TimeSpan.MaxValue).FirstOf(found => found.Kind == LogEventKind.Available);

    // The node that reported the loss first may have ended since.
    private LogEvent? FindEndElsewhere(LogEvent loss) => Enumerable.Range(0, log.MemberCount)
        .SelectMany(member => _written.Of(member, loss.At, loss.At + Together))
        .Where(found => found.Kind == LogEventKind.LostMajority).Select(FindEnd).MinBy(end => end?.At);

    // A majority with a busy primary runs, but cannot flag the nodes that it has lost.
    private bool IsDuringScript(LogEvent loss) => Enumerable.Range(0, log.MemberCount)
        .Any(member => SlowScripts.MayBlock(_written.Of(member, TimeSpan.MinValue, loss.At), loss.At));

    private bool HasJustResumed(LogEvent loss) =>
        _written.Of(loss.Author, loss.At - Together, loss.At).Any(found => found.Kind == LogEventKind.Resumed);

    private bool IsSharedByOthers(LogEvent loss) => Enumerable.Range(0, log.MemberCount).Any(member =>
        member != loss.Author && _written.Of(member, loss.At - Together, loss.At + Together)
            .Any(found => found.Kind == LogEventKind.LostMajority && found.At > loss.At - Noticing));

    private bool HasJustEnded(int member, TimeSpan at) => _written.Of(member, at - 3 * Together, at)
        .LastOf(OwnLines.IsStartOrStop)?.Kind == LogEventKind.Stopped;

    private bool IsReplica(int member, TimeSpan at) => _written.Of(member, TimeSpan.MinValue, at)
        .LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted)?.Kind
        == LogEventKind.Synchronized;

    // A verdict takes a majority, so the others had one. Those that still reach this node clear it at once.
    private bool IsFlaggedAlone(LogEvent loss) => !IsSharedByOthers(loss)
        && _outages[loss.Author].Any(outage => (outage.From - loss.At).Duration() <= Together);

    // While one of that majority restarts, its verdict has to wait. The author stays cut off long after it.
    private bool IsFlaggedLate(LogEvent loss)
    {
        var end = FindEnd(loss)?.At;
        return _outages[loss.Author].Select(outage => outage.From).Any(at => at > loss.At && !(end < at + Noticing)
            && !_written.Of(loss.Author, at, at + Noticing).Any(found => found.IsFailure) && FollowsRestart(at));

        bool FollowsRestart(TimeSpan at) => EventIndex.Within(EventIndex.AsArray(log.Events), at - 3 * Together / 2, at)
            .Any(found => found.Kind == LogEventKind.Resumed);
    }

    // Nodes that still list this one as failed have not heard from it, and so have no reason to write.
    private bool IsStillListed(LogEvent loss) => Enumerable.Range(0, log.MemberCount).Any(member =>
        ListsAsFailed(_written.Of(member, TimeSpan.MinValue, loss.At), loss.Author)
        && !_outages[member].Any(outage => outage.Contains(loss.At)));

    // A log that has no id can be that of a failed node which it never names.
    private bool MayBeListedById(LogEvent loss) => log.Members[loss.Author].IsAnonymous && !IsSharedByOthers(loss)
        && _outages.Where(own => !log.Members[own.Key].HasFile && own.Any(outage => outage.Contains(loss.At)))
            .Any(own => AllOf(loss.Author).All(found => found.Subject != own.Key));

    // A node that starts finds the cluster as it is. The others may have refused commands since before their logs.
    private bool MayRefuseAlready(int member, LogEvent loss) =>
        _written.Of(loss.Author, loss.At - Together, loss.At).Any(found => found.Kind == LogEventKind.Started)
        && !_written.Of(member, TimeSpan.MinValue, loss.At).Any(found => found.Kind == LogEventKind.Available);

    // A verdict that this node does not learn of was reached on another side.
    private bool HasMajorityElsewhere(LogEvent loss)
    {
        var from = loss.At - Together / 2;
        var known = _written.Of(loss.Author, from - Moment, loss.At + Together / 2 + Moment)
            .Where(found => found.IsFailure).Select(found => found.Subject).ToHashSet();
        return _failures.Of(0, from, loss.At + Together / 2).Any(found => !known.Contains(found.Subject));
    }

    // The majority can be back without this node. Then it is declared failed, or it starts again.
    private LogEvent? FindReturn(int member, TimeSpan lostAt, LogEvent back)
    {
        var next = _written.Of(member, lostAt, back.At + Together).FirstOrNull();
        var isDeclared = _outages[member].Any(outage => outage.From > lostAt && (outage.Contains(back.At)
            || (outage.From > back.At && IsInTime(outage) && !(next?.At < outage.From))));
        if (isDeclared)
        {
            return null;
        }

        // A process that has reported its end is back only with its next start.
        var last = _written.Of(member, TimeSpan.MinValue, back.At)
            .LastOf(found => found.Kind is LogEventKind.Started or LogEventKind.Stopped || found.IsCrash);
        if (last is { Kind: not LogEventKind.Started })
        {
            return _written.Of(member, back.At, TimeSpan.MaxValue).FirstOf(found => found.Kind == LogEventKind.Started);
        }

        // Nor is one whose replica is refused until its next line, a start.
        if (_written.Of(member, lostAt, TimeSpan.MaxValue).FirstOrNull() is { Kind: LogEventKind.Started } late
            && late.At > back.At && IsRefusedThroughout(back.At, late.At))
        {
            return late;
        }

        return next is { Kind: LogEventKind.Started } start && start.At > back.At ? start : back;

        // A verdict can take longer. Then the member has no line up to it.
        bool IsInTime(LogOutage outage) => outage.From - back.At < Together
            || (!_written.Of(member, lostAt, outage.From).Any()
                && (outage.From - back.At < 2 * Together || IsRefusedThroughout(back.At, outage.From)));
    }

    // A primary refuses its replica to the end, nobody is declared failed, and only this node writes nothing more.
    private bool StaysRefused(int member, int[] silent, TimeSpan lostAt, TimeSpan backAt)
    {
        var end = log.Members.Max(one => one.Last) ?? backAt;

        // An empty log may only have been rotated.
        return log.Members[member].HasLog && end - backAt > 2 * Moment && !_failures.Of(0, backAt, end).Any()
            && silent.All(one => _written.Of(one, lostAt, end).Any() == (one != member))
            && Enumerable.Range(0, log.MemberCount).Any(replica => IsRefusedAt(replica, end)
                && CanBePrimaryOf(member, replica) && !_written.Of(replica, backAt, end)
                    .Any(found => found.Kind is LogEventKind.Synchronized or LogEventKind.PrimaryLost));
    }

    private bool CanBePrimaryOf(int member, int replica) =>
        AllOf(replica).LastOf(found => found.Kind == LogEventKind.Following) is not { Address: >= 0 } attempt
        || !ReplicationPeers.HasOtherHost(log, AllOf(member), log.Addresses[attempt.Address]);

    private IEnumerable<LogEvent> AllOf(int member) => _written.Of(member, TimeSpan.MinValue, TimeSpan.MaxValue);

    private bool IsRefusedThroughout(TimeSpan from, TimeSpan to) => Enumerable.Range(0, log.MemberCount).Any(replica =>
        IsRefusedAt(replica, from) && IsRefusedAt(replica, to)
        && !_written.Of(replica, from, to).Any(found => found.Kind == LogEventKind.Synchronized));

    private bool IsRefusedAt(int replica, TimeSpan at) =>
        _written.Of(replica, at - 2 * Moment, at).Any(found => found.Kind == LogEventKind.PrimaryRefused);

    // A failure that a node learns of after the majority is back is no sign that it ran before.
    private IEnumerable<LogEvent> Written(int member, TimeSpan from, TimeSpan to) => _written.Of(member, from, to)
        .Where(found => found.Kind != LogEventKind.Unavailable || found.At < _until);

    // A member would have been flagged soon after its shutdown, so the others had been told to forget this node.
    private bool IsRetired(int member, TimeSpan at) => at - log.Members[member].Last > ProblemPeriod.Pause
        && AllOf(member).LastOf(OwnLines.IsStartOrStop)?.Kind == LogEventKind.Stopped;

    private bool IsSilent(int member, TimeSpan at) => log.Members[member].HasFile && !IsRetired(member, at)
        && !LogCoverage.BeginsAfter(log.Members[member], at) && !IsRefusedAt(member, at + 2 * Moment)
        && !_outages[member].Any(outage => outage.Contains(at))
        && !WasUnavailable(Written(member, TimeSpan.MinValue, at + Together), at + Together)
        && !IsOutside(_written.Of(member, TimeSpan.MinValue, at))
        && !WasUnavailable(Written(member, TimeSpan.MinValue, at), at - Moment)
        && !Written(member, at - Moment, at + Together).Any(IsRefusal)
        && !_written.Of(member, at - Moment, at + Moment).Any(found => found.IsFailure)
        && !_written.Of(member, at - Moment, at).Any(found => found.Kind == LogEventKind.Available)
        && !_written.Of(member, at, TimeSpan.MaxValue).Take(2).Any(found => found.Kind == LogEventKind.Identified);
}
