namespace GossipLab.Analysis.Diagnosis;

/// <summary>Brings logs in different time zones to one clock.</summary>
internal static class LogClocks
{
    /// <summary>The offset of each time zone is a multiple of this.</summary>
    public static readonly TimeSpan ZoneStep = TimeSpan.FromMinutes(15);

    /// <summary>The largest difference between two time zones.</summary>
    public static readonly TimeSpan MaxOffset = TimeSpan.FromHours(26);

    private static readonly TimeSpan JoinTolerance = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan VerdictTolerance = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FailureTolerance = TimeSpan.FromSeconds(45);

    /// <summary>Sorts events by time, then by author, so that the order of the files does not matter.</summary>
    public static LogEvent[] InOrder(IEnumerable<LogEvent> events)
    {
        LogEvent[] all = [.. events];
        var keys = new (long Ticks, int Author, int Place)[all.Length];
        for (var place = 0; place < all.Length; place++)
        {
            keys[place] = (all[place].At.Ticks, all[place].Author, place);
        }

        keys.AsSpan().Sort(all.AsSpan());
        return all;
    }

    /// <summary>Returns whether two logs are so far apart that they cannot be about the same incident.</summary>
    public static bool AreApart(LogMember one, LogMember other) =>
        one.First - other.Last > ZoneStep / 2 || other.First - one.Last > ZoneStep / 2;

    /// <summary>
    /// Returns by member what brings its log to the clock of the others: it can report the same moments a multiple of
    /// 15 minutes earlier or later.
    /// </summary>
    public static TimeSpan[] FindShifts(ClusterLog log)
    {
        var authors = log.Members.Index().Where(member => member.Item.HasLog).Select(member => member.Index).ToList();
        if (authors.Count < 2)
        {
            return [];
        }

        var moments = log.Events.Where(found => found.Kind == LogEventKind.Joined || found.IsFailure)
            .ToLookup(found => found.Author);
        var (first, shifts) = log.Program.ReportsProbes
            ? (authors[0], new TimeSpan[log.Members.Count]) : SharedMoments.FindShifts(log, authors);
        var reference = moments[first].ToLookup(found => (found.IsFailure, found.Subject), found => found.At);
        foreach (var member in authors.Where(member => member != first && shifts[member] == TimeSpan.Zero))
        {
            var isApart = AreApart(log.Members[first], log.Members[member]);
            shifts[member] = FindShift(moments[member], reference, first, isApart);
        }

        ShareShifts(log, authors, first, shifts);
        return shifts;
    }

    /// <summary>
    /// Returns a verdict in the log that ends last, long after most, which another log has a multiple of 15 minutes
    /// earlier, and none at its own time. Returns null if there is none, or if that log has no time with the others.
    /// </summary>
    public static (LogEvent Line, TimeSpan Shift)? FindLineAhead(ClusterLog log)
    {
        if (FindLogAhead(log) is not var (author, _)
            || log.Events.LastOf(found => found.IsFailure && found.Author == author) is not { } line)
        {
            return null;
        }

        var distances = log.Events.Where(found => found.IsFailure && found.Subject == line.Subject)
            .Where(found => found.Author != author).Select(found => line.At - found.At).ToList();
        var shifts = distances.Where(IsOfZone);
        return distances.TrueForAll(distance => distance > ZoneStep / 2)
            && shifts.Select(InSteps).ToList() is [var shift, ..] && shift <= MaxOffset ? (line, shift) : null;
    }

    /// <summary>
    /// Returns a start in the log that ends last, after which its node replicates with a peer whose log has that a
    /// multiple of 15 minutes earlier. Returns null if there is none.
    /// </summary>
    public static (LogEvent Start, TimeSpan Shift)? FindStartAhead(ClusterLog log)
    {
        if (FindLogAhead(log) is not var (author, usualEnd))
        {
            return null;
        }

        var ahead = log.Events.Where(found => found.At - usualEnd > ZoneStep / 2).ToList();
        if (ahead is not [{ Kind: LogEventKind.Started } start, ..] || ahead.Exists(found => found.Author != author)
            || ahead.FirstOf(IsOfReplication) is not { } meeting)
        {
            return null;
        }

        var lastOwn = log.Events.LastOf(found => found.Author == author && found.At < start.At)?.At;
        var shifts =
            from found in log.Events
            where found.Author != author && found.At > lastOwn && IsOfReplication(found) && found.Kind != meeting.Kind
            let shift = InSteps(meeting.At - found.At)
            where (meeting.At - found.At - shift).Duration() <= VerdictTolerance && shift <= MaxOffset
            select shift;
        return shifts.ToList() is [var first, ..] ? (start, first) : null;

        static bool IsOfReplication(LogEvent found) =>
            found.Kind is LogEventKind.ReplicaConnected or LogEventKind.Following;
    }

    // The log that ends last, if that is long after most, and it has times in common with them.
    private static (int Author, TimeSpan UsualEnd)? FindLogAhead(ClusterLog log)
    {
        var logs = log.Members.Index().Where(one => one.Item.HasLog).OrderBy(one => one.Item.Last).ToList();
        if (logs is not [_, _, .., var (author, member)])
        {
            return null;
        }

        var usualEnd = logs[logs.Count / 2].Item.Last.GetValueOrDefault();
        return member.Last - usualEnd < ZoneStep / 2 || member.First > usualEnd ? null : (author, usualEnd);
    }

    /// <summary>Returns the difference of time zones that is nearest to a distance.</summary>
    public static TimeSpan InSteps(TimeSpan distance) => Math.Round(distance / ZoneStep) * ZoneStep;

    /// <summary>Returns whether a distance is the difference of two time zones, or none.</summary>
    public static bool IsOfZone(TimeSpan distance) => (distance - InSteps(distance)).Duration() <= VerdictTolerance;

    // A log that has no moment in common with the first one is in the zone of those that cover the same time. The zone
    // of most logs is the one that stays.
    private static void ShareShifts(ClusterLog log, List<int> authors, int first, TimeSpan[] shifts)
    {
        var shifted = authors.FindAll(member => shifts[member] != TimeSpan.Zero);
        var apart = authors.Except(shifted).Where(member => AreApart(log.Members[first], log.Members[member]));
        foreach (var member in apart)
        {
            var alike = shifted.Where(other => !AreApart(log.Members[member], log.Members[other]));
            shifts[member] = alike.Select(other => shifts[other]).Distinct().ToList() is [var only] ? only : default;
        }

        var (usual, count) = authors.CountBy(member => shifts[member]).MaxBy(zone => zone.Value);
        if (2 * count > authors.Count)
        {
            authors.ForEach(member => shifts[member] -= usual);
        }
    }

    // Two members see each other join at the same moment. Failures are less exact, so they count only for logs that
    // have no time in common.
    private static TimeSpan FindShift(IEnumerable<LogEvent> own,
        ILookup<(bool IsFailure, int Subject), TimeSpan> reference, int first, bool isApart)
    {
        const int MaxCompared = 16;
        var shifts = (
            from found in own.Where(one => one.IsFailure ? isApart : one.Subject == first).Take(MaxCompared)
            from time in reference[(found.IsFailure, found.Subject == first ? found.Author : found.Subject)]
                .Take(MaxCompared)
            let shift = Math.Round((time - found.At) / ZoneStep) * ZoneStep
            where (time - found.At - shift).Duration() <= (found.IsFailure ? FailureTolerance : JoinTolerance)
                && shift.Duration() <= MaxOffset
            select shift).Distinct().ToList();
        return shifts is [var only] ? only : TimeSpan.Zero;
    }
}
