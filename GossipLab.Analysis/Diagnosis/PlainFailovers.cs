using static GossipLab.Analysis.Diagnosis.DataLosses;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the failovers for which the logs neither show a loss of writes nor rule one out.</summary>
internal static class PlainFailovers
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRequest = FailedHandovers.MaxRequest;
    private static readonly TimeSpan MaxReconnect = TimeSpan.FromSeconds(20);

    /// <summary>Returns the lines with which their winners took over.</summary>
    /// <remarks>A replica that is asked to do so first waits for all writes of its primary, unless forced.</remarks>
    public static List<LogEvent> Find(LogFacts facts) =>
    [
        .. from won in facts.Log.Events
           where won.Kind == LogEventKind.Promoted && !IsWarnedOf(facts, won.At)
           where !HasOldPrimaryContinued(facts, won) && !WasInSyncAtShutdown(facts, won)
           where !facts.Log.Side.Of(LogEventKind.ReplicaAhead)
               .Any(refusal => ReplacedPrimaries.FindLastTurn(facts, refusal) == won)
           where !FailedHandovers.IsOrderly(facts, won)
           select won,
    ];

    /// <summary>Returns one note for all of them; none if there is no such failover.</summary>
    public static IEnumerable<string> Describe(LogFacts facts)
    {
        if (Find(facts) is not [.., var won] takeovers)
        {
            yield break;
        }

        var condition = ConditionOf(facts, [won]);
        var rescue = !MayStillRun(facts, won) ? "" : " If the old primary still runs, it has them until it rejoins: "
            + "run SAVE there and copy its files before you repair the network.";
        yield return $"Writes that had not reached {facts.NameOf(won.Author)} when it took over at "
            + $"{facts.TimeOf(won.At)} are lost{condition}. {DescribeLead(facts, won)}"
            + DescribeEarlier(facts, takeovers[..^1], won) + DescribeUnseenCopy(facts, won) + rescue;
    }

    /// <summary>Returns whether the process before the present one of a node ended with its replicas in sync.</summary>
    public static bool HasEndedInSync(LogFacts facts, LogEvent line)
    {
        var start = facts.Restarts.LastOf(one => one.Author == line.Author && one.At <= line.At);
        if (start is not { } restart || facts.Starts.ShutdownBefore(restart) is not { } stop)
        {
            return false;
        }

        return Has(LogEventKind.ReplicasCompared) && !Has(LogEventKind.ReplicaLagging)
            && facts.Next(line.Author, LogEventKind.Available, restart.At)?.At >= line.At;

        bool Has(LogEventKind kind) => EventIndex.Within(facts.Log.Side.Of(kind), stop.At - Moment, restart.At)
            .Any(found => found.Author == line.Author);
    }

    /// <summary>Returns whether that note says how to save the writes.</summary>
    public static bool HasRescue(LogFacts facts) => Find(facts) is [.., var won] && MayStillRun(facts, won);

    // After a restart from a snapshot, the winner can be behind although it had all writes.
    private static bool WasBehind(LogFacts facts, LogEvent won) => facts.Log.Side
        .Of(LogEventKind.ReplicaMayBeAhead).Any(line => line.Author == won.Author && line.At >= won.At
            && !(facts.Next(won.Author, LogEventKind.Started, won.At)?.At <= line.At));

    private static string DescribeLead(LogFacts facts, LogEvent won) => WasBehind(facts, won)
        ? "The old primary was ahead (\"Requested offset for second ID\"), by writes or only by its pings."
        : "No known line tells whether there were any.";

    private static string DescribeEarlier(LogFacts facts, List<LogEvent> takeovers, LogEvent last)
    {
        var byLead = takeovers.ToLookup(won => WasBehind(facts, won) == WasBehind(facts, last));
        var same = byLead[true].ToList();
        var others = byLead[false].ToList();
        var alike = same.Count == 0 ? "" : $" The same holds for {Name(facts, same)}.";
        return others.Count == 0 ? alike
            : $"{alike} Such writes are also lost for {Name(facts, others)}. {DescribeLead(facts, others[^1])}";
    }

    private static string Name(LogFacts facts, List<LogEvent> takeovers)
    {
        var names = takeovers.Count <= MaxTold ? ListWithTimes(facts, takeovers)
            : $"{takeovers.Count} failovers {facts.Between(takeovers[0].At, takeovers[^1].At)}";
        return names + ConditionOf(facts, takeovers);
    }

    private static string ConditionOf(LogFacts facts, List<LogEvent> takeovers) => takeovers switch
    {
        _ when !takeovers.Exists(won => MayLackRequest(facts, won)) => "",
        [_] => ", unless somebody asked for that failover before its log begins",
        _ => ", except for those that somebody asked for before the logs begin",
    };

    // An excerpt can lack the restart after which a replica has no keys.
    private static string DescribeUnseenCopy(LogFacts facts, LogEvent won) =>
        facts.By(won.Author, TimeSpan.MinValue, won.At - Moment)
            .Any(found => IsChangeOfData(found) || found.Kind == LogEventKind.PrimaryLost)
            ? "" : $" {facts.AuthorOf(won)} may have had no keys at all, as no known line shows a copy: check "
                + "INFO keyspace there.";

    // A primary that was never seen to refuse a connection can run behind a cut. Its log then ends with a refusal of
    // commands.
    private static bool MayStillRun(LogFacts facts, LogEvent won) => facts.AllOutages
            .Where(outage => outage.IsOpen && (won.At - outage.From).Duration() <= MaxRequest)
            .Any(outage => !facts.Log.Members[outage.Member].HasLog || EndsAsRefusingPrimary(facts, outage.Member))
        && !facts.By(won.Author, won.At - MaxRequest, won.At).Any(found => found.Kind == LogEventKind.PrimaryRefused);

    // Only a primary without keys can be reset.
    private static bool EndsAsRefusingPrimary(LogFacts facts, int member) => ReplicaCauses.IsPrimary(facts, member)
        && !facts.By(member).Any(found => Resets.IsReset(facts, found))
        && MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue)
        && OwnLines.FindFinalShutdown(facts, member) is null;

    /// <summary>Returns whether the winner of an election had all writes when its primary was shut down.</summary>
    /// <remarks>That one waits for its replicas, names those that lag, and then closes their connections.</remarks>
    public static bool WasInSyncAtShutdown(LogFacts facts, LogEvent won)
    {
        var last = facts.By(won.Author, TimeSpan.MinValue, won.At - Moment)
            .LastOf(found => IsChangeOfData(found) || found.Kind == LogEventKind.PrimaryLost);
        if (last is not { Kind: LogEventKind.PrimaryLost } loss || ReplicationPeers.IsDropped(facts.Log, loss))
        {
            return false;
        }

        var from = loss.At - MaxRequest;
        var to = loss.At + ReplicationPeers.Closing;
        return !EventIndex.Within(facts.Log.Side.Of(LogEventKind.ReplicaLagging), from, to).Any()
            && EventIndex.Within(facts.Log.Side.Of(LogEventKind.ReplicasCompared), from, to).Any(line =>
                line.Author == StaleReplicas.FindPrimary(facts, won.Author, loss.At + Moment)
                && !(facts.Next(line.Author, LogEventKind.Started, line.At)?.At < won.At));
    }

    // A process that had writes which its successor lacks needs a new copy. One that has just started says nothing
    // about the process before, unless the winner has copied from it.
    private static bool HasOldPrimaryContinued(LogFacts facts, LogEvent won) =>
        (StaleReplicas.FindReplaced(facts, won) ?? FindSteppedDown(facts, won)) is { } former
        && facts.By(former, won.At - MaxReconnect, won.At).Where(found => found.Kind == LogEventKind.Started)
            .All(start => facts.Next(won.Author, LogEventKind.Synchronized, start.At)?.At <= won.At)
        && facts.By(former, won.At, facts.End)
            .FirstOf(found => IsChangeOfData(found) || found.Kind is LogEventKind.LoadedNothing or LogEventKind.Resumed)
            is { Kind: LogEventKind.Synchronized };

    // Only a primary learns of its successor as a primary, and then follows it. After a failure it can have restarted.
    private static int? FindSteppedDown(LogFacts facts, LogEvent won)
    {
        var near = facts.Within(won.At - Moment, won.At + Moment).ToList();
        var followers = near.FindAll(found => found.Kind == LogEventKind.Mentioned
            && StaleReplicas.IsOfPrimary(facts, found)
            && near.Exists(next => next.Kind == LogEventKind.Following && next.Author == found.Author));
        return near.Count(found => found.Kind == LogEventKind.Promoted) == 1 && MayLackRequest(facts, won)
            && !facts.Log.Events.Any(found => found.IsFailure || found.Kind == LogEventKind.Joined)
            && followers.DistinctBy(found => found.Author).ToList() is [var only] ? only.Author : null;
    }

    private static bool MayLackRequest(LogFacts facts, LogEvent won) =>
        LogCoverage.BeginsAfter(facts.Log.Members[won.Author], won.At - MaxRequest)
        && !facts.Within(won.At - MaxReconnect, won.At).Any(found => found.IsFailure || found.IsForced);
}
