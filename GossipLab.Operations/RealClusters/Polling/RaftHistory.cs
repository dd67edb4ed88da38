using GossipLab.Core.Primitives;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// What the answers of one server show over time. With a full disk, a leader steps down at the first entry that it
/// cannot store, and a follower keeps its leader while its log stands still. Not thread-safe.
/// </summary>
internal sealed class RaftHistory
{
    /// <summary>How long a lost leadership counts. Idle servers with full disks lose one about every 30 s.</summary>
    public static readonly TimeSpan LossLifetime = TimeSpan.FromMinutes(2);

    private readonly List<Instant> _losses = [];
    private bool _isLeader;
    private bool _hasKeptUp;
    private long? _lastIndex;
    private Instant _askedAt;
    private Instant? _behindSince;

    /// <summary>Records an answer.</summary>
    /// <param name="isLeader">Whether the server names itself as the leader.</param>
    /// <param name="lastIndex">The last index of its log; null if it does not tell.</param>
    /// <param name="askedAt">The time of the question.</param>
    public void Record(bool isLeader, long? lastIndex, Instant askedAt)
    {
        _losses.RemoveAll(at => askedAt - at > LossLifetime);
        if (_isLeader && !isLeader)
        {
            _losses.Add(askedAt);
        }

        if (_lastIndex is not null && lastIndex != _lastIndex)
        {
            _hasKeptUp = true;
            _behindSince = null;
        }

        _isLeader = isLeader;
        _lastIndex = lastIndex;
        _askedAt = askedAt;
    }

    /// <summary>Number of times that the server has lost the leadership lately, up to its last answer.</summary>
    public int Losses => _losses.Count;

    /// <summary>
    /// Compares its log with that of its leader. Answers are of different moments, so only a log that stays behind
    /// without any progress is stalled.
    /// </summary>
    /// <param name="leaderIndex">The last index of its leader; null if it is unknown.</param>
    /// <param name="now">The present time.</param>
    /// <param name="patience">The time for which a log may stand still.</param>
    public LogProgress Compare(long? leaderIndex, Instant now, TimeSpan patience)
    {
        if (_lastIndex >= leaderIndex)
        {
            _hasKeptUp = true;
        }

        if (_lastIndex is null || leaderIndex is null || _lastIndex >= leaderIndex)
        {
            _behindSince = null;
            return LogProgress.Unremarkable;
        }

        _behindSince ??= now;
        if (_askedAt - _behindSince >= patience)
        {
            return LogProgress.Stalled;
        }

        return _hasKeptUp ? LogProgress.Unremarkable : LogProgress.Pending;
    }
}

/// <summary>The Raft log of a server, compared with that of its leader.</summary>
internal enum LogProgress
{
    /// <summary>It keeps up, or cannot be compared.</summary>
    Unremarkable,

    /// <summary>It is behind, and the next answers will tell whether it grows.</summary>
    Pending,

    /// <summary>It stays behind, and does not grow.</summary>
    Stalled,
}
