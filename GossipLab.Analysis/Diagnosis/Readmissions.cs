namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds failed nodes that are members again after CLUSTER FORGET. Their flag went with their entry, so no line clears
/// it. But Valkey 9.1.0 reports the role of a replica that is new to it.
/// </summary>
internal sealed class Readmissions
{
    private readonly HashSet<(int Source, string Id)> _flagged = [];
    private readonly HashSet<(int Source, string Id)> _forgotten = [];

    /// <summary>Takes the next message of a log, and returns whether it shows such a return.</summary>
    public bool ShowsReturn(LogSource source, LogMessage message)
    {
        if (message.Subject.Length != LogName.NodeIdLength
            || (message.Label.IsEmpty && message.Kind != LogEventKind.Forgotten))
        {
            return false;
        }

        var node = (source.Index, message.Subject.ToString());
        switch (message.Kind)
        {
            case LogEventKind.Failed or LogEventKind.DeclaredFailed
                when _flagged.Count + _forgotten.Count < ClusterLogReader.MaxMembers:
                _flagged.Add(node);
                break;
            case LogEventKind.Joined:
                _flagged.Remove(node);
                break;
            case LogEventKind.Forgotten when _flagged.Remove(node):
                _forgotten.Add(node);
                break;
        }

        return message.Kind == LogEventKind.RoleLearned && _forgotten.Remove(node);
    }
}
