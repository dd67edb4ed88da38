using CsCheck;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Tests.Simulation;

/// <summary>Events are returned in one order, independent of the order in which they were added.</summary>
public sealed class EventQueueTests
{
    private static readonly Gen<ScheduledEvent> Events = Gen.Select(
        Gen.Long[0, 20], Gen.Int[0, 3], Gen.Int[0, 3], Gen.UInt[0, 1_000],
        (due, target, source, ordinal) => new ScheduledEvent(due, target, source, ordinal));

    [Fact]
    public void Events_are_ordered_by_time_target_source_and_ordinal() => Events.Array[0, 200].Sample(
        events =>
        {
            var expected = events.Select(Key).Order().ToArray();
            Assert.Equal(expected, TakeAll(Filled(events)));
            Assert.Equal(expected, TakeAll(Filled(events.Reverse())));
        },
        iter: 300);

    [Fact]
    public void Adding_events_between_removals_keeps_the_order() => Events.Array[2, 100].Sample(
        events =>
        {
            var queue = Filled(events[..(events.Length / 2)]);
            var first = queue.Take();
            foreach (var late in events[(events.Length / 2)..])
            {
                queue.Add(late with { Due = late.Due + 21 });
            }

            var taken = TakeAll(queue);
            Assert.Equal(taken.Order(), taken);
            Assert.True(taken.Length == 0 || Key(first).CompareTo(taken[0]) <= 0);
        },
        iter: 300);

    [Fact]
    public void The_order_of_a_source_survives_an_overflow_of_the_ordinal()
    {
        var asked = new[] { uint.MaxValue - 1, uint.MaxValue, 0u, 1u };

        var taken = TakeAll(Filled(asked.Reverse().Select(ordinal => new ScheduledEvent { Ordinal = ordinal })));

        Assert.Equal(asked, taken.Select(key => key.Item4));
    }

    [Fact]
    public void An_empty_queue_has_no_next_event()
    {
        var queue = new EventQueue(slotBits: 10);

        Assert.Equal(Instant.Max, queue.NextDue);
        Assert.Empty(queue.Waiting());
        Assert.Throws<InvalidOperationException>(() => queue.Take());
    }

    [Fact]
    public void The_queue_lists_waiting_events_without_removing_them()
    {
        var queue = Filled([new ScheduledEvent { Due = 5 }, new ScheduledEvent { Due = 3 }]);

        Assert.Equal(2, queue.Waiting().Count());
        Assert.Equal((2, new Instant(3)), (queue.Count, queue.NextDue));
    }

    [Fact]
    public void An_event_keeps_every_kind_of_timer_with_the_highest_cause_and_life() =>
        Assert.All(Enum.GetValues<TimerKind>().Append(new TimerType(TimerType.MaxCount - 1, "last").Kind), kind =>
        {
            var timer = GossipLab.Core.Protocol.Timer.Of(kind);

            var due = new ScheduledEvent(1, 2, 3, timer) { Cause = 0xFF_FFFF_FFFF, Life = 0x7FFFF };

            Assert.Equal((false, kind, 0xFF_FFFF_FFFF, 0x7FFFF), (due.IsMessage, due.Timer.Kind, due.Cause, due.Life));
        });

    private static EventQueue Filled(IEnumerable<ScheduledEvent> events)
    {
        var queue = new EventQueue(slotBits: 10);
        foreach (var scheduled in events)
        {
            queue.Add(scheduled);
        }

        return queue;
    }

    private static (long, int, int, uint)[] TakeAll(EventQueue queue)
    {
        var taken = new List<(long, int, int, uint)>();
        while (queue.Count > 0)
        {
            taken.Add(Key(queue.Take()));
        }

        return [.. taken];
    }

    private static (long, int, int, uint) Key(ScheduledEvent scheduled) =>
        (scheduled.Due, scheduled.Target, scheduled.Source, scheduled.Ordinal);
}
