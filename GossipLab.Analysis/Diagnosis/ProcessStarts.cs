namespace GossipLab.Analysis.Diagnosis;

/// <summary>The restarts in a log. One without a shutdown before it follows a crash.</summary>
internal sealed class ProcessStarts
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ShutdownDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxDowntime = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan WarmUp = TimeSpan.FromMinutes(5);

    private readonly LogFacts _facts;
    private readonly List<LogEvent> _restarts = [];
    private readonly HashSet<LogEvent> _crashes = [];
    private readonly Dictionary<LogEvent, LogEvent> _shutdowns = [];

    // The first start in a log is a restart only if the member was listed before, by a log in the same time zone.
    public ProcessStarts(LogFacts facts)
    {
        _facts = facts;
        var log = facts.Log;
        var withEarlyStart = log.Events.Where(found => found is { Kind: LogEventKind.Started, IsLateStart: false })
            .Select(found => found.Author).ToHashSet();
        var knownSince = new TimeSpan?[log.Members.Count];
        var started = new TimeSpan[log.Members.Count];
        var stops = new LogEvent?[log.Members.Count];
        var lateLines = new TimeSpan?[log.Members.Count];
        TimeSpan? lastLoss = null;
        foreach (var found in log.Events)
        {
            // A server can be started again as a client, which writes only the late line.
            var isRepetition = found.IsLateStart && withEarlyStart.Contains(found.Author)
                && stops[found.Author] is null && !(lateLines[found.Author] < found.At - StartDuration);
            if (found.Kind == LogEventKind.Started)
            {
                lateLines[found.Author] = found.IsLateStart ? found.At : null;
            }

            if (found.Kind == LogEventKind.Started && !isRepetition)
            {
                var isKnown = knownSince[found.Author] < found.At - StartDuration
                    || stops[found.Author]?.Kind == LogEventKind.Stopped
                    || (found.At - lastLoss <= MaxDowntime && IsResumed(found)) || FollowsRoutine(found)
                    || FollowsSnapshot(found) || IsMissedAt(found) || IsWelcomedBack(found);
                if (isKnown && IsOfNewProcess(found, started[found.Author]) && !IsUnderNewName(found))
                {
                    Add(found, stops[found.Author]);
                }

                started[found.Author] = found.At;
                stops[found.Author] = null;
            }
            else if (found.Kind == LogEventKind.Stopped || (found.Kind == LogEventKind.Left && !IsForced(found)))
            {
                stops[found.Subject] ??= found;
            }
            else if (IsOfUnseenStart(found) && found.At - stops[found.Subject]?.At > StartDuration)
            {
                stops[found.Subject] = null;
            }
            else if (found.Kind is LogEventKind.PrimaryLost or LogEventKind.ReplicaLost or LogEventKind.PrimaryRefused
                && !ReplicationPeers.IsClosedByAuthor(log, found))
            {
                lastLoss = found.At;
            }

            if (!(knownSince[found.Author] <= found.At))
            {
                knownSince[found.Author] = found.At;
            }

            if (knownSince[found.Subject] is null && !found.IsJoin
                && !LogClocks.AreApart(log.Members[found.Author], log.Members[found.Subject]))
            {
                // If the clocks differ, the first start of a member seems to follow its join.
                knownSince[found.Subject] = found.Kind == LogEventKind.Joined ? found.At + MaxSkew : found.At;
            }
        }

        AddSimultaneous();
    }

    /// <summary>The starts of processes that the logs knew before, in the order of time.</summary>
    public IReadOnlyList<LogEvent> Restarts => _restarts;

    /// <summary>Returns whether a start is a restart without a shutdown or a leave before it.</summary>
    public bool IsAfterCrash(LogEvent start) => _crashes.Contains(start);

    /// <summary>Returns the shutdown or the leave before a restart; null if there is none.</summary>
    public LogEvent? ShutdownBefore(LogEvent restart) => _shutdowns.TryGetValue(restart, out var stop) ? stop : null;

    /// <summary>Returns whether the author of an event has started only minutes before.</summary>
    public bool IsStarting(LogEvent found) =>
        _facts.By(found.Author, found.At - WarmUp, found.At).Any(one => one.Kind == LogEventKind.Started);

    /// <summary>Returns whether a start is at the beginning of its log, which then cannot show a shutdown.</summary>
    public bool BeginsLog(LogEvent? start) =>
        start is { } found && found.At - _facts.Log.Members[found.Author].First <= StartDuration;

    /// <summary>Returns whether a log begins too late to show a shutdown before a start.</summary>
    public bool MayHideShutdown(LogEvent? start)
    {
        if (start is not { } found)
        {
            return false;
        }

        // Most lines of a shutdown are not known as such, and the time until the start can be long.
        var member = _facts.Log.Members[found.Author];
        var lastLine = member.Silences.TakeWhile(silence => silence.To <= found.At)
            .Where(silence => found.At - silence.To <= StartDuration).Select(silence => silence.From)
            .LastOrDefault(found.At);
        return BeginsLog(found) || (lastLine - member.First <= ShutdownDuration
            && !_facts.By(found.Author, TimeSpan.MinValue, found.At - StartDuration).Any(OwnLines.IsStartOrStop));
    }

    /// <summary>Returns whether an earlier process has saved its data, which can be all that its log has.</summary>
    public bool FollowsSnapshot(LogEvent start) =>
        _facts.Log.Saves.Any(save => save.Author == start.Author && save.At < start.At - StartDuration);

    /// <summary>Returns whether a member wrote on while it was missed, so that it was cut off before a start.</summary>
    /// <remarks>Starts that fail do not count, nor do the last lines of a leave that had begun before.</remarks>
    public bool RanDuring(LogOutage outage, LogEvent start) => !(ShutdownBefore(start)?.At <= outage.From)
        && _facts.By(outage.Member, outage.From + StoppedProcesses.Ending, start.At)
            .Where(found => found.Kind == LogEventKind.Suspicion || found.At <= start.At - StoppedProcesses.Ending)
            .Any(found => !found.IsLoadFailure && found.Kind != LogEventKind.StartFailed);

    /// <summary>Returns the last probe of a member that was missed before a start, but ran on; or null.</summary>
    public TimeSpan? FindLastProbe(LogEvent start) =>
        _facts.OutagesOf(start.Author).Any(outage => outage.Contains(start.At) && RanDuring(outage, start))
            ? _facts.By(start.Author, TimeSpan.MinValue, start.At).LastOf(one => one.Kind == LogEventKind.Suspicion)?.At
            : null;

    private void Add(LogEvent restart, LogEvent? stop)
    {
        _restarts.Add(restart);
        if (stop is { } shutdown)
        {
            _shutdowns[restart] = shutdown;
        }
        else
        {
            _crashes.Add(restart);
        }
    }

    // If all logs begin anew, only the last to start has lines of others before it. The others have restarted too.
    private void AddSimultaneous()
    {
        var first = _restarts.FirstOf(start => BeginsLog(start) && (IsResumed(start) || IsOfWipedCluster(start)));
        if (first is not { } known)
        {
            return;
        }

        var others = _facts.Within(known.At - StartDuration, known.At + StartDuration)
            .Where(found => found.Kind == LogEventKind.Started && BeginsLog(found))
            .Where(found => IsResumed(found) || IsOfWipedCluster(found))
            .DistinctBy(found => found.Author).Where(found => !_restarts.Exists(one => IsSame(one, found))).ToList();
        foreach (var start in others)
        {
            _restarts.Insert(_restarts.FindLastIndex(one => one.At <= start.At) + 1, start);
            _crashes.Add(start);
        }

        static bool IsSame(LogEvent one, LogEvent other) =>
            one.Author == other.Author && (one.At - other.At).Duration() <= StartDuration;
    }

    // Several lines can report one start. But a process introduces itself only once, also in a fast crash loop.
    private bool IsOfNewProcess(LogEvent start, TimeSpan previous)
    {
        return previous < start.At - StartDuration
            || (_facts.By(start.Author, previous, start.At).Any(found => found.At < start.At && IsIntroduction(found))
                && _facts.By(start.Author, start.At, start.At + StartDuration).Any(IsIntroduction));

        static bool IsIntroduction(LogEvent found) => found.Kind is LogEventKind.Resumed or LogEventKind.Identified
            || (found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author == found.Subject);
    }

    // The lines before such a start are those of the member whose pings now arrive, and whose end the others report.
    private bool IsUnderNewName(LogEvent start)
    {
        var ping = _facts.By(start.Author, start.At, start.At + MaxSkew)
            .FirstOf(found => found.Kind == LogEventKind.UnexpectedPing && !_facts.Log.Members[found.Subject].HasFile);
        if (ping is not { Subject: var former })
        {
            return false;
        }

        var earlier = start.At - StartDuration;
        return !_facts.About(start.Author, TimeSpan.MinValue, earlier).Any(found => found.IsAnnouncement)
            && !_facts.About(start.Author, TimeSpan.MinValue, start.At + MaxSkew)
                .Any(found => found.Kind is LogEventKind.AddressConflict or LogEventKind.Suspicion)
            && _facts.By(start.Author, TimeSpan.MinValue, earlier).All(found => found.Subject != former);
    }

    // A member can return from a leave, and end again, before its log begins.
    private bool IsOfUnseenStart(LogEvent found) => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
        && _facts.Log.Members[found.Subject].First - found.At > MaxSkew;

    // After a rotation, the earlier process can have left only routine lines, such as those of snapshots.
    private bool FollowsRoutine(LogEvent start) => start.At - _facts.Log.Members[start.Author].First > MaxSkew
        && (IsResumed(start) || IsRejoining(start));

    // It remembers its cluster, and a member that has run since before its log lists it as alive again.
    private bool IsWelcomedBack(LogEvent start) => IsRejoining(start)
        && _facts.About(start.Author, start.At, start.At + StartDuration).Any(found =>
            found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author != start.Author
            && _facts.Log.Members[found.Author].First < start.At - Moment && !HasStarted(found.Author, found.At));

    private bool IsRejoining(LogEvent start) => _facts.Log.Rejoins
        .Any(found => found.Author == start.Author && (found.At - start.At).Duration() <= StartDuration);

    private bool HasStarted(int member, TimeSpan until) => _facts.By(member, TimeSpan.MinValue, until + StartDuration)
        .Any(found => found.Kind == LogEventKind.Started);

    // A server without its state remembers nobody, but the others go on to miss its earlier process.
    private bool IsMissedAt(LogEvent start)
    {
        if (start.Number != 0 || _facts.About(start.Author, start.At - StartDuration, start.At + MaxDetection)
                .FirstOf(found => found.Author != start.Author && !found.IsConnectionError)
            is not { Kind: LogEventKind.Suspicion or LogEventKind.DeclaredFailed or LogEventKind.Failed } miss)
        {
            return false;
        }

        // A witness whose clock is behind has seen this very process join. No cluster has a leader before it forms.
        var hadLeader = _facts.Log.Elections.Any(found => found.IsElection && found.At < start.At - ShutdownDuration);
        var witnessStart = _facts.By(miss.Author, TimeSpan.MinValue, miss.At)
            .LastOf(found => found.Kind == LogEventKind.Started);
        return witnessStart is null ? miss.At <= start.At + ShutdownDuration || IsOfNewCluster(start)
            : hadLeader && witnessStart?.At < start.At - ShutdownDuration && IsOfNewCluster(start);
    }

    private bool IsOfWipedCluster(LogEvent start) => start.Number == 0 && IsOfNewCluster(start);

    private bool IsOfNewCluster(LogEvent start) => _facts.Log.Side.Of(LogEventKind.Bootstrapped)
        .Any(found => found.At >= start.At && found.At <= start.At + MaxDetection);

    private bool IsResumed(LogEvent start) =>
        _facts.By(start.Author, start.At, start.At + StartDuration).Any(found => found.Kind == LogEventKind.Resumed);

    // Others can remove a member that has failed. That is no leave of its own.
    private bool IsForced(LogEvent leave) => leave.IsForced
        || (_facts.Log.Members[leave.Subject].First < leave.At - MaxSkew && Removals.IsDoubtful(_facts, leave))
        || _facts.About(leave.Subject, leave.At - MaxDowntime, leave.At)
            .LastOrDefault(found => found.IsFailure || found.Kind == LogEventKind.Joined).IsFailure;
}
