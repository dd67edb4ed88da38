namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that copied an empty primary. Their own lines show that, whatever the cause was.</summary>
internal static class DataLosses
{
    /// <summary>Returns for each node the first time that it loaded no keys while it could have had some.</summary>
    public static IEnumerable<LogEvent> Find(LogFacts facts) => facts.Log.Program.ReportsProbes
        ? [] : facts.Authors.Select(member => FindFirst(facts, member)).OfType<LogEvent>();

    /// <summary>Returns the warning about lost data; empty if no node has lost any.</summary>
    public static IEnumerable<string> Describe(LogFacts facts)
    {
        string[] losses = [.. Find(facts).Select(load => $"{facts.NameOf(load.Author)} at {LogTime.Write(load.At)}")];
        if (losses.Length > 0)
        {
            yield return $"Data is lost, unless the shard was empty before: {LogFacts.List(losses)} dropped all keys "
                + "and copied a primary that had none. Check DBSIZE, and keep backups from being overwritten.";
        }
    }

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
