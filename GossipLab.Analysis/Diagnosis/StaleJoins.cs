namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member that wakes up spreads its old list, and others then list those as alive for some seconds that have ended
/// meanwhile. Such a join is no return.
/// </summary>
internal static class StaleJoins
{
    private static readonly TimeSpan Waking = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan OneExchange = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(10);

    /// <summary>Returns the log without those joins.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        var starts = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Started);
        if (!log.Events.Any(found => found.Kind == LogEventKind.Joined && (IsSilent(found) || IsUncovered(found))))
        {
            return log;
        }

        var refutations = new EventIndex(log, _ => 0, found => found.Kind == LogEventKind.Refutation);
        var accusations = new EventIndex(log, found => found.Subject, found => found.Kind == LogEventKind.Suspicion);
        var refusals = new EventIndex(log, found => found.Subject, IsRefusal);
        var verdicts = new EventIndex(log, found => found.Subject, found => found.IsFailure && !found.IsSecondPool);
        var joinsBy = new EventIndex(log, found => found.Author, IsJoin);
        var joinsOf = new EventIndex(log, found => found.Subject, IsJoin);
        return log with { Events = log.Events.Where(found => !IsStale(found)).ToArray() };

        static bool IsJoin(LogEvent found) => found is { Kind: LogEventKind.Joined, IsSecondPool: false };

        static bool IsRefusal(LogEvent found) => found.Kind == LogEventKind.ConnectionRefused;

        bool IsSilent(LogEvent join) => !(join.At - log.Members[join.Subject].Last <= MaxSkew) || IsDown(join);

        // The next line of the member is that of a new process.
        bool IsDown(LogEvent join) => log.Members[join.Subject].FindSilenceBefore(join.At - MaxSkew) is { } silence
            && silence.To - join.At > MaxSkew && starts.Of(join.Subject, silence.To, silence.To + Waking).Any();

        bool IsUncovered(LogEvent join) => log.Members[join.Subject].First - join.At > MaxSkew;

        bool IsStale(LogEvent found)
        {
            if (found.Kind != LogEventKind.Joined || !(IsSilent(found) || IsUncovered(found))
                || !accusations.Of(found.Subject, found.At, found.At + MaxSkew).Any())
            {
                return false;
            }

            var isRefuted = refutations.Of(0, found.At - Waking, found.At + Waking).Any();
            if (IsUncovered(found))
            {
                return ((isRefuted || ComesWithOther(found)) && IsRefusedAtOnce(found))
                    || (ComesWithOther(found) && FailsAtOnce(found));
            }

            return log.Members[found.Subject].HasLog
                ? isRefuted || ComesWithOther(found) : isRefuted && ComesWithOther(found) && IsUnshared(found);
        }

        // A process that has started opens its ports before it joins.
        bool IsRefusedAtOnce(LogEvent join)
        {
            var first = joinsOf.Of(join.Subject, join.At - Waking, join.At).FirstOrDefault(join).At;
            return refusals.Of(join.Subject, first, first + Waking).Any();
        }

        // The first probe after the join fails, and so do all until the verdict.
        bool FailsAtOnce(LogEvent join) => accusations.Of(join.Subject, join.At, join.At + Waking).Any()
            && verdicts.Of(join.Subject, join.At, join.At + MaxSkew).Any(found => found.Author == join.Author);

        // The one that wakes up is listed in the same exchange.
        bool ComesWithOther(LogEvent join) => joinsBy.Of(join.Author, join.At - OneExchange, join.At + OneExchange)
            .Any(other => other.Subject != join.Subject && other.Subject != join.Author);

        // Without its own log, only this speaks against a return: others meet the one that woke up, but not this one.
        bool IsUnshared(LogEvent join) =>
            joinsOf.Of(join.Subject, join.At - MaxSkew, join.At + MaxSkew).All(other => other.Author == join.Author)
            && joinsBy.Of(join.Author, join.At - OneExchange, join.At + OneExchange).Any(woken => joinsOf
                .Of(woken.Subject, join.At - Waking, join.At + Waking).Any(other => other.Author != join.Author));
    }
}
