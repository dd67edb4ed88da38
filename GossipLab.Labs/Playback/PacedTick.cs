using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;

namespace GossipLab.Labs.Playback;

/// <summary>One tick of a run at a watchable or narrated pace: time waits for the sentence.</summary>
/// <param name="Run">The run.</param>
/// <param name="Pace">The pace.</param>
/// <param name="Caption">What the caption asks of it.</param>
/// <param name="Until">The end of the playback; <see cref="Instant.Max"/> for none.</param>
internal readonly record struct PacedTick(LabRun Run, Pace Pace, CaptionState Caption, Instant Until)
{
    // A copy that takes this many times as long as the fastest one waits for lost packets.
    private const int MaxFlightRatio = 5;

    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    // An exchange that is shown large, or a broadcast, could not be followed at the usual speed of a lesson.
    private bool WatchesMessages =>
        Pace.Kind == PaceKind.Watchable || Run.Narration is { ShowsExchange: true } or { Broadcast: not null };

    // A broadcast has a few hops at any size, so time can slow for each.
    private bool FollowsBroadcast => Run.Narration.Broadcast is not null && Run.Narrator.Subject.Member is null;

    /// <summary>Advances the run. The tick ends early at the moment of a reason to slow down.</summary>
    /// <param name="wall">The wall-clock time since the last tick.</param>
    /// <param name="mayWork">Returns whether the tick may take another event.</param>
    /// <returns>Whether the run came as far as the pace allows.</returns>
    public bool Play(TimeSpan wall, Func<bool> mayWork)
    {
        var run = Run;
        var end = FindEnd(wall);
        var watchedUntil = run.SendCauses.WatchedUntil;
        var awaitsMessage = WatchesMessages && run.WatchedFlights().Count == 0;
        var notable = run.Narrator.Log.LastNotable;
        bool IsCalm() => run.Narrator.Log.LastNotable == notable
            && (!awaitsMessage || run.SendCauses.WatchedUntil == watchedUntil);

        // The events of one moment stay together.
        var isDone = run.TakeEventsWhile(end, () => mayWork() && (IsCalm() || run.Cluster.NextDue == run.Cluster.Now));
        if (isDone && IsCalm())
        {
            run.History.RunUntil(end);
        }

        return isDone;
    }

    private Instant FindEnd(TimeSpan wall)
    {
        var now = Run.Cluster.Now;
        var speed = Pace.Kind == PaceKind.Watchable
            ? Pacing.SpeedFor(ReadState(), ReadFlights())
            : Pacing.NarratedSpeedFor(ReadState(), Pace.Speed);
        if (Pace.Kind == PaceKind.Narrated && WatchesMessages && ReadFlights() is [_, ..] flights)
        {
            speed = Math.Min(speed, Pacing.SpeedFor(ReadState(), flights));
        }

        speed = Math.Min(speed, Run.Narration.Broadcast?.MaxSpeed ?? speed);
        if (speed == 0)
        {
            return now;
        }

        var end = Earlier(now + Pacing.Advance(wall, speed), Until);
        var command = Run.Cluster.NextCommandDue;
        if (Caption == CaptionState.Idle || command <= now)
        {
            return end;
        }

        return Earlier(end, command - Microsecond);
    }

    // At the pace of delayed copies, the others would pass unseen.
    private List<TimeSpan> ReadFlights()
    {
        var flights = Run.WatchedFlights();
        if (FollowsBroadcast && flights.Count > 0)
        {
            var longest = MaxFlightRatio * flights.Min();
            flights.RemoveAll(flight => flight > longest);
        }

        return flights;
    }

    private PaceState ReadState()
    {
        var narrator = Run.Narrator;
        var hasCommand = Run.Cluster.NextCommandDue < Until;
        return new PaceState
        {
            Caption = Caption,
            IsOpen = narrator.IsOpen,
            HasTimer = narrator.HasTimer,
            HasCommand = hasCommand,
            HasPlan = hasCommand || Until < Instant.Max,
            IsLarge = Run.Cluster.NodeCount > FrameBuilder.MaxLabelled && !FollowsBroadcast,
            SpeedOfFigure = Run.Narration.Figure?.Speed,
            Silence = Run.Cluster.Now - narrator.Log.ChangedAt,
            Stillness = ReadStillness(),
        };
    }

    private TimeSpan ReadStillness()
    {
        if (Pace.Kind != PaceKind.Narrated || GaugeMark.AllOf(Run).Count > 0)
        {
            return TimeSpan.Zero;
        }

        var changedAt = Run.Narrator.Log.ChangedAt;
        return Run.Cluster.Now - (Run.Flights.DrawnUntil > changedAt ? Run.Flights.DrawnUntil : changedAt);
    }

    private static Instant Earlier(Instant one, Instant other) => one < other ? one : other;
}
