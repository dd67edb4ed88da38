using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// The points at which loop, router and commands call the shortcuts. A shortcut knows what the rules of
/// <see cref="Core.Nodes.GossipNode"/> would do and saves their work. None changes a run, so a reader of the engine
/// can take every method that begins with Try as false, and all others as empty.
/// </summary>
[SkipLocalsInit]
internal sealed class NodeShortcuts
{
    private const long TidyInterval = 1_000_000;

    private readonly SimulatedCluster _cluster;

    /// <summary>Chooses the shortcuts that are possible in a run.</summary>
    /// <param name="cluster">The cluster, with its recorder and its router.</param>
    /// <param name="switches">The allowed shortcuts.</param>
    /// <param name="finished">The shortcuts of a finished run, whose memory is taken over; or null.</param>
    public NodeShortcuts(SimulatedCluster cluster, EngineOptimizations switches, NodeShortcuts? finished)
    {
        _cluster = cluster;
        SkipsEvents = switches.SkipRedundant && !switches.OverTheWire && !cluster.Recorder.UsesEventNumbers;
        Sharing = new TableSharing(cluster, switches, finished?.Sharing.Tables);
        Timers = new SkippedTimers(cluster, Sharing, switches.SkipTimers);
        Pings = new AnsweredPings(cluster, switches.SkipAnsweredPings && SkipsEvents, finished?.Pings);
        Redundant = new RedundantMessages(cluster, Sharing, switches, SkipsEvents, finished?.Redundant);
        Prefetcher = new Prefetcher(cluster, Sharing, Pings, switches.Prefetch);
        Ticks = new ValueTicks(cluster, this, switches.SkipTimers && SkipsEvents);
    }

    public TableSharing Sharing { get; }

    public SkippedTimers Timers { get; }

    public AnsweredPings Pings { get; }

    public RedundantMessages Redundant { get; }

    public Prefetcher Prefetcher { get; }

    public ValueTicks Ticks { get; }

    /// <summary>The time at which unused memory is released next, in microseconds.</summary>
    public long TidyAt { get; private set; } = TidyInterval;

    // Whether events without effect may be counted later, because no observer uses the numbers of events.
    private bool SkipsEvents { get; }

    /// <summary>Before a message is sent. Returns whether it need not be queued.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipMessage(int sender, NodeId to, in Message message, int placeInTurn) => message.Kind switch
    {
        MessageKind.Gossip => Redundant.TrySkipGossip(sender, to, message, placeInTurn),
        MessageKind.Ping => Pings.IsOn && Pings.TrySkip(sender, to, message, placeInTurn),
        MessageKind.Push => Redundant.TrySkipPush(sender, to, message.Value, placeInTurn),
        _ => false,
    };

    /// <summary>Before a timer is set. Returns whether it need not be queued.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipTimer(int node, TimeSpan delay, TimerKind kind)
    {
        if (kind == TimerKind.GossipTick)
        {
            Pings.MayHaveUpdates.Add(node);
        }
        else if (kind == TimerKind.ProbeTimeout)
        {
            Timers.AwaitTimeout(node);
            return Pings.TrySkipTimeout(node, delay);
        }

        return false;
    }

    /// <summary>Before the turn of a message. Returns whether its effect is known, and recorded, without one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipTurn(in ScheduledEvent due, in Message message)
    {
        if (Redundant.TrySkipTurn(due, message))
        {
            return true;
        }

        if (Pings.IsOn)
        {
            Pings.SettleBefore(due);
        }

        return false;
    }

    /// <summary>Before the turn of a timer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void BeforeTimer(in ScheduledEvent due)
    {
        if (Pings.IsOn)
        {
            Pings.SettleBefore(due);
        }

        if (due.Timer.Kind == TimerKind.GossipTick)
        {
            Pings.MayHaveUpdates.Remove(due.Target);
        }
    }

    /// <summary>Before the first timer of a fixed-delay queue is taken.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void BeforeQueuedTimer(FixedDelayQueue queue)
    {
        Prefetcher.BeforeQueuedTimer(queue);
        if (Pings.IsOn && queue.Kind == TimerKind.ProbeTimeout)
        {
            var first = queue.First;
            Pings.SettleBefore(first);
        }
    }

    /// <summary>Handles several events in one loop, and returns their number; 0 if the next is no such event.</summary>
    /// <param name="due">The time of the next event, in microseconds.</param>
    /// <param name="end">No later event is handled.</param>
    /// <param name="budget">Maximum number of events.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int HandleMany(long due, long end, int budget) =>
        Ticks.Queue is { } ticks && due == ticks.FirstDue ? Ticks.Fire(ticks, Math.Min(end, TidyAt - 1), budget) : 0;

    /// <summary>Before an event: releases unused memory once in each second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void TidyIfDue(long due)
    {
        if (due >= TidyAt)
        {
            Tidy(due);
        }
    }

    /// <summary>Before the state is read or a command is carried out: counts or queues all that was skipped.</summary>
    /// <param name="now">All events due up to this time have been handled.</param>
    public void Settle(Instant now)
    {
        if (SkipsEvents)
        {
            Pings.Settle(now);
            Redundant.Settle(now);
        }
    }

    /// <summary>Before the state of one node is read.</summary>
    public void SettleNode(int node, Instant now) => Pings.Settle(node, now);

    /// <summary>Before a node is paused or becomes slow.</summary>
    public void BeforeStall(SimulatedNode node) => Pings.QueueSkippedTimeout(node.Id.Index);

    public void BeforeKill(SimulatedNode node)
    {
        (node.Process.Roster as SharedTable)?.Freeze();
        Pings.DropSkippedTimeout(node.Id.Index);
    }

    public void AfterNodeAdded() => Pings.Grow();

    /// <summary>After the event queue was emptied and has new fixed-delay queues.</summary>
    public void AfterReset()
    {
        Timers.AfterReset();
        Ticks.AfterReset();
        Prefetcher.ChooseWhetherToPrefetch();
    }

    public void BeforeSave()
    {
        Settle(_cluster.Now);
        Pings.QueueSkippedTimeouts();
    }

    public void AfterRestore(long tidyAt)
    {
        TidyAt = tidyAt;
        Redundant.Clear();
        Pings.AfterRestore();
        Prefetcher.ChooseWhetherToPrefetch();
    }

    // At whole seconds, so that the result does not depend on which events were queued.
    private void Tidy(long due)
    {
        var second = due - due % TidyInterval;
        TidyAt = second + TidyInterval;
        Sharing.Tidy(new Instant(second));
        Prefetcher.ChooseWhetherToPrefetch();
        Timers.Tidy();
    }
}
