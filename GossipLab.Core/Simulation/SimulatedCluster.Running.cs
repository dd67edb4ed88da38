using GossipLab.Core.Primitives;

namespace GossipLab.Core.Simulation;

/// <content>The main loop: events and commands in the order of time.</content>
public sealed partial class SimulatedCluster
{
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

    /// <summary>Handles all events due up to and including the given time, and advances the clock to it.</summary>
    /// <param name="end">The time to run to; a time in the past changes nothing.</param>
    /// <param name="budget">
    /// Maximum number of events to handle. If it is used up, the cluster stays at the time it reached.
    /// </param>
    /// <returns>Whether the time was reached.</returns>
    public bool RunUntil(Instant end, int budget = int.MaxValue)
    {
        var skipsQuietTime = _skipsQuietTime && budget == int.MaxValue;
        while (true)
        {
            // Planned commands come before all other events of the same time.
            _stopAfter = Math.Min(end.Microseconds, NextPlannedAt.Microseconds - 1);
            if (skipsQuietTime)
            {
                RunThroughQuietTime();
            }

            SkipStaleTimers(_stopAfter);
            for (long due; (due = _queue.NextDueWithin(_stopAfter)) <= _stopAfter; HandleNext(due))
            {
                if (budget-- <= 0)
                {
                    return false;
                }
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

    /// <summary>Counts or queues everything that was not queued because it changes nothing but its sender.</summary>
    private void Settle() => Settle(Now);

    /// <inheritdoc cref="Settle()"/>
    /// <param name="now">All events due up to this time have been handled.</param>
    private void Settle(Instant now)
    {
        if (_skipsKnownGossip)
        {
            SettlePings(now);
            SettleRedundant(now);
        }
    }

    // At the same time, commands come first, then the planned effects of earlier commands, then everything else.
    private void CarryOutPlanned()
    {
        _changedAt = NextPlannedAt;
        Settle(NextPlannedAt - TimeSpan.FromMicroseconds(1));
        if (NextCommandAt <= NextFollowUpAt)
        {
            CarryOut(_commands[_nextCommand++]);
            return;
        }

        var followUp = _followUps[0];
        _followUps.RemoveAt(0);
        CarryOut(followUp);
    }
}
