namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds logs that report the same events as others at the same intervals, but earlier or later. A member that was
/// frozen or cut off is late too, but it hears all at once.
/// </summary>
/// <param name="log">The logs, in one time zone.</param>
internal sealed class ClockSkewSearch(ClusterLog log)
{
    private const int MaxOfLog = 64;
    private const int MaxReferences = 12;
    private const int MinMoments = 2;

    // With fewer logs, the real partner of a replication can be among the missing ones.
    private const int MinWithReplicas = 6;

    // The rules allow for smaller differences.
    private static readonly TimeSpan MinSkew = TimeSpan.FromSeconds(2);

    // With a smaller difference, some reports agree by chance.
    private static readonly TimeSpan MinStep = TimeSpan.FromSeconds(10);

    // Logs that are further apart can have two failures of one member that took the same course.
    private static readonly TimeSpan MaxDrift = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Precision = TimeSpan.FromMilliseconds(100);

    // The reports of the logs that are on one clock so far.
    private readonly List<List<LogEvent>> _aligned = [];

    // Gossip takes some rounds to reach all members, and a broadcast one round trip.
    private TimeSpan Spread => TimeSpan.FromMilliseconds(log.Program.ReportsProbes ? 500 : 110);

    /// <summary>Returns the logs that differ from the one with which most reports agree.</summary>
    public List<ClockSkew> Find()
    {
        var logs = FindReports().OrderByDescending(own => own.Count).ToList();
        var longest = logs.Take(MaxReferences).ToList();
        var reference = longest.MaxBy(own => longest.Where(other => other != own).Sum(one => CountShared(own, one)));
        if (reference is null)
        {
            return [];
        }

        // A log can have reports in common only with one that is aligned after it.
        _aligned.Add(reference);
        logs.Remove(reference);
        var firstPass = logs.OrderByDescending(own => CountShared(own, reference))
            .Select(own => (Reports: own, Skew: Align(own))).ToList();
        var skews = firstPass.Select(one => one.Skew is { Kind: SkewKind.Constant } ? one.Skew : Align(one.Reports));
        return [.. skews.OfType<ClockSkew>().OrderBy(skew => skew.Author)];
    }

    // Returns the last reports of each log. One whose partner is too old to be among those would seem to lack one.
    private IEnumerable<List<LogEvent>> FindReports()
    {
        var logs = log.Events.Where(found => !found.IsSecondPool && SharedReport.Of(found) is not null)
            .GroupBy(found => found.Author).Select(own => WithoutRetries(own).ToList()).ToList();
        var old = (logs.Count > 1 ? logs : []).SelectMany(own => own.SkipLast(MaxOfLog))
            .ToLookup(found => (SharedReport.Of(found), Slot: found.At.Ticks / MinSkew.Ticks));
        return logs.Select(own => own.TakeLast(MaxOfLog).Where(found => !HasOldPartner(found)).ToList())
            .Where(own => own.Count > 0);

        bool HasOldPartner(LogEvent found) => Enumerable.Range(-1, 3)
            .SelectMany(step => old[(SharedReport.Of(found), found.At.Ticks / MinSkew.Ticks + step)])
            .Any(other => other.Author != found.Author && (other.At - found.At).Duration() <= MinSkew);
    }

    // An attempt that is repeated every second fits any shift.
    private static IEnumerable<LogEvent> WithoutRetries(IEnumerable<LogEvent> own)
    {
        var latest = new Dictionary<(LogEventKind, int), TimeSpan>();
        foreach (var found in own)
        {
            var key = (found.Kind, found.Subject);
            if (!latest.TryGetValue(key, out var before) || found.At - before > MinSkew)
            {
                yield return found;
            }

            latest[key] = found.At;
        }
    }

    private static int CountShared(List<LogEvent> own, List<LogEvent> others) =>
        own.Count(found => IsAmong(found, others));

    private static bool IsAmong(LogEvent found, List<LogEvent> others) =>
        others.Exists(other => (other.At - found.At).Duration() <= MinSkew && AreAlike(found, other));

    // A member that joins at another address is another process, however alike its start is.
    private static bool AreAlike(LogEvent one, LogEvent other) => SharedReport.Of(one) == SharedReport.Of(other)
        && !(one.IsAnnouncement && other.IsAnnouncement && one.Address != other.Address);

    private ClockSkew? Align(List<LogEvent> own)
    {
        _aligned.RemoveAll(reports => reports[0].Author == own[0].Author);
        var others = _aligned.SelectMany(reports => reports).ToList();
        var skew = Compare(own, others);
        var shifted = own.ConvertAll(found => found with { At = found.At + (skew?.Shift ?? TimeSpan.Zero) });
        if (skew is null or { Kind: SkewKind.Constant } && _aligned.Count < MaxReferences
            && CountShared(shifted, others) > 0)
        {
            _aligned.Add(shifted);
        }

        return skew;
    }

    private ClockSkew? Compare(List<LogEvent> own, List<LogEvent> others)
    {
        var shared = own.FindAll(found => IsAmong(found, others));
        if (shared.Count == own.Count
            || FindBest(own.Except(shared), others.FindAll(found => !IsAmong(found, own))) is not [_, ..] rivals)
        {
            return null;
        }

        var best = rivals.OrderByDescending(same => same.Count).First();
        var shift = Math.Round(best[best.Count / 2].Shift / Precision) * Precision;
        var isUnique = rivals[^1][0].Shift - rivals[0][0].Shift <= MinSkew;

        // A line that fits in both ways tells nothing.
        var against = shared.FindAll(found => !IsAmong(found with { At = found.At + shift }, others));
        var mutual = own.FindAll(found => IsMutual(found, others));
        against.AddRange(mutual.Except(against).Where(one => !IsMutual(one with { At = one.At + shift }, others)));
        var isTied = own.Exists(found => IsOfSameElection(found, others)
            && !IsOfSameElection(found with { At = found.At + shift }, others));
        if (isUnique && best.Exists(match => IsTelling(match, others)) && KindOf(best, against) is { } kind
            && !MayBeSecondStart(best, others) && !(isTied && kind == SkewKind.Constant))
        {
            return new ClockSkew(own[0].Author, shift, kind);
        }

        var isConfirmed = shared.Count > 0 || mutual.Count > 0;
        return isConfirmed || HasOnlyOwnReadiness(own) ? null : new ClockSkew(own[0].Author, shift, SkewKind.Possible);
    }

    // A node that is added to a cluster begins to serve at a time of its own.
    private bool HasOnlyOwnReadiness(List<LogEvent> own) =>
        HasStart(own[0].Author) && own.TrueForAll(found => found.Kind == LogEventKind.Available);

    // Two members that meet list each other at the same moment.
    private bool IsMutual(LogEvent join, List<LogEvent> others) => join.Kind == LogEventKind.Joined
        && others.Exists(other => other.Kind == join.Kind && other.Author == join.Subject
            && other.Subject == join.Author && (other.At - join.At).Duration() <= Spread);

    // The failovers of a rolling restart come at equal intervals, but each has another winner.
    private bool IsOfSameElection(LogEvent line, List<LogEvent> others) => WinnerOf(line) is { } winner
        && others.Exists(other => WinnerOf(other) == winner && (other.At - line.At).Duration() <= Spread);

    private static int? WinnerOf(LogEvent line) => line.Kind switch
    {
        LogEventKind.Promoted => line.Author,
        LogEventKind.Mentioned => line.Subject,
        _ => null,
    };

    // A new container has a new log, and each start takes the same course. Only a verdict is unique to one run.
    private bool MayBeSecondStart(List<Match> matches, List<LogEvent> others)
    {
        var author = matches[0].Own.Author;
        var first = log.Members[author].First;
        return !matches.Exists(match => match.Own.IsFailure) && matches[0].Shift < -MinStep
            && others.LastOf(found => found.Subject == author && found.At < first)
                is { IsFailure: true } or { Kind: LogEventKind.Left };
    }

    // Members that restart one after the other write the same lines at the same intervals. So a pair has to be about
    // one member, or to be the two ends of a replication that have no other partner.
    private bool IsTelling(Match match, List<LogEvent> others) => match.Own.Kind switch
    {
        LogEventKind.Joined when log.Program.ReportsProbes => HasStart(match.Own.Author)
            ? match.Own.Subject == match.Own.Author && !IsOfRestart(match, others)
            : match.Other.Subject == match.Other.Author,
        LogEventKind.ReplicaConnected or LogEventKind.PrimaryReplied => match.Own.Kind != match.Other.Kind
            && log.Members.Count(member => member.HasFile) >= MinWithReplicas
            && !others.Exists(other => other.Kind == match.Own.Kind && (other.At - match.Other.At).Duration() < Spread),
        _ => match.Own.Subject == match.Other.Subject,
    };

    // A member that restarts lists all others, however long they have run. Two crash loops have the same intervals.
    // A rotated log can begin with a restart, so two starts belong together only if each is the first of its log.
    private bool IsOfRestart(Match match, List<LogEvent> reports) => reports
        .Where(found => found.Kind == LogEventKind.Joined && found.Author == match.Other.Author
            && found.Subject == found.Author && (match.Other.At - found.At).Duration() <= Spread)
        .Any(start => IsLateInLog(start) || IsLateInLog(match.Own));

    private bool IsLateInLog(LogEvent line) => line.At - log.Members[line.Author].First > MinSkew;

    private SkewKind? KindOf(List<Match> matches, List<LogEvent> against)
    {
        var distance = matches[0].Shift.Duration();
        var moments = CountMoments(matches.Select(match => match.Own));

        // A tail can lack the very lines that agree with the others. Each failover has the same lines within seconds.
        var isPlain = against.Count == 0 && distance <= MaxDrift && HasStart(matches[0].Own.Author);
        var episodes = LogFacts.Split(matches.Select(match => match.Own).OrderBy(found => found.At), MinSkew).Count;
        if (episodes < (isPlain ? MinMoments : MinMoments + 1))
        {
            return null;
        }

        // A single report agrees only by chance, and so do those between the displaced ones.
        var first = matches.Min(match => match.Other.At);
        var last = matches.Max(match => match.Other.At);
        if (against.Count <= 1 || distance < MinStep || against.Exists(found => found.At >= first && found.At <= last))
        {
            return moments > 2 * CountMoments(against) ? SkewKind.Constant : null;
        }

        return SkewKind.Step;
    }

    // Returns the pairs of reports for each of the distances that most moments have, in the order of the distances.
    private List<List<Match>> FindBest(IEnumerable<LogEvent> own, List<LogEvent> others)
    {
        var matches = own.SelectMany(found => others.Where(other => AreAlike(found, other)).TakeLast(MaxOfLog)
                .Select(other => new Match(found, other)))
            .Where(match => match.Shift.Duration() <= LogClocks.MaxOffset).OrderBy(match => match.Shift).ToList();
        var candidates = matches.Select((first, place) => matches.Skip(place).Take(MaxOfLog)
            .TakeWhile(match => match.Shift - first.Shift <= Spread).ToList());
        var byMoments = candidates.GroupBy(same => CountMoments(same.Select(match => match.Own)));
        return byMoments.MaxBy(same => same.Key)?.ToList() ?? [];
    }

    private bool HasStart(int member) => log.Members[member].OwnNames.Count > 0;

    private int CountMoments(IEnumerable<LogEvent> reports) =>
        LogFacts.Split(reports.OrderBy(found => found.At), 4 * Spread).Count;

    private sealed record Match(LogEvent Own, LogEvent Other)
    {
        public TimeSpan Shift => Other.At - Own.At;
    }
}
