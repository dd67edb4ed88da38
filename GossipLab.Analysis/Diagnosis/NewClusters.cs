namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers that form a cluster anew, although members ran before. That needs no line of their starts, which the
/// tail of a log often lacks.
/// </summary>
internal static class NewClusters
{
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    /// <summary>Warns if the last cluster that was formed replaces an earlier one, or may do so.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts)
    {
        if (FindForming(facts) is not { } formed)
        {
            yield break;
        }

        var what = $"the servers formed a new cluster by {facts.TimeOf(formed.At)}, without keys and ACLs";
        if (FindLeaderBefore(facts, formed) is { } led)
        {
            yield return new DataWarning(formed.At, $"Data is lost, unless another server still has it: {what}, "
                + $"although {facts.NameOf(led.Author)} knew a leader at {facts.TimeOf(led.At)}. Keep the old data "
                + $"folders, and check the keys. {AdviseOnOldServers(facts, led, formed)}");
        }
        else if (HadLostServers(facts, formed))
        {
            yield return new DataWarning(formed.At, $"Data may be lost: {what}. Servers had run before, but these "
                + "lines do not tell whether they had stored anything. Check the keys.");
        }
    }

    /// <summary>Returns a space and a sentence if a cluster was formed, and no line tells why; or empty.</summary>
    public static string DescribeUnsure(LogFacts facts) =>
        facts.Log.Side.Of(LogEventKind.Bootstrapped).LastOrNull() is { } formed && facts.DataWarnings.Count == 0
            ? $" The servers formed a new, empty cluster at {facts.TimeOf(formed.At)}. If there had been one before, "
                + "its keys are gone."
            : "";

    // The terms of both clusters can be equal. Raft then takes the old entries for the first ones of the new cluster.
    // With Consul 1.7.3, such a voter kept 20 old keys and lacked new ones, until a snapshot was restored.
    private static string AdviseOnOldServers(LogFacts facts, LogEvent led, LogEvent formed)
    {
        if (facts.Log.Side.Of(LogEventKind.SnapshotRestored).Any(found => found.At > formed.At))
        {
            return "A snapshot has been restored since.";
        }

        var returned = facts.Servers.FindAll(server => facts.Log.Members[server].First < led.At
            && facts.Next(server, LogEventKind.Started, formed.At) is not null
            && !facts.By(server, led.At, facts.End).Any(found => found is { Kind: LogEventKind.Started, Number: 0 }));
        return returned.Count == 0
            ? "If they are missing, restore a snapshot. A server that joins with data from before that time can vote, "
                + "and keep other keys than the rest."
            : $"{facts.NamesOf(returned)} started with the old data since, and can have other keys than the rest, also "
                + "as a voter. Export them there (consul kv export -stale). A restored snapshot gives all servers "
                + "the same keys again; take a new one for that, unless you want to go back to an old one.";
    }

    // A server that was away at the first election gets the first entries later, from a leader that is not new.
    private static LogEvent? FindForming(LogFacts facts)
    {
        var known = facts.Log.Side.Of(LogEventKind.Bootstrapped).LastOrNull();
        var first = facts.Log.Side.Of(LogEventKind.FirstEntries).LastOf(line =>
            FindLeaderBefore(facts, line) is not { } led || WereMostAway(facts, led.At, line.At));
        return known is not { } bootstrap || first?.At - bootstrap.At > ProblemPeriod.Pause ? first : known;
    }

    private static bool WereMostAway(LogFacts facts, TimeSpan from, TimeSpan to) => RaftServers.HaveMajority(facts,
        facts.Within(from, to).Where(IsOfAbsence).Select(found => found.Subject)
            .Concat(facts.Restarts.Where(start => start.At > from && start.At < to).Select(start => start.Author)));

    private static LogEvent? FindLeaderBefore(LogFacts facts, LogEvent formed) =>
        facts.Log.Elections.Where(found => found.IsElection).Concat(facts.Log.Side.Of(LogEventKind.Registered))
            .Where(found => found.At < formed.At - StartDuration).OrderBy(found => found.At).LastOrNull();

    private static bool HadLostServers(LogFacts facts, LogEvent formed) =>
        facts.Log.Rejoins.Any(found => found.At < formed.At && facts.Servers.Contains(found.Author))
        || facts.Log.Side.Of(LogEventKind.ServerRemoved).Where(found => found.At < formed.At)
            .Concat(facts.Within(TimeSpan.MinValue, formed.At)
                .Where(found => IsOfAbsence(found) && facts.Servers.Contains(found.Subject)))
            .Any(found => !IsOfWaitingServers(facts, found));

    // A server can also freeze while the new processes wait for each other.
    private static bool IsOfWaitingServers(LogFacts facts, LogEvent absence) => facts.Servers.Count > 0
        && facts.Servers.TrueForAll(server =>
            facts.By(server).LastOf(found => found.Kind == LogEventKind.Started) is { } start
            && start.At < absence.At && !facts.Restarts.Contains(start));

    private static bool IsOfAbsence(LogEvent found) => found.IsFailure || found.Kind == LogEventKind.Left;
}
