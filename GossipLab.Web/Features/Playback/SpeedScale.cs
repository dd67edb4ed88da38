using GossipLab.Labs.Playback;

namespace GossipLab.Web.Features.Playback;

/// <summary>The logarithmic scale of the speed slider, from 0.01x to 100x.</summary>
internal static class SpeedScale
{
    public const double Slowest = 0.01;
    public const double Fastest = 100;

    /// <summary>Positions of the slider's ends: powers of ten of the speed.</summary>
    public const double FirstPlace = -2;
    public const double LastPlace = 2;

    /// <summary>The step of one key press: 20 steps per factor of ten.</summary>
    public const double Step = 0.05;

    /// <summary>Factor by which the keyboard shortcuts change the speed.</summary>
    private const double KeyFactor = 1.5;

    /// <summary>Returns the speed at a slider position, rounded to about two significant digits.</summary>
    public static double SpeedAt(double place)
    {
        var speed = Math.Pow(10, Math.Clamp(place, FirstPlace, LastPlace));
        var digits = speed switch
        {
            < 0.1 => 3,
            < 1 => 2,
            < 10 => 1,
            _ => 0,
        };
        return Math.Clamp(Math.Round(speed, digits), Slowest, Fastest);
    }

    /// <summary>Returns the slider position of a speed.</summary>
    public static double PlaceOf(double speed) =>
        Math.Round(Math.Log10(Math.Clamp(speed, Slowest, Fastest)) / Step) * Step;

    /// <summary>Returns the pace one key press slower: below the slider's position and the present speed.</summary>
    /// <param name="pace">The requested pace.</param>
    /// <param name="current">The present speed; 0 while paused. It is used only if the pace is not fixed.</param>
    public static Pace Slower(Pace pace, double current) => Pace.At(Rounded(
        (pace.Kind == PaceKind.Fixed || current < Slowest ? pace.Speed : Math.Min(pace.Speed, current)) / KeyFactor));

    /// <summary>Returns the pace one key press faster: above the slider's position and the present speed.</summary>
    /// <param name="pace">The requested pace. The maximum stays.</param>
    /// <param name="current">The present speed; 0 while paused. It is used only if the pace is not fixed.</param>
    public static Pace Faster(Pace pace, double current)
    {
        if (pace.Kind == PaceKind.Max)
        {
            return pace;
        }

        return Pace.At(Rounded((pace.Kind == PaceKind.Fixed ? pace.Speed : Math.Max(pace.Speed, current)) * KeyFactor));
    }

    private static double Rounded(double speed) => SpeedAt(Math.Log10(Math.Clamp(speed, Slowest, Fastest)));
}
