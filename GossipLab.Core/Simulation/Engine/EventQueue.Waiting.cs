using System.Buffers;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Engine;

/// <content>Access to all waiting events, for checkpoints and views.</content>
internal sealed partial class EventQueue
{
    /// <summary>
    /// Returns the waiting events for a checkpoint. The result still shares fixed-delay queues and membership updates
    /// with this queue.
    /// </summary>
    /// <param name="keeps">Returns whether to include a timer.</param>
    public WaitingEvents ToWaiting(Func<EventKey, WaitingTimer, bool> keeps)
    {
        var all = ArrayPool<EventKey>.Shared.Rent(_wheel.Count);
        _wheel.CopyTo(all);
        var (messages, timers) = (0, 0);
        foreach (ref readonly var key in all.AsSpan(0, _wheel.Count))
        {
            if (key.IsMessage || keeps(key, TimerOf(key)))
            {
                all[messages + timers] = key;
                (messages, timers) = key.IsMessage ? (messages + 1, timers) : (messages, timers + 1);
            }
        }

        var waiting = new WaitingEvents
        {
            Queues = queues,
            Timers = new (EventKey, WaitingTimer)[timers],
            Messages = new (EventKey, FlyingMessage)[messages],
        };
        foreach (ref readonly var key in all.AsSpan(0, messages + timers))
        {
            if (key.IsMessage)
            {
                waiting.Messages[--messages] = (key, MessageOf(key));
            }
            else
            {
                waiting.Timers[--timers] = (key, TimerOf(key));
            }
        }

        ArrayPool<EventKey>.Shared.Return(all);
        return waiting;
    }

    /// <summary>Returns whether all waiting messages meet a condition. Allocates nothing.</summary>
    public bool AllMessages<TState>(TState state, Func<TState, Message, bool> condition)
    {
        var all = ArrayPool<EventKey>.Shared.Rent(_wheel.Count);
        _wheel.CopyTo(all);
        var holds = true;
        foreach (ref readonly var key in all.AsSpan(0, _wheel.Count))
        {
            holds &= !key.IsMessage || condition(state, MessageOf(key).Message);
        }

        ArrayPool<EventKey>.Shared.Return(all);
        return holds;
    }

    /// <summary>Removes timers that are no longer needed, except those due next. Allocates nothing.</summary>
    /// <param name="from">Timers due before this time, in microseconds, may stay.</param>
    /// <param name="keeps">Returns whether an event is needed; called at most once for each.</param>
    public void RemoveTimers(long from, Func<EventKey, WaitingTimer, bool> keeps)
    {
        _wheel.RemoveUnneeded(from, IsNeeded);

        bool IsNeeded(EventKey key)
        {
            if (key.IsMessage || keeps(key, TimerOf(key)))
            {
                return true;
            }

            Free(key);
            return false;
        }
    }

    /// <summary>
    /// Adds the events of a checkpoint to a new queue that was created with the same fixed-delay queues.
    /// </summary>
    public void Add(WaitingEvents waiting)
    {
        foreach (ref readonly var entry in waiting.Timers.AsSpan())
        {
            AddTimer(entry.Key.Due, entry.Key.Target, entry.Key.Ordinal) = entry.Timer;
        }

        foreach (ref readonly var entry in waiting.Messages.AsSpan())
        {
            AddMessage(entry.Key.Due, entry.Key.Target, entry.Key.Source, entry.Key.Ordinal) = entry.Message;
        }

        RefreshQueues();
    }

    /// <summary>Returns all waiting events in no particular order, for views.</summary>
    public IEnumerable<ScheduledEvent> Waiting()
    {
        var keys = new EventKey[_wheel.Count];
        _wheel.CopyTo(keys);
        foreach (var key in keys)
        {
            yield return ToEvent(key);
        }

        foreach (var queue in queues)
        {
            foreach (var timer in queue.Waiting())
            {
                yield return timer;
            }
        }
    }
}

/// <summary>The waiting events of a queue, in no particular order, as stored in a checkpoint.</summary>
internal sealed record WaitingEvents
{
    public required FixedDelayQueue[] Queues { get; init; }

    public required (EventKey Key, WaitingTimer Timer)[] Timers { get; init; }

    public required (EventKey Key, FlyingMessage Message)[] Messages { get; init; }

    /// <summary>Returns a copy with its own fixed-delay queues and membership updates.</summary>
    public WaitingEvents Copy() => this with
    {
        Queues = Array.ConvertAll(Queues, static branch => branch.Copy()),
        Messages = Array.ConvertAll(Messages, static waiting => (waiting.Key, waiting.Message.Copy())),
    };
}
