using GossipLab.Core.Primitives;

namespace GossipLab.Labs.Playback;

/// <summary>A share at a moment.</summary>
/// <param name="At">The moment since which the share has this value.</param>
/// <param name="Share">The share, 0 to 1.</param>
public readonly record struct SharePoint(Instant At, double Share);

/// <summary>
/// A bounded series of shares over time. When there are more than <see cref="Max"/> points, every second one is
/// removed.
/// </summary>
public sealed class SharePoints
{
    /// <summary>Maximum number of points kept.</summary>
    public const int Max = 800;

    private List<SharePoint> _points = [];
    private int _skip = 1;
    private int _skipped;

    /// <summary>Number of points kept.</summary>
    public int Count => _points.Count;

    /// <summary>Adds a point.</summary>
    public void Add(SharePoint point)
    {
        if (++_skipped < _skip)
        {
            return;
        }

        _skipped = 0;
        _points.Add(point);
        if (_points.Count > Max)
        {
            _points = [.. _points.Where((_, place) => place % 2 == 0)];
            _skip *= 2;
        }
    }

    /// <summary>Returns an independent copy.</summary>
    public SharePoints Copy() => new() { _points = [.. _points], _skip = _skip, _skipped = _skipped };

    /// <summary>Returns an evenly spaced selection of the points, oldest first.</summary>
    /// <param name="maxCount">Approximate maximum number of points.</param>
    public IReadOnlyList<SharePoint> Sample(int maxCount)
    {
        var every = Math.Max(1, (_points.Count + maxCount - 1) / Math.Max(1, maxCount));
        return every == 1 ? [.. _points] : [.. _points.Where((_, place) => place % every == 0)];
    }
}
