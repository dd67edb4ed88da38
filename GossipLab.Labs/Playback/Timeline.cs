using GossipLab.Core.Primitives;

namespace GossipLab.Labs.Playback;

/// <summary>The events in one segment of a timeline.</summary>
/// <param name="Informed">
/// Number of nodes that knew the newest value at the end of the segment; -1 if nothing was recorded.
/// </param>
/// <param name="Running">Number of running nodes at the end of the segment.</param>
/// <param name="Suspect">The moment of the first suspicion in the segment; null if there was none.</param>
/// <param name="Dead">The moment when a node was first believed dead in the segment; null if none was.</param>
/// <param name="Refuted">The moment of the first refutation in the segment; null if there was none.</param>
public readonly record struct TimelineSegment(
    int Informed, int Running, Instant? Suspect, Instant? Dead, Instant? Refuted)
{
    /// <summary>A segment without recorded events.</summary>
    public static TimelineSegment Empty { get; } = new(-1, 0, null, null, null);

    /// <summary>Returns this segment and the next one as a single segment.</summary>
    public TimelineSegment MergeWith(TimelineSegment next) => new(
        next.Informed < 0 ? Informed : next.Informed, next.Informed < 0 ? Running : next.Running,
        Suspect ?? next.Suspect, Dead ?? next.Dead, Refuted ?? next.Refuted);

    /// <summary>Returns the segment without the events after a moment.</summary>
    public TimelineSegment UpTo(Instant end) => this with
    {
        Suspect = Suspect <= end ? Suspect : null,
        Dead = Dead <= end ? Dead : null,
        Refuted = Refuted <= end ? Refuted : null,
    };
}

/// <summary>
/// The course of one branch in a bounded number of segments. The segments double in length as the branch grows.
/// </summary>
public sealed class Timeline
{
    /// <summary>Number of segments.</summary>
    public const int SegmentCount = 480;

    private readonly TimelineSegment[] _segments = new TimelineSegment[SegmentCount];
    private long _width = 20_000;

    /// <summary>Creates an empty timeline.</summary>
    public Timeline() => Array.Fill(_segments, TimelineSegment.Empty);

    /// <summary>The number of the last recorded event.</summary>
    public long LastEvent { get; set; }

    /// <summary>Duration of a segment.</summary>
    public TimeSpan SegmentDuration => TimeSpan.FromMicroseconds(_width);

    /// <summary>Records events at a moment.</summary>
    public void Record(Instant at, TimelineSegment what)
    {
        while (at.Microseconds / _width >= SegmentCount)
        {
            Double();
        }

        ref var stretch = ref _segments[at.Microseconds / _width];
        stretch = stretch.MergeWith(what);
    }

    /// <summary>Returns the segments up to a moment.</summary>
    public TimelineSegment[] UpTo(Instant end) =>
        _segments[..(int)Math.Min(SegmentCount, end.Microseconds / _width + 1)];

    /// <summary>Returns the timeline of a new branch.</summary>
    /// <param name="at">The last moment that both branches share.</param>
    /// <param name="lastEvent">The number of the last event that both branches share.</param>
    public Timeline Fork(Instant at, long lastEvent)
    {
        var timeline = new Timeline { _width = _width, LastEvent = Math.Min(lastEvent, LastEvent) };
        var shared = UpTo(at);
        shared.CopyTo(timeline._segments, 0);
        timeline._segments[shared.Length - 1] = shared[^1].UpTo(at);
        return timeline;
    }

    private void Double()
    {
        _width *= 2;
        for (var index = 0; index < SegmentCount / 2; index++)
        {
            _segments[index] = _segments[2 * index].MergeWith(_segments[2 * index + 1]);
        }

        Array.Fill(_segments, TimelineSegment.Empty, SegmentCount / 2, SegmentCount / 2);
    }
}
