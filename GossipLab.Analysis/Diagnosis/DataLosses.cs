namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that copied an empty primary. Their own lines show that, whatever the cause was.</summary>
internal static class DataLosses
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxReconnect = TimeSpan.FromSeconds(20);

    /// <summary>Returns for each node the first time that it loaded no keys while it could have had some.</summary>
    public static IEnumerable<LogEvent> Find(LogFacts facts) => facts.Log.Program.ReportsProbes
        ? [] : facts.Authors.Select(member => FindFirst(facts, member)).OfType<LogEvent>();

    /// <summary>Returns the warning about lost data; empty if no node has lost any.</summary>
    public static IEnumerable<string> Describe(LogFacts facts)
    {
        var loads = Find(facts).ToList();
        string[] losses = [.. loads.Select(load => $"{facts.NameOf(load.Author)} at {LogTime.Write(load.At)}")];
        if (losses.Length > 0)
        {
            yield return $"Data is lost, unless the shard was empty before: {LogFacts.List(losses)} dropped all keys "
                + "and copied a primary that had none, so the primary has lost them too."
                + $"{NamePrimaries(facts, loads)} Check DBSIZE, and keep backups from being overwritten.";
        }

        int[] unsure = [.. facts.Authors.Except(loads.Select(load => load.Author)).Where(BeginsWithEmptyCopy)];
        if (unsure.Length > 0)
        {
            yield return $"{facts.NamesOf(unsure)} copied a primary that had no keys. The log begins too late to tell "
                + "whether the shard had any before. If it had, they are lost: check DBSIZE.";
        }

        bool BeginsWithEmptyCopy(int member) => facts.By(member).Take(2).ToList()
            is [{ Kind: LogEventKind.LoadedNothing }, { Kind: LogEventKind.Synchronized }];
    }

    // The line does not name the primary. So names are given only if there are as many candidates as losses.
    private static string NamePrimaries(LogFacts facts, List<LogEvent> loads)
    {
        var candidates = loads.ConvertAll(load => facts.Within(ConnectedAt(facts, load) - Moment, load.At)
            .Where(found => found.Kind == LogEventKind.ReplicaConnected && HasStartedEmpty(facts, found))
            .Select(found => found.Author).ToList());
        int[] primaries = [.. candidates.SelectMany(own => own).Distinct().Order()];
        return primaries.Length == loads.Count && candidates.TrueForAll(own => own.Count > 0)
            ? $" That points to {facts.NamesOf(primaries)}, which had just started." : "";
    }

    private static TimeSpan ConnectedAt(LogFacts facts, LogEvent load) => facts
        .By(load.Author, load.At - MaxReconnect, load.At)
        .LastOf(found => found.Kind == LogEventKind.Following)?.At ?? load.At;

    private static bool HasStartedEmpty(LogFacts facts, LogEvent served) => facts
        .By(served.Author, served.At - MaxReconnect, served.At)
        .LastOf(found => found.Kind is LogEventKind.Started or LogEventKind.LoadedKeys or LogEventKind.Synchronized)
        ?.Kind == LogEventKind.Started;

    // A process that starts has nothing to lose until it has loaded keys, or has replicated or been replicated.
    private static LogEvent? FindFirst(LogFacts facts, int member)
    {
        var mayHaveKeys = false;
        var hasStart = false;
        foreach (var found in facts.By(member))
        {
            switch (found.Kind)
            {
                case LogEventKind.Started or LogEventKind.Reset:
                    mayHaveKeys = false;
                    hasStart = true;
                    break;
                case LogEventKind.LoadedKeys or LogEventKind.Synchronized or LogEventKind.ReplicaConnected
                    or LogEventKind.PrimaryLost:
                case LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
                    or LogEventKind.ReplicationResumed when !hasStart:
                    mayHaveKeys = true;
                    break;
                case LogEventKind.LoadedNothing when mayHaveKeys:
                    return found;
            }
        }

        return null;
    }
}
