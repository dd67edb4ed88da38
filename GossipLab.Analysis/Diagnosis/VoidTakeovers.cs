namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A replica writes that it has taken over before it saves that and tells the others. If it cannot save it, it ends
/// with an error, and returns as a replica. Seen with Valkey 9.1.0 and a full disk.
/// </summary>
internal static class VoidTakeovers
{
    private static readonly TimeSpan OneStep = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns the log without such takeovers.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        LogEvent[] failures = [.. log.Events.Where(found => found.Kind == LogEventKind.WriteFailed)];
        return failures.Length == 0 ? log : log with { Events = log.Events.Where(found => !IsVoid(found)).ToArray() };

        bool IsVoid(LogEvent won) => won.Kind == LogEventKind.Promoted
            && EventIndex.Within(failures, won.At, won.At + OneStep).Any(failure => failure.Author == won.Author);
    }
}
