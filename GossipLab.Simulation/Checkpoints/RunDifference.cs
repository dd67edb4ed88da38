using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>The first difference between the events of two runs.</summary>
public sealed record RunDifference
{
    /// <summary>Whether the runs have a difference.</summary>
    public bool IsFound => First is not null || Second is not null;

    /// <summary>Whether the comparison reached its end. If not, it stopped early at <see cref="At"/>.</summary>
    public bool IsComplete { get; private init; } = true;

    /// <summary>Time of the difference, or the last time that was compared.</summary>
    public Instant At { get; private init; }

    /// <summary>The event of the first run at the difference; null if it has no more events.</summary>
    public TraceEntry? First { get; private init; }

    /// <summary>The event of the second run at the difference; null if it has no more events.</summary>
    public TraceEntry? Second { get; private init; }

    /// <summary>
    /// The last command before the difference that only one of the runs has. All differences result from such commands.
    /// </summary>
    public TimedCommand? Cause { get; private init; }

    /// <summary>
    /// Runs two scenarios and compares their events, except for the commands themselves and for running numbers.
    /// </summary>
    /// <param name="first">The first run.</param>
    /// <param name="second">The second run, which is the same up to a certain time.</param>
    /// <param name="shared">The last time at which both runs are the same.</param>
    /// <param name="until">The last time to compare.</param>
    /// <param name="goesOn">Called regularly; the comparison stops early when it returns false.</param>
    public static RunDifference Find(
        Scenario first, Scenario second, Instant shared, Instant until, Func<bool> goesOn)
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        ArgumentNullException.ThrowIfNull(goesOn);
        var left = new Course(first);
        var right = new Course(second);
        if (!left.SkipTo(shared, goesOn) || !right.SkipTo(shared, goesOn))
        {
            return new RunDifference { At = shared, IsComplete = false };
        }

        while (goesOn())
        {
            var one = left.Next(until);
            var other = right.Next(until);
            if (one is null && other is null)
            {
                return new RunDifference { At = until };
            }

            if (one is null || other is null || !IsSame(one, other))
            {
                var at = one is null || other?.Stamp.At < one.Stamp.At ? other!.Stamp.At : one.Stamp.At;
                return new RunDifference
                {
                    At = at, First = one, Second = other, Cause = CauseOf(first, second, at),
                };
            }
        }

        return new RunDifference { At = left.Now, IsComplete = false };
    }

    private static bool IsSame(TraceEntry one, TraceEntry other) =>
        one.Kind == other.Kind && one.Stamp.At == other.Stamp.At && one.Stamp.Node == other.Stamp.Node
        && one.Flight with { Id = 0 } == other.Flight with { Id = 0 } && one.Reason == other.Reason
        && one.What == other.What && TraceText.MessageOf(one.Message) == TraceText.MessageOf(other.Message);

    private static TimedCommand? CauseOf(Scenario first, Scenario second, Instant at)
    {
        var one = first.Commands.Where(timed => timed.At <= at).ToHashSet();
        one.SymmetricExceptWith(second.Commands.Where(timed => timed.At <= at));
        return one.Count > 0 ? one.MaxBy(timed => timed.At) : null;
    }

    // A run whose events are read one by one.
    private sealed class Course
    {
        private const int MaxOfOneInput = 1_000_000;
        private const int AskedEvery = 256;
        private readonly Gate _gate = new();
        private readonly SimulatedCluster _cluster;

        public Course(Scenario scenario) => _cluster = new SimulatedCluster(scenario, _gate);

        public Instant Now => _cluster.Now;

        public bool SkipTo(Instant shared, Func<bool> goesOn)
        {
            for (var steps = 0; _cluster.NextDue <= shared; steps++)
            {
                _cluster.Step();
                if (steps % AskedEvery == 0 && !goesOn())
                {
                    return false;
                }
            }

            _gate.Open(MaxOfOneInput);
            return true;
        }

        public TraceEntry? Next(Instant until)
        {
            while (_gate.IsEmpty && _cluster.NextDue <= until)
            {
                _cluster.Step();
            }

            return _gate.Take();
        }
    }

    // Ignores events until the shared part of the runs is over.
    private sealed class Gate : IMessageObserver
    {
        private readonly Queue<TraceEntry> _entries = [];
        private int _max;

        public bool IsEmpty => _entries.Count == 0;

        public void Open(int most) => _max = most;

        public TraceEntry? Take() => _entries.TryDequeue(out var entry) ? entry : null;

        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
        }

        public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) =>
            Add(stamp, TraceKind.Sent, flight, message);

        public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
            Add(stamp, TraceKind.Arrived, flight, message);

        public void OnLost(
            in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
            Add(stamp, TraceKind.Lost, flight, message, reason);

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
            if (_entries.Count < _max)
            {
                _entries.Enqueue(new TraceEntry { Stamp = stamp, Kind = TraceKind.Reported, What = what });
            }
        }

        private void Add(
            in TraceStamp stamp, TraceKind kind, in Flight flight, in Message message,
            LossReason reason = default)
        {
            if (_entries.Count < _max)
            {
                _entries.Enqueue(new TraceEntry
                {
                    Stamp = stamp, Kind = kind, Flight = flight, Message = message, Reason = reason,
                });
            }
        }
    }
}
