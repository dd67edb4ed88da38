using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>The main loop: takes events and commands in the order of time, and queues new timers.</content>
public sealed partial class SimulatedCluster
{
    // No event after this time is handled, in microseconds. Events can lower it.
    private long _stopAfter;
    private bool _stopsAtChange;

    /// <summary>Handles the next event.</summary>
    /// <returns>Whether there was an event.</returns>
    public bool Step() => Step(NextDue);

    /// <inheritdoc cref="Step()"/>
    /// <param name="next">The value of <see cref="NextDue"/>.</param>
    internal bool Step(Instant next)
    {
        if (next == Instant.Max)
        {
            return false;
        }

        if (NextPlannedAt <= next)
        {
            CarryOutPlanned();
        }
        else
        {
            HandleNext(next.Microseconds);
        }

        return true;
    }

    /// <summary>
    /// Carries out the next command, or handles events until one of them changes a value or a belief. Faster than
    /// <see cref="Step()"/> for callers that measure only these changes.
    /// </summary>
    /// <param name="next">The value of <see cref="NextDue"/>; not after <paramref name="end"/>.</param>
    /// <param name="end">No later event is handled.</param>
    /// <param name="budget">Maximum number of events, at least 1; reduced by the number of those handled.</param>
    internal void StepToChange(Instant next, Instant end, ref int budget)
    {
        if (NextPlannedAt <= next)
        {
            budget--;
            CarryOutPlanned();
            return;
        }

        (_stopAfter, _stopsAtChange) = (Math.Min(end.Microseconds, NextPlannedAt.Microseconds - 1), true);
        HandleUntil(long.MaxValue, ref budget);
        _stopsAtChange = false;
    }

    /// <summary>Handles all events due up to and including the given time, and advances the clock to it.</summary>
    /// <param name="end">The time to run to; a time in the past changes nothing.</param>
    /// <param name="budget">
    /// Maximum number of events to handle. If it is used up, the cluster stays at the time it reached.
    /// </param>
    /// <returns>Whether the time was reached.</returns>
    public bool RunUntil(Instant end, int budget = int.MaxValue)
    {
        while (true)
        {
            // Planned commands come before all other events of the same time.
            _stopAfter = Math.Min(end.Microseconds, NextPlannedAt.Microseconds - 1);
            SkipStaleTimers(_stopAfter);
            if (!HandleUntil(long.MaxValue, ref budget))
            {
                return false;
            }

            if (NextPlannedAt > end)
            {
                break;
            }

            if (budget-- <= 0)
            {
                return false;
            }

            CarryOutPlanned();
        }

        if (end > Now)
        {
            Now = end;
        }

        return true;
    }

    // Handles the queued events up to a time, or until the run stops. Returns whether the budget was enough.
    private bool HandleUntil(long end, ref int budget)
    {
        for (long due; (due = _queue.NextDueWithin(Math.Min(end, _stopAfter))) <= Math.Min(end, _stopAfter);)
        {
            if (budget <= 0)
            {
                return false;
            }

            if (_valueTicks is { } ticks && due == ticks.FirstDue
                && FireValueTicks(ticks, Math.Min(end, _stopAfter), budget) is > 0 and var count)
            {
                budget -= count;
                continue;
            }

            budget--;
            HandleNext(due);
        }

        return true;
    }

    private void HandleNext(long due)
    {
        Now = new Instant(due);
        if (due >= _tidyAt)
        {
            Tidy();
        }

        if (_queue.QueueOfFirst(due) is { } queue)
        {
            FireNext(queue);
            return;
        }

        if (_prefetches && IsNextBatch(_queue.Wheel.Open.Place))
        {
            Prefetch();
        }

        var next = _queue.Wheel.First;
        _queue.Wheel.RemoveFirst();
        if (next.IsMessage)
        {
            Arrive(next);
        }
        else if (next.Timer.Kind != TimerKind.Suspicion || IsNeeded(next))
        {
            Expire(next);
        }
    }

    private void FireNext(FixedDelayQueue queue)
    {
        if (_prefetches && IsNextBatch(queue.Place))
        {
            Prefetch(queue);
        }

        if (SkipsAnsweredPings && queue.Kind == TimerKind.ProbeTimeout)
        {
            var first = queue.First;
            SettlePings(first);
        }

        var due = queue.First;
        _queue.RemoveFirst(queue);
        if (queue.IsTimerActive(due.Target) || _nodes.UndisturbedLifeOf(due.Target) != due.Life || !_skipsTimers)
        {
            Expire(due);
            return;
        }

        // The node would do nothing except schedule a periodic timer again.
        _counters.TimersSkipped++;
        if (queue.IsPeriodic)
        {
            (due.Due, due.Ordinal) = (due.Due + queue.Interval, ++_lastOrdinal);
            _queue.Add(queue, due);
        }
    }

    private void Schedule(int node, TimeSpan delay, in Timer timer)
    {
        var queue = FindQueue(timer.Kind);
        if (timer.Kind == TimerKind.GossipTick)
        {
            _mayHaveUpdates.Add(node);
        }
        else if (timer.Kind == TimerKind.ProbeTimeout)
        {
            queue?.SetTimerActive(node, isActive: true);
            if (TrySkipTimeout(node, delay))
            {
                return;
            }
        }

        var due = new ScheduledEvent((Now + delay).Microseconds, node, ++_lastOrdinal, timer)
        {
            Cause = _latest,
            Life = _nodes.LifeOf(node),
        };
        if (queue is not null && _isFounding)
        {
            queue.AddLast().Assign(due);
        }
        else if (queue is not null && queue.Delay == delay)
        {
            _queue.Add(queue, due);
        }
        else
        {
            _queue.Add(due);
        }
    }

    private void Tidy()
    {
        // At whole seconds, so that the result does not depend on which events were queued.
        var second = Now.Microseconds - Now.Microseconds % TidyInterval;
        _tidyAt = second + TidyInterval;
        _tables?.Tidy(new Instant(second));
        DropOldUpdates();
        ChooseWhetherToPrefetch();
        if (_queue.Wheel.Count > _maxTimers)
        {
            DropStaleTimers();
        }
    }

    /// <summary>Counts or queues everything that was not queued because it changes nothing but its sender.</summary>
    private void Settle() => Settle(Now);

    /// <inheritdoc cref="Settle()"/>
    /// <param name="now">All events due up to this time have been handled.</param>
    private void Settle(Instant now)
    {
        if (_skipsEvents)
        {
            SettlePings(now);
            SettleRedundant(now);
        }
    }

    // At the same time, commands come first, then the planned effects of earlier commands, then everything else.
    private void CarryOutPlanned()
    {
        Settle(NextPlannedAt - TimeSpan.FromMicroseconds(1));
        if (NextCommandAt <= NextFollowUpAt)
        {
            var command = _commands[_nextCommand++];
            NotePlanned();
            CarryOut(command);
            return;
        }

        var followUp = _followUps[0];
        _followUps.RemoveAt(0);
        NotePlanned();
        CarryOut(followUp);
    }
}
