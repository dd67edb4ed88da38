namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Compares the consecutive answers of one node: a growing count of refused writes, and a replica that falls behind.
/// Its clock is the uptime of the node. Not thread-safe.
/// </summary>
internal sealed class RedisTrend
{
    /// <summary>Time after which a replica has stalled, in seconds. It confirms its offset every second.</summary>
    public const int MaxLagSeconds = 5;

    /// <summary>Age of a write that a replica must have, in seconds: the default of min-replicas-max-lag.</summary>
    public const int MaxDelaySeconds = 10;

    // Clients do not write between any two answers.
    private const int ErrorLifetimeSeconds = 5;

    private static readonly string[] WriteErrors = ["OOM", "NOREPLICAS", "MISCONF"];

    private readonly Dictionary<string, long> _counts = [];
    private readonly List<(long AtSeconds, long Offset)> _ownOffsets = [];
    private Dictionary<(string Address, long Offset), long> _behindSinceSeconds = [];
    private string? _runId;
    private long _errorAtSeconds;

    /// <summary>The replies to INFO in the latest answer.</summary>
    public RedisFacts Latest { get; private set; } = new("");

    /// <summary>The error with which the node has refused writes in the last seconds; null if none is known.</summary>
    public string? WriteError { get; private set; }

    /// <summary>Whether the node has refused writes, and only its next answer tells whether it still does.</summary>
    public bool NeedsSecondAnswer { get; private set; }

    /// <summary>The address of a replica that is behind and applies nothing; null if none is known.</summary>
    public string? StalledReplica { get; private set; }

    /// <summary>The address of a replica that lacks old writes, even if it advances; null if none is known.</summary>
    public string? LateReplica { get; private set; }

    /// <summary>Adds the next answer of the node.</summary>
    /// <param name="facts">The replies to INFO.</param>
    /// <param name="replies">All replies. The node counts their errors too, after it has replied to INFO.</param>
    public void Add(RedisFacts facts, IReadOnlyList<RedisReply> replies)
    {
        if (facts.Find("run_id") != _runId)
        {
            _runId = facts.Find("run_id");
            _counts.Clear();
            _behindSinceSeconds.Clear();
            _ownOffsets.Clear();
            WriteError = null;
        }

        Latest = facts;
        var nowSeconds = facts.Number("uptime_in_seconds");
        CompareErrors(facts, replies, nowSeconds);
        CompareOffsets(facts, nowSeconds);
        CompareWithOldOffset(facts, nowSeconds);
    }

    private void CompareErrors(RedisFacts facts, IReadOnlyList<RedisReply> replies, long nowSeconds)
    {
        NeedsSecondAnswer = false;
        if (Math.Abs(nowSeconds - _errorAtSeconds) > ErrorLifetimeSeconds)
        {
            WriteError = null;
        }

        // Without this section, a count is unknown and not 0.
        if (!facts.Lines.Contains("# Errorstats", StringComparison.Ordinal))
        {
            _counts.Clear();
            return;
        }

        foreach (var error in WriteErrors)
        {
            var count = RedisFacts.NumberOf(RedisFacts.FieldOf(facts.Find($"errorstat_{error}"), "count"));
            if (!_counts.TryGetValue(error, out var before))
            {
                NeedsSecondAnswer |= count > 0;
            }
            else if (count > before)
            {
                WriteError = error;
                _errorAtSeconds = nowSeconds;
            }

            _counts[error] = count
                + replies.Count(reply => reply.IsError && reply.Text.StartsWith(error, StringComparison.Ordinal));
        }
    }

    // A paused replica keeps confirming its old offset, so its "lag" stays 0.
    private void CompareOffsets(RedisFacts facts, long nowSeconds)
    {
        var ownOffset = facts.Number("master_repl_offset");
        var behind = facts.Replicas.Select(PositionOf).Where(one => one.Offset < ownOffset).Distinct().ToList();
        _behindSinceSeconds = behind.ToDictionary(
            one => one, one => _behindSinceSeconds.GetValueOrDefault(one, nowSeconds));
        StalledReplica = behind.Where(one => nowSeconds - _behindSinceSeconds[one] > MaxLagSeconds)
            .Select(one => one.Address).FirstOrDefault();
    }

    // The list has one offset for each of the last seconds, and one that is older. A full copy can lower the offset.
    private void CompareWithOldOffset(RedisFacts facts, long nowSeconds)
    {
        var ownOffset = facts.Number("master_repl_offset");
        _ownOffsets.RemoveAll(one => one.AtSeconds >= nowSeconds || one.Offset > ownOffset);
        _ownOffsets.Add((nowSeconds, ownOffset));
        var old = _ownOffsets.FindLastIndex(one => nowSeconds - one.AtSeconds > MaxDelaySeconds);
        var dueOffset = old < 0 ? 0 : _ownOffsets[old].Offset;
        _ownOffsets.RemoveRange(0, Math.Max(0, old));

        // A new replica has the offset 0 until its first confirmation.
        LateReplica = facts.Replicas.Select(PositionOf).Where(one => one.Offset > 0 && one.Offset < dueOffset)
            .Select(one => one.Address).FirstOrDefault();
    }

    private static (string Address, long Offset) PositionOf(string replica) => (
        $"{RedisFacts.FieldOf(replica, "ip")}:{RedisFacts.FieldOf(replica, "port")}",
        RedisFacts.NumberOf(RedisFacts.FieldOf(replica, "offset")));
}
