namespace GossipLab.Labs.Playback;

/// <summary>
/// The points of a curve, bounded in number. When there are more than <see cref="Max"/>, every second point is removed.
/// </summary>
public sealed class CurvePoints
{
    /// <summary>Maximum number of points kept.</summary>
    public const int Max = 800;

    private readonly List<CurvePoint> _points = [];
    private int _skip = 1;
    private int _skipped;

    /// <summary>The last point added, whether it was kept or not; null before the first.</summary>
    public CurvePoint? Last { get; private set; }

    /// <summary>Number of points kept.</summary>
    public int Count => _points.Count;

    /// <summary>Adds a point.</summary>
    public void Add(CurvePoint point)
    {
        Last = point;
        if (++_skipped < _skip)
        {
            return;
        }

        _skipped = 0;
        _points.Add(point);
        if (_points.Count > Max)
        {
            Thin();
        }
    }

    /// <summary>Returns an independent copy.</summary>
    public CurvePoints Copy()
    {
        var copy = new CurvePoints { _skip = _skip, _skipped = _skipped, Last = Last };
        copy._points.AddRange(_points);
        return copy;
    }

    /// <summary>Returns an evenly spaced selection of the points, oldest first.</summary>
    /// <param name="maxCount">Maximum number of points.</param>
    public List<CurvePoint> Sample(int maxCount)
    {
        var every = Math.Max(1, (_points.Count + maxCount - 1) / Math.Max(1, maxCount));
        var points = new List<CurvePoint>(Math.Min(maxCount, _points.Count) + 1);
        for (var index = 0; index < _points.Count; index += every)
        {
            points.Add(_points[index]);
        }

        return points;
    }

    private void Thin()
    {
        for (var index = 1; index <= _points.Count / 2; index++)
        {
            _points[index - 1] = _points[2 * index - 2];
        }

        _points.RemoveRange(_points.Count / 2, _points.Count - _points.Count / 2);
        _skip *= 2;
    }
}
