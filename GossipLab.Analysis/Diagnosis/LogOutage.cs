namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which others suspected a member or listed it as failed.</summary>
public sealed class LogOutage
{
    // Every member is probed about once per probe interval by somebody, so a suspicion is repeated within seconds.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(15);

    // The result of a connection is logged just before the suspicion that follows from it.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private const int MaxFew = 3;
    private const int MaxComplete = 12; // Of more members that report a failure, not all are kept.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan UsualSuspicion = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan NewFault = TimeSpan.FromSeconds(10);

    private readonly HashSet<int> _accusers = [];
    private readonly HashSet<int> _listers = [];
    private TimeSpan? _failedAt;
    private bool _hasNewId;
    private bool _hasRunOn;
    private bool _followsReturn;
    private LogOutage? _earlier; // An outage that one side reported, and that had not ended at the start of this one.

    private LogOutage(LogEvent first)
    {
        First = first;
        Member = first.Subject;
        From = first.At;
        To = first.At;
    }

    /// <summary>Index of the member.</summary>
    public int Member { get; }

    /// <summary>Time of the first suspicion.</summary>
    public TimeSpan From { get; }

    /// <summary>Time of the last suspicion or declaration of failure.</summary>
    public TimeSpan To { get; private set; }

    /// <summary>Time at which it refuted or was listed as alive again; null if that never happened.</summary>
    public TimeSpan? ReturnedAt { get; private set; }

    /// <summary>Time at which the outage ended, as far as the logs tell.</summary>
    public TimeSpan End => ReturnedAt is { } back && back > To ? back : To;

    /// <summary>Whether a member listed it as failed.</summary>
    public bool IsFailed => _failedAt is not null;

    /// <summary>Whether it was listed as failed, and not as alive again.</summary>
    public bool IsOpen => IsFailed && !(ReturnedAt >= _failedAt);

    /// <summary>Whether its machine accepted connections while the process sent no answer.</summary>
    public bool IsListening { get; private set; }

    /// <summary>Whether its machine refused connections, so that no process was listening.</summary>
    public bool IsRefusing { get; private set; }

    /// <summary>Whether connections to its machine were neither accepted nor refused.</summary>
    public bool IsUnreachable { get; private set; }

    /// <summary>The members that got no answer from it themselves. Others may repeat what these say.</summary>
    public IReadOnlySet<int> Accusers => _accusers;

    /// <summary>The members that listed it as failed. Of a large cluster, only some are known.</summary>
    public IReadOnlySet<int> Listers => _listers;

    /// <summary>The line with which it begins.</summary>
    internal LogEvent First { get; }

    /// <summary>The first line that lists it as failed; null if there is none.</summary>
    internal LogEvent? FirstFailure { get; private set; }

    /// <summary>The outage that began on another side while this one lasted; null if there is none.</summary>
    internal LogOutage? Next { get; private set; }

    /// <summary>Whether it began while another side missed the member, and the member ran.</summary>
    internal bool IsWithinSide { get; private set; }

    /// <summary>Whether a program that also reports returns has listed it as failed.</summary>
    internal bool IsListed { get; private set; }

    /// <summary>Whether only others have seen it again, and none of those that listed it as failed.</summary>
    internal bool IsEndUnreported { get; private set; }

    /// <summary>When lines of its own side of a cut show it alive, which is no return; null without such.</summary>
    internal TimeSpan? OwnSideReturn { get; private set; }

    // One line soon after a return is about the old process, unless others follow.
    private TimeSpan LongestPause => _followsReturn && !IsFailed && From == To ? UsualSuspicion : MaxPause;

    /// <summary>Finds the outages of all members, in the order of their start.</summary>
    /// <param name="log">The events.</param>
    public static IReadOnlyList<LogOutage> Find(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        var authors = log.Members.Count(member => member.HasFile);
        var latest = new LogOutage?[2 * log.Members.Count]; // For each pool.
        var connections = new LogEvent?[latest.Length];
        var wakings = new LogSilence?[log.Members.Count];
        var refusals = new TimeSpan?[log.Members.Count];
        var services = new TimeSpan?[log.Members.Count];
        var outages = new List<LogOutage>();
        var freshStarts = new FreshStarts(log);
        var verdicts = new Lazy<EventIndex>(() => new EventIndex(log, one => one.Subject, one => one.IsFailure));
        foreach (var found in log.Events)
        {
            var pool = found.IsSecondPool ? log.Members.Count : 0;
            var place = pool + found.Subject;
            switch (found.Kind)
            {
                case var kind when kind == LogEventKind.Suspicion || found.IsFailure:
                    var current = latest[place];
                    if (current is null || (current.IsOver(found.At) && !current.IsEndOfLoneSuspicion(found))
                        || (current.IsOfOtherSide(found, authors, wakings[found.Author])
                            && !current.SharesVerdict(verdicts, found))
                        || current.TryEndByStart(freshStarts, found.At)
                        || current.TryEndByNewId(log, services[found.Subject], found.At))
                    {
                        var earlier = current is { IsOpen: true } ? current : null;
                        var followsReturn = current is { IsFailed: true, IsOpen: false }
                            && found.At - current.ReturnedAt <= UsualSuspicion;
                        current = new LogOutage(found) { _earlier = earlier ?? current?._earlier };
                        current._followsReturn = followsReturn;
                        current.IsWithinSide = earlier is { _hasRunOn: true };
                        earlier?.Next = current;
                        latest[place] = current;
                        outages.Add(current);
                        current.AddConnection(connections[place]);
                    }

                    current.Add(found);
                    latest[pool + found.Author]?.AddOwnLine(found);
                    break;
                case LogEventKind.ConnectionSilent or LogEventKind.ConnectionRefused or LogEventKind.ConnectionTimeout:
                    connections[place] = found;
                    latest[place]?.AddConnection(found);
                    break;
                case LogEventKind.Joined when found.Author == found.Subject && latest[place] is { IsOpen: true }:
                    break; // A process that starts lists itself, also if it reaches nobody.
                case LogEventKind.Joined or LogEventKind.OnlyTcpAnswered:
                    latest[place]?.Return(found.At);
                    break;
                case LogEventKind.Available:
                    services[found.Author] = found.At;
                    break;
                case LogEventKind.SendRefused:
                    refusals[found.Author] = found.At;
                    break;
                case LogEventKind.Refutation when found.At - refusals[found.Author] <= Moment
                    && latest[pool + found.Author] is { IsOpen: true }:
                    break; // Nobody hears a member that cannot send.
                case LogEventKind.Refutation:
                    wakings[found.Author] = FindSilenceBefore(log, found) ?? wakings[found.Author];
                    latest[pool + found.Author]?.Return(found.At);
                    break;
            }
        }

        WaitForListers(log, outages);
        EndWithoutListers(log, outages);
        return outages;
    }

    /// <summary>Returns whether the outage lasts at a time.</summary>
    /// <param name="time">The time.</param>
    public bool Contains(TimeSpan time) =>
        time >= From - Moment && (time <= End || (ReturnedAt is null && !HasLapsed(time)));

    /// <summary>Returns whether it is a suspicion that has led to no verdict for long. No line need end one.</summary>
    internal bool HasLapsed(TimeSpan time) => !IsFailed && time - To > ProblemPeriod.Pause;

    /// <summary>Returns the last line of its listers, if the member ran on after that until another outage.</summary>
    internal TimeSpan? FindEndOfWitnesses(ClusterLog log) => FindEndOfWitnesses(log, Next?.From);

    /// <summary>Returns the last line of its listers, if the member ran on after that until a later fault.</summary>
    internal TimeSpan? FindEndOfWitnesses(ClusterLog log, TimeSpan? nextFault) => IsOpen && _listers.Count <= MaxFew
        && log.Program.ReportsProbes && ListedUntil(log) is var last && last < nextFault
        && log.Members[Member].Last > last + NewFault ? last : null;

    // A member can restart or wake up within its side of a partition. That is no return to the other side.
    private static void WaitForListers(ClusterLog log, List<LogOutage> outages)
    {
        var returned = outages.FindAll(one =>
            one is { IsListed: true, IsOpen: false, _hasNewId: false, _listers.Count: <= MaxComplete });
        if (returned.Count == 0)
        {
            return;
        }

        var joins = new EventIndex(log, found => found.Subject, found => found.Kind == LogEventKind.Joined);
        var starts = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Started);
        var conflicts = new EventIndex(log, one => one.Subject, one => one.Kind == LogEventKind.AddressConflict);
        var refusals = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.SendRefused);
        var end = log.Members.Max(member => member.Last);
        var ownSide = new OwnSideReturns(log);
        foreach (var outage in returned)
        {
            if (log.Program.ReportsProbes && !outage.First.IsSecondPool && outage.WaitForOtherSide(ownSide))
            {
                continue;
            }

            var latest = outage.End + NewFault;
            var join = joins.Of(outage.Member, outage.From, TimeSpan.MaxValue)
                .Where(found => found.IsSecondPool == outage.First.IsSecondPool)
                .Where(found => outage._listers.Contains(found.Author) && !IsOutvoted(outage, found))
                .Select(found => (TimeSpan?)found.At).FirstOrDefault();
            var isMissedLater = outage._listers.Any(lister => log.Members[lister].Last > latest)
                || conflicts.Of(outage.Member, outage.End - Moment, latest)
                    .Any(found => outage._listers.Contains(found.Author))
                || (join is null && refusals.Of(outage.Member, outage.End + Moment, TimeSpan.MaxValue).Any());
            var isUnreported = outage._hasRunOn || outage._listers.Select(lister => log.Members[lister].Last)
                .Any(last => last > outage.End + Moment && end - last <= NewFault);
            var isReportedLater = log.Program.ReportsProbes && join > outage.End + Moment;
            var staysFailed = isMissedLater || (isUnreported && IsFoundByNewcomer(outage));
            if (join <= latest ? isReportedLater : staysFailed)
            {
                outage.OwnSideReturn = outage.End;
                outage.ReturnedAt = join;
            }

            outage.IsEndUnreported = log.Program.ReportsProbes && join is null && !outage.IsOpen;
        }

        // A process that starts lists the members of its own side.
        bool IsFoundByNewcomer(LogOutage outage) =>
            joins.Of(outage.Member, outage.End - Moment, outage.End).ToList() is [_, ..] last
            && last.TrueForAll(found => found.Author != outage.Member && IsFirstOfProcess(outage, found));

        // Its first join can take long, as each contact behind a cut has to time out.
        bool IsFirstOfProcess(LogOutage outage, LogEvent join)
        {
            var recent = join.At - MaxPause;
            var from = log.Program.ReportsProbes && outage.From < recent ? outage.From : recent;
            return starts.Of(join.Author, from, join.At + Moment).LastOrNull() is { } start
                && !joins.Of(outage.Member, start.At, recent).Any(found => found.Author == join.Author);
        }

        // A lister that restarts has forgotten its verdict. Those that run on and still refuse the member have not.
        bool IsOutvoted(LogOutage outage, LogEvent join) => IsFirstOfProcess(outage, join)
            && conflicts.Of(outage.Member, join.At, join.At + NewFault).Any(found =>
                outage._listers.Contains(found.Author) && !starts.Of(found.Author, outage.From, found.At).Any());
    }

    // Those that lost a member in a partition can end before the repair. It is back when it meets others of their side.
    private static void EndWithoutListers(ClusterLog log, List<LogOutage> outages)
    {
        var open = outages.FindAll(one => one is { IsListed: true, IsOpen: true, First.IsSecondPool: false }
            && one._listers.Count <= MaxFew && log.Members[one.Member].Last > one.ListedUntil(log) + NewFault);
        if (open.Count == 0)
        {
            return;
        }

        var joins = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Joined);
        var starts = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Started);
        var byMember = outages.ToLookup(outage => outage.Member);
        foreach (var outage in open)
        {
            var meeting = joins.Of(outage.Member, outage.ListedUntil(log), TimeSpan.MaxValue)
                .FirstOf(join => !join.IsSecondPool && byMember[join.Subject].Any(other => IsAcross(outage, other)));
            outage.ReturnedAt = meeting?.At ?? outage.ReturnedAt;
        }

        // The verdict of a member that is alone comes long after its suspicion, which nobody confirms.
        bool IsAcross(LogOutage own, LogOutage other) => other._listers.Contains(own.Member)
            && !other._listers.Overlaps(own._listers)
            && byMember[other.Member].Any(miss => (miss.From - own.From).Duration() <= MaxPause
                && (miss == other || (miss.ReturnedAt is null && miss._accusers.Contains(own.Member))))
            && !starts.Of(other.Member, other.From, TimeSpan.MaxValue).Any();
    }

    // A member that wakes up refutes at once.
    private static LogSilence? FindSilenceBefore(ClusterLog log, LogEvent refutation) =>
        log.Members[refutation.Author].FindSilenceBefore(refutation.At - Spreading) is { } silence
            && (refutation.At - silence.To).Duration() <= Spreading ? silence : null;

    // Returns whether the end was only that of its own side, and is replaced.
    private bool WaitForOtherSide(OwnSideReturns ownSide)
    {
        if (ownSide.FindHolders(this) is not [_, ..] holders)
        {
            return false;
        }

        var meeting = ownSide.FindMeeting(this, holders);
        if (meeting <= End + Moment)
        {
            return false;
        }

        OwnSideReturn = End;
        ReturnedAt = meeting;
        return true;
    }

    private bool TryEndByStart(FreshStarts starts, TimeSpan now)
    {
        if (starts.FindEndOf(this, now) is not { } start)
        {
            return false;
        }

        ReturnedAt = start > To ? start : To;
        return true;
    }

    // No line takes back the verdict on an old id. If its node has served again and is now silent, it failed anew.
    private bool TryEndByNewId(ClusterLog log, TimeSpan? served, TimeSpan now)
    {
        var member = log.Members[Member];
        var isAnew = IsOpen && member.IsRenamed && served > To && now - member.Last > NewFault;
        if (isAnew)
        {
            ReturnedAt = served;
            _hasNewId = true;
        }

        return isAnew;
    }

    private TimeSpan ListedUntil(ClusterLog log) => _listers.Max(lister => log.Members[lister].Last) ?? To;

    // A probe that was under way can fail just after the return. That suspicion lapses like any other.
    private bool IsOver(TimeSpan now) => ReturnedAt is { } back && back > To
        ? now - back > Moment : !IsOpen && now - To > LongestPause;

    // Without a confirmation, the verdict on a member that hangs comes only after the longest time of a suspicion.
    private bool IsEndOfLoneSuspicion(LogEvent verdict) => verdict is { Kind: LogEventKind.DeclaredFailed, Number: 0 }
        && IsListening && ReturnedAt is null && _accusers.Contains(verdict.Author) && verdict.At - To <= 2 * MaxPause;

    // A verdict reaches all members of one side at once. One that probes the member later is on another side, and
    // reports another fault. That needs a sign of a partition: the member ran on, or only a few missed it.
    private bool IsOfOtherSide(LogEvent found, int authors, LogSilence? freeze)
    {
        if (found.Kind != LogEventKind.Suspicion || !IsFailed || _listers.Count > MaxComplete
            || _accusers.Contains(found.Author) || _listers.Contains(found.Author))
        {
            return false;
        }

        // A member that was frozen during the verdict has not heard of it, and finds out for itself when it wakes up.
        if (!_hasRunOn && freeze is { } own && own.From <= From && own.To >= _failedAt && found.At - own.To <= NewFault)
        {
            return false;
        }

        if (_hasRunOn && found.At - To > Spreading)
        {
            return true;
        }

        return found.At - From > NewFault && _accusers.Count <= MaxFew
            && _accusers.Union(_listers).Count() is <= MaxFew and var known && 2 * known < authors;
    }

    // A probe can fail just before the verdict arrives. A suspicion of its own would have taken seconds.
    private bool SharesVerdict(Lazy<EventIndex> verdicts, LogEvent suspicion) => suspicion.At - _failedAt <= Moment
        && verdicts.Value.Of(Member, suspicion.At, suspicion.At + Moment)
            .Any(found => found.Author == suspicion.Author && found.IsSecondPool == First.IsSecondPool);

    private void AddOwnLine(LogEvent found) => _hasRunOn |= found.At > From + Moment;

    private void Add(LogEvent found)
    {
        To = found.At;
        if (found.IsFailure)
        {
            _failedAt = found.At;
            FirstFailure ??= found;
            IsListed |= found.Kind == LogEventKind.Failed;
            _listers.Add(found.Author);
        }
        else
        {
            _accusers.Add(found.Author);
        }
    }

    private void AddConnection(LogEvent? found)
    {
        if (found is { } connection && Contains(connection.At) && (IsFailed || connection.At - To <= 2 * MaxPause)
            && !(_hasRunOn && IsFailed && !_accusers.Contains(connection.Author)))
        {
            IsListening |= connection.Kind == LogEventKind.ConnectionSilent;
            IsRefusing |= connection.Kind == LogEventKind.ConnectionRefused;
            IsUnreachable |= connection.Kind == LogEventKind.ConnectionTimeout;
        }
    }

    // Members that were away themselves learn of the return later.
    private void Return(TimeSpan at)
    {
        // A probe that was under way can fail just after the return. That is no new verdict.
        var isBack = ReturnedAt > To || (IsFailed && !IsOpen && To - ReturnedAt <= Moment);
        var isNew = isBack ? at - End <= Moment : !(IsFailed && IsOver(at));
        if (isNew && !HasLapsed(at))
        {
            ReturnedAt = at;
        }

        for (var earlier = _earlier; earlier is not null; earlier = earlier._earlier)
        {
            earlier.ReturnedAt = at;
        }

        _earlier = null;
    }
}
