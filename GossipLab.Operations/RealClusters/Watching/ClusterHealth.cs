using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// What the members of a watched cluster tell about its health: refuted suspicions, versions, and names that two
/// addresses claim. Not thread-safe.
/// </summary>
public sealed class ClusterHealth
{
    /// <summary>Maximum number of refutations that are counted.</summary>
    public const int MaxRefutations = 10_000;

    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    private readonly Queue<(Instant At, NodeId Node)> _refutations = new();
    private readonly SortedDictionary<int, NodeReport> _reports = [];

    /// <summary>Records the state that a member reported.</summary>
    /// <param name="node">The member.</param>
    /// <param name="report">Its state.</param>
    /// <param name="now">The time of the report.</param>
    public void OnReported(NodeId node, NodeReport report, Instant now)
    {
        // A member raises its incarnation to refute a suspicion, which may have been too short to be seen.
        if (_reports.TryGetValue(node.Index, out var before) && before.Incarnation is > 0 and var known
            && report.Incarnation > known && _refutations.Count < MaxRefutations)
        {
            _refutations.Enqueue((now, node));
        }

        _reports[node.Index] = report;
    }

    /// <summary>Returns the zone that a member reported last, or null.</summary>
    public string? FindZone(NodeId node) => _reports.GetValueOrDefault(node.Index)?.Zone;

    /// <summary>Returns the state of the present moment.</summary>
    /// <param name="now">The present moment.</param>
    /// <param name="isObserved">Returns whether a member answers. Reports of the others are out of date.</param>
    public HealthSummary Summarize(Instant now, Predicate<NodeId> isObserved)
    {
        var current = _reports.Where(one => isObserved(new NodeId(one.Key))).Select(one => one.Value).ToList();
        while (_refutations.TryPeek(out var first) && now - first.At > Period)
        {
            _refutations.Dequeue();
        }

        return new HealthSummary
        {
            Refutations = _refutations.Count,
            MostRefuting = _refutations.Count == 0 ? null
                : _refutations.CountBy(one => one.Node).MaxBy(one => one.Value).Key,
            Versions = [.. current.Where(report => report.Version is not null)
                .CountBy(report => report.Version!).OrderByDescending(one => one.Value) // Filtered.
                .Select(one => (one.Key, one.Value))],
            OtherAddresses = [.. current.SelectMany(report => report.OtherAddresses).Distinct()],
        };
    }
}

/// <summary>The health of a watched cluster at one moment.</summary>
public sealed record HealthSummary
{
    /// <summary>Number of times that members raised their incarnation in the last minute.</summary>
    public int Refutations { get; init; }

    /// <summary>The member that did so most often; null if none did.</summary>
    public NodeId? MostRefuting { get; init; }

    /// <summary>The versions of the members with their numbers, the most frequent first.</summary>
    public IReadOnlyList<(string Version, int Members)> Versions { get; init; } = [];

    /// <summary>Members that others list at an address where they do not answer.</summary>
    public IReadOnlyList<(NodeId Member, string Address)> OtherAddresses { get; init; } = [];
}
