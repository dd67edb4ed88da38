namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds reports of an election that arrive when its winner no longer leads. Gossip keeps such reports for members that
/// were cut off, and these then write "New leader elected" although there may be none.
/// </summary>
internal sealed class LateElections
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);

    // If the clocks differ, a report can seem to come before its election.
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(3);

    // A server without a leader writes more often than this.
    private static readonly TimeSpan MaxQuiet = TimeSpan.FromSeconds(30);
    private static readonly char[] Separators = [' ', '=', '"', '}'];

    private readonly ClusterLog _log;
    private readonly Dictionary<string, int> _members;
    private readonly EventIndex _terms;

    private LateElections(ClusterLog log)
    {
        _log = log;
        _members = log.Members.Index().DistinctBy(one => one.Item.Name)
            .ToDictionary(one => one.Item.Name, one => one.Index);
        _terms = new EventIndex(log with { Events = log.Elections }, found => found.Author,
            found => found.Kind is LogEventKind.LeadershipAcquired or LogEventKind.LeadershipLost);
    }

    private EventIndex StartsAndStops => field ??= new(_log, found => found.Author, OwnLines.IsStartOrStop);

    private EventIndex Returns => field ??= new(_log, found => found.Author,
        found => found.Kind is LogEventKind.Refutation or LogEventKind.Started);

    private EventIndex Reports => field ??= new(_log with { Events = _log.Elections }, found => found.Author,
        found => found.Kind == LogEventKind.LeaderElected);

    private EventIndex Misses => field ??= new(_log with { Events = _log.Elections }, found => found.Author,
        found => found.Kind == LogEventKind.LeaderMissing);

    private EventIndex Listings => field ??= new(_log, found => found.Subject,
        found => !found.IsSecondPool && (found.IsFailure || found.Kind == LogEventKind.Joined));

    /// <summary>Returns the log without these reports, and with its last report marked if that may be one.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        if (log.Elections.Count == 0)
        {
            return log;
        }

        var search = new LateElections(log);
        LogEvent[] elections = [.. log.Elections.Where(found => !search.IsLate(found))];
        var last = elections.LastOf(found => found.IsElection);
        var isDoubtful = last is { } report && search.MayBeOld(report)
            && log.Members[report.Author].Last - report.At <= MaxQuiet;
        return log with { Elections = elections, DoubtfulElection = isDoubtful ? last : null };
    }

    /// <summary>Adds a reservation to a time without a leader that ends only with such a marked report.</summary>
    public static Interruption WithDoubt(LogFacts facts, Interruption gap) =>
        facts.Log.DoubtfulElection is { } report && (gap.Until - report.At)?.Duration() <= Ending
            ? gap with
            {
                Text = $"{gap.Text} That can be a late report of an old election, as {facts.AuthorOf(report)} had "
                    + "just regained contact with its winner: check that there is a leader now.",
            }
            : gap;

    /// <summary>Returns the name with which the report of an election ends; null for another line.</summary>
    public static string? NameOfWinner(ClusterLog log, LogEvent report) =>
        report is { Kind: LogEventKind.LeaderElected, Line: >= 0 }
            ? log.Texts[report.Line].Split(Separators, StringSplitOptions.RemoveEmptyEntries).LastOrDefault() : null;

    private bool IsLate(LogEvent report)
    {
        if (FindWinner(report) is not { } winner)
        {
            return false;
        }

        var skew = IsRepeated(winner, report) ? TimeSpan.Zero : MaxSkew;
        var term = _terms.Of(winner, TimeSpan.MinValue, report.At + skew).LastOrNull();
        if (term is { Kind: LogEventKind.LeadershipAcquired } won && report.At - won.At <= Ending)
        {
            return false;
        }

        return HasTermEnded(winner, term, report) || (IsSilentAndFailed(winner, report.At) && !IsBehindCut(report))
            || StaysFailedForAuthor(winner, report) || RefusesAround(winner, report.At)
            || (term is null && BeginsWithoutLeading(winner, report)) || HadMissedEndedTerm(winner, term, report)
            || ((MayBeOld(report) || IsRepeatedAfterRestart(report, winner))
                && Misses.Of(report.Author, report.At + Moment, report.At + MaxQuiet).Any());
    }

    // A member reports each election once. One that has not yet reported the last one of the winner does so now.
    private bool HadMissedEndedTerm(int winner, LogEvent? term, LogEvent report) =>
        term is { Kind: LogEventKind.LeadershipLost } end && report.At - end.At > Ending
        && _terms.Of(winner, TimeSpan.MinValue, end.At).LastOf(one => one.Kind == LogEventKind.LeadershipAcquired)
            is { } won && _log.Members[report.Author].First < won.At
        && !Reports.Of(report.Author, won.At - MaxSkew, report.At)
            .Any(one => one != report && FindWinner(one) == winner);

    // The winner's log lacks the election, and only members that are catching up report it now.
    private bool MayBeOld(LogEvent report) => FindWinner(report) is { } winner
        && !_terms.Of(winner, TimeSpan.MinValue, report.At + MaxSkew).Any()
        && EventIndex.Within(EventIndex.AsArray(_log.Elections), report.At - Ending, report.At + Ending)
            .Where(found => found.IsElection).All(found => IsCatchingUp(found, winner));

    // A member that finds the winner again gets old reports at once, or with the next exchange of all state. One that
    // has lost its data gets them once more.
    private bool IsCatchingUp(LogEvent report, int winner)
    {
        var author = report.Author;
        if (IsRepeatedAfterRestart(report, winner))
        {
            return true;
        }

        return !StartsAndStops.Of(author, report.At - MaxQuiet, report.At + MaxQuiet).Any()
            && Listings.Of(winner, report.At - MaxQuiet, report.At)
                .Any(found => found.Kind == LogEventKind.Joined && found.Author == author);
    }

    private bool IsRepeatedAfterRestart(LogEvent report, int winner) =>
        Reports.Of(report.Author, TimeSpan.MinValue, report.At - Ending).LastOrNull() is { } earlier
        && FindWinner(earlier) == winner && StartsAndStops.Of(report.Author, earlier.At, report.At).Any();

    // Its log has ended, and no process listens at its port of Raft before and after the report.
    private bool RefusesAround(int winner, TimeSpan at)
    {
        var member = _log.Members[winner];
        var near = EventIndex.Within(_log.Side.Of(LogEventKind.RaftRefused), at - 2 * Ending, at + 2 * Ending)
            .Where(found => found.At > member.Last && found.Address >= 0
                && member.Addresses.Any(own => LogAddress.Host(own) == LogAddress.Host(_log.Addresses[found.Address])))
            .ToList();
        return near is [var first, .., var last] && first.At < at && last.At > at;
    }

    // A leader reports the end of its term before it misses a leader.
    private bool BeginsWithoutLeading(int winner, LogEvent report) => _log.Members[winner].First <= report.At
        && Misses.Of(winner, report.At, report.At + MaxQuiet).FirstOrNull() is { } miss
        && !_terms.Of(winner, TimeSpan.MinValue, miss.At + Moment).Any()
        && !StartsAndStops.Of(winner, TimeSpan.MinValue, miss.At).Any();

    // A member reports each election once. So of two reports, only the second is about one that follows the first.
    private bool IsRepeated(int winner, LogEvent report) => Reports.Of(report.Author, report.At, report.At + Ending)
        .Any(found => found.At > report.At && FindWinner(found) == winner);

    private int? FindWinner(LogEvent report) =>
        NameOfWinner(_log, report) is { } name && _members.TryGetValue(name, out var winner) ? winner : null;

    // Its own log has the end of its term, and goes on for long enough to have a new one. If that log ends before the
    // report, it may have been copied early, and only a member that has just returned gets an old report.
    private bool HasTermEnded(int winner, LogEvent? term, LogEvent report)
    {
        var at = report.At;
        var margin = Returns.Of(report.Author, at - Ending, at + Moment).Any() ? MaxQuiet : Moment;
        if (!(_log.Members[winner].Last > at - margin))
        {
            return false;
        }

        // A tail can have lost the term, but a process that has started since would report a new one.
        if (term is not { } last)
        {
            return StartsAndStops.Of(winner, TimeSpan.MinValue, at - Ending).Any();
        }

        if (last.Kind != LogEventKind.LeadershipLost)
        {
            return StartsAndStops.Of(winner, last.At + Ending, at - Moment).Any();
        }

        // A server that returns with a higher term learns of the leader at the moment at which it deposes it.
        var isOldTerm = _terms.Of(winner, at - Ending, last.At).All(found => found == last);
        return last.At < (isOldTerm ? at + Moment : at - Moment);
    }

    // If its log was only copied early, the others still list it. One that wakes up lists it for a moment.
    private bool IsSilentAndFailed(int winner, TimeSpan at)
    {
        var member = _log.Members[winner];
        var since = member.FindSilenceBefore(at) is { } gap && gap.To > at ? gap.From : member.Last;
        return since is { } last && at - last > Ending
            && Listings.Of(winner, last, at + Ending).LastOrNull() is { IsFailure: true };
    }

    // Its side can elect a server that the others have lost. A leader that steps down for it has just returned.
    private bool IsBehindCut(LogEvent report) =>
        Listings.Of(report.Author, TimeSpan.MinValue, report.At + Ending).LastOrNull() is { IsFailure: true }
        && !Returns.Of(report.Author, report.At - Ending, report.At + Moment).Any()
        && !_terms.Of(report.Author, report.At - Moment, report.At).Any(one => one.Kind == LogEventKind.LeadershipLost);

    // A member that returns learns of the members that run together with the reports that it has missed.
    private bool StaysFailedForAuthor(int winner, LogEvent report) =>
        (!(_log.Members[winner].Last > report.At) || _log.Members[winner].First > report.At + MaxQuiet)
        && Listings.Of(winner, TimeSpan.MinValue, report.At + Ending)
            .LastOf(found => found.Author == report.Author) is { IsFailure: true } failure && failure.At < report.At;
}
