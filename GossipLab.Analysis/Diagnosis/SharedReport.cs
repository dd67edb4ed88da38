namespace GossipLab.Analysis.Diagnosis;

/// <summary>What several members report within a second, perhaps in different words.</summary>
/// <param name="Topic">The kind of line that stands for all these reports.</param>
/// <param name="Subject">Index of the member that they are about; -1 if not all name it.</param>
internal readonly record struct SharedReport(LogEventKind Topic, int Subject = -1)
{
    /// <summary>Returns what a line reports; null if other members have no line about that.</summary>
    public static SharedReport? Of(LogEvent found) => found.Kind switch
    {
        LogEventKind.Failed or LogEventKind.DeclaredFailed => new(LogEventKind.Failed, found.Subject),
        LogEventKind.Joined or LogEventKind.Left => new(found.Kind, found.Subject),
        LogEventKind.Available or LogEventKind.Unavailable or LogEventKind.LeaderElected => new(found.Kind),
        LogEventKind.Promoted or LogEventKind.Mentioned => new(LogEventKind.Promoted),
        LogEventKind.ReplicaConnected or LogEventKind.PrimaryReplied => new(LogEventKind.ReplicaConnected),
        LogEventKind.Exited or LogEventKind.PrimaryLost or LogEventKind.ReplicaLost => new(LogEventKind.Exited),
        _ => null,
    };
}
