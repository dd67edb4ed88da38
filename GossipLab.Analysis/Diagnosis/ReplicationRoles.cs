namespace GossipLab.Analysis.Diagnosis;

/// <summary>Tells primaries from replicas. Lines in syslog have no role, so other lines have to show it.</summary>
/// <param name="log">The log.</param>
internal sealed class ReplicationRoles(ClusterLog log)
{
    private EventIndex Signs => field ??= new EventIndex(log, found => found.Author, found => After(found) is not null);

    /// <summary>Returns whether the author of a line was a replica then; null if that is not known.</summary>
    public bool? IsOfReplica(LogEvent line) => log.Program.IsOfReplica is { } read && line.Line >= 0
        ? read(log.Texts[line.Line]) ?? Infer(line) : null;

    // Returns whether the author is a replica after a line; null if the line does not tell.
    private static bool? After(LogEvent line) => line.Kind switch
    {
        LogEventKind.Promoted or LogEventKind.ReplicaConnected or LogEventKind.Identified => false,
        LogEventKind.Following or LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
            or LogEventKind.Synchronized or LogEventKind.ElectionLost or LogEventKind.TooOldToTakeOver => true,
        _ => null,
    };

    private bool? Infer(LogEvent line)
    {
        if (Signs.Of(line.Author, TimeSpan.MinValue, line.At).LastOrNull() is { } earlier)
        {
            return After(earlier);
        }

        return Signs.Of(line.Author, line.At, TimeSpan.MaxValue).FirstOrNull() switch
        {
            null or { Kind: LogEventKind.Following or LogEventKind.Identified } => null,
            { Kind: LogEventKind.Promoted } => true,
            { } later => After(later),
        };
    }
}
