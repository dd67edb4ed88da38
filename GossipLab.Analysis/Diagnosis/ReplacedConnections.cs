namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Follows the connections of replicas in the log of one primary. A replica can connect again before the primary has
/// noticed the end of the old connection. The loss that the primary then reports is not that of the replica.
/// </summary>
internal sealed class ReplacedConnections
{
    // A full synchronization asks twice.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // The next ping, after 10 s at the latest, is answered with a reset. Without that, the timeout is 60 s.
    private static readonly TimeSpan UntilReset = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan UntilTimeout = TimeSpan.FromSeconds(75);

    private readonly Dictionary<int, TimeSpan> _connectedAt = []; // By the index of the address.
    private LogEvent? _replacing;
    private LogEvent? _first; // The log begins too late to tell whether this connection replaces one.
    private bool _isKnown;

    /// <summary>Returns the log without the losses of connections that had been replaced.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.ReplicaLost))
        {
            return log;
        }

        var primaries = log.Members.Select(_ => new ReplacedConnections()).ToArray();
        var events = new List<LogEvent>(log.Events.Count);
        foreach (var found in log.Events)
        {
            var primary = primaries[found.Author];
            if (primary.IsUnnoticedByReplica(log, found))
            {
                primary._first = null;
                continue;
            }

            if (!primary.IsReplaced(found) && !IsOfSuccessor(log, found))
            {
                events.Add(found);
            }

            primary.Add(found);
        }

        return log with { Events = events.ToArray() };
    }

    /// <summary>Returns a further sentence if a loss can be of a connection from before the log; or empty.</summary>
    public static string DescribeDoubt(LogFacts facts, LogEvent loss)
    {
        var primary = new ReplacedConnections();
        foreach (var found in facts.By(loss.Author).TakeWhile(found => found != loss))
        {
            primary.Add(found);
        }

        return primary.FindPossibleReplacement(loss) is not { } first ? ""
            : $" It can be an older connection than that of {facts.TimeOf(first.At)}: check master_link_status.";
    }

    private LogEvent? FindPossibleReplacement(LogEvent loss) => _first is { } first
        && loss.Kind == LogEventKind.ReplicaLost && loss.Address == first.Address && loss.At - first.At <= UntilTimeout
        ? first : null;

    // A primary that wakes up finds the connection that its replica closed as it took over, and then follows that one.
    private static bool IsOfSuccessor(ClusterLog log, LogEvent loss) => loss.Kind == LogEventKind.ReplicaLost
        && loss.Address >= 0 && log.Members[loss.Author].FindSilenceBefore(loss.At - Moment)?.To > loss.At - Moment
        && EventIndex.Within(EventIndex.AsArray(log.Events), loss.At, loss.At + Moment / 10).Any(found =>
            found.Kind == LogEventKind.Following && found.Author == loss.Author && found.Address == loss.Address);

    // The log lacks the old connection. But the replica that has just connected writes on, and reports no loss.
    private bool IsUnnoticedByReplica(ClusterLog log, LogEvent loss)
    {
        if (FindPossibleReplacement(loss) is not { } first)
        {
            return false;
        }

        var events = EventIndex.AsArray(log.Events);
        var near = EventIndex.Within(events, first.At - Moment / 10, first.At + Moment / 10).ToList();
        var requests = near.FindAll(found =>
            found.Kind is LogEventKind.ReplicationResumed or LogEventKind.ReplicationBegun);

        // No line tells which request went to this primary, so all have to be known, and none may have ended.
        return requests.Count >= near.Count(found => found.Kind == LogEventKind.ReplicaConnected)
            && requests.TrueForAll(KeepsLink);

        bool KeepsLink(LogEvent request)
        {
            var later = EventIndex.Within(events, request.At, loss.At + UntilTimeout)
                .Where(found => found.Author == request.Author && found.At > request.At).ToList();
            return later.Exists(found => found.At > loss.At + Moment) && !later.Exists(found =>
                found.Kind is LogEventKind.PrimaryLost or LogEventKind.Promoted || OwnLines.IsStartOrStop(found));
        }
    }

    // After a reset, the line has only the number of the connection.
    private bool IsReplaced(LogEvent loss)
    {
        if (loss.Kind != LogEventKind.ReplicaLost)
        {
            return false;
        }

        return _replacing is { } later
            ? loss.At - later.At <= UntilTimeout && (loss.Address < 0 || loss.Address == later.Address)
            : loss.Address < 0 && loss.At - _first?.At <= UntilReset;
    }

    private void Add(LogEvent found)
    {
        switch (found.Kind)
        {
            case LogEventKind.ReplicaConnected when found.Address >= 0:
                Connect(found);
                break;
            case LogEventKind.ReplicaLost when IsReplaced(found):
                _replacing = null;
                _first = null;
                break;
            case LogEventKind.ReplicaLost when found.Address >= 0:
                _connectedAt.Remove(found.Address);
                _isKnown = true;
                break;
            case LogEventKind.ReplicaLost or LogEventKind.Started or LogEventKind.Following or LogEventKind.Promoted:
                _connectedAt.Clear();
                _replacing = null;
                _first = null;
                _isKnown = true;
                break;
        }
    }

    private void Connect(LogEvent connection)
    {
        if (_connectedAt.TryGetValue(connection.Address, out var earlier) && connection.At - earlier > Moment)
        {
            _replacing = connection;
        }
        else if (!_isKnown)
        {
            _first = connection;
        }

        _connectedAt[connection.Address] = connection.At;
    }
}
