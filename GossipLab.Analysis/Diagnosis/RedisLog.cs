using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What a line of a Redis or Valkey node says, at the default log level.</summary>
internal enum RedisEventKind
{
    Started,
    Shutdown,
    OwnId,
    Flagged,
    Cleared,
    ClusterDown,
    ClusterOk,
    FailoverRequested,
    FailoverWon,
}

/// <summary>A line of a Redis or Valkey node.</summary>
/// <param name="At">Its time.</param>
/// <param name="Kind">What it says.</param>
/// <param name="Id">The id of the node that it is about; empty if there is none.</param>
/// <param name="Text">The line.</param>
internal sealed record RedisEvent(TimeSpan At, RedisEventKind Kind, string Id, string Text);

/// <summary>The lines of one node.</summary>
/// <param name="source">The file, which can have the lines of further nodes.</param>
internal sealed class RedisNodeLog(LogSource source)
{
    public LogSource Source => source;

    /// <summary>The id of the node, which it writes only at its start; null if that line is missing.</summary>
    public string? Id { get; set; }

    /// <summary>In the order of time; at least one.</summary>
    public List<RedisEvent> Events { get; } = [];
}

/// <summary>Collects the lines about the cluster from the logs of Redis 7 and 8 and of Valkey.</summary>
internal sealed class RedisLog
{
    /// <summary>Maximum number of lines. Later ones are skipped.</summary>
    public const int MaxEvents = 20_000;

    /// <summary>Number of letters with which an id is shown.</summary>
    public const int ShortId = 8;

    private const int IdLetters = 40;
    private const int MaxTextLength = 300;

    private static readonly TimeSpan MaxDisorder = TimeSpan.FromSeconds(5);
    private static readonly SearchValues<char> Hex = SearchValues.Create("0123456789abcdef");

    private static readonly (string Text, RedisEventKind Kind)[] Known =
    [
        (" is starting oO0O", RedisEventKind.Started), ("User requested shutdown", RedisEventKind.Shutdown),
        ("configuration found, I'm ", RedisEventKind.OwnId), ("configuration loaded, I'm ", RedisEventKind.OwnId),
        (" as failing (quorum", RedisEventKind.Flagged), ("FAIL message received from", RedisEventKind.Flagged),
        ("Clear FAIL state for node", RedisEventKind.Cleared),
        ("Cluster state changed: fail", RedisEventKind.ClusterDown),
        ("Cluster state changed: ok", RedisEventKind.ClusterOk),
        ("failover user request accepted", RedisEventKind.FailoverRequested),
        ("Failover election won", RedisEventKind.FailoverWon),
    ];

    private static readonly PhraseSearch Search = new(Phrases);

    private readonly Dictionary<int, RedisNodeLog> _latest = [];
    private readonly List<RedisNodeLog> _nodes = [];
    private int _count;

    public static IEnumerable<string> Phrases => Known.Select(known => known.Text);

    public IReadOnlyList<RedisNodeLog> Nodes => _nodes;

    /// <summary>Number of lines that were skipped because of the limit.</summary>
    public long Skipped { get; private set; }

    /// <summary>Whether a line is about a cluster. A single server and Sentinel start and stop too.</summary>
    public bool IsOfCluster { get; private set; }

    /// <summary>Adds a line if it is a known one of Redis.</summary>
    /// <returns>Whether it is.</returns>
    public bool TryAdd(LogSource source, TimeSpan at, ReadOnlySpan<char> line)
    {
        if (!Search.IsIn(line))
        {
            return false;
        }

        var text = line.ToString();
        var kind = Array.Find(Known, known => text.Contains(known.Text, StringComparison.Ordinal)).Kind;
        var id = LastIdOf(line);
        if (kind is RedisEventKind.OwnId or RedisEventKind.Flagged or RedisEventKind.Cleared && id.Length == 0)
        {
            return false;
        }

        IsOfCluster |= kind is not (RedisEventKind.Started or RedisEventKind.Shutdown);
        if (++_count > MaxEvents)
        {
            Skipped++;
            return true;
        }

        // One text can have one log after the other. A node that lost its data returns with a new id.
        if (!_latest.TryGetValue(source.Index, out var node) || at < node.Events[^1].At - MaxDisorder
            || (kind == RedisEventKind.OwnId && node.Id is not null && node.Id != id))
        {
            node = new RedisNodeLog(source);
            _latest[source.Index] = node;
            _nodes.Add(node);
        }

        if (kind == RedisEventKind.OwnId)
        {
            node.Id = id;
        }

        node.Events.Add(new(at, kind, id, text[..Math.Min(text.Length, MaxTextLength)].Trim()));
        return true;
    }

    // "FAIL message received from ID about ID": the subject is the last id.
    private static string LastIdOf(ReadOnlySpan<char> line)
    {
        for (var end = line.LastIndexOfAny(Hex) + 1; end >= IdLetters; end = line.LastIndexOfAny(Hex) + 1)
        {
            var start = line[..end].LastIndexOfAnyExcept(Hex) + 1;
            if (end - start == IdLetters)
            {
                return line[start..end].ToString();
            }

            line = line[..start];
        }

        return "";
    }
}
