using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>The number of other nodes that believe a failed node dead, over time.</summary>
/// <param name="node">The failed node.</param>
/// <param name="diedAt">The moment when the node failed.</param>
public sealed class DeathCurve(NodeId node, Instant diedAt)
{
    private readonly CurvePoints _points = new();

    /// <summary>The failed node.</summary>
    public NodeId Node => node;

    /// <summary>The moment when the node failed.</summary>
    public Instant DiedAt => diedAt;

    /// <summary>The moment when the node was started again; null until then.</summary>
    public Instant? RestartedAt { get; private set; }

    /// <summary>Records the present number of nodes that believe the node dead.</summary>
    public void Record(Instant at, int believers, int running)
    {
        if (RestartedAt is null && _points.Last?.Informed != believers)
        {
            _points.Add(new CurvePoint(at, believers, running));
        }
    }

    /// <summary>Ends the curve because the node was started again. The recorded points are kept.</summary>
    public void End(Instant at) => RestartedAt ??= at;

    /// <summary>Returns the points of the curve; the last one is the present moment or the restart.</summary>
    public IReadOnlyList<CurvePoint> Points(int most, Instant now)
    {
        var points = _points.Sample(most - 1);
        var last = _points.Last ?? new CurvePoint(diedAt, 0, 0);
        points.Add(last with { At = RestartedAt ?? now });
        return points;
    }
}
