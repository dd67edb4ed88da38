using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Stage;

/// <summary>The slider over the time of a scene, with its named moments.</summary>
internal sealed class MomentTrack
{
    /// <summary>The last position of the slider; the first is 0.</summary>
    public const int Steps = 100;

    private static readonly TimeSpan MinLength = TimeSpan.FromSeconds(5);

    private readonly Instant _start;
    private readonly Instant _last;
    private readonly Instant _now;

    /// <summary>Creates the slider of a view. A scene without an end is the whole run.</summary>
    public MomentTrack(LabView view)
    {
        _now = view.Now;
        _start = view.Scene is { End: not null, Start: { } start } ? start : Instant.Zero;
        _last = view.Scene.End is { } end && end > _start ? end
            : new[] { view.Timeline.Branch.Edge, view.Now, _start + MinLength }.Max();
        var moments = view.Moments.Select(moment => moment with { Label = view.Names.In(moment.Label) });
        Places = MomentLabels.Place(moments, _start.Seconds, _last.Seconds);
    }

    public IReadOnlyList<MomentPlace> Places { get; }

    /// <summary>The position of the moment that is shown, 0 to 1.</summary>
    public double Share => ShareOf(_now);

    /// <summary>The position of the slider.</summary>
    public int Step => StepOf(_now);

    /// <summary>The time that is shown and the last moment before it, for screen readers.</summary>
    public string Spoken => Places.LastOrDefault(place => place.Moment.At <= _now) is { } place
        ? $"{TimeText.Of(_now)}, {place.Moment.Label}" : TimeText.Of(_now);

    /// <summary>Returns the time of a position of the slider. One with a moment stops exactly at it.</summary>
    public Instant TimeAt(int step)
    {
        var moment = step is > 0 and < Steps ? Places.LastOrDefault(place => StepOf(place.Moment.At) == step) : null;
        var micros = (_last - _start).TotalMicroseconds * Math.Clamp(step, 0, Steps) / Steps;
        return moment?.Moment.At ?? new Instant(_start.Microseconds + (long)Math.Round(micros));
    }

    private double ShareOf(Instant at) => Math.Clamp((at - _start) / (_last - _start), 0, 1);

    private int StepOf(Instant at) => (int)Math.Round(Steps * ShareOf(at));
}
