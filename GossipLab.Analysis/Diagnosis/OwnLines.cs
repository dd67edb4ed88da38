namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// What a member writes of its own shutdown and start outranks what others believe of it. Every incident is compared
/// with these lines, because a second thing can happen to a member while it is missed.
/// </summary>
internal static class OwnLines
{
    /// <summary>The reservation for an incident that ends with the process of its member.</summary>
    public static readonly LogEvidence OverByEnd =
        new("It counts as over because that process has ended. A network fault can last.", []);

    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxShutdown = TimeSpan.FromSeconds(30);

    /// <summary>Returns the log without the starts that failed. An earlier process may still run.</summary>
    public static ClusterLog WithoutFailedStarts(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.StartFailed))
        {
            return log;
        }

        var failures = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.StartFailed);
        return log with { Events = log.Events.Where(found => !IsOfFailedStart(found)).ToArray() };

        // Valkey ends such a start with a crash report.
        bool IsOfFailedStart(LogEvent found) => found.Kind switch
        {
            LogEventKind.Started or LogEventKind.Resumed or LogEventKind.Identified =>
                failures.Of(found.Author, found.At, found.At + Moment).Any(),
            LogEventKind.Crashed => failures.Of(found.Author, found.At - Moment, found.At + Moment).Any(),
            _ => false,
        };
    }

    /// <summary>Returns the log without the requests for shutdowns that were given up.</summary>
    public static ClusterLog WithoutAbortedShutdowns(ClusterLog log)
    {
        var aborts = log.Events.Where(found => found.Kind == LogEventKind.ShutdownAborted).ToList();
        if (aborts.Count == 0)
        {
            return log;
        }

        var turns = new EventIndex(log, found => found.Author, IsStartOrStop);
        var requests = aborts.SelectMany(abort => turns.Of(abort.Author, abort.At - MaxShutdown, abort.At)
            .LatestFirst().Take(1).Where(found => found.Kind == LogEventKind.Stopped)).ToHashSet();
        return log with { Events = log.Events.Where(found => !requests.Contains(found)).ToArray() };
    }

    /// <summary>Returns a note on each of the last shutdowns that were given up.</summary>
    public static IEnumerable<string> DescribeAbortedShutdowns(LogFacts facts) => facts.Log.AbortedShutdowns
        .TakeLast(MaxTold).Select(abort => $"{facts.AuthorOf(abort)} gave up its shutdown at {facts.TimeOf(abort.At)}, "
            + "and kept running. Look for the reason in its lines before that, such as a failed save.");

    /// <summary>Returns the shutdown with which the log of a member ends; null if there is none.</summary>
    public static LogEvent? FindFinalShutdown(LogFacts facts, int member)
    {
        if (!facts.HasLeft(member))
        {
            return null;
        }

        var last = facts.By(member).LastOf(found => found.Kind != LogEventKind.StartFailed && !found.IsLoadFailure);
        var since = last?.At - MaxShutdown ?? TimeSpan.MaxValue;
        var stop = facts.By(member, since, TimeSpan.MaxValue).LastOf(IsStartOrStop);
        return stop?.Kind == LogEventKind.Stopped ? stop : null;
    }

    /// <summary>Returns the line with which a shutdown begins. A member leaves some seconds before it ends.</summary>
    public static LogEvent BeginOf(LogFacts facts, LogEvent stop) => facts
        .By(stop.Author, stop.At - MaxShutdown, stop.At).LatestFirst()
        .TakeWhile(one => one.Kind != LogEventKind.Started)
        .LastOrDefault(found => found.Kind == LogEventKind.Left && found.Subject == stop.Author, stop);

    /// <summary>Returns whether the process that wrote a line had just left the cluster.</summary>
    public static bool IsLeaving(LogFacts facts, LogEvent line) =>
        facts.HasLeft(line.Author) && BeginOf(facts, line) != line;

    /// <summary>Takes the last line of a shutdown for its first, if the log lacks that.</summary>
    /// <remarks>
    /// A filter for warnings keeps that line, but not the next start. So it counts only before a start, or at the end
    /// of a log that has other lines too. At the end of a log with only warnings, it gets a note.
    /// </remarks>
    public static ClusterLog WithExitsAsStops(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.Exited))
        {
            return log;
        }

        var previous = new int?[log.Members.Count];
        LogEvent[] events = [.. log.Events];
        foreach (var (index, found) in log.Events.Index())
        {
            var before = previous[found.Author];
            if (found.Kind == LogEventKind.Started && before is { } exit && events[exit].Kind == LogEventKind.Exited)
            {
                events[exit] = events[exit] with { Kind = LogEventKind.Stopped, IsInferred = true };
            }

            var isStopping = before is { } stop && events[stop].Kind == LogEventKind.Stopped;
            if (IsStartOrStop(found) || (found.Kind == LogEventKind.Exited && !isStopping))
            {
                previous[found.Author] = index;
            }
        }

        var notes = new List<string>();
        foreach (var index in previous.OfType<int>().Where(index => events[index].Kind == LogEventKind.Exited))
        {
            var member = log.Members[events[index].Author];
            if (member.Last - events[index].At > Moment || member.NewProcesses.Any(at => at > events[index].At))
            {
                continue;
            }

            if (member.IsUnfiltered)
            {
                events[index] = events[index] with { Kind = LogEventKind.Stopped, IsInferred = true };
            }
            else if (notes.Count < MaxTold)
            {
                notes.Add($"{member.Name} was shut down: its log ends with that. The log has only warnings, so it "
                    + "may be filtered and lack a later start.");
            }
        }

        return log with
        {
            Events = Array.FindAll(events, found => found.Kind != LogEventKind.Exited),
            Assumptions = [.. log.Assumptions, .. notes],
        };
    }

    /// <summary>Returns a shutdown that came when the member was already missed, so that it is not the cause.</summary>
    public static LogEvent? FindLateShutdown(LogFacts facts, LogOutage outage)
    {
        if (!facts.HasLeft(outage.Member))
        {
            return null;
        }

        var until = outage.IsOpen ? TimeSpan.MaxValue : outage.End;
        var first = facts.By(outage.Member, outage.From - MaxShutdown, until)
            .FirstOf(found => found.Kind == LogEventKind.Stopped || (IsStartOrStop(found) && found.At > outage.From));
        if (first is not { Kind: LogEventKind.Stopped } stop || BeginOf(facts, stop).At <= outage.From)
        {
            return null;
        }

        if (facts.Log.Program.ReportsProbes)
        {
            return outage.IsListening || stop.At - outage.From > Ending ? stop : null;
        }

        // Its clock may be ahead. Then its replica or primary has seen the connection close before it was missed.
        var hasWitness = facts.Within(outage.From, stop.At + Moment)
            .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.ReplicaLost);
        var isLate = stop.At - outage.From > MaxSkew
            || (hasWitness && !facts.Within(stop.At - MaxSkew, outage.From)
                .Any(found => ClosesWith(facts, found, outage.Member)));
        return isLate ? stop : null;
    }

    /// <summary>Returns whether a line can report the end of a member at the other end of a replication.</summary>
    public static bool ClosesWith(LogFacts facts, LogEvent found, int member) =>
        found.Kind is LogEventKind.PrimaryRefused or LogEventKind.ReplicaLost
        && ReplicationPeers.CanBeAbout(facts, found, member);

    /// <summary>Adds what its members did during an incident, and ends it unless lines show that it lasts.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause.Kind is not (FaultKind.Partition or FaultKind.FrozenProcess or FaultKind.Unknown
            or FaultKind.SendRefused or FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.Shutdown))
        {
            return cause;
        }

        var isEnd = cause.Kind is FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.Shutdown;
        var turns = cause.Members.Select(member => TurnsOf(facts, member, cause.Period))
            .Select(own => own.FindAll(found => !isEnd || found.Kind == LogEventKind.StartFailed))
            .Where(own => own.Count > 0).ToList();
        if (turns.Count == 0)
        {
            return WithAge(facts, cause);
        }

        var told = turns.Take(MaxTold).OrderBy(own => own[0].At).ToList();
        var removal = cause.Kind == FaultKind.Unknown && cause.Outages is [.., var last]
            ? Removals.FindForced(facts, last) : null;
        var latest = cause.Outages.Where(outage => cause.Kind == FaultKind.FrozenProcess && outage.IsListening)
            .Select(outage => (TimeSpan?)outage.From).Append(removal?.At).Max();
        var sentences = told.Select(own => Describe(facts, own, isMeanwhile: isEnd || own[0].At < latest));
        var amended = cause with
        {
            Title = string.Join(' ', sentences.Prepend(cause.Title)),
            For = [.. cause.For, facts.Cite("Its own log tells what followed.", told.SelectMany(own => own).Contains)],
        };
        var ends = turns.Where(own => !IsStillMissing(facts, own[0].Author, cause.Kind))
            .Select(own => own.LastOf(IsStartOrStop)).OfType<LogEvent>().ToList();

        // An incident without a cause is the failure itself, which a shutdown does not end.
        var staysFailed = cause.Kind == FaultKind.Unknown
            && (cause.Period.LastSeen is not null || ends.Exists(end => end.Kind == LogEventKind.Stopped));
        if (cause.Period.Until is not null || ends.Count < cause.Members.Count || staysFailed)
        {
            return amended;
        }

        return amended with
        {
            Period = cause.Period with { Until = ends.Max(end => end.At) },
            Against = cause.Kind == FaultKind.FrozenProcess ? cause.Against : [.. cause.Against, OverByEnd],
        };
    }

    /// <summary>Returns a note about the restarts after a shutdown that are part of no incident.</summary>
    public static IEnumerable<string> DescribeRestarts(LogFacts facts, List<LikelyCause> incidents)
    {
        var untold = facts.Restarts.Where(start => !facts.Starts.IsAfterCrash(start) && !IsTold(start))
            .Select(start => $"{facts.NameOf(start.Author)} at {facts.TimeOf(start.At)}").ToList();
        if (untold.Count > 0)
        {
            var apart = untold.Count < facts.Restarts.Count ? ", apart from the incidents" : "";
            yield return $"Started again after a shutdown or a leave{apart}: {LogFacts.List(untold)}.";
        }

        bool IsTold(LogEvent start) => incidents.Exists(incident => incident.Members.Contains(start.Author)
            && incident.Kind is not (FaultKind.TlsMismatch or FaultKind.PlannedFailover or FaultKind.AccessDenied)
            && incident.Period.From <= start.At + (incident.Kind == FaultKind.OldAddresses ? Ending : TimeSpan.Zero)
            && !(incident.Period.Until < start.At - Ending));
    }

    /// <summary>Names the members whose logs end with their shutdown; null if there are none.</summary>
    public static string? DescribeShutdowns(LogFacts facts)
    {
        var stops = facts.Authors.Select(member => FindFinalShutdown(facts, member)).OfType<LogEvent>().ToList();
        stops.RemoveAll(stop => ReplicationPeers.FindAfterLog(facts, stop.Author) is not null);
        if (stops.Count == 0)
        {
            return null;
        }

        var was = stops.Count == 1 ? "was" : "were";
        return $"{facts.NamesOf(stops.ConvertAll(stop => stop.Author))} {was} shut down "
            + $"{facts.Between(stops.Min(stop => stop.At), stops.Max(stop => stop.At))}, and no start follows.";
    }

    /// <summary>Returns whether a line reports that its author starts, or ends on purpose.</summary>
    public static bool IsStartOrStop(LogEvent found) => found.Kind is LogEventKind.Started or LogEventKind.Stopped;

    // The last of each kind, in the order of time.
    private static List<LogEvent> TurnsOf(LogFacts facts, int member, IncidentPeriod period) =>
    [
        .. facts.By(member, period.From, period.Until ?? TimeSpan.MaxValue)
            .Where(found => found.Kind is LogEventKind.Stopped or LogEventKind.StartFailed
                || (found.Kind == LogEventKind.Started && facts.Restarts.Contains(found)))
            .Reverse().DistinctBy(found => found.Kind).Reverse(),
    ];

    // Only what follows the last start shows that the fault has outlasted it.
    private static bool IsStillMissing(LogFacts facts, int member, FaultKind kind)
    {
        if (FindFinalShutdown(facts, member) is not null)
        {
            return false;
        }

        if (facts.By(member).LastOf(IsStartOrStop) is not { Kind: LogEventKind.Started } start)
        {
            return true;
        }

        var since = facts.By(member, start.At, TimeSpan.MaxValue).ToList();

        // A start ends no cut. The others would have reported its return by now, unless it has another id.
        var needsReturn = kind == FaultKind.Partition || facts.End - start.At > Ending;
        if (needsReturn && !since.Exists(found => found.Kind == LogEventKind.Identified))
        {
            return true;
        }

        return MajorityLosses.WasUnavailable(since, TimeSpan.MaxValue)
            || since.Exists(found => found.IsConnectionError || found.Kind
                is LogEventKind.Suspicion or LogEventKind.SendRefused or LogEventKind.PrimaryUnreachable);
    }

    // Nobody probes a member that is listed as failed, so its end would leave no line.
    private static LikelyCause WithAge(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.FrozenProcess, Period.Until: null, Members: [var member] })
        {
            return cause;
        }

        var accepted = facts.About(member, cause.From, facts.End)
            .LastOf(found => found.Kind == LogEventKind.ConnectionSilent)?.At ?? cause.To;
        var refused = RaftPort.RefusalsOf(facts, member).Where(found => found.At > accepted).ToList();
        var isRejected = FrozenProcesses.IsBehindFirewall(facts, cause, member);
        if (isRejected || refused is not [var first, ..])
        {
            var at = facts.TimeOf(accepted);
            var change = facts.Log.Members[member].HasFile ? "ended" : "ended or woken up";
            var firewall = isRejected ? " Its port of Raft had refused connections before, as with a firewall." : "";
            return cause with { Title = $"{cause.Title} That was so at {at}; it may have {change} since.{firewall}" };
        }

        var lines = refused.Where(found => found.Line >= 0).Take(1).Select(found => facts.Log.Texts[found.Line]);
        var name = facts.NameOf(member);
        return cause with
        {
            Title = $"The process of {name} was frozen or hung, and had ended by {facts.TimeOf(first.At)}.",
            For = [.. cause.For, new LogEvidence("Then its machine refused connections.", [.. lines])],
        };
    }

    private static string Describe(LogFacts facts, List<LogEvent> turns, bool isMeanwhile)
    {
        var steps = turns.Select(found => found.Kind switch
        {
            LogEventKind.Stopped => $"was shut down at {facts.TimeOf(found.At)}",
            LogEventKind.Started => $"was started again at {facts.TimeOf(found.At)}",
            _ when FollowsFailedStart(found) => $"failed to start repeatedly, last at {facts.TimeOf(found.At)}",
            _ => $"failed to start at {facts.TimeOf(found.At)}",
        });
        var when = isMeanwhile ? "Meanwhile" : "Then";
        return $"{when} {facts.NameOf(turns[0].Author)} {LogFacts.List([.. steps])}.";

        bool FollowsFailedStart(LogEvent failure) => facts.By(failure.Author, TimeSpan.MinValue, failure.At - Moment)
            .LastOrDefault().Kind == LogEventKind.StartFailed;
    }
}
