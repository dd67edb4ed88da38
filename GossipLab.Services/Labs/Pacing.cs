using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Services.Labs;

/// <summary>Converts wall-clock time to virtual time. It only computes speeds and never accesses a run.</summary>
public sealed class Pacing
{
    /// <summary>Time that the flight of a message takes on the screen at a watchable pace.</summary>
    public static readonly TimeSpan WatchableFlight = TimeSpan.FromMilliseconds(900);

    private const double QuietStart = 2;
    private const double QuietLimit = 64;
    private double _quietSpeed = QuietStart;

    /// <summary>Returns whether a watchable pace slows down for a kind of message.</summary>
    public static bool IsWatched(MessageKind kind) =>
        kind <= MessageKind.ExchangeReply || kind == MessageKind.PingRequest;

    /// <summary>Returns the present speed, in seconds of virtual time per second of wall-clock time.</summary>
    /// <param name="pace">The requested pace.</param>
    /// <param name="flights">The total flight time of each watched message in flight.</param>
    public double SpeedFor(Pace pace, List<TimeSpan> flights)
    {
        if (pace.Kind != PaceKind.Watchable)
        {
            return pace.Speed;
        }

        if (flights.Count == 0)
        {
            // Quiet period: the speed doubles with each tick, so that any gap is crossed in about 0.3 s.
            _quietSpeed = Math.Min(_quietSpeed * 2, QuietLimit);
            return _quietSpeed;
        }

        _quietSpeed = QuietStart;
        flights.Sort();
        return Math.Min(flights[flights.Count / 2] / WatchableFlight, 1);
    }

    /// <summary>Converts a span of wall-clock time to virtual time; at least 1 µs.</summary>
    public static TimeSpan Advance(TimeSpan wall, double speed) =>
        TimeSpan.FromMicroseconds(Math.Max(1, Math.Round(wall.TotalMicroseconds * speed)));

    /// <summary>
    /// Returns the end of the next round: every node has ticked once more, and its messages had time to arrive.
    /// </summary>
    /// <param name="now">The start of the round.</param>
    /// <param name="interval">Time between two ticks of a node.</param>
    /// <param name="inLockStep">Whether all nodes tick at the same time.</param>
    public static Instant EndOfRound(Instant now, TimeSpan interval, bool inLockStep)
    {
        if (!inLockStep)
        {
            return now + interval;
        }

        var micros = interval.Ticks / TimeSpan.TicksPerMicrosecond;
        var nextTick = (now.Microseconds / micros + 1) * micros;
        return new Instant(nextTick + micros - 1);
    }

    /// <summary>Returns the start of the round that ends at a moment or is in progress then.</summary>
    public static Instant EndOfRoundBefore(Instant now, TimeSpan interval, bool inLockStep)
    {
        var micros = interval.Ticks / TimeSpan.TicksPerMicrosecond;
        var before = inLockStep ? now.Microseconds / micros * micros - 1 : now.Microseconds - micros;
        return new Instant(inLockStep && before < micros ? 0 : Math.Max(0, before));
    }
}
