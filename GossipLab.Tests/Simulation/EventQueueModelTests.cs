using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Tests.Simulation;

/// <summary>Compares the queue with a sorted set over millions of random operations.</summary>
public sealed class EventQueueModelTests
{
    private const int Operations = 400_000;
    private const int Nodes = 7;

    private static readonly TimeSpan[] QueueDelays =
        [TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(2), TimeSpan.FromMicroseconds(1)];

    public static TheoryData<int> Seeds => [1, 2, 3, 4, 5, 6];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void The_queue_returns_events_in_the_order_of_a_sorted_set(int seed)
    {
        var model = new Model(slotBits: 2 * seed + 2);
        var rng = new KeyedRandom((ulong)seed, 0).Draw(DrawPurpose.Scenario, Instant.Zero);

        // Queue sizes from slots with one or two keys to slots with hundreds.
        var most = new[] { 3, 60, 2_000, 30_000 };
        for (var step = 0; step < Operations; step++)
        {
            var isFull = model.Count >= most[step * most.Length / Operations];
            model.Do(rng.Below(isFull ? 8 : 14), ref rng);
            if (rng.Below(2_000) == 0)
            {
                model.RemoveTimers(rng.Below(3), after: 1L << rng.Below(42));
            }
        }

        model.Empty();
    }

    [Fact]
    public void Earlier_events_come_first_even_if_they_are_added_after_a_peek()
    {
        var model = new Model();
        foreach (var delay in new[] { 0L, 1, 1_023, 1_024, 1 << 20, (1 << 20) + 1, 1 << 30, 1L << 40, 1L << 45 })
        {
            model.AddMessage(delay, node: 1);
            model.Look();
            model.AddMessage(delay / 2, node: 0);
            model.AddMessage(delay, node: 0);
            model.Look();
        }

        model.Empty();
    }

    [Fact]
    public void Thousands_of_messages_due_at_the_same_time_come_in_order()
    {
        var model = new Model();
        var rng = new KeyedRandom(1, 0).Draw(DrawPurpose.Scenario, Instant.Zero);
        for (var count = 0; count < 5_000; count++)
        {
            model.AddMessage(10_000, rng.Below(1_000));
        }

        model.Empty();
    }

    [Fact]
    public void Unneeded_timers_are_removed_from_all_parts_of_the_queue()
    {
        var model = new Model();
        var rng = new KeyedRandom(1, 0).Draw(DrawPurpose.Scenario, Instant.Zero);
        for (var count = 0; count < 3_000; count++)
        {
            model.AddTimer(2_000 + (1L << rng.Below(42)) + rng.Below(5_000L), node: 1);
        }

        model.RemoveTimers(0);

        Assert.Equal(2_000, model.Count);
        model.RemoveTimers(1);
        model.RemoveTimers(2);
        Assert.InRange(model.Count, 0, 20); // timers due next may stay
        model.Empty();
    }

    [Fact]
    public void Timers_that_are_due_soon_may_stay_whether_needed_or_not()
    {
        var model = new Model();
        for (var second = 1; second <= 100; second++)
        {
            model.AddTimer(second * 1_000_000L, node: 1);
        }

        model.RemoveTimers(0, after: 50_000_000);

        Assert.InRange(model.Count, 100 - 51 / 3, 100 - 48 / 3);
        model.Empty();
    }

    private sealed class Model
    {
        private readonly SortedSet<(long Due, int Target, int Source, uint Ordinal)> _expected = [];
        private readonly FixedDelayQueue[] _queues = [.. QueueDelays.Select(
            (delay, index) => new FixedDelayQueue((TimerKind)index, delay, isPeriodic: true))];

        private readonly EventQueue _queue;
        private long _now;
        private uint _ordinal;

        public Model(int slotBits = 10) => _queue = new EventQueue(slotBits, _queues);

        public int Count => _expected.Count;

        public void Do(int what, ref Rng rng)
        {
            switch (what)
            {
                case 0 or 1 or 2 or 3 or 4 or 5: Take(); break;
                case 6: Look(); break;
                case 7: LookWithin(rng.Below(3_000_000L)); break;
                case 8 or 9: AddToQueue(_queues[rng.Below(_queues.Length)], rng.Below(Nodes)); break;
                case 10: AddTimer(Delay(ref rng), rng.Below(Nodes)); break;
                default: AddMessage(Delay(ref rng), rng.Below(Nodes)); break;
            }
        }

        public void AddMessage(long delay, int node)
        {
            var ordinal = ++_ordinal;
            var scheduled = new ScheduledEvent(_now + delay, node, (int)(ordinal % Nodes), ordinal)
            {
                Place = (int)ordinal,
            };
            _queue.Add(scheduled);
            _expected.Add((_now + delay, node, scheduled.Source, ordinal));
        }

        public void AddTimer(long delay, int node)
        {
            var ordinal = ++_ordinal;
            _queue.Add(new ScheduledEvent(_now + delay, node, ordinal, Timer.Of(TimerKind.Suspicion, ordinal)));
            _expected.Add((_now + delay, node, node, ordinal));
        }

        /// <summary>Removes the timers of a third of the ordinals, except those due next.</summary>
        public void RemoveTimers(int third, long after = 0)
        {
            _queue.Wheel.RemoveUnneeded(
                _now + after,
                key =>
                {
                    Assert.Equal(key.Ordinal, key.IsMessage ? (uint)key.Place : key.Timer.Token);
                    return key.IsMessage || key.Ordinal % 3 != third
                        || !_expected.Remove((key.Due, key.Target, key.Source, key.Ordinal));
                });
            Look();
        }

        public void Look()
        {
            Assert.Equal(_expected.Count, _queue.Count);
            Assert.Equal(_expected.Count == 0 ? long.MaxValue : _expected.Min.Due, _queue.NextDue.Microseconds);
        }

        public void Empty()
        {
            Assert.Equal(_expected, _queue.Waiting().Select(KeyOf).Order());
            while (Count > 0)
            {
                Take();
            }

            Look();
            Assert.Empty(_queue.Waiting());
        }

        private static (long, int, int, uint) KeyOf(ScheduledEvent due) =>
            (due.Due, due.Target, due.Source, due.Ordinal);

        // Most delays are short, some are zero, and a few are long.
        private static long Delay(ref Rng rng) => rng.Below(20) switch
        {
            0 => 0,
            1 or 2 => rng.Below(1_500L),
            3 => rng.Below(3L << 20),
            4 => rng.Below(50L) == 0 ? rng.Below(4L << 30) : rng.Below(200_000L),
            _ => rng.Below(100_000L),
        };

        private void Take()
        {
            if (Count == 0)
            {
                return;
            }

            var expected = _expected.Min;
            _expected.Remove(expected);
            var taken = _queue.Take();
            Assert.Equal(expected, KeyOf(taken));
            Assert.Equal(expected.Ordinal, taken.IsMessage ? (uint)taken.Place : taken.Timer.Token);
            _now = expected.Due;
        }

        private void LookWithin(long span)
        {
            var due = _queue.NextDueWithin(_now + span);
            var expected = Count == 0 ? long.MaxValue : _expected.Min.Due;
            Assert.True(due == expected || (due > _now + span && expected > _now + span));
        }

        private void AddToQueue(FixedDelayQueue queue, int node)
        {
            var ordinal = ++_ordinal;
            var due = _now + queue.Interval;
            _queue.Add(queue, new ScheduledEvent(due, node, ordinal, Timer.Of(queue.Kind, ordinal)));
            _expected.Add((due, node, node, ordinal));
        }
    }
}
