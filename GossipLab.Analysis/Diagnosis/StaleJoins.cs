namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member that wakes up spreads its old list, and others then list those as alive for some seconds that have ended
/// or were cut off meanwhile. Such a join is no return.
/// </summary>
internal sealed class StaleJoins(ClusterLog log)
{
    private static readonly TimeSpan Waking = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan OneExchange = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(10);

    private EventIndex Starts => field ??= ByAuthor(found => found.Kind == LogEventKind.Started);

    private EventIndex Contacts =>
        field ??= ByAuthor(found => found.Kind is LogEventKind.Joined or LogEventKind.Refutation);

    private EventIndex JoinsBy => field ??= ByAuthor(IsJoin);

    private EventIndex JoinsOf => field ??= BySubject(IsJoin);

    private EventIndex Accusations => field ??= BySubject(found => found.Kind == LogEventKind.Suspicion);

    private EventIndex Refusals => field ??= BySubject(found => found.Kind == LogEventKind.ConnectionRefused);

    private EventIndex Verdicts => field ??= BySubject(found => found.IsFailure && !found.IsSecondPool);

    private EventIndex Refutations =>
        field ??= new EventIndex(log, _ => 0, found => found.Kind == LogEventKind.Refutation);

    /// <summary>Returns the log without those joins.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        var joins = new StaleJoins(log);
        return log.Events.Any(joins.IsStale)
            ? log with { Events = log.Events.Where(found => !joins.IsStale(found)).ToArray() } : log;
    }

    private static bool IsJoin(LogEvent found) => found is { Kind: LogEventKind.Joined, IsSecondPool: false };

    private EventIndex ByAuthor(Func<LogEvent, bool> which) => new(log, found => found.Author, which);

    private EventIndex BySubject(Func<LogEvent, bool> which) => new(log, found => found.Subject, which);

    private bool IsStale(LogEvent found)
    {
        if (found.Kind != LogEventKind.Joined || !(IsSilent(found) || IsUncovered(found) || IsUnaware(found))
            || !Accusations.Of(found.Subject, found.At, found.At + MaxSkew).Any())
        {
            return false;
        }

        var isRefuted = Refutations.Of(0, found.At - Waking, found.At + Waking).Any();
        if (IsUncovered(found))
        {
            return ((isRefuted || ComesWithOther(found)) && IsRefusedAtOnce(found))
                || (ComesWithOther(found) && FailsAtOnce(found));
        }

        if (!IsSilent(found))
        {
            return ComesWithOther(found) && FailsAgain(found);
        }

        return log.Members[found.Subject].HasLog
            ? isRefuted || ComesWithOther(found) : isRefuted && ComesWithOther(found) && IsUnshared(found);
    }

    private bool IsSilent(LogEvent join) => !(join.At - log.Members[join.Subject].Last <= MaxSkew) || IsDown(join);

    // The next line of the member is that of a new process.
    private bool IsDown(LogEvent join) => log.Members[join.Subject].FindSilenceBefore(join.At - MaxSkew) is { } silence
        && silence.To - join.At > MaxSkew && Starts.Of(join.Subject, silence.To, silence.To + Waking).Any();

    private bool IsUncovered(LogEvent join) => log.Members[join.Subject].First - join.At > MaxSkew;

    // A member that is reached again refutes its failure, or lists the others again.
    private bool IsUnaware(LogEvent join) => !join.IsSecondPool && log.Program.ReportsProbes
        && !Contacts.Of(join.Subject, join.At - MaxSkew, join.At + MaxSkew).Any();

    // A process that has started opens its ports before it joins.
    private bool IsRefusedAtOnce(LogEvent join)
    {
        var first = JoinsOf.Of(join.Subject, join.At - Waking, join.At).FirstOrDefault(join).At;
        return Refusals.Of(join.Subject, first, first + Waking).Any();
    }

    // The first probe after the join fails, and so do all until the verdict.
    private bool FailsAtOnce(LogEvent join) =>
        Accusations.Of(join.Subject, join.At, join.At + Waking).Any() && FailsAgain(join);

    private bool FailsAgain(LogEvent join) =>
        Verdicts.Of(join.Subject, join.At, join.At + MaxSkew).Any(found => found.Author == join.Author);

    // The one that wakes up is listed in the same exchange.
    private bool ComesWithOther(LogEvent join) => JoinsBy.Of(join.Author, join.At - OneExchange, join.At + OneExchange)
        .Any(other => other.Subject != join.Subject && other.Subject != join.Author);

    // Without its own log, only this speaks against a return: others meet the one that woke up, but not this one.
    private bool IsUnshared(LogEvent join) =>
        JoinsOf.Of(join.Subject, join.At - MaxSkew, join.At + MaxSkew).All(other => other.Author == join.Author)
        && JoinsBy.Of(join.Author, join.At - OneExchange, join.At + OneExchange).Any(woken => JoinsOf
            .Of(woken.Subject, join.At - Waking, join.At + Waking).Any(other => other.Author != join.Author));
}
